package org.tallystick.perf.remote;

import java.time.Duration;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.perf.rig.SessionPeer;

/** The sessions that trade in a running exchange. Any report but the expected one ends the run. */
final class RemotePeer extends SessionPeer {
    private final RemoteConnection connection;
    private final ExchangeConnection link;
    private final PassiveOrders orders;

    RemotePeer(RemoteConnection connection, PassiveOrders orders, boolean hasBundles) {
        super(true, false);
        this.connection = connection;
        this.orders = orders;
        bundles(hasBundles);
        link = connection.client.connection();
    }

    /** Attaches sessions whose orders the exchange cancels as soon as they end or lose their connection. */
    void attach(int sessions, int maxUnanswered) {
        for (int i = 0; i < sessions; i++) {
            SessionConfig config = SessionConfig.of(connection.participant, RemoteConnection.sessionName(i + 1))
                    .cancelOnDisconnect(CancelOnDisconnect.BOTH, Duration.ZERO)
                    .maxUnacknowledged(maxUnanswered);
            Lane lane = new Desk();
            ExchangeSession session = connection.client.attach(config, lane);
            lane.use(link, session, orders.sender(session, sessions));
        }
    }

    /** Waits for what an overloaded round has left unanswered. */
    void drain() {
        connection.client.await("every order is answered", () -> {
            connection.check();
            return isAnswered();
        });
    }

    @Override
    public void begin(Answers next, long count) {
        drain();
        super.begin(next, count);
    }

    @Override
    public int poll() {
        int work = link.poll();
        connection.check();
        return work;
    }

    /** Cancels the orders of these sessions and no others, and waits until they are gone. It outlasts a failover. */
    void cancelOrders() {
        end();
        for (Lane lane : lanes) {
            if (lane.count() > 0) {
                connection.client.send(() -> lane.session()
                        .cancelWhere()
                        .session(lane.session().sessionId())
                        .instrument(orders.instrument().id())
                        .send());
                connection.client.await("the orders are cancelled", () -> lane.count() == 0);
            }
        }
    }

    /** Cancels the orders, and frees the sessions for the next run. */
    @Override
    public void close() {
        cancelOrders();
        lanes.forEach(lane -> lane.session().terminate());
        connection.client.detach(connection.client.session());
        connection.client.await(
                "the sessions have ended",
                () -> lanes.stream().allMatch(lane -> lane.session().endReason() != null));
    }

    /** A session whose count of messages begins again when it has no orders. */
    private final class Desk extends Lane {

        private final SessionListener watch = new RemoteConnection.SessionWatch(connection);

        @Override
        public void onRefused(RejectReason reason) {
            watch.onRefused(reason);
        }

        @Override
        public void onTerminated(TerminationReason reason) {
            watch.onTerminated(reason);
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            ExecType type = report.execType();
            if (type == ExecType.TRADE) {
                connection.fail("Somebody else has traded with an order of the benchmark in "
                        + orders.instrument().symbol() + ".");
            } else if (type == ExecType.REJECTED) {
                connection.fail(explainRejection(report));
            } else if (isInRound()) {
                long clientSeq = report.header().clientSeq();
                if (clientSeq == ReportHeaderDecoder.clientSeqNullValue()) {
                    connection.fail("Somebody else has ended or changed an order of the benchmark (" + type
                            + (type == ExecType.CANCELED ? ", " + report.cancelReason() : "") + ").");
                } else {
                    // The report's time is of the leader's clock.
                    answer(clientSeq, Answers.NOT_KNOWN, RejectReason.NONE);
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
            restart();
        }

        @Override
        public void onReportsLost(long fromReportSeq, long nextReportSeq) {
            if (isInRound()) {
                connection.fail("Reports were lost, because this client read them too slowly.");
            }
        }
    }
}
