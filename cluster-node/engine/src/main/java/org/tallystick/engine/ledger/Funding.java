package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;

/** The funding of one perpetual: the premium since the last payment, what a position owes for it, and the next payment. */
public final class Funding {
    private static final long ABSENT = NewOrder.ABSENT;
    private static final long BILLION = 1_000_000_000;
    private static final long THOUSAND = 1_000;

    /** Mark less index in ticks, summed over the nanoseconds from {@link #sinceNs} to {@link #premiumNs}. */
    public final ExactNumber premium = new ExactNumber();

    /** The part of the premium that traders can move. */
    public final ExactNumber bookPremium = new ExactNumber();

    public long sinceNs;
    public long premiumNs;

    /** Whether it waits in the {@link CycleSchedule} for its forecast. */
    boolean isChanged;

    private final ClearedInstrument instrument;
    private final CycleSchedule schedule;
    private final EngineClock clock;
    private final ExactNumber sum = new ExactNumber();
    private final ExactNumber nanoTicks = new ExactNumber();
    private final ExactNumber scratch = new ExactNumber();
    private long nextNs = ABSENT;

    // The forecast as it was last published.
    private long publishedNs = ABSENT;
    private long nextRate = ABSENT;

    /** What a long lot owes in one settlement cycle; {@code MarkSet} says what each value means. */
    public static final class Payment {
        public final ExactNumber perLot = new ExactNumber();
        public long fraction = ABSENT;
        public long rate = ABSENT;
        public long scheduledNs = ABSENT;

        private final ExactNumber fractions = new ExactNumber();

        /** Turns signed lots into what they owe. Payers are rounded up, and receivers down. */
        ExactNumber owedBy(ExactNumber lots) {
            if (fraction == ABSENT) {
                return lots.multiply(perLot);
            }
            fractions.set(lots).multiply(fraction);
            return lots.multiply(perLot)
                    .add(fractions.signum() > 0 ? fractions.divideUp(BILLION) : fractions.divide(BILLION));
        }
    }

    Funding(ClearedInstrument instrument, CycleSchedule schedule, EngineClock clock) {
        this.instrument = instrument;
        this.schedule = schedule;
        this.clock = clock;
    }

    ClearedInstrument instrument() {
        return instrument;
    }

    /** When the next scheduled payment is due; absent if there is none. */
    public long nextNs() {
        return nextNs;
    }

    /** The rate that is expected then, with nine decimals. A list may ask before the transaction has published it. */
    public long nextRate() {
        return isChanged ? expectedRate() : nextRate;
    }

    /** The highest rate that moves no more than a step. Where that is less than a tick, it is the step's own rate. */
    public long highestRate() {
        return instrument.step() == 0
                ? instrument.contract().stepPpm() * THOUSAND
                : scratch.set(instrument.step())
                        .multiply(BILLION)
                        .divide(instrument.prices().mark)
                        .saturated();
    }

    /** The first index price has arrived. */
    void begin() {
        sinceNs = clock.nowNs;
        premiumNs = clock.nowNs;
        scheduleNext();
    }

    /** To be called before a price or the phase changes. */
    void accrue() {
        ClearedInstrument.Prices prices = instrument.prices();
        if (prices.index != ClearedInstrument.NO_TICKS) {
            long timeNs = countedUntil(clock.nowNs);
            PriceGuard guard = instrument.guard();
            premium.add(scratch.set(prices.mark - prices.index).multiply(timeNs));
            bookPremium.add(scratch.set(guard.hasAnchor() ? prices.mark - guard.anchor : 0)
                    .multiply(timeNs));
            premiumNs = clock.nowNs;
        }
        if (nextNs != ABSENT) {
            schedule.changed(this);
        }
    }

    private long countedUntil(long endNs) {
        return instrument.isTrading() && instrument.isPerpetual() ? endNs - premiumNs : 0;
    }

    /** Finds what a lot owes at the payment's rate, or by the premium if that is absent, and starts a new premium. */
    void pay(Payment payment) {
        accrue();
        boolean hasPeriod = instrument.settlementTerms().fundingPeriodMs() != ClearingTerms.ABSENT;
        if (payment.rate != ABSENT) {
            split(nanoTicks.set(payment.rate).multiply(instrument.prices().mark), payment);
        } else if (hasPeriod) {
            split(computeUntil(clock.nowNs), payment);
        } else {
            findMean(payment.perLot);
        }
        payment.fraction = hasPeriod ? payment.fraction : ABSENT;
        premium.set(0);
        bookPremium.set(0);
        sinceNs = clock.nowNs;
        if (payment.scheduledNs != ABSENT) {
            scheduleNext();
        }
    }

    private void split(ExactNumber billionthsOfTicks, Payment payment) {
        ExactNumber billionths = instrument.contract().value(billionthsOfTicks, 1);
        payment.perLot.set(billionths).divide(BILLION);
        payment.fraction = billionths
                .subtract(scratch.set(payment.perLot).multiply(BILLION))
                .saturated();
    }

    /** A covered account can pay this many ticks on top of a move within the band. */
    private long mostTicks() {
        return Math.max(0, instrument.step() - instrument.contract().band(instrument.guard().anchor));
    }

    /** In billionths of a tick. It divides three digits at a time, so that usual figures fit 63 bits. */
    private ExactNumber computeUntil(long endNs) {
        long divisor = Math.max(
                instrument.settlementTerms().fundingPeriodMs() * ClearedInstrument.MILLISECOND_NS, endNs - sinceNs);
        sum.set(instrument.prices().mark - instrument.prices().index)
                .multiply(countedUntil(endNs))
                .add(premium);
        nanoTicks.set(0);
        for (long scale = 1; scale <= BILLION; scale *= THOUSAND) {
            nanoTicks.multiply(THOUSAND).add(scratch.set(sum).divide(divisor));
            sum.subtract(scratch.multiply(divisor)).multiply(THOUSAND);
        }
        return nanoTicks.atMost(scratch.set(mostTicks()).multiply(BILLION)).atLeast(scratch.negate());
    }

    /** Without a funding period, each payment is the whole mean premium. Only the part that traders can move is capped. */
    private void findMean(ExactNumber perLot) {
        long elapsedNs = clock.nowNs - sinceNs;
        if (elapsedNs <= 0) {
            perLot.set(0);
            return;
        }
        scratch.set(mostTicks()).multiply(elapsedNs);
        perLot.set(bookPremium).atMost(scratch).atLeast(scratch.negate());
        instrument
                .contract()
                .value(perLot.add(premium).subtract(bookPremium), 1)
                .divide(elapsedNs);
    }

    /** Payments fall on the multiples of the interval since the Unix epoch. */
    void scheduleNext() {
        long intervalNs = instrument.settlementTerms().fundingIntervalMs() * ClearedInstrument.MILLISECOND_NS;
        boolean isScheduled = intervalNs > 0 && instrument.isProtected() && !instrument.prices().isExpired;
        long dueNs = isScheduled ? (clock.nowNs / intervalNs + 1) * intervalNs : ABSENT;
        nextNs = dueNs < 0 ? ABSENT : dueNs;
        enqueue();
        schedule.changed(this);
    }

    /** Puts it into the schedule, also after a payment that had to wait. */
    public void enqueue() {
        schedule.set(schedule.fundings, instrument.id(), nextNs);
    }

    /** Sets the forecast without an event: from a snapshot, or to absent values at expiry. */
    public void restore(long dueNs, long rate) {
        nextNs = dueNs;
        publishedNs = dueNs;
        nextRate = rate;
        enqueue();
    }

    private long expectedRate() {
        return nextNs == ABSENT
                ? ABSENT
                : computeUntil(Math.max(nextNs, premiumNs))
                        .divide(instrument.prices().mark)
                        .saturated();
    }

    /** Returns whether the forecast differs from the published one. */
    boolean updateForecast() {
        long rate = expectedRate();
        boolean differs = rate != nextRate || nextNs != publishedNs;
        nextRate = rate;
        publishedNs = nextNs;
        return differs;
    }

    void convert(long oldTickSize, long tickSize) {
        premium.multiply(oldTickSize).divide(tickSize);
        bookPremium.multiply(oldTickSize).divide(tickSize);
    }

    /** The premium keeps its average, and loses the time that never passed. */
    void setTimeBack() {
        long nowNs = clock.nowNs;
        if (premiumNs > nowNs) {
            long countedNs = Math.max(1, premiumNs - sinceNs);
            long passedNs = Math.max(0, nowNs - sinceNs);
            premium.multiply(passedNs).divide(countedNs);
            bookPremium.multiply(passedNs).divide(countedNs);
            premiumNs = nowNs;
        }
        sinceNs = Math.min(sinceNs, nowNs);
        scheduleNext();
    }
}
