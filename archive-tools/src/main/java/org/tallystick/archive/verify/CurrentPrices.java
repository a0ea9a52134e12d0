package org.tallystick.archive.verify;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.LongHashSet;
import org.tallystick.archive.replay.AggressorBands;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.ReferenceData;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.CurrentPriceSetDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.index.RecentTrades;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.RecentTrade;

/** Works out each instrument's current price from trades, price bands, busts and reference prices, and checks that no other triggers a stop. */
final class CurrentPrices {
    private static final long ABSENT = Long.MIN_VALUE;

    private final Names names;
    private final IntPredicate isDerivative;
    private final IntToLongFunction tickSizes;
    private final Int2ObjectHashMap<Prices> instruments = new Int2ObjectHashMap<>();
    private final IntHashSet closedAccounts = new IntHashSet();

    /** The trades that can be busted, the newest first. */
    private final Deque<Trade> trades = new ArrayDeque<>();

    private final LongHashSet busted = new LongHashSet();
    private long nextTradeId;

    /** The newest trade that is no longer among them. */
    private long forgottenId = -1;

    /** What the last bust or reference price of this transaction leads to, or null. */
    private Correction pending;

    /** The instrument whose {@code ProtectionSet} must follow a trade beyond a band; 0 for none. */
    private int recentredId;

    /** Its price is the one at which it counts, which may be the edge of a band. */
    private record Trade(long id, int instrumentId, long price, int buyer, int seller) {}

    private record Correction(int instrumentId, long price, boolean isTraded, Certainty certainty) {}

    private enum Certainty {
        DUE,
        /** Due unless the same aggressor trades again. */
        AT_BAND,
        /** A derivative's reference price may also come from its anchor, with the same event. */
        IF_BY_OPERATOR,
        UNKNOWN
    }

    private static final class Prices {
        long current = ABSENT;
        boolean isTraded;
        long given = ABSENT;
        long givenBeforeId;

        /** Null until the instrument has had a protection. */
        AggressorBands bands;

        /** The events do not tell whether the trades before this one are standing; 0 if there is no doubt. */
        long doubtBeforeId;
    }

    CurrentPrices(Names names, IntPredicate isDerivative, IntToLongFunction tickSizes) {
        this.tickSizes = tickSizes;
        this.names = names;
        this.isDerivative = isDerivative;
    }

    void restore(ExchangeEngine engine) {
        RecentTrades saved = engine.venue().exchange().effects().recent();
        RecentTrade trade = new RecentTrade();
        nextTradeId = engine.venue().exchange().nextTradeId();
        for (forgottenId = nextTradeId - 1; saved.find(forgottenId, trade); forgottenId--) {
            trades.addLast(new Trade(
                    trade.tradeId, trade.instrumentId, trade.countedPrice, trade.accountIds[0], trade.accountIds[1]));
            if (trade.isBusted) {
                busted.add(trade.tradeId);
            }
        }
        for (Instrument instrument : ReferenceData.instruments(engine)) {
            Prices prices = of(instrument.id());
            prices.current = instrument.currentPrice();
            prices.isTraded = instrument.triggerPrice() != ABSENT;
            prices.bands = instrument.protection() == null ? null : new AggressorBands(instrument);
            prices.given = instrument.given().price();
            prices.givenBeforeId = instrument.given().nextTradeId();
            // A restore skips trade ids, and a snapshot omits the trades of closed accounts.
            if (prices.givenBeforeId <= forgottenId && (trades.size() < saved.count() || prices.given != ABSENT)) {
                prices.doubtBeforeId = forgottenId + 1;
            }
        }
    }

    private Prices of(int instrumentId) {
        return instruments.computeIfAbsent(instrumentId, id -> new Prices());
    }

    void onTrade(TradeDecoder trade, Rules rules) {
        Prices prices = of(trade.instrumentId());
        long counted = prices.bands == null ? trade.price() : followBands(prices.bands, trade, rules);
        checkNothingIsDue();
        if (counted != trade.price()) {
            pending = new Correction(trade.instrumentId(), counted, true, Certainty.AT_BAND);
        }
        prices.current = trade.price();
        prices.isTraded = true;
        nextTradeId = trade.tradeId() + 1;
        if (rules.has(Rules.Feature.CONTROLS)) {
            trades.addFirst(new Trade(
                    trade.tradeId(),
                    trade.instrumentId(),
                    counted,
                    trade.buy().accountId(),
                    trade.sell().accountId()));
        }
        if (trades.size() > MessageLimits.MAX_RECENT_TRADES) {
            forgottenId = trades.removeLast().id;
            busted.remove(forgottenId);
        }
    }

    private long followBands(AggressorBands bands, TradeDecoder trade, Rules rules) {
        if (bands.aggressor() != 0 && bands.aggressor() == AggressorBands.aggressorOf(trade)) {
            pending = null;
        }
        return bands.onTrade(trade, rules);
    }

    /** An order that matches again gets new bands. */
    void onOrder(EventFrame event, OrderStateDecoder order) {
        Prices prices = instruments.get(order.instrumentId());
        if (prices != null
                && prices.bands != null
                && prices.bands.aggressor() == order.orderId()
                && prices.bands.beginsToMatch(event.templateId(), event.buffer(), event.offset())) {
            prices.bands.endAggressor();
        }
    }

    private void onProtection(EventFields event) {
        int id = event.instrumentId();
        Prices prices = of(id);
        if (prices.bands == null) {
            prices.bands = new AggressorBands(tickSizes.applyAsLong(id));
        }
        prices.bands.onEvent(event.message().templateId(), event.buffer(), event.offset());
        if (id == recentredId
                && event.message().templateId() == ProtectionSetDecoder.TEMPLATE_ID
                && event.number("referencePrice") == prices.current) {
            recentredId = 0;
        }
    }

    void onEvent(EventFields event, Rules rules) {
        boolean isInForce = rules.has(Rules.Feature.CURRENT_PRICES);
        switch (event.message().templateId()) {
            case TradeBustedDecoder.TEMPLATE_ID -> {
                busted.add(event.number("tradeId"));
                if (isInForce) {
                    onBust(event.instrumentId(), event.number("tradeId"), event.number("price"));
                }
            }
            case ProtectionSetDecoder.TEMPLATE_ID, InstrumentAmendedDecoder.TEMPLATE_ID -> onProtection(event);
            case ReferencePriceSetDecoder.TEMPLATE_ID -> {
                onProtection(event);
                if (isInForce) {
                    onReference(event.instrumentId(), event.number("price"));
                }
            }
            case CurrentPriceSetDecoder.TEMPLATE_ID ->
                onSet(event.instrumentId(), event.number("price"), event.number("traded") != 0);
            case AccountClosedDecoder.TEMPLATE_ID -> closedAccounts.add(event.accountId());
            case InstrumentDelistedDecoder.TEMPLATE_ID -> instruments.remove(event.instrumentId());
            default -> {
                // No other event changes a current price.
            }
        }
    }

    private void onReference(int instrumentId, long price) {
        checkNothingIsDue();
        Prices prices = of(instrumentId);
        boolean isByOperator = !isDerivative.test(instrumentId);
        if (isByOperator) {
            give(prices, price);
        }
        if (price != prices.current) {
            pending =
                    new Correction(instrumentId, price, false, isByOperator ? Certainty.DUE : Certainty.IF_BY_OPERATOR);
        } else if (!isByOperator) {
            prices.doubtBeforeId = Math.max(1, nextTradeId);
        }
    }

    private void give(Prices prices, long price) {
        prices.given = price;
        prices.givenBeforeId = nextTradeId;
        prices.doubtBeforeId = 0;
    }

    private void onBust(int instrumentId, long tradeId, long tradePrice) {
        checkNothingIsDue();
        long price = trades.stream()
                .filter(each -> each.id == tradeId)
                .mapToLong(Trade::price)
                .findFirst()
                .orElse(tradePrice);
        Prices prices = of(instrumentId);
        if (tradeId < prices.givenBeforeId || !prices.isTraded || prices.current != price) {
            return;
        }
        Trade newest = trades.stream()
                .takeWhile(each -> each.id >= prices.givenBeforeId)
                .filter(each -> each.instrumentId == instrumentId && !busted.contains(each.id))
                .filter(each -> !closedAccounts.contains(each.buyer) && !closedAccounts.contains(each.seller))
                .findFirst()
                .orElse(null);
        if (Math.min(tradeId, newest == null ? 0 : newest.id) < prices.doubtBeforeId) {
            pending = new Correction(instrumentId, ABSENT, false, Certainty.UNKNOWN);
        } else if (newest == null) {
            pending = new Correction(
                    instrumentId, prices.givenBeforeId > forgottenId ? prices.given : ABSENT, false, Certainty.DUE);
        } else if (newest.price != price) {
            pending = new Correction(instrumentId, newest.price, true, Certainty.DUE);
        }
    }

    private void onSet(int instrumentId, long price, boolean isTraded) {
        String found = "the current price of " + names.symbol(instrumentId) + " becomes "
                + text(instrumentId, price, isTraded);
        if (pending == null || pending.instrumentId != instrumentId) {
            throw Imbalance.ofMarket(
                    found, "a bust or a reference price that changes it first, or a trade beyond a band");
        }
        if (pending.certainty != Certainty.UNKNOWN && (pending.price != price || pending.isTraded != isTraded)) {
            throw Imbalance.ofMarket(found, text(instrumentId, pending.price, pending.isTraded));
        }
        Prices prices = of(instrumentId);
        if (pending.certainty == Certainty.IF_BY_OPERATOR) {
            give(prices, price);
        } else if (pending.certainty == Certainty.AT_BAND && !prices.bands.isAnchored()) {
            recentredId = instrumentId;
        }
        prices.current = price;
        prices.isTraded = isTraded;
        pending = null;
    }

    /** A stop or a limit-if-touched order that follows trades was triggered. */
    void checkTriggered(OrderStateDecoder order, long stopPrice) {
        checkNothingIsDue();
        int id = order.instrumentId();
        Prices prices = of(id);
        boolean awaitsRise = order.ordTypeRaw() == OrdType.DARK_ABOVE.value()
                || order.ordTypeRaw() != OrdType.DARK_BELOW.value() && order.sideRaw() == Side.BUY.value();
        if (!prices.isTraded || (awaitsRise ? prices.current < stopPrice : prices.current > stopPrice)) {
            throw Imbalance.ofMarket(
                    "order " + OrderNumber.text(order.orderId()) + " is triggered while the current price is "
                            + text(id, prices.current, prices.isTraded),
                    "a standing trade at or " + (awaitsRise ? "above " : "below ") + text(id, stopPrice, true));
        }
    }

    /** A correction follows its cause before anything trades or triggers. */
    void checkNothingIsDue() {
        if (recentredId != 0) {
            throw Imbalance.ofMarket(
                    "the reference price of " + names.symbol(recentredId) + " follows a trade beyond a band",
                    "ProtectionSet with " + text(recentredId, of(recentredId).current, true));
        }
        if (pending != null && (pending.certainty == Certainty.DUE || pending.certainty == Certainty.AT_BAND)) {
            throw Imbalance.ofMarket(
                    names.symbol(pending.instrumentId) + " keeps a price that no longer holds",
                    "CurrentPriceSet with " + text(pending.instrumentId, pending.price, pending.isTraded));
        }
        pending = null;
    }

    private String text(int instrumentId, long price, boolean isTraded) {
        return price == ABSENT
                ? "none"
                : names.instrument(instrumentId).price(price) + (isTraded ? "" : " (not traded)");
    }
}
