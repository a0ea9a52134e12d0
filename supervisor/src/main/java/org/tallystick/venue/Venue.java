package org.tallystick.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.Member;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.RemoteCluster;

/** A venue as one machine sees it: its parts, clusters and directories. */
public final class Venue {
    public static final String CLUSTER_FILE = SettingFiles.CLUSTER;
    public static final String SECRETS = "secrets.env";

    /** The venue file as {@code up} last applied it. */
    public static final String APPLIED = SettingFiles.VENUE_APPLIED;

    /** In a cluster's directory once it has a record. */
    public static final String BEGUN = "venue.begun";

    /** In a cluster's directory from a restore to a point before the end of its backup, until the next start. */
    public static final String RESTORED_EARLIER = "venue.restored";

    /** Offset from a node's first port. */
    static final int NODE_METRICS = 5;

    /** Offset from a shard's first port. */
    static final int BACKUP_METRICS = 50;

    public static final String KEY_STORE = "--tls-keystore";
    private static final String ALLOW_PLAIN = "--allow-plain";
    private static final int PORTS_PER_NODE = 10;

    /** A dead host costs each look at a cluster this long. */
    private static final Duration LOOK_TIMEOUT = Duration.ofSeconds(2);

    /** The main class of a node on one of several hosts, as {@code cluster.properties} stores it. */
    private static final String NODE_PROGRAM = "org.tallystick.terminal.venue.HostNode";

    public final Path folder;
    public final VenueFile file;

    /** This machine among the file's hosts; null if the file has none, or does not list this machine. */
    public final String host;

    /** The parts of all hosts. */
    public final List<Part> allParts;

    /** The parts of this machine. */
    public final List<Part> parts;

    /** The directory is absolute. */
    public Venue(Path folder, ConfFile conf) {
        this(folder, conf, VenueHosts::own);
    }

    /** The venue as the host that {@code finder} returns sees it. */
    public Venue(Path folder, ConfFile conf, Function<VenueHosts, String> finder) {
        this.folder = folder;
        file = new VenueFile(conf);
        host = finder.apply(file.hosts);
        allParts = new PartPlan(this).all();
        parts = partsOn(host);
    }

    /** Whether the file has {@code hosts}. */
    public boolean isSpread() {
        return file.hosts.areSeveral();
    }

    boolean runs(String on, PartKind kind) {
        return file.has(kind) && (on == null ? !isSpread() : file.hosts.of(kind).contains(on));
    }

    public boolean runsHere(PartKind kind) {
        return runs(host, kind);
    }

    List<Part> partsOn(String on) {
        return allParts.stream().filter(part -> Objects.equals(part.host(), on)).toList();
    }

    /** This machine's parts. On a machine that is no host, one part of each name, so that the whole file is checked. */
    public List<Part> checkedParts() {
        Set<String> names = new HashSet<>();
        return isSpread() && host == null
                ? allParts.stream().filter(part -> names.add(part.name())).toList()
                : parts;
    }

    /** Throws unless the file is meant for this machine. */
    public void requireHost() {
        if (isSpread() && host == null) {
            throw file.conf.wrong(VenueHosts.KEY, file.hosts.whyNotOwn(), null);
        }
    }

    /** Where this machine reads the metrics and probes of a part. */
    public PartProbe probe(Part part) {
        return new PartProbe(part.host() == null ? file.probeHost() : part.host(), part.metricsPort());
    }

    /** The metrics addresses of a shard's backups on the other hosts. */
    List<String> otherBackups(String on, int shard) {
        return file.hosts.of(PartKind.BACKUP).stream()
                .filter(other -> file.backup != null && !other.equals(on))
                .map(other -> other + ":" + (basePort(shard) + BACKUP_METRICS))
                .toList();
    }

    Path signingKey(int shard) {
        return folder.resolve(PartKey.FOLDER)
                .resolve(folder.relativize(seal(shard)))
                .resolve(VenueKeys.SIGNING_KEY);
    }

    Path cookieSecret() {
        return folder.resolve(PartKey.FOLDER).resolve("cookie.secret");
    }

    public LocalCluster.Spread spread(int shard) {
        List<String> hosts = file.hosts.of(PartKind.NODE);
        return new LocalCluster.Spread(hosts, host == null ? -1 : hosts.indexOf(host), basePort(shard), NODE_PROGRAM);
    }

    /** A shard's members, to be asked over the network with a key that this machine holds. */
    RemoteCluster remote(int shard) {
        return new RemoteCluster(members(shard), viewKey(shard), LOOK_TIMEOUT);
    }

    /** A key that may read the status; null if this user can read none. */
    SigningKey viewKey(int shard) {
        List<Path> files = new ArrayList<>(List.of(folder(shard).resolve(VenueKeys.NODES_KEY)));
        checkedParts().stream()
                .filter(part -> part.key() != null && part.kind() != PartKind.RELAY)
                .forEach(part -> files.add(part.key().file(folder)));
        try {
            return files.stream()
                    .filter(Files::isReadable)
                    .findFirst()
                    .map(SigningKey::read)
                    .orElse(null);
        } catch (IllegalArgumentException | IllegalStateException | UncheckedIOException e) {
            // The key's own part reports the damage.
            return null;
        }
    }

    public boolean isSharded() {
        return file.shards > 1;
    }

    public List<Part> parts(PartKind kind) {
        return parts.stream().filter(part -> part.kind() == kind).toList();
    }

    /** The directory of a shard's cluster. */
    public Path folder(int shard) {
        return ofShard(folder, shard);
    }

    public Path nodeFolder(Part node) {
        return folder(node.shard()).resolve("node-" + node.index());
    }

    public Path backup(int shard) {
        return ofShard(folder.resolve(file.backup).normalize(), shard);
    }

    public boolean hasBackup(int shard) {
        return runsHere(PartKind.BACKUP) && Backup.hasIncrement(backup(shard));
    }

    /** Whether this directory shows that a shard has had a record. */
    boolean hasBegun(int shard) {
        return Files.exists(folder(shard).resolve(BEGUN)) || hasBackup(shard);
    }

    /** Whether a name stands for the export, and this host needs no process for it. */
    public boolean isViews(String name) {
        return PartKind.EXPORT.toString().equals(name)
                && runsHere(PartKind.EXPORT)
                && parts(PartKind.EXPORT).isEmpty();
    }

    /** The export's key stays while it is views: hosts that are not upgraded yet use it, and a revoked key cannot return. */
    boolean uses(PartKey key) {
        return allParts.stream().anyMatch(part -> part.key() == key)
                || key == PartKey.EXPORT && isSpread() && file.has(PartKind.EXPORT);
    }

    /** Null unless this host exports to a file. */
    Path exportFile() {
        return runsHere(PartKind.EXPORT) && file.exportFile() != null
                ? folder.resolve(file.exportFile()).normalize()
                : null;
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
    public Optional<LocalCluster> cluster(int shard) {
        return Optional.of(folder(shard))
                .filter(home -> Files.exists(home.resolve(CLUSTER_FILE)))
                .map(LocalCluster::open);
    }

    /** That of the shard that is furthest from open, as far as the shards have leaders. */
    public SiteState siteState() {
        if (isSpread() && !runsHere(PartKind.NODE)) {
            return IntStream.range(0, file.shards)
                    .mapToObj(shard -> {
                        RemoteCluster asked = remote(shard);
                        asked.look();
                        return asked.siteState();
                    })
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
        return IntStream.range(0, file.shards)
                .mapToObj(this::cluster)
                .flatMap(Optional::stream)
                .map(LocalCluster::siteState)
                .max(Comparator.naturalOrder())
                .orElse(SiteState.OPEN);
    }

    /** What the cluster was last started with; nothing before its first start. */
    Map<String, String> started(int shard) throws IOException {
        return SettingFiles.properties(folder(shard).resolve(CLUSTER_FILE));
    }

    /** What this machine sees of a node's process; empty if the node's cluster does not have it yet. */
    Optional<NodeStatus> glanceAt(Part node) {
        return cluster(node.shard())
                .filter(cluster -> node.index() < cluster.nodes().size())
                .map(cluster -> cluster.glanceAt(node.index()));
    }

    boolean isRunning(Part node) {
        return glanceAt(node).filter(NodeStatus::isRunning).isPresent();
    }

    /** The JVM flags that an operator has given the nodes with {@code cluster start --jvm}. */
    public List<String> nodeFlags(int shard) throws IOException {
        return Stream.of(started(shard).getOrDefault("jvmFlags", "").split(" "))
                .filter(flag -> !flag.isEmpty() && !flag.startsWith(Part.FLAG))
                .toList();
    }

    public List<Member> members(int shard) {
        if (isSpread()) {
            return spread(shard).members();
        }
        return cluster(shard)
                .map(LocalCluster::members)
                .orElseGet(() -> IntStream.range(0, file.nodes)
                        .mapToObj(id -> new Member(Part.LOOPBACK, basePort(shard) + id * PORTS_PER_NODE))
                        .toList());
    }

    public SortedMap<String, String> nodeSettings() {
        SortedMap<String, String> all = new TreeMap<>(file.nodeSettings);
        all.put(NodeSettings.Key.METRICS.text, file.metricsOn(host) + ":+" + NODE_METRICS);
        if (file.hasOpenMetrics()) {
            // On one machine this only permits the address above, and the members stay on loopback.
            all.put(NodeSettings.Key.OPEN_NETWORK.text, "true");
        }
        return all;
    }

    /** All that a part reads only when it starts. If this text changes, it must be restarted. */
    String settings(Part part) {
        return file.heap(part.kind())
                + (isSpread() ? members(0) + VenueSecrets.fingerprints(this, part) : "")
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
    public Map<String, String> secrets() throws IOException {
        return new SecretsFile(folder.resolve(SECRETS)).variables;
    }

    /** A gateway's address for its clients. */
    public static String url(Part gateway) {
        boolean hasTls = gateway.hasOption(KEY_STORE);
        String scheme = switch (gateway.kind()) {
            case HTTP -> hasTls ? "https://" : "http://";
            case BINARY -> hasTls || !gateway.hasOption(ALLOW_PLAIN) ? "tls://" : "tcp://";
            default -> "";
        };
        return scheme + gateway.reachedAt();
    }

    /** What clients must trust, if the venue has created the gateways' certificate. */
    public Optional<Path> ownCertificate() {
        return VenueSecrets.usesSelfSigned(this)
                ? Optional.of(folder.resolve(VenueSecrets.SELF_SIGNED_PEM))
                : developmentCertificate();
    }

    /** What clients of the binary gateways must trust, if these create their own certificate. */
    public Optional<Path> developmentCertificate() {
        return parts(PartKind.BINARY).stream()
                .filter(part -> !part.hasOption(KEY_STORE) && !part.hasOption(ALLOW_PLAIN))
                .findFirst()
                .map(part -> folder.resolve(part.values("--data").findFirst().orElse(VenueFolder.GATEWAYS))
                        .resolve(ServerCertificate.DEVELOPMENT_PEM)
                        .normalize());
    }

    /** The parts that have one of these names or kinds. Throws if a name matches none. */
    public List<Part> partsNamed(List<String> names) {
        BiPredicate<Part, String> isNamed = (part, name) ->
                List.of("all", part.name(), part.kind().toString()).contains(name);
        for (String name : names) {
            if (parts.stream().noneMatch(part -> isNamed.test(part, name)) && !isViews(name)) {
                throw new IllegalArgumentException("The venue has no part '" + name + "', only "
                        + parts.stream().map(Part::name).collect(Collectors.joining(", ")));
            }
        }
        return parts.stream()
                .filter(part -> names.stream().anyMatch(name -> isNamed.test(part, name)))
                .toList();
    }
}
