package org.tallystick.terminal.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.node.local.ClusterResize;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.node.local.LocalFeed;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.LocalShards;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.SnapshotTaken;
import org.tallystick.node.status.StatusReader;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.NamedMembers;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.VenueFolder;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that start, stop and change the nodes of a cluster. */
final class ClusterCommands {
    private ClusterCommands() {}

    /** A command that waits for nodes. */
    @Command
    abstract static class WaitingJob extends ClusterJob {
        @Option(names = "--timeout", paramLabel = "SECONDS", description = "Timeout; default: ${DEFAULT-VALUE}.")
        private int timeout = 60;

        final Duration limit() {
            return Duration.ofSeconds(timeout);
        }

        /** The market works without a feed process, so its failure is only a warning. */
        final void startFeed(LocalCluster cluster) {
            try {
                cluster.feed().startMissing(commands().mainClass());
            } catch (LocalClusterException | UncheckedIOException | IllegalArgumentException e) {
                warn("the feed was not started: " + e.getMessage());
            }
        }

        final void awaitFeed(LocalFeed feed) {
            if (feed.isWanted() && feed.awaitListening(limit())) {
                say("feed %s", feed.address());
            } else if (feed.isWanted()) {
                warn("the feed does not answer, so only keys with the role view can read books. " + feed.log()
                        + " ends with: " + feed.lastLine());
            }
        }
    }

    /** {@code tally cluster start}: starts what does not run, and waits until all nodes take part. */
    @Command(
            name = "start",
            description = {
                "Starts the nodes that are not running.",
                "Waits until there is a leader and every node takes part. The nodes keep running when this command",
                "has ended. The first start fixes the nodes' ports and durability. A new",
                "exchange is empty: its first client sends the genesis, which sets its clock and its limits. A feed",
                "process ('tally feed') is started beside the nodes."
            },
            exitCodeList = {
                "0:every node takes part",
                "1:one does not; the end of its log is shown",
                "2:usage error; nothing was started"
            },
            footer = {
                "  tally cluster start --nodes 3 --dir target/c3",
                "  tally cluster start --shards 2 --nodes 1 --dir target/s2",
                "  tally cluster start --nodes 1 --durability memory --set snapshotInterval=5m --dir target/c1"
            })
    static final class Start extends WaitingJob {
        @Option(
                names = "--nodes",
                paramLabel = "N",
                description = "1, 3 or 5; default: 3. 'tally cluster resize' changes it later.")
        private Integer nodes;

        @Option(
                names = "--shards",
                paramLabel = "N",
                description = "Run this many clusters as shards, each with --nodes. A later start may add more.")
        private Integer shardCount;

        @Option(
                names = "--durability",
                paramLabel = "LEVEL",
                description = "What an acknowledged command survives, disk or memory; default: disk.")
        private Durability durability;

        @Option(
                names = "--threading",
                paramLabel = "PROFILE",
                description =
                        "How each node uses the cores: auto, local, quiet or dedicated; default: as before, else auto.")
        private Threading threading;

        @Option(names = "--heap", paramLabel = "BYTES", description = "Maximum heap of a node; default: 4g.")
        private String heap;

        @Option(
                names = "--jvm",
                paramLabel = "FLAG",
                description = "One more flag for the JVM of each node, for example --jvm=-XX:+UseParallelGC.")
        private List<String> jvmFlags = List.of();

        @Option(
                names = "--set",
                paramLabel = "KEY=VALUE",
                mapFallbackValue = "",
                description = "A setting of the nodes, kept for later starts; without a value it is reset."
                        + " 'tally node settings' lists them.")
        private Map<String, String> settings = new LinkedHashMap<>();

        @Option(names = "--require-keys", hidden = true, description = "Has no effect: nodes always require keys.")
        private boolean requiresKeys;

        @Option(names = "--no-feed", description = "Run without a feed process, and stop one that runs.")
        private boolean hasNoFeed;

        @Option(
                names = "--feed-heap",
                paramLabel = "BYTES",
                description = "Maximum heap of the feed process, from its next start on; default: "
                        + LocalFeed.DEFAULT_HEAP + ".")
        private String feedHeap;

        @Option(
                names = "--feed-keep",
                paramLabel = "AGE",
                description = "How long the feed process keeps past reports, such as 30d; default: forever.")
        private String feedKeep;

        /** The nodes that this command has started, by their cluster's folder. */
        private final Map<Path, List<Integer>> launched = new HashMap<>();

        private long beganNs;

        @Override
        public Integer call() throws Exception {
            beganNs = System.nanoTime();
            check(
                    feedHeap == null || feedHeap.matches("[1-9]\\d{0,5}[mMgG]"),
                    "--feed-heap " + feedHeap + ": expected a size such as 512m or 2g");
            check(
                    feedKeep == null || feedKeep.matches("[1-9]\\d{0,4}[smhd]"),
                    "--feed-keep " + feedKeep + ": expected an age such as 12h or 30d");
            LocalShards.warnings(namedDir()).forEach(this::warn);
            if (shardCount != null) {
                checked("--shards: ", () -> LocalShards.prepare(namedDir(), shardCount, this::config));
            }
            // All shards start at once, and only then the command waits for each.
            List<LocalCluster> all =
                    shards().stream().map(each -> prepare(each.cluster())).toList();
            all.forEach(each -> launched.put(each.folder(), each.startMissing()));
            return super.call();
        }

        @Override
        int run() {
            LocalCluster cluster = prepare(dir());
            ClusterResize.unfinished(dir()).ifPresent(this::warn);
            List<Integer> started = launched.computeIfAbsent(cluster.folder(), any -> cluster.startMissing());
            if (hasNoFeed) {
                cluster.feed().leaveOut();
            } else if (VenueFolder.owns(cluster.folder())) {
                say("this cluster belongs to a venue: 'tally venue up' starts its other parts");
            } else {
                cluster.feed().want(feedHeap, feedKeep);
                startFeed(cluster);
            }
            List<Integer> running = cluster.nodes().stream()
                    .map(LocalNode::id)
                    .filter(id -> !started.contains(id))
                    .toList();
            say(running, running.size() == 1 ? "runs already" : "run already");
            say(started, "started");
            cluster.awaitReady(limit());
            int leader = cluster.awaitLeader(limit());
            say("node %d leads, every node takes part, after %s", leader, secondsSince(beganNs));
            say("ingress %s", cluster.ingressEndpoints());
            say("development key %s: commands find it there", dir().resolve(LocalCluster.DEVELOPMENT_KEY));
            if (cluster.areKeysRequired()) {
                say("every client needs a key");
            } else {
                warn("nodes of an earlier release still admit clients without a key: run 'tally cluster restart'");
            }
            awaitFeed(cluster.feed());
            if (cluster.holdsMoney()) {
                warn(StatusReader.MONEY_HELD);
            }
            Stream.ofNullable(StatusReader.warningOf(cluster.siteState())).forEach(this::warn);
            return ExitCodes.DONE;
        }

        private LocalCluster prepare(Path folder) {
            return checked("", () -> LocalCluster.prepare(config(folder)));
        }

        private LocalClusterConfig config(Path folder) {
            LocalClusterConfig.Builder config = LocalClusterConfig.builder(folder)
                    .nodes(nodes)
                    .durability(durability)
                    .threading(threading)
                    .heap(heap);
            jvmFlags.forEach(config::jvmFlag);
            settings.forEach(config::setting);
            return config.build();
        }
    }

    /** {@code tally cluster stop}: tells nodes to stop, and waits until they have. */
    @Command(
            name = "stop",
            description = {
                "Stops nodes with SIGTERM and waits until their processes have ended.",
                "The feed process stops with the last node. The data stays. Shared memory that killed nodes have left",
                "behind is removed."
            },
            exitCodeList = {"0:none of them is running", "1:a node is still running, or the snapshot was not taken"},
            footer = {"  tally cluster stop --dir target/c3", "  tally cluster stop --snapshot --dir target/c3"})
    static final class Stop extends WaitingJob {
        @Option(names = "--node", paramLabel = "N", description = "A node; can be repeated. Default: all.")
        private List<Integer> nodes;

        @Option(
                names = "--snapshot",
                description = "First take a snapshot on every node, so that the next start need not replay the log.")
        private boolean isSnapshot;

        @Override
        int run() {
            LocalCluster cluster = open();
            List<Integer> ids = nodes(cluster, nodes);
            if (isSnapshot) {
                SnapshotTaken taken = cluster.snapshot(limit());
                say(taken.nodes(), "took a snapshot at position " + taken.logPosition());
            }
            long beganNs = System.nanoTime();
            List<Integer> stopped = cluster.stop(ids, limit());
            if (stopped.isEmpty()) {
                say("nothing ran");
            }
            say(stopped, "stopped, after " + secondsSince(beganNs));
            if (!cluster.isAnyRunning() && cluster.feed().stop()) {
                say("feed stopped");
            }
            return ExitCodes.DONE;
        }
    }

    /** {@code tally cluster restart}: stops nodes that run, and starts them again. */
    @Command(
            name = "restart",
            description = {
                "Stops nodes and starts them again.",
                "Waits until they take part. Without --node it restarts all nodes at once, which interrupts trading.",
                "Restart one node after the other, the leader last, to keep the market open. For new settings run",
                "'tally cluster start --set KEY=VALUE' first: a node reads its settings when it starts."
            },
            exitCodeList = {"0:they take part", "1:one does not; the end of its log is shown"},
            footer = "  tally cluster restart --node 1 --dir target/c3")
    static final class Restart extends WaitingJob {
        @Option(names = "--node", paramLabel = "N", description = "A node; can be repeated. Default: all.")
        private List<Integer> nodes;

        @Override
        int run() {
            LocalCluster cluster = open();
            List<Integer> ids = nodes(cluster, nodes);
            if (nodes == null) {
                cluster.feed().stop();
            }
            say(cluster.stop(ids, limit()), "stopped");
            long beganNs = System.nanoTime();
            say(cluster.start(ids), "started");
            startFeed(cluster);
            cluster.awaitReady(limit(), ids);
            int leader = cluster.awaitLeader(limit());
            say("node %d leads, started nodes take part, after %s", leader, secondsSince(beganNs));
            awaitFeed(cluster.feed());
            return ExitCodes.DONE;
        }
    }

    /** {@code tally cluster kill}: ends nodes as a fault would. */
    @Command(
            name = "kill",
            description = {
                "Kills nodes with SIGKILL (kill -9), to test a failure.",
                "'start' and 'restart' bring them back."
            },
            exitCodeList = {"0:killed", "1:there is no leader, or none of the nodes ran"},
            footer = {"  tally cluster kill --leader --dir target/c3", "  tally cluster kill --node 2 --dir target/c3"})
    static final class Kill extends ClusterJob {
        @ArgGroup(multiplicity = "1")
        private Which which;

        /** Which nodes: one of these. */
        private static final class Which {
            @Option(names = "--node", paramLabel = "N", required = true, description = "A node; can be repeated.")
            private List<Integer> nodes;

            @Option(names = "--leader", required = true, description = "The node that leads.")
            private boolean isLeader;

            @Option(names = "--all", required = true, description = "All nodes, at the same moment.")
            private boolean isAll;
        }

        @Override
        int run() {
            LocalCluster cluster = open();
            List<Integer> ids = which.isLeader
                    ? cluster.leader()
                            .map(List::of)
                            .orElseThrow(() -> new IllegalStateException(dir() + ": there is no leader now"))
                    : nodes(cluster, which.nodes);
            List<Integer> running = cluster.status().nodes().stream()
                    .filter(NodeStatus::isRunning)
                    .map(NodeStatus::id)
                    .filter(ids::contains)
                    .toList();
            if (running.isEmpty()) {
                throw new IllegalStateException(dir() + ": none of these nodes is running");
            }
            cluster.kill(running);
            say(running, which.isLeader ? "led, and was killed" : "killed");
            return ExitCodes.DONE;
        }
    }

    /** {@code tally cluster snapshot}: has every node keep its state, so that a start need not replay the log. */
    @Command(
            name = "snapshot",
            description = {
                "Takes a snapshot on every running node.",
                "Asks the leader for it and waits until all of them have it. With --members, the key must be an",
                "operator's with the role admin."
            },
            exitCodeList = {"0:taken", "1:there is no leader, a node did not take it, or the key was rejected"},
            footer = {
                "  tally cluster snapshot --dir target/c3",
                "  tally cluster snapshot --members a:9000,b:9000,c:9000 --key admin.key"
            })
    static final class Snapshot extends WaitingJob {
        @Mixin
        private MembersOptions members;

        @Override
        MembersOptions remote() {
            return members;
        }

        private SnapshotTaken ask(NamedMembers named) {
            for (NodeStatus node : named.status().nodes()) {
                if (node.state() == NodeStatus.State.UNREACHABLE) {
                    warn("node " + node.id() + ": " + node.warning());
                }
            }
            return named.cluster().snapshot(limit());
        }

        @Override
        int run() {
            SnapshotTaken taken = dir() == null ? ask(members.open(cluster())) : open().snapshot(limit());
            say(
                    taken.nodes(),
                    "took a snapshot at log position " + taken.logPosition() + ", in "
                            + Figures.seconds(taken.duration()));
            return ExitCodes.DONE;
        }
    }

    /** A command about any cluster, which a folder or its members name. */
    @Command
    abstract static class MembersJob extends ClusterJob {
        @Mixin
        MembersOptions members;

        @Override
        final MembersOptions remote() {
            return members;
        }
    }

    /** A command about the nodes of a cluster. */
    @Command
    abstract static class ClusterJob extends TallyCommand {
        @Option(names = "--dir", paramLabel = "DIR", description = "Folder of the cluster; default: TALLY_CLUSTER.")
        private Path dir;

        @Mixin
        private LocalShardOption shard;

        /** Null unless the job runs. */
        private ShardFile.Entry cluster;

        /** Does the job with the cluster in {@link #dir}, which is one shard after the other where there are several. */
        abstract int run() throws IOException, InterruptedException;

        /** Whether the job never ends, or is too grave to be done to all shards for want of an option. */
        boolean needsOneShard() {
            return false;
        }

        @Override
        public Integer call() throws Exception {
            List<ShardFile.Entry> clusters = clusters();
            check(!needsOneShard() || clusters.size() < 2, "Which shard? This command works on one: give --shard N");
            return LocalShardOption.each(clusters, out(), err(), each -> {
                cluster = each;
                return run();
            });
        }

        /** Null for a job that needs the folder of a cluster. */
        MembersOptions remote() {
            return null;
        }

        /** All that the job is to be done with. */
        final List<ShardFile.Entry> clusters() {
            return remote() == null ? shard.clusters(namedDir()) : remote().clusters(dir, shard);
        }

        /** The one that the job is at. */
        final ShardFile.Entry cluster() {
            return cluster;
        }

        /** The chosen shards; none for a folder of one cluster. */
        final List<ShardFile.Entry> shards() {
            return shard.in(namedDir());
        }

        /** The folder of the cluster that the job is at; null where that is named by its members. */
        final Path dir() {
            return cluster.cluster();
        }

        final Path namedDir() {
            Path folder = dir == null ? ConnectionOptions.folderOfVariable() : dir;
            check(folder != null, "Missing required option: '--dir=DIR', or the variable TALLY_CLUSTER");
            return folder;
        }

        final LocalCluster open() {
            return LocalCluster.open(dir());
        }

        /** The nodes that were named, or all if none was. */
        final List<Integer> nodes(LocalCluster cluster, List<Integer> named) {
            if (named == null || named.isEmpty()) {
                return cluster.nodes().stream().map(LocalNode::id).toList();
            }
            int count = cluster.nodes().size();
            for (int id : named) {
                check(id >= 0 && id < count, "--node " + id + ": the cluster has nodes 0 to " + (count - 1));
            }
            return named.stream().distinct().sorted().toList();
        }

        /** Says something about nodes, such as {@code nodes 0, 2 stopped}. */
        final void say(List<Integer> ids, String what) {
            if (!ids.isEmpty()) {
                String listed = ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
                say("%s %s %s", ids.size() == 1 ? "node" : "nodes", listed, what);
            }
        }

        static String secondsSince(long beganNs) {
            return Figures.seconds(Duration.ofNanos(System.nanoTime() - beganNs));
        }
    }
}
