package org.tallystick.gateway.market;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.archive.store.Candle;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.ExportColumn.Wide;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiText;

/**
 * An instrument. Sizes are in units of its decimals. Its terms follow amendments, so that orders and trades show the same ticker,
 * whether they come from memory or from the store.
 */
public final class Asset {

    private static final Pattern ID = Pattern.compile("(?:instrument:)?([1-9]\\d{0,8})");

    private final int id;
    private final String kind;
    private final int priceDecimals;
    private final int qtyDecimals;
    private volatile Terms terms;
    private volatile long amendedSeq;

    /** Null while it is listed. */
    private volatile List<EventRow> past;

    /** What can be amended. The clearing is null where its trades move no money. */
    public record Terms(
            String ticker, String name, long tickSize, long lotSize, long minQty, long maxQty, Clearing clearing) {
        /** From a definition or an amendment. */
        static Terms of(EventRow row, Clearing clearing) {
            String name = row.get(Text.DESCRIPTION);
            return new Terms(
                    row.get(Text.SYMBOL),
                    name.isEmpty() ? row.get(Text.SYMBOL) : name,
                    row.get(Numeric.TICK_SIZE),
                    row.get(Numeric.LOT_SIZE),
                    row.get(Numeric.MIN_QTY),
                    row.get(Numeric.MAX_QTY),
                    clearing);
        }
    }

    public Asset(int id, String kind, int priceDecimals, int qtyDecimals, Terms terms) {
        this.id = id;
        this.kind = kind;
        this.priceDecimals = priceDecimals;
        this.qtyDecimals = qtyDecimals;
        this.terms = terms;
    }

    /** {@return the id in {@code 7} or {@code instrument:7}; 0 for any other text} */
    public static int idIn(String text) {
        Matcher number = ID.matcher(text);
        return number.matches() ? Integer.parseInt(number.group(1)) : 0;
    }

    public int id() {
        return id;
    }

    public int priceDecimals() {
        return priceDecimals;
    }

    public int qtyDecimals() {
        return qtyDecimals;
    }

    public String ticker() {
        return terms.ticker;
    }

    public String name() {
        return terms.name;
    }

    public long tickSize() {
        return terms.tickSize;
    }

    public long lotSize() {
        return terms.lotSize;
    }

    public long minQty() {
        return terms.minQty;
    }

    public long maxQty() {
        return terms.maxQty;
    }

    public Clearing clearing() {
        return terms.clearing;
    }

    void amend(EventRow row, Clearing clearing) {
        terms = Terms.of(row, clearing);
        amendedSeq = row.table() == ExportTable.AMENDMENTS ? row.seq() : 0;
    }

    /** {@return the event of its last amendment or rename, or 0} */
    public long amendedSeq() {
        return amendedSeq;
    }

    /** Takes its definition, its terms of clearing and last amendment if it has any, and its delisting, in that order. */
    void delist(List<EventRow> rows, IntFunction<Currency> currencies) {
        EventRow last = rows.get(rows.size() - 2);
        EventRow cleared = rows.get(1);
        amend(
                last.table() == ExportTable.AMENDMENTS ? last : rows.get(0),
                cleared.table() == ExportTable.CLEARING_TERMS ? Clearing.past(cleared, last, currencies) : null);
        past = rows;
    }

    /** {@return an instrument that has the rows of {@link #delist}} */
    public static Asset delisted(List<EventRow> rows, IntFunction<Currency> currencies) {
        Asset asset = of(rows.get(0));
        asset.delist(rows, currencies);
        return asset;
    }

    List<EventRow> past() {
        return past;
    }

    /** {@return its last event; null while it is listed} */
    public EventRow delisting() {
        return past == null ? null : past.get(past.size() - 1);
    }

    public boolean isDelisted() {
        return past != null;
    }

    public boolean isDerivative() {
        return clearing() != null && clearing().terms().isDerivative();
    }

    /** {@return the currency of its values, fees and margin; null without clearing} */
    public Currency currency() {
        return clearing() == null ? null : clearing().quote();
    }

    /** {@return the currency that its orders of one side need} */
    public Currency fundsOf(boolean isBuy) {
        return isBuy || isDerivative() ? clearing().quote() : clearing().base();
    }

    static Asset of(EventRow row) {
        return new Asset(
                row.get(Id.INSTRUMENT_ID),
                row.get(Text.INSTRUMENT_KIND),
                row.get(Id.PRICE_DECIMALS),
                row.get(Id.QTY_DECIMALS),
                Terms.of(row, null));
    }

    /** Stands for a number that a refused order named. */
    public static Asset unknown(int id) {
        return new Asset(id, null, 0, 0, new Terms(null, null, 1, 1, 1, 1, null));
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
        return ApiText.average(sum, weight, priceDecimals);
    }

    /** {@return a new object that names this asset} */
    public ObjectNode named() {
        return Sparse.object().put("assetID", id).put("ticker", ticker());
    }

    /** Begins the description of an order in this instrument after an event. */
    OrderJson orderAt(EventRow event) {
        OrderJson order = new OrderJson();
        order.instrument(id, ticker(), priceDecimals, qtyDecimals);
        order.seq = event.seq();
        order.timeNs = event.timeNs();
        return order;
    }

    /** {@return its definition} */
    public ObjectNode json() {
        Terms now = terms;
        ObjectNode json = named().put("name", now.name)
                .put("kind", kind)
                .put("priceDecimals", priceDecimals)
                .put("qtyDecimals", qtyDecimals)
                .put("tickSize", price(now.tickSize))
                .put("lotSize", quantity(now.lotSize))
                .put("minQty", quantity(now.minQty))
                .put("maxQty", quantity(now.maxQty));
        if (isDelisted()) {
            json.put("phase", "CLOSED").put("delisted", true).setAll(Sparse.at(delisting()));
        }
        return now.clearing == null ? json : json.set("clearing", now.clearing.json());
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
        long dueNs = mark.get(Numeric.SCHEDULED_TIME_NS);
        return MarkKind.FUNDING.name().equals(mark.get(Text.KIND))
                ? json.put("rate", rate == ABSENT ? null : DecimalText.toShortString(rate, FieldKind.RATE_DECIMALS))
                        .put("fundingPerLot", fundingPerLot(mark))
                        .put("scheduledTime", dueNs == ABSENT ? null : ApiText.time(dueNs))
                : json;
    }

    /** With more decimals than the currency only where it needs them. */
    private String fundingPerLot(EventRow mark) {
        long billionths = mark.get(Numeric.FUNDING_FRACTION);
        int decimals = currency().decimals();
        BigDecimal exact = new BigDecimal(mark.get(Wide.FUNDING_PER_LOT), decimals)
                .add(BigDecimal.valueOf(billionths == ABSENT ? 0 : billionths, decimals + FieldKind.RATE_DECIMALS))
                .stripTrailingZeros();
        return exact.setScale(Math.max(decimals, exact.scale())).toPlainString();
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

    /** The error of a request that needs it listed. */
    ApiException gone(String field) {
        return new ApiException(
                404,
                RejectReason.UNKNOWN_INSTRUMENT.name(),
                ticker() + " was delisted. Its history stays readable as instrument:" + id,
                field);
    }
}
