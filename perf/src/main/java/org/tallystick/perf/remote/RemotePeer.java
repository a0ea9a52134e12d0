package org.tallystick.perf.remote;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.rig.Peer;

/** The sessions that trade in a running exchange. Any report but the expected one ends the run. */
final class RemotePeer implements Peer {
    private final RemoteConnection connection;
    private final ExchangeConnection link;
    private final PassiveOrders orders;
    private final boolean hasBundles;
    private final List<Lane> lanes = new ArrayList<>();

    /** Null before the first round, and once the orders are being cancelled. */
    private Answers answers;

    RemotePeer(RemoteConnection connection, PassiveOrders orders, boolean hasBundles) {
        this.connection = connection;
        this.orders = orders;
        this.hasBundles = hasBundles;
        link = connection.client.connection();
    }

    /** Attaches sessions whose orders the exchange cancels as soon as they end or lose their connection. */
    void attach(int sessions, int maxUnanswered) {
        for (int i = 0; i < sessions; i++) {
            SessionConfig usual = SessionConfig.of(connection.participant, RemoteConnection.sessionName(i + 1));
            SessionConfig config = new SessionConfig(
                    usual.participant(),
                    usual.session(),
                    usual.fromReportSeq(),
                    CancelOnDisconnect.BOTH,
                    Duration.ZERO,
                    maxUnanswered,
                    usual.bufferLength(),
                    usual.retryAfter(),
                    usual.idleInterval(),
                    usual.maxAge());
            Lane lane = new Lane(i);
            lane.session = connection.client.attach(config, lane);
            lane.sender = orders.sender(lane.session, sessions);
            lanes.add(lane);
        }
    }

    /** Waits for what an overloaded round has left unanswered. */
    void drain() {
        connection.client.await("every order is answered", () -> {
            connection.check();
            return lanes.stream().allMatch(lane -> lane.session.unacknowledged() == 0);
        });
    }

    @Override
    public void begin(Answers next, long count) {
        drain();
        for (Lane lane : lanes) {
            lane.firstSeq = lane.session.nextClientSeq();
        }
        answers = next;
    }

    @Override
    public boolean send(long number, long dueNs) {
        Lane lane = lanes.get((int) (number % lanes.size()));
        if (hasBundles) {
            link.beginBundle();
        }
        if (lane.sender.send(lane.sent) < 0) {
            return false;
        }
        lane.sent++;
        return true;
    }

    @Override
    public int poll() {
        int work = link.poll();
        connection.check();
        return work;
    }

    /** Cancels the orders of these sessions and no others, and waits until they are gone. It outlasts a failover. */
    void cancelOrders() {
        answers = null;
        for (Lane lane : lanes) {
            if (lane.sent > 0) {
                connection.client.send(() -> lane.session
                        .cancelWhere()
                        .session(lane.session.sessionId())
                        .instrument(orders.instrument().id())
                        .send());
                connection.client.await("the orders are cancelled", () -> lane.sent == 0);
            }
        }
    }

    /** Cancels the orders, and frees the sessions for the next run. */
    @Override
    public void close() {
        cancelOrders();
        lanes.forEach(lane -> lane.session.terminate());
        connection.client.detach(connection.client.session());
        connection.client.await(
                "the sessions have ended", () -> lanes.stream().allMatch(lane -> lane.session.endReason() != null));
    }

    private final class Lane extends RemoteConnection.SessionWatch {
        private final int index;
        private ExchangeSession session;
        private Mix.Sender sender;
        private long firstSeq;

        /** Messages since the session last had no orders. */
        private long sent;

        private Lane(int index) {
            super(connection);
            this.index = index;
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            ExecType type = report.execType();
            if (type == ExecType.TRADE) {
                connection.fail("Somebody else has traded with an order of the benchmark in "
                        + orders.instrument().symbol() + ".");
            } else if (type == ExecType.REJECTED) {
                connection.fail(explainRejection(report));
            } else if (answers != null) {
                long clientSeq = report.header().clientSeq();
                if (clientSeq == ReportHeaderDecoder.clientSeqNullValue()) {
                    connection.fail("Somebody else has ended or changed an order of the benchmark (" + type
                            + (type == ExecType.CANCELED ? ", " + report.cancelReason() : "") + ").");
                } else {
                    // The report's time is of the leader's clock.
                    answers.onAnswer((clientSeq - firstSeq) * lanes.size() + index, Answers.NOT_KNOWN);
                }
            }
        }

        private String explainRejection(ExecutionReportDecoder report) {
            Refusal refusal = Refusal.of(report.refusal());
            if (refusal == null) {
                return connection.explain("an order", report.rejectReason());
            }
            String text = refusal.text(orders.instrument().priceDecimals()) + ".";
            return refusal.limitKind() == LimitKind.MESSAGE_RATE
                    ? "A rate limit spoiled the round: " + text + connection.rateLimitAdvice()
                    : "The exchange rejected an order: " + text;
        }

        @Override
        public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
            connection.fail(connection.explain("a cancel", reject.reason()));
        }

        @Override
        public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
            connection.fail(connection.explain("a message", reject.reason()));
        }

        @Override
        public void onMassCancelReport(MassCancelReportDecoder report) {
            sent = 0;
        }

        @Override
        public void onReportsLost(long fromReportSeq, long nextReportSeq) {
            if (answers != null) {
                connection.fail("Reports were lost, because this client read them too slowly.");
            }
        }
    }
}
