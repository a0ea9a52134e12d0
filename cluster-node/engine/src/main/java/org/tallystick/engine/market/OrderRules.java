package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;

import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.NewOrder;

/** What an instrument and its phase allow. Pure checks, in the order in which {@code docs/reference/matching-rules.md} lists them. */
final class OrderRules {

    private OrderRules() {}

    static boolean hasLimit(OrdType type) {
        return !Orders.isImmediate(type, TimeInForce.GTC);
    }

    static boolean isImmediate(TimeInForce timeInForce) {
        return Orders.isImmediate(OrdType.LIMIT, timeInForce);
    }

    static boolean isStop(OrdType type) {
        return type == OrdType.STOP
                || type == OrdType.STOP_LIMIT
                || type == OrdType.TRAILING_STOP
                || DarkOrders.isDark(type);
    }

    static boolean isForOneAuction(TimeInForce timeInForce) {
        return timeInForce == TimeInForce.AT_THE_OPENING || timeInForce == TimeInForce.AT_THE_CLOSE;
    }

    /** Whether an order for one auction belongs to the present phase. */
    static boolean isItsAuction(TimeInForce timeInForce, Instrument instrument) {
        TradingPhase phase = instrument.phase();
        return switch (timeInForce) {
            case AT_THE_OPENING -> phase == TradingPhase.PRE_OPEN || phase == TradingPhase.OPENING_AUCTION;
            case AT_THE_CLOSE -> phase == TradingPhase.CLOSING_AUCTION;
            default -> instrument.isCall();
        };
    }

    /** Whether version 1 of the rules knows the order: most orders are such, and pass fewer checks. */
    static boolean isPlain(NewOrder request) {
        return (request.ordType == OrdType.LIMIT || request.ordType == OrdType.MARKET)
                && request.timeInForce != TimeInForce.GTD
                && !isForOneAuction(request.timeInForce)
                && request.flags == 0
                && request.terms.areAbsent();
    }

    static boolean isPostOnly(int flags) {
        return (flags & NewOrder.POST_ONLY) != 0;
    }

    /** All checks of a new order that need no other order. */
    static RejectReason checkNew(NewOrder request, Instrument instrument, Rules rules, long nowNs) {
        if (isPlain(request)) {
            return checkBasics(request, instrument, rules);
        }

        if (!rules.has(Rules.Feature.ORDER_TERMS) || (request.flags & unsupportedFlags(request, instrument)) != 0) {
            return RejectReason.UNSUPPORTED;
        }
        RejectReason reason = TermRules.checkContradictions(request);
        if (reason == NONE) {
            reason = checkBasics(request, instrument, rules);
        }
        return reason == NONE ? TermRules.checkValues(request, instrument, nowNs) : reason;
    }

    private static int unsupportedFlags(NewOrder request, Instrument instrument) {
        boolean keepsCover = instrument.isDerivative() && instrument.cleared().keepsCover();
        boolean mayOnlyReduce =
                keepsCover || instrument.isDerivative() && Orders.isImmediate(request.ordType, request.timeInForce);
        boolean mayWatchMark = keepsCover && (request.ordType == OrdType.STOP || request.ordType == OrdType.STOP_LIMIT);
        return NewOrder.QUOTE | (mayOnlyReduce ? 0 : NewOrder.REDUCE_ONLY) | (mayWatchMark ? 0 : NewOrder.ON_MARK);
    }

    /** Whether an order that goes there is reduce-only, and can outlive its command. */
    static boolean followsPosition(NewOrder request, Standing standing) {
        return (request.flags & NewOrder.REDUCE_ONLY) != 0
                && (standing != Standing.ACTIVE || !Orders.isImmediate(request.ordType, request.timeInForce));
    }

    private static RejectReason checkBasics(NewOrder request, Instrument instrument, Rules rules) {
        if (instrument.phase() != TradingPhase.CONTINUOUS && !(instrument.isCall() && mayJoinCall(request, rules))) {
            return RejectReason.NOT_ALLOWED_IN_PHASE;
        }
        if (instrument.hasDueOrders()) {
            return RejectReason.WORK_PENDING;
        }
        boolean isExit = (request.flags & NewOrder.REDUCE_ONLY) != 0 && rules.has(Rules.Feature.LASTING_STOPS);
        RejectReason reason = checkOrderQuantity(request.quantity, instrument, !isExit);
        return reason == NONE ? checkPrice(request, instrument, rules) : reason;
    }

    private static boolean mayJoinCall(NewOrder request, Rules rules) {
        if (isImmediate(request.timeInForce) || request.ordType == OrdType.MARKET_TO_LIMIT) {
            return false;
        }
        return request.ordType != OrdType.MARKET
                || rules.has(Rules.Feature.MARKET_ORDERS_IN_CALLS) && request.price == NewOrder.ABSENT;
    }

    private static RejectReason checkPrice(NewOrder request, Instrument instrument, Rules rules) {
        if (request.ordType != OrdType.LIMIT && request.ordType != OrdType.STOP_LIMIT) {
            if (request.price == NewOrder.ABSENT) {
                return NONE;
            }
            if (!rules.has(Rules.Feature.MARKET_WITH_PROTECTION)) {
                return RejectReason.PRICE_NOT_ALLOWED;
            }
        }
        return checkLimit(request.price, instrument);
    }

    /** A post-only order may not trade on arrival; in a call phase nothing does. */
    static RejectReason checkPassive(Instrument instrument, Side side, long price) {
        boolean isTrading = instrument.phase() == TradingPhase.CONTINUOUS;
        return isTrading && instrument.book().isMarketable(side == Side.BUY, price) ? RejectReason.WOULD_TRADE : NONE;
    }

    static RejectReason checkOrderQuantity(long quantity, Instrument instrument, boolean hasMinimum) {
        RejectReason reason = checkQuantity(quantity, instrument);
        if (reason != NONE) {
            return reason;
        }
        if (hasMinimum && quantity < instrument.definition().minQty()) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        }
        return quantity > instrument.definition().maxQty() ? RejectReason.QUANTITY_ABOVE_MAXIMUM : NONE;
    }

    static RejectReason checkQuantity(long quantity, Instrument instrument) {
        if (quantity <= 0) {
            return RejectReason.QUANTITY_NOT_POSITIVE;
        }
        return instrument.isOnLot(quantity) ? NONE : RejectReason.QUANTITY_OFF_LOT;
    }

    static RejectReason checkLimit(long price, Instrument instrument) {
        if (price == NewOrder.ABSENT) {
            return RejectReason.PRICE_MISSING;
        }
        if (!instrument.allowsSignOf(price)) {
            return RejectReason.PRICE_NOT_POSITIVE;
        }
        return instrument.isOnTick(price) ? NONE : RejectReason.PRICE_OFF_TICK;
    }

    static boolean allowsReplace(Instrument instrument) {
        return instrument.phase() == TradingPhase.CONTINUOUS || instrument.isCall();
    }
}
