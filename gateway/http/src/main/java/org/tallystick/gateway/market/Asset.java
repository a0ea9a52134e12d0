package org.tallystick.gateway.market;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Objects;
import org.tallystick.archive.store.Candle;
import org.tallystick.archive.table.EventRow;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;

/** An instrument. Sizes are in units of its decimals. */
public record Asset(
        int id,
        String ticker,
        String name,
        String kind,
        int priceDecimals,
        int qtyDecimals,
        long tickSize,
        long lotSize,
        long minQty,
        long maxQty) {
    private static final int MORE_DECIMALS_OF_AVERAGES = 6;

    static Asset of(EventRow row) {
        String name = row.text("description");
        return new Asset(
                row.id("instrument_id"),
                row.text("symbol"),
                name.isEmpty() ? row.text("symbol") : name,
                row.text("instrument_kind"),
                row.id("price_decimals"),
                row.id("qty_decimals"),
                row.number("tick_size"),
                row.number("lot_size"),
                row.number("min_qty"),
                row.number("max_qty"));
    }

    /** Stands for a number that a refused order named. */
    static Asset unknown(int id) {
        return new Asset(id, null, null, null, 0, 0, 1, 1, 1, 1);
    }

    /** {@return a price as text; null where it is absent} */
    public String price(long units) {
        return units == ABSENT ? null : DecimalText.toString(units, priceDecimals);
    }

    /** {@return a quantity as text; null where it is absent} */
    public String quantity(long units) {
        return units == ABSENT ? null : DecimalText.toString(units, qtyDecimals);
    }

    String quantity(BigInteger units) {
        return new BigDecimal(units, qtyDecimals).toPlainString();
    }

    /** A sum of prices over their weight, with more decimals only where it needs them; null without weight. */
    String average(BigInteger sum, BigInteger weight) {
        if (weight.signum() == 0) {
            return null;
        }
        BigDecimal average = new BigDecimal(sum, priceDecimals)
                .divide(new BigDecimal(weight), priceDecimals + MORE_DECIMALS_OF_AVERAGES, RoundingMode.HALF_EVEN)
                .stripTrailingZeros();
        return average.setScale(Math.max(priceDecimals, average.scale())).toPlainString();
    }

    /** {@return a new object that names this asset} */
    public ObjectNode named() {
        return Sparse.object().put("assetID", id).put("ticker", ticker);
    }

    ObjectNode json() {
        return named().put("name", name)
                .put("kind", kind)
                .put("priceDecimals", priceDecimals)
                .put("qtyDecimals", qtyDecimals)
                .put("tickSize", price(tickSize))
                .put("lotSize", quantity(lotSize))
                .put("minQty", quantity(minQty))
                .put("maxQty", quantity(maxQty));
    }

    /** {@return what everybody may know of a trade} */
    public ObjectNode trade(EventRow trade) {
        return Sparse.at(trade)
                .put("tradeID", Sparse.id(trade.number("trade_id")))
                .put("price", price(trade.number("price")))
                .put("qty", quantity(trade.number("qty")))
                .put("aggressor", trade.text("aggressor"));
    }

    /** {@return the figures of a limit, block or collar that has refused an order in this asset} */
    public ObjectNode refusal(Refusal refusal) {
        return Sparse.object()
                .put("limit", Objects.toString(refusal.limitKind(), null))
                .put("scope", Objects.toString(refusal.scope(), null))
                .put("value", Limit.decimalText(refusal.limitValue()))
                .put("asked", Limit.decimalText(refusal.asked()))
                .put("collarPrice", price(refusal.collarPrice()));
    }

    public ObjectNode candle(Candle candle) {
        return Sparse.object()
                .put("time", EngineTime.text(candle.startNs()))
                .put("open", price(candle.open()))
                .put("high", price(candle.high()))
                .put("low", price(candle.low()))
                .put("close", price(candle.close()))
                .put("volume", quantity(candle.volume()))
                .put("trades", candle.trades())
                .put("seq", candle.seq());
    }
}
