package org.tallystick.perf.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.tallystick.client.access.ClientKey;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Threading;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.perf.rig.Access;

/**
 * A cluster of processes. It rests by being stopped (SIGSTOP), so that its compiled code and its files stay in memory. When it
 * wakes, its nodes elect a leader, and that is waited for.
 */
final class ClusterDeployment implements Deployment {
    /** Longer than any turn of the others: no part is given up for having been held. */
    static final String STALL_TIMEOUT = "1h";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A node that is still away after so long waits for an answer that was lost while it was held; its timeout is over an hour. */
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(30);

    private static final long CALM_NS = TimeUnit.MILLISECONDS.toNanos(1500);

    /** Once the election that a rest causes is over, or where a single node has none. */
    private static final long SHORT_CALM_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private static final String ANY_PORT = "aeron:udp?endpoint=localhost:0";
    private static final int EGRESS_STREAM_ID = 102;

    private final LocalCluster cluster;
    private final Threading clientThreading;
    private ClientDriver driver;
    private boolean isHeld;
    private boolean staysAwake;
    private long heldTerm;

    /** Starts the cluster and puts it to rest; with {@code AUTO} or {@code LOCAL} the client drives its own media driver. */
    ClusterDeployment(LocalClusterConfig config, Threading clientThreading) {
        this.clientThreading = clientThreading;
        cluster = LocalCluster.start(config);
        try {
            hold();
        } catch (Throwable e) {
            cluster.close();
            throw e;
        }
    }

    @Override
    public Access enter() throws IOException {
        resume();
        awaitCalm();
        driver = switch (clientThreading) {
            case LOCAL -> ClientDriver.launchDriven();
            case AUTO -> ClientDriver.launchDrivenQuietly();
            case QUIET, DEDICATED -> ClientDriver.launch(clientThreading);
        };
        return access(cluster, driver);
    }

    static Access access(LocalCluster cluster, ClientDriver driver) {
        return new Access(
                driver.folder(),
                "aeron:udp",
                cluster.ingressEndpoints(),
                ANY_PORT,
                EGRESS_STREAM_ID,
                driver.idleStrategy(),
                ClientKey.read(cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY)));
    }

    /** Waits until nothing has changed for longer than an election could be hidden. */
    private void awaitCalm() throws IOException {
        long beganNs = System.nanoTime();
        long calmSinceNs = beganNs;
        long term = NodeStatus.NONE;
        boolean isHelped = false;
        while (System.nanoTime() - calmSinceNs
                < (term > heldTerm || cluster.nodes().size() == 1 ? SHORT_CALM_NS : CALM_NS)) {
            ClusterStatus status = cluster.glance();
            long now = status.leader().map(NodeStatus::term).orElse(NodeStatus.NONE);
            boolean isWhole = status.nodes().stream().allMatch(node -> status.takesPart(node.id()));
            if (now != term || !isWhole) {
                term = now;
                calmSinceNs = System.nanoTime();
            }
            if (!isHelped && !isWhole && System.nanoTime() - beganNs > STUCK_NS) {
                List<Integer> away = status.nodes().stream()
                        .map(NodeStatus::id)
                        .filter(id -> !status.takesPart(id))
                        .toList();
                cluster.kill(away);
                cluster.start(away);
                isHelped = true;
            }
            if (System.nanoTime() - beganNs > TIMEOUT.toNanos()) {
                throw new IOException("the cluster in " + cluster.folder() + " found no lasting leader in "
                        + TIMEOUT.toSeconds() + " s; the nodes' logs end with "
                        + cluster.nodes().stream()
                                .map(node -> cluster.lastLines(node.id(), 3))
                                .toList());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    @Override
    public void stayAwake() {
        staysAwake = true;
    }

    @Override
    public void leave() {
        CloseHelper.close(driver);
        driver = null;
        if (!staysAwake) {
            hold();
        }
        staysAwake = false;
        force(cluster.folder().toFile(), ".rec");
        force(cluster.feed().folder().toFile(), "");
    }

    /** Otherwise the kernel writes these files in the next participant's turn, and one that waits for the disk stands still. */
    private static void force(File file, String suffix) {
        File[] within = file.listFiles();
        if (within != null) {
            Stream.of(within).forEach(each -> force(each, suffix));
        } else if (file.getName().endsWith(suffix)) {
            try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.WRITE)) {
                channel.force(false);
            } catch (NoSuchFileException e) {
                // There is no feed process, or it has replaced the file.
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write " + file + " to the disk", e);
            }
        }
    }

    /** Followers first: they do not miss their leader then. */
    private void hold() {
        if (!isHeld) {
            heldTerm = NodeReadings.term(cluster);
            int leader = cluster.leader().orElse(0);
            for (LocalNode node : cluster.nodes()) {
                if (node.id() != leader) {
                    cluster.pause(node.id());
                }
            }
            cluster.pause(leader);
            isHeld = true;
        }
    }

    private void resume() {
        if (isHeld) {
            cluster.nodes().forEach(node -> cluster.resume(node.id()));
            isHeld = false;
        }
    }

    @Override
    public List<Long> processes() {
        return Stream.concat(cluster.glance().nodes().stream().map(NodeStatus::pid), cluster.feed().pid().stream())
                .toList();
    }

    LocalCluster cluster() {
        return cluster;
    }

    @Override
    public List<CounterValues> counters() throws IOException {
        List<CounterValues> counters = new ArrayList<>();
        for (LocalNode node : cluster.nodes()) {
            counters.add(NodeReadings.of(node));
        }
        return counters;
    }

    @Override
    public int leader() {
        return cluster.awaitLeader(TIMEOUT);
    }

    @Override
    public void close() {
        CloseHelper.close(driver);
        driver = null;
        cluster.close();
    }
}
