package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceContract.big;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Mark prices, index prices, funding and final prices: what starts a settlement cycle, by sections 7 and 8 of
 * {@code docs/reference/clearing.md}.
 */
record ReferenceMarks(ReferenceMarket market) {
    private static final long WHOLE_RATE = 1_000_000_000;
    private static final long MILLISECOND_NS = 1_000_000;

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

    void takeTimedMarks() {
        List<ReferenceInstrument> due = new ArrayList<>(market.instruments.values());
        due.removeIf(instrument -> instrument.contract == null
                || !instrument.contract.terms.has("markIntervalMs")
                || instrument.contract.mark == null
                || lateNs(instrument) < 0);
        if (market.budget.applies()) {
            due.sort(Comparator.comparing(instrument -> -lateNs(instrument)));
        }
        long before = market.budget.events();
        for (ReferenceInstrument instrument : due) {
            boolean hasBudget = market.budget.mayTakeDue() && market.budget.isWithinStep(before);
            if (instrument.phase == TradingPhase.CONTINUOUS
                    && !market.isBehind(instrument)
                    && !market.noteIf(!hasBudget, RareCase.TIMED_MARK_WAITS)) {
                market.budget.takeDue(() -> new ReferenceCycle(market, instrument, MarkKind.TIMED)
                        .run(computedMark(instrument), null, ZERO));
                if (instrument.isCall()) {
                    new ReferenceSettling(market, false).settle();
                }
            }
        }
    }

    private long lateNs(ReferenceInstrument instrument) {
        ReferenceContract contract = instrument.contract;
        return market.nowNs - contract.lastCycleNs - contract.terms.number("markIntervalMs") * MILLISECOND_NS;
    }

    private long computedMark(ReferenceInstrument instrument) {
        long mark = instrument.contract.mark;
        long[] prices = {
            instrument.buys.isEmpty() ? mark : instrument.buys.firstKey(),
            instrument.sells.isEmpty() ? mark : instrument.sells.firstKey(),
            Objects.requireNonNullElse(instrument.contract.lastPrice, mark)
        };
        Arrays.sort(prices);
        long limited = instrument.contract.safeguards.limitedToBand(prices[1]);
        market.noteIf(limited != prices[1], RareCase.MARK_LIMITED_TO_BAND);
        return limited;
    }

    private ReferenceInstrument derivative(Fields command, boolean mustBePerpetual) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
        blameIf(
                !instrument.isDerivative() || mustBePerpetual && instrument.contract.kind != ClearingKind.PERPETUAL,
                RejectReason.UNSUPPORTED,
                "instrumentId");
        return instrument;
    }

    static long price(ReferenceInstrument instrument, Fields command) {
        long price = command.number("price");
        blameIf(price <= 0, RejectReason.PRICE_NOT_POSITIVE, "price");
        blameIf(price % instrument.tick != 0, RejectReason.PRICE_OFF_TICK, "price", instrument.tick);
        return price;
    }

    void mark(Fields command) {
        ReferenceInstrument instrument = derivative(command, false);
        if (command.has("price")) {
            refuseIf(
                    !market.keepsCover() && instrument.contract.mark != null && instrument.isCall(),
                    RejectReason.NOT_ALLOWED_IN_PHASE);
            guardAndApply(instrument, OutsidePrice.MARK, price(instrument, command));
        } else {
            refuseIf(instrument.phase != TradingPhase.CONTINUOUS, RejectReason.NOT_ALLOWED_IN_PHASE);
            refuseIf(instrument.contract.mark == null, RejectReason.NO_REFERENCE_PRICE);
            refuseIf(market.isBehind(instrument), RejectReason.WORK_PENDING);
            new ReferenceCycle(market, instrument, MarkKind.COMPUTED).run(computedMark(instrument), null, ZERO);
        }
    }

    void index(Fields command) {
        ReferenceInstrument instrument = derivative(command, !market.keepsCover());
        refuseIf(instrument.contract.mark == null, RejectReason.NO_REFERENCE_PRICE);
        guardAndApply(instrument, OutsidePrice.INDEX, price(instrument, command));
    }

    private void guardAndApply(ReferenceInstrument instrument, OutsidePrice kind, long price) {
        ReferenceSafeguards safeguards = instrument.contract.safeguards;
        long allowed = safeguards.limitedToGuard(price, safeguards.anchor);
        if (allowed != price) {
            safeguards.heldPrice = price;
            safeguards.heldKind = kind;
            market.tell(Fields.of("PriceHeld")
                    .with("instrumentId", instrument.id)
                    .with("price", price)
                    .with("anchorPrice", safeguards.anchor)
                    .with("heldKind", kind));
        }
        blameIf(allowed != price, RejectReason.PRICE_JUMP, "price", allowed);
        apply(instrument, kind, price);
    }

    private void apply(ReferenceInstrument instrument, OutsidePrice kind, long price) {
        ReferenceContract contract = instrument.contract;
        if (market.keepsCover()) {
            contract.safeguards.anchor(price, market.nowNs);
        }
        if (kind == OutsidePrice.MARK) {
            new ReferenceCycle(market, instrument, MarkKind.GIVEN).run(price, null, ZERO);
            return;
        }
        if (contract.index == null) {
            contract.periodStartNs = market.nowNs;
        }
        contract.index = price;
        market.tell(Fields.of("IndexSet").with("instrumentId", instrument.id).with("price", price));
        long mark = contract.safeguards.limitedToBand(contract.mark);
        if (mark != contract.mark) {
            new ReferenceCycle(market, instrument, MarkKind.INDEX).run(mark, null, ZERO);
        }
    }

    void confirm(Fields command) {
        ReferenceInstrument instrument = derivative(command, false);
        ReferenceSafeguards safeguards = instrument.contract.safeguards;
        refuseIf(safeguards.heldPrice == null, RejectReason.NO_HELD_PRICE);
        long price = price(instrument, command);
        long allowed = safeguards.limitedToGuard(price, safeguards.heldPrice);
        blameIf(allowed != price, RejectReason.PRICE_JUMP, "price", allowed);
        market.note(RareCase.PRICE_CONFIRMED);
        apply(instrument, safeguards.heldKind, price);
    }

    void setGuard(Fields command) {
        derivative(command, false).contract.safeguards.maxJump = command.number("maxJump");
        market.tell(command.renamed("PriceGuardSet"));
    }

    void setBudget(Fields command) {
        ReferenceInstrument instrument = derivative(command, false);
        blameIf(command.number("amount") < 0, RejectReason.BAD_VALUE, "amount", 0L);
        instrument.contract.safeguards.budget = command.number("amount");
        market.tell(command.renamed("LiquidationBudgetSet"));
    }

    void setTerms(Fields command) {
        ReferenceInstrument instrument = derivative(command, false);
        ReferenceContract contract = instrument.contract;
        ReferenceDefinitions.checkMarginTerms(command);
        for (String term : List.of("tiers", "houseRangePpm", "maxPriceAgeMs")) {
            contract.terms = contract.terms.with(term, command.values().get(term));
        }
        market.tell(command.renamed("MarginTermsSet"));
        applyTerms(instrument);
    }

    void applyTerms(ReferenceInstrument instrument) {
        ReferenceContract contract = instrument.contract;
        if (contract.mark != null) {
            new ReferenceCycle(market, instrument, MarkKind.TERMS)
                    .run(contract.safeguards.limitedToBand(contract.mark), null, ZERO);
        }
    }

    /** The settlement cycles with which version 4 begins: section 13. */
    void upgrade() {
        market.reduceOnly.followAll(RareCase.FOLLOWS_POSITION);
        for (ReferenceInstrument instrument : market.instruments.values()) {
            ReferenceContract contract = instrument.contract;
            if (instrument.isDerivative() && contract.mark != null && !contract.expired) {
                for (int account : market.funds.accountsIn(instrument)) {
                    market.noteIf(contract.position(account).quantity().signum() != 0, RareCase.UPGRADE_WITH_POSITIONS);
                    market.noteIf(
                            !ReferenceMargins.of(market, account, contract.quoteAssetId)
                                    .isCovered(),
                            RareCase.UPGRADE_WITHOUT_COVER);
                }
                market.noteIf(
                        contract.position(VenueAccess.HOUSE).quantity().signum() != 0,
                        RareCase.UPGRADE_WITH_HOUSE_POSITION);
                contract.safeguards.anchor(contract.mark, market.nowNs);
                new ReferenceCycle(market, instrument, MarkKind.UPGRADE).run(contract.mark, null, ZERO);
            }
        }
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

    void fund(Fields command) {
        ReferenceInstrument instrument = derivative(command, true);
        ReferenceContract contract = instrument.contract;
        Long rate = command.number("rate");
        refuseIf(!market.keepsCover() && instrument.isCall(), RejectReason.NOT_ALLOWED_IN_PHASE);
        refuseIf(contract.mark == null || rate == null && contract.index == null, RejectReason.NO_REFERENCE_PRICE);
        BigInteger lot = big(instrument.lot);
        BigInteger perLot = rate == null
                ? contract.value(lot.multiply(countedDifference(contract)), 1)
                        .divide(big(Math.max(1, market.nowNs - contract.periodStartNs)))
                : contract.value(lot, contract.mark).multiply(big(rate)).divide(big(WHOLE_RATE));
        if (rate == null && perLot.signum() != 0) {
            market.note(RareCase.FUNDING_COMPUTED);
        }
        contract.periodStartNs = market.nowNs;
        contract.difference = ZERO;
        contract.tradedDifference = ZERO;
        new ReferenceCycle(market, instrument, MarkKind.FUNDING).run(contract.mark, rate, perLot);
    }

    void expire(Fields command) {
        ReferenceInstrument instrument = derivative(command, false);
        new ReferenceCycle(market, instrument, MarkKind.FINAL).expire(price(instrument, command));
    }
}
