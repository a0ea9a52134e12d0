package org.tallystick.node;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.time.Duration;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.SystemUtil;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.JvmFlags;
import org.tallystick.node.driver.CrowdedSockets;
import org.tallystick.node.driver.DriverRounds;
import org.tallystick.node.driver.FollowingEndpoint;
import org.tallystick.node.driver.HostNames;
import org.tallystick.node.driver.QuietDriver;
import org.tallystick.node.driver.SharedMemory;
import org.tallystick.node.driver.Sockets;

/**
 * A media driver for clients in this process that reach a cluster over UDP, with shared memory of its own, both gone when it
 * is closed. A client that outlives the nodes must not use the driver of one.
 *
 * <p>It has a thread, or is driven by the one thread of its clients: then a message takes two hand-overs between threads
 * less, and a machine with few cores has a thread less to run.
 */
public final class ClientDriver implements AutoCloseable {
    private static final int MTU_LENGTH = NodeConfig.Buffers.DEFAULT.mtuLength();

    /** For the address of a name, while all connections of the driver wait. */
    private static final Duration LONGEST_LOOKUP = Duration.ofMillis(250);

    private static final int TERM_LENGTH = 8 << 20;

    /** For over a thousand connections. Aeron takes five times as much shared memory for its counters, at once. */
    private static final int COUNTERS_LENGTH = 4 << 20;

    private final SharedMemory sharedMemory;
    private final MediaDriver driver;
    private Supplier<IdleStrategy> idle;

    /** Null unless the driver sleeps until it is woken. */
    private QuietDriver quiet;

    private ClientDriver(MediaDriver.Context context) {
        SharedMemory.removeOrphans();
        sharedMemory = SharedMemory.take(context.aeronDirectoryName());
        try {
            driver = MediaDriver.launch(context);
        } catch (Throwable e) {
            sharedMemory.close();
            throw e;
        }
        CrowdedSockets.install(driver);
        // The program's handler of uncaught exceptions decides whether the process ends.
        sharedMemory.guard(removal -> {
            throw removal;
        });
    }

    /** Starts one on a thread of its own. Refuses a Java without the {@linkplain JvmFlags flags} that are needed. */
    public static ClientDriver launch(Threading threading) {
        if (threading.sleepsUntilWoken()) {
            ClientDriver launched = launchDrivenQuietly();
            launched.idle = launched.quiet::newClientIdle;
            launched.quiet.start();
            return launched;
        }
        ClientDriver launched = new ClientDriver(
                context().threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(threading.newIdleStrategy()));
        launched.idle = threading::newIdleStrategy;
        return launched;
    }

    /** Starts one without a thread, which works only when {@link #idleStrategy} does: its clients wait with that. */
    public static ClientDriver launchDriven() {
        ClientDriver launched = new ClientDriver(context().threadingMode(ThreadingMode.INVOKER));
        IdleStrategy driving = new Driving(new DriverRounds(launched.driver.sharedAgentInvoker()));
        launched.idle = () -> driving;
        return launched;
    }

    /** The same for clients that sleep until a datagram comes. They may be on several threads. */
    public static ClientDriver launchDrivenQuietly() {
        ClientDriver launched = new ClientDriver(context().threadingMode(ThreadingMode.INVOKER));
        launched.quiet = new QuietDriver(launched.driver.context());
        launched.idle = launched.quiet::newDrivingIdle;
        return launched;
    }

    private static MediaDriver.Context context() {
        JvmFlags.checkClient();
        HostNames.shortenJvmCache();
        Sockets.pollTogether();
        int socketBuffer = Sockets.bufferLength();
        MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(SharedMemory.newFolder())
                .asyncExecutorEnabled(false)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .counterValuesBufferLength(COUNTERS_LENGTH)
                .termBufferSparseFile(true)
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .mtuLength(SystemUtil.getSizeAsInt(Configuration.MTU_LENGTH_PROP_NAME, MTU_LENGTH))
                .ipcMtuLength(MTU_LENGTH)
                .socketSndbufLength(socketBuffer)
                .socketRcvbufLength(socketBuffer)
                .initialWindowLength(socketBuffer);
        FollowingEndpoint.install(context, new HostNames(LONGEST_LOOKUP, warning -> {}));
        return context;
    }

    public String folder() {
        return driver.aeronDirectoryName();
    }

    /** What a client of it does while it waits; where the driver has no thread, also what drives it. */
    public IdleStrategy idleStrategy() {
        return idle.get();
    }

    @Override
    public void close() {
        sharedMemory.endGuard();
        CloseHelper.close(quiet);
        driver.close();
        sharedMemory.close();
    }

    /** Drives the driver, and gives way where neither it nor its client has anything to do. */
    private record Driving(DriverRounds driver) implements IdleStrategy {
        @Override
        public void idle(int workCount) {
            int work = workCount + driver.run();
            driver.onRound(work);
            if (work <= 0) {
                Thread.yield();
            }
        }

        @Override
        public void idle() {
            idle(0);
        }

        @Override
        public void reset() {}
    }
}
