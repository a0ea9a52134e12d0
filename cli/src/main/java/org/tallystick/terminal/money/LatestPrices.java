package org.tallystick.terminal.money;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.tallystick.base.Phrases;
import org.tallystick.terminal.console.Interval;

/** Keeps each instrument's newest price until a backlog has been read, and decides whether it is still the present one. */
final class LatestPrices {
    /** How far the clock of a source may be wrong. */
    static final Duration SKEW = Duration.ofMinutes(1);

    /** How much the delay of a live source varies, with times in whole seconds. */
    private static final Duration JITTER = Duration.ofSeconds(2);

    /** A backlog has ended when it has not caught up for this long. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A backlog without times has ended when no line has come for this long. */
    private static final Duration QUIET = Duration.ofMillis(250);

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    private static final String SUPERSEDED = "the input has a newer one";

    private final InstantSource clock;
    private final Duration statedMaxAge;
    private final Consumer<String> warnings;
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();
    private final Map<String, History> histories = new HashMap<>();

    /** Line numbers, by instrument and reason. */
    private final Map<String, LongSummaryStatistics> unreported = new LinkedHashMap<>();

    private Instant reportedAt = Instant.EPOCH;
    private Instant caughtUpAt;
    private Instant readAt;
    private Instant firstPauseAt;
    private Duration leastDelay;
    private long skipped;

    /** A price, and its age when it was read. */
    record Waiting(String symbol, PriceLine line, Duration delay) {}

    private static final class History {
        private Instant newest = Instant.MIN;
        private Duration delay = Duration.ZERO;

        /** In engine time. */
        private Instant sentAt;
    }

    /** The maximum age may be null. */
    LatestPrices(InstantSource clock, Duration maxAge, Consumer<String> warnings) {
        this.clock = clock;
        statedMaxAge = maxAge;
        this.warnings = warnings;
    }

    /** Takes a row. One without a time is of the present. Returns why it is a bad line, or null. */
    String offer(String symbol, PriceLine line) {
        Instant now = clock.instant();
        Duration delay = Duration.between(timeOf(line, now), now);
        if (delay.plus(SKEW).isNegative()) {
            if (line.time().isAssumed() && -delay.toSeconds() <= ZoneOffset.MAX.getTotalSeconds()) {
                // In the wrong zone, an earlier row only seems to be of the present.
                discard(symbol);
            }
            return "Its time " + line.time().instant() + " is in the future: this machine's clock shows "
                    + Instant.ofEpochSecond(now.getEpochSecond()) + ". Check both clocks, and --time-zone.";
        }
        if (waiting.isEmpty() || delay.plus(JITTER).compareTo(leastDelay) < 0) {
            leastDelay = delay;
            caughtUpAt = now;
        }
        Waiting rival = waiting.get(symbol);
        boolean isLate = rival != null
                && precedes(line, rival.line)
                && !(rival.delay.plus(JITTER).isNegative() && isNear(delay, Duration.ZERO));
        readAt = now;
        if (rival != null) {
            skip(symbol, isLate ? line : rival.line, SUPERSEDED);
        }
        if (!isLate) {
            waiting.put(symbol, new Waiting(symbol, line, delay));
        }
        return null;
    }

    /** Compares the times of two rows, and else their places in the input. */
    private static boolean precedes(PriceLine line, PriceLine other) {
        int order = line.time() == null || other.time() == null
                ? 0
                : line.time().order().compareTo(other.time().order());
        return order < 0 || order == 0 && line.number() < other.number();
    }

    private static Instant timeOf(PriceLine line, Instant now) {
        return line.time() == null
                ? now
                : Objects.requireNonNullElse(line.time().instant(), now);
    }

    private static boolean isNear(Duration delay, Duration other) {
        return delay.minus(other).abs().compareTo(JITTER) <= 0;
    }

    private History history(String symbol) {
        return histories.computeIfAbsent(symbol, any -> new History());
    }

    /** A later line replaces the price that waits. */
    private void discard(String symbol) {
        Waiting dropped = waiting.remove(symbol);
        if (dropped != null) {
            skip(symbol, dropped.line, SUPERSEDED);
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** The price to decide on while the input has no more lines, or null. One that is unusually late waits for more. */
    Waiting next(boolean isInputOver) {
        for (Waiting each : waiting.values()) {
            if (!isInputOver && each.line.time() == null && mayBacklogContinue()) {
                continue;
            }
            if (isInputOver
                    || isNear(each.delay, Duration.ZERO)
                    || isNear(each.delay, history(each.symbol).delay)
                    || Duration.between(caughtUpAt, clock.instant()).abs().compareTo(PAUSE) >= 0) {
                return each;
            }
        }
        return null;
    }

    /** A writer that starts again may pause within its backlog, and prices without times do not show where that ends. */
    private boolean mayBacklogContinue() {
        Instant now = clock.instant();
        firstPauseAt = Objects.requireNonNullElse(firstPauseAt, now);
        return skipped > 0 && now.isBefore(readAt.plus(QUIET)) && now.isBefore(firstPauseAt.plus(PAUSE));
    }

    /**
     * Ends the wait of a price, and returns whether to send it.
     *
     * @param maxPriceAge the instrument's, or null
     * @param acceptedAt the time of the exchange's last price if that is known, else when it was accepted; null for none
     */
    boolean release(Waiting price, Duration maxPriceAge, Instant acceptedAt) {
        waiting.remove(price.symbol);
        History history = history(price.symbol);
        Instant now = clock.instant();
        Instant time = timeOf(price.line, now);
        Duration age = Duration.between(time, now);
        Duration most = statedMaxAge == null ? maxPriceAge : statedMaxAge;
        boolean isFromElsewhere = acceptedAt != null && (history.sentAt == null || acceptedAt.isAfter(history.sentAt));
        history.delay = price.delay;
        if (time.isBefore(history.newest)) {
            skip(price.symbol, price.line, SUPERSEDED);
        } else if (most != null && age.compareTo(most) > 0) {
            skip(price.symbol, price.line, "older than the maximum age of " + Interval.text(most.toMillis()));
        } else if (statedMaxAge == null
                && isFromElsewhere
                && age.compareTo(SKEW) > 0
                && time.plus(SKEW).isBefore(acceptedAt)) {
            skip(price.symbol, price.line, "the exchange has accepted a newer one");
        } else {
            // A time that is ahead must not block the right ones that follow.
            history.newest = age.isNegative() ? now.minus(JITTER) : time;
            return true;
        }
        return false;
    }

    /** Whether a price is too old for the time of its acceptance to stand in for its own. */
    boolean isLate(PriceLine line) {
        Instant now = clock.instant();
        return timeOf(line, now).plus(SKEW).isBefore(now);
    }

    void sent(String symbol, Instant engineTime) {
        history(symbol).sentAt = engineTime;
    }

    /** The instruments of which no price was sent. */
    List<String> unserved() {
        return histories.keySet().stream()
                .filter(symbol -> histories.get(symbol).sentAt == null)
                .sorted()
                .toList();
    }

    long skipped() {
        return skipped;
    }

    private void skip(String symbol, PriceLine line, String reason) {
        skipped++;
        unreported
                .computeIfAbsent(symbol + ": " + reason, any -> new LongSummaryStatistics())
                .accept(line.number());
    }

    /** A fast source is skipped all the time, which must not flood the log. */
    void reportIfDue() {
        if (!unreported.isEmpty() && clock.instant().isAfter(reportedAt.plus(REPORT_INTERVAL))) {
            report();
        }
    }

    void report() {
        unreported.forEach((what, lines) ->
                warnings.accept((lines.getCount() == 1 ? "line " : "lines " + lines.getMin() + " to ") + lines.getMax()
                        + ": Skipped " + Phrases.count(lines.getCount(), "price") + " of " + what + "."));
        unreported.clear();
        reportedAt = clock.instant();
    }
}
