package org.tallystick.engine.market;

import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;

/** Lets pegged orders follow the best unpegged bid and ask. */
final class Pegs {
    private static final long NO_PRICE = Instrument.NO_PRICE;

    private final LiveOrders live;
    private final Orders orders;
    private final PegPrices prices;
    private final Executions executions;
    private final WorkBudget budget;
    private final IntArrayList moving = new IntArrayList();
    private final long[] signals = new long[PegPrices.SIGNALS];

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
            leave(instrument, false);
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
            instrument.special().pegs.revisitAll();
            leave(instrument, true);
            for (int i = 0; i < moving.size(); i++) {
                executions.move(instrument, moving.getInt(i), Standing.PARKED, NO_PRICE, RestateReason.PARKED);
            }
        }
    }

    private static boolean hasPegs(Instrument instrument) {
        return instrument.special() != null && instrument.special().pegs.size() > 0;
    }

    /** All leave the book before one returns: none trades at a price that it is about to give up. */
    private void leave(Instrument instrument, boolean isForced) {
        Followers pegs = instrument.special().pegs;
        prices.lookAtBook(instrument);
        PegPrices.describe(instrument, signals);
        signals[PegPrices.REFILLS] = budget.refills();
        moving.clear();
        for (int peg = pegs.firstDue(signals); peg != Orders.NONE; peg = pegs.nextDue(peg, signals)) {
            if (!isForced && waitsForTurn(peg)) {
                pegs.revisitAbove(PegPrices.REFILLS, budget.refills());
            } else if (prices.price(instrument, peg) == orders.price(peg)) {
                prices.revisitOnChange(instrument, peg);
            } else {
                if (orders.price(peg) != NO_PRICE) {
                    live.leave(instrument, peg);
                }
                moving.addInt(peg);
                pegs.revisit(peg);
            }
        }
    }

    private boolean waitsForTurn(int peg) {
        int participantId = live.participantOf(peg);
        return orders.price(peg) == NO_PRICE ? !budget.mayMove(participantId) : !budget.mayPark(participantId);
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
