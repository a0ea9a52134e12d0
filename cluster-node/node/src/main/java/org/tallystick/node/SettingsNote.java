package org.tallystick.node;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.tallystick.base.AtomicFile;
import org.tallystick.node.access.Gate;

/** Writes the files that backups and restores need from a node's process: the settings, and the cluster's id. */
public final class SettingsNote {
    /** The file with the cluster's id. It lies in a local cluster's directory, to outlive the nodes' data. */
    public static final String CLUSTER_ID = "cluster.id";

    /** The entry that says whether the node required keys. Those of releases up to 0.5.0 may not have. */
    public static final String REQUIRE_KEYS = "requireKeys";

    private static final String NAME = "settings.txt";

    /** Settings that belong to one member, to one start, or to sites that a restored cluster may not have. */
    private static final Set<NodeSettings.Key> LEFT_OUT = Set.of(
            NodeSettings.Key.FOLDER,
            NodeSettings.Key.MEMBER_ID,
            NodeSettings.Key.SITE,
            NodeSettings.Key.PRIVATE_NETWORK,
            NodeSettings.Key.PREFERRED_SITE,
            NodeSettings.Key.NODE_KEY,
            NodeSettings.Key.LOG,
            NodeSettings.Key.ACCEPT_LOSS,
            NodeSettings.Key.CPUS,
            NodeSettings.Key.METRICS);

    private final Path folder;
    private final Map<String, String> values = new TreeMap<>();
    private boolean isClusterNoted;

    SettingsNote(NodeSettings settings, NodeConfig config) {
        folder = config.folder().toAbsolutePath();
        settings.stated().forEach((key, value) -> {
            if (!LEFT_OUT.contains(key) && !value.isEmpty()) {
                values.put(key.text, value.replaceAll("\\s", ""));
            }
        });
    }

    /** The settings of the last start in a node's folder; empty if an earlier release or an embedded node ran there. */
    public static Map<String, String> read(Path folder) {
        try {
            return parse(Files.readAllBytes(folder.resolve(NAME)));
        } catch (IOException | IllegalArgumentException e) {
            return Map.of();
        }
    }

    /** Parses the bytes of a properties file. */
    public static SortedMap<String, String> parse(byte[] bytes) throws IOException {
        Properties properties = new Properties();
        properties.load(new ByteArrayInputStream(bytes));
        SortedMap<String, String> all = new TreeMap<>();
        properties.stringPropertyNames().forEach(name -> all.put(name, properties.getProperty(name)));
        return all;
    }

    /** Encodes a properties file, sorted and without a date, so that equal settings give equal bytes. */
    public static byte[] bytes(Map<String, String> settings) throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        properties.store(text, null);
        return text.toString(StandardCharsets.ISO_8859_1)
                .lines()
                .skip(1)
                .sorted()
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    public static void writeClusterId(Path cluster, long clusterId) throws IOException {
        AtomicFile.ownerOnly(cluster.resolve(CLUSTER_ID)).forced().write(clusterId + "\n");
    }

    /** Returns the id stored in a local cluster's directory, or 0 if there is no valid one. */
    public static long readClusterId(Path cluster) throws IOException {
        try {
            return Long.parseLong(Files.readString(cluster.resolve(CLUSTER_ID), StandardCharsets.ISO_8859_1)
                    .strip());
        } catch (NoSuchFileException | NumberFormatException e) {
            return 0;
        }
    }

    static boolean isInLocalCluster(Path folder) {
        return Files.exists(folder.resolveSibling("cluster.properties"));
    }

    /** Writes the settings, with the folder locked. A stale file could weaken a restore, so failure stops the start. */
    void write(Gate gate) {
        values.put(REQUIRE_KEYS, Boolean.toString(gate.areKeysRequired()));
        try {
            if (!values.equals(read(folder))) {
                AtomicFile.of(folder.resolve(NAME), AtomicFile.DRAFT).forced().write(bytes(values));
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /** Writes a local cluster's id once the genesis is known. Polled on the node's thread. */
    void poll(Gate gate, Consumer<String> warn) {
        if (isClusterNoted || gate.genesis().clusterId() == 0) {
            return;
        }
        isClusterNoted = true;
        try {
            if (isInLocalCluster(folder)
                    && readClusterId(folder.getParent()) != gate.genesis().clusterId()) {
                writeClusterId(folder.getParent(), gate.genesis().clusterId());
            }
        } catch (IOException e) {
            warn.accept("cannot write " + folder.resolveSibling(CLUSTER_ID) + ": " + e.getMessage());
        }
    }
}
