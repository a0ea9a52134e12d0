package org.tallystick.node.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;
import org.tallystick.codecs.internal.Doorbell;
import org.tallystick.codecs.internal.DrivenDriver;
import org.tallystick.codecs.internal.WakingIdle;
import org.tallystick.node.internal.DriverSelectors;

/**
 * What the thread that runs a client's media driver does between its rounds. It sleeps until a datagram comes or a client
 * rings, and it wakes the clients when it has something for them.
 */
public final class QuietDriver implements IdleStrategy {
    /** Once its clients ring, only its own timers need a timeout. */
    private static final long LONGEST_REST_MS = 10;
    /** A round moves one datagram of each stream. This many rounds carry all that a client writes in one poll. */
    private static final int MOST_ROUNDS = 1024;

    private final MediaDriver.Context context;
    private final Doorbell arrivals = new Doorbell();
    private final Doorbell requests = new Doorbell();
    private final ReentrantLock driving = new ReentrantLock();
    private volatile long longestMs = DatagramWait.LONGEST_SLEEP_MS;
    private DatagramWait datagrams;
    private AtomicCounter bytesSent;
    private AtomicCounter bytesReceived;
    private long sentBefore;
    private long receivedBefore;

    /** The driver need not be launched yet. */
    public QuietDriver(MediaDriver.Context context) {
        this.context = context;
    }

    /** For one client of a driver that has its own thread. */
    public IdleStrategy newClientIdle() {
        longestMs = LONGEST_REST_MS;
        return new WakingIdle(arrivals, requests);
    }

    /** For one client of a driver without a thread. It runs the driver, unless another client does just then. */
    public IdleStrategy newDrivingIdle(AgentInvoker driver) {
        return new Driving(driver, newClientIdle());
    }

    @Override
    public void idle(int workCount) {
        if (datagrams == null) {
            datagrams = new DatagramWait(context);
            bytesSent = context.systemCounters().get(SystemCounterDescriptor.BYTES_SENT);
            bytesReceived = context.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
        }
        long sent = bytesSent.get() - sentBefore;
        sentBefore += sent;
        // Sending counts its bytes, and one for the publication's new limit. Neither concerns a client. The work count
        // leaves out what CrowdedSockets reads.
        if (workCount > sent + Long.signum(sent) || bytesReceived.get() != receivedBefore) {
            receivedBefore = bytesReceived.get();
            arrivals.ring();
        }
        requests.listen();
        datagrams.idle(workCount, longestMs);
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {}

    private final class Driving implements IdleStrategy, DrivenDriver {
        private final AgentInvoker driver;
        private final IdleStrategy waiting;

        Driving(AgentInvoker driver, IdleStrategy waiting) {
            this.driver = driver;
            this.waiting = waiting;
        }

        @Override
        public void idle(int workCount) {
            if (driving.tryLock()) {
                try {
                    QuietDriver.this.idle(workCount + drain());
                } finally {
                    driving.unlock();
                }
                return;
            }
            if (workCount > 0) {
                requests.ring();
            }
            waiting.idle(workCount);
        }

        @Override
        public int drive() {
            driving.lock();
            try {
                return drain();
            } finally {
                driving.unlock();
            }
        }

        @Override
        public List<Selector> selectors() {
            return List.of(DriverSelectors.ofReceiver(context), DriverSelectors.ofSender(context));
        }

        private int drain() {
            int work = 0;
            int last = 1;
            for (int i = 0; i < MOST_ROUNDS && last > 0; i++) {
                last = driver.invoke();
                work += last;
            }
            return work;
        }

        @Override
        public void idle() {
            if (driving.isLocked()) {
                requests.ring();
            }
            idle(0);
        }

        @Override
        public void reset() {}
    }
}
