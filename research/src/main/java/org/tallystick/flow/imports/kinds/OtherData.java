package org.tallystick.flow.imports.kinds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.SourceFile;
import org.tallystick.flow.imports.JsonLines;

/** Kinds of market data that people have, but that no importer reads. Each says what it is, and what is needed instead. */
public enum OtherData {
    DATABENTO_LEVELS(
            "price levels or quotes of Databento (mbp, bbo or tbbo); a flow needs the schema mbo",
            "bid_px_00",
            "ask_px_00"),
    CHINESE_BOOKS(
            "snapshots of a book's best levels; a flow needs the tables of orders and of trades",
            "申卖价1 AskPrice1 AskPx1 OfferPx1 AskPrice01",
            "申买价1 BidPrice1 BidPx1 BidPrice01"),
    OPTIONS(
            "an options chain" + Need.ORDERS,
            "strike_price strike",
            "expiration expiry mark_iv",
            "bid_price bid mark_iv"),
    KLINES("candles (Binance's klines)" + Need.ORDERS
            + "; beside those, give mark prices as --marks and index prices as --index"),
    CANDLES("candles" + Need.ORDERS, "open 开盘价 开盘", "high 最高价 最高", "low 最低价 最低"),
    QUOTES(
            "best bids and offers" + Need.ORDERS,
            "bid bid_price best_bid best_bid_price bid_px",
            "ask ask_price best_ask best_ask_price ask_px offer"),
    DEPTH_BY_DISTANCE(
            "Binance's bookDepth, sums of the book by distance from the price" + Need.ORDERS,
            "percentage",
            "depth",
            "notional"),
    FUNDING(
            "funding rates or mark prices" + Need.ORDERS + "; beside those, give this file as --funding",
            "funding_rate last_funding_rate mark_price",
            "timestamp time calc_time funding_time"),
    OPEN_INTEREST("open interest" + Need.ORDERS, "sum_open_interest", "create_time timestamp"),
    LIQUIDATIONS(
            "liquidations, by its name or content" + Need.ORDERS, "original_quantity", "accumulated_fill_quantity"),
    HFTBACKTEST(
            "events of hftbacktest, which no importer reads; import the recording that they were made of",
            "ev event",
            "exch_ts exch_timestamp"),
    DATABENTO_REFERENCE(
            "definitions, statistics, status or imbalances of Databento; a flow needs the schema mbo",
            "ts_event",
            "security_update_action stat_type trading_event total_imbalance_qty"),
    OTHER_LEVELS(
            "bids and asks in a layout that no importer reads; price levels need the columns of Tardis, with is_snapshot, or of Binance, with update_type"),
    TRADES(
            "trades only" + Need.ORDERS,
            "price 成交价格 成交价",
            "amount qty quantity size volume 成交数量 成交量",
            "time timestamp time_ns transact_time ts_event datetime created_time trade_id 时间"),
    LOBSTER_BOOK("the levels of LOBSTER's orderbook file: give it as --orderbook, and import the message file"),
    COINBASE_LEVELS("messages of Coinbase's channels level2, ticker or matches, which have no orders;"
            + " record the channel full or level3"),
    FIX("FIX messages, which no importer reads; write their orders as a flow");

    private static final int LOOK = 4096;

    /** Tardis's liquidations have the columns of its trades, so only the name of the file or of its folder tells. */
    private static final Pattern LIQUIDATIONS_PATH =
            Pattern.compile("(?i)/(?![^/]*trade)([^/]*[-_.])?liquidations([-_.][^/]*|(/\\d+){3}/[^/]+)$");

    private static final Pattern BOOK_SIDE = Pattern.compile("(?im)(^|[,;\\t])(bid|ask)s?([,;\\t]|$)");

    /** A table of trades has none of these, or it is a table of orders or levels with a column missing. */
    private static final List<String> OF_ORDERS = List.of(
            "order_id",
            "cl_ord_id",
            "update_type",
            "is_snapshot",
            "direction",
            "OrderQty",
            "OrdType",
            "ApplSeqNum",
            "BizIndex",
            "last_update_id");

    /** Files without a header, and logs, by what their beginning has. */
    private static final List<Map.Entry<Pattern, OtherData>> BY_TEXT = List.of(
            marked("8=FIXT?\\.\\d", FIX),
            marked("(?m)^\\d{13,16}(,[\\d.]+){5},\\d{13,16},", KLINES),
            marked("\\A\\d+(,[\\d.]+){4}(,1\\d{12}){2}\\r?\\n", QUOTES),
            marked("\\A1\\d{9,12}(,[\\d.]+){5,6}\\r?\\n", CANDLES),
            marked("\\A1\\d{9}[\\d.]*(,[\\d.]+){2}\\r?\\n", TRADES),
            marked("(?im)^\\d+(,[\\d.]+){3,5},(true|false)\\b", TRADES),
            marked("\\A(-?\\d+,\\d+,-?\\d+,\\d+,){0,250}-?\\d{3,},\\d+,-?\\d{3,},\\d+\\r?\\n", LOBSTER_BOOK),
            marked(
                    "\"(l2update|level2|level2_batch|l2_data|last_match|market_trades)\"|: ?\"ticker\"|\"snapshot\", ?\"product_id\"",
                    COINBASE_LEVELS),
            marked("\"(mark|index)PriceUpdate\"|\"fundingRate\":", FUNDING),
            marked("\"e\": ?\"forceOrder\"", LIQUIDATIONS),
            marked("\"e\": ?\"\\w*kline\"|\\A\\[\\[1\\d{12}(, ?\"?[\\d.]+\"?){5}", CANDLES),
            marked("\"e\": ?\"bookTicker\"|\"B\": ?\"[\\d.]+\", ?\"a\":|\"bidQty\":", QUOTES),
            marked("\"(e|event)\": ?\"(trade|aggTrade)\"", TRADES));

    private final String text;

    /** Each entry is a column that the table has, by its usual names. */
    private final List<String> columns;

    /** A constant of the enum cannot use one of its own. */
    private static final class Need {
        static final String ORDERS = "; a flow needs orders or price levels";
    }

    OtherData(String text, String... columns) {
        this.text = text;
        this.columns = List.of(columns);
    }

    private static Map.Entry<Pattern, OtherData> marked(String pattern, OtherData kind) {
        return Map.entry(Pattern.compile(pattern), kind);
    }

    /** The first bytes of a text. */
    public static String beginning(Path file) throws IOException {
        byte[] start = new byte[LOOK];
        try (SourceFile source = SourceFile.openText(file)) {
            return new String(start, 0, source.read(start, LOOK), StandardCharsets.UTF_8);
        }
    }

    /** What a text has; empty if it is none of these. */
    public static Optional<OtherData> of(Path file) throws IOException {
        String text = (beginning(file) + JsonLines.sample(file)).replace('\'', '"');
        for (Map.Entry<Pattern, OtherData> marked : BY_TEXT) {
            if (marked.getKey().matcher(text).find()) {
                return Optional.of(marked.getValue());
            }
        }
        if (text.contains("{")) {
            return Optional.empty();
        }
        List<String> known = Stream.of(values())
                .flatMap(kind -> kind.columns.stream())
                .flatMap(names -> Stream.of(names.split(" ")))
                .toList();
        List<String> header = CsvRows.headerOf(file, known);
        return Stream.of(values())
                .filter(kind -> !kind.columns.isEmpty())
                .filter(kind -> kind.columns.stream().allMatch(names -> has(header, List.of(names.split(" ")))))
                .filter(kind -> kind == DATABENTO_LEVELS || kind == HFTBACKTEST || !has(header, OF_ORDERS))
                // Databento's trades have an action too, and unlike its orders a depth.
                .filter(kind -> kind != TRADES || !has(header, List.of("action")) || has(header, List.of("depth")))
                .findFirst()
                .map(kind -> kind == TRADES ? withColumnsOfTrades(file, text) : kind);
    }

    private static OtherData withColumnsOfTrades(Path file, String text) {
        if (LIQUIDATIONS_PATH.matcher("/" + file.toString().replace('\\', '/')).find()) {
            return LIQUIDATIONS;
        }
        return BOOK_SIDE.matcher(text).find() ? OTHER_LEVELS : TRADES;
    }

    private static boolean has(List<String> header, List<String> names) {
        return header.stream().anyMatch(written -> names.stream().anyMatch(name -> CsvRows.isSameName(name, written)));
    }

    @Override
    public String toString() {
        return "has " + text;
    }
}
