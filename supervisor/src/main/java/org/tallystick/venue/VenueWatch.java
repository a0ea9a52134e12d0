package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.base.Phrases;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.gateway.common.DiskSpace;
import org.tallystick.gateway.common.Probes;
import org.tallystick.node.Member;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.CapacityLimit;
import org.tallystick.node.status.RemoteCluster;

/** Compares each part of a venue with what the leaders had when this was created. */
public final class VenueWatch {
    private static final int MAX_AGE_SECONDS = 600;

    public final SiteState site;

    private final Venue venue;
    private final List<PartProcess> running;
    private final List<Optional<ClusterStatus>> clusters;
    private final Map<Integer, RemoteCluster> askedLeaders = new ConcurrentHashMap<>();

    public VenueWatch(Venue venue) throws IOException {
        this.venue = venue;
        running = PartProcess.all(venue.folder);
        if (venue.isSpread()) {
            List<RemoteCluster> remote = IntStream.range(0, venue.file.shards)
                    .mapToObj(venue::remote)
                    .toList();
            clusters = remote.stream().map(each -> OtherHosts.ask(each::look)).toList().stream()
                    .map(answer -> Optional.of(answer.join()))
                    .toList();
            site = remote.stream()
                    .map(RemoteCluster::siteState)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        } else {
            site = venue.siteState();
            clusters = IntStream.range(0, venue.file.shards)
                    .mapToObj(shard -> venue.cluster(shard).map(LocalCluster::status))
                    .toList();
        }
    }

    /** Asks all at once, so that parts which hang cost one timeout together. */
    public List<PartStatus> all() {
        return venue.allParts.stream().map(part -> OtherHosts.ask(() -> of(part))).toList().stream()
                .map(CompletableFuture::join)
                .toList();
    }

    public Optional<ClusterStatus> cluster(int shard) {
        return clusters.get(shard);
    }

    public PartStatus of(Part part) {
        boolean isHere = venue.parts.contains(part);
        String absence = isHere ? null : venue.probe(part).absence();
        if (absence != null) {
            String note = PartStatus.UNKNOWN.equals(absence) ? part.host() + " does not answer" : null;
            return new PartStatus(part, absence, null, null, null, null, null, null, note);
        }
        if (part.isNode()) {
            return ofNode(part, isHere);
        }
        PartProcess process = running.stream()
                .filter(each -> isHere && each.name().equals(part.name()))
                .findFirst()
                .orElse(null);
        return isHere && process == null ? down(part) : ofServer(part, process);
    }

    /** The process is null on another host. */
    private PartStatus ofServer(Part part, PartProcess process) {
        boolean isHere = process != null;
        PartProbe probe =
                isHere ? new PartProbe(venue.probe(part).host(), process.ports().get(0)) : venue.probe(part);
        Map<String, Double> metrics = probe.metrics();
        String obstacle = metrics.isEmpty() ? "it does not answer" : probe.obstacle();
        if (obstacle == null
                && metrics.entrySet().stream()
                        .anyMatch(each -> each.getKey().startsWith("relay_route_stuck") && each.getValue() > 0)) {
            obstacle = "a route is stuck; see 'tally shards transfers'";
        }
        List<Integer> leaderless =
                shardsOf(part).filter(shard -> !hasLeader(shard)).boxed().toList();
        String outage = leaderless.isEmpty()
                ? null
                : venue.isSharded()
                        ? leaderless.stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", ", "no leader in shard ", ""))
                        : Probes.NO_LEADER;
        // A part notices this only after a timeout. A backup can still copy what the nodes have.
        if (obstacle == null
                && part.kind() != PartKind.BACKUP
                && leaderless.size() == shardsOf(part).count()) {
            obstacle = outage;
        }
        List<String> notes = new ArrayList<>(Arrays.asList(obstacle, outage));
        notes.addAll(metrics.isEmpty() ? List.of() : probe.warnings());
        notes.add(heapWarning(part));
        notes.add(isHere && venue.isSpread() && part.kind() == PartKind.BACKUP ? gapWarning(part) : null);
        notes.add(!isHere || process.isCurrent(venue, part) ? null : "runs with old settings");
        Double expiry = metrics.get(part.kind().server + "_certificate_expiry_timestamp_seconds");
        Double free = metrics.get("disk_free_bytes");
        String name =
                part.kind().server + (part.kind() == PartKind.RELAY ? "_oldest_transfer_age_seconds" : "_lag_seconds");
        Double lag = metrics.entrySet().stream()
                .filter(each -> each.getKey().startsWith(name))
                .map(Map.Entry::getValue)
                .max(Double::compare)
                .orElse(null);
        double checked = metrics.getOrDefault("backup_checked_timestamp_seconds", 0.0);
        if (checked > 0) {
            lag = secondsSince(checked);
        }
        Double age = isHere ? age(part) : reportedAge(metrics);
        String healthy = metrics.getOrDefault("export_standby", 0.0) > 0 ? PartStatus.STANDBY : PartStatus.UP;
        boolean isLagging = lag != null && lag > part.kind().maxLagSeconds || age != null && age > MAX_AGE_SECONDS;
        return new PartStatus(
                part,
                obstacle == null ? isLagging ? PartStatus.LAGGING : healthy : PartStatus.NOT_READY,
                isHere ? Long.valueOf(process.handle().pid()) : null,
                lagEvents(part, metrics),
                lag,
                age,
                free == null ? isHere ? freeBytes(disk(part)) : null : Long.valueOf(free.longValue()),
                expiry == null ? null : Instant.ofEpochSecond(expiry.longValue()),
                note(notes.stream()));
    }

    /** A host that has replaced another after a purge gets only the rest of the record from the nodes. */
    @SuppressWarnings("PMD.AvoidCatchingGenericException") // The part itself reports a missing or damaged backup.
    private String gapWarning(Part part) {
        try (Backup backup = Backup.open(venue.backup(part.shard()))) {
            return backup.log().startPosition() == 0 && backup.events().startPosition() == 0
                    ? null
                    : "it lacks the purged record: stop it, and put a copy of another host's backup in its place";
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** A host without a key sees only that members take part, and not which one leads. */
    private boolean hasLeader(int shard) {
        return clusters.get(shard)
                .filter(cluster ->
                        cluster.leader().isPresent() || cluster.nodes().stream().anyMatch(this::isUpWithoutDetails))
                .isPresent();
    }

    private boolean isUpWithoutDetails(NodeStatus node) {
        return venue.isSpread() && node.state() == NodeStatus.State.UP && node.role() == NodeStatus.Role.NONE;
    }

    private static Double reportedAge(Map<String, Double> metrics) {
        double time = metrics.getOrDefault(
                "backup_record_timestamp_seconds", metrics.getOrDefault("seal_checkpoint_timestamp_seconds", 0.0));
        return time > 0 ? Double.valueOf(secondsSince(time)) : null;
    }

    /** Null if the part's heap holds the capacity limits of its shards, as far as their leaders report them. */
    private String heapWarning(Part part) {
        HeapNeed need = part.kind().heap;
        if (!need.grows()) {
            return null;
        }
        List<RemoteCluster> leaders = shardsOf(part)
                .mapToObj(shard -> askedLeaders.computeIfAbsent(shard, this::askLeader))
                .toList();
        long orders = sum(leaders, CapacityLimit.OPEN_ORDERS);
        long megabytes = need.megabytes(orders, sum(leaders, CapacityLimit.ACCOUNTS));
        String heap = venue.file.heap(part.kind());
        return orders == 0 || megabytes <= HeapNeed.megabytesOf(heap)
                ? null
                : "its heap of %s is too small for the capacity limits: set %s.heap = %s"
                        .formatted(heap, part.kind(), HeapNeed.size(megabytes));
    }

    private static long sum(List<RemoteCluster> leaders, CapacityLimit limit) {
        return leaders.stream().mapToLong(each -> each.limit(limit).orElse(0)).sum();
    }

    private RemoteCluster askLeader(int shard) {
        List<Member> leader = clusters.get(shard).flatMap(ClusterStatus::leader).stream()
                .map(node -> venue.members(shard).get(node.id()))
                .toList();
        RemoteCluster asked = new RemoteCluster(leader, venue.viewKey(shard));
        asked.look();
        return asked;
    }

    private static String note(Stream<String> notes) {
        return notes.filter(Objects::nonNull)
                .distinct()
                .reduce((one, other) -> one + "; " + other)
                .orElse(null);
    }

    private IntStream shardsOf(Part part) {
        return part.shard() == Part.ALL_SHARDS ? IntStream.range(0, venue.file.shards) : IntStream.of(part.shard());
    }

    /** For a part that cannot report it. A full disk may be why, and then its log does not say so. */
    private DiskSpace disk(Part part) {
        Path folder = switch (part.kind()) {
            case NODE -> venue.nodeFolder(part);
            case BACKUP -> venue.backup(part.shard());
            case SEAL -> venue.seal(part.shard());
            case EXPORT -> RowStore.fileOf(venue.file.export).orElse(venue.folder);
            case RELAY -> venue.folder;
            default -> Path.of(part.values("--data").findFirst().orElse(VenueFolder.GATEWAYS));
        };
        return DiskSpace.of(venue.folder.resolve(folder));
    }

    private static Long freeBytes(DiskSpace disk) {
        return disk.isKnown() ? disk.freeBytes() : null;
    }

    private PartStatus down(Part part) {
        DiskSpace disk = disk(part);
        // To another user than the venue's, every directory is read-only.
        String unwritable = Files.isWritable(venue.folder) ? disk.obstacle() : null;
        return new PartStatus(
                part,
                PartStatus.DOWN,
                null,
                null,
                null,
                age(part),
                freeBytes(disk),
                null,
                note(Stream.of(
                        unwritable == null ? disk.shortage() : unwritable,
                        running.isEmpty() && !venue.isSpread()
                                ? null
                                : part.lastLines(1).stream()
                                        .map(line -> venue.folder.relativize(part.log()) + " ends with: " + line)
                                        .findFirst()
                                        .orElse(null))));
    }

    /** What is known of a node. A process of this machine shows more than a member that does not answer. */
    public Optional<NodeStatus> node(Part part) {
        Optional<NodeStatus> asked = clusters.get(part.shard())
                .filter(cluster -> part.index() < cluster.nodes().size())
                .map(cluster -> cluster.nodes().get(part.index()));
        return venue.parts.contains(part)
                        && asked.filter(node -> node.state() != NodeStatus.State.UNREACHABLE)
                                .isEmpty()
                ? venue.glanceAt(part)
                : asked;
    }

    private PartStatus ofNode(Part part, boolean isHere) {
        NodeStatus node = node(part).orElse(null);
        if (node == null || isHere && !node.isRunning()) {
            return down(part);
        }
        ClusterStatus cluster = clusters.get(part.shard()).orElseThrow();
        String obstacle = node.id() < cluster.nodes().size() && cluster.takesPart(node.id()) || isUpWithoutDetails(node)
                ? venue.probe(part).obstacle()
                : node.state() == NodeStatus.State.UP ? "it has no leader" : Phrases.word(node.state());
        String state = site == SiteState.RETIRED ? PartStatus.RETIRED : PartStatus.UP;
        return new PartStatus(
                part,
                obstacle == null ? node.isDamaged() ? PartStatus.DAMAGED : state : PartStatus.NOT_READY,
                node.isRunning() ? Long.valueOf(node.pid()) : null,
                behind(part.shard(), node.market().lastSeq()),
                null,
                null,
                isHere ? freeBytes(disk(part)) : reportedFreeBytes(part),
                null,
                note(Stream.of(
                        obstacle == null ? Phrases.word(node.role()) : obstacle,
                        node.warning(),
                        obstacle == null && node.isLeading() ? stalePrices(part) : null)));
    }

    private Long reportedFreeBytes(Part node) {
        return venue.probe(node).metrics().entrySet().stream()
                .filter(each -> each.getKey().startsWith("disk_free_bytes"))
                .map(each -> each.getValue().longValue())
                .findFirst()
                .orElse(null);
    }

    /** A line for each shard whose sealers do not all sign under one origin, and so not one tree. */
    public List<String> sealWarnings(List<PartStatus> parts) {
        return IntStream.range(0, venue.file.shards)
                .mapToObj(shard -> parts.stream()
                        .filter(each -> each.isUp()
                                && each.part().kind() == PartKind.SEAL
                                && each.part().shard() == shard)
                        .flatMap(each -> venue.probe(each.part()).origin().stream()
                                .map(origin -> Map.entry(origin, each.part().title())))
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, TreeMap::new)))
                .filter(origins -> origins.size() > 1)
                .map(origins -> origins.entrySet().stream()
                        .map(each -> each.getValue() + " signs as " + each.getKey())
                        .collect(Collectors.joining(", and ", "", ". Give all sealers one seal's directory and key")))
                .toList();
    }

    /** A price feed is no part of the venue, so only the leader shows that it has stopped. */
    private String stalePrices(Part leader) {
        long stale = venue.probe(leader)
                .metrics()
                .getOrDefault("derivatives_stale{member=\"" + leader.index() + "\"}", 0.0)
                .longValue();
        return stale > 0 ? Phrases.count(stale, "derivative") + " without a current price: check the price feed" : null;
    }

    private Long lagEvents(Part part, Map<String, Double> metrics) {
        String name = part.kind() == PartKind.BACKUP ? "backup_last_event" : part.kind().server + "_event_sequence";
        return shardsOf(part)
                .mapToObj(shard -> behind(
                        shard,
                        metrics.getOrDefault(name + "{shard=\"" + shard + "\"}", metrics.getOrDefault(name, -1.0))
                                .longValue()))
                .filter(Objects::nonNull)
                .reduce(Long::sum)
                .orElse(null);
    }

    private Long behind(int shard, long seq) {
        return clusters.get(shard)
                .flatMap(ClusterStatus::leader)
                .filter(any -> seq >= 0)
                .map(leader -> Math.max(0, leader.market().lastSeq() - seq))
                .orElse(null);
    }

    /** From the files, because it matters most when the process is down. */
    @SuppressWarnings("PMD.AvoidCatchingGenericException") // However they are damaged, the other parts must be shown.
    private Double age(Part part) {
        try {
            if (part.kind() == PartKind.BACKUP) {
                try (Backup backup = Backup.open(venue.backup(part.shard()))) {
                    return secondsSince(backup.manifest().recordTime().toEpochMilli() / 1e3);
                }
            }
            return part.kind() == PartKind.SEAL
                    ? secondsSince(
                            SealFolder.open(venue.seal(part.shard())).state().logTimeNs() / 1e9)
                    : null;
        } catch (RuntimeException e) {
            return null;
        }
    }

    private static double secondsSince(double epochSeconds) {
        return Math.max(0, System.currentTimeMillis() - Math.round(epochSeconds * 1e3)) / 1e3;
    }
}
