package org.tallystick.perf.venue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.tallystick.perf.rig.ThisMachine;

/** Follows the parts of a venue through one round and the catch-up after it, on a thread of its own. */
final class PartWatch implements AutoCloseable {
    /** Each sample takes CPU time from the parts, and more of them would show in the percentiles. */
    private static final int SAMPLES = 4;

    /** Longer than the nodes take to publish their counters. */
    private static final long POLL_MS = 250;

    /** More than an idle exchange adds in a second. The backup leaves such events for minutes, so nobody waits for them. */
    private static final long IDLE_EVENTS = 4;

    private final RunningVenue venue;
    private final List<Track> tracks;
    private final CountDownLatch loadEnd = new CountDownLatch(1);
    private final Thread thread;

    PartWatch(RunningVenue venue, Duration load, Duration catchUp) {
        this.venue = venue;
        tracks = venue.parts.stream().map(Track::new).toList();
        thread = new Thread(() -> run(load, catchUp), "venue-watch");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(Duration load, Duration catchUp) {
        try {
            do {
                tracks.forEach(Track::sample);
            } while (!loadEnd.await(load.toNanos() / SAMPLES, TimeUnit.NANOSECONDS));
            long endNs = System.nanoTime();
            tracks.forEach(Track::sample);
            awaitCatchUp(endNs, catchUp);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitCatchUp(long endNs, Duration limit) throws InterruptedException {
        long target = -1;
        List<Track> behind = new ArrayList<>(tracks);
        while (!behind.isEmpty() && System.nanoTime() - endNs < limit.toNanos() && venue.isIntact()) {
            Thread.sleep(POLL_MS);
            if (target < 0) {
                target = lastEvent() - IDLE_EVENTS * (1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - endNs));
            }
            for (Track track : List.copyOf(behind)) {
                if (target >= 0 && track.part.position().eventSeq() >= target) {
                    track.catchUpSeconds = (System.nanoTime() - endNs) / 1e9;
                    behind.remove(track);
                }
            }
        }
    }

    /** -1 if no node responds. */
    private long lastEvent() {
        return venue.parts.stream()
                .filter(Part::isNode)
                .mapToLong(node -> node.position().eventSeq())
                .max()
                .orElse(-1);
    }

    /** Every command has its answer, so the catch-up begins. */
    void onLoadEnd() {
        loadEnd.countDown();
    }

    /** Whether all parts have caught up, one has died, or the time is over. */
    boolean isDone() {
        return !thread.isAlive();
    }

    /** Once the watch is done; {@code status} has the rows of {@code venue status}, in the order of the parts. */
    List<PartReading> readings(JsonNode status) {
        List<PartReading> readings = new ArrayList<>();
        for (Track track : tracks) {
            Part part = track.part;
            JsonNode row = status.path(readings.size());
            readings.add(new PartReading(
                    part.name(),
                    part.kind(),
                    part.isAlive(),
                    part.cpuNs() - track.cpuBeforeNs,
                    Math.max(
                            track.residentBytes,
                            ThisMachine.residentBytes(part.process().pid())),
                    track.lagSeconds,
                    track.catchUpSeconds,
                    row.path("state").asText(),
                    row.path("note").asText("")));
        }
        return readings;
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    /** The samples of one part. */
    private static final class Track {
        private final Part part;
        private final long cpuBeforeNs;
        private final List<Double> lagSeconds = new ArrayList<>();
        private long residentBytes;
        private double catchUpSeconds = Double.NaN;

        Track(Part part) {
            this.part = part;
            cpuBeforeNs = part.cpuNs();
        }

        void sample() {
            residentBytes = Math.max(
                    residentBytes, ThisMachine.residentBytes(part.process().pid()));
            double lag = part.isNode() ? Double.NaN : part.position().lagSeconds();
            if (!Double.isNaN(lag)) {
                lagSeconds.add(lag);
            }
        }
    }
}
