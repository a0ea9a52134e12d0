package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.session.Generations;

/** The real engine as a shard whose connections move one message at a time. It can stop, restart, and go back to a backup. */
final class SteppedShard implements ExchangeEndpoint, EgressSink, IdleStrategy {
    /** Messages that connections have sent to it or got from it. */
    int steps;

    private final int number;
    private final AtomicLong clock;
    private FrameSink reader;
    private final List<byte[]> recording = new ArrayList<>();
    private final FrameSink frames = (buffer, offset, length) -> {
        recording.add(bytes(buffer, offset, length));
        reader.onFrame(buffer, offset, length);
    };
    private final Map<Long, Link> links = new LinkedHashMap<>();
    private final Map<Integer, long[]> cursors = new HashMap<>();
    private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
    private ExchangeEngine engine;
    private long lastConnectionId;
    private long position;
    private boolean isDown;
    private BooleanSupplier mayStep = () -> true;
    private Runnable meanwhile = () -> {};

    SteppedShard(int number, AtomicLong clock, FrameSink reader) {
        this.number = number;
        this.clock = clock;
        this.reader = reader;
        engine = new ExchangeEngine(frames, this, 0);
    }

    /** While the condition is false, no message moves. */
    void stepWhile(BooleanSupplier condition) {
        mayStep = condition;
    }

    /** Sets what else runs while a client waits. */
    void whileIdle(Runnable work) {
        meanwhile = work;
    }

    record Backup(List<byte[]> snapshot, List<byte[]> frames) {}

    ExchangeEngine engine() {
        return engine;
    }

    /** As a node does before an upgrade. */
    void stateRules() {
        byte[] principal = new NodePrincipal.KnownRules(0, 1, Rules.NEWEST.version())
                .principal()
                .getBytes(StandardCharsets.US_ASCII);
        engine.onConnectionOpen(
                Integer.MAX_VALUE, clock.get(), nextPosition(), new UnsafeBuffer(principal), 0, principal.length);
    }

    void fireTimer() {
        engine.onTimer(clock.get(), nextPosition());
    }

    /** Delivers all events of its current history. */
    void replay(EventHandler handler) {
        FrameReader events = new FrameReader(handler);
        recording.forEach(frame -> events.onFrame(new UnsafeBuffer(frame), 0, frame.length));
    }

    Backup backUp() {
        List<byte[]> records = new ArrayList<>();
        engine.writeSnapshot((buffer, offset, length) -> records.add(bytes(buffer, offset, length)));
        return new Backup(records, List.copyOf(recording));
    }

    /** All connections end, and their messages are lost. */
    void stop() {
        isDown = true;
        cursors.clear();
        links.values().forEach(Link::lose);
        links.clear();
    }

    /** Its events then contradict those that were read before, so nobody reads them. */
    void restore(Backup backup, boolean isShard) {
        restore(backup, isShard, Generations.PLAIN_RESTORE);
    }

    void takeOver(Backup backup, long takeoverId) {
        restore(backup, false, takeoverId);
    }

    private void restore(Backup backup, boolean isShard, long takeoverId) {
        stop();
        reader = (buffer, offset, length) -> {};
        recording.clear();
        recording.addAll(backup.frames);
        start(backup.snapshot);
        engine.onRestore(clock.get(), nextPosition(), isShard, takeoverId);
        engine.onNewTerm(clock.addAndGet(TimeUnit.SECONDS.toNanos(1)), nextPosition());
    }

    private void start(List<byte[]> backup) {
        engine = new ExchangeEngine(frames, this, 0);
        backup.forEach(record -> engine.loadSnapshotMessage(new UnsafeBuffer(record), 0, record.length));
        isDown = false;
    }

    void restart() {
        long hash = engine.stateHash();
        stop();
        start(backUp().snapshot);
        assertEquals(hash, engine.stateHash());
    }

    /** Applies what closed connections had sent, as a slow network would. */
    void applyLateMessages() {
        for (Link link : links.values()) {
            while (link.isClosed && !link.ingress.isEmpty()) {
                link.apply();
            }
        }
    }

    @Override
    public ExchangeConnection open(String principal, ConnectionListener listener) {
        return new ExchangeConnection(
                events -> new Link(principal, events), Duration.ofSeconds(10), this, clock::get, listener);
    }

    @Override
    public int shard() {
        return number;
    }

    @Override
    public ConnectionConfig connectionConfig(String principal) {
        return ConnectionConfig.of("unused", "0=unused:1", principal);
    }

    @Override
    public EventStreamConfig eventStreamConfig() {
        throw new UnsupportedOperationException();
    }

    @Override
    public IdleStrategy idleStrategy() {
        return this;
    }

    @Override
    public void idle(int work) {
        meanwhile.run();
        clock.addAndGet(work > 0 ? 1_000 : 20_000_000);
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {
        // It has no back-off.
    }

    @Override
    public void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {
        if (links.containsKey(connectionId)) {
            links.get(connectionId).egress.add(bytes(buffer, offset, length));
        }
    }

    @Override
    public void onReportsReady(int sessionId) {
        long[] cursor = cursors.get(sessionId);
        while (cursor != null
                && engine.pollReport(sessionId, Math.max(cursor[1], engine.oldestReportSeq(sessionId)), report)) {
            cursor[1] = Math.max(cursor[1], engine.oldestReportSeq(sessionId)) + 1;
            onReply(cursor[0], report, 0, report.capacity());
        }
    }

    @Override
    public void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {
        cursors.put(sessionId, new long[] {connectionId, fromReportSeq});
        onReportsReady(sessionId);
    }

    @Override
    public void onDetached(int sessionId) {
        cursors.remove(sessionId);
    }

    private static byte[] bytes(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    private long nextPosition() {
        position += MessageLimits.MAX_BUNDLE_COUNT;
        return position;
    }

    private final class Link implements ClusterLink {
        private final byte[] principal;
        private final Listener listener;
        private final Deque<byte[]> ingress = new ArrayDeque<>();
        private final Deque<byte[]> egress = new ArrayDeque<>();
        private long id;
        private boolean isClosed;

        Link(String principal, Listener listener) {
            this.principal = principal.getBytes(StandardCharsets.US_ASCII);
            this.listener = listener;
        }

        @Override
        public int poll(long nowNs) {
            if (isDown || isClosed || !mayStep.getAsBoolean() || id > 0 && ingress.isEmpty() && egress.isEmpty()) {
                return 0;
            }
            steps++;
            if (id == 0) {
                lastConnectionId++;
                id = lastConnectionId;
                links.put(id, this);
                engine.onConnectionOpen(id, nowNs, nextPosition(), new UnsafeBuffer(principal), 0, principal.length);
                listener.onConnected(id);
            } else if (egress.isEmpty()) {
                apply();
            } else {
                byte[] message = egress.remove();
                listener.onMessage(new UnsafeBuffer(message), 0, message.length);
            }
            return 1;
        }

        void apply() {
            byte[] message = ingress.remove();
            engine.onCommand(id, clock.get(), nextPosition(), new UnsafeBuffer(message), 0, message.length);
        }

        void lose() {
            id = 0;
            ingress.clear();
            egress.clear();
            if (!isClosed) {
                listener.onLost("stopped");
            }
        }

        @Override
        public long offer(DirectBuffer buffer, int offset, int length) {
            if (!isConnected()) {
                return ExchangeSession.NOT_CONNECTED;
            }
            ingress.add(bytes(buffer, offset, length));
            return 1;
        }

        @Override
        public boolean isConnected() {
            return id > 0 && !isClosed;
        }

        @Override
        public long connectionId() {
            return id;
        }

        @Override
        public RuntimeException lastFailure() {
            return null;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
