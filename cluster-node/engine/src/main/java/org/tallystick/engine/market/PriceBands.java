package org.tallystick.engine.market;

import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Orders;

/** How far the price bands let an aggressor trade, and what becomes of it there. */
final class PriceBands {
    private final LiveOrders live;
    private final Orders orders;
    private final PreTradeChecks checks;
    private final Timetable timetable;
    private final MarketEvents events;
    private long auctions;
    private boolean keepsBooksOpen;
    private boolean isOneSided;
    private boolean collarsMarketOrders;

    PriceBands(LiveOrders live, PreTradeChecks checks, Timetable timetable, MarketEvents events) {
        this.live = live;
        this.checks = checks;
        this.timetable = timetable;
        this.events = events;
        orders = live.orders();
    }

    void follow(Rules rules) {
        keepsBooksOpen = rules.has(Rules.Feature.OPEN_BOOKS);
        isOneSided = rules.has(Rules.Feature.ONE_SIDED_BANDS);
        collarsMarketOrders = rules.has(Rules.Feature.COLLARED_MARKET_ORDERS);
    }

    /** The volatility auctions that it has started. */
    long auctions() {
        return auctions;
    }

    /**
     * The worst price at which an aggressor with this limit may trade within the bands, and a market order also within the collar.
     * Only older rules may allow none, and give {@link Instrument#NO_PRICE}.
     */
    long furthestPrice(Instrument instrument, int taker, long limit) {
        long furthest = withinBands(instrument, taker, limit);
        boolean buy = orders.isBuy(taker);
        return collarsMarketOrders
                        && !OrderRules.hasLimit(orders.ordType(taker))
                        && !instrument.protection().isInCollar(buy, furthest)
                ? instrument.protection().collar(buy)
                : furthest;
    }

    /** The limit with which a triggered order executes. The collar has not checked that limit, so it caps it now. */
    long triggeredLimit(Instrument instrument, int order) {
        long limit = orders.price(order);
        boolean buy = orders.isBuy(order);
        PriceProtection protection = instrument.protection();
        return collarsMarketOrders
                        && protection != null
                        && limit != Instrument.NO_PRICE
                        && !protection.isInCollar(buy, limit)
                ? protection.collar(buy)
                : limit;
    }

    private long withinBands(Instrument instrument, int taker, long limit) {
        boolean buy = orders.isBuy(taker);
        PriceProtection protection = instrument.protection();
        BookSide opposite = instrument.book().side(!buy);
        if (!protection.settings().hasBand() || !opposite.isReachedBy(limit)) {
            return limit;
        }
        long best = opposite.bestPrice();
        boolean hasReference = protection.reference() != PriceProtection.ABSENT;
        long lower = hasReference ? protection.band(false) : protection.bandAround(best, false);
        long upper = hasReference ? protection.band(true) : protection.bandAround(best, true);
        // Older rules let only a liquidation trade beyond the edge that favours the aggressor.
        if (!isOneSided && (buy ? best < lower : best > upper) && !isLiquidation(taker)) {
            return Instrument.NO_PRICE;
        }
        return buy ? Math.min(limit, upper) : Math.max(limit, lower);
    }

    /**
     * An aggressor is about to trade. Its trades beyond the edge that favours it count at that edge, or one lot could carry the
     * reference price and the stops past the bands.
     */
    void beginAggressor(Instrument instrument, boolean buy) {
        long edge = instrument.protection().band(!buy);
        if (isOneSided && edge != PriceProtection.ABSENT) {
            instrument.clampTrades(buy, edge);
        }
    }

    /** Corrects the prices that readers of the events have taken from an aggressor's last trade. */
    void endAggressor(Instrument instrument) {
        if (instrument.unclampTrades()) {
            events.currentPriceSet(instrument);
            if (!instrument.protection().isAnchored()) {
                events.protectionSet(instrument, instrument.protection());
            }
        }
    }

    /** Whether an aggressor must first cancel the best opposite order, which is beyond a band in the aggressor's favour. */
    boolean isBlocked(Instrument instrument, int taker, long limit) {
        if (isOneSided || !keepsBooksOpen || furthestPrice(instrument, taker, limit) != Instrument.NO_PRICE) {
            return false;
        }
        // An auction would park a peg, which would block the band again as soon as trading resumes.
        int maker = instrument.book().side(!orders.isBuy(taker)).firstOrder();
        return !instrument.hasVolatilityAuctions() || orders.ordType(maker) == OrdType.PEGGED;
    }

    private boolean isLiquidation(int order) {
        return orders.accountId(order) == Contract.HOUSE && live.ledger().isFair();
    }

    /**
     * Returns why the rest of the taker ends, or null where it joins the auction or waits. Pegs follow when it is settled.
     *
     * @param isMoved whether the exchange has moved the taker, and no request
     */
    CancelReason stop(Instrument instrument, int taker, boolean isMoved) {
        // An auction parks a peg, which would start the next auction as soon as trading resumes.
        boolean isRepegged = keepsBooksOpen && isMoved && orders.ordType(taker) == OrdType.PEGGED;
        if (!instrument.hasVolatilityAuctions() || isLiquidation(taker) || isRepegged) {
            return keep(instrument, taker) ? null : CancelReason.PRICE_BAND;
        }
        long price = instrument.book().side(!orders.isBuy(taker)).bestPrice();
        instrument.interrupt(TradingPhase.VOLATILITY_AUCTION);
        auctions++;
        events.phaseChanged(instrument, TradingPhase.CONTINUOUS, PhaseReason.PRICE_BAND, price);
        timetable.timeAuction(instrument, instrument.settings().auctionSeconds());
        timetable.update(instrument);
        if (!orders.isImmediate(taker)) {
            return null;
        }
        if (OrderRules.isImmediate(orders.timeInForce(taker))
                || keepsLimit(taker)
                || instrument.currentPrice() == Instrument.NO_PRICE) {
            return CancelReason.PRICE_BAND;
        }
        live.changeList(taker, Standing.IN_AUCTION);
        restate(instrument, taker, RestateReason.ACTIVATED);
        return null;
    }

    /** The same for a market order that has run out of prices. */
    CancelReason onMarketRemainder(Instrument instrument, int taker) {
        return instrument.settings().hasBand() && keep(instrument, taker) ? null : CancelReason.MARKET_REMAINDER;
    }

    /** Of a market order. A stop or a reduce-only order drops the limit that the funds check gave it. */
    private boolean keepsLimit(int order) {
        boolean dropsLimit = OrderRules.isStop(orders.ordType(order))
                ? live.ledger().keepsStops()
                : live.isExit(order) && checks.isLimitImplied();
        return orders.price(order) != Instrument.NO_PRICE && !dropsLimit;
    }

    /** Lets the rest of a reduce-only stop wait for a price within the bands; the caller rests it. False for any other order. */
    boolean keep(Instrument instrument, int order) {
        if (!live.isExit(order)
                || !OrderRules.isStop(orders.ordType(order))
                || OrderRules.isImmediate(orders.timeInForce(order))) {
            return false;
        }
        live.leave(instrument, order);
        if (orders.terms().standing(order) == Standing.IN_AUCTION) {
            live.changeList(order, Standing.AT_BAND);
        } else {
            orders.terms().standing(order, Standing.AT_BAND);
        }
        restate(instrument, order, RestateReason.PRICE_BAND);
        return true;
    }

    /** The same for a stop whose limit is beyond a band. Two such stops would move each other out of the book forever. */
    void keepBeyondBand(Instrument instrument, int order) {
        boolean buy = orders.isBuy(order);
        long edge = instrument.protection().band(buy);
        if (buy ? orders.price(order) > edge : orders.price(order) < edge) {
            keep(instrument, order);
        }
    }

    private void restate(Instrument instrument, int order, RestateReason reason) {
        long open = orders.leavesQty(order);
        if (!OrderRules.hasLimit(orders.ordType(order))) {
            orders.reprice(order, Instrument.NO_PRICE, open);
        }
        live.limits().changed(order, open);
        events.orderRestated(order, open, reason);
        live.recount(instrument, order);
    }

    /** The first waiting stop that can now trade within the bands, buys first; or {@link Orders#NONE}. */
    int firstReleased(Instrument instrument) {
        int buy = firstReleased(instrument, true);
        return buy == Orders.NONE ? firstReleased(instrument, false) : buy;
    }

    private int firstReleased(Instrument instrument, boolean buy) {
        int order = instrument.special().waiting.firstAtBand(buy);
        return order == Orders.NONE || instrument.book().side(!buy).isEmpty() || facesBand(instrument, order)
                ? Orders.NONE
                : order;
    }

    /** Whether the best opposite price is worse than the bands or the collar. Older rules also count a price beyond them in the order's favour. */
    private boolean facesBand(Instrument instrument, int order) {
        BookSide opposite = instrument.book().side(!orders.isBuy(order));
        if (instrument.protection() == null || opposite.isEmpty()) {
            return false;
        }
        if (collarsMarketOrders && !instrument.protection().isInCollar(orders.isBuy(order), opposite.bestPrice())) {
            return true;
        }
        long furthest = withinBands(instrument, order, opposite.bestPrice());
        return furthest == Instrument.NO_PRICE ? !keepsBooksOpen : furthest != opposite.bestPrice();
    }

    /**
     * Lets a stop wait that cannot take an auction price, or has failed the funds check at a price outside the bands. Otherwise one order at an
     * absurd price could cancel it. False if it must end.
     */
    boolean keepUnfunded(Instrument instrument, int order, CancelReason reason) {
        boolean waits = (reason == CancelReason.INSUFFICIENT_FUNDS
                        || reason == CancelReason.STALE_PRICE
                        || reason == CancelReason.PRICE_BAND)
                && !OrderRules.hasLimit(orders.ordType(order))
                && (orders.terms().standing(order) == Standing.IN_AUCTION || facesBand(instrument, order))
                && keep(instrument, order);
        if (waits) {
            live.rest(instrument, order);
        }
        return waits;
    }
}
