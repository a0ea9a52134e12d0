package org.tallystick.archive.verify;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.events.MarkSetDecoder;

/** Sums the premium of one derivative over time, and checks its funding, schedule and forecasts against that. */
final class FundingRules {
    private static final long ABSENT = MarkSetDecoder.rateNullValue();
    private static final int DECIMALS = 9;
    private static final BigInteger BILLION = BigInteger.TEN.pow(DECIMALS);
    private static final int MOST_PARTS = 8;

    /** The highest rate that a guarded command may pay beyond one step, 0.75%. */
    private static final long MOST_IN_PARTS = 7_500_000;

    private static final Forecast NO_FORECAST = new Forecast(ABSENT, ABSENT);

    boolean isContinuous;

    /** Mark less anchor, summed like the {@link #premium}. */
    BigInteger bookPremium = ZERO;

    private final Valuation valuation;
    private final PriceRules prices;
    private final AssetBooks asset;

    /** Mark less index in ticks, summed over the nanoseconds from {@link #sinceNs} to {@link #untilNs}. */
    private BigInteger premium = ZERO;

    private long index = Valuation.NONE;
    private long sinceNs;
    private long untilNs;
    private long dueNs = ABSENT;
    private Forecast published = NO_FORECAST;
    private boolean isChanged;

    // The cycles at a given rate in this transaction, and the sum of their rates.
    private int parts;
    private long givenRate;

    private record Forecast(long timeNs, long rate) {
        static Forecast of(EventFields fields) {
            return new Forecast(fields.number("nextFundingTime"), fields.number("nextFundingRate"));
        }

        String text() {
            return timeNs == ABSENT ? time(timeNs) : decimal(valueOf(rate), 0) + " at " + time(timeNs);
        }
    }

    FundingRules(Valuation valuation, PriceRules prices, AssetBooks asset) {
        this.valuation = valuation;
        this.prices = prices;
        this.asset = asset;
    }

    /** What a {@code MarkSet} asks of a long lot, in billionths of the asset's smallest unit. */
    static BigInteger perLot(EventFields mark) {
        long fraction = mark.numberOr("fundingFraction", ABSENT);
        return mark.exact("fundingPerLot").multiply(BILLION).add(valueOf(fraction == ABSENT ? 0 : fraction));
    }

    /** What a position owes of that, rounded against it. */
    static BigInteger owedBy(BigInteger lots, BigInteger perLot) {
        return new BigDecimal(lots.multiply(perLot), DECIMALS)
                .setScale(0, RoundingMode.CEILING)
                .unscaledValue();
    }

    void restorePremium(EventFields clearingRecord) {
        index = valuation.ticks(clearingRecord.number("indexPrice"));
        premium = clearingRecord.exact("premium");
        sinceNs = clearingRecord.number("fundingSince");
        untilNs = clearingRecord.number("premiumTime");
    }

    void restoreSchedule(EventFields termsRecord) {
        published = Forecast.of(termsRecord);
        dueNs = published.timeNs;
    }

    /** Comes before each change of a price or of the phase. */
    void accrue(long nowNs) {
        if (index != Valuation.NONE) {
            premium = premium.add(sumUntil(nowNs, index));
            bookPremium = bookPremium.add(sumUntil(nowNs, prices.anchor()));
            untilNs = nowNs;
            isChanged = true;
        }
    }

    private BigInteger sumUntil(long endNs, long price) {
        return isContinuous && price != Valuation.NONE
                ? valueOf(valuation.mark - price).multiply(valueOf(endNs - untilNs))
                : ZERO;
    }

    void onIndex(long ticks, long nowNs) {
        accrue(nowNs);
        boolean isFirst = index == Valuation.NONE;
        index = ticks;
        if (isFirst) {
            sinceNs = nowNs;
            untilNs = nowNs;
            schedule(nowNs);
        }
    }

    /** The valuation has the new tick. */
    void onAmended(long oldTick, long statedIndex) {
        BigInteger tick = valueOf(valuation.units.tickSize());
        index = valuation.rounded("the index", index * oldTick, statedIndex);
        premium = premium.multiply(valueOf(oldTick)).divide(tick);
        bookPremium = bookPremium.multiply(valueOf(oldTick)).divide(tick);
    }

    /** The valuation has the new terms. */
    void onTerms(int oldIntervalMs, long nowNs) {
        isChanged = true;
        if (valuation.terms.fundingIntervalMs() != oldIntervalMs) {
            schedule(nowNs);
        }
    }

    /** A premium from the future keeps its mean. */
    void onClockReset(long nowNs) {
        if (untilNs > nowNs) {
            BigInteger passed = valueOf(Math.max(0, nowNs - sinceNs));
            BigInteger summed = valueOf(Math.max(1, untilNs - sinceNs));
            premium = premium.multiply(passed).divide(summed);
            bookPremium = bookPremium.multiply(passed).divide(summed);
            untilNs = nowNs;
        }
        sinceNs = Math.min(sinceNs, nowNs);
        schedule(nowNs);
    }

    void onExpiry() {
        dueNs = ABSENT;
        published = NO_FORECAST;
    }

    private void schedule(long nowNs) {
        long intervalNs = TimeUnit.MILLISECONDS.toNanos(valuation.terms.fundingIntervalMs());
        long nextNs = intervalNs > 0 && prices.hasIndex ? nowNs - nowNs % intervalNs + intervalNs : ABSENT;
        dueNs = nextNs < 0 ? ABSENT : nextNs;
        isChanged = true;
    }

    /** Checks the {@code MarkSet} of a funding cycle. */
    void checkPayment(EventFields event, Predicate<Rules.Feature> inForce, long nowNs) {
        long rate = event.number("rate");
        long scheduledNs = event.numberOr("scheduledTime", ABSENT);
        if (!valuation.isPerpetual || rate == ABSENT && index == Valuation.NONE) {
            throw Imbalance.ofRule(valuation.symbol + " pays funding", "a perpetual, with a rate or an index");
        }
        if (scheduledNs != ABSENT) {
            Imbalance.expect("the due time of the funding", scheduledNs, dueNs, FundingRules::time);
            if (nowNs < dueNs || rate != ABSENT) {
                throw Imbalance.ofRule(
                        "scheduled funding is paid early or at a given rate",
                        "computed funding, not before " + time(dueNs));
            }
            schedule(nowNs);
        }
        if (rate != ABSENT) {
            checkGiven(rate, inForce);
        }
        expectPerLot(event, duePerLot(rate, nowNs));
    }

    private void checkGiven(long rate, Predicate<Rules.Feature> inForce) {
        boolean isWhole = inForce.test(Rules.Feature.WHOLE_FUNDING);
        int steps = isWhole && Math.abs(rate) <= MOST_IN_PARTS ? MOST_PARTS : 1;
        BigDecimal perStep = BigDecimal.valueOf(rate, DECIMALS).divide(BigDecimal.valueOf(steps));
        if (prices.isGuarded() && !valuation.isWithinStep(perStep)) {
            throw Imbalance.ofRule(
                    "the funding rate " + decimal(valueOf(rate), 0) + " moves more than "
                            + (steps == 1 ? "a step" : steps + " steps"),
                    "that the price guard rejects it");
        }
        checkPart(rate, !isWhole && inForce.test(Rules.Feature.MEASURED_GUARDS) && prices.isGuarded());
    }

    private void checkPart(long rate, boolean allowsParts) {
        parts++;
        givenRate += rate;
        if (parts > 1 && (!allowsParts || parts > MOST_PARTS || Math.abs(givenRate) > MOST_IN_PARTS)) {
            throw Imbalance.ofRule(
                    "one command pays the funding rate " + decimal(valueOf(givenRate), 0) + " in " + parts + " parts",
                    allowsParts ? "that the price guard rejects it" : "one cycle");
        }
    }

    void endTransaction() {
        parts = 0;
        givenRate = 0;
        checkForecast();
    }

    void expectPerLot(EventFields mark, BigInteger due) {
        Imbalance.expect(
                "the funding of a lot",
                perLot(mark),
                due,
                amount -> decimal(amount, asset.name.qtyDecimals()) + " " + asset.name.text());
    }

    private BigInteger duePerLot(long rate, long nowNs) {
        boolean hasPeriod = valuation.terms.fundingPeriodMs() != ClearingTerms.ABSENT;
        if (rate != ABSENT) {
            BigInteger exact = valuation.valueAtMark(valueOf(rate));
            return hasPeriod ? exact : exact.subtract(exact.remainder(BILLION));
        }
        if (hasPeriod) {
            return valuation.value(ONE, distanceAt(nowNs));
        }
        BigInteger elapsed = valueOf(nowNs - sinceNs);
        BigInteger sum = premium.subtract(bookPremium).add(capped(bookPremium, elapsed));
        return elapsed.signum() > 0 ? valuation.value(ONE, sum).divide(elapsed).multiply(BILLION) : ZERO;
    }

    /** What computed funding pays at a time, in billionths of a tick. */
    private BigInteger distanceAt(long endNs) {
        long spanNs = Math.max(TimeUnit.MILLISECONDS.toNanos(valuation.terms.fundingPeriodMs()), endNs - sinceNs);
        return capped(premium.add(sumUntil(endNs, index)).multiply(BILLION).divide(valueOf(spanNs)), BILLION);
    }

    /** Limits a distance, of which so much makes a tick, to the step less the band. */
    private BigInteger capped(BigInteger distance, BigInteger perTick) {
        BigInteger band = valueOf(valuation.band(prices.anchor()));
        BigInteger most = valuation.step().subtract(band).max(ZERO).multiply(perTick);
        return distance.min(most).max(most.negate());
    }

    void onPaid(long nowNs) {
        premium = ZERO;
        bookPremium = ZERO;
        sinceNs = nowNs;
    }

    void onForecast(EventFields event) {
        published = Forecast.of(event);
        isChanged = true;
        checkForecast();
    }

    private void checkForecast() {
        if (isChanged) {
            isChanged = false;
            long rate = dueNs == ABSENT
                    ? ABSENT
                    : distanceAt(Math.max(dueNs, untilNs))
                            .divide(valueOf(valuation.mark))
                            .longValue();
            Imbalance.expect(
                    "the funding forecast of " + valuation.symbol,
                    published,
                    new Forecast(dueNs, rate),
                    Forecast::text);
        }
    }

    private static String decimal(BigInteger billionths, int decimalsOfUnit) {
        return new BigDecimal(billionths, DECIMALS + decimalsOfUnit)
                .stripTrailingZeros()
                .toPlainString();
    }

    private static String time(long timeNs) {
        return timeNs == ABSENT ? "none" : Instant.EPOCH.plusNanos(timeNs).toString();
    }
}
