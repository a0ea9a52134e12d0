package org.tallystick.simulation.venue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.client.EventHandler;
import org.tallystick.client.FrameReader;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.session.Generations;
import org.tallystick.engine.session.ReportBacklog;
import org.tallystick.engine.session.ReportBacklogs;

/** A real engine behind a plain log, which stands in for a cluster. */
public final class Shard {
    private static final byte[] NOTHING = {};
    private static final long ENTRY_NS = 1_000;

    private final int number;
    private final SimulatedClock clock;
    private final List<ShardListener> listeners = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private final SortedMap<Long, Peer> peers = new TreeMap<>();
    private final ReportBacklogs backlogs;
    private final Output output = new Output();
    private ExchangeEngine engine = new ExchangeEngine(output, output, 0);
    private FrameReader events = new FrameReader(output);
    private Snapshot snapshot = Snapshot.NONE;
    private SavedShard backup;
    private long purgedPosition;
    private long position;
    private long logTimeNs;
    private long clockErrorNs;
    private long lastConnectionId;
    private boolean isReplaying;
    private long elections;
    private long takeoverId = Generations.PLAIN_RESTORE;
    private Predicate<byte[]> isDropped = message -> false;

    /** The client's end of a connection. */
    public interface Peer {
        void onMessage(byte[] message);

        default void onLost() {}

        default void onNewLeader() {}
    }

    Shard(int number, SimulatedClock clock, boolean hasBacklog) {
        backlogs = hasBacklog ? ReportBacklogs.unlimited() : ReportBacklogs.offHeap(0);
        this.number = number;
        this.clock = clock;
    }

    public int number() {
        return number;
    }

    /** Another one after each restart and restore. For reading only. */
    public ExchangeEngine engine() {
        return engine;
    }

    public Exchange exchange() {
        return engine.venue().exchange();
    }

    public Ledger ledger() {
        return exchange().clearing().ledger();
    }

    public Rules rules() {
        return engine.venue().genesis().rules();
    }

    public long position() {
        return position;
    }

    /** Of the last entry. */
    public long logTimeNs() {
        return logTimeNs;
    }

    /** How far the leader's clock is ahead. */
    public long clockErrorNs() {
        return clockErrorNs;
    }

    public long elections() {
        return elections;
    }

    /** The newest, or null. */
    public SavedShard backup() {
        return backup;
    }

    public void listen(ShardListener listener) {
        listeners.add(listener);
    }

    /** Returns the id of the connection. */
    public long connect(byte[] principal, Peer peer) {
        lastConnectionId++;
        peers.put(lastConnectionId, peer);
        append(LogEntry.Kind.CONNECTION_OPENED, lastConnectionId, principal);
        return lastConnectionId;
    }

    public List<Long> connections() {
        return List.copyOf(peers.keySet());
    }

    public void disconnect(long connectionId) {
        Peer peer = peers.remove(connectionId);
        if (peer != null) {
            peer.onLost();
            append(LogEntry.Kind.CONNECTION_CLOSED, connectionId, NOTHING);
        }
    }

    public void send(long connectionId, byte[] message) {
        if (!isDropped.test(message)) {
            append(LogEntry.Kind.MESSAGE, connectionId, message);
        }
    }

    /** Keeps messages out of the log, as a leader's ingress does. */
    public void guard(Predicate<byte[]> drops) {
        isDropped = drops;
    }

    public SiteState site() {
        return exchange().blocks().site();
    }

    /** Of the last restore. */
    public long takeoverId() {
        return takeoverId;
    }

    /** Another cluster with this one's files, and without its clients and listeners. */
    public Shard fork() {
        Shard twin = new Shard(number, clock, true);
        twin.backup = save();
        twin.lastConnectionId = lastConnectionId;
        twin.restore(false, Generations.PLAIN_RESTORE, () -> twin.elect(clockErrorNs));
        return twin;
    }

    public void fireTimer() {
        append(LogEntry.Kind.TIMER, 0, NOTHING);
        backlogs.onTimer();
        // As the leader does: the notice that a connection was cut may have been lost.
        connections().stream().filter(id -> !engine.connections().isKnown(id)).forEach(this::disconnect);
    }

    /** A node leads whose clock is so far ahead. */
    public void elect(long errorNs) {
        clockErrorNs = errorNs;
        elections++;
        backlogs.takeOver(engine.venue().sessions().all());
        peers.values().forEach(Peer::onNewLeader);
        append(LogEntry.Kind.NEW_TERM, 0, NOTHING);
    }

    private void append(LogEntry.Kind kind, long connectionId, byte[] bytes) {
        clock.advance(ENTRY_NS);
        logTimeNs = kind == LogEntry.Kind.RESTORE ? logTimeNs : clock.nanoTime() + clockErrorNs;
        position = LogPositions.behind(position, kind, bytes.length);
        Entry entry = new Entry(kind, position, logTimeNs, connectionId, bytes, takeoverId);
        entries.add(entry);
        tell(listener -> listener.onEntry(entry));
        entry.applyTo(engine);
        output.drain();
        tell(listener -> listener.onApplied(entry));
    }

    private void tell(Consumer<ShardListener> news) {
        listeners.forEach(news);
    }

    public Snapshot takeSnapshot() {
        append(LogEntry.Kind.ACTION, 0, NOTHING);
        List<byte[]> records = new ArrayList<>();
        engine.writeSnapshot((buffer, offset, length) -> records.add(copy(buffer, offset, length)));
        snapshot = new Snapshot(position, engine.eventSeq(), engine.runningHash(), records);
        entries.clear();
        tell(listener -> listener.onSnapshot(snapshot));
        return snapshot;
    }

    /** Replaces the engine by one that loads the last snapshot and replays the rest. An election must follow. */
    public void restart() {
        load(save());
        tell(ShardListener::onRestart);
    }

    public void backUp() {
        backup = save();
        tell(listener -> listener.onBackup(backup));
    }

    /** False if the backup covers nothing that could go. */
    public boolean purge() {
        if (backup == null || backup.snapshot().position() <= purgedPosition) {
            return false;
        }
        purgedPosition = backup.snapshot().position();
        tell(listener -> listener.onPurge(backup.snapshot()));
        return true;
    }

    /** Loses all that the backup lacks, and starts again. */
    public void restore(boolean isMarked, long takeover, Runnable election) {
        takeoverId = takeover;
        peers.values().forEach(Peer::onLost);
        peers.clear();
        load(backup);
        events = new FrameReader(output).continueAt(backup.eventSeq() + 1, backup.runningHash());
        tell(listener -> listener.onRestore(backup));
        if (isMarked) {
            append(LogEntry.Kind.RESTORE, 0, NOTHING);
        }
        election.run();
        backup.connections().forEach(id -> append(LogEntry.Kind.CONNECTION_CLOSED, id, NOTHING));
    }

    /** What a backup would hold now. */
    public SavedShard save() {
        return new SavedShard(
                snapshot,
                List.copyOf(entries),
                position,
                logTimeNs,
                engine.venue().generation(),
                engine.eventSeq(),
                engine.runningHash(),
                engine.stateHash(),
                connections());
    }

    private void load(SavedShard saved) {
        snapshot = saved.snapshot();
        position = saved.position();
        logTimeNs = saved.timeNs();
        entries.clear();
        entries.addAll(saved.entries());
        isReplaying = true;
        backlogs.clear(engine.venue().sessions().all());
        output.cursors.clear();
        engine = new ExchangeEngine(output, output, clock.nanoTime());
        snapshot.loadInto(engine);
        engine.deferReports(true);
        entries.forEach(entry -> entry.applyTo(engine));
        engine.deferReports(false);
        isReplaying = false;
        Violation.require(
                engine.runningHash() == saved.runningHash(), "a replay gives the same events", this::toString);
        Violation.require(engine.stateHash() == saved.stateHash(), "a replay gives the same state", this::toString);
        engine.resumeEgress();
    }

    /** Wraps a message of any schema, from its SBE header on. */
    public static <D extends MessageDecoderFlyweight> D decode(D decoder, DirectBuffer buffer, int offset) {
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        decoder.wrap(buffer, offset + header.encodedLength(), header.blockLength(), header.version());
        return decoder;
    }

    public static byte[] copy(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    @Override
    public String toString() {
        return "shard " + number;
    }

    private record Cursor(long connectionId, long reportSeq) {}

    /** Plays the node's recording of events, and its egress. */
    private final class Output implements FrameSink, EgressSink, EventHandler {
        private final Map<Integer, Cursor> cursors = new HashMap<>();
        private final Set<Integer> ready = new TreeSet<>();
        private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
        private FrameHeaderDecoder header;

        @Override
        public void onFrame(DirectBuffer buffer, int offset, int length) {
            if (!isReplaying) {
                byte[] frame = copy(buffer, offset, length);
                tell(listener -> listener.onFrame(frame));
                events.onFrame(buffer, offset, length);
            }
        }

        @Override
        public void onBegin(FrameHeaderDecoder first) {
            header = first;
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            for (ShardListener listener : listeners) {
                listener.onEvent(header, templateId, buffer, offset);
            }
        }

        @Override
        public void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {
            if (!isReplaying) {
                deliver(connectionId, copy(buffer, offset, length));
            }
        }

        @Override
        public void onReportsReady(int sessionId) {
            ready.add(sessionId);
        }

        @Override
        public void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {
            if (!isReplaying) {
                backlogOf(sessionId).sendFrom(fromReportSeq);
                tell(listener -> listener.onSendFrom(sessionId, fromReportSeq));
                cursors.put(sessionId, new Cursor(connectionId, fromReportSeq));
                ready.add(sessionId);
            }
        }

        private ReportBacklog backlogOf(int sessionId) {
            return backlogs.of(engine.venue().sessions().get(sessionId));
        }

        @Override
        public void onDetached(int sessionId) {
            Cursor cursor = cursors.remove(sessionId);
            if (cursor != null) {
                sendReports(sessionId, cursor);
                backlogOf(sessionId).onDetached();
                tell(listener -> listener.onDetached(sessionId));
            }
        }

        void drain() {
            ready.forEach(sessionId -> cursors.computeIfPresent(sessionId, this::sendReports));
            ready.clear();
        }

        private Cursor sendReports(int sessionId, Cursor cursor) {
            ReportBacklog reports = backlogOf(sessionId);
            long seq = Math.max(cursor.reportSeq, reports.oldestSeq());
            while (reports.poll(seq, report)) {
                byte[] bytes = copy(report, 0, report.capacity());
                tell(listener -> listener.onReport(sessionId, bytes));
                deliver(cursor.connectionId, bytes);
                seq++;
            }
            reports.sentBelow(seq);
            return new Cursor(cursor.connectionId, seq);
        }

        private void deliver(long connectionId, byte[] message) {
            Peer peer = peers.get(connectionId);
            if (peer != null) {
                peer.onMessage(message);
            }
        }
    }
}
