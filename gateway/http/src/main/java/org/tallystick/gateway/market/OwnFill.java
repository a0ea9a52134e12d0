package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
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
        return trade.get(isBuy ? Numeric.BUY_ORDER_ID : Numeric.SELL_ORDER_ID);
    }

    public int participantId() {
        return trade.get(isBuy ? Id.BUY_PARTICIPANT_ID : Id.SELL_PARTICIPANT_ID);
    }

    public int accountId() {
        return trade.get(isBuy ? Id.BUY_ACCOUNT_ID : Id.SELL_ACCOUNT_ID);
    }

    public long openQty() {
        return trade.find(isBuy ? Numeric.BUY_LEAVES_QTY : Numeric.SELL_LEAVES_QTY);
    }

    public long filledQty() {
        return trade.find(isBuy ? Numeric.BUY_CUM_QTY : Numeric.SELL_CUM_QTY);
    }

    void addTo(AccountPosition position) {
        position.fill(trade.get(Numeric.PRICE), (isBuy ? 1 : -1) * trade.get(Numeric.QTY));
    }

    public ObjectNode json() {
        String side = isBuy ? "BUY" : "SELL";
        String aggressor = trade.find(Text.AGGRESSOR);
        // The bust of a trade from before the gateway's history stands in for it, and has no fee.
        Currency currency = trade.table() == ExportTable.TRADES ? asset.currency() : null;
        long fee = trade.find(isBuy ? Numeric.BUY_FEE : Numeric.SELL_FEE);
        return asset.trade(trade)
                .<ObjectNode>without("aggressor")
                .put("orderID", Sparse.id(orderId()))
                .put("clOrdId", Sparse.id(trade.get(isBuy ? Numeric.BUY_CL_ORD_ID : Numeric.SELL_CL_ORD_ID)))
                .put("clientOrderID", trade.find(isBuy ? Text.BUY_CL_ORD_TEXT : Text.SELL_CL_ORD_TEXT))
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
