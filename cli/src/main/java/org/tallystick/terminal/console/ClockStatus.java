package org.tallystick.terminal.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.ClockText;

/** The clocks of a cluster, as the status of a cluster and of a venue shows them. */
public final class ClockStatus {
    private ClockStatus() {}

    /** Empty without a leader that reports its clocks. */
    public static Optional<String> line(ClusterStatus status) {
        String offsets = status.nodes().stream()
                .map(node -> node.clocks().offset())
                .map(offset -> offset == null ? "-" : String.format(Locale.ROOT, "%+.3f s", offset.toMillis() / 1e3))
                .collect(Collectors.joining(", "));
        return status.leader()
                .map(NodeStatus::clocks)
                .filter(clocks -> clocks.offset() != null)
                .map(clocks -> "clocks: " + engineTime(clocks) + "offsets from the majority " + offsets);
    }

    private static String engineTime(NodeStatus.Clocks clocks) {
        if (clocks.engineTime() == null || clocks.engineAhead() == null) {
            return "";
        }
        Duration ahead = clocks.engineAhead();
        return "engine time " + clocks.engineTime().truncatedTo(ChronoUnit.SECONDS) + ", "
                + (ahead.toSeconds() == 0 ? "in step with" : ClockText.offset(ahead.toNanos()))
                + " the cluster's clock; ";
    }

    /** Adds what a node reports to its object. */
    public static void put(ObjectNode json, NodeStatus.Clocks clocks) {
        Optional.ofNullable(clocks.offset()).ifPresent(offset -> json.put("clockOffsetMs", offset.toMillis()));
        Optional.ofNullable(clocks.engineTime()).ifPresent(time -> json.put("engineTimeMs", time.toEpochMilli()));
        Optional.ofNullable(clocks.engineAhead()).ifPresent(ahead -> json.put("engineAheadMs", ahead.toMillis()));
    }
}
