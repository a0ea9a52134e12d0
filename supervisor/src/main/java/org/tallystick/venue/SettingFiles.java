package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.archive.backup.AttachmentSources;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.local.LocalCluster;

/**
 * Reads the files that say how a cluster is run, for its backup. None holds a private key or a password.
 *
 * @param cluster   its directory; null if that is not known
 * @param shardFile null to look beside that directory
 * @param isShard   whether the command line names it as a shard
 */
public record SettingFiles(Path cluster, Path shardFile, boolean isShard) implements AttachmentSources.Settings {
    public static final String CLUSTER = "cluster.properties";

    /** The venue file as {@code up} last applied it. */
    public static final String VENUE_APPLIED = "venue.applied";

    /** Symbols that a venue has added once. An instrument that is delisted later must not come back. */
    public static final String VENUE_LISTED = "venue.listed";

    public static final String FEED = "feed.properties";
    public static final String GATEWAY = "gateway";

    /** Has the cluster's directory, and the public half of its development key. */
    public static final String PLACE = "place.properties";

    public static final String DIRECTORY = "directory";

    /** Exists if the cluster is one of several shards. */
    public static final String SHARD_MARK = "is-shard";

    /** The flag of a venue names its directory, and the venue sets it again. */
    private static final Pattern UNSAVED_FLAG =
            Pattern.compile("(?i)-D(tally\\.venue|[^\\s=]*(passw|secret|token)[^\\s=]*)=\\S* ?");

    /** The entry of the shard file beside a cluster's directory that names it. */
    public static Optional<ShardFile.Entry> entryOf(Path cluster) {
        Path folder = cluster.toAbsolutePath().normalize();
        return Optional.ofNullable(folder.getParent()).flatMap(ShardFile::in).stream()
                .flatMap(file -> file.entries().stream())
                .filter(entry -> folder.equals(entry.cluster()))
                .findFirst();
    }

    /** The directory of all shards, or else the cluster's own. */
    public static Path rootOf(Path cluster) {
        return entryOf(cluster).isPresent()
                ? cluster.toAbsolutePath().normalize().getParent()
                : cluster;
    }

    /** Empty if the file does not exist. */
    public static SortedMap<String, String> properties(Path file) throws IOException {
        return Files.exists(file) ? SettingsNote.parse(Files.readAllBytes(file)) : new TreeMap<>();
    }

    @Override
    public Map<String, byte[]> read() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        Path shards = shardFile;
        if (cluster != null && Files.exists(cluster.resolve(CLUSTER))) {
            for (String name : List.of(CLUSTER, FEED)) {
                Map<String, String> values = properties(cluster.resolve(name));
                values.replaceAll((key, value) ->
                        UNSAVED_FLAG.matcher(value).replaceAll("").strip());
                if (!values.isEmpty()) {
                    files.put(name, SettingsNote.bytes(values));
                }
            }
            Path key = cluster.resolve(LocalCluster.DEVELOPMENT_KEY);
            files.put(
                    PLACE,
                    SettingsNote.bytes(Map.of(
                            DIRECTORY,
                            cluster.toRealPath().toString(),
                            NodeSettings.Key.BOOTSTRAP_KEY.text,
                            Files.isReadable(key) ? VerifyingKey.read(key).hex() : "")));
            Path root = rootOf(cluster);
            add(files, VenueFolder.FILE, root.resolve(VENUE_APPLIED));
            add(files, VENUE_LISTED, root.resolve(VENUE_LISTED));
            shards = shards == null ? root.resolve(ShardFile.NAME) : shards;
        }
        boolean hasFile = shards != null && add(files, ShardFile.NAME, shards);
        if (hasFile ? ShardFile.read(shards).entries().size() > 1 : isShard) {
            files.put(SHARD_MARK, new byte[0]);
        }
        return files;
    }

    private static boolean add(Map<String, byte[]> files, String name, Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            files.put(name, Files.readAllBytes(file));
        }
        return files.containsKey(name);
    }
}
