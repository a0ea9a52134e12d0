package org.tallystick.gateway.market;

import java.math.BigDecimal;
import java.util.function.Consumer;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.gateway.http.ApiText;

/**
 * Writes an order or a fill as the HTTP API has them. The gateway sets the fields from table rows, and a backtest from execution
 * reports. This class must load neither Jackson's mapper nor the tables, which would delay the start of every backtest.
 *
 * <p>Prices and quantities are in units of their decimals. An absent value is null or {@link Long#MIN_VALUE}.
 */
public class OrderJson {
    public long orderId;
    public long clOrdId;
    public String clientId;
    public int accountId;
    public String side;
    public long openQty;
    public long filledQty;
    public long seq;
    public long timeNs;

    // A fill needs none of this group.
    public String type;
    public String timeInForce;
    public String flags;
    public long limit;
    public long qty;
    public BigDecimal notional = BigDecimal.ZERO;
    public OrdStatus status;
    public String reason;
    public long placedSeq;
    public long createdNs;
    String standing;
    Object refusal;
    Consumer<JsonFields> attributes;

    private int instrumentId;
    private String ticker;
    private int priceDecimals;
    private int qtyDecimals;

    public void instrument(int instrumentId, String ticker, int priceDecimals, int qtyDecimals) {
        this.instrumentId = instrumentId;
        this.ticker = ticker;
        this.priceDecimals = priceDecimals;
        this.qtyDecimals = qtyDecimals;
    }

    /** Writes the order as it is after event {@link #seq}. */
    public void writeOrder(JsonFields json) {
        writeIdentity(json);
        json.put("type", type);
        json.put("timeInForce", timeInForce);
        json.putDecimal("limit", limit, priceDecimals);
        json.putDecimal("qty", qty, qtyDecimals);
        writeProgress(json);
        if (filledQty > 0) {
            BigDecimal sum = notional.movePointLeft(priceDecimals);
            json.put("averagePrice", ApiText.average(sum, BigDecimal.valueOf(filledQty), priceDecimals));
        }
        json.put("status", status.name());
        json.put("reason", reason);
        if (openQty > 0) {
            String state = standing == null ? "ACTIVE" : standing;
            json.put("standing", state);
            json.put("entryID", "ACTIVE".equals(state) && placedSeq != Long.MIN_VALUE ? placedSeq : null);
        }
        json.put("refusal", refusal);
        json.put("postOnly", flag("POST_ONLY"));
        json.put("reduceOnly", flag("REDUCE_ONLY"));
        json.put("onMark", flag("ON_MARK"));
        json.put("shortSale", flag("SHORT_SALE"));
        json.put("quote", flag("QUOTE"));
        json.put("mmp", flag("MMP"));
        json.put("keepOnDisconnect", flag("KEEP_ON_DISCONNECT"));
        if (attributes != null) {
            attributes.accept(json);
        }
        json.putTime("created", createdNs);
        writeEvent(json);
    }

    /** Writes the order's side of the trade in event {@link #seq}. */
    public void writeFill(
            JsonFields json, long tradeId, long price, long lastQty, String aggressor, String fee, String currency) {
        writeEvent(json);
        json.putDecimal("tradeID", tradeId, 0);
        json.putDecimal("price", price, priceDecimals);
        json.putDecimal("qty", lastQty, qtyDecimals);
        writeIdentity(json);
        if (aggressor != null) {
            json.put("liquidity", "NONE".equals(aggressor) ? "AUCTION" : aggressor.equals(side) ? "TAKER" : "MAKER");
        }
        writeProgress(json);
        json.put("fee", fee);
        json.put("feeCurrency", currency);
    }

    private void writeIdentity(JsonFields json) {
        json.putDecimal("orderID", orderId, 0);
        json.putDecimal("clOrdId", clOrdId, 0);
        json.put("clientOrderID", clientId);
        json.put("assetID", instrumentId);
        json.put("ticker", ticker);
        json.put("accountID", accountId);
        json.put("side", side);
    }

    private void writeProgress(JsonFields json) {
        json.putDecimal("openQty", openQty, qtyDecimals);
        json.putDecimal("filledQty", filledQty, qtyDecimals);
    }

    private void writeEvent(JsonFields json) {
        json.put("seq", seq);
        json.putTime("time", timeNs);
    }

    private Boolean flag(String name) {
        return flags != null && flags.contains(name) ? Boolean.TRUE : null;
    }
}
