package org.tallystick.engine.market;

import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Liquidations;
import org.tallystick.engine.request.NewOrder;

/** The orders with which the liquidation account closes what it has taken over. */
final class LiquidationOrders {
    private final LiveOrders live;
    private final FrequentRequests frequent;
    private final Liquidations liquidations;
    private final WorkBudget budget;
    private final NewOrder[] bySide = NewOrder.bySide();
    private final ExactNumber position = new ExactNumber();

    LiquidationOrders(LiveOrders live, FrequentRequests frequent, Liquidations liquidations, WorkBudget budget) {
        this.live = live;
        this.frequent = frequent;
        this.liquidations = liquidations;
        this.budget = budget;
    }

    /** One order up to the limit, then one for each further price level that the savings of better fills pay for. */
    void trade(Instrument instrument, long limitTicks) {
        ClearedInstrument cleared = instrument.cleared();
        boolean isBuy = cleared.house().lots(position).signum() < 0;
        BookSide opposite = instrument.book().side(!isBuy);
        budget.beginLiquidation();
        boolean hasMet = enter(instrument, isBuy, limitTicks, position.abs().saturated());
        while (hasMet && !opposite.isEmpty() && budget.mayLiquidateMore()) {
            long ticks = cleared.ticks(opposite.bestPrice());
            long lots = liquidations.lotsPaidBySavings(cleared, limitTicks, ticks);
            hasMet = lots > 0 && enter(instrument, isBuy, ticks, lots);
        }
    }

    /** Returns whether it has met a resting order. */
    private boolean enter(Instrument instrument, boolean isBuy, long ticks, long lots) {
        long lotSize = instrument.definition().lotSize();
        long fillsBefore = budget.liquidationFills();
        NewOrder order = bySide[isBuy ? 0 : 1];
        order.accountId = Contract.HOUSE;
        order.instrumentId = instrument.id();
        order.clOrdId = live.ids().next();
        order.kind(OrdType.LIMIT, TimeInForce.IOC);
        order.price = instrument.cleared().price(ticks);
        order.quantity = Math.min(lots, Long.MAX_VALUE / lotSize) * lotSize;
        frequent.enter(order, instrument);
        return budget.liquidationFills() > fillsBefore;
    }
}
