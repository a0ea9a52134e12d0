package org.tallystick.node.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.tallystick.base.AtomicFile;

/**
 * The size of the cluster in which a node's folder has voted and acknowledged.
 *
 * @param isChanging whether the node may have reported another size to its peers since
 */
public record MemberCount(int members, boolean isChanging) {
    private static final String FILE_NAME = "member-count.txt";
    private static final String CHANGING = " changing";

    /** Empty if none was noted, or the folder has never belonged to a cluster with a log. */
    public static Optional<MemberCount> read(Path folder) {
        Path file = folder.resolve(FILE_NAME);
        if (!Files.exists(file) || Reseed.isEmpty(folder) && !Reseed.hasStartedEmpty(folder)) {
            return Optional.empty();
        }
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
            if (!text.matches("[1-9](" + CHANGING + ")?")) {
                throw new StorageException(file + " is damaged. Write the cluster's number of members into it");
            }
            return Optional.of(new MemberCount(text.charAt(0) - '0', text.endsWith(CHANGING)));
        } catch (IOException e) {
            throw new StorageException("cannot read " + file + ": " + e, e);
        }
    }

    public static MemberCount of(int members) {
        return new MemberCount(members, false);
    }

    /** Forced to the disk. */
    public void write(Path folder) {
        try {
            AtomicFile.of(folder.resolve(FILE_NAME), AtomicFile.DRAFT)
                    .forced()
                    .write(members + (isChanging ? CHANGING : "") + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /** For a folder that begins a new life, in a cluster of any size. */
    public static void remove(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve(FILE_NAME));
    }
}
