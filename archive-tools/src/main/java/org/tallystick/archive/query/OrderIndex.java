package org.tallystick.archive.query;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.source.EventSkim;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;

/**
 * Lets a search for an order skip the stretches of the event stream that do not name it. A search saves the {@link Mentions} of
 * each whole stretch that it had to read, in a file named by the stretch's position. Without a valid file, it reads the stretch.
 */
public final class OrderIndex {
    private static final int STRETCH_BYTES = 32 << 20;
    private static final int FRAME_HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final NodeSource node;
    private final Recording recording;
    private final Path folder;
    private final int stretchBytes;
    private boolean isPruned;

    /** Null unless the stretch that is being read gets a file. */
    private Mentions mentions;

    /** What the first frame after a stretch says of it. */
    private record Boundary(long nextSeq, long runningHash) {}

    /** An index in the folder of a {@link CheckpointIndex}, which need not exist. */
    public OrderIndex(NodeSource node, Path indexFolder) {
        this(node, indexFolder, STRETCH_BYTES);
    }

    OrderIndex(NodeSource node, Path indexFolder, int stretchBytes) {
        this.node = node;
        recording = EventSkim.eventsOf(node);
        folder = indexFolder.resolve(CheckpointIndex.ORDERS);
        // Only the start of a term is sure to have a frame.
        this.stretchBytes = Math.max(stretchBytes, recording.termLength());
    }

    /** Collects events and names from the start of a term up to a position. Returns what ended the reading early, or null. */
    String collect(OrderEvents events, Names names, long from, long limit, JobProgress progress) {
        EventScan scan = new EventScan(
                names,
                (topic, templateId, buffer, offset) -> {
                    if (mentions != null) {
                        mentions.add(templateId, buffer, offset);
                    }
                    return events.mayNeed(topic, templateId, buffer, offset);
                },
                events::take);
        long begin = from;
        while (scan.damage == null) {
            long end = begin - begin % stretchBytes + stretchBytes;
            Boundary boundary = end < limit ? boundaryAt(end) : null;
            mentions = null;
            if (boundary == null) {
                return scan.read(node, begin, limit, progress).damage;
            }
            byte[] file = load(end - stretchBytes, boundary);
            boolean isKnown = file.length > 0;
            if (isKnown && !Mentions.concern(file, events)) {
                events.onSkipped();
            } else {
                mentions = isKnown || begin % stretchBytes > 0 ? null : new Mentions();
                read(scan, begin, end, boundary, progress);
            }
            begin = end;
        }
        return scan.damage;
    }

    private void read(EventScan scan, long begin, long end, Boundary boundary, JobProgress progress) {
        if (scan.read(node, begin, end, progress).damage == null && scan.nextSeq != boundary.nextSeq) {
            scan.damage = Text.of(
                    "event %,d was expected, but the frame at position %,d begins with event %,d",
                    scan.nextSeq, end, boundary.nextSeq);
        }
        if (scan.damage == null && mentions != null) {
            save(begin, boundary);
        }
    }

    /** Null if no frame can be read at the position. */
    private Boundary boundaryAt(long position) {
        if (recording.isStopped() && position >= recording.stopPosition()) {
            return null;
        }
        try (Frames first = node.frames(recording, position, position + recording.mtuLength())) {
            if (!first.next() || first.dataLength() < FRAME_HEADER + FrameHeaderDecoder.BLOCK_LENGTH) {
                return null;
            }
            FrameHeaderDecoder header = new FrameHeaderDecoder()
                    .wrap(
                            first.buffer(),
                            first.dataOffset() + FRAME_HEADER,
                            FrameHeaderDecoder.BLOCK_LENGTH,
                            FrameHeaderDecoder.SCHEMA_VERSION);
            return new Boundary(header.firstSeq(), header.runningHash());
        }
    }

    /** Ties a file to its events, and to this directory: an index that came with a copy of the record could hide a bust. */
    private long identity(Boundary boundary) throws IOException {
        return boundary.runningHash
                + Objects.hashCode(
                        Files.readAttributes(folder, BasicFileAttributes.class).fileKey());
    }

    /** The file of a stretch; empty if there is no valid one. */
    private byte[] load(long position, Boundary boundary) {
        try {
            byte[] file = Files.readAllBytes(folder.resolve(Long.toString(position)));
            return Mentions.isValid(file, identity(boundary)) ? file : new byte[0];
        } catch (IOException e) {
            return new byte[0];
        }
    }

    private void save(long position, Boundary boundary) {
        try {
            OwnerOnly.createDirectory(folder.getParent());
            AtomicFile.ownerOnly(OwnerOnly.createDirectory(folder).resolve(Long.toString(position)))
                    .write(mentions.encode(identity(boundary)));
            if (!isPruned) {
                isPruned = true;
                deletePurged();
            }
        } catch (IOException e) {
            // A record on a read-only disk is searched all the same, at the cost of reading it again.
        }
    }

    private void deletePurged() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (name.matches("\\d{1,18}") && Long.parseLong(name) + stretchBytes <= recording.startPosition()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
