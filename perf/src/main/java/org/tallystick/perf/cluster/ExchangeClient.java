package org.tallystick.perf.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.rig.Access;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.PeerLostException;

/** A client of the exchange, whose sessions send in turn; the first report to the sender answers a message. */
public final class ExchangeClient implements Peer {
    private final Market market;
    private final Lane[] lanes;
    private final MarketClient client;
    final IdleStrategy idle;
    private Answers answers;
    private long firstOfMix;
    private boolean isBundling = true;

    /** Connects, attaches so many sessions, and opens the market where that was not done. */
    ExchangeClient(Access access, Market market, int sessions) throws IOException {
        this(connect(access, MarketClient.PARTICIPANT), access.idle(), market, sessions, "desk-");
    }

    private ExchangeClient(MarketClient client, IdleStrategy idle, Market market, int sessions, String prefix)
            throws IOException {
        this.client = client;
        this.idle = idle;
        this.market = market;
        lanes = new Lane[sessions];
        try {
            if (!market.hasGenesis) {
                client.sendGenesis(market.ringBytes, market.rulesVersion);
                market.hasGenesis = true;
            }
            for (int i = 0; i < sessions; i++) {
                lanes[i] = new Lane(i);
                lanes[i].session = client.attach(prefix + (i + 1), market.maxUnanswered, lanes[i]);
            }
            for (Lane lane : lanes) {
                client.await("session " + (lane.index + 1) + " is established", lane.session::isEstablished);
                lane.sender = market.mix.sender(lane.session);
            }
        } catch (Throwable e) {
            client.close();
            throw e;
        }
    }

    static MarketClient connect(Access access, String participant) {
        return new MarketClient(new ConnectionConfig(
                        access.aeronFolder(),
                        access.ingressChannel(),
                        access.ingressEndpoints(),
                        access.egressChannel(),
                        access.egressStreamId(),
                        participant,
                        MarketClient.TIMEOUT,
                        access.idle())
                .key(access.key()));
    }

    /** Connects one session to a new cluster, over a media driver of its own. */
    static ExchangeClient open(LocalCluster cluster, Mix mix) throws IOException {
        return open(new ClusterAccess(cluster), mix);
    }

    static ExchangeClient open(ClusterAccess access, Mix mix) throws IOException {
        return open(access, mix, 1);
    }

    /** The same in a market that has room for the rings of so many sessions. */
    public static ExchangeClient open(ClusterAccess access, Mix mix, int allSessions) throws IOException {
        return new ExchangeClient(
                new MarketClient(access), access.idleStrategy(), new Market(mix, allSessions), 1, "desk-");
    }

    /** Another client with one session, which continues the same mix in its turns. */
    public ExchangeClient beside(ConnectionConfig config) throws IOException {
        return new ExchangeClient(new MarketClient(config), config.idle(), market, 1, "beside-");
    }

    /** Says whether messages that are due together leave in a bundle, where the exchange takes those. They do at first. */
    ExchangeClient bundles(boolean areSent) {
        isBundling = areSent;
        return this;
    }

    /** The connection, which hears of new leaders. */
    MarketClient connection() {
        return client;
    }

    /** The first session, which is the operator's. */
    ExchangeSession session() {
        return lanes[0].session;
    }

    /** Sends a command of the operator between two rounds, and waits for it. A refusal ends the run. */
    void administer(LongSupplier command) throws IOException {
        answers = null;
        client.send(command);
        client.await("the operator's command is answered", () -> session().unacknowledged() == 0);
    }

    /** What the mix needs is prepared and defined before the first message. */
    @Override
    public void begin(Answers next, long count) {
        Mix mix = market.mix;
        firstOfMix = market.sent;
        answers = null;
        try {
            mix.prepare(firstOfMix, count);
            ExchangeSession operator = lanes[0].session;
            while (market.defined < mix.definitions()) {
                client.send(() -> mix.define(operator, market.defined));
                market.defined++;
            }
            for (Lane lane : lanes) {
                client.await("everything before the round is answered", () -> lane.session.unacknowledged() == 0);
                lane.firstSeq = lane.session.nextClientSeq();
                lane.lastSeq = lane.firstSeq - 1;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        answers = next;
    }

    @Override
    public boolean send(long number, long dueNs) {
        Lane lane = lanes[(int) (number % lanes.length)];
        if (isBundling) {
            // The next poll ends the bundle, so it holds what is due together.
            client.connection().beginBundle();
        }
        if (lane.sender.send(firstOfMix + number) < 0) {
            return false;
        }
        market.sent++;
        return true;
    }

    @Override
    public int poll() {
        if (!client.connection().isOpen()) {
            throw new PeerLostException("the exchange's connection has ended");
        }
        return client.pollOnly();
    }

    @Override
    public void close() {
        client.close();
    }

    /** One session: hears its reports. What cannot be measured any more ends the run. */
    private final class Lane implements SessionListener {
        private final int index;
        private ExchangeSession session;
        private Mix.Sender sender;
        private long firstSeq;
        private long lastSeq;

        private Lane(int index) {
            this.index = index;
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            onReport(report.header(), report.execType() == ExecType.REJECTED);
        }

        @Override
        public void onMassQuoteReport(MassQuoteReportDecoder report) {
            boolean isRefusal = false;
            for (MassQuoteReportDecoder.SidesDecoder side : report.sides()) {
                isRefusal |= side.reason() != RejectReason.NONE;
            }
            onReport(report.header(), isRefusal);
        }

        @Override
        public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
            onReport(reject.header(), true);
        }

        @Override
        public void onOrderMassCancelReport(OrderMassCancelReportDecoder report) {
            onReport(report.header(), report.reason() != RejectReason.NONE);
        }

        @Override
        public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
            onReport(reject.header(), true);
        }

        @Override
        public void onAdminReport(AdminReportDecoder report) {
            if (answers == null && report.reason() != RejectReason.NONE) {
                throw new IllegalStateException("the exchange rejected a definition: " + report.reason());
            }
            onReport(report.header(), report.reason() != RejectReason.NONE);
        }

        private void onReport(ReportHeaderDecoder header, boolean isRefusal) {
            long clientSeq = header.clientSeq();
            if (answers == null || clientSeq == ReportHeaderDecoder.clientSeqNullValue() || clientSeq < firstSeq) {
                return;
            }
            boolean isFurther = clientSeq == lastSeq;
            if (isFurther && !market.mix.hasOneReportEach()) {
                return;
            }
            lastSeq = clientSeq;
            long number = (clientSeq - firstSeq) * lanes.length + index;
            answers.onAnswer(number, header.transactTime());
            if (isRefusal && !market.mix.hasRefusals()) {
                answers.onRefused(number);
            }
        }

        @Override
        public void onRefused(RejectReason reason) {
            throw new PeerLostException("the exchange rejected session " + (index + 1) + ": " + reason);
        }

        @Override
        public void onTerminated(TerminationReason reason) {
            throw new PeerLostException("session " + (index + 1) + " has ended: " + reason);
        }
    }
}
