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

/**
 * One side of a trade, as its owner sees it. The bust of a trade from before the gateway's history stands in for that trade.
 *
 * @param bustedFee the fee that such a bust refunds; absent for a trade, and if the bust's event states none
 */
public record OwnFill(Asset asset, EventRow trade, boolean isBuy, long bustedFee) {
    public OwnFill(Asset asset, EventRow trade, boolean isBuy) {
        this(asset, trade, isBuy, TableRows.ABSENT);
    }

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
        boolean isTrade = trade.table() == ExportTable.TRADES;
        long fee = isTrade ? trade.get(isBuy ? Numeric.BUY_FEE : Numeric.SELL_FEE) : bustedFee;
        Currency currency = isTrade || fee != TableRows.ABSENT ? asset.currency() : null;
        OrderJson order = asset.orderAt(trade);
        order.orderId = orderId();
        order.clOrdId = trade.get(isBuy ? Numeric.BUY_CL_ORD_ID : Numeric.SELL_CL_ORD_ID);
        order.clientId = trade.find(isBuy ? Text.BUY_CL_ORD_TEXT : Text.SELL_CL_ORD_TEXT);
        order.accountId = accountId();
        order.side = isBuy ? "BUY" : "SELL";
        order.openQty = openQty();
        order.filledQty = filledQty();
        return Sparse.written(json -> order.writeFill(
                json,
                trade.get(Numeric.TRADE_ID),
                trade.get(Numeric.PRICE),
                trade.get(Numeric.QTY),
                trade.find(Text.AGGRESSOR),
                currency == null ? null : currency.amount(fee == TableRows.ABSENT ? 0 : fee),
                currency == null ? null : currency.symbol()));
    }
}
