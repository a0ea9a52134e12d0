package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;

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
 * Mark prices, index prices and final prices: what starts a settlement cycle, by sections 7 and 8 of
 * {@code docs/reference/clearing.md}.
 */
record ReferenceMarks(ReferenceMarket market) {

    private static final long MILLISECOND_NS = 1_000_000;

    void takeDue() {
        long before = market.budget.events();
        market.funding.payDue(before);
        takeTimedMarks(before);
    }

    private void takeTimedMarks(long before) {
        List<ReferenceInstrument> due = new ArrayList<>(market.instruments.values());
        due.removeIf(instrument -> instrument.contract == null
                || !instrument.contract.terms.has("markIntervalMs")
                || instrument.contract.mark == null
                || lateNs(instrument) < 0);
        if (market.budget.applies()) {
            due.sort(Comparator.comparing(instrument -> -lateNs(instrument)));
        }
        for (ReferenceInstrument instrument : due) {
            boolean hasBudget = market.budget.mayTakeDue() && market.budget.isWithinStep(before);
            if (instrument.phase == TradingPhase.CONTINUOUS
                    && !market.isBehind(instrument)
                    && !market.noteIf(!hasBudget, RareCase.TIMED_MARK_WAITS)) {
                market.budget.takeDue(
                        () -> new ReferenceCycle(market, instrument, MarkKind.TIMED).run(computedMark(instrument)));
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

    private boolean hasLiveMark(ReferenceContract contract) {
        return market.isFirm() && contract.nextFundingNs != null;
    }

    private long computedMark(ReferenceInstrument instrument) {
        ReferenceContract contract = instrument.contract;
        long mark = hasLiveMark(contract) ? contract.safeguards.anchor : contract.mark;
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

    ReferenceInstrument derivative(Fields command, boolean mustBePerpetual) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
        blameIf(
                !instrument.isDerivative() || mustBePerpetual && instrument.contract.kind != ClearingKind.PERPETUAL,
                RejectReason.UNSUPPORTED,
                "instrumentId");
        return instrument;
    }

    private static long price(ReferenceInstrument instrument, Fields command) {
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
            guardAndApply(instrument, OutsidePrice.MARK, command);
        } else {
            refuseIf(instrument.phase != TradingPhase.CONTINUOUS, RejectReason.NOT_ALLOWED_IN_PHASE);
            refuseIf(instrument.contract.mark == null, RejectReason.NO_REFERENCE_PRICE);
            refuseIf(market.isBehind(instrument), RejectReason.WORK_PENDING);
            new ReferenceCycle(market, instrument, MarkKind.COMPUTED).run(computedMark(instrument));
        }
    }

    void index(Fields command) {
        ReferenceInstrument instrument = derivative(command, !market.keepsCover());
        refuseIf(instrument.contract.mark == null, RejectReason.NO_REFERENCE_PRICE);
        guardAndApply(instrument, OutsidePrice.INDEX, command);
    }

    private void guardAndApply(ReferenceInstrument instrument, OutsidePrice kind, Fields command) {
        apply(instrument, kind, guardedPrice(instrument, kind, command));
    }

    /** The price of a command, unless the guard holds it. */
    long guardedPrice(ReferenceInstrument instrument, OutsidePrice kind, Fields command) {
        ReferenceSafeguards safeguards = instrument.contract.safeguards;
        long price = price(instrument, command);
        long compared = safeguards.anchorOf(kind, price);
        long allowed = safeguards.limitedToGuard(compared, safeguards.anchor);
        boolean isNearMark = market.isFirm()
                && kind == OutsidePrice.FINAL
                && safeguards.limitedToGuard(price, instrument.contract.mark) == price;
        boolean jumps = allowed != compared
                && (kind != OutsidePrice.FINAL || market.isFair())
                && !market.noteIf(isNearMark, RareCase.FINAL_PRICE_NEAR_MARK);
        if (jumps) {
            safeguards.heldPrice = price;
            safeguards.heldKind = kind;
            market.tell(Fields.of("PriceHeld")
                    .with("instrumentId", instrument.id)
                    .with("price", price)
                    .with("anchorPrice", safeguards.anchor)
                    .with("heldKind", kind));
        }
        blameIf(jumps, RejectReason.PRICE_JUMP, "price", allowed);
        return price;
    }

    private void apply(ReferenceInstrument instrument, OutsidePrice kind, long price) {
        ReferenceContract contract = instrument.contract;
        if (kind == OutsidePrice.FINAL) {
            new ReferenceCycle(market, instrument, MarkKind.FINAL).expire(price);
            return;
        }
        long distance = instrument.protection.distance(market, kind == OutsidePrice.INDEX);
        boolean wasMarkGiven = contract.isMarkGiven;
        contract.isMarkGiven = market.isFirm() && kind == OutsidePrice.MARK;
        if (market.keepsCover()) {
            contract.safeguards.anchor(contract.safeguards.anchorOf(kind, price), market.nowNs);
            market.noteIf(contract.safeguards.anchor != price, RareCase.ANCHOR_WITH_BASIS);
        }
        if (kind == OutsidePrice.MARK) {
            instrument.protection.followAnchor(market, distance);
            new ReferenceCycle(market, instrument, MarkKind.GIVEN).run(price);
            return;
        }
        boolean isFirst = contract.index == null;
        contract.index = price;
        contract.changedNs = market.nowNs;
        if (isFirst) {
            contract.periodStartNs = market.nowNs;
            market.funding.schedule(contract);
        }
        market.tell(Fields.of("IndexSet").with("instrumentId", instrument.id).with("price", price));
        instrument.protection.followAnchor(market, distance);
        long mark = contract.safeguards.limitedToBand(contract.mark);
        if (hasLiveMark(contract)
                && !contract.terms.has("markIntervalMs")
                && instrument.phase == TradingPhase.CONTINUOUS
                && !market.isBehind(instrument)
                && !market.noteIf(wasMarkGiven, RareCase.GIVEN_MARK_OUTLASTS_INDEX)) {
            market.noteIf(computedMark(instrument) != mark, RareCase.INDEX_COMPUTES_MARK);
            mark = computedMark(instrument);
        }
        if (mark != contract.mark) {
            new ReferenceCycle(market, instrument, MarkKind.INDEX).run(mark);
        }
    }

    void confirm(Fields command) {
        ReferenceInstrument instrument = derivative(command, false);
        ReferenceSafeguards safeguards = instrument.contract.safeguards;
        refuseIf(safeguards.heldPrice == null, RejectReason.NO_HELD_PRICE);
        long price = price(instrument, command);
        long allowed = safeguards.limitedToGuard(price, safeguards.heldPrice);
        blameIf(allowed != price, RejectReason.PRICE_JUMP, "price", allowed);
        market.note(
                safeguards.heldKind == OutsidePrice.FINAL ? RareCase.FINAL_PRICE_CONFIRMED : RareCase.PRICE_CONFIRMED);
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
                    .run(contract.safeguards.limitedToBand(contract.mark));
        }
    }

    /** The settlement cycles with which version 4 begins: section 13. */
    void upgrade() {
        market.live.values().forEach(market.reduceOnly::noteAccountOf);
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
                market.noteIf(market.isFair() && contract.hasOpenPositions(), RareCase.UPGRADE_SKIPS_VERSION_4);
                contract.safeguards.anchor(contract.mark, market.nowNs);
                new ReferenceCycle(market, instrument, MarkKind.UPGRADE).run(contract.mark);
            }
        }
    }

    void expire(Fields command) {
        guardAndApply(derivative(command, false), OutsidePrice.FINAL, command);
    }
}
