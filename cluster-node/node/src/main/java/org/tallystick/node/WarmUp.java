package org.tallystick.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.base.Sleeper;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.status.StatusReader;
import org.tallystick.node.warmup.SampleTraders;

/**
 * Gets the code of both leader and follower compiled before a node serves, by trading on a {@link ScratchCluster}. The
 * JVM discards compiled code on reaching a branch that was never taken before. So the rare events come first: an
 * election, a replay, a catch-up and a snapshot. Runs on the node's thread.
 */
final class WarmUp {
    /** Enough commands for the optimizing compiler, and few enough for the recordings to fit in shared memory. */
    static final long COMMANDS = 80_000;

    private static final long COMMAND_INTERVAL_NS = 50_000;

    /** A step that comes late sends extra commands, to make up for at most this much time. */
    private static final long LONGEST_ARREARS_NS = 1_000_000;

    private static final long COMMANDS_A_STAGE = 300;
    private static final long NAP_NS = 200_000;
    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LEAST_HEAP_BYTES = 120L << 20;

    private final NodeConfig config;
    private final NodeLog log;
    private final BooleanSupplier isStopping;
    private final long beganNs = System.nanoTime();
    private final long longestNs;
    private final long mostCommands;

    private Path folder;
    private ScratchCluster cluster;
    private SampleTraders traders;
    private long sendNs = beganNs;
    private long lookNs = beganNs;

    WarmUp(NodeConfig config, long mostCommands, Duration longest, NodeLog log, BooleanSupplier isStopping) {
        this.config = config;
        this.mostCommands = mostCommands;
        this.longestNs = longest.toNanos();
        this.log = log;
        this.isStopping = isStopping;
    }

    /**
     * Runs the warm-up inside the folder of the node's media driver, before that driver starts. Cleaning up a killed
     * node's shared memory therefore removes the warm-up's files too. A failure is only logged.
     */
    void run(Path aeronFolder) {
        folder = StatusReader.warmUpFolder(aeronFolder);
        log.info(StatusReader.WARMING_UP + ", for at most " + TimeUnit.NANOSECONDS.toMillis(longestNs) + " ms");
        String failure = null;
        try {
            prepare();
            play();
        } catch (IOException | RuntimeException | VirtualMachineError | LinkageError e) {
            failure = isOver() ? null : e.toString();
        }
        long commands = answered();
        discard();
        String outcome =
                commands + " commands in " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs) + " ms";
        if (failure == null) {
            log.info("warmed up with " + outcome);
        } else {
            log.warn("the warm-up ended early, after " + outcome + ", so the first orders may be slow: " + failure);
        }
    }

    private void prepare() throws IOException {
        if (Runtime.getRuntime().maxMemory() < LEAST_HEAP_BYTES) {
            throw new IOException("it needs a heap of 128 MiB");
        }
        Files.createDirectories(folder.getParent());
        Files.createDirectory(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        cluster = new ScratchCluster(config, folder, this::isOver);
    }

    private void play() {
        for (int id = 0; id < cluster.size(); id++) {
            cluster.start(id);
        }
        awaitLeader();
        int firstLeader = cluster.leader();
        traders = cluster.tradersAt((firstLeader + 1) % cluster.size());
        runUntil(traders::haveAllTraded);
        trade(COMMANDS_A_STAGE);
        if (cluster.survivesItsLeader()) {
            cluster.node(firstLeader).handOver();
            cluster.stop(firstLeader);
            trade(COMMANDS_A_STAGE);
            cluster.start(firstLeader);
        }
        awaitLeader();
        cluster.node(cluster.leader()).requestSnapshot();
        // Crashes come last, so that a warm-up that runs out of time has spent it on the path of orders.
        trade(mostCommands * 4 / 5 - answered());
        traders.crashFutures();
        trade(mostCommands);
    }

    private void awaitLeader() {
        runUntil(() -> cluster.leader() >= 0);
    }

    private void trade(long commands) {
        long until = Math.min(mostCommands, answered() + commands);
        runUntil(() -> answered() >= until);
    }

    private void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            step();
        }
    }

    /** Runs one paced step. The pace leaves CPU time to the compilers, and exercises idle duty cycles too. */
    private void step() {
        int work = cluster.doWork();
        long nowNs = System.nanoTime();
        if (traders != null) {
            work += traders.poll(nowNs);
            sendDue(nowNs);
        }
        if (nowNs - lookNs >= 0) {
            lookNs = nowNs + LOOK_INTERVAL_NS;
            // Other nodes may use the same shared memory, and would crash if the warm-up filled it.
            MachineCheck.checkSharedMemory(folder);
        }
        if (work == 0) {
            Sleeper.current().sleep(NAP_NS);
        }
    }

    private void sendDue(long nowNs) {
        sendNs = nowNs - Math.min(nowNs - sendNs, LONGEST_ARREARS_NS);
        while (nowNs - sendNs >= 0 && answered() < mostCommands) {
            sendNs += Math.max(1, traders.send()) * COMMAND_INTERVAL_NS;
        }
    }

    private long answered() {
        return traders == null ? 0 : traders.answered();
    }

    private boolean isOver() {
        return isStopping.getAsBoolean() || System.nanoTime() - beganNs >= longestNs;
    }

    // The garbage collection frees direct buffers, and spares the market a later pause for this garbage.
    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly")
    private void discard() {
        CloseHelper.closeAll(e -> log.warn("while ending the warm-up: " + e), traders, cluster);
        traders = null;
        cluster = null;
        IoUtil.delete(folder.toFile(), true);
        System.gc();
    }
}
