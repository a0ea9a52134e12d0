package org.tallystick.node.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.FileLocks;
import org.tallystick.base.JvmFlags;
import org.tallystick.base.OwnerOnly;
import org.tallystick.base.SourceAddress;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.Durability;
import org.tallystick.node.EarlierRun;
import org.tallystick.node.Member;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.node.status.StatusReader;
import org.tallystick.node.storage.Reseed;

/**
 * A cluster whose nodes are processes of this machine, described by a folder: {@code cluster.properties}, and of each
 * node its data, its settings and its log. The nodes outlive whoever starts them; any process that knows the folder can
 * watch and stop them. Methods may be called from several processes at once, and from any thread.
 */
public final class LocalCluster implements AutoCloseable {
    /** Time in which a cluster starts even on a busy machine. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Name of the file, in the cluster's folder, of the key that administers it. */
    public static final String DEVELOPMENT_KEY = "development.key";

    /** Name of the file that a folder has in place of a cluster, if it holds the clusters of shards. */
    public static final String SHARD_FILE = "shards.properties";

    /** The key of {@code cluster.properties} that only a {@linkplain Spread spread} cluster has. */
    public static final String OWN_NODE = "ownNode";

    /** A dead machine costs each look at a spread cluster this long. */
    private static final Duration LOOK_TIMEOUT = Duration.ofSeconds(2);

    private final Path folder;
    private final List<LocalNode> nodes;

    /** Null unless the cluster is spread. */
    private final Integer ownNode;

    private final List<NodeProcess> processes;
    private final ClusterWatch watch;
    private final LocalFeed feed;

    /**
     * The machines of a cluster whose nodes each have their own. Every machine has a directory of the cluster, in which only its
     * own node is started and stopped. The other nodes are seen over the network.
     *
     * @param hosts    one for each node
     * @param ownNode  the node of this machine, or -1
     * @param basePort first port of node 0
     * @param program  main class of a node
     */
    @InternalApi
    public record Spread(List<String> hosts, int ownNode, int basePort, String program) {
        /** {@return the nodes' addresses} */
        public List<Member> members() {
            return IntStream.range(0, hosts.size())
                    .mapToObj(id -> new Member(hosts.get(id), basePort + id * PortBlock.PORTS_PER_NODE))
                    .toList();
        }
    }

    private LocalCluster(Path folder, ClusterFile file) {
        List<Member> members = file.members();
        this.ownNode = file.ownNode();
        if (ownNode != null && ownNode >= 0 && ownNode < members.size()) {
            SourceAddress.use(members.get(ownNode).host());
        }
        this.folder = folder;
        this.nodes = IntStream.range(0, members.size())
                .mapToObj(id -> LocalNode.in(folder, id, members.get(id)))
                .toList();
        this.processes = nodes.stream().map(NodeProcess::new).toList();
        this.watch = new ClusterWatch(nodes, processes, ownNode, () -> remote(key().orElse(null)));
        this.feed = new LocalFeed(folder, members.get(0), this::isAnyRunning);
    }

    /**
     * Starts a cluster, or what of it does not run, and waits until every node takes part.
     *
     * @param config how it is run
     * @return the cluster
     * @throws IllegalArgumentException where the configuration contradicts itself, or the folder's cluster
     * @throws LocalClusterException    where it does not start; nodes that this call started are stopped
     */
    public static LocalCluster start(LocalClusterConfig config) {
        LocalCluster cluster = prepare(config);
        List<Integer> started = cluster.startMissing();
        try {
            cluster.awaitReady(TIMEOUT);
        } catch (LocalClusterException e) {
            cluster.kill(started);
            throw e;
        }
        return cluster;
    }

    /**
     * Makes the folder of a cluster, or checks that a configuration fits the one that is there; starts nothing.
     *
     * @param config how the cluster is to be run
     * @return the cluster
     * @throws IllegalArgumentException where the configuration contradicts itself, or the folder's cluster
     * @throws IllegalStateException    where Java was started without the {@linkplain JvmFlags flags} that are needed
     */
    public static LocalCluster prepare(LocalClusterConfig config) {
        JvmFlags.checkClient();
        Path folder = config.folder();
        checkNotSharded(folder);
        claim(folder);
        return locking(folder, TIMEOUT, () -> {
            ClusterFile file =
                    ClusterFile.exists(folder) ? ClusterFile.read(folder).with(config) : ClusterFile.first(config);
            LocalCluster cluster = new LocalCluster(folder, file);
            if (!cluster.nodesHere().isEmpty()) {
                cluster.nodes.forEach(node -> cluster.writeSettings(file, node));
            }
            file.write(folder);
            return cluster;
        });
    }

    /**
     * Chooses the ports of a new cluster, before {@link #prepare} would search for free ones. An existing cluster keeps its own.
     *
     * @param config   how the cluster is to be run
     * @param basePort first port of node 0; each node reserves ten
     * @throws IOException if the folder cannot be created
     */
    public static void placeAt(LocalClusterConfig config, int basePort) throws IOException {
        checkNotSharded(config.folder());
        locking(OwnerOnly.claimDirectory(config.folder()), TIMEOUT, () -> {
            if (!ClusterFile.exists(config.folder())) {
                ClusterFile.first(config, nodes -> basePort).write(config.folder());
            }
            return null;
        });
    }

    /**
     * Notes the machines of a cluster whose directory exists. It starts nothing.
     *
     * @param folder of the cluster
     * @param over   its machines from now on
     */
    @InternalApi
    public static void spread(Path folder, Spread over) {
        locking(folder, TIMEOUT, () -> {
            ClusterFile.read(folder).spread(over).write(folder);
            return null;
        });
    }

    /**
     * Finds a cluster that was started before, whether it runs or not.
     *
     * @param folder of the cluster
     * @return the cluster
     * @throws LocalClusterException where there is none
     * @throws IllegalStateException where Java was started without the {@linkplain JvmFlags flags} that are needed
     */
    public static LocalCluster open(Path folder) {
        JvmFlags.checkClient();
        Path absolute = folder.toAbsolutePath().normalize();
        if (!ClusterFile.exists(absolute)) {
            checkNotSharded(folder);
            throw new LocalClusterException(folder + ": no cluster was started here");
        }
        return new LocalCluster(absolute, ClusterFile.read(absolute));
    }

    private static void checkNotSharded(Path folder) {
        if (Files.exists(folder.resolve(SHARD_FILE)) && !ClusterFile.exists(folder)) {
            throw new IllegalStateException(
                    folder + " holds shards, and this needs one cluster: name its folder, such as "
                            + folder.resolve("shard-0"));
        }
    }

    /** The settings are checked as the node will check them, before any process starts. */
    void writeSettings(ClusterFile file, LocalNode node) {
        Properties properties = file.node(node.id(), node.folder());
        file.addKeys(folder, properties);
        try (AtomicFile next = AtomicFile.of(node.settings(), AtomicFile.DRAFT)) {
            ClusterFile.store(properties, next.draft(), "Written at every start, from cluster.properties");
            NodeSettings.read(next.draft(), Map.of(), new Properties());
            next.commit();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Folder of the cluster. */
    public Path folder() {
        return folder;
    }

    /** Its nodes, in the order of their ids. */
    public List<LocalNode> nodes() {
        return nodes;
    }

    /** {@return whether the nodes have machines of their own} */
    @InternalApi
    public boolean isSpread() {
        return ownNode != null;
    }

    /** {@return the nodes that run on this machine} */
    @InternalApi
    public List<LocalNode> nodesHere() {
        return nodes.stream().filter(node -> isHere(node.id())).toList();
    }

    private boolean isHere(int id) {
        return ownNode == null || ownNode == id;
    }

    /** {@return the nodes' key, else the development key, if the directory has one} */
    @InternalApi
    public Optional<SigningKey> key() {
        return Stream.of(ClusterFile.NODES_KEY, DEVELOPMENT_KEY)
                .map(folder::resolve)
                .filter(Files::isReadable)
                .findFirst()
                .map(SigningKey::read);
    }

    private RemoteCluster remote(SigningKey key) {
        return new RemoteCluster(members(), key, LOOK_TIMEOUT);
    }

    /**
     * {@return what this machine sees of a node's process, without asking another}
     *
     * @param id number of the node
     */
    @InternalApi
    public NodeStatus glanceAt(int id) {
        return watch.glanceAt(checked(id));
    }

    /** Addresses of the nodes, in the order of their ids. */
    public List<Member> members() {
        return nodes.stream().map(LocalNode::member).toList();
    }

    /** What an acknowledged command survives here. */
    public Durability durability() {
        return ClusterFile.read(folder).durability();
    }

    /** Whether all nodes refuse clients without a key. Only one that an earlier release has started may not. */
    public boolean areKeysRequired() {
        return nodes.stream()
                .filter(node -> processes.get(node.id()).isRunning())
                .map(node -> SettingsNote.read(node.folder()).get(SettingsNote.REQUIRE_KEYS))
                .noneMatch("false"::equals);
    }

    /** The keys and the access rule in the nodes' settings, as they were last written. */
    public AccessConfig access() {
        return NodeSettings.read(nodes.get(0).settings(), Map.of(), new Properties())
                .access();
    }

    /** Its feed process, which no method of this class starts. */
    public LocalFeed feed() {
        return feed;
    }

    /** Whether the process of any node exists. */
    public boolean isAnyRunning() {
        return processes.stream().anyMatch(NodeProcess::isRunning);
    }

    /** Where clients send their commands, as Aeron writes it: {@code 0=host:port,1=host:port}. */
    public String ingressEndpoints() {
        return Member.ingressEndpoints(nodes.stream().map(LocalNode::member).toList());
    }

    /**
     * Starts the nodes that do not run, and waits for nothing.
     *
     * @return those that it started
     * @throws LocalClusterException where another process keeps starting or stopping nodes
     */
    public List<Integer> startMissing() {
        return start(nodes.stream().map(LocalNode::id).toList());
    }

    /**
     * Starts those of some nodes that do not run, and waits for nothing.
     *
     * @param ids of the nodes
     * @return those that it started
     * @throws LocalClusterException where another process keeps starting or stopping nodes
     */
    public List<Integer> start(List<Integer> ids) {
        return start(ids, Map.of());
    }

    /** The same with environment variables that override the cluster's settings for this start. */
    List<Integer> start(List<Integer> ids, Map<String, String> overrides) {
        return locking(folder, TIMEOUT, () -> {
            ClusterFile file = ClusterFile.read(folder);
            checkNotLost();
            claim(folder);
            List<Integer> started = new ArrayList<>();
            for (int id : ids) {
                NodeProcess process = processes.get(checked(id));
                if (isHere(id) && !process.isRunning()) {
                    process.clean();
                    writeSettings(file, nodes.get(id));
                    process.start(file.command(nodes.get(id)), environment(file, overrides));
                    started.add(id);
                }
            }
            return started;
        });
    }

    /**
     * Waits until there is a leader.
     *
     * @param timeout after which it is given up
     * @return number of the node that leads
     * @throws LocalClusterException where there is none in time
     */
    public int awaitLeader(Duration timeout) {
        return watch.awaitLeader(timeout);
    }

    /**
     * Waits until there is a leader and every node takes part.
     *
     * @param timeout after which it is given up
     * @throws LocalClusterException naming the nodes that do not, with the last lines of their logs
     */
    public void awaitReady(Duration timeout) {
        awaitReady(timeout, nodes.stream().map(LocalNode::id).toList());
    }

    /**
     * Waits until there is a leader and some nodes take part.
     *
     * @param timeout after which it is given up
     * @param ids     of the nodes
     * @throws LocalClusterException naming the nodes that do not, with the last lines of their logs
     */
    public void awaitReady(Duration timeout, Collection<Integer> ids) {
        watch.awaitReady(timeout, ids);
    }

    /** Whether its leader says that it is a restored shard, which holds its money until it is reconciled. */
    public boolean holdsMoney() {
        return watch.settledLeader().filter(StatusReader::holdsMoney).isPresent();
    }

    /** {@return whether a takeover has closed or retired it, as its leader says; open without one} */
    public SiteState siteState() {
        return watch.settledLeader()
                .map(leader -> leader.isFenced() ? SiteState.RETIRED : leader.siteState())
                .orElse(SiteState.OPEN);
    }

    /** Number of the node that leads, empty where there is none now. */
    public Optional<Integer> leader() {
        return watch.glance().leader().map(NodeStatus::id);
    }

    /** What can be seen of the cluster now. */
    public ClusterStatus status() {
        return watch.status();
    }

    /** The status without the sizes of the folders, which another process has to find out: for those who look often. */
    public ClusterStatus glance() {
        return watch.glance();
    }

    /**
     * Kills the process of a node ({@code kill -9}) and removes its shared memory. Where it does not run, nothing is
     * done.
     *
     * @param id number of the node
     */
    public void kill(int id) {
        kill(List.of(id));
    }

    /**
     * Kills the processes of some nodes at the same moment.
     *
     * @param ids of the nodes
     */
    public void kill(List<Integer> ids) {
        List<NodeProcess> chosen =
                ids.stream().map(id -> processes.get(checked(id))).toList();
        chosen.forEach(NodeProcess::kill);
        watch.awaitEnd(ids, TIMEOUT);
        chosen.forEach(NodeProcess::removeSharedMemory);
    }

    /**
     * Tells a node to stop, and waits until it has.
     *
     * @param id number of the node
     * @throws LocalClusterException where it does not within {@link #TIMEOUT}
     */
    public void stop(int id) {
        stop(List.of(checked(id)), TIMEOUT);
    }

    /**
     * Tells nodes to stop, all at once, waits until they have, and removes what those that were killed left in shared
     * memory.
     *
     * @param ids     of the nodes
     * @param timeout after which waiting is given up
     * @return those that ran
     * @throws LocalClusterException naming the nodes that still run
     */
    public List<Integer> stop(List<Integer> ids, Duration timeout) {
        return locking(folder, TIMEOUT, () -> {
            List<Integer> running = ids.stream()
                    .filter(id -> processes.get(checked(id)).isRunning())
                    .toList();
            running.forEach(id -> processes.get(id).terminate());
            try {
                watch.awaitEnd(running, timeout);
            } finally {
                ids.stream()
                        .filter(this::isHere)
                        .forEach(id -> processes.get(id).clean());
            }
            return running;
        });
    }

    /**
     * Stops a node where it runs, and starts it again; {@link #awaitReady(Duration, Collection)} tells when it takes
     * part.
     *
     * @param id number of the node
     */
    public void restart(int id) {
        stop(id);
        start(List.of(id));
    }

    /**
     * Holds the process of a node (SIGSTOP): it keeps its ports and does nothing.
     *
     * @param id number of the node
     * @throws LocalClusterException where it does not run
     */
    public void pause(int id) {
        NodeProcess process = processes.get(checked(id));
        process.signal("STOP");
        // All its threads stop a moment after the signal.
        Waiting.until(TIMEOUT, () -> process.isPaused() || !process.isRunning());
    }

    /**
     * Lets the process of a node go on.
     *
     * @param id number of the node
     * @throws LocalClusterException where it does not run
     */
    public void resume(int id) {
        NodeProcess process = processes.get(checked(id));
        process.signal("CONT");
        Waiting.until(TIMEOUT, () -> !process.isPaused());
    }

    /**
     * Asks the leader for a snapshot, and waits until every node that runs has taken it.
     *
     * @param timeout after which waiting is given up
     * @return where it was taken
     * @throws LocalClusterException where there is no leader, it works on something else, or a node does not take it
     */
    public SnapshotTaken snapshot(Duration timeout) {
        return isSpread() ? remote(key().orElse(null)).snapshot(timeout) : watch.snapshot(timeout);
    }

    /**
     * The last lines of a node's log.
     *
     * @param id    number of the node
     * @param lines how many at most
     * @return the lines, oldest first; none where the node has never been started
     */
    public List<String> lastLines(int id, int lines) {
        return ClusterWatch.lastLines(nodes.get(checked(id)).log(), lines);
    }

    /** Stops the feed process and every node; those that do not stop in time are killed. The folder stays. */
    @Override
    public void close() {
        List<Integer> all = nodes.stream().map(LocalNode::id).toList();
        try {
            feed.stop();
            stop(all, TIMEOUT);
        } catch (LocalClusterException e) {
            kill(all);
            throw e;
        }
    }

    /** Only the warm-up is inherited from the caller, unless the cluster sets it: a test suite turns it off once. */
    private Map<String, String> environment(ClusterFile file, Map<String, String> overrides) {
        Map<String, String> variables = new HashMap<>();
        NodeSettings.Key key = NodeSettings.Key.WARM_UP;
        if (!file.settings().containsKey(key.text)) {
            variables.computeIfAbsent(key.variable(), System::getenv);
        }
        variables.putAll(overrides);
        return variables;
    }

    /** Refuses before a start creates the nodes' folders, which a disk that is mounted later would hide. */
    private void checkNotLost() {
        if (!isSpread() && nodes.stream().allMatch(node -> Reseed.isEmpty(node.folder()))) {
            String loss = new EarlierRun(null, nodes.get(0).folder()).loss();
            if (loss != null) {
                throw new LocalClusterException(loss);
            }
        }
    }

    static void claim(Path folder) {
        try {
            OwnerOnly.claimDirectory(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int checked(int id) {
        if (id < 0 || id >= nodes.size()) {
            throw new IllegalArgumentException(
                    "there is no node " + id + ", the cluster has 0 to " + (nodes.size() - 1));
        }
        return id;
    }

    /** Does something while the lock is held; throws where another keeps it for longer than the timeout. */
    static <T> T locking(Path folder, Duration timeout, Job<T> action) {
        Path file = folder.resolve("lock");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!Waiting.until(timeout, () -> FileLocks.tryLock(channel))) {
                throw new LocalClusterException(folder + ": another process has been starting or stopping nodes here"
                        + " for " + timeout.toSeconds() + " s; it holds " + file);
            }
            return action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What is done while a lock is held. */
    @InternalApi
    @FunctionalInterface
    public interface Job<T> {
        /** {@return its result} */
        T run() throws IOException;
    }
}
