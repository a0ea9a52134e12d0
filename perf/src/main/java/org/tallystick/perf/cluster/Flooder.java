package org.tallystick.perf.cluster;

import java.io.IOException;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.TradedBook;
import org.tallystick.perf.rig.PeerLostException;
import org.tallystick.perf.rig.Schedule;

/**
 * A participant that sends orders at a rate, as far as its window lets it. Every second one fills the one before. It has
 * its own connection and media driver, and drives both from the thread that runs it. Its round trips are not timed, so
 * it is no client of the rig.
 */
final class Flooder implements Agent, SessionListener, AutoCloseable {
    static final String NAME = "FLOOD";

    /** Of its participant, its account and its instrument. */
    static final int ID = 2;

    /** Half of the session's window, which the client library halves once a limit has rejected an order. */
    private static final int UNANSWERED = 4096;

    private static final int BURST = 256;

    private final ClientDriver driver = ClientDriver.launchDrivenQuietly();
    private final MarketClient client;
    private final ExchangeSession session;
    private volatile Schedule wanted;
    private volatile boolean isAtRest = true;
    private volatile long answered;
    private Schedule schedule;
    private long sentOfSchedule;

    Flooder(LocalCluster cluster) throws IOException {
        MarketClient connected = null;
        try {
            connected = ExchangeClient.connect(ClusterDeployment.access(cluster, driver), NAME);
            session = connected.attach(SessionConfig.of(NAME, "flood").maxUnacknowledged(2 * UNANSWERED), this);
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(connected, driver);
            throw e;
        }
        client = connected;
    }

    /** For any thread, as are the next three. */
    void start(long ratePerSecond) {
        isAtRest = false;
        wanted = new Schedule(System.nanoTime(), ratePerSecond);
    }

    /** Ends the flood with a mass cancel. */
    void stop() {
        wanted = null;
    }

    /** Whether the flood has ended, and every message has its response. */
    boolean isAtRest() {
        return isAtRest;
    }

    /** Its messages that were accepted or rejected. */
    long answered() {
        return answered;
    }

    @Override
    public int doWork() {
        Schedule next = wanted;
        int work = 0;
        if (next != null) {
            work = flood(next);
        } else if (schedule != null && session.massCancel(ID, session.nextClientSeq(), ID, null) > 0) {
            schedule = null;
            work = 1;
        }
        work += client.pollOnly();
        driver.idleStrategy().idle(1);
        long now = session.nextClientSeq() - 1 - session.unacknowledged();
        if (now != answered) {
            answered = now;
            isAtRest = schedule == null && session.unacknowledged() == 0;
        }
        // Few messages are no reason to keep a core from the nodes: a real flooder has a machine of its own.
        return work < BURST / 4 ? 0 : work;
    }

    private int flood(Schedule next) {
        if (!next.equals(schedule)) {
            schedule = next;
            sentOfSchedule = 0;
        }
        long nowNs = System.nanoTime();
        int sent = 0;
        while (sent < BURST
                && session.unacknowledged() < UNANSWERED
                && nowNs - schedule.dueNs(sentOfSchedule) >= 0
                && order() > 0) {
            sentOfSchedule++;
            sent++;
        }
        return sent;
    }

    private long order() {
        long id = session.nextClientSeq();
        Side side = id % 2 == 0 ? Side.BUY : Side.SELL;
        return session.newOrder(
                ID, id, ID, side, OrdType.LIMIT, TimeInForce.GTC, TradedBook.PRICE, TradedBook.QUANTITY, 0);
    }

    @Override
    public String roleName() {
        return "flooder";
    }

    @Override
    public void onTerminated(TerminationReason reason) {
        throw new PeerLostException("the flooder's session has ended: " + reason);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, driver);
    }
}
