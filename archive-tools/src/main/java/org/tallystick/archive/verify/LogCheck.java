package org.tallystick.archive.verify;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClusterAction;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;

/**
 * The Raft log: its frames, and its entries. Each entry is one that a consensus module writes, of its length and for its
 * place; terms and snapshots are those of {@code recording.log}.
 */
final class LogCheck {
    static final String FRAMES = "log frames";
    static final String ENTRIES = "log entries";

    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    /** A genesis is the first command of a log; a later one is refused. */
    private static final int MAX_GENESIS_ENTRY = 10_000;

    final FrameScan scan;
    /** Cluster ids that the first entries try to give the cluster; the first that could be applied counts. */
    final Set<Long> clusterIds = new HashSet<>();
    /** Term of the log at the high-water mark, -1 where none is known. */
    long termAtMark = Aeron.NULL_VALUE;

    long entries;

    private final NodeView node;
    private final Recording recording;
    private final CheckRun frames;
    private final CheckRun run;
    private final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
    private final ExpandableArrayBuffer whole = new ExpandableArrayBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Long, LogEntries.Entry> listed = new HashMap<>();
    private final Set<Long> snapshotsAsked = new HashSet<>();
    private final long markPosition;
    private boolean isMarkAtEntry;
    private long lastTerm = Aeron.NULL_VALUE;
    private long terms;
    private long begin;
    private long end;
    private int length;
    private boolean isBegun;

    LogCheck(NodeView node, DamagedRanges broken) {
        this.node = node;
        this.recording = node.log();
        this.frames = new CheckRun(node.name(), FRAMES);
        this.run = new CheckRun(node.name(), ENTRIES);
        this.scan = new FrameScan(node, recording, broken);
        this.markPosition = node.mark() == null ? Aeron.NULL_VALUE : node.mark().logPosition();
        LogEntries.terms(node.logEntries.value()).forEach(term -> listed.put(term.termId(), term));
    }

    void run(Work work) {
        scan.read(frames, work, this::onFrame);
        checkListedSnapshots();
        frames.detail("%,d frames, up to %,d", scan.frames, scan.end);
        run.detail("%,d entries, %,d terms", entries, terms);
    }

    List<CheckRun> results() {
        return List.of(frames, run);
    }

    /** Whether an entry, or the padding of a term, ends where the high-water mark says. */
    boolean isMarkAtEntry() {
        return isMarkAtEntry || markPosition % recording.termLength() == 0;
    }

    private void onFrame(Frames frame) {
        isBegun &= !scan.isBehindGap;
        boolean begins = (frame.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) != 0;
        boolean ends = (frame.flags() & FrameDescriptor.END_FRAG_FLAG) != 0;
        if (begins == isBegun && (begins || !scan.isBehindGap)) {
            run.find(
                    Problem.HEADER_CHANGED,
                    Place.of(Parts.LOG, recording, begins ? begin : frame.position(), frame.end()),
                    begins ? "a message without an end" : "a part of a message without a start",
                    "flags of a whole message");
        }
        if (begins) {
            begin = frame.position();
            length = 0;
        } else if (!isBegun) {
            return;
        }
        isBegun = !ends;
        end = frame.end();
        whole.putBytes(length, frame.buffer(), frame.dataOffset(), frame.dataLength());
        length += frame.dataLength();
        if (ends) {
            entry.wrap(whole, 0, length);
            onEntry();
        }
    }

    private void unreadable(String found, String expected) {
        run.find(Problem.ENTRY_UNREADABLE, Place.of(Parts.LOG, recording, begin, end), found, expected);
    }

    private void onEntry() {
        entries++;
        isMarkAtEntry |= end == markPosition;
        int expected = length < BODY || header.wrap(entry, 0).schemaId() != MessageHeaderDecoder.SCHEMA_ID
                ? -1
                : expectedLength();
        if (length != expected) {
            unreadable("an entry of " + length + " bytes", "an entry that a consensus module writes");
        } else if (header.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
            onTerm(new NewLeadershipTermEventDecoder().wrap(entry, BODY, header.blockLength(), header.version()));
        } else if (header.templateId() == ClusterActionRequestDecoder.TEMPLATE_ID) {
            onAction(new ClusterActionRequestDecoder().wrap(entry, BODY, header.blockLength(), header.version()));
        } else if (header.templateId() == SessionMessageHeaderDecoder.TEMPLATE_ID
                && entries <= MAX_GENESIS_ENTRY
                && recording.startPosition() == 0) {
            findGenesis();
        }
    }

    /** Length that an entry has by its kind; -1 where it can be of none. */
    private int expectedLength() {
        return switch (header.templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID -> Math.max(length, AeronCluster.SESSION_HEADER_LENGTH);
            case TimerEventDecoder.TEMPLATE_ID,
                    SessionCloseEventDecoder.TEMPLATE_ID,
                    NewLeadershipTermEventDecoder.TEMPLATE_ID,
                    ClusterActionRequestDecoder.TEMPLATE_ID -> BODY + header.blockLength();
            case SessionOpenEventDecoder.TEMPLATE_ID -> openLength();
            default -> -1;
        };
    }

    private int openLength() {
        SessionOpenEventDecoder open =
                new SessionOpenEventDecoder().wrap(entry, BODY, header.blockLength(), header.version());
        int left = length - open.limit() - SessionOpenEventDecoder.responseChannelHeaderLength();
        if (left < 0 || open.responseChannelLength() < 0 || open.responseChannelLength() > left - Integer.BYTES) {
            return -1;
        }
        open.skipResponseChannel();
        return open.limit() + SessionOpenEventDecoder.encodedPrincipalHeaderLength() + open.encodedPrincipalLength();
    }

    private void findGenesis() {
        int at = AeronCluster.SESSION_HEADER_LENGTH;
        if (length < at + BODY + GenesisDecoder.BLOCK_LENGTH) {
            return;
        }
        var command = new org.tallystick.codecs.entry.MessageHeaderDecoder().wrap(entry, at);
        if (command.schemaId() == GenesisDecoder.SCHEMA_ID && command.templateId() == GenesisDecoder.TEMPLATE_ID) {
            clusterIds.add(new GenesisDecoder()
                    .wrap(entry, at + BODY, command.blockLength(), command.version())
                    .clusterId());
        }
    }

    private void onTerm(NewLeadershipTermEventDecoder term) {
        long id = term.leadershipTermId();
        long padding = begin - term.termBaseLogPosition();
        if (recording.termOffset(begin) == 0 && padding > 0 && padding < end - begin) {
            // The entry did not fit into the rest of its buffer, so the leader wrote padding first.
            begin -= padding;
        }
        if (term.termBaseLogPosition() != begin || term.logPosition() != end || id <= lastTerm) {
            unreadable(
                    "it begins term " + id + " after term " + lastTerm + ", from " + term.termBaseLogPosition() + " to "
                            + term.logPosition(),
                    "a later term, and its own place, " + begin + " to " + end);
        }
        lastTerm = id;
        terms++;
        if (begin < markPosition) {
            termAtMark = id;
        }
        checkListed(id);
    }

    private void checkListed(long termId) {
        LogEntries.Entry term = listed.get(termId);
        // A node that was made from a copy without the log's beginning lists its first term from where its log begins.
        boolean isListedFromStart = term != null
                && terms == 1
                && recording.startPosition() > 0
                && term.termBase() == recording.startPosition();
        if (!listed.isEmpty()
                && !isListedFromStart
                && (term == null ? begin < node.committed() : term.termBase() != begin)) {
            findInList(
                    term == null ? Problem.RECORDING_LOG_DAMAGED : Problem.TERMS_DIFFER,
                    Parts.RECORDING_LOG,
                    term == null ? "no term " + termId : "term " + termId + " from " + term.termBase(),
                    "term " + termId + " from " + begin + ", as in the log");
        }
    }

    private void findInList(Problem problem, String part, String found, String expected) {
        run.find(problem, Place.in(part, node.listPath()), found, expected);
    }

    private void onAction(ClusterActionRequestDecoder action) {
        if (action.logPosition() != end) {
            unreadable("its action is at log position " + action.logPosition(), end + ", where it ends");
        }
        if (action.action() == ClusterAction.SNAPSHOT) {
            snapshotsAsked.add(end);
        }
    }

    private void checkListedSnapshots() {
        for (LogEntries.Snapshot snapshot : node.snapshots()) {
            if (scan.hasRead(snapshot.logPosition()) && !snapshotsAsked.contains(snapshot.logPosition())) {
                findInList(
                        Problem.SNAPSHOT_STALE,
                        Parts.of(snapshot),
                        "a snapshot at log position " + snapshot.logPosition(),
                        "a position at which the log asks for one");
            }
        }
    }
}
