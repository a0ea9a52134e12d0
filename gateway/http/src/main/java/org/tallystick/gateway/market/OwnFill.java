package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.AccountPosition;

/** One side of a trade, as its owner sees it. */
public record OwnFill(Asset asset, EventRow trade, boolean isBuy) {
    /** {@return the buy and the sell of a trade} */
    public static List<OwnFill> of(Asset asset, EventRow trade) {
        return List.of(new OwnFill(asset, trade, true), new OwnFill(asset, trade, false));
    }

    public long orderId() {
        return trade.number(isBuy ? "buy_order_id" : "sell_order_id");
    }

    public int participantId() {
        return trade.id(isBuy ? "buy_participant_id" : "sell_participant_id");
    }

    public int accountId() {
        return trade.id(isBuy ? "buy_account_id" : "sell_account_id");
    }

    public long openQty() {
        return trade.number(isBuy ? "buy_leaves_qty" : "sell_leaves_qty");
    }

    public long filledQty() {
        return trade.number(isBuy ? "buy_cum_qty" : "sell_cum_qty");
    }

    void addTo(AccountPosition position) {
        position.fill(trade.number("price"), (isBuy ? 1 : -1) * trade.number("qty"));
    }

    public ObjectNode json() {
        String side = isBuy ? "BUY" : "SELL";
        String aggressor = trade.text("aggressor");
        // The bust of a trade from before the gateway's history stands in for it, and has no fee.
        Currency currency = trade.table() == ExportTable.TRADES ? asset.currency() : null;
        long fee = trade.number(isBuy ? "buy_fee" : "sell_fee");
        return asset.trade(trade)
                .<ObjectNode>without("aggressor")
                .put("orderID", Sparse.id(orderId()))
                .put("clOrdId", Sparse.id(trade.number(isBuy ? "buy_cl_ord_id" : "sell_cl_ord_id")))
                .put("clientOrderID", trade.text(isBuy ? "buy_cl_ord_text" : "sell_cl_ord_text"))
                .put("assetID", asset.id())
                .put("ticker", asset.ticker())
                .put("accountID", accountId())
                .put("side", side)
                .put(
                        "liquidity",
                        aggressor == null
                                ? null
                                : aggressor.equals("NONE") ? "AUCTION" : aggressor.equals(side) ? "TAKER" : "MAKER")
                .put("openQty", asset.quantity(openQty()))
                .put("filledQty", asset.quantity(filledQty()))
                .put("fee", currency == null ? null : currency.amount(fee == TableRows.ABSENT ? 0 : fee))
                .put("feeCurrency", currency == null ? null : currency.symbol());
    }
}
