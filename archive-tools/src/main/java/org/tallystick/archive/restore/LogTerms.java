package org.tallystick.archive.restore;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.StorageException;

/** Learns the leadership terms from the entries of a log, and lists them for a consensus module. */
final class LogTerms {
    private final NavigableMap<Long, Term> terms = new TreeMap<>();
    private final Map<Long, SnapshotPlace> snapshots = new HashMap<>();
    private final RecordSpan span;

    private record Term(long id, long base, long timeNs) {}

    private record SnapshotPlace(Term term, long timeNs) {}

    LogTerms(RecordSpan span) {
        this.span = span;
    }

    static boolean beginsTerm(Frames frame) {
        return templateOf(frame) == NewLeadershipTermEventDecoder.TEMPLATE_ID;
    }

    private static int templateOf(Frames frame) {
        return (frame.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) == 0
                ? Aeron.NULL_VALUE
                : frame.buffer()
                        .getShort(
                                frame.dataOffset() + MessageHeaderDecoder.templateIdEncodingOffset(),
                                ByteOrder.LITTLE_ENDIAN);
    }

    void onFrame(Frames frame) {
        int template = templateOf(frame);
        if (template == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
            NewLeadershipTermEventDecoder event = new NewLeadershipTermEventDecoder()
                    .wrapAndApplyHeader(frame.buffer(), frame.dataOffset(), new MessageHeaderDecoder());
            long first = terms.isEmpty() ? span.logFrom() == 0 ? 0 : event.leadershipTermId() : lastId() + 1;
            // A term whose leader wrote nothing begins where the next one does.
            for (long id = first; id <= event.leadershipTermId(); id++) {
                terms.put(id, new Term(id, event.termBaseLogPosition(), event.timestamp()));
            }
        } else if (terms.isEmpty()) {
            // Every kind of entry begins with its term. This term began somewhere before the copy does.
            long id = frame.buffer()
                    .getLong(frame.dataOffset() + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
            terms.put(id, new Term(id, 0, 0));
        }
        if (template == ClusterActionRequestDecoder.TEMPLATE_ID
                && span.snapshots().stream().anyMatch(snapshot -> snapshot.logPosition() == frame.end())) {
            long timeNs = new ClusterActionRequestDecoder()
                    .wrapAndApplyHeader(frame.buffer(), frame.dataOffset(), new MessageHeaderDecoder())
                    .timestamp();
            snapshots.put(frame.end(), new SnapshotPlace(terms.lastEntry().getValue(), timeNs));
        }
    }

    long lastId() {
        return terms.lastKey();
    }

    /** Writes {@code recording.log}. The snapshots' recordings have rising ids, in the order of the span. */
    void write(Path clusterFolder, long logId, long firstSnapshotId) {
        try (RecordingLog list = new RecordingLog(clusterFolder.toFile(), true)) {
            terms.values().forEach(term -> list.appendTerm(logId, term.id, term.base, term.timeNs));
            long id = firstSnapshotId;
            for (int i = span.snapshots().size() - 1; i >= 0; i--) {
                long position = span.snapshots().get(i).logPosition();
                SnapshotPlace place = snapshots.get(position);
                if (place == null) {
                    throw new StorageException("the log of " + span.source().name() + " asks for no snapshot at "
                            + position + ", where it has one");
                }
                for (int service : new int[] {0, ConsensusModule.Configuration.SERVICE_ID}) {
                    list.appendSnapshot(id, place.term.id, place.term.base, position, place.timeNs, service);
                    id++;
                }
            }
            list.force(2);
        }
    }
}
