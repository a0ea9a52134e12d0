package org.tallystick.engine.market;

import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.LimitBreach;
import org.tallystick.engine.request.MassQuote;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Problem;

/** Applies mass quotes. The sides are orders, which {@link LiveOrders} finds by account, instrument and side. */
final class Quotes {
    private final LiveOrders live;
    private final Orders orders;
    private final PreTradeChecks checks;
    private final Executions executions;
    private final Cancellations cancellations;
    private final OrderChanges changes;
    private final MarketEvents events;
    private final NewOrder[] bySide = NewOrder.bySide();
    private final IntArrayList accepted = new IntArrayList();
    private boolean hasBreach;

    Quotes(
            LiveOrders live,
            PreTradeChecks checks,
            Executions executions,
            Cancellations cancellations,
            OrderChanges changes,
            MarketEvents events) {
        this.live = live;
        this.orders = live.orders();
        this.checks = checks;
        this.executions = executions;
        this.cancellations = cancellations;
        this.changes = changes;
        this.events = events;
    }

    Problem apply(MassQuote quote) {
        Problem problem = check(quote);
        if (problem != null) {
            return problem;
        }
        accepted.clear();
        hasBreach = false;
        quote.breach.clear();
        live.limits().beginMessage();
        events.quoteBegins(quote);
        for (int bid = 0; bid < 2 * quote.count; bid += 2) {
            apply(quote, bid);
        }
        events.quoteApplied(quote);
        for (int i = 0; i < accepted.size(); i++) {
            Instrument instrument = live.instruments().of(accepted.getInt(i));
            executions.place(instrument, accepted.getInt(i));
            instrument.touched();
        }
        return null;
    }

    private static Problem check(MassQuote quote) {
        for (int i = 1; i < quote.count; i++) {
            for (int other = 0; other < i; other++) {
                if (quote.instrumentIds[i] == quote.instrumentIds[other]) {
                    return new Problem(RejectReason.DUPLICATE_ID, "instrumentId");
                }
            }
        }
        return quote.quoteId - 1 > MessageLimits.MAX_CL_ORD_ID - 2L * quote.count
                ? new Problem(RejectReason.BAD_VALUE, "quoteId")
                : null;
    }

    private void apply(MassQuote quote, int bid) {
        int ask = bid + 1;
        boolean isCrossed = quote.isStated(bid)
                && quote.isStated(ask)
                && quote.prices[ask] != NewOrder.ABSENT
                && quote.prices[bid] >= quote.prices[ask];
        boolean isBidKept = keepOrCancel(quote, bid, isCrossed);
        boolean isAskKept = keepOrCancel(quote, ask, isCrossed);
        if (!isBidKept && quote.isStated(bid)) {
            enter(quote, bid, isCrossed);
        }
        if (!isAskKept && quote.isStated(ask)) {
            enter(quote, ask, isCrossed);
        }
    }

    private static int flagsOf(MassQuote quote, int side) {
        return MassQuote.sideOf(side) == Side.BUY ? quote.flags & ~NewOrder.SHORT_SALE : quote.flags;
    }

    private boolean keepOrCancel(MassQuote quote, int side, boolean isCrossed) {
        int old = live.findQuote(quote.accountId, quote.instrumentIds[side / 2], side % 2);
        if (old == Orders.NONE) {
            return false;
        }
        long quantity = quote.quantities[side];
        boolean isKept = !isCrossed
                && quantity > 0
                && quantity <= orders.leavesQty(old)
                && live.instruments().of(old).isOnLot(quantity)
                && quote.prices[side] == orders.price(old)
                && flagsOf(quote, side) == (orders.flags(old) & ~NewOrder.QUOTE)
                && quote.sessionId == orders.sessionId(old);
        if (!isKept) {
            cancellations.withdraw(old, CancelReason.QUOTE_REPLACED);
            return false;
        }
        if (quantity < orders.leavesQty(old)) {
            changes.reduce(old, orders.leavesQty(old) - quantity);
        }
        note(quote, side, old);
        return true;
    }

    private void enter(MassQuote quote, int side, boolean isCrossed) {
        NewOrder request = bySide[side % 2];
        request.sessionId = quote.sessionId;
        request.accountId = quote.accountId;
        request.instrumentId = quote.instrumentIds[side / 2];
        request.clOrdId = quote.quoteId + side;
        request.kind(OrdType.LIMIT, TimeInForce.DAY);
        request.price = quote.prices[side];
        request.quantity = quote.quantities[side];
        request.flags = flagsOf(quote, side);
        request.rejectField = null;
        RejectReason reason = isCrossed
                ? RejectReason.QUOTE_CROSSED
                : checks.quoteSide(request, live.instruments().get(request.instrumentId));
        request.flags |= NewOrder.QUOTE;
        if (reason == RejectReason.NONE) {
            int order = live.create(request);
            live.admit(order);
            live.limits().entered(order);
            events.orderAccepted(order);
            live.recount(live.instruments().of(order), order);
            accepted.addInt(order);
            note(quote, side, order);
            return;
        }
        events.orderRejected(request, reason);
        quote.orderIds[side] = NewOrder.ABSENT;
        quote.clOrdIds[side] = request.clOrdId;
        quote.reasons[side] = reason;
        if (!hasBreach && LimitBreach.comesWith(reason)) {
            hasBreach = true;
            quote.breach.copy(request.breach);
        }
    }

    private void note(MassQuote quote, int side, int order) {
        quote.orderIds[side] = orders.orderId(order);
        quote.clOrdIds[side] = orders.clOrdId(order);
        quote.reasons[side] = RejectReason.NONE;
    }
}
