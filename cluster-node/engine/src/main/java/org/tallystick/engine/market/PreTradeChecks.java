package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;

import java.util.Arrays;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.FundsCheck;
import org.tallystick.engine.ledger.Holds;
import org.tallystick.engine.request.LimitBreach;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.risk.Limits;
import org.tallystick.engine.risk.OrderCandidate;
import org.tallystick.engine.risk.OrderCandidate.Way;
import org.tallystick.engine.risk.OrderCheck;
import org.tallystick.engine.risk.OrderCheck.Refusal;
import org.tallystick.engine.risk.TraderBlocks;

/**
 * The one place for checks before a trade. Every way into the book calls one method here before it changes anything. The
 * matching rules and market maker protection judge a request. Then blocks, the collar, limits, every added {@link OrderCheck} and money judge the order
 * as it would stand. Cancels and reduces take nothing into the book, and do not come here.
 */
public final class PreTradeChecks {
    private static final Refusal COLLAR = new Refusal(RejectReason.PRICE_COLLAR, null);
    private static final Refusal MONEY_HELD = new Refusal(RejectReason.MONEY_HELD, null);

    private final LiveOrders live;
    private final Orders orders;
    private final NewOrderRules newOrders;
    private final ReplaceRules replaces;
    private final PegPrices pegs;
    private final TraderBlocks blocks;
    private final Limits limits;
    private final FundsCheck funds;
    private final Holds holds;
    private final OrderCandidate candidate = new OrderCandidate();
    private OrderCheck[] checks = {};
    private int refusedLeg;

    // What the check of money has made of the first order of a pair or bracket.
    private long firstPrice;
    private long firstQuantity;
    private long statedPrice;

    PreTradeChecks(
            LiveOrders live, NewOrderRules newOrders, ReplaceRules replaces, PegPrices pegs, TraderBlocks blocks) {
        this.live = live;
        this.orders = live.orders();
        this.limits = live.limits();
        this.newOrders = newOrders;
        this.replaces = replaces;
        this.pegs = pegs;
        this.blocks = blocks;
        holds = live.holds();
        funds = new FundsCheck(live.ledger(), orders, live.counted(), holds, limits);
    }

    FundsCheck funds() {
        return funds;
    }

    /** Adds a check after the others. The first that rejects an order gives the reason. */
    public void add(OrderCheck check) {
        checks = Arrays.copyOf(checks, checks.length + 1);
        checks[checks.length - 1] = check;
    }

    /** Whether anything but the matching rules could reject an order. */
    private boolean hasChecks(Instrument instrument) {
        return instrument.cleared() != null
                || checks.length > 0
                || !blocks.isEmpty()
                || !limits.isEmpty()
                || instrument.protection() != null;
    }

    /** A new order, which may be {@linkplain NewOrder#isOrdinary ordinary}; its instrument is null where that is unknown. */
    RejectReason newOrder(NewOrder request, Instrument instrument, boolean isOrdinary) {
        RejectReason reason = isOrdinary && newOrders.isCertainlyGood(request, instrument)
                ? NONE
                : newOrders.check(request, instrument);
        reason = reason == NONE ? checkMarked(request, 1) : reason;
        return reason == NONE && hasChecks(instrument) ? judgeAlone(request, instrument, isOrdinary) : reason;
    }

    private RejectReason checkMarked(NewOrder request, int count) {
        return (request.flags & NewOrder.MMP) == 0 ? NONE : live.makers().check(request, count);
    }

    private RejectReason judgeAlone(NewOrder request, Instrument instrument, boolean isOrdinary) {
        limits.beginMessage();
        return isOrdinary && isCertainlyAllowed(request, instrument)
                ? NONE
                : adjust(
                        request,
                        judgeNew(Way.NEW, request, 0, instrument, NewOrderRules.standingOf(request, instrument)));
    }

    /** Gives the first order of a message that has passed the limit and the quantity that the check of money left it. */
    private RejectReason adjust(NewOrder request, RejectReason reason) {
        if (reason == NONE) {
            statedPrice = request.price;
            request.price = request.ordType == OrdType.MARKET ? firstPrice : request.price;
            request.quantity = firstQuantity;
        }
        return reason;
    }

    /** Accepts most ordinary orders without describing them. Only {@link #judge} and the funds check reject. */
    private boolean isCertainlyAllowed(NewOrder request, Instrument instrument) {
        int side = request.side.ordinal();
        return isUnhindered(request.accountId, instrument, side, request.price)
                && (limits.isEmpty() || limitsAllow(request, instrument, side))
                && isCovered(request, instrument.cleared(), side);
    }

    private boolean limitsAllow(NewOrder request, Instrument instrument, int side) {
        return limits.certainlyAllow(request, valuePrice(instrument, side, request.price));
    }

    private boolean isCovered(NewOrder request, ClearedInstrument instrument, int side) {
        return instrument == null
                || holds.certainlyCover(
                        instrument, request.accountId, Orders.NONE, side, request.price, request.quantity);
    }

    /** The same for the move of an ordinary order. */
    private boolean isCertainlyAllowed(OrderChange request, int order, Instrument instrument, long open) {
        int side = orders.sideIndex(order);
        return request.isMove()
                && orders.isOrdinary(order, instrument.id())
                && isUnhindered(request.accountId, instrument, side, request.price)
                && isAffordable(request, order, instrument, side, open);
    }

    private boolean isAffordable(OrderChange request, int order, Instrument instrument, int side, long open) {
        return (limits.isEmpty() || limits.certainlyAllow(order, valuePrice(instrument, side, request.price), open))
                && (instrument.cleared() == null
                        || holds.certainlyCover(
                                instrument.cleared(), request.accountId, order, side, request.price, open));
    }

    private boolean isUnhindered(int accountId, Instrument instrument, int side, long price) {
        PriceProtection protection = instrument.protection();
        return checks.length == 0
                && (blocks.isEmpty() || !blocks.concern(live.participantOfAccount(accountId)))
                && (protection == null || protection.isInCollar(side == 0, price));
    }

    /** The price at which limits value an order that enters the book at this limit. */
    private static long valuePrice(Instrument instrument, int side, long price) {
        boolean tradesAtOnce =
                instrument.book().isMarketable(side, price) && instrument.phase() == TradingPhase.CONTINUOUS;
        return Math.max(
                Math.abs(price),
                tradesAtOnce ? Math.abs(instrument.book().side(side != 0).bestPrice()) : 0);
    }

    /** The same for a side of a mass quote, all of whose sides are one message. */
    RejectReason quoteSide(NewOrder request, Instrument instrument) {
        if ((request.flags & NewOrder.REDUCE_ONLY) != 0 && live.instruments().refusalOf(request.instrumentId) == NONE) {
            return RejectReason.UNSUPPORTED;
        }
        RejectReason reason = newOrders.check(request, instrument);
        reason = reason == NONE ? live.makers().check(request, 1) : reason;
        return reason == NONE && hasChecks(instrument)
                ? judgeNew(Way.NEW, request, 0, instrument, Standing.ACTIVE)
                : reason;
    }

    /** A pair or a bracket. After a rejection, {@link #refusedLeg} identifies the order. */
    RejectReason linkedOrders(NewOrder[] requests, Instrument instrument) {
        RejectReason reason = NONE;
        for (int leg = 0; reason == NONE && leg < requests.length; leg++) {
            refusedLeg = leg;
            reason = newOrders.checkLinked(requests, leg, instrument);
            reason = reason == NONE ? checkMarked(requests[leg], requests.length) : reason;
        }
        for (int leg = 1; reason == NONE && NewOrderRules.isBracket(requests) && leg < requests.length; leg++) {
            refusedLeg = leg;
            boolean isStopLoss =
                    requests.length == NewOrderRules.BRACKET ? leg > 1 : requests[leg].ordType != OrdType.LIMIT;
            reason = TermRules.checkBracketLeg(requests[leg], requests[0], isStopLoss);
        }
        limits.beginMessage();
        for (int leg = 0; reason == NONE && hasChecks(instrument) && leg < requests.length; leg++) {
            refusedLeg = leg;
            reason = judgeNew(
                    Way.LINKED, requests[leg], leg, instrument, NewOrderRules.standingOf(requests, leg, instrument));
        }
        if (reason != NONE || !hasChecks(instrument)) {
            return reason;
        }
        // The second order of a pair may have been cut to the position, too.
        requests[requests.length - 1].quantity = candidate.quantity;
        return adjust(requests[0], reason);
    }

    int refusedLeg() {
        return refusedLeg;
    }

    RejectReason replace(OrderChange request, int order, Instrument instrument) {
        RejectReason reason = replaces.check(request, order, instrument);
        return reason == NONE && hasChecks(instrument) ? judgeReplace(request, order, instrument) : reason;
    }

    /** A live order that the exchange is about to move. Returns the reason to cancel it instead, or null. */
    CancelReason move(Way way, int order, Standing standing, long price, long quantity) {
        Instrument instrument = live.instruments().of(order);
        candidate.price = price;
        candidate.quantity = quantity;
        if (checks.length == 0 && blocks.isEmpty() && instrument.cleared() == null) {
            return null;
        }
        describeLive(order, orders.sessionId(order));
        describe(way, standing, price, quantity);
        Refusal refusal = blocks.check(candidate);
        refusal = refusal == null ? askLast(instrument, NewOrder.ABSENT) : refusal;
        return refusal == null ? null : refusal.cancel();
    }

    /** Whether the market order that has just passed on a cleared instrument got its limit from the funds check. */
    boolean isLimitImplied() {
        return statedPrice == NewOrder.ABSENT;
    }

    /** Whether an order in an auction holds the money or the margin for its fills, or needs none. */
    boolean isFunded(int order, Instrument instrument) {
        return instrument.cleared() == null
                || orders.price(order) != Instrument.NO_PRICE
                || !instrument.isDerivative() && !orders.isBuy(order);
    }

    /**
     * Checks an account's unfunded market orders of one side as one new order, with their total quantity and common flags. Returns
     * the reason why that fails at every price, or null. {@link #worstPrice} then has the limit up to which it passes.
     */
    CancelReason auctionOrders(int order, Instrument instrument, long quantity, int flags) {
        describeLive(order, orders.sessionId(order));
        describe(Way.ACTIVATED, Standing.ACTIVE, Instrument.NO_PRICE, quantity);
        candidate.order = Orders.NONE;
        candidate.flags = flags;
        candidate.limit = Instrument.NO_PRICE;
        Refusal refusal = funds.check(candidate, instrument.cleared(), instrument.furthestPrice(!orders.isBuy(order)));
        return refusal == null ? null : refusal.cancel();
    }

    boolean collarsMarketOrders() {
        return newOrders.rules.has(Rules.Feature.COLLARED_MARKET_ORDERS);
    }

    long worstPrice() {
        return candidate.price;
    }

    /** An order that has waited for an uncross without a limit is about to trade. Returns the reason to cancel it instead, or null. */
    CancelReason auctionFill(int order, Instrument instrument, long price, long quantity) {
        if (isFunded(order, instrument)) {
            return null;
        }
        describeLive(order, orders.sessionId(order));
        describe(Way.ACTIVATED, Standing.ACTIVE, price, quantity);
        candidate.order = Orders.NONE;
        candidate.limit = price;
        Refusal refusal = funds.checkAuctionFill(candidate, instrument.cleared());
        return refusal == null ? null : refusal.cancel();
    }

    /** Gives an order that {@link #move} has passed its price and its quantity, as the check of money left them. */
    void reprice(int order) {
        orders.reprice(order, candidate.price, candidate.quantity);
    }

    private RejectReason judgeNew(Way way, NewOrder request, int leg, Instrument instrument, Standing standing) {
        candidate.order = Orders.NONE;
        candidate.leg = leg;
        candidate.instrumentId = request.instrumentId;
        candidate.accountId = request.accountId;
        candidate.sessionId = request.sessionId;
        candidate.senderId = request.sessionId;
        candidate.clOrdId = request.clOrdId;
        candidate.side = request.side.ordinal();
        candidate.ordType = request.ordType;
        candidate.timeInForce = request.timeInForce;
        candidate.flags = request.flags;
        long price = request.ordType == OrdType.LIMIT ? request.price : entryPrice(request, instrument);
        describe(way, request.ordType == OrdType.PEGGED ? Pegs.standingAt(price) : standing, price, request.quantity);
        boolean isCollared = request.ordType != OrdType.MARKET_TO_LIMIT || collarsMarketOrders();
        Refusal refusal = judge(instrument, request.terms.get(Term.STOP_PRICE), isCollared);
        refusal = refusal == null ? askLast(instrument, request.price) : refusal;
        if (leg == 0) {
            firstPrice = candidate.price;
            firstQuantity = candidate.quantity;
        }
        return rejection(refusal, request.breach);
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
        limits.beginMessage();
        if (open <= 0 || isCertainlyAllowed(request, order, instrument, open)) {
            return NONE;
        }
        long price = replaces.newPrice(request, order, instrument);
        describeLive(order, request.sessionId);
        describe(Way.REPLACED, replaces.newStanding(request, order, price), price, open);
        Refusal refusal = null;
        if (!replaces.keepsPriority(request, order, price, open)) {
            long stop = request.stopPrice == NewOrder.ABSENT
                    ? orders.terms().get(order, Term.STOP_PRICE)
                    : request.stopPrice;
            refusal = judge(instrument, stop, price != orders.price(order));
        }
        long pegLimit = request.price == NewOrder.ABSENT ? orders.terms().get(order, Term.PEG_LIMIT) : request.price;
        return rejection(refusal == null ? askLast(instrument, pegLimit) : refusal, request.breach);
    }

    private void describeLive(int order, int senderId) {
        candidate.order = order;
        candidate.leg = 0;
        candidate.instrumentId = orders.instrumentId(order);
        candidate.accountId = orders.accountId(order);
        candidate.sessionId = orders.sessionId(order);
        candidate.senderId = senderId;
        candidate.clOrdId = orders.clOrdId(order);
        candidate.side = orders.sideIndex(order);
        candidate.ordType = orders.ordType(order);
        candidate.timeInForce = orders.timeInForce(order);
        candidate.flags = orders.flags(order);
    }

    private void describe(Way way, Standing standing, long price, long quantity) {
        candidate.participantId = live.participantOfAccount(candidate.accountId);
        candidate.way = way;
        candidate.standing = standing;
        candidate.price = price;
        candidate.quantity = quantity;
    }

    /** Blocks, collar and limits, for a request. */
    private Refusal judge(Instrument instrument, long stopPrice, boolean statesPrice) {
        Refusal refusal = blocks.check(candidate);
        if (refusal == null && instrument.cleared() != null && blocks.isMoneyHeld(candidate.participantId)) {
            candidate.breach.clear();
            return MONEY_HELD;
        }
        if (refusal == null && statesPrice && instrument.protection() != null) {
            refusal = checkCollar(instrument.protection());
        }
        if (refusal == null && !limits.isEmpty()) {
            findValue(instrument, stopPrice);
            refusal = limits.check(candidate);
        }
        return refusal;
    }

    private Refusal checkCollar(PriceProtection protection) {
        boolean buy = candidate.side == 0;
        if (protection.isInCollar(buy, candidate.price)
                || candidate.price == Instrument.NO_PRICE
                || candidate.ordType == OrdType.MARKET
                || candidate.standing != Standing.ACTIVE && candidate.standing != Standing.AWAITING_AUCTION) {
            return null;
        }
        candidate.breach.clear().collarPrice = protection.collar(buy);
        return COLLAR;
    }

    /** It uses only prices that everybody sees, so that a rejection reveals nothing about hidden orders. */
    private void findValue(Instrument instrument, long stopPrice) {
        BookSide opposite = instrument.book().side(candidate.side != 0);
        long price = candidate.price;
        if (price == Instrument.NO_PRICE) {
            long last = sizeOf(instrument.currentPrice());
            long best = opposite.isEmpty() ? 0 : sizeOf(opposite.bestPrice());
            candidate.checkedPrice = Math.max(sizeOf(stopPrice), Math.max(last, best));
            candidate.countedPrice = stopPrice == Instrument.NO_PRICE ? last : sizeOf(stopPrice);
        } else {
            candidate.countedPrice = Math.abs(price);
            candidate.checkedPrice = candidate.standing == Standing.ACTIVE
                    ? valuePrice(instrument, candidate.side, price)
                    : Math.abs(price);
        }
    }

    /** A price without its sign; 0 for none. */
    static long sizeOf(long price) {
        return price == Instrument.NO_PRICE ? 0 : Math.abs(price);
    }

    /** The added checks, then money. The limit counts only for a pegged order that a request enters or replaces. */
    private Refusal askLast(Instrument instrument, long pegLimit) {
        Refusal refusal = askAdded();
        if (refusal != null || instrument.cleared() == null) {
            return refusal;
        }
        BookSide opposite = instrument.book().side(candidate.side != 0);
        candidate.limit = candidate.ordType == OrdType.PEGGED ? pegLimit : candidate.price;
        return funds.check(
                candidate, instrument.cleared(), opposite.isEmpty() ? Instrument.NO_PRICE : opposite.bestPrice());
    }

    private Refusal askAdded() {
        for (OrderCheck check : checks) {
            Refusal refusal = check.check(candidate);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private RejectReason rejection(Refusal refusal, LimitBreach breach) {
        if (refusal == null) {
            return NONE;
        }
        breach.copy(candidate.breach);
        return refusal.reject();
    }
}
