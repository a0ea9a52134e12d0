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
    private final IntArrayList moving = new IntArrayList();

    Pegs(LiveOrders live, PegPrices prices, Executions executions) {
        this.live = live;
        this.orders = live.orders();
        this.prices = prices;
        this.executions = executions;
    }

    static Standing standingAt(long price) {
        return price == NO_PRICE ? Standing.PARKED : Standing.ACTIVE;
    }

    /** Moves the pegs whose price has changed; in a call phase that parks them all. */
    void follow(Instrument instrument) {
        SpecialOrders special = instrument.special();
        if (special == null || special.pegs.size() == 0 || !special.isBookChanged) {
            return;
        }
        special.isBookChanged = false;
        prices.lookAtBook(instrument);
        if (special.havePegsFollowed) {
            return;
        }
        special.havePegsFollowed = true;
        // All leave before one returns: none trades at a price that it is about to give up.
        moving.clear();
        for (int peg = special.pegs.first(); peg != Orders.NONE; peg = special.pegs.next(peg)) {
            if (prices.price(instrument, peg) != orders.price(peg)) {
                live.leave(instrument, peg);
                moving.addInt(peg);
            }
        }
        for (int i = 0; i < moving.size(); i++) {
            int peg = moving.getInt(i);
            if (orders.isLive(peg)) {
                long price = prices.price(instrument, peg);
                executions.move(
                        instrument,
                        peg,
                        standingAt(price),
                        price,
                        price == NO_PRICE ? RestateReason.PARKED : RestateReason.REPEGGED);
            }
        }
    }
}
