package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceContract.share;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.TrailUnit;

/** One amendment or rename of an instrument, by {@code docs/operating/changes.md}. */
final class ReferenceAmendment {
    private static final List<String> FEES = List.of("makerFeePpm", "takerFeePpm");

    private final ReferenceMarket market;
    private final Fields command;
    private final ReferenceInstrument instrument;
    private final ReferenceContract contract;
    private final MarketTerms.Listing old;
    private final MarketTerms.Listing next;

    ReferenceAmendment(ReferenceMarket market, Fields command) {
        this.market = market;
        this.command = command;
        instrument = ReferenceChecks.instrument(market, command);
        refuseIf(market.phases.isUnfinished(instrument), RejectReason.WORK_PENDING);
        contract = instrument.contract;
        old = instrument.listing;
        next = checkedSizes();
    }

    private MarketTerms.Listing checkedSizes() {
        refuseIf(command.values().size() == 1, RejectReason.MISSING_FIELD);
        long tick = command.number("tickSize", old.tick());
        long lot = command.number("lotSize", old.lot());
        blameIf(tick < 1, RejectReason.BAD_VALUE, "tickSize");
        blameIf(lot < 1, RejectReason.BAD_VALUE, "lotSize");
        long least = command.number(
                "minQty", old.minQty() == old.lot() ? lot : old.minQty() + Math.floorMod(-old.minQty(), lot));
        long most = command.number("maxQty", old.maxQty() - old.maxQty() % lot);
        blameIf(least < 1 || least % lot != 0, RejectReason.BAD_VALUE, "minQty");
        blameIf(most < least || most % lot != 0, RejectReason.BAD_VALUE, "maxQty");
        return old.with(tick, lot, least, most);
    }

    void apply() {
        String previousSymbol = instrument.symbol;
        if (contract == null) {
            FEES.forEach(fee -> blameIf(command.has(fee), RejectReason.FIELD_NOT_ALLOWED, fee));
        } else {
            ReferenceDefinitions.checkFees(nextTerms());
            ReferenceDefinitions.checkUnits(contract, next);
            checkPositionsAndMark();
        }
        rename();
        for (ReferenceOrder order : List.copyOf(instrument.live)) {
            if (order.open > 0 && !fits(order)) {
                market.noteIf(
                        market.links.releaseStop(order, partner -> market.isFair()),
                        RareCase.STOP_OUTLIVES_AMENDED_PARTNER);
                market.cancel(order, CancelReason.AMENDED);
            }
        }
        instrument.define(next);
        if (contract != null) {
            contract.changedNs = market.nowNs;
            contract.terms = nextTerms();
            cancelUnfunded();
            roundPrices();
        }
        market.tell(event().with("previousSymbol", previousSymbol));
        if (changesTick()) {
            instrument.touch();
            instrument.fixSequence();
            instrument.live.forEach(this::round);
            instrument.protection.roundReferences(market);
        }
        instrument.live.forEach(market.funds::hold);
        if (instrument.isDerivative() && (changesTick() || next.lot() != old.lot())) {
            market.marks.applyTerms(instrument);
        }
    }

    private boolean changesTick() {
        return next.tick() != old.tick();
    }

    private Fields nextTerms() {
        Fields terms = contract.terms.with("tickSize", next.tick());
        for (String fee : FEES) {
            terms = terms.with(fee, command.number(fee, terms.number(fee)));
        }
        return terms;
    }

    private void checkPositionsAndMark() {
        if (contract.mark == null) {
            return;
        }
        for (ReferencePosition position : contract.positions.values()) {
            blameIf(position.quantity().mod(big(next.lot())).signum() != 0, RejectReason.QUANTITY_OFF_LOT, "lotSize");
        }
        ReferenceContract trial = new ReferenceContract(contract);
        trial.terms = nextTerms();
        trial.index = contract.index;
        trial.safeguards.anchor = next.nearestPrice(contract.safeguards.anchor);
        long move = trial.safeguards.limitedToBand(next.nearestPrice(contract.mark)) - contract.mark;
        blameIf(Math.abs(move) > contract.safeguards.step(), RejectReason.PRICE_JUMP, "tickSize");
        market.noteIf(contract.hasOpenPositions() && move != 0, RareCase.TICK_MOVES_POSITIONS);
        market.noteIf(contract.hasOpenPositions() && next.lot() != old.lot(), RareCase.LOT_WITH_POSITIONS);
    }

    private void rename() {
        String symbol = command.text("newSymbol");
        if (symbol != null && !symbol.equals(instrument.symbol)) {
            blameIf(market.listings.isTaken(symbol), RejectReason.DUPLICATE_ID, "newSymbol");
            market.listings.freeSymbol(symbol);
            instrument.symbol = symbol;
        }
        if (command.has("description")) {
            instrument.description = command.text("description");
        }
        market.listings.revision++;
    }

    private boolean fits(ReferenceOrder order) {
        return (!changesTick() || survivesTick(order))
                && areOn(
                        next.lot(),
                        order.open,
                        order.filled,
                        order.displayed(),
                        order.terms.get(StatedTerm.DISPLAY_QTY),
                        order.terms.get(StatedTerm.MIN_QTY))
                && order.open + order.filled <= next.maxQty();
    }

    private boolean survivesTick(ReferenceOrder order) {
        if (order.is(OrdType.PEGGED)) {
            return false;
        }
        if (!market.isFair()) {
            return areOn(next.tick(), order.price, order.stopPrice()) && order.terms.trailUnit() != TrailUnit.TICKS;
        }
        return areOn(next.tick(), order.price)
                || !ReferenceFunds.standsToCount(order) && order.accepts(passiveLimit(order));
    }

    private Long passiveLimit(ReferenceOrder order) {
        return next.roundedPrice(order.price, order.isBuy() ? RoundingMode.FLOOR : RoundingMode.CEILING);
    }

    private void round(ReferenceOrder order) {
        Event.OrderState before = order.state();
        order.price = passiveLimit(order);
        order.set(
                StatedTerm.STOP_PRICE,
                next.roundedPrice(order.stopPrice(), order.awaitsRise() ? RoundingMode.CEILING : RoundingMode.FLOOR));
        if (market.noteIf(order.terms.trailUnit() == TrailUnit.TICKS, RareCase.TRAILING_DISTANCE_CONVERTED)) {
            order.set(
                    StatedTerm.TRAIL_OFFSET,
                    ReferenceAuction.said(share(
                            big(order.terms.get(StatedTerm.TRAIL_OFFSET)), old.tick(), next.tick(), RoundingMode.UP)));
        }
        if (!order.state().equals(before)) {
            market.events.add(new Event.Restated(order.state(), RestateReason.AMENDED));
        }
    }

    private static boolean areOn(long unit, Long... values) {
        return Stream.of(values).allMatch(value -> value == null || value % unit == 0);
    }

    private void cancelUnfunded() {
        List<ReferenceOrder> newestFirst = new ArrayList<>(instrument.live);
        Collections.reverse(newestFirst);
        for (ReferenceOrder order : newestFirst) {
            if (market.noteIf(rise(order).signum() > 0, RareCase.HOLD_RISES)
                    && market.noteIf(!canFund(order.request.accountId()), RareCase.HOLD_UNFUNDED)) {
                market.cancel(order, CancelReason.INSUFFICIENT_FUNDS);
            }
        }
    }

    private BigInteger rise(ReferenceOrder order) {
        return market.funds.holdOf(order).subtract(order.held).max(BigInteger.ZERO);
    }

    private boolean canFund(int account) {
        BigInteger needed = those(instrument.live, order -> order.request.accountId() == account).stream()
                .map(this::rise)
                .reduce(
                        ReferenceMargins.of(market, account, contract.quoteAssetId)
                                .margin(),
                        BigInteger::add);
        return needed.compareTo(market.ledger.balance(ReferenceLedger.Place.cash(contract.quoteAssetId, account))) <= 0;
    }

    private void roundPrices() {
        contract.mark = next.nearestPrice(contract.mark);
        contract.index = next.nearestPrice(contract.index);
        contract.lastPrice = next.nearestPrice(contract.lastPrice);
        contract.safeguards.anchor = next.nearestPrice(contract.safeguards.anchor);
        contract.safeguards.heldPrice = next.nearestPrice(contract.safeguards.heldPrice);
        BigInteger tick = big(next.tick());
        contract.difference = contract.difference.divide(tick).multiply(tick);
        contract.tradedDifference = contract.tradedDifference.divide(tick).multiply(tick);
    }

    private Fields event() {
        Fields event = next.in("InstrumentAmended")
                .with("symbol", instrument.symbol)
                .with("description", instrument.description);
        return contract == null
                ? event
                : event.with("makerFeePpm", contract.terms.number("makerFeePpm"))
                        .with("takerFeePpm", contract.terms.number("takerFeePpm"))
                        .with("markPrice", contract.mark)
                        .with("indexPrice", contract.index)
                        .with("anchorPrice", contract.safeguards.anchor)
                        .with("heldPrice", contract.safeguards.heldPrice);
    }
}
