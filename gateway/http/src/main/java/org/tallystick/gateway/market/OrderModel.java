package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.client.market.KeptEvent;
import org.tallystick.client.market.KeptOrders;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.internal.QueuePriority;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.Standing;
import org.tallystick.gateway.market.KnownOrders.Known;

/**
 * Takes the events of orders to the portfolios and public books that they concern. It runs for nearly every command of the
 * exchange, so it reads only the few fields that it needs, and leaves each {@link OrderRow} undecoded.
 */
final class OrderModel {
    private final MarketModel model;
    private final MarketReplica replica;
    private final List<Known> touched = new ArrayList<>();
    private final OrderRow.Decoder rows = new OrderRow.Decoder();
    private final OrderView view = new OrderView();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderReplacedDecoder replaced = new OrderReplacedDecoder();
    private final OrderRestatedDecoder restated = new OrderRestatedDecoder();

    OrderModel(MarketModel model, MarketReplica replica) {
        this.model = model;
        this.replica = replica;
    }

    /** Takes an event that begins with an order's state. */
    void onEvent(PendingEvent event) {
        OrderStateDecoder state = view.of(event.templateId, event.buffer, event.offset);
        int accountId = state.accountId();
        Portfolio owner = ownerOf(accountId);
        OrderRow row = new OrderRow(rows, event, owner == null ? 0 : owner.id);
        Known known;
        if (event.templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
            Asset asset = model.assetOf(state.instrumentId());
            known = model.orders.onAccepted(
                    OrderInfo.accepted(asset, row, state.orderId(), accountId), clientId(event));
            open(known, owner);
        } else {
            known = model.orders.get(state.orderId());
            known.order = known.order.afterChange(row, losesPlace(event), state.leavesQty() > 0);
            if (event.templateId == OrderReplacedDecoder.TEMPLATE_ID) {
                model.orders.name(known, clientId(event));
            }
        }
        onChanged(known, owner, event.frame.causeSessionId());
    }

    private Portfolio ownerOf(int accountId) {
        return accountId == Contract.HOUSE ? null : model.money.ownerOf(accountId);
    }

    /** Null if the order has no text id. */
    private String clientId(PendingEvent event) {
        OrderTermsDecoder terms = view.terms(event.templateId, event.buffer, event.offset);
        return terms == null || terms.clOrdText(0) == 0 ? null : terms.clOrdText();
    }

    private boolean losesPlace(PendingEvent event) {
        return switch (event.templateId) {
            case OrderReplacedDecoder.TEMPLATE_ID ->
                replaced.wrapAndApplyHeader(event.buffer, event.offset, header).priorityKept() == 0;
            case OrderRestatedDecoder.TEMPLATE_ID ->
                !QueuePriority.isKeptBy(restated.wrapAndApplyHeader(event.buffer, event.offset, header)
                        .reason());
            default -> false;
        };
    }

    void onTrade(Asset asset, EventRow trade) {
        OrderRow row = new OrderRow(trade);
        for (OwnFill fill : OwnFill.of(asset, trade)) {
            Known known = model.orders.get(fill.orderId());
            Portfolio owner = ownerOf(fill.accountId());
            known.order = known.order.afterFill(row, fill);
            known.addFill(fill);
            onChanged(known, owner, trade.get(Id.CAUSE_SESSION_ID));
            if (owner != null) {
                owner.onFill(fill);
            }
        }
    }

    /** The owner is null for the liquidation account. */
    private void onChanged(Known known, Portfolio owner, int causeSessionId) {
        OrderInfo order = known.order;
        touched.add(known);
        if (owner != null) {
            owner.report(order);
        }
        if (!order.isLive()) {
            model.orders.onEnded(known);
            if (owner != null) {
                owner.open.remove(known);
            }
        }
        known.isOfGateway |= model.steps.add(null, order, model.seq + 1, causeSessionId);
    }

    /** Tells the public books what the transaction's orders display at its end. */
    void onCommit() {
        for (Known known : touched) {
            OrderInfo order = known.order;
            ReplicaOrder live = order.isLive() ? replica.order(order.orderId()) : null;
            PublicBook.Entry displayed = live == null || live.standing() != Standing.ACTIVE
                    ? null
                    : new PublicBook.Entry(
                            model.seq, order.placedSeq(), live.side(), live.price(), live.displayedQty());
            AssetMarket market = model.assets.get(order.asset().id());
            market.book.change(known.displayed, displayed, model.seq, model.timeNs);
            if (market.hasNewBestPrice()) {
                model.touch(market);
            }
            known.displayed = displayed;
        }
        touched.clear();
    }

    /** Begins with the live orders of a feed's snapshot. */
    void beginWith(KeptOrders live, PendingEvents events) {
        live.forEach(kept -> {
            EventRow entry = events.rowOf(kept.entry());
            EventRow change = kept.change().equals(kept.entry()) ? entry : events.rowOf(kept.change());
            EventRow last = kept.last().equals(kept.change()) ? change : events.rowOf(kept.last());
            OrderInfo order = OrderInfo.of(
                    model.assetOf(entry), entry, change, last, kept.placedSeq(), kept.notional(), kept.trades());
            Known known = model.orders.onAccepted(order, order.clientId());
            for (KeptEvent event : kept.firstTrades()) {
                EventRow trade = events.rowOf(event);
                known.addFill(new OwnFill(order.asset(), trade, order.isBuy()));
                model.recentTrades.beginWith(trade, kept.bustedIds().contains(RecentTrades.idOf(trade)));
            }
            touched.add(known);
            reopen(known);
        });
    }

    /** Gives a live order of a snapshot to its owner. */
    void reopen(Known known) {
        open(known, ownerOf(known.order.accountId()));
    }

    private static void open(Known known, Portfolio owner) {
        if (owner != null) {
            owner.open.add(known);
        }
    }
}
