package org.tallystick.perf.rig;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.ExchangeConnection;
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
import org.tallystick.perf.mix.Mix;

/** The client of every load that reaches the exchange through sessions. The first report to the sender answers a message. */
public abstract class SessionPeer implements Peer {
    protected final List<Lane> lanes = new ArrayList<>();

    private final boolean hasOneReportEach;
    private final boolean expectsRejections;
    private boolean isBundling = true;

    /** Null between rounds. */
    private Answers answers;

    private long sent;
    private long fills;
    private long rejects;
    private RejectReason rejection;

    /**
     * Creates a client without sessions.
     *
     * @param hasOneReportEach  whether a second report on a message counts as a repeated answer
     * @param expectsRejections whether a round counts although messages are rejected
     */
    protected SessionPeer(boolean hasOneReportEach, boolean expectsRejections) {
        this.hasOneReportEach = hasOneReportEach;
        this.expectsRejections = expectsRejections;
    }

    /** Says whether messages that are due together leave in a bundle. They do at first. */
    public final void bundles(boolean areSent) {
        isBundling = areSent;
    }

    @Override
    public void begin(Answers next, long count) {
        for (Lane lane : lanes) {
            lane.firstSeq = lane.session.nextClientSeq();
            lane.lastSeq = lane.firstSeq - 1;
        }
        sent = 0;
        fills = 0;
        rejects = 0;
        rejection = null;
        answers = next;
    }

    /** Ends a round. Later reports are not timed. */
    public final void end() {
        answers = null;
    }

    protected final boolean isInRound() {
        return answers != null;
    }

    /** The sessions send in turn, unless a load overrides this method and {@link Lane#numberOf}. */
    protected Lane laneOf(long number) {
        return lanes.get((int) (number % lanes.size()));
    }

    @Override
    public final boolean send(long number, long dueNs) {
        Lane lane = laneOf(number);
        if (isBundling) {
            // The next poll ends the bundle, so it holds what is due together.
            lane.connection.beginBundle();
        }
        if (lane.sender.send(lane.count) < 0) {
            return false;
        }
        lane.count++;
        sent++;
        return true;
    }

    /** Whether no session has a message in flight. */
    public final boolean isAnswered() {
        return lanes.stream().allMatch(lane -> lane.session.unacknowledged() == 0);
    }

    /** The messages since the last round began with its warm-up. The next three refer to the same time. */
    public final long sent() {
        return sent;
    }

    public final long fills() {
        return fills;
    }

    public final long rejects() {
        return rejects;
    }

    /** Why the last rejected message was rejected; null if none was. */
    public final RejectReason rejection() {
        return rejection;
    }

    /** Hears that a session can go on no longer. */
    protected void onLost(String why) {
        throw new PeerLostException(why);
    }

    /** One session, which is to be the next of the {@link #lanes}. */
    public class Lane implements SessionListener {
        private final int index = lanes.size();
        private ExchangeConnection connection;
        private ExchangeSession session;
        private Mix.Sender sender;
        private long count;
        private long firstSeq;
        private long lastSeq;

        /** Joins the lanes with the session that reports to this listener. The sender gets the lane's {@link #count}. */
        public final void use(ExchangeConnection link, ExchangeSession attached, Mix.Sender messages) {
            connection = link;
            session = attached;
            sender = messages;
            lanes.add(this);
        }

        public final ExchangeSession session() {
            return session;
        }

        /** The messages of all rounds, since the last {@link #restart}. */
        public final long count() {
            return count;
        }

        protected final void restart() {
            count = 0;
        }

        /** The number in the round of the message with this sequence number. */
        protected long numberOf(long clientSeq) {
            return (clientSeq - firstSeq) * lanes.size() + index;
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            ExecType type = report.execType();
            fills += type == ExecType.TRADE ? 1 : 0;
            answer(report.header(), type == ExecType.REJECTED ? report.rejectReason() : RejectReason.NONE);
        }

        @Override
        public void onMassQuoteReport(MassQuoteReportDecoder report) {
            RejectReason reason = RejectReason.NONE;
            for (MassQuoteReportDecoder.SidesDecoder side : report.sides()) {
                reason = reason == RejectReason.NONE ? side.reason() : reason;
            }
            answer(report.header(), reason);
        }

        @Override
        public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
            answer(reject.header(), reject.reason());
        }

        @Override
        public void onOrderMassCancelReport(OrderMassCancelReportDecoder report) {
            answer(report.header(), report.reason());
        }

        @Override
        public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
            answer(reject.header(), reject.reason());
        }

        @Override
        public void onAdminReport(AdminReportDecoder report) {
            answer(report.header(), report.reason());
        }

        private void answer(ReportHeaderDecoder header, RejectReason reason) {
            answer(header.clientSeq(), header.transactTime(), reason);
        }

        /** Passes a report on to the round, if the report answers a message of the round. */
        protected final void answer(long clientSeq, long loggedNs, RejectReason reason) {
            if (answers == null
                    || clientSeq == ReportHeaderDecoder.clientSeqNullValue()
                    || clientSeq < firstSeq
                    || clientSeq == lastSeq && !hasOneReportEach) {
                return;
            }
            lastSeq = clientSeq;
            long number = numberOf(clientSeq);
            answers.onAnswer(number, loggedNs);
            if (reason != RejectReason.NONE) {
                rejects++;
                rejection = reason;
                if (!expectsRejections) {
                    answers.onRefused(number);
                }
            }
        }

        @Override
        public void onRefused(RejectReason reason) {
            onLost("the exchange rejected session " + (index + 1) + ": " + reason);
        }

        @Override
        public void onTerminated(TerminationReason reason) {
            onLost("session " + (index + 1) + " has ended: " + reason);
        }
    }
}
