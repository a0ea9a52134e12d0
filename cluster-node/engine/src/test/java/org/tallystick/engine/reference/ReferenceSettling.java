package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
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
    private final boolean byTimer;
    private long elections;
    private long work;

    ReferenceSettling(ReferenceMarket market, boolean byTimer) {
        this.market = market;
        this.byTimer = byTimer;
        elections = market.stepBudget();
        work = market.stepBudget();
    }

    void settle() {
        market.reduceOnly.followAll(RareCase.FOLLOWS_POSITION);
        for (ReferenceInstrument instrument : market.instruments.values()) {
            if ((instrument.unsettled || byTimer && !market.terms.flowClock()) && !instrument.dueOrdersLeft) {
                settle(instrument);
            }
            instrument.unsettled = false;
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
        work -= market.phases.parkPegs(instrument);
        instrument.electedOrdersLeft =
                isTrading(instrument) && !instrument.queue(Standing.ELECTED).isEmpty();
    }

    /** A price band may end continuous trading in the middle of settling. */
    private static boolean isTrading(ReferenceInstrument instrument) {
        return instrument.phase == TradingPhase.CONTINUOUS;
    }

    private void followPegs(ReferenceInstrument instrument) {
        ReferencePegs pegs = ReferencePegs.of(instrument);
        List<ReferenceOrder> moving =
                those(instrument.ofType(OrdType.PEGGED), peg -> !Objects.equals(peg.price, pegs.priceOf(peg)));
        moving.forEach(instrument::takeOut);
        for (ReferenceOrder peg : moving) {
            if (peg.open == 0) {
                continue;
            }
            if (pegs.priceOf(peg) != null && market.massCancels.cancelIfKilled(peg, RareCase.KILLED_WHEN_PEGGED)) {
                work--;
                continue;
            }
            peg.price(pegs.priceOf(peg));
            if (peg.price == null) {
                market.restate(peg, Standing.PARKED, RestateReason.PARKED);
            } else {
                market.restate(peg, Standing.ACTIVE, RestateReason.REPEGGED);
            }
            work -= 1 + market.trading.place(peg);
        }
    }

    private void runStops(ReferenceInstrument instrument) {
        elect(instrument);
        while (work > 0
                && isTrading(instrument)
                && (byTimer || !instrument.electedOrdersLeft)
                && !instrument.queue(Standing.ELECTED).isEmpty()) {
            ReferenceOrder order = instrument.queue(Standing.ELECTED).get(0);
            work--;
            if (!market.massCancels.cancelIfKilled(order, RareCase.KILLED_WHEN_ELECTED)
                    && !market.funds.cancelIfUnfunded(order)) {
                market.restate(order, Standing.ACTIVE, RestateReason.ACTIVATED);
                work -= market.trading.place(order);
            }
            work -= market.reduceOnly.followAll(RareCase.FOLLOWS_IN_CASCADE);
            elect(instrument);
        }
    }

    private void elect(ReferenceInstrument instrument) {
        elect(instrument, instrument.stops(false), instrument.lastTradePrice);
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
                market.move(stop, Standing.ELECTED, RestateReason.TRIGGERED);
                market.links.endWith(stop);
            }
        }
    }

    /** Answers whether a trailing stop moved. */
    boolean trail(ReferenceInstrument instrument) {
        boolean moved = false;
        for (ReferenceOrder stop : instrument.ofType(OrdType.TRAILING_STOP)) {
            stop.isJustWoken = false;
            if (stop.standing == Standing.SLEEPING && tighten(instrument, stop)) {
                market.move(stop, Standing.SLEEPING, RestateReason.TRAILED);
                work--;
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

    /** Gives a trailing stop the stop price that its best trade asks for, if that is tighter. */
    static boolean tighten(ReferenceInstrument instrument, ReferenceOrder stop) {
        if (stop.bestTrade == null) {
            return false;
        }
        BigInteger ticks = instrument.ticksOf(stop.bestTrade);
        BigInteger offset = BigInteger.valueOf(stop.terms.get(StatedTerm.TRAIL_OFFSET));
        if (stop.terms.trailUnit() == TrailUnit.BASIS_POINTS) {
            offset = new BigDecimal(ticks.abs().multiply(offset))
                    .divide(BASIS_POINTS, RoundingMode.UP)
                    .toBigIntegerExact();
        }
        Long price = instrument.priceOf(stop.isBuy() ? ticks.add(offset) : ticks.subtract(offset));
        Long present = stop.stopPrice();
        boolean tighter = price != null && (present == null || (stop.isBuy() ? price < present : price > present));
        if (tighter) {
            stop.set(StatedTerm.STOP_PRICE, price);
        }
        return tighter;
    }
}
