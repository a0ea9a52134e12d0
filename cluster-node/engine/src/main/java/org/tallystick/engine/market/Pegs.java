package org.tallystick.engine.market;

import java.util.function.IntUnaryOperator;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;

/** Lets pegged orders follow the best unpegged bid and ask. */
final class Pegs {
    private static final long NO_PRICE = Instrument.NO_PRICE;
    private static final long FORCED = -1;

    private final LiveOrders live;
    private final Orders orders;
    private final PegPrices prices;
    private final Executions executions;
    private final WorkBudget budget;
    private final IntArrayList moving = new IntArrayList();
    private final IntUnaryOperator turns = this::signalsInTurn;
    private boolean isForced;

    Pegs(LiveOrders live, PegPrices prices, Executions executions, WorkBudget budget) {
        this.budget = budget;
        this.live = live;
        this.orders = live.orders();
        this.prices = prices;
        this.executions = executions;
    }

    static Standing standingAt(long price) {
        return price == NO_PRICE ? Standing.PARKED : Standing.ACTIVE;
    }

    /** Moves the pegs whose price has changed; in a call phase that parks them all. Those without budget wait. */
    void follow(Instrument instrument, boolean mayTrade) {
        if (hasPegs(instrument)) {
            isForced = false;
            leave(instrument, mayTrade && budget.mayTradeAny() ? ~0 : PegPrices.OF_RESTING);
            for (int i = 0; i < moving.size(); i++) {
                if (orders.isLive(moving.getInt(i))) {
                    follow(instrument, moving.getInt(i), mayTrade);
                }
            }
        }
    }

    /** In a call phase: parks every peg, whatever its participant has used. */
    void parkAll(Instrument instrument) {
        if (hasPegs(instrument)) {
            isForced = true;
            leave(instrument, PegPrices.OF_RESTING);
            for (int i = 0; i < moving.size(); i++) {
                executions.move(instrument, moving.getInt(i), Standing.PARKED, NO_PRICE, RestateReason.PARKED);
            }
        }
    }

    private static boolean hasPegs(Instrument instrument) {
        return instrument.special() != null && instrument.special().pegs.size() > 0;
    }

    /** All leave the book before one returns: none trades at a price that it is about to give up. */
    private void leave(Instrument instrument, int signals) {
        Followers pegs = instrument.special().pegs;
        prices.lookAtBook(instrument);
        moving.clear();
        int peg = pegs.firstDue(signals & PegPrices.signal(instrument), isForced ? FORCED : budget.refills(), turns);
        for (; peg != Orders.NONE; peg = pegs.nextDue()) {
            int participantId = live.participantOf(peg);
            int own = orders.price(peg) == NO_PRICE ? PegPrices.OF_PARKED : PegPrices.OF_RESTING;
            if (prices.price(instrument, peg) == orders.price(peg)
                    || (own & signals & signalsInTurn(participantId)) == 0) {
                prices.watch(instrument, peg, participantId);
            } else {
                if (orders.price(peg) != NO_PRICE) {
                    live.leave(instrument, peg);
                }
                moving.addInt(peg);
                pegs.revisit(peg);
            }
        }
    }

    private int signalsInTurn(int participantId) {
        if (isForced || budget.mayMove(participantId)) {
            return PegPrices.OF_RESTING | PegPrices.OF_PARKED;
        }
        return budget.mayPark(participantId) ? PegPrices.OF_RESTING : 0;
    }

    private void follow(Instrument instrument, int peg, boolean mayTrade) {
        int participantId = live.participantOf(peg);
        long price = prices.price(instrument, peg);
        RestateReason reason = price == NO_PRICE ? RestateReason.PARKED : RestateReason.REPEGGED;
        if (price != NO_PRICE && !hasBudget(instrument, peg, price, mayTrade)) {
            if (orders.price(peg) == NO_PRICE) {
                return;
            }
            price = NO_PRICE;
            reason = RestateReason.DEFERRED;
        }
        live.leave(instrument, peg);
        budget.beginTurn(participantId);
        executions.move(instrument, peg, standingAt(price), price, reason);
        budget.endTurn();
    }

    private boolean hasBudget(Instrument instrument, int peg, long price, boolean mayTrade) {
        return instrument.book().isMarketable(orders.isBuy(peg), price)
                ? mayTrade && budget.mayTrade(live.participantOf(peg), false)
                : budget.mayMove(live.participantOf(peg));
    }
}
