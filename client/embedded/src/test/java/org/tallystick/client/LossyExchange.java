package org.tallystick.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.MessageRejectEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.FrameSink;

/**
 * The real engine behind a bad network: messages are delayed and lost in both directions, the leader changes, connections
 * are lost. Time and chance are those of the test.
 */
final class LossyExchange implements ClusterLink, EgressSink {
    private static final byte[] PRINCIPAL = "operator".getBytes(StandardCharsets.US_ASCII);

    /** Bundles that the engine has applied, and bundles of reports that were lost. */
    int appliedBundles;

    int lostBundles;
    boolean isBehind;
    boolean isBackPressured;

    private final Random random;
    private final ExchangeEngine engine;
    private final ArrayDeque<Message> ingress = new ArrayDeque<>();
    private final ArrayDeque<Message> egress = new ArrayDeque<>();
    private final Map<Integer, long[]> cursors = new HashMap<>();
    private final ArrayDeque<Long> unclosed = new ArrayDeque<>();
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final Set<Long> readersOfBundles = new HashSet<>();
    private final BundleWriter reports = new BundleWriter();
    private long reportsConnectionId;
    private Listener listener;
    private double loss;
    private boolean isConnected;
    private boolean hasLeader = true;
    private boolean isListening;
    private boolean isDropping;
    private boolean isOlderRelease;
    private long connectionId;
    private long position;
    private long nowNs;

    private record Message(long connectionId, byte[] bytes) {}

    LossyExchange(FrameSink frames, Random random) {
        this.random = random;
        this.engine = new ExchangeEngine(frames, this, 0);
    }

    ClusterLink listen(Listener hearer) {
        listener = hearer;
        return this;
    }

    ExchangeEngine engine() {
        return engine;
    }

    /** Share of the messages that are lost from now on, in either direction. */
    void loss(double share) {
        loss = share;
    }

    /** Answers messages of newer rules as a release does that cannot read them. */
    void answerAsOlderRelease() {
        isOlderRelease = true;
    }

    /** The one node states that it knows the newest rules. */
    void stateRules() {
        byte[] principal = new NodePrincipal.KnownRules(0, 1, Rules.NEWEST.version())
                .principal()
                .getBytes(StandardCharsets.US_ASCII);
        engine.onConnectionOpen(Integer.MAX_VALUE, nowNs, ++position, new UnsafeBuffer(principal), 0, principal.length);
    }

    /** All that is sent meanwhile is lost. */
    void dropIngress(Runnable sending) {
        isDropping = true;
        sending.run();
        isDropping = false;
    }

    void connect() {
        isConnected = true;
        hasLeader = true;
        connectionId++;
        engine.onConnectionOpen(connectionId, nowNs, ++position, new UnsafeBuffer(PRINCIPAL), 0, PRINCIPAL.length);
        listener.onConnected(connectionId);
    }

    /** What is on its way is lost, or some of what the client sent is applied still. */
    void disconnect() {
        deliver(random.nextInt(1 + ingress.size()));
        isConnected = false;
        ingress.clear();
        egress.clear();
        unclosed.add(connectionId);
        listener.onLost("test");
    }

    /** The exchange notices late that a connection is gone. */
    void closeOldConnections() {
        while (!unclosed.isEmpty()) {
            engine.onConnectionClose(unclosed.poll(), nowNs, ++position);
        }
    }

    void loseLeader() {
        deliver(random.nextInt(1 + ingress.size()));
        hasLeader = false;
        ingress.clear();
        egress.clear();
    }

    void newLeader() {
        hasLeader = true;
        listener.onNewLeader(random.nextInt(3));
    }

    void fireTimer() {
        engine.onTimer(nowNs, ++position);
    }

    /** Applies all that the client has sent, and loses the answers. */
    void applyAndDropAnswers() {
        deliver(ingress.size());
        egress.clear();
    }

    /** Applies all that the client has sent, at a later time. */
    void applyAt(long timeNs) {
        nowNs = timeNs;
        deliver(ingress.size());
    }

    /** How many commands each message holds that is on its way to the exchange; 0 for one that is no bundle. */
    List<Integer> bundlesUnderWay() {
        BundleReader reader = new BundleReader();
        return ingress.stream()
                .map(message ->
                        reader.read(new UnsafeBuffer(message.bytes), 0, message.bytes.length) ? reader.count() : 0)
                .toList();
    }

    boolean isWithoutLeader() {
        return isConnected && !hasLeader;
    }

    @Override
    public int poll(long timeNs) {
        nowNs = timeNs;
        if (isConnected && hasLeader && !isBehind) {
            deliver(random.nextInt(1 + ingress.size()));
            for (int i = random.nextInt(1 + egress.size()); i > 0; i--) {
                Message message = egress.pollFirst();
                if (message.connectionId == connectionId) {
                    tell(message);
                }
            }
        }
        return 1;
    }

    private void tell(Message message) {
        isListening = true;
        try {
            listener.onMessage(new UnsafeBuffer(message.bytes), 0, message.bytes.length);
        } finally {
            isListening = false;
        }
    }

    private void deliver(int count) {
        for (int i = 0; i < count; i++) {
            Message message = ingress.pollFirst();
            position += MessageLimits.MAX_BUNDLE_COUNT;
            engine.onCommand(
                    message.connectionId, nowNs, position, new UnsafeBuffer(message.bytes), 0, message.bytes.length);
        }
        flushReports();
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
        if (!isConnected || !hasLeader) {
            return ExchangeSession.NOT_CONNECTED;
        }
        if (isBackPressured || random.nextDouble() < loss) {
            return ExchangeSession.BACK_PRESSURED;
        }
        if (!isDropping && random.nextDouble() >= loss) {
            ingress.add(new Message(connectionId, bytes(buffer, offset, length)));
        }
        return 1;
    }

    @Override
    public boolean isConnected() {
        return isConnected;
    }

    @Override
    public long connectionId() {
        return connectionId;
    }

    @Override
    public RuntimeException lastFailure() {
        return null;
    }

    @Override
    public void close() {
        isConnected = false;
    }

    @Override
    public void onReply(long toConnection, DirectBuffer buffer, int offset, int length) {
        UnsafeBuffer reply = new UnsafeBuffer(bytes(buffer, offset, length));
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        if (isOlderRelease
                && header.templateId() == MessageRejectDecoder.TEMPLATE_ID
                && new MessageRejectDecoder()
                                .wrapAndApplyHeader(reply, 0, header)
                                .reason()
                        == RejectReason.UNSUPPORTED_RULES) {
            new MessageRejectEncoder()
                    .wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH)
                    .clientSeq(MessageRejectEncoder.clientSeqNullValue())
                    .sessionId(MessageRejectEncoder.sessionIdNullValue())
                    .reason(RejectReason.UNKNOWN_TEMPLATE);
        }
        flushReports();
        send(toConnection, reply, 0, length);
    }

    @Override
    public void onReportsReady(int sessionId) {
        long[] cursor = cursors.get(sessionId);
        if (cursor != null) {
            cursor[1] = Math.max(cursor[1], engine.oldestReportSeq(sessionId));
            while (engine.pollReport(sessionId, cursor[1], view)) {
                sendReport(cursor[0]);
                cursor[1]++;
            }
        }
    }

    @Override
    public void onSendFrom(int sessionId, long toConnection, long fromReportSeq) {
        cursors.put(sessionId, new long[] {toConnection, fromReportSeq});
        onReportsReady(sessionId);
    }

    @Override
    public void onDetached(int sessionId) {
        cursors.remove(sessionId);
    }

    @Override
    public void onBundle(long fromConnection) {
        readersOfBundles.add(fromConnection);
        appliedBundles++;
    }

    private void sendReport(long toConnection) {
        boolean readsBundles = readersOfBundles.contains(toConnection);
        if (readsBundles && toConnection == reportsConnectionId && reports.add(view, 0, view.capacity())) {
            return;
        }
        flushReports();
        reportsConnectionId = toConnection;
        if (!readsBundles || !reports.add(view, 0, view.capacity())) {
            send(toConnection, view, 0, view.capacity());
        }
    }

    private void flushReports() {
        if (reports.count() > 0) {
            int before = egress.size();
            DirectBuffer message = reports.message();
            send(reportsConnectionId, message, 0, message.capacity());
            lostBundles += reports.count() > 1 && egress.size() == before ? 1 : 0;
            reports.clear();
        }
    }

    private void send(long toConnection, DirectBuffer buffer, int offset, int length) {
        if (isListening) {
            throw new IllegalStateException("the engine runs within a poll of the egress");
        }
        if (random.nextDouble() >= loss) {
            egress.add(new Message(toConnection, bytes(buffer, offset, length)));
        }
    }

    private static byte[] bytes(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
