package org.tallystick.node.metrics;

import io.aeron.AeronCounters;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.TimeMetric;
import org.tallystick.node.storage.DiskRoom;
import org.tallystick.node.storage.ScrubNote;

/** All metrics of a node as text. */
record MetricsPage(int memberId, DiskRoom room) {
    private static final int NANO_DECIMALS = 9;

    /** {@code values} are null where the node's parts have not started. */
    String render(CounterValues values, boolean isHealthy, boolean isReady) {
        PrometheusText text = new PrometheusText(memberId);
        text.family("healthy", "gauge", "1 while the node runs and nothing has failed.")
                .sample(isHealthy ? 1 : 0);
        text.family("ready", "gauge", "1 while the node takes part in its cluster and keeps up.")
                .sample(isReady ? 1 : 0);
        writeDisk(text);
        if (values != null) {
            for (NodeCounter counter : NodeCounter.values()) {
                if (counter.metric != null) {
                    write(text, counter.metric, counter.help, values.get(counter), counter.decimals);
                }
            }
            for (AeronMetric metric : AeronMetric.values()) {
                write(text, metric.text, metric.help, metric.value(values), 0);
            }
            writeRejects(values, text);
            for (TimeMetric metric : TimeMetric.values()) {
                writeTimes(metric, values, text);
            }
            writeRecordings(values, text);
        }
        return text.toString();
    }

    private static void write(PrometheusText text, String name, String help, long value, int decimals) {
        if (value != NodeCounter.UNKNOWN) {
            text.family(name, name.endsWith("_total") ? "counter" : "gauge", help)
                    .sample(value, decimals);
        }
    }

    private void writeDisk(PrometheusText text) {
        text.disk(room.free(), room.warning());
        text.family("disk_reserve_bytes", "gauge", "Free space below which the node stops, 0 for never.")
                .sample(room.reserve());
        ScrubNote scrub = ScrubNote.read(room.folder());
        text.family("damaged_files", "gauge", "Files of log, events and snapshots in which the node has found damage.")
                .sample(scrub.damagedFiles());
        text.family(
                        "scrub_timestamp_seconds",
                        "gauge",
                        "When the node last finished checking all its files, 0 for never.")
                .sample(scrub.passedSeconds());
    }

    private static void writeRejects(CounterValues values, PrometheusText text) {
        Map<Integer, Long> rejects = values.rejects();
        if (rejects.isEmpty()) {
            return;
        }
        text.family("rejects_total", "counter", "Rejects by reason; reasons that occurred.");
        for (RejectReason reason : RejectReason.values()) {
            Long count = rejects.get((int) reason.value());
            if (count != null) {
                text.sample("", BigDecimal.valueOf(count), "reason", reason.name());
            }
        }
    }

    /** As Prometheus wants it, a bucket holds those before it, too. */
    private static void writeTimes(TimeMetric metric, CounterValues values, PrometheusText text) {
        long sumNs = values.get(metric.sum);
        if (sumNs == NodeCounter.UNKNOWN) {
            return;
        }
        text.family(metric.metric, "histogram", metric.help);
        long[] counts = values.times(metric);
        long total = 0;
        for (int bucket = 0; bucket < counts.length; bucket++) {
            total += counts[bucket];
            String bound = bucket == counts.length - 1
                    ? "+Inf"
                    : PrometheusText.plain(BigDecimal.valueOf(metric.boundNs(bucket), NANO_DECIMALS));
            text.sample("_bucket", BigDecimal.valueOf(total), "le", bound);
        }
        text.sample("_sum", BigDecimal.valueOf(sumNs, NANO_DECIMALS));
        text.sample("_count", BigDecimal.valueOf(total));
    }

    private static void writeRecordings(CounterValues values, PrometheusText text) {
        List<CounterValues.Recording> recordings = values.recordings();
        if (recordings.isEmpty()) {
            return;
        }
        text.family("archive_position_bytes", "gauge", "Position up to which the archive has recorded a stream.");
        for (CounterValues.Recording recording : recordings) {
            text.sample(
                    "",
                    BigDecimal.valueOf(recording.position()),
                    "recording",
                    Long.toString(recording.id()),
                    "stream",
                    Integer.toString(recording.streamId()));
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
