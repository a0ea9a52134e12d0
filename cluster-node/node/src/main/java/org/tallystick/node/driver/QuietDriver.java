package org.tallystick.node.driver;

import io.aeron.driver.MediaDriver;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Doorbell;
import org.tallystick.base.DrivenDriver;
import org.tallystick.base.WakingIdle;

/**
 * Runs a client's media driver, either on a dedicated thread or on the clients' threads. A lock admits one thread at a
 * time. That thread sleeps until a datagram arrives or a client rings, and wakes the clients when data is ready.
 */
public final class QuietDriver implements AutoCloseable {
    /** The longest sleep while clients may not ring, and so must be polled. */
    private static final long LONGEST_SLEEP_MS = 4;

    /** The longest sleep once clients ring: only the driver's own timers then need a timeout. */
    private static final long LONGEST_REST_MS = 10;

    /** Enough duty cycles for everything that a client writes, or asks of the driver, in one poll. */
    private static final int MOST_ROUNDS = 1024;

    private final MediaDriver.Context context;
    private final DriverPump pump;
    private final Doorbell arrivals = new Doorbell();
    private final Doorbell requests = new Doorbell();
    private final ReentrantLock driving = new ReentrantLock();
    private volatile long longestMs = LONGEST_SLEEP_MS;
    private volatile boolean isClosed;
    private long sleepMs = 1;

    /** The driver must have no thread, and must not have run yet. */
    public QuietDriver(MediaDriver.Context context) {
        this.context = context;
        pump = new DriverPump(context, stream -> true);
    }

    /** Starts a dedicated thread for the driver. */
    public void start() {
        new Thread(this::run, "client-driver").start();
    }

    private void run() {
        driving.lock();
        try {
            while (!isClosed && !Thread.currentThread().isInterrupted()) {
                driveOrSleep(0);
            }
        } finally {
            driving.unlock();
        }
    }

    /** Returns an idle strategy for one client of a driver that has a dedicated thread. */
    public IdleStrategy newClientIdle() {
        longestMs = LONGEST_REST_MS;
        return new WakingIdle(arrivals, requests);
    }

    /** Returns an idle strategy for one client, which runs the driver unless another client is doing so. */
    public IdleStrategy newDrivingIdle() {
        return new Driving(newClientIdle());
    }

    private void driveOrSleep(int clientWork) {
        requests.listen();
        if (drive() + clientWork > 0) {
            sleepMs = 1;
        } else if (!isClosed && !pump.await(sleepMs)) {
            sleepMs = Math.min(longestMs, 2 * sleepMs);
        } else {
            drive();
        }
    }

    private int drive() {
        if (isClosed) {
            return 0;
        }
        long receivedBefore = pump.bytesReceived();
        boolean hadCommands = pump.streams.hasCommands();
        int work = pump.send() + pump.receive();
        int rounds = 0;
        do {
            work += pump.send() + pump.maintain();
        } while (pump.streams.hasCommands() && ++rounds < MOST_ROUNDS);
        // Much work may have freed space for a client under back pressure.
        if (hadCommands || rounds > 0 || pump.bytesReceived() != receivedBefore || work >= context.mtuLength() / 2) {
            arrivals.ring();
        }
        return work;
    }

    /** Waits until no thread runs the driver. Call before the driver closes, from any thread. */
    @Override
    public void close() {
        isClosed = true;
        requests.ring();
        driving.lock();
        try {
            pump.close();
        } finally {
            driving.unlock();
        }
    }

    private final class Driving implements IdleStrategy, DrivenDriver {
        private final IdleStrategy waiting;

        Driving(IdleStrategy waiting) {
            this.waiting = waiting;
        }

        @Override
        public void idle(int workCount) {
            if (driving.tryLock()) {
                try {
                    driveOrSleep(workCount);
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
                if (isClosed) {
                    return 0;
                }
                pump.select();
                int work = QuietDriver.this.drive();
                return work > 0 ? work : pump.beforeSleep();
            } finally {
                driving.unlock();
            }
        }

        @Override
        public List<Selector> selectors() {
            return List.of(pump.selector());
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
