package org.tallystick.terminal.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.gateway.common.DiskSpace;
import org.tallystick.node.Member;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.CapacityLimit;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.VenueFolder;
import org.tallystick.terminal.desk.Wording;

/** Compares each part of a venue with what the leaders had when this was created. */
final class VenueWatch {
    private static final int MAX_AGE_SECONDS = 600;

    final SiteState site;

    private final Venue venue;
    private final List<PartProcess> running;
    private final List<Optional<ClusterStatus>> clusters;
    private final Map<Integer, RemoteCluster> askedLeaders = new ConcurrentHashMap<>();

    VenueWatch(Venue venue) throws IOException {
        this.venue = venue;
        site = venue.siteState();
        running = PartProcess.all(venue.folder);
        clusters = IntStream.range(0, venue.file.shards)
                .mapToObj(shard -> venue.cluster(shard).map(LocalCluster::status))
                .toList();
    }

    /** Asks all at once, so that parts which hang cost one timeout together. */
    List<PartStatus> all() {
        List<CompletableFuture<PartStatus>> answers = venue.parts.stream()
                .map(part ->
                        CompletableFuture.supplyAsync(() -> of(part), task -> new Thread(task, "venue-status").start()))
                .toList();
        return answers.stream().map(CompletableFuture::join).toList();
    }

    Optional<ClusterStatus> cluster(int shard) {
        return clusters.get(shard);
    }

    PartStatus of(Part part) {
        if (part.isNode()) {
            return ofNode(part);
        }
        PartProcess process = running.stream()
                .filter(each -> each.name().equals(part.name()))
                .findFirst()
                .orElse(null);
        if (process == null) {
            return down(part);
        }
        PartProbe probe = new PartProbe(venue.file.probeHost(), process.ports().get(0));
        Map<String, Double> metrics = probe.metrics();
        String obstacle = metrics.isEmpty() ? "it does not answer" : probe.obstacle();
        if (obstacle == null
                && metrics.entrySet().stream()
                        .anyMatch(each -> each.getKey().startsWith("relay_route_stuck") && each.getValue() > 0)) {
            obstacle = "a route is stuck; see 'tally shards transfers'";
        }
        List<Integer> leaderless = shardsOf(part)
                .filter(shard ->
                        clusters.get(shard).flatMap(ClusterStatus::leader).isEmpty())
                .boxed()
                .toList();
        String outage = leaderless.isEmpty()
                ? null
                : venue.isSharded()
                        ? leaderless.stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", ", "no leader in shard ", ""))
                        : MetricsPages.NO_LEADER;
        // A part notices this only after a timeout. A backup can still copy what the nodes have.
        if (obstacle == null
                && part.kind() != PartKind.BACKUP
                && leaderless.size() == shardsOf(part).count()) {
            obstacle = outage;
        }
        List<String> notes = new ArrayList<>(Arrays.asList(obstacle, outage));
        notes.addAll(metrics.isEmpty() ? List.of() : probe.warnings());
        notes.add(heapWarning(part));
        notes.add(process.isCurrent(venue, part) ? null : "runs with old settings");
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
        Double age = age(part);
        boolean isLagging = lag != null && lag > part.kind().maxLagSeconds || age != null && age > MAX_AGE_SECONDS;
        return new PartStatus(
                part,
                obstacle == null ? isLagging ? PartStatus.LAGGING : PartStatus.UP : PartStatus.NOT_READY,
                process.handle().pid(),
                lagEvents(part, metrics),
                lag,
                age,
                free == null ? freeBytes(disk(part)) : Long.valueOf(free.longValue()),
                expiry == null ? null : Instant.ofEpochSecond(expiry.longValue()),
                note(notes.stream()));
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
        RemoteCluster asked = new RemoteCluster(leader, viewKey());
        asked.look();
        return asked;
    }

    /** A key with the role view; null if this user can read none. */
    private SigningKey viewKey() {
        try {
            return venue.parts.stream()
                    .filter(part -> part.kind() != PartKind.RELAY)
                    .flatMap(part -> part.values("--key"))
                    .map(venue.folder::resolve)
                    .filter(Files::isReadable)
                    .findFirst()
                    .map(SigningKey::read)
                    .orElse(null);
        } catch (IllegalArgumentException | IllegalStateException | UncheckedIOException e) {
            // The key's own part reports the damage.
            return null;
        }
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
            case NODE -> venue.folder(part.shard()).resolve("node-" + part.index());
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
                        running.isEmpty()
                                ? null
                                : part.lastLines(1).stream()
                                        .map(line -> venue.folder.relativize(part.log()) + " ends with: " + line)
                                        .findFirst()
                                        .orElse(null))));
    }

    private PartStatus ofNode(Part part) {
        ClusterStatus cluster = clusters.get(part.shard()).orElse(null);
        NodeStatus node = cluster == null ? null : cluster.nodes().get(part.index());
        if (node == null || !node.isRunning()) {
            return down(part);
        }
        String obstacle = cluster.takesPart(node.id())
                ? new PartProbe(venue.file.probeHost(), part.metricsPort()).obstacle()
                : node.state() == NodeStatus.State.UP ? "it has no leader" : Wording.word(node.state());
        String state = site == SiteState.RETIRED ? PartStatus.RETIRED : PartStatus.UP;
        return new PartStatus(
                part,
                obstacle == null ? node.isDamaged() ? PartStatus.DAMAGED : state : PartStatus.NOT_READY,
                node.pid(),
                behind(part.shard(), node.market().lastSeq()),
                null,
                null,
                freeBytes(disk(part)),
                null,
                note(Stream.of(
                        obstacle == null ? Wording.word(node.role()) : obstacle,
                        node.warning(),
                        obstacle == null && node.isLeading() ? stalePrices(part) : null)));
    }

    /** A price feed is no part of the venue, so only the leader shows that it has stopped. */
    private String stalePrices(Part leader) {
        long stale = new PartProbe(venue.file.probeHost(), leader.metricsPort())
                .metrics()
                .getOrDefault("derivatives_stale{member=\"" + leader.index() + "\"}", 0.0)
                .longValue();
        return stale > 0 ? Wording.count(stale, "derivative") + " without a current price: check the price feed" : null;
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
