package org.tallystick.node.metrics;

import io.aeron.AeronCounters;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.metrics.Metrics;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.TimeMetric;
import org.tallystick.node.storage.DiskRoom;
import org.tallystick.node.storage.ScrubNote;

/** All metrics of a node as text. */
record MetricsPage(int memberId, DiskRoom room) {
    /** {@code values} are null where the node's parts have not started. */
    String render(CounterValues values, boolean isHealthy, boolean isReady) {
        ScrubNote scrub = ScrubNote.read(room.folder());
        Metrics metrics = Metrics.unnamed("member", Integer.toString(memberId))
                .add("healthy", "1 while the node runs and nothing has failed.", isHealthy ? 1 : 0)
                .add("ready", "1 while the node takes part in its cluster and keeps up.", isReady ? 1 : 0)
                .addDisk(room.free(), room.warning())
                .add("disk_reserve_bytes", "Free space below which the node stops, 0 for never.", room.reserve())
                .add(
                        "damaged_files",
                        "Files of log, events and snapshots in which the node has found damage.",
                        scrub.damagedFiles())
                .add(
                        "scrub_timestamp_seconds",
                        "When the node last finished checking all its files, 0 for never.",
                        scrub.passedSeconds());
        if (values != null) {
            addCounters(values, metrics);
            for (TimeMetric metric : TimeMetric.values()) {
                addTimes(metric, values, metrics);
            }
        }
        return metrics.text();
    }

    private static void addCounters(CounterValues values, Metrics metrics) {
        for (NodeCounter counter : NodeCounter.values()) {
            if (counter.metric != null && values.get(counter) != NodeCounter.UNKNOWN) {
                metrics.add(counter.metric, counter.help, values.get(counter) / Math.pow(10, counter.decimals));
            }
        }
        for (AeronMetric metric : AeronMetric.values()) {
            if (metric.value(values) != NodeCounter.UNKNOWN) {
                metrics.add(metric.text, metric.help, metric.value(values));
            }
        }
        Map<Integer, Long> rejects = values.rejects();
        for (RejectReason reason : RejectReason.values()) {
            Long count = rejects.get((int) reason.value());
            if (count != null) {
                metrics.add(
                        "rejects_total", "Rejects by reason; reasons that occurred.", count, "reason", reason.name());
            }
        }
        metrics.addEach(
                "archive_position_bytes",
                "Position up to which the archive has recorded a stream.",
                values.recordings(),
                CounterValues.Recording::position,
                each -> List.of("recording", Long.toString(each.id()), "stream", Integer.toString(each.streamId())));
    }

    private static void addTimes(TimeMetric metric, CounterValues values, Metrics metrics) {
        long sumNs = values.get(metric.sum);
        if (sumNs != NodeCounter.UNKNOWN) {
            double[] bounds = IntStream.range(0, TimeMetric.BUCKETS)
                    .mapToLong(metric::boundNs)
                    .mapToDouble(ns -> ns == Long.MAX_VALUE ? Double.POSITIVE_INFINITY : ns / 1e9)
                    .toArray();
            metrics.addHistogram(metric.metric, metric.help, bounds, values.times(metric), sumNs / 1e9);
        }
    }

    /** Metrics that show one of Aeron's counters. */
    enum AeronMetric {
        ROLE("cluster_role", "0 follower, 1 candidate, 2 leader.", AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID),
        TERM("cluster_term", "Leadership term.", AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID),
        ELECTION_STATE(
                "cluster_election_state",
                "17 when no election is in progress.",
                AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID),
        ELECTIONS(
                "cluster_elections_total", "Elections since the start.", AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID),
        COMMIT_POSITION(
                "cluster_commit_position_bytes",
                "Position of the log up to which it is committed, as far as this member knows.",
                AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID),
        SNAPSHOTS(
                "cluster_snapshots_total",
                "Snapshots since the start.",
                AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID),
        CLIENT_TIMEOUTS(
                "cluster_client_timeouts_total",
                "Connections closed because they timed out.",
                AeronCounters.CLUSTER_CLIENT_TIMEOUT_COUNT_TYPE_ID),
        CONSENSUS_ERRORS(
                "cluster_errors_total",
                "Errors and warnings of the consensus module.",
                AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID),
        SERVICE_ERRORS(
                "service_errors_total",
                "Errors and warnings of the service container.",
                AeronCounters.CLUSTER_CLUSTERED_SERVICE_ERROR_COUNT_TYPE_ID),
        ARCHIVE_ERRORS("archive_errors_total", "Errors of the archive.", AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID),
        REPLAYS(
                "archive_replays",
                "Replays that the archive serves.",
                AeronCounters.ARCHIVE_REPLAY_SESSION_COUNT_TYPE_ID),
        DRIVER_ERRORS(
                "driver_errors_total", "Errors of the media driver.", true, AeronCounters.SYSTEM_COUNTER_ID_ERRORS),
        NAKS(
                "driver_naks_sent_total",
                "Requests for packets that the network lost.",
                true,
                AeronCounters.SYSTEM_COUNTER_ID_NAK_MESSAGES_SENT),
        DRIVER_CLIENT_TIMEOUTS(
                "driver_client_timeouts_total",
                "Clients of the media driver dropped because they timed out.",
                true,
                AeronCounters.SYSTEM_COUNTER_ID_CLIENT_TIMEOUTS);

        final String text;
        final String help;
        private final boolean isOfDriver;
        private final int id;

        AeronMetric(String text, String help, int typeId) {
            this(text, help, false, typeId);
        }

        /** {@code id} is that of a counter of the media driver, or else a type of which a node has one. */
        AeronMetric(String text, String help, boolean isOfDriver, int id) {
            this.text = text;
            this.help = help;
            this.isOfDriver = isOfDriver;
            this.id = id;
        }

        long value(CounterValues values) {
            return isOfDriver ? values.ofDriver(id) : values.ofAeron(id);
        }
    }
}
