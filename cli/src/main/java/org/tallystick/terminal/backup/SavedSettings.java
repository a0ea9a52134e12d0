package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.archive.backup.Backup;
import org.tallystick.node.Member;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.StoredThreading;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.venue.SettingFiles;

/** How the cluster of a backup was run, in the keys of {@code cluster.properties}, and what would be weaker than that. */
public final class SavedSettings {
    public static final String SET = "set.";
    public static final String NODES = "nodes";
    public static final String BASE_PORT = "basePort";
    public static final String DURABILITY = "durability";
    public static final String THREADING = "threading";
    private static final String REQUIRE_KEYS = SET + SettingsNote.REQUIRE_KEYS;
    static final String BOOTSTRAP_KEY = SET + NodeSettings.Key.BOOTSTRAP_KEY.text;

    /** What the backup has, by name. */
    public final SortedMap<String, byte[]> files;

    final SortedMap<String, String> cluster;
    public final Set<String> bootstrapKeys = new TreeSet<>();

    /** As in the nodes' settings; empty if they are not known. */
    final String members;

    /** Null if the backup does not say. */
    final Boolean requiresKeys;

    /** Null if it is not known. */
    final Path directory;

    public SavedSettings(Backup backup) throws IOException {
        files = backup.attachments().settings();
        cluster = parse(SettingFiles.CLUSTER);
        StoredThreading.decode(cluster);
        // The restored cluster may have other members, at other sites.
        cluster.remove(SET + NodeSettings.Key.SITE.text);
        cluster.remove(SET + NodeSettings.Key.PREFERRED_SITE.text);
        if (cluster.remove(LocalCluster.OWN_NODE) != null) {
            // These belong to one host of a venue.
            cluster.keySet()
                    .removeIf(key -> key.matches("program|(host|launcher|jvmFlags)\\.\\d|set\\.(metrics|openNetwork)"));
        }
        Map<String, String> node = parse(Attachments.NODE_FILE);
        Map<String, String> place = parse(SettingFiles.PLACE);
        directory = place.isEmpty() ? null : Path.of(place.get(SettingFiles.DIRECTORY));
        bootstrapKeys.addAll(keysIn(cluster.get(BOOTSTRAP_KEY)));
        Stream.of(node, place)
                .forEach(each -> bootstrapKeys.addAll(keysIn(each.remove(NodeSettings.Key.BOOTSTRAP_KEY.text))));
        boolean isNodeNewer = cluster.isEmpty() || backup.attachments().isNodeFileNewer();
        // A changed setting takes effect at a restart, so the directory and the node may differ.
        String running = node.remove(SettingsNote.REQUIRE_KEYS);
        requiresKeys = running == null && isNodeNewer && !requiresKeys(cluster)
                ? null
                : Boolean.valueOf(Boolean.parseBoolean(running) || requiresKeys(cluster));
        members = Objects.toString(node.remove(NodeSettings.Key.MEMBERS.text), "");
        if (isNodeNewer) {
            node.remove(NodeSettings.Key.OPEN_NETWORK.text);
            node.remove(NodeSettings.Key.WARM_UP.text);
            node.forEach((key, value) ->
                    cluster.put(DURABILITY.equals(key) || THREADING.equals(key) ? key : SET + key, value));
            String count = Integer.toString(members.split(",").length);
            if (!members.isEmpty() && count.matches("[135]")) {
                cluster.put(NODES, count);
            }
        }
    }

    private static boolean requiresKeys(Map<String, String> cluster) {
        return cluster.containsKey(REQUIRE_KEYS)
                ? Boolean.parseBoolean(cluster.get(REQUIRE_KEYS).strip())
                : cluster.containsKey("host.0")
                        && AccessConfig.DEFAULT.areKeysRequired(
                                new Member(cluster.get("host.0"), Integer.parseInt(cluster.get(BASE_PORT))));
    }

    /** The public keys in a setting, which may be null. */
    static List<String> keysIn(String setting) {
        return Stream.of(Objects.toString(setting, "").toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .filter(key -> key.matches("[0-9a-f]{64}"))
                .toList();
    }

    private SortedMap<String, String> parse(String name) throws IOException {
        return SettingsNote.parse(files.getOrDefault(name, new byte[0]));
    }

    public boolean isShard() {
        return files.containsKey(SettingFiles.SHARD_MARK);
    }

    /** Whether the cluster's directory still exists somewhere else on this machine, so that a restore makes a copy. */
    public boolean existsBeside(Path target) throws IOException {
        return directory != null
                && Files.exists(directory.resolve(SettingFiles.CLUSTER))
                && !(Files.exists(target) && Files.isSameFile(directory, target));
    }

    /** A line for each setting with which a target would ask for less. */
    List<String> weakerIn(Map<String, String> target) {
        List<String> weaker = new ArrayList<>();
        if (requiresKeys != null && !isInMemory(cluster) && isInMemory(target)) {
            weaker.add("durability is memory, and was disk");
        }
        for (NodeSettings.Key rate : List.of(NodeSettings.Key.MAX_MESSAGE_RATE, NodeSettings.Key.SHARED_MESSAGE_RATE)) {
            long before =
                    Long.parseLong(cluster.getOrDefault(SET + rate.text, "0").strip());
            long now = Long.parseLong(target.getOrDefault(SET + rate.text, "0").strip());
            if (before > 0 && (now == 0 || now > before)) {
                weaker.add(rate.text + " is " + (now == 0 ? "not set" : now) + ", and was " + before);
            }
        }
        return weaker;
    }

    private static boolean isInMemory(Map<String, String> settings) {
        return "memory".equalsIgnoreCase(settings.get(DURABILITY));
    }
}
