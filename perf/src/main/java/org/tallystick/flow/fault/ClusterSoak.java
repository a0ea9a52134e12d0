package org.tallystick.flow.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.flow.fault.Faults.Fault;
import org.tallystick.flow.run.AttachedReader;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.storage.RecordsComparison;

/**
 * Trades through a cluster of processes at a steady rate while its leader is killed again and again, is silent, restarts all
 * nodes, and trades again. Measures whether processes and snapshots grow, and counts whether anything was lost or happened
 * twice.
 */
public final class ClusterSoak {
    /** Time within which the first order after the restart must be answered. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(5);

    /** A client may wait so long for a leader before it connects anew, however quick the restart is. */
    private static final Duration CLIENT_PATIENCE = Duration.ofSeconds(12);

    /** What a message takes on the disk of each node, in its log and its event stream. */
    private static final long MESSAGE_BYTES = 400;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Time without an answer after which trading is given up. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Samples of a run, however long it is. */
    private static final int SAMPLES = 600;

    private static final String TRADING = "trading";

    private final Path folder;
    private final Terms terms;
    private final Listener listener;
    private final Set<String> doubts = Collections.synchronizedSet(new LinkedHashSet<>());
    private final SoakTrader trader = new SoakTrader();
    private final long beganNs = System.nanoTime();
    private volatile String stage = "starting";
    private volatile boolean isStopped;
    private FaultSeries kills;
    private SoakRetention retention;
    private List<String> purging = List.of();
    private long perSecond;
    private AttachedReader.Joined joined;
    private Duration firstAnswer;

    /** How it is done. Without a setting for snapshots, there are ten while it trades, or one in ten minutes. Purging may be null. */
    public record Terms(
            Duration length,
            long ratePerSecond,
            Duration killInterval,
            Duration quiet,
            int nodes,
            Durability durability,
            Threading threading,
            Map<String, String> settings,
            Purging purging) {}

    /** How much the nodes keep while a backup follows them. The main class is that of {@code tally}. */
    public record Purging(KeptPart retention, String mainClass) {}

    @FunctionalInterface
    public interface Listener {
        /** Reports messages and kills so far. */
        void onProgress(Duration sinceStart, String stage, long messages, int kills);
    }

    /**
     * What came of it. The first answer is counted from when all nodes took part after the restart; null if there was
     * none.
     */
    public record Outcome(
            long messages,
            long perSecond,
            long orders,
            long trades,
            AttachedReader.Joined joined,
            Duration longestWait,
            List<FaultResult> kills,
            Duration firstAnswer,
            Map<String, List<Trend>> trends,
            RecordsComparison.Result nodes,
            List<String> purging,
            List<String> doubts) {}

    /** Plans a run whose folder gets the cluster and the samples, and must hold no cluster yet. */
    public ClusterSoak(Path folder, Terms terms, Listener listener) {
        this.folder = folder;
        this.terms = terms;
        this.listener = listener;
    }

    /** Ends it early, from another thread: {@link #run} stops the cluster and returns what is known. */
    public void stop() {
        isStopped = true;
    }

    /** Does it all, and stops the cluster; its folder stays. */
    public Outcome run() throws IOException {
        Path data = folder.resolve("cluster");
        if (Files.exists(data.resolve("cluster.properties"))) {
            throw new IOException(folder + " holds a cluster already: name another folder, or remove it");
        }
        Files.createDirectories(folder);
        checkRoom();
        LocalCluster cluster = LocalCluster.start(config(data));
        Map<String, List<Trend>> trends;
        try {
            retention = terms.purging == null ? null : new SoakRetention(cluster, folder, terms.purging);
            trends = soak(cluster);
            checkPurging();
        } finally {
            CloseHelper.close(retention);
            stage = "stopping the cluster";
            cluster.close();
        }
        stage = "comparing the nodes";
        RecordsComparison.Result nodes = RecordsComparison.compare(
                cluster.nodes().stream().map(LocalNode::folder).toList());
        doubts.addAll(nodes.doubts());
        return new Outcome(
                trader.messages(),
                perSecond,
                trader.acknowledged(),
                trader.fills() / 2,
                joined,
                trader.longestWait(),
                kills.results(),
                firstAnswer,
                trends,
                nodes,
                purging,
                List.copyOf(doubts));
    }

    private void checkPurging() {
        if (retention != null && !isStopped) {
            try {
                purging = retention.check(doubts::add);
            } catch (IOException | RuntimeException e) {
                doubts.add("after the purges: " + e.getMessage());
            }
        }
    }

    private LocalClusterConfig config(Path data) {
        long snapshotSeconds = Math.min(600, Math.max(5, terms.length.toSeconds() / 10));
        LocalClusterConfig.Builder config = LocalClusterConfig.builder(data)
                .nodes(terms.nodes)
                .durability(terms.durability)
                .threading(terms.threading)
                // Otherwise memory would grow for as long as there are parts of the heap that were never used.
                .jvmFlag("-XX:+AlwaysPreTouch")
                .jvmFlag(Sample.GC_LOG_FLAG)
                .setting("snapshotInterval", snapshotSeconds + "s");
        terms.settings.forEach(config::setting);
        return config.build();
    }

    /** Better now than after hours. */
    private void checkRoom() throws IOException {
        // With purging, the backup and the feed's history grow in place of the nodes.
        int copies = terms.purging == null ? terms.nodes : 2;
        long wanted = terms.length.toSeconds() * terms.ratePerSecond * copies * MESSAGE_BYTES;
        long free = Files.getFileStore(folder).getUsableSpace();
        if (wanted > free) {
            throw new IOException(String.format(
                    Locale.ROOT,
                    "the nodes' data would take some %,d MB in %s, where %,d MB are free: name another folder, or a"
                            + " lower rate",
                    wanted >> 20,
                    folder,
                    free >> 20));
        }
    }

    private Map<String, List<Trend>> soak(LocalCluster cluster) throws IOException {
        long intervalMs = Math.max(1_000, terms.length.plus(terms.quiet).toMillis() / SAMPLES);
        ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor();
        ClusterAccess access = ClusterAccess.quiet(cluster);
        try (MarketClient client = new MarketClient(access);
                AttachedReader reader = new AttachedReader(access::events);
                SampleTaker samples =
                        new SampleTaker(cluster, Path.of(access.aeronFolder()), folder.resolve("samples.csv"))) {
            int count = (int) ((terms.length.toMillis() - 1) / terms.killInterval.toMillis());
            List<Fault> plan = Collections.nCopies(count, Faults.kill(cluster, 1, Duration.ZERO));
            kills = new FaultSeries(cluster, trader, reader, plan, true, kill -> doubts.addAll(kill.doubts()));
            watch.scheduleWithFixedDelay(() -> sample(samples), 0, intervalMs, TimeUnit.MILLISECONDS);
            try {
                client.open("soak", 1, trader);
                trade(client);
                beQuiet(client);
                if (!isStopped) {
                    restart(cluster, client);
                }
                check(cluster, client, reader);
            } catch (IOException | RuntimeException e) {
                // What is known so far is worth having.
                doubts.add(stage + ": " + e.getMessage());
            } finally {
                joined = reader.joined();
                kills.stop();
                watch.shutdown();
            }
            Map<String, List<Trend>> trends = samples.trends();
            trends.forEach((process, measures) -> measures.stream()
                    .filter(trend -> trend.verdict() == Trend.Verdict.GROWS)
                    .forEach(trend -> doubts.add(process + ": " + trend.growth())));
            return trends;
        }
    }

    private void sample(SampleTaker samples) {
        try {
            Duration sinceStart = Duration.ofNanos(System.nanoTime() - beganNs);
            samples.take(sinceStart);
            if (retention != null && TRADING.equals(stage)) {
                retention.sample();
            }
            listener.onProgress(
                    sinceStart, stage, trader.messages(), kills.results().size());
        } catch (RuntimeException e) {
            doubts.add("a sample could not be taken: " + e);
        }
    }

    private void trade(MarketClient client) throws IOException {
        stage = TRADING;
        trader.rest();
        long fromNs = System.nanoTime();
        long lengthNs = terms.length.toNanos();
        for (long passedNs = 0; passedNs < lengthNs && !isStopped; passedNs = System.nanoTime() - fromNs) {
            kills.isHolding(passedNs, lengthNs);
            long due = passedNs / 1_000 * terms.ratePerSecond / 1_000_000;
            trader.sendPaced(due, client);
            client.poll();
            if (trader.silenceNs() > PATIENCE.toNanos()) {
                throw new IOException("no answer for " + PATIENCE.toSeconds() + " s");
            }
        }
        while (!isStopped && kills.isHolding(1, 1)) {
            client.poll();
        }
        client.awaitAnswers();
        perSecond = trader.messages() * 1_000 / Math.max(1, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
    }

    private void beQuiet(MarketClient client) {
        stage = "quiet";
        long fromNs = System.nanoTime();
        while (System.nanoTime() - fromNs < terms.quiet.toNanos() && !isStopped) {
            client.poll();
        }
    }

    private void restart(LocalCluster cluster, MarketClient client) throws IOException {
        stage = "restarting all nodes";
        CompletableFuture<Long> restart = CompletableFuture.supplyAsync(() -> {
            cluster.close();
            long nowNs = System.nanoTime();
            cluster.startMissing();
            cluster.awaitReady(TIMEOUT);
            return nowNs;
        });
        while (!restart.isDone()) {
            client.poll();
        }
        long stoppedNs = restart.join();
        long readyNs = System.nanoTime();
        send(client, 1, "an order is answered after the restart");
        firstAnswer = Duration.ofNanos(System.nanoTime() - readyNs);
        if (firstAnswer.compareTo(FIRST_ANSWER) > 0 && System.nanoTime() - stoppedNs > CLIENT_PATIENCE.toNanos()) {
            doubts.add("the first order after the restart was answered after " + firstAnswer.toMillis() + " ms, not "
                    + FIRST_ANSWER.toMillis());
        }
        send(client, 10_000, "the orders after the restart are answered");
    }

    private void send(MarketClient client, int messages, String what) throws IOException {
        long due = trader.messages() + messages;
        client.await(what, () -> {
            trader.sendUpTo(due, client);
            return trader.messages() >= due && client.session().unacknowledged() == 0;
        });
    }

    /** Compares what was sent with the reports to the session, and with the events that everybody gets. */
    private void check(LocalCluster cluster, MarketClient client, AttachedReader reader) throws IOException {
        stage = "counting";
        trader.askForLastEvent(client);
        // The nodes state their figures when the timer fires, and only then.
        client.await(
                "the exchange's timer fires",
                () -> cluster.glance()
                        .leader()
                        .filter(leader -> leader.market().lastSeq() >= trader.lastEventSeq())
                        .isPresent());
        trader.check(reader, TIMEOUT, doubts);
    }
}
