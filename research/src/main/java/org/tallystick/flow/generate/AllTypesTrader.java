package org.tallystick.flow.generate;

import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import org.agrona.collections.LongArrayList;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.flow.Contingency;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowRow;

/** Enters and changes orders of every type in one instrument, with an eye on its book so that few are refused. */
final class AllTypesTrader {
    private static final PegType[] PEGS = {PegType.BID, PegType.ASK, PegType.MID};
    private static final List<SelfTradePrevention> MODES =
            List.copyOf(EnumSet.range(SelfTradePrevention.NONE, SelfTradePrevention.DECREMENT));

    /** A good-till-date order lasts for up to about so many rows. */
    private static final int LIFE_ROWS = 1000;

    private final MarketShape shape;
    private final MarketReplica market;
    private final ReplicaBook book;
    private final SplitMix64 random;
    private final long meanGapNs;

    /** The live orders, and some that have ended. */
    private final LongArrayList orderIds = new LongArrayList();

    private TradingPhase scheduled;
    private int fairTick;

    AllTypesTrader(MarketShape shape, MarketReplica market, int instrumentId, SplitMix64 random, long meanGapNs) {
        this.shape = shape;
        this.market = market;
        this.book = market.book(instrumentId);
        this.random = random;
        this.meanGapNs = meanGapNs;
        this.fairTick = shape.ticks() / 2;
    }

    void onAccepted(long orderId) {
        orderIds.addLong(orderId);
    }

    boolean isHalted() {
        return book.phase() == TradingPhase.HALTED;
    }

    /** Sets a phase, or uncrosses if that is null. Pairs can leave a book crossed; then the phase has to wait. */
    void follow(FlowRow row, TradingPhase phase) {
        scheduled = phase == null ? scheduled : phase;
        row.account = FlowRow.ANONYMOUS;
        row.phase = phase == TradingPhase.CONTINUOUS && isCrossed() ? null : phase;
        row.action = row.phase == null ? FlowAction.UNCROSS : FlowAction.PHASE;
    }

    private boolean isCrossed() {
        Iterator<ReplicaLevel> bids = book.bidsFromBest().iterator();
        Iterator<ReplicaLevel> asks = book.asksFromBest().iterator();
        return bids.hasNext()
                && asks.hasNext()
                && bids.next().price() >= asks.next().price();
    }

    /** Fills a row that has a time and an account; a pair or bracket must fit into the free rows. */
    void trade(FlowRow row, long freeRows) {
        if (random.oneIn(shape.walkEvery())) {
            fairTick = Math.max(0, Math.min(shape.ticks(), fairTick + (random.coin() ? 1 : -1)));
        }
        if (book.phase() != scheduled) {
            follow(row, scheduled);
        } else if (random.oneIn(1000)) {
            row.action = FlowAction.MASS_CANCEL;
        } else {
            ReplicaOrder order = isHalted() || random.below(4 * shape.resting()) < orderIds.size() ? anyOrder() : null;
            if (order != null) {
                change(row, order);
            } else {
                enter(row, freeRows >= Contingency.BRACKET.rows);
            }
        }
    }

    private ReplicaOrder anyOrder() {
        while (!orderIds.isEmpty()) {
            int index = random.below(orderIds.size());
            ReplicaOrder order = market.order(orderIds.getLong(index));
            if (order != null) {
                return order;
            }
            orderIds.fastUnorderedRemove(index);
        }
        return null;
    }

    private void change(FlowRow row, ReplicaOrder order) {
        row.account = order.accountId() - 1;
        row.clOrdText = order.terms() != null && random.coin() ? order.terms().clOrdText() : "";
        row.clOrdId = row.clOrdText.isEmpty() ? order.clOrdId() : FlowRow.ABSENT;
        int kind = random.below(isHalted() ? 6 : 10);
        if (kind < 5) {
            row.action = FlowAction.CANCEL;
        } else if (kind == 5) {
            row.action = FlowAction.REDUCE;
            row.qty = part(order.leavesQty());
        } else {
            row.action = FlowAction.REPLACE;
            if (order.standing() == Standing.SLEEPING && random.coin()) {
                row.stopPrice = through(order.side(), distance());
            } else if (order.price() != FlowRow.ABSENT && random.coin()) {
                row.price = through(order.side(), 2 - distance());
            } else {
                row.qty = quantity();
            }
        }
    }

    private void enter(FlowRow row, boolean mayLink) {
        row.action = FlowAction.NEW;
        row.side = random.coin() ? Side.BUY : Side.SELL;
        row.qty = quantity();
        if (random.oneIn(4)) {
            row.set(FlowColumn.SELF_TRADE, MODES.get(random.below(MODES.size())).value());
            row.set(FlowColumn.SELF_TRADE_GROUP, random.oneIn(3) ? 1 + random.below(2) : FlowRow.ABSENT);
        }
        int percent = random.below(100);
        if (percent < 14 && book.phase() == TradingPhase.CONTINUOUS) {
            take(row);
        } else if (percent < 15) {
            forAuction(row);
        } else if (percent < 17) {
            dark(row);
        } else if (percent < 23) {
            stop(row);
        } else if (percent < 27) {
            peg(row);
        } else {
            limit(row);
            if (percent < 33 && mayLink) {
                row.contingency = random.coin() ? Contingency.OCO : Contingency.BRACKET;
            }
        }
        row.flags |= row.side == Side.SELL && random.oneIn(20) ? FlowRow.SHORT : 0;
    }

    private void limit(FlowRow row) {
        lifetime(row);
        boolean isAggressive = random.oneIn(10);
        row.price = through(row.side, isAggressive ? distance() : -distance());
        row.displayQty = random.oneIn(8) ? part(row.qty / 2) : FlowRow.ABSENT;
        row.flags = !isAggressive && random.oneIn(10) ? FlowRow.POST_ONLY : 0;
    }

    private void take(FlowRow row) {
        if (random.oneIn(8)) {
            row.type = OrdType.MARKET_TO_LIMIT;
            return;
        }
        row.type = random.oneIn(3) ? OrdType.MARKET : OrdType.LIMIT;
        row.price = row.type == OrdType.LIMIT || random.coin() ? through(row.side, distance()) : FlowRow.ABSENT;
        row.tif = random.oneIn(4) ? TimeInForce.FOK : TimeInForce.IOC;
        row.set(FlowColumn.MIN_QTY, row.tif == TimeInForce.IOC && random.oneIn(3) ? part(row.qty) : FlowRow.ABSENT);
    }

    private void forAuction(FlowRow row) {
        boolean hasTraded = book.trades() > 0;
        row.tif = hasTraded ? TimeInForce.AT_THE_CLOSE : TimeInForce.AT_THE_OPENING;
        if (hasTraded && random.oneIn(3)) {
            row.type = OrdType.MARKET;
            row.tif = random.coin() ? row.tif : TimeInForce.DAY;
        } else {
            row.price = through(row.side, shape.half() - distance());
        }
    }

    private void stop(FlowRow row) {
        lifetime(row);
        if (row.linked == null && book.trades() > 0 && random.oneIn(3)) {
            row.type = OrdType.TRAILING_STOP;
            row.set(FlowColumn.TRAIL_UNIT, (random.coin() ? TrailUnit.TICKS : TrailUnit.BASIS_POINTS).value());
            row.set(FlowColumn.TRAIL_OFFSET, shape.half() + distance());
        } else {
            int ticks = distance();
            row.type = random.coin() ? OrdType.STOP : OrdType.STOP_LIMIT;
            row.stopPrice = through(row.side, ticks);
            row.price = row.type == OrdType.STOP ? FlowRow.ABSENT : through(row.side, ticks + random.below(3));
        }
    }

    private void dark(FlowRow row) {
        lifetime(row);
        boolean isAbove = random.coin();
        OrdType stated = isAbove ? OrdType.DARK_ABOVE : OrdType.DARK_BELOW;
        row.type = book.trades() > 0 && random.coin() ? OrdType.DARK : stated;
        row.stopPrice = through(isAbove ? Side.BUY : Side.SELL, distance());
        row.set(FlowColumn.PEG_OFFSET, random.below(3) * (row.side == Side.BUY ? 1 : -1));
    }

    private void peg(FlowRow row) {
        lifetime(row);
        row.type = OrdType.PEGGED;
        row.set(FlowColumn.PEG_TYPE, PEGS[random.below(PEGS.length)].value());
        row.set(FlowColumn.PEG_OFFSET, random.below(3) * (row.side == Side.BUY ? -1 : 1));
        row.price = random.oneIn(3) ? through(row.side, 0) : FlowRow.ABSENT;
        row.displayQty = random.oneIn(8) ? part(row.qty / 2) : FlowRow.ABSENT;
    }

    /** The next order of a pair or bracket: both end with a stop on the side of the limit order before it. */
    void leg(FlowRow row, FlowRow before) {
        row.action = FlowAction.NEW;
        row.account = before.account;
        row.contingency = before.contingency;
        row.linked = before;
        row.qty = before.qty;
        if (row.endsMessage()) {
            row.side = before.side;
            stop(row);
        } else {
            row.side = before.side == Side.BUY ? Side.SELL : Side.BUY;
            row.price = through(row.side, -distance());
            lifetime(row);
        }
    }

    private void lifetime(FlowRow row) {
        if (random.oneIn(8)) {
            row.tif = TimeInForce.GTD;
            row.set(FlowColumn.EXPIRE_NS, row.timeNs + 1 + random.below(LIFE_ROWS) * meanGapNs);
        } else if (random.oneIn(4)) {
            row.tif = TimeInForce.GTC;
        }
    }

    /** The price so many ticks above the fair one for a buy, below it for a sell. */
    private long through(Side side, int ticks) {
        return shape.price(fairTick + (side == Side.BUY ? ticks : -ticks));
    }

    private int distance() {
        return 1 + random.decaying(shape.half());
    }

    private long quantity() {
        return shape.quantity(10L * (1 + random.decaying(4)));
    }

    /** Whole lots, from one up to a quantity. */
    private long part(long quantity) {
        return shape.quantity(1 + random.below(quantity / shape.quantity(1)));
    }
}
