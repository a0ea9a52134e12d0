package org.tallystick.archive.export;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.table.ExportException;
import org.tallystick.client.EventStreamConfig.Checkpoint;

/**
 * Which events an exported file was made of, kept in an extended attribute of the file where its file system has them. A
 * cluster is known by the log time of its first event, since all runs of flows have one cluster id.
 */
record FileOrigin(long beginNs, long nextSeq, long runningHash) {
    private static final String ATTRIBUTE = "tallystick.events";
    private static final int BYTES = 3 * Long.BYTES;

    static FileOrigin of(NodeSource node, Checkpoint end) {
        return new FileOrigin(beginNs(node), end.nextSeq(), end.runningHash());
    }

    private static long beginNs(NodeSource node) {
        try (EventReader reader = new EventReader(node)) {
            reader.next();
            return reader.logTimeNs();
        }
    }

    /** Refuses to replace a file that has events of the node's cluster which the node does not have. */
    static void checkReplaceable(Path file, NodeSource node) {
        FileOrigin origin = read(file);
        if (origin == null || origin.beginNs != beginNs(node)) {
            return;
        }
        EventReader.Point found = EventReader.atSeq(node, origin.nextSeq);
        if (found.nextSeq() != origin.nextSeq || found.runningHash() != origin.runningHash) {
            throw new ExportException(file + " has events up to " + (origin.nextSeq - 1) + " that " + node.name()
                    + " does not have: the node is behind, or has a diverged history, as after a restore from a"
                    + " backup. No file was changed. Export into another folder, or remove the old files");
        }
    }

    private static FileOrigin read(Path file) {
        UserDefinedFileAttributeView attributes = Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        try {
            return attributes != null && attributes.read(ATTRIBUTE, bytes) == BYTES
                    ? new FileOrigin(bytes.flip().getLong(), bytes.getLong(), bytes.getLong())
                    : null;
        } catch (IOException e) {
            // There is no such file, or it has no such attribute.
            return null;
        }
    }

    void writeTo(Path file) {
        UserDefinedFileAttributeView attributes = Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
        try {
            if (attributes != null) {
                attributes.write(
                        ATTRIBUTE,
                        ByteBuffer.allocate(BYTES)
                                .putLong(beginNs)
                                .putLong(nextSeq)
                                .putLong(runningHash)
                                .flip());
            }
        } catch (IOException e) {
            // The file system has no extended attributes. The file is whole without.
        }
    }
}
