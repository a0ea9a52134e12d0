package org.tallystick.flow.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.flow.run.AttachedReader;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.Waiting;
import org.tallystick.node.storage.RecordsComparison;
import org.tallystick.perf.rig.ChildProcess;

/** Starts a cluster with an old build, and upgrades first the build and then the rules while a client trades. */
public final class UpgradeTrial {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Trading after each step, so that what the step has left is tried too. */
    private static final Duration SETTLING = Duration.ofSeconds(3);

    private static final long RING_BYTES = 4 << 20;

    /** Where an archive and a checkout have the program. Its manifest names the other jars. */
    private static final List<String> JARS = List.of("tally.jar", "cli/target/tally.jar");

    private final Terms terms;
    private final Path out;
    private final Consumer<Step> listener;
    private final SoakTrader trader = new SoakTrader();
    private final List<Step> steps = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private volatile boolean isStopped;
    private LocalCluster cluster;
    private MarketClient client;
    private CompletableFuture<String> running = CompletableFuture.completedFuture("");
    private long beganNs;

    /** How it is done. The main class is that of this build's {@code tally}. */
    public record Terms(
            Path oldJar, String mainClass, int nodes, Durability durability, Threading threading, long ratePerSecond) {}

    /** What was done, and the longest time without a report to the client from its beginning to the next step. */
    public record Step(String what, Duration silence) {}

    /** The orders are those that were acknowledged to the client, and those in the event stream. */
    public record Outcome(
            List<Step> steps,
            long sent,
            long acknowledged,
            long recorded,
            long trades,
            RecordsComparison.Result nodes,
            List<String> doubts) {}

    /** The folder gets the cluster, and must hold none yet. */
    public UpgradeTrial(Terms terms, Path out, Consumer<Step> listener) {
        this.terms = terms;
        this.out = out;
        this.listener = listener;
    }

    /** The program in a built checkout or an unpacked archive; an {@link IllegalArgumentException} if there is none. */
    public static Path jarOf(Path build) {
        Path jar = JARS.stream()
                .map(build::resolve)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(build + " has no tally.jar: name an unpacked archive,"
                        + " or a checkout in which 'scripts/tally --version' has run"))
                .toAbsolutePath();
        if (jar.toString().chars().anyMatch(Character::isWhitespace)) {
            throw new IllegalArgumentException(jar + ": the path must have no space");
        }
        return jar;
    }

    /** Ends the trial after the present step. From any thread. */
    public void stop() {
        isStopped = true;
    }

    public List<Path> folders() {
        return cluster.nodes().stream().map(LocalNode::folder).toList();
    }

    /** Does it all, and stops the cluster; its folder stays. */
    public Outcome run() throws IOException {
        if (Files.exists(out.resolve("cluster"))) {
            throw new IOException(out + " holds a cluster already: name another folder, or remove it");
        }
        long recorded;
        try (LocalCluster started = LocalCluster.start(config(true))) {
            cluster = started;
            recorded = trade();
        }
        RecordsComparison.Result nodes = RecordsComparison.compare(folders());
        doubts.addAll(nodes.doubts());
        for (RecordsComparison.Node node : nodes.nodes()) {
            if (node.events() < trader.lastEventSeq()) {
                doubts.add(node.folder() + " recorded " + node.events() + " events of " + trader.lastEventSeq());
            }
        }
        return new Outcome(steps, trader.orders(), trader.acknowledged(), recorded, trader.fills() / 2, nodes, doubts);
    }

    private LocalClusterConfig config(boolean isOld) {
        List<String> flags = isOld ? List.of("-Djava.class.path=" + terms.oldJar) : List.of();
        return new LocalClusterConfig(
                out.resolve("cluster"),
                null,
                terms.nodes,
                terms.durability,
                terms.threading,
                null,
                flags,
                Map.of(),
                null);
    }

    /** Returns the number of orders in the event stream. */
    private long trade() throws IOException {
        ClusterAccess access = ClusterAccess.quiet(cluster);
        try (MarketClient opened = new MarketClient(access);
                AttachedReader reader = new AttachedReader(access::events)) {
            client = opened;
            try {
                int oldRules = oldRules();
                client.sendGenesis(RING_BYTES, oldRules);
                client.openAfterGenesis("upgrade", 1, trader);
                upgrade(oldRules);
                check(reader);
            } catch (CompletionException e) {
                doubts.add(e.getCause().getMessage());
            } catch (IOException | LocalClusterException e) {
                doubts.add(e.getMessage());
            } finally {
                // A step must not start a node after the cluster is stopped.
                running.handle((what, failure) -> what).join();
            }
            return reader.count(OrderAcceptedDecoder.TEMPLATE_ID);
        }
    }

    private int oldRules() throws IOException {
        Supplier<Long> known = () -> cluster.glance().nodes().get(0).market().knownRulesVersion();
        if (!Waiting.until(TIMEOUT, () -> known.get() > 0) || known.get() > MessageLimits.MAX_RULES_VERSION) {
            throw new IOException("the old build states no version of the rules that this build knows");
        }
        return known.get().intValue();
    }

    private void upgrade(int oldRules) throws IOException {
        beganNs = System.nanoTime();
        trader.rest();
        step(() -> "all nodes run the old build, with version " + oldRules + " of the rules");
        step(() -> {
            cluster.snapshot(TIMEOUT);
            return "the old build takes a snapshot";
        });
        int last = cluster.awaitLeader(TIMEOUT);
        for (LocalNode node : cluster.nodes()) {
            if (node.id() != last) {
                step(() -> restart(node.id(), false) + " gets the new build");
            }
        }
        // An upgrade in any other order lets a new leader write the log of an old follower, so that is tried too.
        step(() -> restart(last, true) + " restarts with the old build");
        step(() -> restart(last, false) + " gets the new build");
        step(this::upgradeRules);
        step(() -> restart(cluster.awaitLeader(TIMEOUT), false) + " restarts with the new build");
    }

    /** Stops a node in order, and waits until it takes part again. Returns its role before, and its number. */
    private String restart(int id, boolean isOld) {
        String role = cluster.awaitLeader(TIMEOUT) == id ? "leader " : "follower ";
        cluster.stop(id);
        // Otherwise it could return before the others have missed it, and lead again.
        cluster.awaitLeader(TIMEOUT);
        LocalCluster.prepare(config(isOld)).start(List.of(id));
        cluster.awaitReady(TIMEOUT);
        return role + id;
    }

    private String upgradeRules() {
        Path log = out.resolve("upgrade.log");
        List<String> words =
                List.of("cluster", "upgrade", "--dir", cluster.folder().toString(), "--timeout", "30");
        try {
            ChildProcess.start(terms.mainClass, List.of(), words, log)
                    .finish("'tally cluster upgrade'", TIMEOUT.multipliedBy(2));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!Waiting.until(
                TIMEOUT,
                () -> cluster.glance().nodes().stream()
                        .allMatch(node -> node.market().rulesVersion() == MessageLimits.MAX_RULES_VERSION))) {
            throw new IllegalStateException("not all nodes follow the new rules");
        }
        return "'tally cluster upgrade' brings version " + MessageLimits.MAX_RULES_VERSION + " of the rules";
    }

    /** Trades while a step runs on another thread, and for a while after it. */
    private void step(Supplier<String> action) throws IOException {
        if (isStopped) {
            throw new IOException("broken off");
        }
        running = CompletableFuture.supplyAsync(() -> {
            String what = action.get();
            Waiting.until(SETTLING, () -> false);
            cluster.awaitReady(TIMEOUT);
            return what;
        });
        long longestNs = 0;
        while (!running.isDone()) {
            long due = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs) * terms.ratePerSecond / 1_000;
            trader.sendPaced(due, client);
            longestNs = Math.max(longestNs, trader.silenceNs());
            if (longestNs > TIMEOUT.toNanos()) {
                throw new IOException("no answer for " + TIMEOUT.toSeconds() + " s");
            }
            client.poll();
        }
        Step step = new Step(running.join(), Duration.ofNanos(longestNs));
        steps.add(step);
        listener.accept(step);
    }

    /** Compares what was sent with the reports to the session, and with the events. */
    private void check(AttachedReader reader) throws IOException {
        trader.askForLastEvent(client);
        client.await(
                "all nodes have the last event",
                () -> cluster.glance().nodes().stream()
                        .allMatch(node -> node.market().lastSeq() >= trader.lastEventSeq()));
        trader.check(reader, TIMEOUT, doubts);
    }
}
