package org.tallystick.perf.venue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/** A process of a venue, with the addresses that {@code venue status} gives for its service and its metrics. */
record Part(String name, String kind, ProcessHandle process, String address, String metrics) {
    static final int TIMEOUT_MS = 5_000;

    private static final String BACKUP_CHECKED = "backup_checked_timestamp_seconds";
    private static final String HISTORY_BACKLOG = "gateway_history_lag_events";

    /** The HTTP gateway's history keeps up to one batch for seconds, unless a query needs the batch. That of 0.5.0 is the largest. */
    private static final int HISTORY_BATCH_EVENTS = 20_000;

    private static final Pattern PROGRESS = Pattern.compile("tallystick_(\\w*event_sequence|backup_last_event"
            + "|\\w+_lag_seconds|" + BACKUP_CHECKED + "|" + HISTORY_BACKLOG + ")(?:\\{[^}]*})? (-?\\d\\S*)");

    /**
     * How far the slowest reader in a part has come.
     *
     * @param eventSeq   {@link Long#MAX_VALUE} if the part reads no events, and -1 if it does not respond
     * @param lagSeconds NaN if it is unknown
     */
    record Position(long eventSeq, double lagSeconds) {
        static Position of(String metricsPage, long nowMs) {
            long eventSeq = Long.MAX_VALUE;
            long unstored = 0;
            double lag = Double.NaN;
            for (var line : PROGRESS.matcher(metricsPage).results().toList()) {
                String metric = line.group(1);
                double value = Double.parseDouble(line.group(2));
                if (BACKUP_CHECKED.equals(metric)) {
                    lag = value > 0 ? Math.max(0, nowMs / 1e3 - value) : Double.NaN;
                } else if (HISTORY_BACKLOG.equals(metric)) {
                    unstored = value > HISTORY_BATCH_EVENTS ? (long) value : 0;
                } else if (metric.endsWith("_seconds")) {
                    lag = Double.isNaN(lag) ? value : Math.max(lag, value);
                } else if (!metric.contains("checkpoint")) {
                    // The sealer signs on a timer, however far it has read.
                    eventSeq = Math.min(eventSeq, (long) value);
                }
            }
            return new Position(eventSeq - unstored, lag);
        }
    }

    boolean isNode() {
        return "node".equals(kind);
    }

    /** A dead process has no command line, even while nobody has reaped it. */
    boolean isAlive() {
        return process.isAlive() && process.info().command().isPresent();
    }

    long cpuNs() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    Position position() {
        try {
            return Position.of(request(metrics + "/metrics", Map.of(), null), System.currentTimeMillis());
        } catch (IOException e) {
            return new Position(-1, Double.NaN);
        }
    }

    /** Posts the body, or gets the page if the body is null. Throws unless the status is 200. */
    static String request(String target, Map<String, String> headers, String body) throws IOException {
        HttpURLConnection request =
                (HttpURLConnection) URI.create("http://" + target).toURL().openConnection(Proxy.NO_PROXY);
        request.setConnectTimeout(TIMEOUT_MS);
        request.setReadTimeout(TIMEOUT_MS);
        headers.forEach(request::setRequestProperty);
        if (body != null) {
            request.setDoOutput(true);
            try (OutputStream out = request.getOutputStream()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
        }
        int status = request.getResponseCode();
        boolean isOk = status == HttpURLConnection.HTTP_OK;
        try (InputStream in = isOk ? request.getInputStream() : request.getErrorStream()) {
            String text = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            if (!isOk) {
                throw new IOException(status + " " + text.lines().findFirst().orElse(""));
            }
            return text;
        }
    }
}
