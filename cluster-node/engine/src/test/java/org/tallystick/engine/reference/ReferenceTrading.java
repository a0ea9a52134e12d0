package org.tallystick.engine.reference;

import java.math.BigInteger;
import java.util.List;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/** Continuous trading, icebergs and self-trade prevention: sections 4, 11 and 17 of the matching rules. */
final class ReferenceTrading {
    private final ReferenceMarket market;
    /** How many orders the present aggressor has met. */
    private long met;

    /** The price at which the bands have stopped the present aggressor, or null. */
    private Long stoppedAt;

    /** The most orders or levels that a trial has searched for the present aggressor. */
    private long searched;

    private long freeEvents;

    /** Whether it has used up its units. Only the liquidation account then continues. */
    private boolean isSpent;

    /** How many slices have been refreshed in this market. */
    long refreshes;

    /** The number of {@link #refreshes} from which the present aggressor takes icebergs whole. */
    private long wholeFrom;

    /** Whether the present aggressor has removed an order that was beyond a band. */
    private boolean hasCleared;

    /** The prices between which the trades of the present aggressor count, or null. */
    private ReferenceProtection.Range counted;

    /** Whether the present aggressor's last trade has counted at another price than its own. */
    private boolean isCountedAtEdge;

    ReferenceTrading(ReferenceMarket market) {
        this.market = market;
    }

    /** An order without a place trades if it may, and then rests or ends. Answers how many orders it met. */
    long place(ReferenceOrder order) {
        long count = finish(order);
        if (market.noteIf(isCountedAtEdge, RareCase.TRADE_COUNTS_AT_EDGE)) {
            market.instrumentOf(order).protection.announceEdge(market);
        }
        counted = null;
        isCountedAtEdge = false;
        RareCase ofTrader = market.budget.inTurn == null
                ? RareCase.MMP_BY_COMMAND
                : order.is(OrdType.PEGGED) ? RareCase.MMP_BY_PEG : RareCase.MMP_BY_STOP;
        market.makers.cancelTriggered(ReferenceBudget.isHouse(order) ? RareCase.MMP_BY_LIQUIDATION : ofTrader);
        return count;
    }

    private long finish(ReferenceOrder order) {
        met = 0;
        stoppedAt = null;
        hasCleared = false;
        if (order.standing == Standing.ACTIVE && market.reduceOnly.ends(order, RareCase.FOLLOWS_ON_ENTRY)) {
            return 0;
        }
        ReferenceInstrument instrument = market.instrumentOf(order);
        boolean trades = order.standing == Standing.ACTIVE && instrument.phase == TradingPhase.CONTINUOUS;
        ReferenceOrder best = instrument.bestAgainst(order.isBuy());
        boolean isAggressor = trades && (!order.request.canRest() || best != null && order.accepts(best.price));
        if (isAggressor && market.expireIfOverdue(order, RareCase.OVERDUE_ORDER_MET)) {
            return 0;
        }
        CancelReason reason = trades ? run(order) : null;
        if (reason == CancelReason.FILL_LIMIT && mayWait(order)) {
            defer(order);
            return met;
        }
        if (stoppedAt != null
                && instrument.protection.settings.has("auctionSeconds")
                && !isFairLiquidation(order)
                && !market.noteIf(isRepricedPeg(order), RareCase.REPRICED_PEG_STOPS_AT_BAND)) {
            reason = beginAuction(instrument, order);
        } else if ((stoppedAt != null || reason == CancelReason.MARKET_REMAINDER && instrument.protection.hasBand())
                && waitAtBand(order)) {
            market.note(stoppedAt == null ? RareCase.STOP_WAITS_FOR_PRICES : RareCase.STOP_WAITS_AT_BAND);
            return met;
        } else if (stoppedAt == null && reason == null && hasCleared && isBeyondBand(order) && waitAtBand(order)) {
            return met;
        }
        market.noteIf(stoppedAt != null && isFairLiquidation(order), RareCase.LIQUIDATION_STOPS_AT_BAND);
        if (order.open > 0 && reason != null) {
            market.cancel(order, reason);
        } else if (order.open > 0) {
            instrument.rest(order);
        }
        return met;
    }

    private boolean isBeyondBand(ReferenceOrder order) {
        return order.open > 0
                && market.instrumentOf(order).protection.bands(order.price, 1).favours(!order.isBuy(), order.price);
    }

    private boolean isRepricedPeg(ReferenceOrder order) {
        return market.isFirm() && order.is(OrdType.PEGGED) && market.budget.inTurn != null;
    }

    private boolean isFairLiquidation(ReferenceOrder order) {
        return market.isFair() && ReferenceBudget.isHouse(order);
    }

    /** Lets the remainder of a triggered reduce-only order wait. Returns false for any other. */
    boolean waitAtBand(ReferenceOrder order) {
        if (!market.isFair()
                || order.open == 0
                || !order.isReduceOnly()
                || !order.request.isStop()
                || order.request.isIocOrFok()) {
            return false;
        }
        if (order.request.runsAsMarketOrder()) {
            order.price(null);
        }
        market.move(order, Standing.AT_BAND, RestateReason.PRICE_BAND);
        return true;
    }

    private boolean mayWait(ReferenceOrder order) {
        return market.budget.applies()
                && !order.isAllOrNothing()
                && (order.is(OrdType.PEGGED) || market.budget.inTurn != null);
    }

    private void defer(ReferenceOrder order) {
        boolean isPeg = order.is(OrdType.PEGGED);
        market.note(isPeg ? RareCase.REST_OF_PEG_WAITS : RareCase.REST_OF_STOP_WAITS);
        if (isPeg || order.request.runsAsMarketOrder()) {
            order.price(null);
        }
        market.move(order, isPeg ? Standing.PARKED : Standing.ELECTED, RestateReason.DEFERRED);
    }

    /** Answers why the rest of the aggressor does not take part, or null. */
    private CancelReason beginAuction(ReferenceInstrument instrument, ReferenceOrder order) {
        market.phases.enter(instrument, TradingPhase.VOLATILITY_AUCTION, PhaseReason.PRICE_BAND, stoppedAt);
        market.schedules.endAfter(
                instrument, instrument.protection.settings.number("auctionSeconds"), PhaseReason.AUCTION_END);
        if (order.request.canRest()) {
            return null;
        }
        boolean dropsLimit =
                market.isFair() && order.request.price() == null && (order.request.isStop() || order.isReduceOnly());
        if (order.request.isIocOrFok() || order.price != null && !dropsLimit || instrument.currentPrice == null) {
            return CancelReason.PRICE_BAND;
        }
        if (order.request.isStop()) {
            market.note(RareCase.STOP_JOINS_VOLATILITY_AUCTION);
        }
        market.noteIf(order.price != null, RareCase.LIMIT_DROPPED_FOR_AUCTION);
        order.price(null);
        market.restate(order, Standing.IN_AUCTION, RestateReason.ACTIVATED);
        return null;
    }

    private ReferenceProtection.Range bandsFor(ReferenceOrder aggressor) {
        ReferenceInstrument instrument = market.instrumentOf(aggressor);
        ReferenceOrder best = instrument.bestAgainst(aggressor.isBuy());
        ReferenceProtection.Range bands = best == null ? null : instrument.protection.bands(best.price, 1);
        if (bands != null && aggressor.accepts(best.price)) {
            if (instrument.protection.reference == null) {
                market.note(RareCase.BANDS_AROUND_BEST_PRICE);
            } else if (aggressor.isBuy() ? best.price < bands.lower() : best.price > bands.upper()) {
                market.note(RareCase.BEST_PRICE_BEYOND_FAR_EDGE);
            }
        }
        Long collar = market.isVersion7() && aggressor.request.runsAsMarketOrder()
                ? instrument.protection.collar(aggressor.isBuy())
                : null;
        if (collar != null
                && (bands == null || (aggressor.isBuy() ? collar < bands.upper() : collar > bands.lower()))) {
            bands = new ReferenceProtection.Range(collar, collar);
            market.noteIf(
                    best != null && bands.favours(!aggressor.isBuy(), best.price),
                    RareCase.MARKET_ORDER_STOPS_AT_COLLAR);
        }
        if (bands != null && (market.isVersion7() || isFairLiquidation(aggressor))) {
            return aggressor.isBuy()
                    ? new ReferenceProtection.Range(Long.MIN_VALUE, bands.upper())
                    : new ReferenceProtection.Range(bands.lower(), Long.MAX_VALUE);
        }
        return bands;
    }

    /** Answers why the remainder does not rest, or null. */
    private CancelReason run(ReferenceOrder order) {
        CancelReason reason = null;
        searched = 0;
        freeEvents = 0;
        long before = market.budget.events();
        ReferenceProtection.Range bands = bandsFor(order);
        ReferenceProtection.Range both = market.instrumentOf(order).protection.bands(null, 1);
        if (market.isVersion7() && both != null) {
            counted = order.isBuy()
                    ? new ReferenceProtection.Range(both.lower(), Long.MAX_VALUE)
                    : new ReferenceProtection.Range(Long.MIN_VALUE, both.upper());
        }
        wholeFrom = refreshes + market.budget.slicesOf(order);
        if (!cancelBeyondBands(order, bands)) {
            reason = CancelReason.FILL_LIMIT;
        } else if (order.request.timeInForce() == TimeInForce.FOK) {
            reason = tryOut(order, order.open, CancelReason.FOK_NOT_FILLABLE);
        } else if (order.terms.has(StatedTerm.MIN_QTY)) {
            reason = tryOut(
                    order,
                    Math.min(order.open, order.terms.get(StatedTerm.MIN_QTY)),
                    CancelReason.MIN_QTY_NOT_FILLABLE);
        }
        if (reason != null) {
            market.budget.matched(order, met, market.budget.unitsSince(before, met), searched);
            return reason;
        }
        reason = match(
                order, bands, before, market.budget.fillLimit(order), market.budget.unitLimit(order), Long.MAX_VALUE);
        market.budget.matched(order, met, market.budget.unitsSince(before + freeEvents, met), 0);
        if (reason != null) {
            return reason;
        }
        if (order.request.runsAsMarketOrder()) {
            return CancelReason.MARKET_REMAINDER;
        }
        return order.request.isIocOrFok() ? CancelReason.IOC_REMAINDER : null;
    }

    /** Cancels the orders that are beyond a band in an aggressor's favour. Returns false if its budget ends first. */
    private boolean cancelBeyondBands(ReferenceOrder aggressor, ReferenceProtection.Range bands) {
        ReferenceInstrument instrument = market.instrumentOf(aggressor);
        if (!market.isFirm() || bands == null) {
            return true;
        }
        boolean hasAuctions = instrument.protection.settings.has("auctionSeconds");
        long before = market.budget.events();
        for (ReferenceOrder resting : instrument.wouldMeet(aggressor)) {
            if (aggressor.open > 0 && resting.open > 0 && bands.favours(aggressor.isBuy(), resting.price)) {
                if (hasAuctions && !resting.is(OrdType.PEGGED)) {
                    return true;
                }
                if (met == market.budget.fillLimit(aggressor)
                        || market.budget.unitsSince(before, met) >= market.budget.unitLimit(aggressor)) {
                    return false;
                }
                met++;
                hasCleared = true;
                if (!market.links.keepApart(resting, aggressor)
                        && !market.expireIfOverdue(resting, RareCase.OVERDUE_ORDER_MET)
                        && !waitAtBand(resting)) {
                    market.note(RareCase.CANCELLED_BEYOND_BAND);
                    market.noteIf(market.links.releaseStop(resting, partner -> true), RareCase.STOP_OUTLIVES_BAND);
                    market.cancel(resting, CancelReason.PRICE_BAND);
                }
            }
        }
        return true;
    }

    /** What would really trade is what does trade in a copy of the market. Answers why that is too little, or null. */
    private CancelReason tryOut(ReferenceOrder order, long least, CancelReason tooLittle) {
        ReferenceProtection.Range bands = bandsFor(order);
        CancelReason within = tryOut(order, least, tooLittle, bands);
        if (within != null && bands != null && tryOut(order, least, tooLittle, null) == null) {
            market.note(RareCase.ALL_OR_NOTHING_AT_BAND);
            return CancelReason.PRICE_BAND;
        }
        return within;
    }

    private CancelReason tryOut(
            ReferenceOrder order, long least, CancelReason tooLittle, ReferenceProtection.Range bands) {
        List<ReferenceOrder> reached = market.instrumentOf(order).wouldMeet(order).stream()
                .takeWhile(other -> bands == null || bands.has(other.price))
                .toList();
        long mostFills = market.budget.fillLimit(order) - met;
        List<Long> prices =
                reached.stream().map(other -> other.price).distinct().toList();
        List<Long> summed =
                market.budget.applies() && prices.size() > mostFills ? prices.subList(0, (int) mostFills) : prices;
        List<ReferenceOrder> seen =
                reached.stream().filter(other -> summed.contains(other.price)).toList();
        if (ReferenceInstrument.sum(seen).compareTo(BigInteger.valueOf(least)) < 0) {
            searched = Math.max(searched, summed.size());
            return summed.size() < prices.size() ? CancelReason.FILL_LIMIT : tooLittle;
        }
        ReferenceMarket trial = market.copyFor(market.instrumentOf(order));
        trial.trading.wholeFrom = wholeFrom - refreshes;
        ReferenceOrder copy = trial.live.get(order.id);
        boolean withinBound =
                trial.trading.match(copy, bands, 0, mostFills, Long.MAX_VALUE, least) != CancelReason.FILL_LIMIT;
        searched = Math.max(searched, trial.trading.met);
        market.noteIf(trial.rareCases.contains(RareCase.FOLLOWS_BEFORE_FILL), RareCase.FOLLOWS_IN_TRIAL);
        return copy.filled >= least ? null : withinBound ? tooLittle : CancelReason.FILL_LIMIT;
    }

    /** Answers what has stopped it, the bands or the bound of fills, or null. Its work began after so many events. */
    private CancelReason match(
            ReferenceOrder aggressor,
            ReferenceProtection.Range bands,
            long before,
            long mostFills,
            long mostUnits,
            long enough) {
        while (aggressor.open > 0 && (enough == Long.MAX_VALUE || aggressor.filled < enough)) {
            ReferenceOrder resting = market.instrumentOf(aggressor).bestAgainst(aggressor.isBuy());
            if (resting == null || !aggressor.accepts(resting.price)) {
                break;
            }
            if (bands != null && !bands.has(resting.price)) {
                stoppedAt = resting.price;
                return CancelReason.PRICE_BAND;
            }
            isSpent = market.noteIf(market.budget.unitsSince(before, met) >= mostUnits, RareCase.UNITS_USED_UP);
            if (met == mostFills || isSpent && !ReferenceBudget.isHouse(aggressor)) {
                return CancelReason.FILL_LIMIT;
            }
            met++;
            boolean isPartner = market.links.partnerOf(resting) == aggressor;
            if ((isPartner || !market.expireIfOverdue(resting, RareCase.OVERDUE_ORDER_MET))
                    && !market.links.keepApart(resting, aggressor)
                    && !market.reduceOnly.ends(resting, RareCase.FOLLOWS_BEFORE_FILL)) {
                meet(aggressor, resting);
            }
        }
        return null;
    }

    private void meet(ReferenceOrder aggressor, ReferenceOrder resting) {
        switch (haveOneOwner(aggressor, resting) ? modeOf(aggressor) : SelfTradePrevention.NONE) {
            case CANCEL_AGGRESSOR -> cancelAggressor(aggressor);
            case CANCEL_RESTING -> market.cancel(resting, CancelReason.SELF_TRADE);
            case CANCEL_BOTH -> {
                market.cancel(resting, CancelReason.SELF_TRADE);
                cancelAggressor(aggressor);
            }
            case DECREMENT -> {
                long quantity = Math.min(aggressor.open, resting.open);
                decrement(resting, quantity);
                if (aggressor.open == quantity) {
                    cancelAggressor(aggressor);
                } else {
                    decrement(aggressor, quantity);
                }
            }
            default -> {
                boolean isWhole = refreshes >= wholeFrom;
                if (isWhole && resting.displayed() < Math.min(aggressor.open, resting.open)) {
                    market.note(met > 1 ? RareCase.ICEBERG_WHOLE_AFTER_FILLS : RareCase.ICEBERG_WHOLE_AT_ONCE);
                }
                long quantity = Math.min(aggressor.open, isSpent || isWhole ? resting.open : resting.displayed());
                if (aggressor.isBuy()) {
                    trade(aggressor, resting, resting.price, quantity, AggressorSide.BUY);
                } else {
                    trade(resting, aggressor, resting.price, quantity, AggressorSide.SELL);
                }
            }
        }
    }

    /** The cancel of an aggressor's remainder costs no allowance, whatever its reason. */
    private void cancelAggressor(ReferenceOrder aggressor) {
        freeEvents = market.budget.eventsOf(() -> market.cancel(aggressor, CancelReason.SELF_TRADE));
    }

    private void decrement(ReferenceOrder order, long quantity) {
        if (order.open == quantity) {
            market.cancel(order, CancelReason.SELF_TRADE);
        } else {
            order.open -= quantity;
            market.tell(order, new Event.Restated(order.state(), RestateReason.DECREMENTED));
        }
    }

    private boolean haveOneOwner(ReferenceOrder one, ReferenceOrder other) {
        return market.rulesVersion > 1 && ownerOf(one) != null && ownerOf(one).equals(ownerOf(other));
    }

    private static Object ownerOf(ReferenceOrder order) {
        int account = order.request.accountId();
        if (order.terms.has(StatedTerm.SELF_TRADE_GROUP)) {
            return List.of(VenueAccess.sessionOf(account), order.terms.get(StatedTerm.SELF_TRADE_GROUP));
        }
        return VenueAccess.isAnonymous(account) ? null : account;
    }

    private SelfTradePrevention modeOf(ReferenceOrder order) {
        int participant = VenueAccess.sessionOf(order.request.accountId());
        return order.terms.has(StatedTerm.SELF_TRADE_PREVENTION)
                ? order.terms.prevention()
                : market.selfTradeDefaults.getOrDefault(participant, SelfTradePrevention.CANCEL_RESTING);
    }

    /** One trade and its consequences. */
    void trade(ReferenceOrder buy, ReferenceOrder sell, long price, long quantity, AggressorSide aggressor) {
        ReferenceInstrument instrument = market.instrumentOf(buy);
        fill(buy, quantity, aggressor != AggressorSide.BUY);
        fill(sell, quantity, aggressor != AggressorSide.SELL);
        instrument.lastTradePrice = price;
        long current = counted == null ? price : Math.max(counted.lower(), Math.min(price, counted.upper()));
        isCountedAtEdge = current != price;
        instrument.currentPrice = current;
        instrument.isTraded = true;
        instrument.hasNewTrades = true;
        instrument.protection.traded(current, aggressor == AggressorSide.NONE);
        instrument.ofType(OrdType.TRAILING_STOP).forEach(stop -> ReferenceSettling.see(stop, current));
        Event.Trade trade = new Event.Trade(
                ++market.lastTradeId,
                instrument.id,
                price,
                quantity,
                Event.TradeSide.of(buy.state()),
                Event.TradeSide.of(sell.state()),
                aggressor,
                haveOneOwner(buy, sell));
        market.events.add(trade);
        market.clearing.traded(trade, buy, sell);
        if (market.rulesVersion >= 3) {
            market.recentTrades.put(trade.tradeId(), trade);
            market.countedPrices.put(trade.tradeId(), current);
        }
        market.limits.traded(trade.tradeId(), buy, price, quantity);
        market.limits.traded(trade.tradeId(), sell, price, quantity);
        market.makers.traded(buy, sell, quantity);
        market.links.traded(buy, quantity);
        market.links.traded(sell, quantity);
        for (ReferenceOrder order : List.of(buy, sell)) {
            if (order.open > 0 && order.displayed() == 0) {
                refreshes++;
                market.move(order, Standing.ACTIVE, RestateReason.REFRESHED);
            }
        }
    }

    private void fill(ReferenceOrder order, long quantity, boolean rests) {
        if (rests && order.slice != null) {
            order.slice = Math.max(0, order.displayed() - quantity);
        }
        order.open -= quantity;
        order.filled += quantity;
        if (order.open == 0) {
            market.forget(order);
        }
    }
}
