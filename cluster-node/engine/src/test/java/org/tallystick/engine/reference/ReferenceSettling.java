package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;

/** The end of one transaction, where pegs follow and stops run: sections 9 and 10 of the matching rules. */
final class ReferenceSettling {
    private static final BigDecimal BASIS_POINTS = BigDecimal.valueOf(10_000);

    private final ReferenceMarket market;
    private boolean byTimer;
    private final ReferenceBudget budget;

    /** Triggered orders that have left their queue for want of budget. */
    private final List<ReferenceOrder> skipped = new ArrayList<>();

    private long elections;
    private long skips;

    /** What is left of the step, where the rules have no work budget. */
    private long work;

    private boolean areStopsFirst;

    ReferenceSettling(ReferenceMarket market, boolean byTimer) {
        this.market = market;
        this.byTimer = byTimer;
        budget = market.budget;
        elections = budget.dueLimit();
        skips = 10 * market.terms.maxWorkPerStep();
        work = budget.applies() ? Long.MAX_VALUE : market.stepBudget();
    }

    /** The end of the timer event with this number. */
    void settle(long firing) {
        areStopsFirst = budget.applies() && firing % 2 == 1;
        Integer firstBusy = settleFrom(budget.firstInstrumentId);
        if (budget.applies() && firing % 2 == 0) {
            budget.firstInstrumentId = firstBusy == null ? 0 : firstBusy + 1;
        }
    }

    void settle() {
        settleFrom(0);
    }

    /** Answers the first instrument that had events, or null. */
    private Integer settleFrom(int firstId) {
        budget.chargeCommand(2 * budget.eventsOf(() -> market.reduceOnly.followAll(RareCase.FOLLOWS_POSITION)));
        List<ReferenceInstrument> inTurn = new ArrayList<>(market.instruments.values());
        inTurn.sort(Comparator.comparing(instrument -> instrument.id < firstId));
        Integer firstBusy = null;
        long triggersBefore = market.makers.triggerCount;
        for (ReferenceInstrument instrument : inTurn) {
            instrument.unsettled |= byTimer && !market.terms.flowClock();
            if (instrument.unsettled && !instrument.dueOrdersLeft) {
                boolean isBusy = budget.eventsOf(() -> settle(instrument)) > 0;
                firstBusy = firstBusy == null && isBusy ? Integer.valueOf(instrument.id) : firstBusy;
            }
        }
        if (market.makers.triggerCount > triggersBefore) {
            settleAgain();
        }
        inTurn.forEach(instrument -> instrument.unsettled = false);
        return firstBusy;
    }

    private void settleAgain() {
        byTimer = false;
        areStopsFirst = false;
        for (ReferenceInstrument instrument : market.instruments.values()) {
            if (instrument.unsettled && !instrument.dueOrdersLeft) {
                market.noteIf(budget.eventsOf(() -> settle(instrument)) > 0, RareCase.MMP_SECOND_CASCADE);
            }
        }
    }

    private void settle(ReferenceInstrument instrument) {
        if (isTrading(instrument) && work > 0) {
            followPegs(instrument);
            work -= market.reduceOnly.followAll(RareCase.FOLLOWS_IN_CASCADE);
        }
        do {
            runStops(instrument);
        } while (trail(instrument));
        for (ReferenceOrder order : skipped) {
            if (order.open > 0 && !instrument.placed().contains(order)) {
                instrument.rest(order);
            }
        }
        skipped.clear();
        if (instrument.isCall()) {
            followPegs(instrument);
        }
        instrument.electedOrdersLeft =
                isTrading(instrument) && !instrument.executable(market).isEmpty();
    }

    /** A price band may end continuous trading in the middle of settling. */
    private static boolean isTrading(ReferenceInstrument instrument) {
        return instrument.phase == TradingPhase.CONTINUOUS;
    }

    private void followPegs(ReferenceInstrument instrument) {
        ReferencePegs pegs = ReferencePegs.of(instrument);
        boolean mayReturn = budget.mayTradeAny() && !(areStopsFirst && instrument.electedOrdersLeft);
        List<ReferenceOrder> moving = those(
                instrument.ofType(OrdType.PEGGED),
                peg -> !Objects.equals(peg.price, pegs.priceOf(peg))
                        && (peg.price == null ? mayReturn : !market.noteIf(!budget.mayPark(peg), RareCase.PEG_STAYS)));
        those(moving, peg -> peg.price != null).forEach(instrument::takeOut);
        for (ReferenceOrder peg : moving) {
            Long price = pegs.priceOf(peg);
            if (peg.open == 0) {
                continue;
            }
            if (price == null || hasBudget(instrument, peg, price)) {
                work -= budget.inTurnOf(peg, () -> move(peg, price, RestateReason.PARKED));
            } else if (market.noteIf(peg.price != null, RareCase.PEG_WAITS)) {
                budget.inTurnOf(peg, () -> move(peg, null, RestateReason.DEFERRED));
            }
        }
    }

    private boolean hasBudget(ReferenceInstrument instrument, ReferenceOrder peg, long price) {
        ReferenceOrder best = instrument.bestAgainst(peg.isBuy());
        if (best == null || (peg.isBuy() ? best.price > price : best.price < price)) {
            return budget.mayMove(peg);
        }
        return budget.mayTrade(peg) && !(areStopsFirst && instrument.electedOrdersLeft);
    }

    /** Answers the work. */
    private long move(ReferenceOrder peg, Long price, RestateReason whyParked) {
        if (price != null && market.massCancels.cancelIfKilled(peg, RareCase.KILLED_WHEN_PEGGED)) {
            return 1;
        }
        market.instrumentOf(peg).takeOut(peg);
        peg.price(price);
        if (price == null) {
            market.restate(peg, Standing.PARKED, whyParked);
        } else {
            market.restate(peg, Standing.ACTIVE, RestateReason.REPEGGED);
        }
        return 1 + market.trading.place(peg);
    }

    private void runStops(ReferenceInstrument instrument) {
        elect(instrument);
        while (work > 0
                && skips > 0
                && budget.mayTradeAny()
                && isTrading(instrument)
                && (byTimer || !instrument.electedOrdersLeft)
                && !instrument.executable(market).isEmpty()) {
            ReferenceOrder order = instrument.executable(market).get(0);
            if (market.noteIf(!budget.mayTrade(order), RareCase.STOP_SKIPPED)) {
                instrument.takeOut(order);
                skipped.add(order);
                skips--;
            } else {
                work -= budget.inTurnOf(order, () -> execute(order));
                elect(instrument);
            }
        }
    }

    /** Answers the work. */
    private long execute(ReferenceOrder order) {
        long met = 0;
        market.noteIf(order.standing == Standing.AT_BAND, RareCase.STOP_LEAVES_BAND);
        if (!market.massCancels.cancelIfKilled(order, RareCase.KILLED_WHEN_ELECTED)
                && !market.funds.cancelIfUnfunded(order)) {
            market.restate(order, Standing.ACTIVE, RestateReason.ACTIVATED);
            met = market.trading.place(order);
        }
        return 1 + met + market.reduceOnly.followAll(RareCase.FOLLOWS_IN_CASCADE);
    }

    private void elect(ReferenceInstrument instrument) {
        elect(instrument, instrument.stops(false), instrument.triggerPrice());
        if (instrument.isDerivative()) {
            elect(instrument, instrument.stops(true), instrument.contract.mark);
        }
    }

    private void elect(ReferenceInstrument instrument, List<ReferenceOrder> stops, Long last) {
        for (ReferenceOrder stop : stops) {
            boolean reached = last != null && (stop.awaitsRise() ? last >= stop.stopPrice() : last <= stop.stopPrice());
            if (reached && isTrading(instrument) && stop.open > 0 && elections > 0) {
                elections--;
                market.noteIf(stop.isOnMark(), RareCase.STOP_TRIGGERED_BY_MARK);
                budget.takeDue(() -> {
                    if (!market.expireIfOverdue(stop, RareCase.OVERDUE_ORDER_MET)) {
                        market.move(stop, Standing.ELECTED, RestateReason.TRIGGERED);
                        budget.onTriggered(stop);
                        market.links.endWith(stop);
                    }
                });
            }
        }
    }

    /** Answers whether a trailing stop moved. */
    boolean trail(ReferenceInstrument instrument) {
        instrument.hasNewTrades = false;
        boolean moved = false;
        for (ReferenceOrder stop : instrument.ofType(OrdType.TRAILING_STOP)) {
            stop.isJustWoken = false;
            Long before = stop.stopPrice();
            if (stop.standing == Standing.SLEEPING && tighten(instrument, stop)) {
                if (market.noteIf(
                        !budget.mayMove(stop) || budget.applies() && instrument.expiring,
                        RareCase.TRAILING_STOP_WAITS)) {
                    stop.set(StatedTerm.STOP_PRICE, before);
                    continue;
                }
                work -= budget.inTurnOf(stop, () -> {
                    market.move(stop, Standing.SLEEPING, RestateReason.TRAILED);
                    return 1;
                });
                moved = true;
            }
            stop.bestTrade = null;
        }
        return moved;
    }

    static void see(ReferenceOrder stop, long tradePrice) {
        if (stop.bestTrade == null
                || stop.isJustWoken
                || (stop.isBuy() ? tradePrice < stop.bestTrade : tradePrice > stop.bestTrade)) {
            stop.bestTrade = tradePrice;
        }
    }

    /** The stop price at a trailing stop's distance from a price; null where either is no price. */
    static Long atDistance(ReferenceInstrument instrument, ReferenceOrder stop, Long from) {
        if (from == null) {
            return null;
        }
        BigInteger ticks = instrument.ticksOf(from);
        BigInteger offset = BigInteger.valueOf(stop.terms.get(StatedTerm.TRAIL_OFFSET));
        if (stop.terms.trailUnit() == TrailUnit.BASIS_POINTS) {
            offset = new BigDecimal(ticks.abs().multiply(offset))
                    .divide(BASIS_POINTS, RoundingMode.UP)
                    .toBigIntegerExact();
        }
        return instrument.priceOf(stop.isBuy() ? ticks.add(offset) : ticks.subtract(offset));
    }

    /** Gives a trailing stop the stop price that its best trade asks for, if that is tighter. */
    static boolean tighten(ReferenceInstrument instrument, ReferenceOrder stop) {
        Long price = atDistance(instrument, stop, stop.bestTrade);
        Long present = stop.stopPrice();
        boolean tighter = price != null && (present == null || (stop.isBuy() ? price < present : price > present));
        if (tighter) {
            stop.set(StatedTerm.STOP_PRICE, price);
        }
        return tighter;
    }
}
