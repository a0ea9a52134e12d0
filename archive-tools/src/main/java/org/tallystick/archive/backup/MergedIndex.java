package org.tallystick.archive.backup;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/**
 * Reads the original manifests of merged increments, which a merge keeps in one gzip file. They say where each increment
 * ended, for listings and for finding a fork. Reading the record does not need them.
 */
final class MergedIndex {
    /** Callers ask for neighbouring increments, so this many on each side are cached. */
    private static final int NEIGHBOURS = 500;

    private final BackupFolder folder;
    private final Map<Long, String> cached = new HashMap<>();
    private String cachedSha256 = "";

    /** Receives the text of a manifest. */
    @FunctionalInterface
    interface Visitor {
        void onManifest(long run, String text) throws IOException;
    }

    MergedIndex(BackupFolder folder) {
        this.folder = folder;
    }

    synchronized ManifestFile original(ManifestFile holder, long run) {
        Path file = folder.dataFile(holder.merged().index());
        try {
            if (!cachedSha256.equals(holder.sha256()) || !cached.containsKey(run)) {
                cached.clear();
                cachedSha256 = holder.sha256();
                read(holder, run + NEIGHBOURS, (each, text) -> {
                    if (each >= run - NEIGHBOURS) {
                        cached.put(each, text);
                    }
                });
            }
            return ManifestFile.parse(file, cached.getOrDefault(run, "").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw BackupFolder.damaged(file, "cannot be read: " + e, e);
        }
    }

    /** Visits the manifests up to that of an increment, the oldest first. */
    void read(ManifestFile holder, long lastRun, Visitor visitor) throws IOException {
        Path file = folder.dataFile(holder.merged().index());
        BackupFolder.checkSum(file, holder.merged().index(), bytes -> {});
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file))), StandardCharsets.UTF_8))) {
            String line = in.readLine();
            for (long run = holder.range().first(); run <= lastRun && line != null; run++) {
                StringBuilder text = new StringBuilder();
                do {
                    text.append(line).append('\n');
                    line = in.readLine();
                } while (line != null && !line.startsWith(ManifestFile.BEGINNING));
                visitor.onManifest(run, text.toString());
            }
        }
    }
}
