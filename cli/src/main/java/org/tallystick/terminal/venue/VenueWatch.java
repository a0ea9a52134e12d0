package org.tallystick.terminal.venue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.terminal.desk.Wording;

/** Compares each part of a venue with what the leaders had when this was created. */
final class VenueWatch {
    private static final int MAX_AGE_SECONDS = 600;

    private final Venue venue;
    private final List<PartProcess> running;
    private final List<Optional<ClusterStatus>> clusters;

    VenueWatch(Venue venue) throws IOException {
        this.venue = venue;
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
        PartProbe probe = new PartProbe(process.ports().get(0));
        Map<String, Double> metrics = probe.metrics();
        String obstacle = metrics.isEmpty() ? "it does not answer" : probe.obstacle();
        if (obstacle == null
                && metrics.entrySet().stream()
                        .anyMatch(each -> each.getKey().startsWith("relay_route_stuck") && each.getValue() > 0)) {
            obstacle = "a route is stuck; see 'tally shards transfers'";
        }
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
                obstacle != null || process.isCurrent(venue, part) ? obstacle : "runs with old settings");
    }

    private PartStatus down(Part part) {
        return new PartStatus(
                part,
                PartStatus.DOWN,
                null,
                null,
                null,
                age(part),
                running.isEmpty()
                        ? null
                        : part.lastLines(1).stream()
                                .map(line -> venue.folder.relativize(part.log()) + " ends with: " + line)
                                .findFirst()
                                .orElse(null));
    }

    private PartStatus ofNode(Part part) {
        ClusterStatus cluster = clusters.get(part.shard()).orElse(null);
        NodeStatus node = cluster == null ? null : cluster.nodes().get(part.index());
        if (node == null || !node.isRunning()) {
            return down(part);
        }
        String obstacle = cluster.takesPart(node.id())
                ? new PartProbe(part.metricsPort()).obstacle()
                : node.state() == NodeStatus.State.UP ? "it has no leader" : Wording.word(node.state());
        return new PartStatus(
                part,
                obstacle == null ? node.isDamaged() ? PartStatus.DAMAGED : PartStatus.UP : PartStatus.NOT_READY,
                node.pid(),
                behind(part.shard(), node.market().lastSeq()),
                null,
                null,
                (obstacle == null ? Wording.word(node.role()) : obstacle)
                        + (node.warning() == null ? "" : "; " + node.warning()));
    }

    private Long lagEvents(Part part, Map<String, Double> metrics) {
        String name = part.kind() == PartKind.BACKUP ? "backup_last_event" : part.kind().server + "_event_sequence";
        return IntStream.range(0, venue.file.shards)
                .filter(shard -> part.shard() == Part.ALL_SHARDS || part.shard() == shard)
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
