package org.tallystick.gateway.binary;

import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoOps;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.DrivenDriver;
import org.tallystick.base.WakingIdle;

/**
 * Runs a media driver without a thread inside Netty's event loop, which then also wakes for the driver's sockets. So a
 * message crosses the gateway on one thread. A driver with its own thread is polled instead.
 */
final class DriverWatch implements IdleStrategy {
    private static final long SHORTEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final ManualIoEventLoop loop;
    private final IdleStrategy driversIdle;
    private final DrivenDriver driver;
    private final List<Selector> selectors;
    private final Set<SelectableChannel> watched = new HashSet<>();
    private long workedNs = System.nanoTime();

    /** Netty only selects it. The driver reads and closes it. */
    private record Socket(SelectableChannel selectableChannel) implements NioIoHandle {
        @Override
        public void handle(IoRegistration registration, IoEvent event) {}

        @Override
        public void close() {}
    }

    DriverWatch(ManualIoEventLoop loop, IdleStrategy driversIdle) {
        this.loop = loop;
        this.driversIdle = driversIdle;
        driver = driversIdle instanceof DrivenDriver driven ? driven : null;
        selectors = driver == null ? List.of() : driver.selectors();
    }

    /** What Aeron calls while it waits for the driver. */
    IdleStrategy forClients() {
        return driver == null ? driversIdle : this;
    }

    int drive() {
        return driver == null ? 0 : driver.drive();
    }

    /** Serves the TCP sockets. If the last round had no work, it first sleeps until there may be some. */
    void serveSockets(int lastWork, long nowNs) {
        long idleNs = nowNs - workedNs;
        int work;
        if (lastWork > 0) {
            WakingIdle.wakeDriver(driversIdle);
            work = lastWork + loop.runNow();
        } else if (driver == null && idleNs < 2 * SHORTEST_SLEEP_NS) {
            LockSupport.parkNanos(NAP_NS);
            work = loop.runNow();
        } else {
            if (socketCount() != watched.size()) {
                watchSockets();
            }
            work = loop.run(Math.max(SHORTEST_SLEEP_NS, Math.min(LONGEST_SLEEP_NS, idleNs / 2)));
        }
        workedNs = work > 0 ? System.nanoTime() : workedNs;
    }

    private int socketCount() {
        int count = 0;
        for (Selector selector : selectors) {
            count += selector.keys().size();
        }
        return count;
    }

    void watchSockets() {
        watched.removeIf(socket -> !socket.isOpen());
        for (Selector selector : selectors) {
            for (SelectionKey key : selector.keys()) {
                if (key.isValid() && watched.add(key.channel())) {
                    loop.register(new Socket(key.channel())).getNow().submit(NioIoOps.READ);
                }
            }
        }
    }

    @Override
    public void idle(int workCount) {
        drive();
    }

    @Override
    public void idle() {
        drive();
    }

    @Override
    public void reset() {}
}
