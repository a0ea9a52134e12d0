package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;

import java.util.Arrays;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.risk.OrderCandidate;
import org.tallystick.engine.risk.OrderCandidate.Way;
import org.tallystick.engine.risk.OrderCheck;
import org.tallystick.engine.risk.OrderCheck.Refusal;
import org.tallystick.engine.risk.PriceBand;

/**
 * The one place for checks before a trade. Every way into the book calls one method here before it changes anything: the
 * matching rules judge a request, and then every {@link OrderCheck} judges the order as it would stand. Cancels and
 * reduces take nothing into the book, and do not come here.
 */
public final class PreTradeChecks {
    private final Orders orders;
    private final NewOrderRules newOrders;
    private final ReplaceRules replaces;
    private final PegPrices pegs;
    private final OrderCandidate candidate = new OrderCandidate();

    private OrderCheck[] checks = {};
    private PriceBand band;
    private int refusedLeg;

    PreTradeChecks(Orders orders, NewOrderRules newOrders, ReplaceRules replaces, PegPrices pegs) {
        this.orders = orders;
        this.newOrders = newOrders;
        this.replaces = replaces;
        this.pegs = pegs;
    }

    /** Adds a check behind the others. The first that refuses an order gives the reason. */
    public void add(OrderCheck check) {
        checks = Arrays.copyOf(checks, checks.length + 1);
        checks[checks.length - 1] = check;
    }

    /** Sets the rule that may interrupt matching. */
    public void band(PriceBand rule) {
        band = rule;
    }

    /** A new order, which may be {@linkplain NewOrder#isOrdinary ordinary}; its instrument is null where that is unknown. */
    RejectReason newOrder(NewOrder request, Instrument instrument, boolean isOrdinary) {
        RejectReason reason = isOrdinary && newOrders.isCertainlyGood(request, instrument)
                ? NONE
                : newOrders.check(request, instrument);
        return reason == NONE && checks.length > 0
                ? judgeNew(Way.NEW, request, 0, instrument, NewOrderRules.standingOf(request, instrument))
                : reason;
    }

    /** A pair or a bracket. After a refusal, {@link #refusedLeg} tells which order it is for. */
    RejectReason linkedOrders(NewOrder[] requests, Instrument instrument) {
        RejectReason reason = NONE;
        for (int leg = 0; reason == NONE && leg < requests.length; leg++) {
            refusedLeg = leg;
            reason = newOrders.checkLinked(requests, leg, instrument);
        }
        for (int leg = 1; reason == NONE && requests.length == NewOrderRules.BRACKET && leg < requests.length; leg++) {
            refusedLeg = leg;
            reason = TermRules.checkBracketLeg(requests[leg], requests[0], leg == requests.length - 1);
        }
        for (int leg = 0; reason == NONE && checks.length > 0 && leg < requests.length; leg++) {
            refusedLeg = leg;
            reason = judgeNew(
                    Way.LINKED, requests[leg], leg, instrument, NewOrderRules.standingOf(requests, leg, instrument));
        }
        return reason;
    }

    int refusedLeg() {
        return refusedLeg;
    }

    RejectReason replace(OrderChange request, int order, Instrument instrument) {
        RejectReason reason = replaces.check(request, order, instrument);
        return reason == NONE && checks.length > 0 ? judgeReplace(request, order, instrument) : reason;
    }

    /** A live order that the exchange is about to move. Answers why it is to be cancelled instead, or null. */
    CancelReason move(Way way, int order, Standing standing, long quantity) {
        Refusal refusal = checks.length == 0 ? null : judgeLive(way, order, standing, orders.price(order), quantity);
        return refusal == null ? null : refusal.cancel();
    }

    /** The worst price at which an aggressor with this limit may trade. */
    long furthestPrice(Instrument instrument, boolean buy, long limit) {
        long furthest = band == null ? Instrument.NO_PRICE : band.furthestPrice(instrument.id(), buy);
        if (furthest == Instrument.NO_PRICE) {
            return limit;
        }
        return buy ? Math.min(limit, furthest) : Math.max(limit, furthest);
    }

    /** Matching has stopped before a trade at this price. Answers the phase that the instrument enters. */
    TradingPhase interrupt(Instrument instrument, long price) {
        TradingPhase phase = band.interrupt(instrument.id(), price);
        if (phase != TradingPhase.HALTED && !CallPhases.include(phase)) {
            throw new IllegalStateException("a crossed book cannot enter the phase " + phase);
        }
        return phase;
    }

    private RejectReason judgeNew(Way way, NewOrder request, int leg, Instrument instrument, Standing standing) {
        candidate.order = Orders.NONE;
        candidate.leg = leg;
        candidate.instrumentId = request.instrumentId;
        candidate.accountId = request.accountId;
        candidate.sessionId = request.sessionId;
        candidate.clOrdId = request.clOrdId;
        candidate.side = request.side;
        candidate.ordType = request.ordType;
        candidate.timeInForce = request.timeInForce;
        candidate.flags = request.flags;
        long price = entryPrice(request, instrument);
        return rejection(judge(
                way, request.ordType == OrdType.PEGGED ? Pegs.standingAt(price) : standing, price, request.quantity));
    }

    private long entryPrice(NewOrder request, Instrument instrument) {
        if (request.ordType == OrdType.MARKET_TO_LIMIT) {
            return NewOrderRules.opposite(request, instrument).bestPrice();
        }
        if (request.ordType == OrdType.PEGGED) {
            return pegs.priceNow(instrument, request);
        }
        return DarkOrders.isDark(request.ordType) ? DarkOrders.limitOf(request, instrument) : request.price;
    }

    private RejectReason judgeReplace(OrderChange request, int order, Instrument instrument) {
        long open = replaces.newOpenQuantity(request, order);
        if (open <= 0) {
            return NONE;
        }
        long price = replaces.newPrice(request, order, instrument);
        return rejection(judgeLive(Way.REPLACED, order, replaces.newStanding(request, order, price), price, open));
    }

    private Refusal judgeLive(Way way, int order, Standing standing, long price, long quantity) {
        candidate.order = order;
        candidate.leg = 0;
        candidate.instrumentId = orders.instrumentId(order);
        candidate.accountId = orders.accountId(order);
        candidate.sessionId = orders.sessionId(order);
        candidate.clOrdId = orders.clOrdId(order);
        candidate.side = orders.side(order);
        candidate.ordType = orders.ordType(order);
        candidate.timeInForce = orders.timeInForce(order);
        candidate.flags = orders.flags(order);
        return judge(way, standing, price, quantity);
    }

    private Refusal judge(Way way, Standing standing, long price, long quantity) {
        candidate.way = way;
        candidate.standing = standing;
        candidate.price = price;
        candidate.quantity = quantity;
        for (OrderCheck check : checks) {
            Refusal refusal = check.check(candidate);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private static RejectReason rejection(Refusal refusal) {
        return refusal == null ? NONE : refusal.reject();
    }
}
