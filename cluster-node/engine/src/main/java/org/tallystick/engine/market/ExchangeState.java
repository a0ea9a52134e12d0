package org.tallystick.engine.market;

import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.agrona.collections.IntIntConsumer;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongLongConsumer;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.RadixOrder;
import org.tallystick.engine.ledger.FeeRemainders;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.NewOrder;

/**
 * The complete state of an {@link Exchange}, for snapshots, and the way back in, in the order of writing: instruments,
 * orders, {@link #finish}, old names, pending work. What cannot be is refused with an {@link IllegalStateException}.
 */
public final class ExchangeState {
    private final Exchange exchange;
    private final LiveOrders live;
    private final Orders orders;

    /** Orders restored, which is the next handle: a new exchange gives the handles in turn. */
    private int restored;

    private final BitSet withTerms = new BitSet();

    private boolean isFinished;

    public ExchangeState(Exchange exchange) {
        this.exchange = exchange;
        this.live = exchange.live();
        this.orders = live.orders();
    }

    /** Visits instrument id and first order of each level, as snapshots have them. */
    public void forEachLevel(IntIntConsumer visitor) {
        exchange.instruments().forEach(instrument -> {
            for (BookSide side : instrument.sides()) {
                for (int level = side.best(); level != Levels.NONE; level = side.worse(level)) {
                    visitor.accept(instrument.id(), instrument.book().levels().head(level));
                }
            }
        });
    }

    public void forEachWork(Consumer<WorkState> visitor) {
        exchange.work().forEach(visitor);
    }

    /** Fills the list with the names that an order had, the latest given up last. */
    public void aliases(int order, LongArrayList names) {
        live.names().aliases(order, names);
    }

    /** Visits the orders that may lack a price: of each instrument its pegs, trailing stops and orders for one auction. */
    public void forEachListedOrder(IntConsumer visitor) {
        exchange.instruments().forEach(instrument -> {
            SpecialOrders special = instrument.special();
            if (special != null) {
                for (EntryList list : List.of(special.pegs, special.trailingStops, special.auctionOrders)) {
                    for (int order = list.first(); order != Orders.NONE; order = list.next(order)) {
                        visitor.accept(order);
                    }
                }
            }
        });
    }

    public int aliasCount() {
        return exchange.oldNames();
    }

    public void restoreCounters(long nextOrderId, long nextTradeId) {
        live.ids().restore(nextOrderId);
        exchange.tradeIds().restore(nextTradeId);
    }

    public Instrument restoreInstrument(InstrumentDefinition definition) {
        ListedInstruments instruments = exchange.instruments();
        require(instruments.check(definition) == RejectReason.NONE, "instrument", definition.id());
        require(definition.kind() != InstrumentKind.NULL_VAL, "kind of instrument", definition.id());
        return instruments.define(definition);
    }

    public void restoreTrading(
            Instrument instrument,
            TradingPhase phase,
            long lastPrice,
            long indicativePrice,
            long indicativeVolume,
            long indicativeSurplus,
            boolean auctionChanged) {
        require(phase != TradingPhase.NULL_VAL, "phase of instrument", instrument.id());
        require(
                lastPrice == Instrument.NO_PRICE || instrument.allowsSignOf(lastPrice),
                "last price of instrument",
                instrument.id());
        instrument.phase(phase);
        instrument.restoreLastPrice(lastPrice);
        instrument.restoreIndicative(indicativePrice, indicativeVolume, indicativeSurplus, auctionChanged);
    }

    public void restoreCurrentPrice(int instrumentId, long price, boolean isTraded, Instrument.GivenPrice given) {
        Instrument instrument = exchange.instruments().get(instrumentId);
        require(
                instrument != null && (price == Instrument.NO_PRICE || instrument.allowsSignOf(price)),
                "current price of instrument",
                instrumentId);
        instrument.currentPrice(price, isTraded);
        instrument.given(given);
    }

    public void restoreOrder(NewOrder state, long orderId, long cumQty) {
        restoreOrder(checkShared(state, orderId), state, orderId, cumQty);
    }

    /** Checks instrument, price, kind and terms of an order; once for neighbours without terms that agree in them. */
    public Instrument checkShared(NewOrder state, long orderId) {
        Instrument instrument = exchange.instruments().get(state.instrumentId);
        require(instrument != null, "instrument of order", orderId);

        if (!state.terms.areAbsent()) {
            require(TermRules.canBeLive(state, instrument), "attributes of order", orderId);
            require(
                    state.terms.text.isEmpty() || isFree(state.accountId, state.terms.text),
                    "text id of order",
                    orderId);
        } else {
            require(OrderRules.checkLimit(state.price, instrument) == RejectReason.NONE, "price of order", orderId);
            require(
                    (state.ordType == OrdType.LIMIT || state.ordType == OrdType.MARKET_TO_LIMIT)
                            && (state.timeInForce == TimeInForce.DAY || state.timeInForce == TimeInForce.GTC),
                    "side, type or time in force of order",
                    orderId);
        }
        require(state.flags >= 0 && state.flags < 2 * NewOrder.KEEP_ON_DISCONNECT, "flags of order", orderId);
        require(
                state.side != Side.NULL_VAL
                        && state.ordType != OrdType.NULL_VAL
                        && state.timeInForce != TimeInForce.NULL_VAL,
                "side, type or time in force of order",
                orderId);
        return instrument;
    }

    /** Puts a checked order at the back of its level: as it was entered, but with its open quantity. */
    public void restoreOrder(Instrument instrument, NewOrder state, long orderId, long cumQty) {
        require(!isFinished && orderId > 0 && orderId < live.ids().next(), "order id", orderId);
        require(
                state.quantity > 0 && cumQty >= 0 && state.quantity + cumQty > 0 && instrument.isOnLot(state.quantity),
                "quantities of order",
                orderId);
        int order = live.record(state, orderId);
        if (order != restored) {
            throw new IllegalStateException("orders are restored into an exchange that had some");
        }
        orders.restoreCumQty(order, cumQty);
        if (!state.terms.areAbsent()) {
            orders.terms().open(order, state.terms);
            withTerms.set(order);
        }
        live.makers().onAdmitted(order);
        if (state.ordType == OrdType.PEGGED) {
            instrument.book().countPegs();
        }
        live.rest(instrument, order);
        restored++;
    }

    public void restoreAlias(long orderId, long clOrdId) {
        int order = live.find(orderId);
        require(order != Orders.NONE, "old name of an order that does not exist", orderId);
        int holder = live.names().find(orders.accountId(order), clOrdId);
        require(holder == Orders.NONE, "old name that appears twice, of order", orderId);
        live.names().restoreAlias(order, clOrdId);
        live.quotas().countIds(live.participantOf(order), 1);
    }

    public void restoreAlias(long orderId, OrderText text) {
        int order = live.find(orderId);
        require(
                order != Orders.NONE
                        && orders.terms().texts().isNamed(order)
                        && !text.isEmpty()
                        && text.isPrintable()
                        && isFree(orders.accountId(order), text),
                "old text id of order",
                orderId);
        orders.terms().texts().restoreOld(order, text);
        live.quotas().countIds(live.participantOf(order), 1);
    }

    public void restoreTaggedTerms(long orderId, TaggedTerms terms) {
        int order = live.find(orderId);
        require(
                order != Orders.NONE
                        && orders.hasTerms(order)
                        && !orders.terms().isTagged(order),
                "tagged attributes of order",
                orderId);
        orders.terms().tag(order, terms);
    }

    private boolean isFree(int accountId, OrderText text) {
        return orders.terms().texts().find(accountId, text) == Orders.NONE;
    }

    public void restoreBacklog(int instrumentId, boolean hasDueOrders, boolean hasCascade) {
        Instrument instrument = exchange.instruments().get(instrumentId);
        require(instrument != null, "instrument with a backlog", instrumentId);
        exchange.instruments().special(instrument).hasCascade = hasCascade;
        if (hasDueOrders) {
            live.expiries().postpone(instrument);
        }
    }

    /** Visits order id and trade price of the trailing stops that have yet to follow a trade. */
    public void forEachDeferredTrail(LongLongConsumer visitor) {
        exchange.instruments().forEach(instrument -> {
            if (instrument.special() == null) {
                return;
            }
            EntryList stops = instrument.special().trailingStops;
            for (int order = stops.first(); order != Orders.NONE; order = stops.next(order)) {
                long price = TrailingStops.deferredPrice(instrument, orders, order);
                if (price != Instrument.NO_PRICE) {
                    visitor.accept(orders.orderId(order), price);
                }
            }
        });
    }

    public void restoreDeferredTrail(long orderId, long price) {
        finish();
        int order = live.find(orderId);
        require(
                order != Orders.NONE && orders.ordType(order) == OrdType.TRAILING_STOP && price != Instrument.NO_PRICE,
                "trailing stop that waits",
                orderId);
        TrailingStops.defer(live.instruments().of(order), orders, order, price);
    }

    public void restoreUncross(int instrumentId, Uncrosses.Unfinished uncross) {
        Instrument instrument = exchange.instruments().get(instrumentId);
        require(
                instrument != null
                        && instrument.hasDueOrders()
                        && (uncross.price() == Instrument.NO_PRICE
                                ? live.uncrosses().areFirm()
                                : instrument.allowsSignOf(uncross.price())),
                "unfinished uncross of instrument",
                instrumentId);
        live.uncrosses().suspend(instrument, uncross);
    }

    /** Lets the unfinished uncross of an instrument refresh so many more slices. */
    public void restoreSlices(int instrumentId, long slices) {
        Instrument instrument = exchange.instruments().get(instrumentId);
        Uncrosses.Unfinished rest = instrument == null ? null : instrument.unfinishedUncross();
        require(rest != null && slices > 0 && live.uncrosses().areFirm(), "slices of instrument", instrumentId);
        restoreUncross(instrumentId, new Uncrosses.Unfinished(rest.price(), slices, rest.next(), rest.reason()));
    }

    /** Visits the changes that wait for an instrument's uncross, oldest first. Those of orders that have ended are left out. */
    public void forEachWaitingChange(Instrument instrument, Consumer<Uncrosses.WaitingChange> visitor) {
        if (instrument.special() == null) {
            return;
        }
        for (Uncrosses.WaitingChange change : instrument.special().waitingChanges) {
            if (live.find(change.orderId) != Orders.NONE) {
                visitor.accept(change);
            }
        }
    }

    public void restoreWaitingChange(long orderId, long reducedQty, CancelReason reason, boolean followsPosition) {
        finish();
        int order = live.find(orderId);
        Instrument instrument =
                order == Orders.NONE ? null : exchange.instruments().of(order);
        require(
                instrument != null
                        && live.uncrosses().areFirm()
                        && instrument.hasDueOrders()
                        && reducedQty >= 0
                        && (reducedQty == 0 || reducedQty == Long.MAX_VALUE || instrument.isOnLot(reducedQty))
                        && (!followsPosition || instrument.isDerivative()),
                "waiting change of order",
                orderId);
        Uncrosses.WaitingChange change = live.uncrosses().waitingOf(order);
        change.reducedQty = reducedQty;
        change.cancelReason = reason;
        change.followsPosition = followsPosition;
    }

    /** Visits order id and worst price of the ranked market orders of an instrument's unfinished uncross, buys first. */
    public void forEachAuctionRank(Instrument instrument, LongLongConsumer visitor) {
        if (instrument.unfinishedUncross() != null) {
            instrument.special().ranks.forEach(live, visitor);
        }
    }

    public void restoreAuctionRank(long orderId, long worstPrice) {
        finish();
        int order = live.find(orderId);
        require(
                order != Orders.NONE
                        && live.uncrosses().haveOnePrice()
                        && orders.terms().standing(order) == Standing.IN_AUCTION
                        && exchange.instruments().of(order).unfinishedUncross() != null,
                "rank of order",
                orderId);
        exchange.instruments().of(order).special().ranks.add(orders.isBuy(order), orderId, worstPrice);
    }

    /** The first order id after the upgrade to version 7, or 0 without one. */
    public long firstUpgradedOrderId() {
        return live.holds().firstUpgradedId();
    }

    public void restoreFirstUpgradedOrderId(long orderId) {
        require(
                live.ledger().roundsPerOrder() && orderId > 0 && orderId <= exchange.nextOrderId(),
                "first order after the upgrade",
                orderId);
        live.holds().firstUpgradedId(orderId);
    }

    /** Visits order id and entry of the {@link FeeRemainders} that are not 0. */
    public void forEachFeeRemainder(LongLongConsumer visitor) {
        live.holds().remainders().forEach(live.ledger(), visitor);
    }

    public void restoreFeeRemainder(long orderId, int prepaid, int accrued) {
        finish();
        int order = live.find(orderId);
        require(
                order != Orders.NONE
                        && live.ledger().roundsPerOrder()
                        && Math.min(prepaid, accrued) >= 0
                        && Math.max(prepaid, accrued) < Contract.FEE_PARTS,
                "fee remainder of order",
                orderId);
        live.holds().remainders().set(order, FeeRemainders.pack(prepaid, accrued));
    }

    /** Adds pending work; all of it oldest first, and after {@link #finish}. */
    public void restoreWork(WorkState state) {
        Instrument instrument = exchange.instruments().get(state.scope().instrumentId);
        if (!exchange.work().restore(state, instrument)) {
            throw new IllegalStateException("invalid pending work: " + state);
        }
    }

    /** No more orders come: rebuilds the indexes. Further calls do nothing. */
    public void finish() {
        if (isFinished) {
            return;
        }
        isFinished = true;
        int namesake = live.names().addAll(restored);
        if (namesake != Orders.NONE) {
            throw bad("name that appears twice, of order", orders.orderId(namesake));
        }
        live.byId().reserve(restored);
        enlist(restoredIds());
        for (int order = withTerms.nextSetBit(0); order >= 0; order = withTerms.nextSetBit(order + 1)) {
            require(exchange.links().areWhole(order), "links of order", orders.orderId(order));
        }
    }

    private long[] restoredIds() {
        long[] ids = new long[restored];
        for (int order = 0; order < ids.length; order++) {
            ids[order] = orders.orderId(order);
        }
        return ids;
    }

    /** By age, which is not the order of the records in memory: so it reads none without a need. */
    private void enlist(long[] ids) {
        int[] byAge = RadixOrder.sort(ids);
        for (int i = 0; i < byAge.length; i++) {
            require(i == 0 || ids[i] != ids[i - 1], "order that appears twice", ids[i]);
            live.enlist(byAge[i], ids[i], withTerms.get(byAge[i]));
        }
    }

    private static IllegalStateException bad(String what, long which) {
        return new IllegalStateException("bad " + what + ": " + which);
    }

    private static void require(boolean condition, String what, long which) {
        if (!condition) {
            throw bad(what, which);
        }
    }
}
