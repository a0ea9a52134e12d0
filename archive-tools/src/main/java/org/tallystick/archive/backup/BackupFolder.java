package org.tallystick.archive.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.archive.backup.Manifest.Part;
import org.tallystick.archive.source.Text;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * The file layout of a backup. A folder holds those of a thousand increments, and an increment is found by its number
 * or by binary search, so nothing here reads all manifests.
 */
final class BackupFolder {
    static final String MANIFESTS = "manifests";
    static final String DATA = "data";
    static final String DRAFTS = "drafts";
    static final String LOCK = "lock";
    static final String SUPERSEDED = "superseded";

    static final int RUNS_PER_FOLDER = 1000;
    static final String ADVICE =
            ". Fetch the file again from another copy of the backup. To read only the increments before"
                    + " it, add --last-complete";

    private static final int MANIFESTS_KEPT = 1024;
    private static final int RUN_DIGITS = 9;

    final Path path;
    private final Map<Long, ManifestFile> kept = new LinkedHashMap<>(16, 0.75f, true);

    BackupFolder(Path path) {
        this.path = path;
    }

    static StorageException damaged(Path file, String how) {
        return damaged(file, how, null);
    }

    static StorageException damaged(Path file, String how, Exception cause) {
        return new StorageException(file + " " + how + ADVICE, cause);
    }

    Path manifestFile(long run) {
        return folder(MANIFESTS, run).resolve(number(run) + ".json");
    }

    Path dataFile(long run, DataFile file) {
        return folder(DATA, run).resolve(file.name());
    }

    /** The checksum is in the name, so that a retried increment never reuses a name for different bytes. */
    static String dataName(long run, String kind, String sha256) {
        return number(run) + "-" + kind + "-" + sha256.substring(0, 16) + ".frames";
    }

    /** The data files that carry the number of an increment, whether its manifest names them or not. */
    List<Path> dataFiles(long run) {
        return list(folder(DATA, run), number(run) + "-[a-z]+-[0-9a-f]{16}\\.(frames|zip)");
    }

    /** Number of the newest manifest; 0 if there is none. */
    long newestRun() {
        for (Path millions : list(path.resolve(MANIFESTS), "[0-9]{3}")) {
            for (Path thousands : list(millions, "[0-9]{3}")) {
                List<Path> found =
                        list(thousands, "" + millions.getFileName() + thousands.getFileName() + "[0-9]{3}\\.json");
                if (!found.isEmpty()) {
                    return runOf(found.get(0));
                }
            }
        }
        return 0;
    }

    Manifest manifest(long run) {
        return read(run).manifest();
    }

    synchronized ManifestFile read(long run) {
        ManifestFile file = kept.get(run);
        if (file == null) {
            file = ManifestFile.read(manifestFile(run));
            if (file.manifest().run() != run) {
                throw damaged(
                        manifestFile(run),
                        "is the manifest of increment " + file.manifest().run());
            }
            kept.put(run, file);
            if (kept.size() > MANIFESTS_KEPT) {
                kept.remove(kept.keySet().iterator().next());
            }
        }
        return file;
    }

    /** The manifest of an increment, which must continue the one before. */
    Manifest linked(long run) {
        Manifest manifest = manifest(run);
        if (run == 1 || manifest.previous().equals(read(run - 1).sha256())) {
            return manifest;
        }
        Manifest before = manifest(run - 1);
        boolean isOtherCluster = before.clusterId() != manifest.clusterId();
        // A third manifest shows which of the two is the foreign one.
        boolean isBeforeForeign = run > 2
                ? !before.previous().equals(read(run - 2).sha256())
                : newestRun() > run
                        && manifest(run + 1).previous().equals(read(run).sha256());
        Manifest foreign = isBeforeForeign ? before : manifest;
        Manifest own = isBeforeForeign ? manifest : before;
        throw damaged(
                manifestFile(foreign.run()),
                "belongs to another backup than " + manifestFile(own.run())
                        + (isOtherCluster
                                ? ": it is of cluster " + foreign.clusterId() + ", not of " + own.clusterId()
                                : ""));
    }

    /** The first run up to the newest that holds a position of the log or of the events. */
    long runAt(Function<Manifest, Part> part, long position, long newest) {
        long high = newest;
        long step = 1;
        // From the end, where most readers are, in growing steps.
        while (high > step && part.apply(manifest(high - step)).end() > position) {
            high -= step;
            step *= 2;
        }
        long low = Math.max(1, high - step + 1);
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (part.apply(manifest(middle)).end() > position) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** The file of an increment that holds a position. */
    Recording.Span span(long run, Part part, long position) {
        for (DataFile file : part.files()) {
            if (file.from() <= position && position < file.to()) {
                return new Recording.Span(dataFile(run, file), file.from(), file.to());
            }
        }
        return new Recording.Span(null, position, Long.MAX_VALUE);
    }

    /** What one increment added to a recording. */
    Recording recording(long id, long run, Part part) {
        return part.stream().recording(id, part.from(), part.end(), position -> span(run, part, position));
    }

    /** Throws if a data file is missing or has the wrong length. */
    static void checkLength(Path file, long expected) {
        try {
            long length = Files.size(file);
            if (length != expected) {
                throw damaged(
                        file,
                        Text.of(
                                "%s: it has %,d bytes, expected %,d",
                                length < expected ? "was cut off" : "is too long", length, expected));
            }
        } catch (NoSuchFileException e) {
            throw damaged(file, "is missing", e);
        } catch (IOException e) {
            throw damaged(file, "cannot be read: " + e, e);
        }
    }

    /** Throws if a data file differs from its manifest. Reports progress in bytes read. */
    static void checkSum(Path path, DataFile file, LongConsumer onRead) {
        checkLength(path, file.length());
        try {
            String found = Sha256.of(path, onRead);
            if (!found.equals(file.sha256())) {
                throw damaged(path, "was changed or replaced: its SHA-256 is " + found + ", expected " + file.sha256());
            }
        } catch (IOException e) {
            throw damaged(path, "cannot be read: " + e, e);
        }
    }

    /** Throws if an increment lacks bytes, or its manifest does not continue the previous one. Reads no data. */
    void checkComplete(long run) {
        linked(run);
        for (DataFile file : read(run).files()) {
            checkLength(dataFile(run, file), file.length());
        }
    }

    /** What a folder has of some names, the greatest first; nothing where it is missing. */
    static List<Path> list(Path folder, String names) {
        Pattern pattern = Pattern.compile(names, Pattern.DOTALL);
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(each ->
                            pattern.matcher(each.getFileName().toString()).matches())
                    .sorted(Comparator.reverseOrder())
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path folder(String kind, long run) {
        String number = number(run);
        return path.resolve(kind).resolve(number.substring(0, 3)).resolve(number.substring(3, 6));
    }

    private static String number(long run) {
        String digits = Long.toString(run);
        return "0".repeat(RUN_DIGITS - digits.length()) + digits;
    }

    /** The lock is the system's, on an empty file: it ends with the process, and a copy of the file means nothing. */
    static DataFolder lock(Path path) {
        try {
            return DataFolder.take(path);
        } catch (IllegalStateException e) {
            throw new StorageException(
                    "another 'tally backup create' is writing to " + path + ": wait for it, or stop it", e);
        }
    }

    static long runOf(Path file) {
        return Long.parseLong(file.getFileName().toString().substring(0, RUN_DIGITS));
    }

    /** After runs were removed, whose numbers will be used again. */
    synchronized void forget() {
        kept.clear();
    }
}
