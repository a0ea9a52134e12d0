package org.tallystick.engine.market;

import org.agrona.collections.LongArrayList;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.NewOrder;

/** Brings the state of a market into another, as a snapshot does. */
public final class MarketCopies {
    /** More than any test of a bare market has. */
    private static final int PARTICIPANTS = 10;

    private final Exchange from;
    private final Orders orders;
    private final ExchangeState fromState;
    private final ExchangeState toState;

    private MarketCopies(Exchange from, Exchange to) {
        this.from = from;
        orders = from.live().orders();
        fromState = new ExchangeState(from);
        toState = new ExchangeState(to);
    }

    /** Fills a market that has begun, and is empty, with what another holds. */
    public static void copy(Exchange from, Exchange to) {
        new MarketCopies(from, to).copy();
        from.budget().forEachUser(to.budget()::restore);
        to.budget().shared().turnUnits = from.budget().shared().turnUnits;
        to.budget().shared().dueEvents = from.budget().shared().dueEvents;
        to.budget().shared().firstInstrumentId = from.budget().shared().firstInstrumentId;
        for (int id = 1; id <= PARTICIPANTS; id++) {
            to.selfTrades().defaultOf(id, from.selfTrades().defaultOf(id));
        }
    }

    private void copy() {
        toState.restoreCounters(from.nextOrderId(), from.nextTradeId());
        from.instruments().forEach(this::copyInstrument);
        toState.finish();
        from.instruments().forEach(instrument -> from.forEachOrder(instrument, this::copyAliases));

        fromState.forEachWork(toState::restoreWork);
        from.instruments().forEach(instrument -> {
            if (instrument.hasDueOrders() || instrument.hasCascade()) {
                toState.restoreBacklog(instrument.id(), instrument.hasDueOrders(), instrument.hasCascade());
            }
            if (instrument.unfinishedUncross() != null) {
                toState.restoreUncross(instrument.id(), instrument.unfinishedUncross());
            }
            fromState.forEachWaitingChange(
                    instrument,
                    change -> toState.restoreWaitingChange(
                            change.orderId, change.reducedQty, change.cancelReason, change.followsPosition));
        });
        fromState.forEachDeferredTrail(toState::restoreDeferredTrail);
    }

    private void copyInstrument(Instrument instrument) {
        toState.restoreTrading(
                toState.restoreInstrument(instrument.definition()),
                instrument.phase(),
                instrument.lastPrice(),
                instrument.indicativePrice(),
                instrument.indicativeVolume(),
                instrument.indicativeSurplus(),
                instrument.auctionChanged());
        from.forEachOrder(instrument, this::copyOrder);
    }

    private void copyOrder(int order) {
        NewOrder state = new NewOrder();
        state.instrumentId = orders.instrumentId(order);
        state.clOrdId = orders.clOrdId(order);
        state.price = orders.price(order);
        state.quantity = orders.leavesQty(order);
        state.accountId = orders.accountId(order);
        state.sessionId = orders.sessionId(order);
        state.side = orders.side(order);
        state.ordType = orders.ordType(order);
        state.timeInForce = orders.timeInForce(order);
        state.flags = orders.flags(order);
        orders.terms().read(order, state.terms);
        toState.restoreOrder(state, orders.orderId(order), orders.cumQty(order));
    }

    private void copyAliases(int order) {
        LongArrayList names = new LongArrayList();
        fromState.aliases(order, names);
        names.forEachLong(name -> toState.restoreAlias(orders.orderId(order), name));
        OrderText text = new OrderText();
        orders.terms().texts().forEachOld(order, text, same -> toState.restoreAlias(orders.orderId(order), text));
    }
}
