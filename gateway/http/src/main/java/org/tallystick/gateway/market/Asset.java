package org.tallystick.gateway.market;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Objects;
import org.tallystick.archive.store.Candle;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.ExportColumn.Wide;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.gateway.http.ApiText;

/** An instrument. Sizes are in units of its decimals, and the clearing is null where its trades move no money. */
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
        long maxQty,
        Clearing clearing) {
    private static final int MORE_DECIMALS_OF_AVERAGES = 6;

    /** An instrument without clearing. */
    public Asset(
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
        this(id, ticker, name, kind, priceDecimals, qtyDecimals, tickSize, lotSize, minQty, maxQty, null);
    }

    Asset with(Clearing terms) {
        return new Asset(id, ticker, name, kind, priceDecimals, qtyDecimals, tickSize, lotSize, minQty, maxQty, terms);
    }

    public boolean isDerivative() {
        return clearing != null && clearing.terms().isDerivative();
    }

    /** {@return the currency of its values, fees and margin; null without clearing} */
    public Currency currency() {
        return clearing == null ? null : clearing.quote();
    }

    /** {@return the currency that its orders of one side need} */
    public Currency fundsOf(boolean isBuy) {
        return isBuy || isDerivative() ? clearing.quote() : clearing.base();
    }

    static Asset of(EventRow row) {
        String name = row.get(Text.DESCRIPTION);
        return new Asset(
                row.get(Id.INSTRUMENT_ID),
                row.get(Text.SYMBOL),
                name.isEmpty() ? row.get(Text.SYMBOL) : name,
                row.get(Text.INSTRUMENT_KIND),
                row.get(Id.PRICE_DECIMALS),
                row.get(Id.QTY_DECIMALS),
                row.get(Numeric.TICK_SIZE),
                row.get(Numeric.LOT_SIZE),
                row.get(Numeric.MIN_QTY),
                row.get(Numeric.MAX_QTY));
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
        return average(new BigDecimal(sum, priceDecimals), new BigDecimal(weight));
    }

    String average(BigDecimal sum, BigDecimal weight) {
        BigDecimal average = sum.divide(weight, priceDecimals + MORE_DECIMALS_OF_AVERAGES, RoundingMode.HALF_EVEN)
                .stripTrailingZeros();
        return average.setScale(Math.max(priceDecimals, average.scale())).toPlainString();
    }

    /** {@return a new object that names this asset} */
    public ObjectNode named() {
        return Sparse.object().put("assetID", id).put("ticker", ticker);
    }

    /** {@return its definition} */
    public ObjectNode json() {
        ObjectNode json = named().put("name", name)
                .put("kind", kind)
                .put("priceDecimals", priceDecimals)
                .put("qtyDecimals", qtyDecimals)
                .put("tickSize", price(tickSize))
                .put("lotSize", quantity(lotSize))
                .put("minQty", quantity(minQty))
                .put("maxQty", quantity(maxQty));
        return clearing == null ? json : json.set("clearing", clearing.json());
    }

    /** {@return what everybody may know of a trade} */
    public ObjectNode trade(EventRow trade) {
        return Sparse.at(trade)
                .put("tradeID", Sparse.id(trade.get(Numeric.TRADE_ID)))
                .put("price", price(trade.get(Numeric.PRICE)))
                .put("qty", quantity(trade.get(Numeric.QTY)))
                .put("aggressor", trade.find(Text.AGGRESSOR));
    }

    /** {@return the figures of a limit, block, collar or lack of money that has refused an order in this asset} */
    public ObjectNode refusal(Refusal refusal) {
        if (refusal.shortfall() != ABSENT) {
            Currency missing = fundsOf(refusal.assetId() == currency().id());
            return Sparse.object()
                    .put("shortfall", missing.amount(refusal.shortfall()))
                    .put("currency", missing.symbol());
        }
        return Sparse.object()
                .put("limit", Objects.toString(refusal.limitKind(), null))
                .put("scope", Objects.toString(refusal.scope(), null))
                .put("value", Limit.decimalText(refusal.limitValue()))
                .put("asked", Limit.decimalText(refusal.asked()))
                .put("collarPrice", price(refusal.collarPrice()));
    }

    /** {@return a mark of this derivative} */
    public ObjectNode mark(EventRow mark) {
        ObjectNode json =
                Sparse.at(mark).put("price", price(mark.get(Numeric.PRICE))).put("kind", mark.get(Text.KIND));
        long rate = mark.get(Numeric.RATE_PPB);
        return MarkKind.FUNDING.name().equals(mark.get(Text.KIND))
                ? json.put("rate", rate == ABSENT ? null : DecimalText.toShortString(rate, FieldKind.RATE_DECIMALS))
                        .put("fundingPerLot", currency().amount(mark.get(Wide.FUNDING_PER_LOT)))
                : json;
    }

    public ObjectNode candle(Candle candle) {
        return Sparse.object()
                .put("time", ApiText.time(candle.startNs()))
                .put("open", price(candle.open()))
                .put("high", price(candle.high()))
                .put("low", price(candle.low()))
                .put("close", price(candle.close()))
                .put("volume", quantity(candle.volume()))
                .put("trades", candle.trades())
                .put("seq", candle.seq());
    }
}
