package org.tallystick.node.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.node.storage.WholeFile;

/**
 * Makes the folder of shards on this machine: the shard file, and a cluster's folder {@code shard-N} for each. All have the
 * same keys, and a shard that is added later is run like the first.
 */
public final class LocalShards {
    /** The most shards in one folder. */
    public static final int MOST = 100;

    private LocalShards() {}

    /**
     * Makes the shards that are missing, and checks that a configuration fits those that are there; starts nothing.
     *
     * @param folder of all shards
     * @param count  of the shards, which have the numbers from 0 on
     * @param config how the cluster in a folder is to be run
     * @return the clusters, by their numbers
     * @throws IllegalArgumentException where the folder has a single cluster or more shards, or as {@link LocalCluster#prepare}
     */
    public static List<LocalCluster> prepare(Path folder, int count, Function<Path, LocalClusterConfig> config) {
        if (count < 1 || count > MOST) {
            throw new IllegalArgumentException("a folder has 1 to " + MOST + " shards, not " + count);
        }
        if (ClusterFile.exists(folder)) {
            throw new IllegalArgumentException(
                    folder + " has a single cluster, which stays. Use a new folder for an exchange of shards");
        }
        // A configuration checks itself, before anything is written.
        config.apply(folderOf(folder, 0));
        LocalCluster.claim(folder);
        return LocalCluster.locking(folder, LocalCluster.TIMEOUT, () -> prepareLocked(folder, count, config));
    }

    /**
     * {@return the first of some consecutive loopback ports that are free now} It searches where a new cluster would.
     *
     * @param folder decides where the search begins
     * @param count  of the ports, a multiple of ten
     * @throws LocalClusterException if there are none
     */
    public static int freePorts(Path folder, int count) {
        return PortBlock.find(folder, count / PortBlock.PORTS_PER_NODE);
    }

    /**
     * {@return the first port for a cluster that had these ports before} It is another one if they are taken.
     *
     * @param folder of the cluster
     * @param nodes  of the cluster
     * @param wanted its former first port; 0 for any
     * @param taken  first ports of other clusters, which may not run now
     */
    public static int portsFor(Path folder, int nodes, int wanted, Set<Integer> taken) {
        return wanted > 0 && !taken.contains(wanted) && PortBlock.isFree(wanted, nodes * PortBlock.PORTS_PER_NODE)
                ? wanted
                : PortBlock.find(folder, nodes, taken);
    }

    /**
     * {@return the keys without effect in the settings files of a folder, for people} Ask before a start, which rewrites the files.
     *
     * @param folder of one cluster or of shards; it need not exist
     */
    public static List<String> warnings(Path folder) {
        return Stream.concat(Stream.of(folder), IntStream.range(0, MOST).mapToObj(number -> folderOf(folder, number)))
                .filter(Files::isDirectory)
                .flatMap(each -> Stream.concat(ClusterFile.warnings(each).stream(), LocalFeed.warnings(each).stream()))
                .toList();
    }

    private static List<LocalCluster> prepareLocked(Path folder, int count, Function<Path, LocalClusterConfig> config)
            throws IOException {
        Path file = folder.resolve(LocalCluster.SHARD_FILE);
        String text = Files.exists(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1)
                : "# The shards of this exchange; see docs/operating/shards.md\n";
        List<String> lines =
                text.lines().map(each -> each.replaceAll("\\s", "")).toList();
        int known = 0;
        Set<Integer> ports = new HashSet<>();
        while (lines.contains(line(known))) {
            ports.add(ClusterFile.read(folderOf(folder, known++)).basePort());
        }
        if (known
                != lines.stream()
                        .filter(each -> each.matches("shard\\.\\d+\\.(cluster|members).*"))
                        .count()) {
            throw new IllegalArgumentException(file + " was written or changed by hand, so no shard can be added to it."
                    + " Without --shards, the clusters that it names are started");
        }
        if (count < known) {
            throw new IllegalArgumentException(
                    folder + " has " + known + " shards, which cannot be removed; you asked for " + count
                            + ". Use a new folder for a new exchange");
        }
        List<LocalCluster> clusters = new ArrayList<>();
        StringBuilder all = new StringBuilder(text.stripTrailing()).append('\n');
        for (int number = 0; number < count; number++) {
            Path own = folderOf(folder, number);
            if (number > 0 && !(ClusterFile.exists(own) && Files.exists(own.resolve(ClusterFile.NODES_KEY)))) {
                OwnerOnly.createDirectory(own);
                copyKey(folderOf(folder, 0), own, LocalCluster.DEVELOPMENT_KEY);
                copyKey(folderOf(folder, 0), own, ClusterFile.NODES_KEY);
            }
            if (number > 0 && !ClusterFile.exists(own)) {
                ClusterFile.read(folderOf(folder, 0)).copyFor(own, ports).write(own);
            }
            clusters.add(LocalCluster.prepare(config.apply(own)));
            ports.add(ClusterFile.read(own).basePort());
            all.append(number < known ? "" : line(number) + '\n');
        }
        if (count > known) {
            copyKey(folderOf(folder, 0), folder, LocalCluster.DEVELOPMENT_KEY);
            WholeFile.writeForced(file, all.toString());
        }
        return clusters;
    }

    /** A machine of a spread cluster has only the keys that it needs. */
    private static void copyKey(Path from, Path to, String name) throws IOException {
        if (Files.notExists(from.resolve(name)) && ClusterFile.read(from).ownNode() != null) {
            return;
        }
        Files.copy(
                from.resolve(name),
                to.resolve(name),
                StandardCopyOption.COPY_ATTRIBUTES,
                StandardCopyOption.REPLACE_EXISTING);
        AtomicFile.force(to.resolve(name));
    }

    private static Path folderOf(Path folder, int number) {
        return folder.resolve("shard-" + number);
    }

    private static String line(int number) {
        return "shard." + number + ".cluster=shard-" + number;
    }
}
