package org.tallystick.node.local;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.base.Spelling;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Durability;
import org.tallystick.node.Member;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.PropertyFile;
import org.tallystick.node.StoredThreading;
import org.tallystick.node.Threading;
import org.tallystick.node.storage.WholeFile;

/**
 * What the folder of a cluster says about it, in {@code cluster.properties}. Program, hosts, ports and durability
 * are those of the first start; threading, heap, flags and further settings may change, and hold for nodes that are started from then on.
 *
 * @param ownNode null if all nodes run on this machine; otherwise the one that does, or -1
 */
record ClusterFile(
        String program,
        int nodes,
        int basePort,
        Durability durability,
        Threading threading,
        String heap,
        List<String> jvmFlags,
        Map<String, String> settings,
        List<NodeHost> hosts,
        Integer ownNode) {

    /** Host of all nodes where none is named. */
    static final NodeHost LOOPBACK = new NodeHost("127.0.0.1", List.of(), List.of());

    static final String NODES_KEY = "nodes.key";

    private static final String NAME = "cluster.properties";
    private static final String SETTING_PREFIX = "set.";
    private static final String HOST_PREFIX = "host.";
    private static final String LAUNCHER_PREFIX = "launcher.";
    private static final String FLAGS_PREFIX = "jvmFlags.";
    private static final Pattern PORT_OFFSET = Pattern.compile("(.+:)\\+([5-8])");

    private static final List<String> KEYS = List.of(
            "program",
            "nodes",
            "basePort",
            "durability",
            "threading",
            StoredThreading.AUTO_KEY,
            "heap",
            LocalCluster.OWN_NODE,
            "jvmFlags");

    /** Settings that are the cluster's own matter. */
    private static final Set<NodeSettings.Key> OWN = Set.of(
            NodeSettings.Key.FOLDER,
            NodeSettings.Key.MEMBER_ID,
            NodeSettings.Key.MEMBERS,
            NodeSettings.Key.DURABILITY,
            NodeSettings.Key.THREADING);

    static boolean exists(Path folder) {
        return Files.exists(folder.resolve(NAME));
    }

    /** A cluster that has never been started. */
    static ClusterFile first(LocalClusterConfig config) {
        return first(config, nodes -> PortBlock.find(config.folder(), nodes));
    }

    static ClusterFile first(LocalClusterConfig config, IntUnaryOperator basePortForNodes) {
        int nodes = orElse(config.nodes(), LocalClusterConfig.DEFAULT_NODES);
        List<NodeHost> hosts = orElse(config.hosts(), List.of());
        if (!hosts.isEmpty() && hosts.size() != nodes) {
            throw new IllegalArgumentException(hosts.size() + " hosts are named for " + nodes + " nodes");
        }
        return new ClusterFile(
                orElse(config.program(), LocalClusterConfig.DEFAULT_PROGRAM),
                nodes,
                basePortForNodes.applyAsInt(nodes),
                orElse(config.durability(), LocalClusterConfig.DEFAULT_DURABILITY),
                orElse(config.threading(), LocalClusterConfig.DEFAULT_THREADING),
                orElse(config.heap(), LocalClusterConfig.NEW_CLUSTER_HEAP),
                orElse(config.jvmFlags(), List.of()),
                merged(Map.of(), config.settings()),
                hosts,
                null);
    }

    /** A new cluster that is run like this one, at other ports than these. */
    ClusterFile copyFor(Path folder, Set<Integer> takenPorts) {
        int port = PortBlock.find(folder, nodes, takenPorts);
        return new ClusterFile(program, nodes, port, durability, threading, heap, jvmFlags, settings, hosts, ownNode);
    }

    /** The same cluster with what a configuration may change; refuses to change what is fixed. */
    ClusterFile with(LocalClusterConfig config) {
        checkFixed("program", program, config.program());
        if (config.nodes() != null && config.nodes() != nodes) {
            throw new IllegalArgumentException(
                    "this cluster was first started with nodes " + nodes + ", or resized to that;" + " you asked for "
                            + config.nodes() + ". To change it, run 'tally cluster resize --nodes " + config.nodes()
                            + " --dir " + config.folder() + "'");
        }
        checkFixed("durability", durability, config.durability());
        checkFixed("hosts", hosts, config.hosts());
        return new ClusterFile(
                program,
                nodes,
                basePort,
                durability,
                orElse(config.threading(), threading),
                orElse(config.heap(), heap),
                orElse(config.jvmFlags(), jvmFlags),
                merged(settings, config.settings()),
                hosts,
                ownNode);
    }

    /** The same cluster with each node on a machine of its own. */
    ClusterFile spread(LocalCluster.Spread over) {
        return new ClusterFile(
                over.program(),
                over.hosts().size(),
                over.basePort(),
                durability,
                threading,
                heap,
                jvmFlags,
                settings,
                over.hosts().stream()
                        .map(name -> new NodeHost(name, List.of(), List.of()))
                        .toList(),
                over.ownNode());
    }

    ClusterFile withNodes(int count) {
        if (!hosts.isEmpty()) {
            throw new IllegalArgumentException("a cluster with a host for each node cannot be resized");
        }
        return new ClusterFile(
                program, count, basePort, durability, threading, heap, jvmFlags, settings, hosts, ownNode);
    }

    private static <T> void checkFixed(String name, T fixed, T wanted) {
        if (wanted != null && !wanted.equals(fixed)) {
            throw new IllegalArgumentException("this cluster was first started with " + name + " " + text(fixed)
                    + ", which cannot change; you asked for " + text(wanted) + ". Use a new folder for a new cluster");
        }
    }

    private static Map<String, String> merged(Map<String, String> before, Map<String, String> changes) {
        Map<String, String> all = new TreeMap<>(before);
        changes.forEach((key, value) -> {
            for (NodeSettings.Key own : OWN) {
                if (own.text.equals(key)) {
                    throw new IllegalArgumentException("setting '" + key + "' belongs to the cluster as a whole");
                }
            }
            if (value.isEmpty()) {
                all.remove(key);
            } else {
                all.put(key, value);
            }
        });
        return all;
    }

    List<Member> members() {
        List<Member> members = new ArrayList<>();
        for (int id = 0; id < nodes; id++) {
            members.add(new Member(host(id).name(), basePort + id * PortBlock.PORTS_PER_NODE));
        }
        return members;
    }

    private NodeHost host(int id) {
        return hosts.isEmpty() ? LOOPBACK : hosts.get(id);
    }

    /** The command that runs a node. */
    List<String> command(LocalNode node) {
        return NodeCommandLine.of(host(node.id()), program, heap, jvmFlags, node.settings());
    }

    /** The settings of one node. */
    Properties node(int id, Path dataFolder) {
        Properties node = new Properties();
        node.setProperty(NodeSettings.Key.FOLDER.text, dataFolder.toString());
        node.setProperty(NodeSettings.Key.MEMBER_ID.text, Integer.toString(id));
        List<String> members = members().stream().map(Member::toString).toList();
        node.setProperty(NodeSettings.Key.MEMBERS.text, String.join(",", members));
        node.setProperty(NodeSettings.Key.DURABILITY.text, text(durability));
        node.setProperty(NodeSettings.Key.THREADING.text, text(threading));
        settings.forEach(node::setProperty);
        // All nodes share the settings, and each needs a port of its own.
        Matcher offset = PORT_OFFSET.matcher(node.getProperty(NodeSettings.Key.METRICS.text, ""));
        if (offset.matches()) {
            int port = members().get(id).basePort() + Integer.parseInt(offset.group(2));
            node.setProperty(NodeSettings.Key.METRICS.text, offset.group(1) + port);
        }
        return node;
    }

    /** Names the keys of the cluster's folder in the settings of a node, and makes those that are missing. */
    void addKeys(Path folder, Properties node) {
        if (ownNode != null) {
            // All machines must have the same keys, and a node's need not hold the operator's.
            node.putIfAbsent(
                    NodeSettings.Key.NODE_KEY.text, folder.resolve(NODES_KEY).toString());
            return;
        }
        String development = SigningKey.readOrCreate(folder.resolve(LocalCluster.DEVELOPMENT_KEY))
                .publicKey()
                .hex();
        node.merge(NodeSettings.Key.BOOTSTRAP_KEY.text, development, (named, own) -> named + "," + own);
        Path nodeKey = folder.resolve(NODES_KEY);
        SigningKey.readOrCreate(nodeKey);
        node.putIfAbsent(NodeSettings.Key.NODE_KEY.text, nodeKey.toString());
    }

    /** @throws LocalClusterException where there is none, or it cannot be read */
    static ClusterFile read(Path folder) {
        Path file = folder.resolve(NAME);
        try {
            Properties from = PropertyFile.read(file).toProperties();
            StoredThreading.decode(from);
            Map<String, String> settings = new TreeMap<>();
            for (String name : from.stringPropertyNames()) {
                if (name.startsWith(SETTING_PREFIX)) {
                    settings.put(name.substring(SETTING_PREFIX.length()), from.getProperty(name));
                } else if (KEYS.contains(name)) {
                    PropertyFile.checkPlain(NAME, name, from.getProperty(name));
                }
            }
            int nodes = Integer.parseInt(required(from, "nodes"));
            List<NodeHost> hosts = new ArrayList<>();
            for (int id = 0; id < nodes && from.containsKey(HOST_PREFIX + id); id++) {
                hosts.add(new NodeHost(
                        from.getProperty(HOST_PREFIX + id),
                        words(from, LAUNCHER_PREFIX + id),
                        words(from, FLAGS_PREFIX + id)));
            }
            return new ClusterFile(
                    from.getProperty("program", LocalClusterConfig.DEFAULT_PROGRAM),
                    nodes,
                    Integer.parseInt(required(from, "basePort")),
                    Durability.valueOf(required(from, "durability").toUpperCase(Locale.ROOT)),
                    Threading.valueOf(required(from, "threading").toUpperCase(Locale.ROOT)),
                    from.getProperty("heap", LocalClusterConfig.DEFAULT_HEAP),
                    words(from, "jvmFlags"),
                    settings,
                    hosts,
                    from.containsKey(LocalCluster.OWN_NODE)
                            ? Integer.valueOf(from.getProperty(LocalCluster.OWN_NODE))
                            : null);
        } catch (IOException | RuntimeException e) {
            throw new LocalClusterException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    static List<String> warnings(Path folder) {
        return PropertyFile.warnings(
                folder.resolve(NAME),
                key -> KEYS.contains(key)
                        || Stream.of(SETTING_PREFIX, HOST_PREFIX, LAUNCHER_PREFIX, FLAGS_PREFIX)
                                .anyMatch(key::startsWith),
                Stream.concat(
                                KEYS.stream(),
                                Stream.of(NodeSettings.Key.values()).map(key -> SETTING_PREFIX + key.text))
                        .toList());
    }

    private static String required(Properties from, String name) {
        if (!from.containsKey(name)) {
            throw new IllegalArgumentException(name + " is missing"
                    + Spelling.nearest(name, from.stringPropertyNames())
                            .map(near -> " (is it " + near + "?)")
                            .orElse(""));
        }
        return from.getProperty(name);
    }

    private static List<String> words(Properties from, String name) {
        String words = from.getProperty(name, "");
        return words.isEmpty() ? List.of() : List.of(words.split(" "));
    }

    /** Writes it whole or not at all. */
    void write(Path folder) {
        Properties to = new Properties();
        if (!program.equals(LocalClusterConfig.DEFAULT_PROGRAM)) {
            to.setProperty("program", program);
        }
        to.setProperty("nodes", Integer.toString(nodes));
        to.setProperty("basePort", Integer.toString(basePort));
        to.setProperty("durability", text(durability));
        to.setProperty("threading", text(threading));
        to.setProperty("heap", heap);
        if (ownNode != null) {
            to.setProperty(LocalCluster.OWN_NODE, ownNode.toString());
        }
        to.setProperty("jvmFlags", String.join(" ", jvmFlags));
        settings.forEach((key, value) -> to.setProperty(SETTING_PREFIX + key, value));
        for (int id = 0; id < hosts.size(); id++) {
            to.setProperty(HOST_PREFIX + id, hosts.get(id).name());
            to.setProperty(LAUNCHER_PREFIX + id, String.join(" ", hosts.get(id).launcher()));
            to.setProperty(FLAGS_PREFIX + id, String.join(" ", hosts.get(id).jvmFlags()));
        }
        store(to, folder.resolve(NAME), "A cluster on this machine; change nodes only with tally cluster resize");
    }

    static void store(Properties properties, Path file, String comment) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            properties.store(text, comment);
            WholeFile.writeForced(file, text.toString(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Object value) {
        return value instanceof String text ? text : value.toString().toLowerCase(Locale.ROOT);
    }

    private static <T> T orElse(T value, T otherwise) {
        return value == null ? otherwise : value;
    }
}
