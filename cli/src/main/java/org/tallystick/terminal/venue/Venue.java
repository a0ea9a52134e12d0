package org.tallystick.terminal.venue;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.Member;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.backup.SettingFiles;
import org.tallystick.terminal.console.VenueFolder;

/** The processes that a venue file asks for, with their ports, files and command lines. */
final class Venue {
    static final String CLUSTER_FILE = SettingFiles.CLUSTER;
    static final String SECRETS = "secrets.env";

    /** The venue file as {@code up} last applied it. */
    static final String APPLIED = SettingFiles.VENUE_APPLIED;

    /** In a cluster's directory once it has a record. */
    static final String BEGUN = "venue.begun";

    /** In a cluster's directory from a restore to a point before the end of its backup, until the next start. */
    static final String RESTORED_EARLIER = "venue.restored";

    private static final String KEY_STORE = "--tls-keystore";
    private static final String ALLOW_PLAIN = "--allow-plain";
    private static final String OPEN_NETWORK = "--open-network";
    private static final int PORTS_PER_NODE = 10;

    // Offsets from a node's first port.
    private static final int NODE_METRICS = 5;
    private static final int FEED_METRICS = 8;
    private static final int FEED = 9;

    final Path folder;
    final VenueFile file;
    final List<Part> parts = new ArrayList<>();

    /** The directory is absolute. */
    Venue(Path folder, ConfFile conf) {
        this.folder = folder;
        file = new VenueFile(conf);
        IntStream.range(0, file.shards).forEach(this::addShard);
        for (int i = 0; i < file.http.size(); i++) {
            add(
                    PartKind.HTTP,
                    Part.ALL_SHARDS,
                    i,
                    file.http.get(i),
                    List.of("gateway", "--wait", "--cluster=" + folder));
        }
        for (int i = 0; i < file.binary.size(); i++) {
            add(PartKind.BINARY, Part.ALL_SHARDS, i, file.binary.get(i), List.of("binary", "--cluster=" + folder));
        }
        if (file.export != null) {
            List<String> words = new ArrayList<>(
                    List.of("log", "export", "--follow", "--rebuild-after-restore", "--to=" + file.export));
            words.addAll(
                    isSharded()
                            ? List.of("--dir=" + folder)
                            : members(0).stream()
                                    .map(member -> "--connect=" + member.archive())
                                    .toList());
            add(PartKind.EXPORT, Part.ALL_SHARDS, 0, null, words);
        }
        if (file.hasRelay) {
            add(PartKind.RELAY, Part.ALL_SHARDS, 0, null, List.of("shards", "relay", "--cluster=" + folder));
        }
        parts.sort(Comparator.comparing(Part::kind));
    }

    private void addShard(int shard) {
        List<Member> members = members(shard);
        Path home = folder(shard);
        String cluster = "--cluster=" + home;
        for (int id = 0; id < members.size(); id++) {
            Member member = members.get(id);
            String node = "node-" + id;
            parts.add(new Part(
                    prefix(shard) + node,
                    PartKind.NODE,
                    shard,
                    id,
                    InetSocketAddress.createUnresolved(member.host(), member.basePort()),
                    InetSocketAddress.createUnresolved(file.metrics, member.basePort() + NODE_METRICS),
                    null,
                    List.of("node", "run", home.resolve(node + ".properties").toString()),
                    home.resolve(node + ".log")));
            if (id < file.feeds) {
                add(
                        PartKind.FEED,
                        shard,
                        id,
                        InetSocketAddress.createUnresolved(member.host(), member.basePort() + FEED),
                        List.of(
                                "feed",
                                cluster,
                                "--all-history",
                                "--data=" + home.resolve(id == 0 ? "feed" : "feed-" + id)));
            }
        }
        for (int i = 0; i < file.fix.size(); i++) {
            InetSocketAddress first = file.fix.get(i);
            add(
                    PartKind.FIX,
                    shard,
                    i,
                    InetSocketAddress.createUnresolved(first.getHostString(), first.getPort() + shard),
                    List.of("fix", cluster));
        }
        if (file.backup != null) {
            List<String> words = new ArrayList<>(List.of(
                    "backup",
                    "create",
                    "--follow",
                    "--to=" + backup(shard),
                    "--follow-restores",
                    "--merge-after-upgrade",
                    "--settings=" + home,
                    members.stream().map(Member::toString).collect(Collectors.joining(",", "--members=", ""))));
            if (isSharded()) {
                words.add("--shard=" + shard);
            }
            if (file.retention != null) {
                words.add("--retention=" + file.retention);
            }
            if (file.retention != null && file.hasSeal) {
                words.add("--seal=" + seal(shard));
            }
            add(PartKind.BACKUP, shard, 0, null, words);
        }
        if (file.hasSeal) {
            add(PartKind.SEAL, shard, 0, null, List.of("seal", "run", "--follow", cluster, "--seal=" + seal(shard)));
        }
    }

    private void add(PartKind kind, int shard, int index, InetSocketAddress address, List<String> command) {
        int base = basePort(Math.max(0, shard));
        int metrics = switch (kind) {
            case BACKUP -> base + 50;
            case SEAL -> base + 51;
            case EXPORT -> base + 52;
            case RELAY -> base + 53;
            case BINARY -> base + VenueFile.BINARY_OFFSET + 1 + index;
            case HTTP -> base + 60 + index;
            case FIX -> base + 70 + index;
            default -> address.getPort() - FEED + FEED_METRICS;
        };
        PartKey key = switch (kind) {
            case BINARY -> null;
            case BACKUP -> file.retention == null ? PartKey.BACKUP : PartKey.PURGE;
            default -> PartKey.valueOf(kind.name());
        };
        List<String> words = new ArrayList<>(command);
        if (address != null) {
            words.add("--listen=" + Part.text(address));
        }
        if (key != null) {
            words.add("--key=" + key.file(folder));
        }
        words.add("--metrics=" + file.metrics + ":" + metrics);
        words.addAll(file.conf.words(kind + ".options"));
        if (file.hasOpenMetrics() && !words.contains(OPEN_NETWORK)) {
            words.add(OPEN_NETWORK);
        }
        String name = prefix(shard) + kind + (address == null ? "" : "-" + index);
        parts.add(new Part(
                name,
                kind,
                shard,
                index,
                address,
                InetSocketAddress.createUnresolved(file.metrics, metrics),
                key,
                words,
                folder.resolve("logs").resolve(name + ".log")));
    }

    private String prefix(int shard) {
        return isSharded() && shard != Part.ALL_SHARDS ? "shard-" + shard + "-" : "";
    }

    boolean isSharded() {
        return file.shards > 1;
    }

    List<Part> parts(PartKind kind) {
        return parts.stream().filter(part -> part.kind() == kind).toList();
    }

    /** The directory of a shard's cluster. */
    Path folder(int shard) {
        return ofShard(folder, shard);
    }

    Path nodeFolder(Part node) {
        return folder(node.shard()).resolve("node-" + node.index());
    }

    Path backup(int shard) {
        return ofShard(folder.resolve(file.backup).normalize(), shard);
    }

    boolean hasBackup(int shard) {
        return file.backup != null && Backup.hasIncrement(backup(shard));
    }

    Path seal(int shard) {
        return folder(shard).resolve(SealFolder.NAME);
    }

    private Path ofShard(Path parent, int shard) {
        return isSharded() ? parent.resolve("shard-" + shard) : parent;
    }

    int basePort(int shard) {
        return file.ports + shard * VenueFile.PORTS_PER_SHARD;
    }

    /** Empty before its first start. */
    Optional<LocalCluster> cluster(int shard) {
        return Optional.of(folder(shard))
                .filter(home -> Files.exists(home.resolve(CLUSTER_FILE)))
                .map(LocalCluster::open);
    }

    /** That of the shard that is furthest from open, as far as the shards have leaders. */
    SiteState siteState() {
        return IntStream.range(0, file.shards)
                .mapToObj(this::cluster)
                .flatMap(Optional::stream)
                .map(LocalCluster::siteState)
                .max(Comparator.naturalOrder())
                .orElse(SiteState.OPEN);
    }

    /** What the cluster was last started with; nothing before its first start. */
    Properties started(int shard) throws IOException {
        Properties properties = new Properties();
        if (cluster(shard).isPresent()) {
            try (InputStream in = Files.newInputStream(folder(shard).resolve(CLUSTER_FILE))) {
                properties.load(in);
            }
        }
        return properties;
    }

    /** The JVM flags that an operator has given the nodes with {@code cluster start --jvm}. */
    List<String> nodeFlags(int shard) throws IOException {
        return Stream.of(started(shard).getProperty("jvmFlags", "").split(" "))
                .filter(flag -> !flag.isEmpty() && !flag.startsWith(Part.FLAG))
                .toList();
    }

    List<Member> members(int shard) {
        return cluster(shard)
                .map(LocalCluster::members)
                .orElseGet(() -> IntStream.range(0, file.nodes)
                        .mapToObj(id -> new Member(Part.LOOPBACK, basePort(shard) + id * PORTS_PER_NODE))
                        .toList());
    }

    SortedMap<String, String> nodeSettings() {
        SortedMap<String, String> all = new TreeMap<>(file.nodeSettings);
        all.put(NodeSettings.Key.REQUIRE_KEYS.text, "true");
        all.put(NodeSettings.Key.METRICS.text, file.metrics + ":+" + NODE_METRICS);
        if (file.hasOpenMetrics()) {
            // This only permits the address above. The members stay on loopback.
            all.put(NodeSettings.Key.OPEN_NETWORK.text, "true");
        }
        return all;
    }

    /** All that a part reads only when it starts. If this text changes, it must be restarted. */
    String settings(Part part) {
        return file.heap(part.kind())
                + (part.isNode()
                        ? nodeSettings()
                        : List.of(
                                part.arguments(),
                                readsBackup(part) ? String.valueOf(file.backup) : "",
                                part.shard() == Part.ALL_SHARDS
                                        ? IntStream.range(0, file.shards)
                                                .mapToObj(this::members)
                                                .toList()
                                        : members(part.shard())));
    }

    /** Whether a node last started with the threading that the file names, as far as it has noted that. */
    boolean hasCurrentThreading(Part node) {
        Map<String, String> noted = SettingsNote.read(nodeFolder(node));
        return file.threading == null
                || noted.isEmpty()
                || file.threading.equals(noted.getOrDefault(VenueFile.THREADING, "auto"));
    }

    /** These parts find the backup in the venue file. */
    private static boolean readsBackup(Part part) {
        return List.of(PartKind.FEED, PartKind.HTTP, PartKind.SEAL, PartKind.EXPORT)
                .contains(part.kind());
    }

    /** Variables for the parts' environment. */
    Map<String, String> secrets() throws IOException {
        return new SecretsFile(folder.resolve(SECRETS)).variables;
    }

    /** A gateway's address for a client on this machine. */
    static String url(Part gateway) {
        boolean hasTls = gateway.hasOption(KEY_STORE);
        String scheme = switch (gateway.kind()) {
            case HTTP -> hasTls ? "https://" : "http://";
            case BINARY -> hasTls || !gateway.hasOption(ALLOW_PLAIN) ? "tls://" : "tcp://";
            default -> "";
        };
        return scheme + Part.text(gateway.address());
    }

    /** What clients of the binary gateways must trust, if these create their own certificate. */
    Optional<Path> developmentCertificate() {
        return parts(PartKind.BINARY).stream()
                .filter(part -> !part.hasOption(KEY_STORE) && !part.hasOption(ALLOW_PLAIN))
                .findFirst()
                .map(part -> folder.resolve(part.values("--data").findFirst().orElse(VenueFolder.GATEWAYS))
                        .resolve(ServerCertificate.DEVELOPMENT_PEM)
                        .normalize());
    }
}
