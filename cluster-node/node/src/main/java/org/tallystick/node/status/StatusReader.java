package org.tallystick.node.status;

import io.aeron.AeronCounters;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ElectionState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.status.AtomicCounter;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.capacity.ClientCapacity;
import org.tallystick.node.consensus.HandoverObstacle;
import org.tallystick.node.consensus.Placement;
import org.tallystick.node.counters.CatchUpProgress;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.memory.MemoryAdvice;
import org.tallystick.node.storage.LogEntries;

/** Reads a node's status from its counters and its folder. Any thread and process of its machine may, also the node's own. */
public record StatusReader(int id, CounterValues counters) {
    /** The warning of a shard that is not reconciled. */
    public static final String MONEY_HELD =
            "this shard was restored, and holds its money until you run 'tally shards reconcile'";

    /** The warning of one that lists differences. */
    public static final String UNBOOKED =
            "lost transfers between shards are not booked yet; run 'tally shards reconcile'";

    public static final String WARMING_UP = "warming up";

    /** Aeron's stream of the Raft log. */
    private static final int LOG_STREAM_ID = 100;

    private static final int CLUSTER_ID = 0;
    private static final String BOUND = "BOUND_";

    /** Reads the counters of a media driver, which may be null, or not running. */
    public static StatusReader of(int id, Path aeronFolder) {
        return new StatusReader(
                id,
                aeronFolder == null
                        ? CounterValues.NONE
                        : CountersFile.read(aeronFolder, counters -> CounterValues.read(counters, id))
                                .orElse(CounterValues.NONE));
    }

    /** Exists while the node warms up. */
    public static Path warmUpFolder(Path aeronFolder) {
        return aeronFolder.resolve("warm-up");
    }

    /** The warning of a node that warms up; null for any other. The folder may be null. */
    public static String warmingUp(Path aeronFolder) {
        return aeronFolder != null && Files.exists(warmUpFolder(aeronFolder)) ? WARMING_UP : null;
    }

    /** The state of a node whose process runs; {@code isWaiting} if it lacks the log, or consent to its clock. */
    public NodeStatus.State state(boolean isWaiting) {
        long election = counters.ofAeron(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID);
        if (election == ElectionState.CLOSED.code()) {
            return NodeStatus.State.UP;
        }
        if (isWaiting) {
            return NodeStatus.State.WAITING;
        }
        return election == NodeCounter.UNKNOWN ? NodeStatus.State.STARTING : NodeStatus.State.ELECTION;
    }

    /** Adds the counters to what is known of the process and the disk. The process and each warning may be null. */
    public NodeStatus status(
            Path folder, ProcessHandle process, NodeStatus.State state, long diskBytes, String... warnings) {
        String warning = Stream.concat(
                        Stream.of(warnings),
                        Stream.of(
                                catchingUp(state),
                                MemoryAdvice.shortage(counters),
                                ClientCapacity.shortage(counters),
                                notOpen(),
                                unreconciled(),
                                withoutBudget()))
                .filter(Objects::nonNull)
                .collect(Collectors.joining("; "));
        Duration uptime = Optional.ofNullable(process)
                .flatMap(alive -> alive.info().startInstant())
                .map(began -> Duration.between(began, Instant.now()))
                .orElse(null);
        return new NodeStatus(
                id,
                process == null ? NodeStatus.NONE : process.pid(),
                state,
                NodeStatus.Role.values()[(int) counters.ofAeron(AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID) + 1],
                counters.ofAeron(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID),
                counters.ofAeron(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID),
                recorded(LOG_STREAM_ID),
                recorded(EventStreamFormat.STREAM_ID),
                counters.get(NodeCounter.CONNECTIONS),
                counters.ofAeron(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID),
                new NodeStatus.Market(
                        counters.get(NodeCounter.SESSIONS_ATTACHED),
                        counters.get(NodeCounter.BOOKS),
                        counters.get(NodeCounter.LIVE_ORDERS),
                        counters.get(NodeCounter.EVENT_SEQUENCE),
                        counters.get(NodeCounter.RULES_VERSION),
                        counters.get(NodeCounter.RULES_VERSION_KNOWN),
                        capacityUsed()),
                diskBytes,
                uptime,
                warning.isEmpty() ? null : warning,
                new NodeStatus.Clocks(
                        known(NodeCounter.CLOCK_OFFSET, micros -> Duration.of(micros, ChronoUnit.MICROS)),
                        known(NodeCounter.ENGINE_TIME, Instant::ofEpochMilli),
                        known(NodeCounter.ENGINE_TIME_AHEAD, Duration::ofMillis)),
                catchUp(state),
                site(folder));
    }

    /** From the note in a node's folder, and a leader's counters. */
    public NodeStatus.Site site(Path folder) {
        Placement placement = SiteNote.read(folder);
        return new NodeStatus.Site(placement.site(), placement.preferredSite(), handover());
    }

    private String handover() {
        long obstacle = counters.get(NodeCounter.HANDOVER_OBSTACLE);
        if (obstacle < 0 || obstacle >= HandoverObstacle.values().length) {
            return "";
        }
        Duration wait = known(NodeCounter.HANDOVER_WAIT, Duration::ofNanos);
        return HandoverObstacle.values()[(int) obstacle].text
                + (wait == null ? "" : "; handover in " + (wait.toSeconds() + 1) + " s");
    }

    private <T> T known(NodeCounter counter, LongFunction<T> type) {
        return counters.get(counter) == NodeCounter.UNKNOWN ? null : type.apply(counters.get(counter));
    }

    private String catchingUp(NodeStatus.State state) {
        CatchUpProgress progress = catchUp(state);
        if (progress != null) {
            return progress.describe();
        }
        return counters.get(NodeCounter.CATCH_UP_INTAKE_LIMIT) > 0
                ? "limits its intake, so that a member can catch up"
                : null;
    }

    /** The counters trail the end of an election, and stand still in a paused process. */
    private CatchUpProgress catchUp(NodeStatus.State state) {
        return state == NodeStatus.State.ELECTION || state == NodeStatus.State.WAITING
                ? CatchUpProgress.read(counters)
                : null;
    }

    private String withoutBudget() {
        long version = counters.get(NodeCounter.RULES_VERSION);
        return version > 0 && !new Rules((int) version).has(Rules.Feature.WORK_BUDGET)
                ? "under version " + version + " of the rules, one order can stall every instrument for minutes;"
                        + " see 'tally cluster upgrade --help'"
                : null;
    }

    private String notOpen() {
        return isFenced() ? "takes no commands, because it has found the mark of a takeover" : warningOf(siteState());
    }

    /** Null for an open site. */
    public static String warningOf(SiteState site) {
        return switch (site) {
            case RETIRED -> "retired: another site has taken over. See 'tally cluster lost'";
            case CLOSED -> "closed after a restore, until 'tally venue open' or 'tally cluster open'";
            case OPENING -> "opening: it is cancelling the restored orders";
            default -> null;
        };
    }

    /** A node that does not say counts as open. */
    public SiteState siteState() {
        return SiteState.get((short) Math.max(0, counters.get(NodeCounter.SITE_STATE)));
    }

    /** Whether the node has a mark that it has not judged or applied yet. */
    public boolean isFenced() {
        return counters.get(NodeCounter.SITE_FENCED) > 0;
    }

    private String unreconciled() {
        if (holdsMoney()) {
            return MONEY_HELD;
        }
        return counters.get(NodeCounter.SHARD_DIFFERENCES) > 0 ? UNBOOKED : null;
    }

    /** An election closes before the service has applied its term, and a restore with it. */
    public boolean hasAppliedTerm() {
        return counters.get(NodeCounter.LEADERSHIP_TERM)
                == counters.ofAeron(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID);
    }

    public boolean holdsMoney() {
        return counters.get(NodeCounter.MONEY_HELD) > 0;
    }

    private Map<String, Long> capacityUsed() {
        Map<String, Long> used = new LinkedHashMap<>();
        for (NodeCounter counter : NodeCounter.values()) {
            if (counter.name().startsWith(BOUND) && counters.get(counter) != NodeCounter.UNKNOWN) {
                used.put(counter.name().substring(BOUND.length()).toLowerCase(Locale.ROOT), counters.get(counter));
            }
        }
        return used;
    }

    private long recorded(int streamId) {
        return counters.recordings().stream()
                .filter(recording -> recording.streamId() == streamId)
                .mapToLong(CounterValues.Recording::position)
                .max()
                .orElse(NodeStatus.NONE);
    }

    /** Log position of the newest snapshot in a node's folder; {@link NodeStatus#NONE} without one, and while one is written. */
    public static long snapshotPosition(Path folder) {
        LogEntries entries = new LogEntries(folder.resolve("cluster"));
        List<LogEntries.Snapshot> snapshots = entries.hasUnfinished() ? List.of() : entries.snapshots();
        return snapshots.isEmpty() ? NodeStatus.NONE : snapshots.get(0).logPosition();
    }

    /** Sets the control toggle of a leader; returns false if it is busy with an earlier request, or has stopped. */
    public static boolean requestSnapshot(Path aeronFolder) {
        return CountersFile.change(aeronFolder, counters -> {
                    AtomicCounter toggle = ClusterControl.findControlToggle(counters, CLUSTER_ID);
                    return toggle != null && ClusterControl.ToggleState.SNAPSHOT.toggle(toggle);
                })
                .orElse(false);
    }
}
