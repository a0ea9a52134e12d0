package org.tallystick.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.tallystick.node.storage.Reseed;

/**
 * Remembers, outside a node's folder, that an exchange has run in it. That tells a missing disk from a first start.
 * The note is a local cluster's {@link SettingsNote#CLUSTER_ID}, or else a list of folders beside the node's settings.
 */
public final class EarlierRun {
    private final Path folder;

    /** Null for a node in a local cluster's directory, and for one without a settings file. */
    private final Path list;

    /** The settings file may be null. */
    public EarlierRun(Path settings, Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
        boolean hasList = settings != null && Files.isRegularFile(settings) && !SettingsNote.isInLocalCluster(folder);
        list = hasList ? Path.of(settings + ".started") : null;
    }

    /** Returns why the node must not begin a new exchange, with the remedies, or null if it may. */
    public String loss() {
        Path note = list == null ? folder.resolveSibling(SettingsNote.CLUSTER_ID) : list;
        if (!(list == null ? Files.exists(note) : isListed()) || !Reseed.isEmpty(folder)) {
            return null;
        }
        return "the folder " + folder + " is missing or empty, but an exchange has run there, and no other member has"
                + " its data. Mount its disk, or restore a backup with 'tally backup restore'. To begin a new, empty"
                + " exchange instead, delete " + note;
    }

    /** Notes that the node's folder holds an exchange now. */
    void note() throws IOException {
        if (list != null && !isListed()) {
            Files.writeString(
                    list, folder + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
        }
    }

    private boolean isListed() {
        try {
            return Files.exists(list) && Files.readAllLines(list).contains(folder.toString());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + list + ": " + e.getMessage(), e);
        }
    }
}
