package org.tallystick.node.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.FileLocks;
import org.tallystick.node.Member;
import org.tallystick.node.Membership;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.status.PeerView;
import org.tallystick.node.storage.MemberCount;
import org.tallystick.node.storage.Reseed;

/**
 * Changes the number of nodes of a local cluster. It takes the steps that an operator takes on separate machines, and the nodes
 * enforce their order. So it can be killed at any moment, and repeated.
 */
public final class ClusterResize {
    private static final String PLAN = "unfinished-resize.txt";

    private final Path folder;
    private final Duration timeout;
    private final Seeder seeder;
    private final Consumer<String> say;
    private LocalCluster cluster;

    /** Copies the record to a new node. */
    @FunctionalInterface
    public interface Seeder {
        /**
         * Fills a folder, and marks it as one that has not caught up.
         *
         * @param node    the new node
         * @param sources folders of the old nodes, which may be running
         * @throws IOException if the copy cannot be written
         */
        void seed(NodeConfig node, List<Path> sources) throws IOException;
    }

    private record Plan(int from, int to) {
        static Optional<Plan> read(Path folder) {
            Path file = folder.resolve(PLAN);
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            try {
                String text =
                        Files.readString(file, StandardCharsets.ISO_8859_1).strip();
                if (!text.matches("[135] to [135]")) {
                    throw new LocalClusterException(file + " is damaged: expected a line such as '1 to 3'");
                }
                return Optional.of(new Plan(text.charAt(0) - '0', text.charAt(text.length() - 1) - '0'));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void write(Path folder) throws IOException {
            AtomicFile.of(folder.resolve(PLAN), AtomicFile.DRAFT).forced().write(from + " to " + to + "\n");
        }
    }

    /**
     * Prepares a resize; nothing changes yet.
     *
     * @param cluster running or not
     * @param timeout for each wait; copying has none
     * @param seeder  fills the folders of new nodes
     * @param say     receives a line for each step
     */
    public ClusterResize(LocalCluster cluster, Duration timeout, Seeder seeder, Consumer<String> say) {
        this.cluster = cluster;
        this.folder = cluster.folder();
        this.timeout = timeout;
        this.seeder = seeder;
        this.say = say;
    }

    /**
     * {@return a message for the operator, if a resize has begun and not finished}
     *
     * @param folder of a cluster
     */
    public static Optional<String> unfinished(Path folder) {
        return Plan.read(folder)
                .map(plan -> "the resize from " + plan.from + " to " + plan.to + " nodes has not finished. Run 'tally"
                        + " cluster resize --nodes " + plan.to + " --dir " + folder + "'");
    }

    /**
     * Resizes the cluster, and waits until every node has the whole log. After a change, the feed process is stopped, because it
     * knows only the old nodes.
     *
     * @param nodes 1, 3 or 5
     * @return the running cluster; earlier instances still have the old nodes
     * @throws IllegalArgumentException for another number, or a cluster with named hosts
     * @throws LocalClusterException    if a step fails, or another resize is running
     * @throws IOException              if the folder cannot be written
     */
    public LocalCluster to(int nodes) throws IOException {
        LocalClusterConfig.builder(folder).nodes(nodes).build();
        try (FileChannel lock =
                FileChannel.open(folder.resolve("resize.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!FileLocks.tryLock(lock)) {
                throw new LocalClusterException(folder + ": another resize is running");
            }
            cluster = LocalCluster.open(folder);
            Plan open = Plan.read(folder).orElse(null);
            if (open != null && (open.to == nodes || !undo(open))) {
                say.accept("continuing the resize from " + open.from + " to " + open.to + " nodes");
                run(open);
            }
            if (size() == nodes) {
                startAndCatchUp();
            } else {
                run(begin(new Plan(size(), nodes)));
            }
            return cluster;
        }
    }

    private Plan begin(Plan plan) throws IOException {
        String sites = ClusterFile.read(folder).settings().getOrDefault(NodeSettings.Key.SITE.text, "");
        if (sites.contains(",") && sites.split(",").length < plan.to) {
            throw new LocalClusterException("site=" + sites + " has too few names for " + plan.to
                    + " nodes. Add the others with 'tally cluster start --set site=...'. Nothing was changed");
        }
        for (LocalNode node : nodes(plan.from, plan.to)) {
            if (!PortBlock.isFree(node.member().basePort(), Member.PORTS)) {
                throw new LocalClusterException("node " + node.id() + " needs the " + Member.PORTS + " ports from "
                        + node.member() + " on, and one is in use. Nothing was changed");
            }
            String[] files = node.folder().toFile().list();
            if (files == null ? Files.exists(node.folder()) : files.length > 0) {
                throw new LocalClusterException(
                        node.folder() + " is not an empty directory: move it away. Nothing was changed");
            }
        }
        startAndCatchUp();
        // What follows the last snapshot is replayed while the market waits.
        cluster.snapshot(timeout);
        plan.write(folder);
        return plan;
    }

    private void run(Plan plan) throws IOException {
        if (plan.to > plan.from) {
            grow(plan);
        } else {
            shrink(plan);
        }
        startAndCatchUp();
        cluster.feed().stop();
        Files.delete(folder.resolve(PLAN));
    }

    private void grow(Plan plan) throws IOException {
        try {
            startNewNodes(plan);
        } catch (IOException | RuntimeException e) {
            if (undo(plan)) {
                cluster.startMissing();
            }
            throw e;
        }
        long stoppedNs = System.nanoTime();
        cluster.stop(notNoting(plan.to, plan.from), timeout);
        reopenMarket(stoppedNs);
    }

    /** They copy and warm up while the old nodes trade. */
    private void startNewNodes(Plan plan) throws IOException {
        List<Path> sources = nodes(0, plan.from).stream().map(LocalNode::folder).toList();
        for (LocalNode node : nodes(plan.from, plan.to)) {
            boolean lacksLog = Reseed.isEmpty(node.folder()) || Reseed.hasStartedEmpty(node.folder());
            if (lacksLog && !new NodeProcess(node).isRunning()) {
                cluster.writeSettings(ClusterFile.read(folder).withNodes(plan.to), node);
                seeder.seed(node.config(), sources);
            }
        }
        setSize(plan.to);
        List<Integer> added = ids(plan.from, plan.to);
        cluster.start(added);
        NodeConfig first = cluster.nodes().get(0).config();
        await(
                added,
                "the new nodes have not started",
                () -> PeerView.around(first).stream()
                        .filter(peer -> peer.id() >= plan.from)
                        .allMatch(peer -> peer.state() == NodeStatus.State.WAITING || peer.isVoting()));
    }

    /** Takes back a growth on which no old node has acted yet. Returns whether it could. */
    private boolean undo(Plan plan) throws IOException {
        BooleanSupplier isUnused = () -> nodes(0, plan.from).stream()
                .allMatch(node -> MemberCount.read(node.folder())
                        .filter(count -> count.members() == plan.from)
                        .isPresent());
        if (plan.to < plan.from || !isUnused.getAsBoolean()) {
            return false;
        }
        cluster.stop(notNoting(plan.from, plan.from), timeout);
        cluster.kill(ids(plan.from, size()));
        if (!isUnused.getAsBoolean()) {
            return false;
        }
        setSize(plan.from);
        for (LocalNode node : nodes(plan.from, plan.to)) {
            new NodeProcess(node).clean();
            IoUtil.delete(node.folder().toFile(), true);
            Files.deleteIfExists(node.settings());
        }
        Files.delete(folder.resolve(PLAN));
        say.accept("the resize to " + plan.to + " nodes is undone");
        return true;
    }

    private void shrink(Plan plan) throws IOException {
        long stoppedNs = System.nanoTime();
        if (size() == plan.from) {
            List<Membership.LogEnd> receipts = retireMinority(plan);
            stoppedNs = System.nanoTime();
            cluster.stop(ids(0, plan.from), timeout);
            nodes(0, plan.to).forEach(node -> new Membership(node.config()).checkStays(plan.to, receipts));
            setSize(plan.to);
        }
        cluster.nodes().forEach(node -> MemberCount.of(plan.to).write(node.folder()));
        reopenMarket(stoppedNs);
        for (LocalNode node : nodes(plan.to, plan.from)) {
            if (Files.exists(node.folder())) {
                new Membership(node.config()).retire();
                Path aside = IntStream.iterate(1, number -> number + 1)
                        .mapToObj(number -> folder.resolve("retired-" + number + "-node-" + node.id()))
                        .filter(Files::notExists)
                        .findFirst()
                        .orElseThrow();
                Files.move(node.folder(), aside);
                say.accept("node " + node.id() + " is retired; you may delete its data in " + aside);
            }
            Files.deleteIfExists(node.settings());
        }
    }

    /** Leaves a bare majority, in which every node must record an order before it is acknowledged. */
    private List<Membership.LogEnd> retireMinority(Plan plan) {
        int left = plan.from - Membership.firstToRetire(plan.from, plan.to);
        cluster.start(ids(0, left));
        cluster.stop(ids(left, plan.from), timeout);
        List<Membership.LogEnd> receipts = nodes(left, plan.from).stream()
                .map(node -> new Membership(node.config()).retire())
                .toList();
        await(ids(0, left), "the remaining nodes have not caught up", () -> {
            ClusterStatus status = cluster.glance();
            return status.nodes().subList(0, left).stream()
                    .map(node -> new Membership.LogEnd(node.id(), node.term(), node.logPosition()))
                    .allMatch(end -> status.takesPart(end.memberId())
                            && receipts.stream().allMatch(end::covers));
        });
        return receipts;
    }

    private void reopenMarket(long stoppedNs) {
        cluster.start(ids(0, size()), Map.of(NodeSettings.Key.WARM_UP.variable(), "off"));
        await(ids(0, size()), "there is no leader", () -> cluster.leader().isPresent());
        say.accept("the market is open again, after "
                + Duration.ofNanos(System.nanoTime() - stoppedNs).toMillis() + " ms");
    }

    private void startAndCatchUp() {
        cluster.startMissing();
        cluster.awaitReady(timeout);
        long committed = cluster.glance().nodes().stream()
                .mapToLong(NodeStatus::commitPosition)
                .max()
                .orElseThrow();
        await(
                ids(0, size()),
                "not every node has the whole log",
                () -> cluster.glance().nodes().stream().allMatch(node -> node.logPosition() >= committed)
                        && cluster.nodes().stream().allMatch(node -> Reseed.mayBeSource(node.folder())));
    }

    /** Fails at once if one of the nodes ends. */
    private void await(List<Integer> ids, String failure, BooleanSupplier condition) {
        boolean isMet = Waiting.until(timeout, () -> {
            List<NodeStatus> seen = cluster.glance().nodes();
            cluster.awaitReady(
                    Duration.ZERO,
                    ids.stream().filter(id -> !seen.get(id).isRunning()).toList());
            return condition.getAsBoolean();
        });
        if (!isMet) {
            throw new LocalClusterException("after " + timeout.toSeconds() + " s " + failure
                    + ". See 'tally cluster logs', and repeat the resize");
        }
    }

    private void setSize(int nodes) {
        LocalCluster.locking(folder, LocalCluster.TIMEOUT, () -> {
            ClusterFile.read(folder).withNodes(nodes).write(folder);
            return null;
        });
        cluster = LocalCluster.prepare(LocalClusterConfig.builder(folder).build());
    }

    /** Those of the first nodes whose folders have not settled on a size. */
    private List<Integer> notNoting(int size, int first) {
        return nodes(0, first).stream()
                .filter(node -> !MemberCount.read(node.folder()).equals(Optional.of(MemberCount.of(size))))
                .map(LocalNode::id)
                .toList();
    }

    private int size() {
        return cluster.nodes().size();
    }

    /** Also those that the cluster does not have now. */
    private List<LocalNode> nodes(int from, int to) {
        List<Member> members = ClusterFile.read(folder).withNodes(to).members();
        return ids(from, to).stream()
                .map(id -> LocalNode.in(folder, id, members.get(id)))
                .toList();
    }

    private static List<Integer> ids(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
