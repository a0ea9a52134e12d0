package org.tallystick.perf.cluster;

import java.io.IOException;
import org.agrona.CloseHelper;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.flow.run.RowSender;
import org.tallystick.perf.rig.Access;
import org.tallystick.perf.rig.SessionPeer;

/** The participants of a {@link Crowd}, each with its own connection and a session with the default settings. */
final class CrowdClient extends SessionPeer {
    /**
     * More than the messages from the oldest in flight to the newest. Participants overtake each other, so a round has
     * this many lanes, and each session checks the order of its own responses.
     */
    static final int MOST_SPAN = 1 << 15;

    private final Crowd crowd;
    private final MarketClient[] clients = new MarketClient[Crowd.PARTICIPANTS];

    CrowdClient(Access access, Crowd crowd) throws IOException {
        super(false, true);
        this.crowd = crowd;
        crowd.open(access);
        try {
            for (int i = 0; i < clients.length; i++) {
                clients[i] = ExchangeClient.connect(access, Crowd.nameOf(i));
                new Member().attach(clients[i], Crowd.nameOf(i));
            }
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(clients);
            throw e;
        }
    }

    /** The messages that all sessions together may have in flight. */
    int window() {
        return clients.length * lanes.get(0).session().config().maxUnacknowledged();
    }

    @Override
    protected Lane laneOf(long number) {
        return lanes.get(crowd.row().account);
    }

    @Override
    public int poll() {
        int work = 0;
        for (MarketClient client : clients) {
            work += client.pollOnly();
        }
        return work;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clients);
    }

    /** One participant, which remembers the numbers of its messages. */
    private final class Member extends Lane {
        private long[] numbers;
        private long answeredSeq;

        void attach(MarketClient client, String name) throws IOException {
            ExchangeSession session = client.attach(SessionConfig.of(name, "desk"), this);
            RowSender rows = new RowSender(session);
            // Cancels may exceed the window.
            numbers = new long[4 * session.config().maxUnacknowledged()];
            use(client.connection(), session, any -> {
                long clientSeq = rows.sendTimed(crowd.row());
                if (clientSeq >= 0) {
                    numbers[(int) clientSeq & numbers.length - 1] = sent();
                    crowd.advance();
                }
                return clientSeq;
            });
        }

        /** A missing answer shows as lost, so only one that is overtaken must be found here. */
        @Override
        protected long numberOf(long clientSeq) {
            if (clientSeq < answeredSeq) {
                onLost("a participant got the answer to " + answeredSeq + " before that to " + clientSeq);
            }
            answeredSeq = clientSeq;
            return numbers[(int) clientSeq & numbers.length - 1];
        }

        @Override
        public void onReportsLost(long fromReportSeq, long nextReportSeq) {
            onLost("a participant lost " + (nextReportSeq - fromReportSeq) + " reports");
        }
    }
}
