package org.tallystick.venue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.base.Daemons;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.Waiting;
import org.tallystick.node.storage.Reseed;

/** Asks the other hosts of a venue, and keeps this one from a step that would split or stop the venue. */
public record OtherHosts(Venue venue) {
    /** Starts a question on a thread of its own, so that dead hosts cost one timeout together. */
    public static <T> CompletableFuture<T> ask(Supplier<T> question) {
        return CompletableFuture.supplyAsync(
                question,
                task -> Daemons.named("venue-question").newThread(task).start());
    }

    /** The notes of the other hosts that answer. */
    public Map<String, HostNote> notes() {
        Map<String, CompletableFuture<Optional<HostNote>>> asked = new LinkedHashMap<>();
        venue.file.hosts.all().stream()
                .filter(host -> !host.equals(venue.host))
                .forEach(host -> asked.put(host, ask(() -> noteOf(host))));
        Map<String, HostNote> notes = new LinkedHashMap<>();
        asked.forEach((host, answer) -> answer.join().ifPresent(note -> notes.put(host, note)));
        return notes;
    }

    /** Any part has the note. A host with another file may run other parts, or another node. */
    private Optional<HostNote> noteOf(String host) {
        for (int port : Stream.concat(venue.partsOn(host).stream(), venue.allParts.stream())
                .map(Part::metricsPort)
                .distinct()
                .toList()) {
            try {
                return Optional.of(new PartProbe(host, port).hostNote());
            } catch (IOException e) {
                if (PartProbe.isUnreachable(e)) {
                    break;
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Throws unless this host's file and keys fit those of the others, and returns what the operator should know. A file fits
     * if the others have it too, or have the one that it replaces. A host that only starts its own file again may be behind.
     */
    public List<String> checkFiles(HostNote own, Map<String, HostNote> notes) throws IOException {
        boolean isUnchanged =
                HostNote.read(venue.folder).filter(own::hasSameFile).isPresent();
        List<String> remarks = new ArrayList<>();
        notes.forEach((host, theirs) -> {
            if (own.isAheadOf(theirs) && !(isUnchanged && theirs.isAheadOf(own))) {
                remarks.add(host + " still runs the earlier venue file: copy this one there, and run 'tally venue up'");
            } else if (isUnchanged && (theirs.isAheadOf(own) || own.isAheadOf(theirs))) {
                remarks.add(
                        host + " runs another venue file (" + own.differenceTo(theirs) + "): give all hosts the same");
            } else if (!own.hasSameFile(theirs)) {
                throw new IllegalArgumentException(host + " runs another venue file: " + own.differenceTo(theirs)
                        + ". Nothing was changed. Give all hosts the same file");
            }
            own.keysUnlike(theirs).forEach(file -> {
                throw new IllegalArgumentException(
                        host + " has another " + file + ". Nothing was changed. Give all hosts the same key");
            });
        });
        return remarks;
    }

    /** Empty nodes on all hosts would silently begin a new exchange, for example if their disks are not mounted. */
    void checkRecordExists(Map<String, HostNote> notes) {
        for (Part node : venue.parts(PartKind.NODE)) {
            int shard = node.shard();
            if (venue.hasBegun(shard)
                    && Reseed.isEmpty(venue.nodeFolder(node))
                    && notes.values().stream().noneMatch(note -> note.hasRecord(shard))
                    && states(shard).stream().noneMatch(NodeStatus.State.UP::equals)) {
                throw new IllegalStateException(node.title() + " has no data, and no host that has the record answers,"
                        + " so nothing was started. Start those hosts first, or run 'tally venue restore' on all");
            }
        }
    }

    List<NodeStatus.State> states(int shard) {
        return venue.remote(shard).look().nodes().stream()
                .map(NodeStatus::state)
                .toList();
    }

    /** Why a shard would lose its majority without one of this host's nodes; empty if none would. */
    public Optional<String> whyNeeded(List<Part> nodes) {
        for (Part node : venue.file.nodes == 1 ? List.<Part>of() : nodes) {
            List<NodeStatus> seen = venue.remote(node.shard()).look().nodes();
            List<NodeStatus> absent = seen.stream()
                    .filter(each -> each.state() != NodeStatus.State.UP)
                    .toList();
            if (absent.stream().noneMatch(each -> each.id() == node.index())
                    && seen.size() - absent.size() - 1 <= seen.size() / 2) {
                return Optional.of("without " + node.title() + " the exchange has no majority, because of "
                        + absent.stream()
                                .map(each -> describe(node.shard(), each))
                                .collect(Collectors.joining(" and ")));
            }
        }
        return Optional.empty();
    }

    private String describe(int shard, NodeStatus node) {
        List<String> hosts = venue.file.hosts.of(PartKind.NODE);
        return "node-" + node.id() + (node.id() < hosts.size() ? " on " + hosts.get(node.id()) : "")
                + (node.state() == NodeStatus.State.UNREACHABLE
                        ? ", which does not answer"
                                + (node.id() < hosts.size()
                                        ? " on port "
                                                + venue.members(shard)
                                                        .get(node.id())
                                                        .basePort()
                                        : "")
                        : ", which is not ready");
    }

    /**
     * Waits until no other host restarts a node, and tells the others that this one does. Throws if the venue cannot spare the
     * nodes. Of two hosts that ask at once, the earlier in the list goes first.
     */
    void takeTurn(List<Part> nodes, Duration timeout, Consumer<String> say) throws IOException {
        HostNote applied = HostNote.read(venue.folder).orElse(null);
        if (nodes.isEmpty() || applied == null) {
            return;
        }
        List<String> busy = restarting();
        if (!busy.isEmpty()) {
            say.accept("waiting for " + String.join(", ", busy) + ", where a node restarts");
        }
        boolean hasTurn = Waiting.until(timeout, () -> tryTurn(applied));
        Optional<String> why = hasTurn
                ? whyNeeded(nodes)
                : Optional.of("a node has been restarting on another host for " + timeout.toSeconds() + " s");
        if (why.isPresent()) {
            applied.restarting(false).write(venue);
            throw new IllegalStateException("nothing was changed: " + why.get()
                    + ". Bring that host back first, or add --force to pause trading");
        }
    }

    private boolean tryTurn(HostNote applied) throws IOException {
        List<String> order = venue.file.hosts.all();
        boolean mustYield = restarting().stream().anyMatch(host -> order.indexOf(host) < order.indexOf(venue.host));
        applied.restarting(!mustYield).write(venue);
        return !mustYield && restarting().isEmpty();
    }

    private List<String> restarting() {
        return notes().entrySet().stream()
                .filter(each -> each.getValue().isRestarting())
                .map(Map.Entry::getKey)
                .toList();
    }
}
