package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.tallystick.client.clearing.AccountRisk;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.clearing.ProjectedPosition;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.Side;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Currency;
import org.tallystick.gateway.market.DisplayedOrder;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Sparse;

/**
 * How an order in a cleared instrument would trade, at any quantity. It takes the displayed book, and the rest is filled at
 * the order's own price. Only within {@link MarketState#read}.
 */
final class OrderForecast {
    /** The market waits meanwhile. */
    private static final int MAX_FILLS = 1_000;

    private final LedgerReplica ledger;
    private final ClearedInstrument instrument;
    private final int account;
    private final OrderForm order;
    private final long tickSize;
    private final long ticks;
    private final int direction;
    private final boolean isForAuction;
    private final List<DisplayedOrder> book;

    private record Fill(long lots, long ticks, boolean isImmediate) {}

    /** The price is its limit, else its trigger, else the best opposite one. */
    OrderForecast(MarketState market, Asset asset, int account, OrderForm order, long price) {
        this.account = account;
        this.order = order;
        ledger = market.readLedger(Function.identity());
        instrument = ledger.instrumentFor(account, asset.id());
        tickSize = asset.tickSize();
        ticks = price / tickSize;
        direction = order.side() == Side.BUY ? 1 : -1;
        isForAuction = order.isForOneAuction() || market.isInCall(asset);
        book = order.sleeps() || order.isPegged() || isForAuction
                ? List.of()
                : DisplayedOrder.first(market, asset, direction > 0 ? Side.SELL : Side.BUY, account, MAX_FILLS);
    }

    private boolean hasLimit() {
        return order.limit() != Fields.ABSENT || order.canRest();
    }

    private List<Fill> fills(long lots) {
        List<Fill> fills = new ArrayList<>();
        long left = lots;
        long last = ticks;
        for (DisplayedOrder resting : book) {
            if (left == 0 || hasLimit() && direction * (resting.ticks() - ticks) > 0) {
                break;
            }
            long taken = Math.min(left, resting.lots());
            last = resting.ticks();
            fills.add(new Fill(taken, last, true));
            left -= taken;
        }
        if (left > 0) {
            fills.add(new Fill(left, hasLimit() ? ticks : last, false));
        }
        return fills;
    }

    /** {@return the position that it would reduce, or 0} */
    long oppositeLots() {
        Position position = ledger.position(account, instrument.id());
        return position == null
                ? 0
                : new ExactNumber()
                        .set(position.quantity().unscaledValue())
                        .divide(instrument.contract().units().lotSize())
                        .multiply(-direction)
                        .atLeastZero()
                        .saturated();
    }

    BigDecimal value(long lots) {
        return valueOf(fills(lots));
    }

    /** {@return the value of what the book offers to an order that cannot wait; else of all lots at the order's price} */
    BigDecimal tradedValue(long lots) {
        return isImmediate()
                ? valueOf(fills(lots).stream().filter(Fill::isImmediate).toList())
                : valueOf(List.of(new Fill(lots, ticks, false)));
    }

    private boolean isImmediate() {
        return !order.canRest() && !order.sleeps() && !isForAuction;
    }

    private BigDecimal valueOf(List<Fill> fills) {
        ExactNumber sum = new ExactNumber();
        fills.forEach(fill -> sum.add(instrument.contract().value(new ExactNumber().set(fill.lots), fill.ticks)));
        return instrument.quote().amount(sum);
    }

    BigDecimal takerFee(BigDecimal value) {
        return instrument
                .quote()
                .amount(Contract.fee(new ExactNumber().set(value.unscaledValue()), instrument.takerFeePpm()));
    }

    /** {@return the funds check that lets all of it trade} A market order trades only as far as it could pay for every lot. */
    OrderCost cost(long lots) {
        if (hasLimit()) {
            return costAt(lots, ticks);
        }
        List<Fill> fills = fills(lots);
        return costAt(lots, fills.get(fills.size() - 1).ticks);
    }

    private OrderCost costAt(long lots, long limitTicks) {
        BigDecimal quantity = instrument.quantity(new ExactNumber()
                .set(lots)
                .multiply(instrument.contract().units().lotSize()));
        return OrderCost.of(
                ledger,
                account,
                instrument.id(),
                order.side(),
                quantity,
                instrument.price(limitTicks * tickSize),
                order.isReduceOnly());
    }

    /** {@return whether it is in a derivative that accepts orders} */
    boolean hasMark() {
        return instrument.mark() != null && !instrument.isExpired();
    }

    /** {@return the account if all of it trades} */
    AccountRisk risk(long lots) {
        List<Fill> fills = fills(lots);
        return project(fills, markFor(fills)).risk();
    }

    /** {@return the position and the account after as much of it as can trade} */
    ObjectNode json(long lots) {
        List<Fill> fills = fills(lots);
        BigDecimal mark = markFor(fills);
        if (isImmediate()) {
            fills.removeIf(fill -> !fill.isImmediate);
            if (!hasLimit() && costAt(lots, ticks).passes()) {
                long affordable = OrderSize.largest(
                        fills.size(),
                        count -> costAt(lots, fills.get((int) count - 1).ticks).passes());
                fills.subList((int) affordable, fills.size()).clear();
            }
            if (fills.stream().mapToLong(Fill::lots).sum()
                    < Math.min(
                            lots,
                            order.leastFill() / instrument.contract().units().lotSize())) {
                fills.clear();
            }
        }
        ProjectedPosition position = project(fills, mark);
        return Sparse.object()
                .put("qty", Sparse.decimal(position.quantity()))
                .put("mark", Sparse.decimal(mark))
                .put("liquidationPrice", Sparse.decimal(position.liquidationPrice()))
                .setAll(Currency.json(position.risk()));
    }

    /** The market must come to an order that waits far away. At the present mark price, its fill would look like a gain. */
    private BigDecimal markFor(List<Fill> fills) {
        if (order.stopPrice() != Fields.ABSENT) {
            return instrument.price(order.stopPrice());
        }
        long markTicks = instrument.ticks(instrument.mark());
        boolean isFar = direction * (markTicks - ticks) > instrument.contract().band(markTicks);
        return isFar && order.canRest() && !fills.get(0).isImmediate
                ? instrument.price(ticks * tickSize)
                : instrument.mark();
    }

    private ProjectedPosition project(List<Fill> fills, BigDecimal mark) {
        ProjectedPosition position = new ProjectedPosition(ledger, account, instrument.id(), mark);
        fills.forEach(fill -> position.fill(direction * fill.lots, fill.ticks, feePpm(fill)));
        return position;
    }

    private int feePpm(Fill fill) {
        if (fill.isImmediate || order.sleeps() || !order.canRest()) {
            return instrument.takerFeePpm();
        }
        return isForAuction
                ? Math.max(0, instrument.makerFeePpm() + instrument.takerFeePpm() + 1) / 2
                : instrument.makerFeePpm();
    }
}
