package org.tallystick.engine.collusion;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.MarkSetDecoder;

/** The part of the {@link Oracle} that works out when one perpetual pays funding, and how much. */
final class FundingOracle {
    static final int DECIMALS = 9;

    // From version 7 on, the guard passes a rate beyond the step if it is within both of these.
    private static final BigDecimal ORDINARY_RATE = new BigDecimal("0.0075");
    private static final int MOST_STEPS = 8;

    private final Oracle oracle;
    private final Derivative of;

    /** In ticks times nanoseconds. */
    private BigDecimal premium = BigDecimal.ZERO;

    private long sinceNs;
    private long periodNs;
    private long intervalNs;
    private long dueNs;

    FundingOracle(Oracle oracle, Derivative of) {
        this.oracle = oracle;
        this.of = of;
    }

    /** Absent terms are negative. */
    void onTerms(int periodMs, int intervalMs) {
        periodNs = TimeUnit.MILLISECONDS.toNanos(periodMs);
        if (intervalNs != TimeUnit.MILLISECONDS.toNanos(intervalMs)) {
            intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
            schedule();
        }
    }

    private void schedule() {
        long nowNs = oracle.books.nowNs;
        dueNs = intervalNs > 0 ? nowNs - nowNs % intervalNs + intervalNs : Long.MAX_VALUE;
    }

    /** A perpetual has its first index before any time passes. */
    void pass(long timeNs) {
        if (of.isContinuous()) {
            premium = premium.add(times(BigDecimal.valueOf(timeNs), (of.mark - of.index) / of.tick));
        }
    }

    void onNewTick(long tick) {
        premium = times(premium, of.tick).divide(BigDecimal.valueOf(tick), 0, RoundingMode.DOWN);
    }

    void onFunding(MarkSetDecoder event, BigDecimal perLot) {
        if (event.rate() != MarkSetDecoder.rateNullValue()) {
            checkGiven(BigDecimal.valueOf(event.rate(), DECIMALS), perLot);
        } else if (periodNs > 0) {
            checkComputed(perLot);
        }
        if (event.scheduledTime() != MarkSetDecoder.scheduledTimeNullValue()) {
            oracle.requireEqual(dueNs, event.scheduledTime(), "due time of funding");
            oracle.requireAtMost(oracle.books.nowNs, dueNs, "funding before its time");
            oracle.count(
                    "scheduled funding", of.openInterest() > 0 ? perLot.abs().signum() : 0);
            schedule();
        }
        if (oracle.books.isFair) {
            oracle.count(
                    "funding on the terms of version 4",
                    periodNs > 0 ? 0 : perLot.abs().signum());
            for (int account = 0; account <= Market.ACCOUNTS; account++) {
                oracle.requireEqual(0, of.gainAt(account, of.mark), "trading profit booked as funding");
            }
        }
        premium = BigDecimal.ZERO;
        sinceNs = oracle.books.nowNs;
    }

    private void checkGiven(BigDecimal rate, BigDecimal perLot) {
        require(
                times(rate, of.value(of.lot, of.mark)).setScale(periodNs > 0 ? DECIMALS : 0, RoundingMode.DOWN),
                perLot);
        if (oracle.books.isFair && of.maxJumpPpm > 0) {
            BigDecimal most =
                    of.step() > 0 ? BigDecimal.valueOf(of.step()) : BigDecimal.valueOf(of.mark * of.lowestRatePpm, 6);
            if (oracle.books.rules.has(Rules.Feature.WHOLE_FUNDING)) {
                most = most.max(times(most, MOST_STEPS).min(times(ORDINARY_RATE, of.mark)));
            }
            oracle.require(times(rate.abs(), of.mark).compareTo(most) <= 0, "a funding rate has passed the guard");
        }
    }

    private void checkComputed(BigDecimal perLot) {
        BigDecimal cap = BigDecimal.valueOf(Math.max(0, of.step() - of.band()) / of.tick);
        BigDecimal ticks = premium.divide(
                BigDecimal.valueOf(Math.max(periodNs, oracle.books.nowNs - sinceNs)), DECIMALS, RoundingMode.DOWN);
        oracle.count("funding at its cap", ticks.abs().compareTo(cap) > 0 ? 1 : 0);
        require(times(ticks.min(cap).max(cap.negate()), of.value(of.lot, of.tick)), perLot);
    }

    private void require(BigDecimal expected, BigDecimal perLot) {
        oracle.require(expected.compareTo(perLot) == 0, "funding of a lot: " + perLot + ", expected " + expected);
    }

    /** What signed lots owe: payers are rounded up, and receivers down. */
    static long owed(BigDecimal perLot, long lots) {
        return times(perLot, lots).setScale(0, RoundingMode.CEILING).longValueExact();
    }

    private static BigDecimal times(BigDecimal number, long factor) {
        return number.multiply(BigDecimal.valueOf(factor));
    }
}
