package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.tallystick.base.AtomicFile;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Threading;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.node.local.LocalShards;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.Waiting;
import org.tallystick.node.status.TakeoverWatch;

/** Brings the clusters of a venue in line with its file, in the way of {@code cluster start} and {@code cluster restart}. */
record VenueNodes(Venue venue, Duration timeout, Consumer<String> say) {
    /** Writes the clusters' settings, and starts nothing. */
    void prepare() throws IOException {
        Map<Path, LocalClusterConfig> configs = new HashMap<>();
        for (int shard = 0; shard < venue.file.shards; shard++) {
            LocalClusterConfig config = config(shard);
            LocalCluster.placeAt(config, venue.basePort(shard));
            if (venue.isSpread()) {
                LocalCluster.spread(venue.folder(shard), venue.spread(shard));
            }
            configs.put(venue.folder(shard), config);
            int port = venue.members(shard).get(0).basePort();
            if (port != venue.basePort(shard)) {
                say.accept("nodes and feeds keep the ports of their first start, from " + port
                        + ": 'ports' moves only the other parts' metrics");
            }
        }
        LocalShards.warnings(venue.folder).forEach(say);
        if (venue.isSharded()) {
            LocalShards.prepare(venue.folder, venue.file.shards, configs::get);
        } else {
            LocalCluster.prepare(configs.get(venue.folder));
        }
        for (int shard = 0; shard < venue.file.shards; shard++) {
            noteBackup(shard);
        }
    }

    /** The nodes look there for the mark of a takeover. Unlike a setting, it can change while they run. */
    private void noteBackup(int shard) throws IOException {
        Path note = venue.folder(shard).resolve(TakeoverWatch.BACKUP_NOTE);
        if (!venue.runsHere(PartKind.BACKUP)) {
            Files.deleteIfExists(note);
        } else {
            Path backup = venue.backup(shard);
            AtomicFile.ownerOnly(note)
                    .forced()
                    .write((backup.startsWith(venue.folder)
                                    ? venue.folder(shard).relativize(backup)
                                    : backup)
                            .toString());
        }
    }

    /** Whether another site has taken over a shard. Marks that do not count get a warning. */
    boolean isRetired(Consumer<String> warnings) {
        boolean isRetired = venue.siteState() == SiteState.RETIRED;
        for (Part backup : venue.parts(PartKind.BACKUP)) {
            try (MarkCourier marks =
                    new MarkCourier(venue.backup(backup.shard()), venue.members(backup.shard()), warnings)) {
                isRetired |= marks.deliver();
            }
        }
        return isRetired;
    }

    private LocalClusterConfig config(int shard) throws IOException {
        VenueFile file = venue.file;
        LocalClusterConfig.Builder config = LocalClusterConfig.builder(venue.folder(shard))
                .nodes(file.nodes)
                .durability(Durability.valueOf(file.durability.toUpperCase(Locale.ROOT)))
                .threading(file.threading == null ? null : Threading.valueOf(file.threading.toUpperCase(Locale.ROOT)))
                .heap(file.heap(PartKind.NODE));
        venue.parts(PartKind.NODE).stream().limit(1).forEach(node -> config.jvmFlag(PartProcess.flag(venue, node)));
        venue.nodeFlags(shard).forEach(config::jvmFlag);
        Map<String, String> started = venue.started(shard);
        for (NodeSettings.Key key : NodeSettings.Key.values()) {
            if (started.containsKey("set." + key.text) && !venue.nodeSettings().containsKey(key.text)) {
                say.accept("reset node." + key.text + ", which " + VenueFolder.FILE + " does not have");
                config.setting(key.text, "");
            }
        }
        venue.nodeSettings().forEach(config::setting);
        return config.build();
    }

    private LocalCluster cluster(Part node) {
        return venue.cluster(node.shard()).orElseThrow();
    }

    /** Starts the nodes that do not run, and returns them. */
    List<Part> startMissing() {
        List<Part> started = new ArrayList<>();
        for (Part node : venue.parts(PartKind.NODE)) {
            if (!cluster(node).start(List.of(node.index())).isEmpty()) {
                say.accept(node.name() + " started");
                started.add(node);
            }
        }
        return started;
    }

    /** Waits for all nodes, and returns what is wrong with them. Throws that if a shard is left without a leader. */
    List<String> await() {
        List<String> failures = new ArrayList<>();
        for (int shard = 0; shard < venue.file.shards; shard++) {
            LocalCluster cluster = venue.cluster(shard).orElseThrow();
            try {
                cluster.awaitReady(timeout);
            } catch (LocalClusterException e) {
                Waiting.until(
                        timeout,
                        () -> cluster.leader().isPresent()
                                || cluster.glance().nodes().stream()
                                                .filter(node ->
                                                        node.isRunning() && node.state() != NodeStatus.State.WAITING)
                                                .count()
                                        <= venue.file.nodes / 2);
                if (cluster.leader().isEmpty()) {
                    throw e;
                }
                failures.add(e.getMessage());
            }
        }
        return failures;
    }

    boolean isCurrent(Part node, List<PartProcess> running) {
        long pid = cluster(node).glanceAt(node.index()).pid();
        return running.stream().anyMatch(process -> process.handle().pid() == pid && process.isCurrent(venue, node));
    }

    /** The running nodes that have old settings, or that the user has named. */
    List<Part> due(List<Part> named, List<PartProcess> running) {
        return venue.parts(PartKind.NODE).stream()
                .filter(venue::isRunning)
                .filter(node -> named.contains(node) || !isCurrent(node, running))
                .toList();
    }

    /** Restarts nodes of different shards, and waits for none. */
    void restartOwn(List<Part> nodes) {
        for (Part node : nodes) {
            say.accept("restarting " + node.name() + (venue.file.nodes == 1 ? "; trading pauses" : ""));
            cluster(node).restart(node.index());
        }
    }

    /** Restarts nodes one by one, leaders last, and never one that its cluster cannot spare. */
    void restart(List<Part> nodes) {
        Map<Part, Integer> turns = new HashMap<>();
        for (Part node : nodes) {
            ClusterStatus status = cluster(node).glance();
            turns.put(
                    node,
                    status.takesPart(node.index())
                            ? status.nodes().get(node.index()).isLeading() ? 2 : 1
                            : 0);
        }
        for (Part node : nodes.stream().sorted(Comparator.comparing(turns::get)).toList()) {
            LocalCluster cluster = cluster(node);
            if (turns.get(node) > 0) {
                cluster.awaitReady(timeout);
            }
            restartOwn(List.of(node));
            cluster.awaitReady(timeout, List.of(node.index()));
        }
    }
}
