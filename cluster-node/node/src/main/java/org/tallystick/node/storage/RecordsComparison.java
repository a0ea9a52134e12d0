package org.tallystick.node.storage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.HashReportedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;

/**
 * Compares the event streams that nodes recorded, frame by frame, and checks each: checksums, numbers, running hash. Reads
 * only, and can do that while the nodes run; then it compares what all have.
 */
public final class RecordsComparison {
    private final List<Stream> streams = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();

    /**
     * What one node recorded, up to the last event. The hashes of state and market are those that its engine found at the
     * last request for one, null where there was none.
     */
    public record Node(
            Path folder, long position, long events, long runningHash, String stateHash, String marketHash) {}

    /** What the comparison found: how many frames are the same on all nodes, up to which position, and what is wrong. */
    public record Result(List<Node> nodes, long frames, long position, List<String> doubts) {
        public boolean isGood() {
            return doubts.isEmpty();
        }
    }

    private RecordsComparison() {}

    /** A node's event stream that is not read from its folder. The name stands for the folder. */
    public record Source(Path name, Recording events, Frames frames) {}

    public static Result compare(List<Path> folders) {
        return compare(comparison -> folders.forEach(comparison::open));
    }

    /** Compares and closes frames that begin where their recordings do. Both are null for a node without an event stream. */
    public static Result compareSources(List<Source> sources) {
        return compare(comparison -> sources.forEach(comparison::add));
    }

    private static Result compare(Consumer<RecordsComparison> opening) {
        RecordsComparison comparison = new RecordsComparison();
        try {
            opening.accept(comparison);
            return comparison.compare();
        } finally {
            comparison.streams.forEach(stream -> stream.frames.close());
        }
    }

    private void add(Source source) {
        if (source.events == null) {
            doubts.add(source.name + " has no event stream");
        } else {
            streams.add(new Stream(source));
        }
    }

    private void open(Path folder) {
        try {
            Recording recording = EventRecording.find(ArchiveCatalog.read(folder.resolve("archive")));
            add(new Source(
                    folder,
                    recording,
                    recording == null
                            ? null
                            : new RecordingFrames(recording, recording.startPosition(), Long.MAX_VALUE)));
        } catch (StorageException e) {
            doubts.add(folder + ": " + e.getMessage());
        }
    }

    private Result compare() {
        long frames = 0;
        long position = 0;
        boolean isSame = true;
        skipToCommonStart();
        while (isSame && !streams.isEmpty() && allNext()) {
            Stream first = streams.get(0);
            for (Stream other : streams) {
                if (other.frames.position() != first.frames.position() || !other.frames.hasSameData(first.frames)) {
                    doubts.add(first.folder + " and " + other.folder + " differ: at position " + first.frames.position()
                            + ", in the frame up to event " + first.node().events());
                    isSame = false;
                }
            }
            if (isSame) {
                frames++;
                position = first.frames.end();
            }
        }
        List<Node> nodes = new ArrayList<>();
        for (Stream stream : streams) {
            while (stream.next()) {
                // To its own end, checked by itself.
            }
            if (stream.wrong != null) {
                doubts.add(stream.folder + ": the event stream is wrong at " + stream.frames.position() + ": "
                        + stream.wrong);
            }
            nodes.add(stream.node());
        }
        return new Result(nodes, frames, position, List.copyOf(doubts));
    }

    /** Nodes may have purged different amounts. What only some of them have is checked by itself. */
    private void skipToCommonStart() {
        long start =
                streams.stream().mapToLong(stream -> stream.frames.end()).max().orElse(0);
        streams.forEach(stream -> stream.skipTo(start));
    }

    private boolean allNext() {
        boolean have = true;
        for (Stream stream : streams) {
            have &= stream.next();
        }
        return have;
    }

    private static final class Stream {
        private final Path folder;
        private final Frames frames;
        private final EventChain chain;
        private String stateHash;
        private String marketHash;
        private String wrong;
        private boolean hasEnded;
        /** Whether the frame that was read last has yet to be compared. */
        private boolean isPending;

        private Stream(Source source) {
            this.folder = source.name;
            this.frames = source.frames;
            this.chain = EventChain.atStartOf(source.events);
        }

        private void skipTo(long start) {
            while (frames.end() < start && next()) {
                // Padding may lie between the last frame and the start.
                isPending = frames.position() >= start;
            }
        }

        private boolean next() {
            if (isPending) {
                isPending = false;
                return true;
            }
            if (hasEnded || !frames.next()) {
                wrong = wrong == null ? frames.damage() : wrong;
                hasEnded = true;
                return false;
            }
            wrong = chain.accept(frames.buffer(), frames.dataOffset(), frames.dataLength(), frames.flags());
            hasEnded = wrong != null;
            if (!hasEnded) {
                EventChain.forEachEvent(frames, this::onEvent);
            }
            return !hasEnded;
        }

        private void onEvent(int templateId, DirectBuffer buffer, int offset) {
            if (templateId == HashReportedDecoder.TEMPLATE_ID) {
                HashReportedDecoder hashes =
                        new HashReportedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                stateHash = String.format(Locale.ROOT, "%016x", hashes.stateHash());
                marketHash = String.format(Locale.ROOT, "%016x", hashes.marketHash());
            }
        }

        private Node node() {
            EventStreamPoint end = chain.point(frames.end());
            return new Node(folder, end.position(), end.eventSeq(), end.runningHash(), stateHash, marketHash);
        }
    }
}
