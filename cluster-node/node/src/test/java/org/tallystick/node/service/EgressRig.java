package org.tallystick.node.service;

import io.aeron.DirectBufferVector;
import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.protocol.DataHeaderFlyweight;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.RetransmitRequestEncoder;
import org.tallystick.codecs.entry.SequenceEncoder;
import org.tallystick.codecs.entry.TerminateEncoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.ReportBacklogs;
import org.tallystick.engine.session.Session;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.access.Gate;

/** An engine and its leader's egress, on connections that take as many messages as a test says. */
final class EgressRig {
    static final int UNLIMITED = Integer.MAX_VALUE;

    private static final String OPERATOR = "operator";
    private static final long FIRING_NS = 100_000_000;

    final List<Long> closed = new ArrayList<>();
    final ReportBacklogs backlogs;
    final Egress egress;
    final ExchangeEngine engine;

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private long position;
    private long timeNs = 1_700_000_000_000_000_000L;
    private long lastId;

    /** A message as its connection got it. A reply has no report number. */
    record Received(int templateId, int sessionId, long reportSeq, DirectBuffer bytes) {
        boolean isReport() {
            return reportSeq > 0;
        }
    }

    EgressRig(long backlogBytes) {
        backlogs = ReportBacklogs.offHeap(backlogBytes);
        Cluster cluster = (Cluster) Proxy.newProxyInstance(
                Thread.currentThread().getContextClassLoader(),
                new Class<?>[] {Cluster.class},
                (proxy, method, arguments) ->
                        method.getName().equals("closeClientSession") && closed.add((Long) arguments[0]));
        egress = new Egress(cluster, new Gate(AccessConfig.DEFAULT, null, warning -> {}), backlogs);
        engine = new ExchangeEngine((buffer, offset, length) -> {}, egress, 1);
        egress.engine(engine);
        egress.onRole(Cluster.Role.LEADER);
        Wire wire = connect();
        wire.submit(GenesisParameters.of(1, ClockMode.LOG, OPERATOR).encode(message, 0));
        Desk admin = wire.attach("admin");
        admin.defineAccount(1, 1, "");
        admin.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000_000L);
        admin.tradingPhase(1, TradingPhase.CONTINUOUS);
    }

    Wire connect() {
        return connect("aeron:ipc");
    }

    Wire connect(String responseChannel) {
        Wire wire = new Wire(responseChannel);
        byte[] name = wire.encodedPrincipal();
        egress.onOpened(wire);
        engine.onConnectionOpen(wire.id, timeNs, ++position, new UnsafeBuffer(name), 0, name.length);
        return wire;
    }

    void fire(int times) {
        for (int i = 0; i < times; i++) {
            timeNs += FIRING_NS;
            engine.onTimer(timeNs, ++position);
            egress.drainAll();
        }
    }

    /** Does what the node does between two callbacks, until that sends nothing. */
    void drain() {
        int sent = 1;
        while (sent > 0) {
            sent = egress.drain();
        }
    }

    /** One connection. */
    final class Wire implements ClientSession {
        /** Messages that it still takes. */
        int space = UNLIMITED;

        private final long id = ++lastId;
        private final String responseChannel;
        private final List<UnsafeBuffer> frames = new ArrayList<>();

        private Wire(String responseChannel) {
            this.responseChannel = responseChannel;
        }

        Wire readingBundles(boolean reads) {
            if (reads) {
                egress.onBundle(id);
            }
            return this;
        }

        Desk attach(String name) {
            return attach(name, 1, CancelOnDisconnect.NEVER);
        }

        Desk attach(String name, long nextReportSeq, CancelOnDisconnect terms) {
            long attachId = ++lastId;
            submit(new NegotiateEncoder()
                    .wrapAndApplyHeader(message, 0, header)
                    .attachId(attachId)
                    .token(attachId)
                    .participant(OPERATOR)
                    .session(name));
            Session session = engine.venue().sessions().all().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            submit(new EstablishEncoder()
                    .wrapAndApplyHeader(message, 0, header)
                    .attachId(attachId)
                    .token(attachId)
                    .nextReportSeq(nextReportSeq)
                    .cancelWindowNs(0)
                    .sessionId(session.id())
                    .cancelOnDisconnect(terms));
            return new Desk(this, session, attachId);
        }

        private void submit(MessageEncoderFlyweight encoder) {
            submit(MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
        }

        private void submit(int length) {
            engine.onCommand(id, timeNs, ++position, message, 0, length);
            egress.drain();
        }

        /** All that it has taken since the last call, with bundles unpacked. */
        List<Received> read() {
            List<Received> all = new ArrayList<>();
            BundleReader bundle = new BundleReader();
            int offset = DataHeaderFlyweight.HEADER_LENGTH;
            for (UnsafeBuffer frame : frames) {
                int length = frame.capacity() - offset;
                if (BundleReader.isBundle(frame, offset, length) && bundle.read(frame, offset, length)) {
                    for (int i = 0; i < bundle.count(); i++) {
                        all.add(received(bundle.buffer(), bundle.offset(i), bundle.length(i)));
                    }
                } else {
                    all.add(received(frame, offset, length));
                }
            }
            frames.clear();
            return all;
        }

        private static Received received(DirectBuffer buffer, int offset, int length) {
            UnsafeBuffer bytes = new UnsafeBuffer(new byte[length]);
            bytes.putBytes(0, buffer, offset, length);
            int templateId = new MessageHeaderDecoder().wrap(bytes, 0).templateId();
            ReportHeaderDecoder report = new ReportHeaderDecoder().wrap(bytes, MessageHeaderDecoder.ENCODED_LENGTH);
            return templateId < ExecutionReportDecoder.TEMPLATE_ID
                    ? new Received(templateId, 0, 0, bytes)
                    : new Received(templateId, report.sessionId(), report.reportSeq(), bytes);
        }

        @Override
        public long tryClaim(int length, BufferClaim claim) {
            if (space == 0) {
                return Publication.BACK_PRESSURED;
            }
            space--;
            UnsafeBuffer frame = new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH + length]);
            frames.add(frame);
            claim.wrap(frame, 0, frame.capacity());
            return Long.MAX_VALUE;
        }

        @Override
        public void close() {
            egress.onClosed(id);
            engine.onConnectionClose(id, timeNs, ++position);
            egress.drain();
        }

        @Override
        public long id() {
            return id;
        }

        @Override
        public int responseStreamId() {
            return 1;
        }

        @Override
        public String responseChannel() {
            return responseChannel;
        }

        @Override
        public byte[] encodedPrincipal() {
            return OPERATOR.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public boolean isClosing() {
            return false;
        }

        @Override
        public long offer(DirectBuffer buffer, int offset, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long offer(DirectBufferVector[] vectors) {
            throw new UnsupportedOperationException();
        }
    }

    /** One attachment of a session. */
    final class Desk extends ExchangeCommands {
        final Wire wire;
        final Session session;
        private final long token;

        private Desk(Wire wire, Session session, long token) {
            this.wire = wire;
            this.session = session;
            this.token = token;
        }

        void order(Side side, long quantity) {
            newOrder(1, ++lastId, 1, side, OrdType.LIMIT, TimeInForce.GTC, 100, quantity, 0);
        }

        void restSells(int count) {
            for (int i = 0; i < count; i++) {
                order(Side.SELL, 1);
            }
        }

        void sendSequence() {
            wire.submit(new SequenceEncoder()
                    .wrapAndApplyHeader(message, 0, header)
                    .token(token)
                    .nextSeq(session.nextClientSeq())
                    .sessionId(session.id()));
        }

        void askAgainFrom(long reportSeq) {
            wire.submit(new RetransmitRequestEncoder()
                    .wrapAndApplyHeader(message, 0, header)
                    .token(token)
                    .fromReportSeq(reportSeq)
                    .sessionId(session.id()));
        }

        void sendTerminate() {
            wire.submit(new TerminateEncoder()
                    .wrapAndApplyHeader(message, 0, header)
                    .token(token)
                    .sessionId(session.id())
                    .reason(TerminationReason.FINISHED));
        }

        @Override
        public long nextClientSeq() {
            return session.nextClientSeq();
        }

        @Override
        protected int claim() {
            return 0;
        }

        @Override
        protected MutableDirectBuffer buffer() {
            return message;
        }

        @Override
        protected void begin(CommandHeaderEncoder command) {
            command.token(token).clientSeq(session.nextClientSeq()).sessionId(session.id());
        }

        @Override
        protected long send(int offset, int length) {
            wire.submit(length);
            return session.nextClientSeq() - 1;
        }

        @Override
        protected long refusal() {
            throw new IllegalStateException("there is always space");
        }
    }
}
