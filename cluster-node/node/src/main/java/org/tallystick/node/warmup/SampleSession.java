package org.tallystick.node.warmup;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.bundle.internal.RowWriter;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.EstablishmentAckDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.GenesisEncoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.NegotiationResponseDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.SequenceEncoder;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.RejectReason;

/**
 * One participant's connection and session. A node does not have the client library, and needs none of its guarantees: after
 * a loss, the session attaches again and sends new orders.
 */
final class SampleSession implements EgressListener {
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int WINDOW = 256;
    private static final int RESENT_REPORTS = 20;

    /** Only the operator's session sends them. */
    final SampleCycles cycles = new SampleCycles();

    private final UnsafeBuffer out = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder received = new MessageHeaderDecoder();
    private final CommandHeaderEncoder command = new CommandHeaderEncoder();
    private final ReportHeaderDecoder report = new ReportHeaderDecoder();
    private final BundleReader answers = new BundleReader();
    private final BundleWriter bundle = new BundleWriter();
    private final RowWriter rows = new RowWriter();
    private final int participant;
    private final SampleOrders orders;
    private final List<byte[]> definitions;
    private final AeronCluster.AsyncConnect connecting;

    private AeronCluster cluster;
    private boolean needsGenesis;
    private boolean isEstablished;
    private long attachId;
    private int sessionId;
    private long nextSeq;
    private long answered;
    private long heardNs;

    /** Begins to connect. The connection ends with the context's Aeron client. */
    SampleSession(int participant, AeronCluster.Context context) {
        this.participant = participant;
        orders = new SampleOrders(participant);
        needsGenesis = participant == SampleMarket.OPERATOR;
        definitions = needsGenesis ? SampleMarket.definitions() : List.of();
        connecting = AeronCluster.asyncConnect(context.egressListener(this));
        heardNs = System.nanoTime() - SILENCE_NS;
    }

    int poll(long nowNs) {
        if (cluster == null) {
            cluster = connecting.poll();
            return 0;
        }
        if (nowNs - heardNs >= SILENCE_NS) {
            heardNs = nowNs;
            negotiate();
        }
        return cluster.pollEgress();
    }

    long answered() {
        return answered;
    }

    boolean hasDefined() {
        return answered >= definitions.size();
    }

    boolean maySend() {
        return isEstablished && nextSeq - answered < WINDOW;
    }

    /** Sends commands as rows, as far as they are plain. */
    void sendRows(int count) {
        for (int i = 0; i < count; i++) {
            int length = nextCommand(SampleMarket.ABSENT);
            if (!rows.add(out, 0, length)) {
                flushRows();
                offer(out, length);
            }
        }
        flushRows();
    }

    private void flushRows() {
        if (rows.count() > 0) {
            DirectBuffer message = rows.message();
            offer(message, message.capacity());
            rows.clear();
        }
    }

    /** Sends up to {@code count} commands that carry a time, in one bundle. */
    void sendBundle(int count) {
        bundle.clear();
        while (bundle.count() < count) {
            if (!bundle.add(out, 0, nextCommand(epochNs()))) {
                nextSeq--;
                break;
            }
        }
        DirectBuffer message = bundle.message();
        offer(message, message.capacity());
    }

    void sendHeartbeat() {
        cluster.sendKeepAlive();
        offer(new SequenceEncoder()
                .wrapAndApplyHeader(out, 0, header)
                .token(token())
                .nextSeq(nextSeq)
                .sessionId(sessionId));
    }

    private int nextCommand(long timeNs) {
        int length;
        if (nextSeq <= definitions.size()) {
            byte[] definition = definitions.get((int) nextSeq - 1);
            out.putBytes(0, definition);
            length = definition.length;
        } else if (participant == SampleMarket.OPERATOR && cycles.hasNext()) {
            length = cycles.next(out);
        } else {
            length = orders.next(out, epochNs());
        }
        command.wrap(out, BODY)
                .token(token())
                .clientSeq(nextSeq++)
                .transactTime(timeNs)
                .sessionId(sessionId);
        return length;
    }

    private static long epochNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    private void negotiate() {
        isEstablished = false;
        if (needsGenesis) {
            offer(SampleMarket.genesis(new GenesisEncoder().wrapAndApplyHeader(out, 0, header)));
        }
        attachId++;
        offer(new NegotiateEncoder()
                .wrapAndApplyHeader(out, 0, header)
                .attachId(attachId)
                .token(token())
                .participant(SampleMarket.nameOf(participant))
                .session("orders"));
    }

    private void establish(NegotiationResponseDecoder response) {
        needsGenesis = false;
        sessionId = response.sessionId();
        if (response.attachId() == attachId) {
            offer(new EstablishEncoder()
                    .wrapAndApplyHeader(out, 0, header)
                    .attachId(attachId)
                    .token(token())
                    .nextReportSeq(Math.max(response.oldestReportSeq(), response.nextReportSeq() - RESENT_REPORTS))
                    .cancelWindowNs(0)
                    .sessionId(sessionId)
                    .cancelOnDisconnect(CancelOnDisconnect.NEVER));
        }
    }

    private long token() {
        return KeyPrincipal.attachmentToken(0, attachId);
    }

    private void offer(MessageEncoderFlyweight message) {
        offer(out, message.limit());
    }

    private void offer(DirectBuffer message, int length) {
        if (cluster.offer(message, 0, length) < 0) {
            attachAgain();
        }
    }

    private void attachAgain() {
        isEstablished = false;
        heardNs = System.nanoTime() - SILENCE_NS;
    }

    @Override
    public void onNewLeader(long connectionId, long termId, int leaderId, String endpoints) {
        attachAgain();
    }

    @Override
    public void onMessage(long connectionId, long timeNs, DirectBuffer buffer, int offset, int length, Header frame) {
        if (answers.read(buffer, offset, length)) {
            for (int i = 0; i < answers.count(); i++) {
                onAnswer(answers.buffer(), answers.offset(i));
            }
        } else {
            onAnswer(buffer, offset);
        }
    }

    private void onAnswer(DirectBuffer buffer, int offset) {
        switch (received.wrap(buffer, offset).templateId()) {
            case NegotiationResponseDecoder.TEMPLATE_ID ->
                establish(new NegotiationResponseDecoder().wrapAndApplyHeader(buffer, offset, received));
            case EstablishmentAckDecoder.TEMPLATE_ID ->
                onEstablished(new EstablishmentAckDecoder().wrapAndApplyHeader(buffer, offset, received));
            case AdminReportDecoder.TEMPLATE_ID ->
                onAdminReport(new AdminReportDecoder().wrapAndApplyHeader(buffer, offset, received));
            case ExecutionReportDecoder.TEMPLATE_ID,
                    OrderCancelRejectDecoder.TEMPLATE_ID,
                    OrderMassCancelReportDecoder.TEMPLATE_ID,
                    MassCancelReportDecoder.TEMPLATE_ID,
                    MassQuoteReportDecoder.TEMPLATE_ID -> {
                answered = Math.max(answered, report.wrap(buffer, offset + BODY).clientSeq());
                heardNs = System.nanoTime();
            }
            default -> {
                // After a loss the reports stop, and the session attaches again.
            }
        }
    }

    private void onEstablished(EstablishmentAckDecoder ack) {
        isEstablished = ack.attachId() == attachId;
        nextSeq = ack.nextClientSeq();
        answered = nextSeq - 1;
    }

    private void onAdminReport(AdminReportDecoder answer) {
        long clientSeq = answer.header().clientSeq();
        if (answer.reason() != RejectReason.NONE && clientSeq <= definitions.size()) {
            throw new IllegalStateException("definition " + clientSeq + " was rejected: " + answer.reason());
        }
    }
}
