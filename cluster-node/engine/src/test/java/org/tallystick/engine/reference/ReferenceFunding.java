package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceContract.MILLION;
import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceContract.share;

import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/** Funding, its schedule and its forecast: section 8 of {@code docs/reference/clearing.md}. */
record ReferenceFunding(ReferenceMarket market) {
    static final Fields NO_FORECAST = Fields.of("FundingForecast");
    static final long BILLION = 1_000_000_000;

    private static final long MILLISECOND_NS = 1_000_000;
    private static final long USUAL_MOST_RATE = 7_500_000;
    private static final int MOST_PARTS = 8;

    /** So many nanoseconds have passed since the last transaction. */
    void pass(long timeNs) {
        for (ReferenceInstrument instrument : market.instruments.values()) {
            ReferenceContract contract = instrument.contract;
            if (contract != null && contract.index != null && instrument.phase == TradingPhase.CONTINUOUS) {
                contract.difference = contract.difference.add(
                        big(contract.mark - contract.index).multiply(big(timeNs)));
                if (market.keepsCover()) {
                    contract.tradedDifference = contract.tradedDifference.add(
                            big(contract.mark - contract.safeguards.anchor).multiply(big(timeNs)));
                }
            }
        }
    }

    void fund(Fields command) {
        ReferenceInstrument instrument = market.marks.derivative(command, true);
        ReferenceContract contract = instrument.contract;
        Long rate = command.number("rate");
        refuseIf(!market.keepsCover() && instrument.isCall(), RejectReason.NOT_ALLOWED_IN_PHASE);
        refuseIf(contract.mark == null || rate == null && contract.index == null, RejectReason.NO_REFERENCE_PRICE);
        if (market.isFair() && rate != null && contract.safeguards.maxJump != null) {
            long most = contract.safeguards.step() == 0
                    ? contract.safeguards.stepPpm() * BILLION / MILLION
                    : share(big(BILLION), contract.safeguards.step(), contract.mark, RoundingMode.DOWN)
                            .longValueExact();
            long furthest = market.isFirm() ? Math.min(Math.max(most, USUAL_MOST_RATE), MOST_PARTS * most) : most;
            blameIf(Math.abs(rate) > furthest, RejectReason.PRICE_JUMP, "rate", rate < 0 ? -furthest : furthest);
            for (long parts = rate == 0 || market.isVersion7() ? 1 : (Math.abs(rate) + most - 1) / most;
                    parts > 1;
                    parts--) {
                market.note(RareCase.FUNDING_IN_PARTS);
                pay(instrument, rate / parts, null);
                rate -= rate / parts;
            }
        }
        pay(instrument, rate, null);
    }

    private void pay(ReferenceInstrument perpetual, Long rate, Long scheduledNs) {
        ReferenceContract contract = perpetual.contract;
        boolean hasPeriod = contract.settlementTerms.has(ReferenceSettlementTerms.PERIOD);
        BigInteger lot = big(perpetual.lot);
        BigInteger billionths;
        if (rate != null) {
            billionths = contract.value(lot, contract.mark).multiply(big(rate));
        } else if (hasPeriod) {
            billionths = contract.value(lot, perpetual.tick).multiply(premiumAt(perpetual, market.nowNs));
        } else {
            billionths = contract.value(lot.multiply(countedDifference(contract)), BILLION)
                    .divide(big(Math.max(1, market.nowNs - contract.periodStartNs)));
        }
        BigInteger perLot = billionths.divide(big(BILLION));
        if (perLot.signum() != 0) {
            market.noteIf(rate == null, hasPeriod ? RareCase.FUNDING_BY_PERIOD : RareCase.FUNDING_COMPUTED);
            market.noteIf(scheduledNs != null, RareCase.FUNDING_ON_SCHEDULE);
            market.noteIf(market.isFair() && !hasPeriod, RareCase.FUNDING_ON_OLD_TERMS);
        }
        contract.periodStartNs = market.nowNs;
        contract.difference = ZERO;
        contract.tradedDifference = ZERO;
        new ReferenceCycle(market, perpetual, MarkKind.FUNDING)
                .fund(Fields.of("MarkSet")
                        .with("rate", rate)
                        .with("fundingPerLot", perLot)
                        .with("fundingFraction", hasPeriod ? billionths.remainder(big(BILLION)) : null)
                        .with("scheduledTime", scheduledNs));
    }

    /** What computed funding moves at a time, in billionths of a tick, if prices and phase are until then as they are now. */
    private BigInteger premiumAt(ReferenceInstrument perpetual, long timeNs) {
        ReferenceContract contract = perpetual.contract;
        long present = perpetual.phase == TradingPhase.CONTINUOUS ? contract.mark - contract.index : 0;
        long periodNs = contract.settlementTerms.number(ReferenceSettlementTerms.PERIOD) * MILLISECOND_NS;
        BigInteger premium = contract.difference
                .add(big(present).multiply(big(timeNs - market.nowNs)))
                .multiply(big(BILLION))
                .divide(big(Math.max(periodNs, timeNs - contract.periodStartNs)))
                .divide(big(perpetual.tick));
        BigInteger most = perpetual
                .ticksOf(contract.safeguards.step() - contract.safeguards.band())
                .multiply(big(BILLION));
        market.noteIf(most.signum() > 0 && premium.abs().compareTo(most) > 0, RareCase.PREMIUM_CAPPED);
        return premium.min(most).max(most.negate());
    }

    /** The period's sum of mark price less index price, with the part that traders can move limited. */
    private BigInteger countedDifference(ReferenceContract contract) {
        if (!market.keepsCover()) {
            return contract.difference;
        }
        BigInteger most = big(contract.safeguards.step() - contract.safeguards.band())
                .multiply(big(market.nowNs - contract.periodStartNs));
        BigInteger counted = contract.tradedDifference.min(most).max(most.negate());
        market.noteIf(!counted.equals(contract.tradedDifference), RareCase.FUNDING_LIMITED);
        return contract.difference.subtract(contract.tradedDifference).add(counted);
    }

    void schedule(ReferenceContract contract) {
        long intervalNs = contract.settlementTerms.number(ReferenceSettlementTerms.INTERVAL, 0) * MILLISECOND_NS;
        contract.nextFundingNs = intervalNs == 0 || contract.index == null
                ? null
                : market.nowNs - market.nowNs % intervalNs + intervalNs;
    }

    /** The step of the work budget began after so many events. */
    void payDue(long sinceEvents) {
        List<ReferenceInstrument> due = new ArrayList<>(market.instruments.values());
        due.removeIf(each -> !each.isDerivative()
                || each.contract.nextFundingNs == null
                || each.contract.nextFundingNs > market.nowNs);
        if (market.budget.applies()) {
            due.sort(Comparator.comparing(each -> each.contract.nextFundingNs));
        }
        for (ReferenceInstrument perpetual : due) {
            boolean hasBudget = market.budget.mayTakeDue() && market.budget.isWithinStep(sinceEvents);
            if (!market.noteIf(!hasBudget || perpetual.dueOrdersLeft, RareCase.FUNDING_WAITS)) {
                market.budget.takeDue(() -> pay(perpetual, null, perpetual.contract.nextFundingNs));
                schedule(perpetual.contract);
            }
        }
    }

    void publishForecasts() {
        for (ReferenceInstrument each : market.instruments.values()) {
            if (each.isDerivative() && !forecast(each).equals(each.contract.forecast)) {
                each.contract.forecast = forecast(each);
                market.tell(each.contract.forecast.with("instrumentId", each.id));
            }
        }
    }

    Fields forecast(ReferenceInstrument derivative) {
        ReferenceContract contract = derivative.contract;
        if (contract.nextFundingNs == null) {
            return NO_FORECAST;
        }
        BigInteger premium = premiumAt(derivative, Math.max(contract.nextFundingNs, contract.changedNs));
        return NO_FORECAST
                .with("nextFundingTime", contract.nextFundingNs)
                .with("nextFundingRate", premium.divide(derivative.ticksOf(contract.mark)));
    }
}
