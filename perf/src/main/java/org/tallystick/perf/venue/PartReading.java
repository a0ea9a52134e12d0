package org.tallystick.perf.venue;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What one part did from the start of a round until all parts had caught up.
 *
 * @param lagSeconds     sampled at even intervals during the load, and at its end
 * @param catchUpSeconds from the end of the load until the part had every event; NaN if it did not get there
 * @param state          as {@code venue status} showed it just after the load, with its {@code note}
 */
record PartReading(
        String name,
        String kind,
        boolean isAlive,
        long cpuNs,
        long residentBytes,
        List<Double> lagSeconds,
        double catchUpSeconds,
        String state,
        String note) {
    /** The backup copies at intervals, and its lag is the time since its last copy. */
    private static final int BACKUP_INTERVALS_SECONDS = 20;

    boolean isNode() {
        return "node".equals(kind);
    }

    /** NaN if the part reports no lag. */
    double greatestLagSeconds() {
        return lagSeconds.stream().max(Double::compare).orElse(Double.NaN);
    }

    Optional<String> death() {
        return isAlive ? Optional.empty() : Optional.of(name + " died" + explanation());
    }

    /** What spoils even a burst, during which a part may lag. */
    Optional<String> breakdown() {
        return death().or(() -> Optional.of(name + " did not catch up").filter(any -> Double.isNaN(catchUpSeconds)));
    }

    /** Why the part did not keep up with a steady rate. */
    Optional<String> trouble(Duration tolerance) {
        return breakdown().or(this::badState).or(() -> growth(tolerance)).or(() -> slowCatchUp(tolerance));
    }

    private Optional<String> badState() {
        return "up".equals(state) ? Optional.empty() : Optional.of(name + " was " + state + explanation());
    }

    /** A part that commits every few seconds has a lag that falls again, or stays within the tolerance. */
    private Optional<String> growth(Duration tolerance) {
        if (lagSeconds.isEmpty()) {
            return Optional.empty();
        }
        double first = lagSeconds.get(0);
        double middle = lagSeconds.get((lagSeconds.size() - 1) / 2);
        double last = lagSeconds.get(lagSeconds.size() - 1);
        return last > allowedSeconds(tolerance) && last > middle && middle > first
                ? Optional.of(String.format(Locale.ROOT, "%s lags: its backlog grew to %.1f s", name, last))
                : Optional.empty();
    }

    /** Shows a backlog that the lag leaves out, such as that of the HTTP gateway's history. */
    private Optional<String> slowCatchUp(Duration tolerance) {
        return catchUpSeconds > 2 * allowedSeconds(tolerance)
                ? Optional.of(String.format(Locale.ROOT, "%s lags: it took %.1f s to catch up", name, catchUpSeconds))
                : Optional.empty();
    }

    private double allowedSeconds(Duration tolerance) {
        return tolerance.toMillis() / 1e3 + ("backup".equals(kind) ? BACKUP_INTERVALS_SECONDS : 0);
    }

    private String explanation() {
        return note.isEmpty() ? "" : " (" + note + ")";
    }
}
