package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Member;
import org.tallystick.node.local.DetachedJvm;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.Waiting;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.node.status.RestoreCheck;

/**
 * What one host waits for before its other parts can start: a cluster that works, and registered keys. The operator starts the
 * hosts one after the other, so {@code up} leaves a wait for other hosts to a process in the background.
 */
public final class HostStart {
    /** The hidden option of {@code venue up} in that process. */
    public static final String OPTION = "--await-hosts";

    private static final String LOG = "logs/up.log";
    private static final int LOG_LINES = 3;

    private final Venue venue;

    /** As of the last look: what is missing, or null. */
    private String obstacle;

    /** As of the last look: whether only another host can remove the obstacle. */
    private boolean needsOthers;

    HostStart(Venue venue) {
        this.venue = venue;
    }

    /**
     * Waits until this host's nodes take part, and every shard has a leader. Returns what other hosts must do first, if
     * anything. Throws if a node ends, or the time is over.
     */
    Optional<String> awaitClusters(Duration timeout) {
        if (!Waiting.until(timeout, () -> look() || needsOthers)) {
            throw new IllegalStateException("after " + timeout.toSeconds() + " s, " + obstacle);
        }
        return Optional.ofNullable(obstacle);
    }

    /** Returns whether all shards work. Throws if a node of this host has ended. */
    boolean look() {
        obstacle = null;
        for (int shard = 0; shard < venue.file.shards && obstacle == null; shard++) {
            look(shard);
        }
        return obstacle == null;
    }

    private void look(int shard) {
        Part own = venue.parts(PartKind.NODE).stream()
                .filter(node -> node.shard() == shard)
                .findFirst()
                .orElse(null);
        if (own != null
                && !venue.cluster(shard).orElseThrow().glanceAt(own.index()).isRunning()) {
            throw new IllegalStateException(own.title() + " has exited. " + own.log() + " ends with\n  "
                    + String.join("\n  ", own.lastLines(LOG_LINES)));
        }
        List<NodeStatus> nodes = venue.remote(shard).look().nodes();
        boolean hasLeader = nodes.stream().anyMatch(node -> node.state() == NodeStatus.State.UP);
        NodeStatus self = own == null || own.index() >= nodes.size() ? null : nodes.get(own.index());
        if (hasLeader && (own == null || self != null && self.state() == NodeStatus.State.UP)) {
            return;
        }
        List<NodeStatus> silent = nodes.stream()
                .filter(node -> node.state() == NodeStatus.State.UNREACHABLE && !node.equals(self))
                .toList();
        boolean isWaiting = self != null && self.state() == NodeStatus.State.WAITING;
        boolean hasStarted = own == null || isWaiting || self != null && self.state() == NodeStatus.State.ELECTION;
        String warning = self == null || self.warning() == null ? "" : self.warning();
        if (warning.contains(RestoreCheck.ASKING) || warning.contains(RestoreCheck.DIFFERENCE)) {
            needsOthers = warning.contains(RestoreCheck.DIFFERENCE);
            obstacle = warning;
            return;
        }
        needsOthers = !hasLeader && hasStarted && silent.size() > (isWaiting || own == null ? 0 : nodes.size() / 2);
        List<Member> members = venue.members(shard);
        Stream<String> absence = silent.stream()
                .filter(node -> node.id() < members.size())
                .map(node -> members.get(node.id()).toString())
                .reduce((one, other) -> one + " and " + other)
                .map(addresses -> "no answer from " + addresses)
                .stream();
        obstacle = needsOthers
                ? absence.collect(Collectors.joining())
                : Stream.of(
                                Stream.of(
                                        hasLeader ? own.title() + " does not take part" : "the exchange has no leader"),
                                absence,
                                Stream.of(warning).filter(text -> !text.isEmpty()))
                        .flatMap(words -> words)
                        .collect(Collectors.joining("; "));
    }

    /** Whether the exchange knows the keys of this host's parts. */
    boolean areKeysRegistered() {
        List<SigningKey> keys = venue.parts.stream()
                .filter(part -> part.key() != null)
                .map(part -> part.key().file(venue.folder))
                .distinct()
                .map(SigningKey::read)
                .toList();
        return IntStream.range(0, venue.file.shards).allMatch(shard -> areKnown(shard, keys));
    }

    private boolean areKnown(int shard, List<SigningKey> keys) {
        RemoteCluster all = venue.remote(shard);
        List<Member> members = venue.members(shard);
        List<Member> one = all.look().nodes().stream()
                .filter(node -> node.state() == NodeStatus.State.UP && node.id() < members.size())
                .map(node -> members.get(node.id()))
                .limit(1)
                .toList();
        // Before the genesis no key is registered, and a node logs each that it rejects.
        boolean lacksGenesis = venue.runsHere(PartKind.NODE) && all.identity().isEmpty();
        return !one.isEmpty()
                && !lacksGenesis
                && keys.stream().map(key -> new RemoteCluster(one, key)).allMatch(asked -> {
                    asked.look();
                    return asked.knowsKey();
                });
    }

    /** Starts the process that completes this {@code up}, and returns its log. */
    Path continueInBackground(String mainClass, List<String> options) throws IOException {
        Path log = venue.folder.resolve(LOG);
        Files.createDirectories(log.getParent());
        List<String> words = new ArrayList<>(List.of("venue", "up", OPTION, "--dir=" + venue.folder));
        words.addAll(options);
        new DetachedJvm(venue.folder, log)
                .start(
                        mainClass,
                        "256m",
                        List.of("-Xms32m", "-XX:TieredStopAtLevel=1", flag(venue.folder)),
                        words,
                        Map.of());
        return log;
    }

    private static String flag(Path folder) {
        return "-Dtally.awaits=" + PartProcess.digest(folder.toString());
    }

    /** The process that completes an {@code up} of this directory, if there is one. */
    public static List<ProcessHandle> inBackground(Path folder) {
        return ProcessHandle.allProcesses()
                .filter(each -> !each.equals(ProcessHandle.current())
                        && each.info().command().orElse("").contains("/java")
                        && each.info().commandLine().orElse("").contains(" " + flag(folder) + " "))
                .toList();
    }

    /** Ends that process. The caller holds the venue's lock, so the process is only waiting. */
    public static void cancel(Path folder) {
        inBackground(folder).forEach(ProcessHandle::destroyForcibly);
    }
}
