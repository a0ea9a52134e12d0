package org.tallystick.engine.market;

import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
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

    Problem apply(MassQuote quote, Rules rules) {
        Problem problem = check(quote, rules);
        if (problem != null) {
            return problem;
        }
        if (live.uncrosses().hasAny() && changesUncross(quote)) {
            return Problem.of(RejectReason.WORK_PENDING);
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
            // The trades of an earlier side may have triggered its protection.
            if (orders.isLive(accepted.getInt(i))) {
                Instrument instrument = live.instruments().of(accepted.getInt(i));
                executions.place(instrument, accepted.getInt(i));
                instrument.touched();
            }
        }
        return null;
    }

    /** Entries for one instrument contradict each other, so none of them is applied. */
    private static boolean isRepeated(MassQuote quote, int index) {
        for (int other = 0; other < quote.count; other++) {
            if (other != index && quote.instrumentIds[index] == quote.instrumentIds[other]) {
                return true;
            }
        }
        return false;
    }

    private static Problem check(MassQuote quote, Rules rules) {
        for (int i = 1; i < quote.count && !rules.has(Rules.Feature.SEPARATE_QUOTES); i++) {
            if (isRepeated(quote, i)) {
                return new Problem(RejectReason.DUPLICATE_ID, "instrumentId");
            }
        }
        return quote.quoteId - 1 > MessageLimits.MAX_CL_ORD_ID - 2L * quote.count
                ? new Problem(RejectReason.BAD_VALUE, "quoteId")
                : null;
    }

    /** The report of a mass quote tells its sender that the old sides are gone, so their cancels cannot wait. */
    private boolean changesUncross(MassQuote quote) {
        for (int side = 0; side < 2 * quote.count; side++) {
            int old = oldSide(quote, side);
            if (old != Orders.NONE
                    && cancellations.links().isInUncross(old)
                    && !(isKept(quote, side, old, faultOfBoth(quote, side - side % 2))
                            && quote.quantities[side] == orders.leavesQty(old))) {
                return true;
            }
        }
        return false;
    }

    private RejectReason faultOfBoth(MassQuote quote, int bid) {
        int ask = bid + 1;
        boolean isCrossed = quote.isStated(bid)
                && quote.isStated(ask)
                && quote.prices[ask] != NewOrder.ABSENT
                && quote.prices[bid] >= quote.prices[ask];
        boolean isRepeated = isRepeated(quote, bid / 2) && live.instruments().get(quote.instrumentIds[bid / 2]) != null;
        return isRepeated ? RejectReason.DUPLICATE_ID : isCrossed ? RejectReason.QUOTE_CROSSED : RejectReason.NONE;
    }

    private void apply(MassQuote quote, int bid) {
        int ask = bid + 1;
        RejectReason ofBoth = faultOfBoth(quote, bid);
        boolean isBidKept = keepOrCancel(quote, bid, ofBoth);
        boolean isAskKept = keepOrCancel(quote, ask, ofBoth);
        if (!isBidKept && quote.isStated(bid)) {
            enter(quote, bid, ofBoth);
        }
        if (!isAskKept && quote.isStated(ask)) {
            enter(quote, ask, ofBoth);
        }
    }

    private static int flagsOf(MassQuote quote, int side) {
        return MassQuote.sideOf(side) == Side.BUY ? quote.flags & ~NewOrder.SHORT_SALE : quote.flags;
    }

    private int oldSide(MassQuote quote, int side) {
        return live.findQuote(quote.accountId, quote.instrumentIds[side / 2], side % 2);
    }

    private boolean isKept(MassQuote quote, int side, int old, RejectReason ofBoth) {
        long quantity = quote.quantities[side];
        return ofBoth == RejectReason.NONE
                && quantity > 0
                && quantity <= orders.leavesQty(old)
                && live.instruments().of(old).isOnLot(quantity)
                && quote.prices[side] == orders.price(old)
                && flagsOf(quote, side) == (orders.flags(old) & ~NewOrder.QUOTE)
                && quote.sessionId == orders.sessionId(old);
    }

    private boolean keepOrCancel(MassQuote quote, int side, RejectReason ofBoth) {
        int old = oldSide(quote, side);
        if (old == Orders.NONE) {
            return false;
        }
        long quantity = quote.quantities[side];
        if (!isKept(quote, side, old, ofBoth)) {
            cancellations.withdraw(old, CancelReason.QUOTE_REPLACED);
            return false;
        }
        if (quantity < orders.leavesQty(old)) {
            changes.reduce(old, orders.leavesQty(old) - quantity);
        }
        note(quote, side, old);
        return true;
    }

    private void enter(MassQuote quote, int side, RejectReason ofBoth) {
        NewOrder request = bySide[side % 2];
        request.sessionId = quote.sessionId;
        request.accountId = quote.accountId;
        // Readers of the events rely on positive ids.
        request.instrumentId = quote.instrumentIds[side / 2] > 0 ? quote.instrumentIds[side / 2] : Integer.MAX_VALUE;
        request.clOrdId = quote.quoteId + side;
        request.kind(OrdType.LIMIT, TimeInForce.DAY);
        request.price = quote.prices[side];
        request.quantity = quote.quantities[side];
        request.flags = flagsOf(quote, side);
        request.rejectField = null;
        RejectReason reason = ofBoth == RejectReason.NONE
                ? checks.quoteSide(request, live.instruments().get(request.instrumentId))
                : ofBoth;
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
        quote.entryIds[side] = 0;
        quote.reasons[side] = reason;
        if (!hasBreach && LimitBreach.comesWith(reason)) {
            hasBreach = true;
            quote.breach.copy(request.breach);
        }
    }

    private void note(MassQuote quote, int side, int order) {
        quote.orderIds[side] = orders.orderId(order);
        quote.clOrdIds[side] = orders.clOrdId(order);
        quote.entryIds[side] = orders.entryId(order);
        quote.reasons[side] = RejectReason.NONE;
    }
}
