package org.tallystick.venue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportException;
import org.tallystick.base.Failures;
import org.tallystick.base.Phrases;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.ClusterResize;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.storage.Reseed;

/** What can be found wrong with a venue file before anything is changed. */
public final class VenueChecks {
    private final Venue venue;
    private final VenueFile file;
    private final ConfFile conf;

    public VenueChecks(Venue venue) {
        this.venue = venue;
        file = venue.file;
        conf = file.conf;
    }

    /** What is valid, but may be meant otherwise. */
    public List<String> warnings() throws IOException {
        List<String> all = new ArrayList<>(new SecretsFile(venue.folder.resolve(Venue.SECRETS)).warnings);
        if (file.retention != null && file.retention.matches("\\d\\d?M")) {
            all.add(conf.wrong(VenueFile.RETENTION, "M means megabytes. For months, write days, such as 90d", null)
                    .getMessage());
        }
        if (venue.isSpread()) {
            all.addAll(hostWarnings());
        }
        return all;
    }

    private List<String> hostWarnings() throws IOException {
        List<String> all = new ArrayList<>(file.hosts.checkAddresses(file.hosts.all()));
        Stream.ofNullable(new VenueSecrets(venue).certificateWarning()).forEach(all::add);
        Stream.of(PartKind.BACKUP, PartKind.SEAL, PartKind.EXPORT)
                .filter(kind ->
                        file.has(kind) && file.nodes > 1 && file.hosts.of(kind).size() == 1)
                .forEach(kind -> all.add("the loss of " + file.hosts.of(kind).get(0) + " would stop the " + kind
                        + ". Name a second host in " + VenueHosts.keyOf(kind)));
        for (int shard = 0; shard < file.shards && venue.host != null; shard++) {
            if (!venue.runsHere(PartKind.SEAL) && Files.exists(venue.seal(shard))) {
                all.add(venue.host + " runs no sealer, so delete " + venue.seal(shard)
                        + ". It may hold the signing key, and it would hold up a purge");
            }
        }
        return all;
    }

    /** All that needs neither keys nor passwords. */
    public void checkWithoutSecrets() throws IOException {
        if (venue.isSpread()) {
            file.hosts.checkAddresses(venue.cluster(0).filter(LocalCluster::isSpread).stream()
                    .flatMap(cluster -> cluster.members().stream())
                    .map(Member::host)
                    .toList());
            file.hosts.requirePrivate();
        }
        checkFixed();
        checkNodeSettings();
        checkPortsDiffer();
        checkTargets();
    }

    private void checkFixed() throws IOException {
        int shards =
                ShardFile.in(venue.folder).map(found -> found.entries().size()).orElse(0);
        conf.require(file.shards >= shards, VenueFile.SHARDS, "the venue has " + shards + ", and none can be removed");
        conf.require(
                !venue.isSharded() || !Files.exists(venue.folder.resolve(Venue.CLUSTER_FILE)),
                VenueFile.SHARDS,
                "the venue was first started without shards, and cannot get any");
        for (int shard = 0; shard < file.shards; shard++) {
            ClusterResize.unfinished(venue.folder(shard)).ifPresent(why -> conf.require(false, VenueFile.NODES, why));
            int number = shard;
            venue.cluster(shard).ifPresent(cluster -> checkMove(cluster, venue.members(number)));
            int nodes = venue.members(shard).size();
            conf.require(
                    nodes == file.nodes,
                    VenueFile.NODES,
                    "the cluster has " + nodes
                            + ". Changing that interrupts trading, so it is a step of its own: run 'tally cluster resize --nodes "
                            + file.nodes + " --dir " + Phrases.quoted(venue.folder.toString())
                            + "', and then 'tally venue up'");
            String durability = venue.started(shard).getOrDefault(VenueFile.DURABILITY, file.durability);
            conf.require(
                    file.durability.equals(durability),
                    VenueFile.DURABILITY,
                    "the first start fixed it at " + durability);
        }
    }

    /** Checks a change of a cluster's hosts. A node's data belongs to its place in the list. */
    private void checkMove(LocalCluster cluster, List<Member> wanted) {
        List<Member> before = cluster.members();
        conf.require(
                venue.isSpread() || !cluster.isSpread(),
                VenueHosts.KEY,
                "the venue runs on several hosts. To move it to one, take over from its backup with --set hosts=off");
        if (!venue.isSpread()) {
            return;
        }
        conf.require(
                wanted.size() >= before.size(),
                VenueFile.NODES,
                "the cluster has " + before.size() + ". For fewer, take over from its backup into new directories");
        conf.require(
                cluster.isSpread() && wanted.size() == before.size() || !cluster.isAnyRunning(),
                VenueHosts.KEY,
                "all nodes must stop for this change. Run 'tally venue down' on every machine first");
        for (int id = 0; id < before.size() && cluster.isSpread(); id++) {
            String host = before.get(id).host();
            int now = file.hosts.of(PartKind.NODE).indexOf(host);
            conf.require(
                    now < 0 || now == id,
                    VenueHosts.KEY,
                    host + " has the data of node " + id + ", so it must keep its place in the list");
            conf.require(
                    before.get(id).basePort() == wanted.get(id).basePort(),
                    VenueFile.PORTS,
                    "the first start on several hosts fixed it at "
                            + (before.get(0).basePort() - wanted.get(0).basePort() + file.ports));
        }
    }

    /** Settings depend on each other, so they are read together. The message says which is wrong. */
    private void checkNodeSettings() {
        Properties settings = new Properties();
        file.nodeSettings.forEach((key, value) -> settings.setProperty("tallystick." + key, value));
        try {
            NodeSettings.read(
                    null,
                    Map.of(
                            NodeSettings.Key.FOLDER.variable(),
                            venue.folder.toString(),
                            NodeSettings.Key.DURABILITY.variable(),
                            file.durability,
                            NodeSettings.Key.THREADING.variable(),
                            Objects.toString(file.threading, "auto"),
                            NodeSettings.Key.MEMBERS.variable(),
                            venue.members(0).stream().map(Member::toString).collect(Collectors.joining(","))),
                    settings);
        } catch (IllegalArgumentException e) {
            String message = e.getMessage();
            String key = file.nodeSettings.keySet().stream()
                    .min(Comparator.comparingInt(
                            each -> message.contains(each) ? message.indexOf(each) : message.length()))
                    .map(VenueFile.NODE_PREFIX::concat)
                    .orElse(VenueFile.THREADING);
            throw conf.wrong(key, message.replace("-Dtallystick.", VenueFile.NODE_PREFIX), e);
        }
    }

    private void checkTargets() {
        for (Part backup : venue.parts(PartKind.BACKUP)) {
            Path target = venue.backup(backup.shard());
            checkWritable("backup", target);
            String[] content = Objects.requireNonNullElse(target.toFile().list(), new String[0]);
            conf.require(
                    !venue.folder.startsWith(target)
                            && (Backup.isOne(target)
                                    || Set.of("lock", "drafts", "data", "lost+found")
                                            .containsAll(List.of(content))),
                    "backup",
                    target + " is neither empty nor a backup");
            conf.require(
                    !venue.folder
                            .relativize(target)
                            .getName(0)
                            .toString()
                            .matches("(node|feed|shard)-\\d+|feed|gateway|seal|keys|logs"),
                    "backup",
                    "the venue uses " + target + " for something else");
        }
        if (venue.runsHere(PartKind.EXPORT)) {
            try {
                RowStore.at(file.export).close();
            } catch (ExportException | IllegalArgumentException e) {
                throw conf.wrong("export", e.getMessage(), e);
            }
            if (file.exportFile() != null) {
                Path target = venue.folder.resolve(file.exportFile());
                conf.require(!Files.isDirectory(target), "export", target + " is a directory");
                checkWritable("export", target.getParent());
            }
        }
    }

    private void checkWritable(String key, Path folder) {
        Path existing = folder;
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        conf.require(
                Files.isDirectory(existing) && Files.isWritable(existing),
                key,
                existing + " is not a writable directory");
    }

    /** The key that decides one of a part's sockets. */
    private static String keyOf(Part part, InetSocketAddress socket) {
        return part.isGateway() && socket.equals(part.address()) ? part.kind().toString() : VenueFile.PORTS;
    }

    private void checkPortsDiffer() {
        Map<Integer, Map.Entry<String, Part>> users = new HashMap<>();
        for (Part part : venue.checkedParts()) {
            for (InetSocketAddress socket : part.sockets()) {
                String key = keyOf(part, socket);
                Map.Entry<String, Part> other = users.put(socket.getPort(), Map.entry(key, part));
                if (other != null) {
                    List<String> keys = Stream.of(other.getKey(), key)
                            .sorted(Comparator.comparingInt(conf::line))
                            .toList();
                    int line = conf.line(keys.get(0));
                    throw conf.wrong(
                            keys.get(1),
                            "port " + socket.getPort() + " is used twice, by "
                                    + other.getValue().name() + " and " + part.name()
                                    + (line == 0 || key.equals(other.getKey()) ? "" : "; see also line " + line),
                            null);
                }
            }
        }
    }

    /** Empty nodes would silently begin a new exchange, for example if their disk is not mounted. */
    void checkRecordExists() {
        for (int shard = 0; shard < file.shards; shard++) {
            if (venue.hasBegun(shard)
                    && venue.cluster(shard).stream()
                            .flatMap(cluster -> cluster.nodes().stream())
                            .allMatch(node -> Reseed.isEmpty(node.folder()))) {
                throw new IllegalStateException(
                        venue.folder(shard)
                                + ": no node has its data any more, so nothing was started. Bring it back, or run 'tally venue restore'. For a new exchange, use new directories for venue and backup");
            }
        }
    }

    /** Ports that the venue's own processes hold do not count as taken. */
    public void checkPortsFree(List<PartProcess> running) {
        conf.require(
                obstacle(file.metrics, 0, false) == null,
                VenueFile.METRICS,
                file.metrics + " is not an address of this machine. Name one, or 0.0.0.0 for all");
        boolean hasUnits = running.stream().anyMatch(PartProcess::isUnit);
        Set<Integer> own = new HashSet<>();
        running.forEach(process -> own.addAll(process.ports()));
        for (Part part : venue.parts) {
            if (part.isNode() && venue.isRunning(part)) {
                continue;
            }
            for (InetSocketAddress socket : part.sockets()) {
                String host = socket.getHostString();
                String key = keyOf(part, socket);
                conf.require(obstacle(host, 0, false) == null, key, host + " is not an address of this machine");
                String why =
                        own.contains(socket.getPort()) ? null : obstacle(host, socket.getPort(), !part.isGateway());
                boolean needsUnit = socket.getPort() < Part.FIRST_USER_PORT && why != null && why.contains("denied");
                conf.require(
                        why == null || needsUnit && hasUnits,
                        key,
                        "port " + socket.getPort() + ", which " + part.name() + " needs, is taken or forbidden: " + why
                                + (needsUnit
                                        ? ". A systemd unit may bind it: start the units with a higher port, and then change it"
                                        : ""));
            }
        }
    }

    /** Why a port cannot be bound, or null. */
    private static String obstacle(String host, int port, boolean needsUdp) {
        InetSocketAddress address = new InetSocketAddress(host, port);
        try (ServerSocket tcp = new ServerSocket()) {
            tcp.bind(address);
            if (needsUdp) {
                new DatagramSocket(address).close();
            }
            return null;
        } catch (IOException e) {
            return Failures.messageOf(e);
        }
    }
}
