package org.tallystick.perf.cluster;

import java.io.IOException;
import org.agrona.CloseHelper;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.flow.run.RowSender;
import org.tallystick.perf.rig.Access;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.PeerLostException;

/** The participants of a {@link Crowd}, each with its own connection and a session with the default settings. */
final class CrowdClient implements Peer {
    /**
     * More than the messages from the oldest in flight to the newest. Participants overtake each other, so a round has
     * this many lanes, and each session checks the order of its own responses.
     */
    static final int MOST_SPAN = 1 << 15;

    private final Crowd crowd;
    private final Member[] members = new Member[Crowd.PARTICIPANTS];
    private Answers answers;
    private long sent;
    private long fills;
    private long rejects;

    CrowdClient(Access access, Crowd crowd) throws IOException {
        this.crowd = crowd;
        crowd.open(access);
        try {
            for (int i = 0; i < members.length; i++) {
                members[i] = new Member(ExchangeClient.connect(access, Crowd.nameOf(i)));
                members[i].attach(Crowd.nameOf(i));
            }
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(members);
            throw e;
        }
    }

    /** The messages that all sessions together may have in flight. */
    int window() {
        return members.length * members[0].session.config().maxUnacknowledged();
    }

    /** Messages of the last round with its warm-up, to which the next two refer too. */
    long sent() {
        return sent;
    }

    long trades() {
        return fills / 2;
    }

    long rejects() {
        return rejects;
    }

    @Override
    public void begin(Answers next, long count) {
        answers = next;
        sent = 0;
        fills = 0;
        rejects = 0;
        for (Member member : members) {
            member.answeredSeq = member.session.nextClientSeq() - 1;
        }
    }

    @Override
    public boolean send(long number, long dueNs) {
        Member member = members[crowd.row().account];
        member.client.connection().beginBundle();
        long clientSeq = member.sender.sendTimed(crowd.row());
        if (clientSeq < 0) {
            return false;
        }
        member.numbers[member.slot(clientSeq)] = number;
        sent++;
        crowd.advance();
        return true;
    }

    @Override
    public int poll() {
        int work = 0;
        for (Member member : members) {
            work += member.client.pollOnly();
        }
        return work;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(members);
    }

    /** One participant. The first report with a message's number is its response. */
    private final class Member implements SessionListener, AutoCloseable {
        private final MarketClient client;
        private ExchangeSession session;
        private RowSender sender;
        private long[] numbers;
        private long answeredSeq = Long.MAX_VALUE;

        Member(MarketClient client) {
            this.client = client;
        }

        void attach(String name) throws IOException {
            session = client.attach(SessionConfig.of(name, "desk"), this);
            sender = new RowSender(session);
            // Cancels may exceed the window.
            numbers = new long[4 * session.config().maxUnacknowledged()];
        }

        int slot(long clientSeq) {
            return (int) clientSeq & numbers.length - 1;
        }

        @Override
        public void onReport(ReportHeaderDecoder header) {
            long clientSeq = header.clientSeq();
            if (clientSeq == ReportHeaderDecoder.clientSeqNullValue() || clientSeq <= answeredSeq) {
                return;
            }
            if (clientSeq != ++answeredSeq) {
                throw lost("got the answer to " + clientSeq + " before that to " + answeredSeq);
            }
            answers.onAnswer(numbers[slot(clientSeq)], header.transactTime());
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            ExecType type = report.execType();
            fills += type == ExecType.TRADE ? 1 : 0;
            rejects += type == ExecType.REJECTED ? 1 : 0;
        }

        @Override
        public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
            rejects++;
        }

        @Override
        public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
            rejects++;
        }

        @Override
        public void onReportsLost(long fromReportSeq, long nextReportSeq) {
            throw lost("lost " + (nextReportSeq - fromReportSeq) + " reports");
        }

        @Override
        public void onTerminated(TerminationReason reason) {
            throw lost("lost its session: " + reason);
        }

        private PeerLostException lost(String what) {
            return new PeerLostException("a participant " + what);
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
