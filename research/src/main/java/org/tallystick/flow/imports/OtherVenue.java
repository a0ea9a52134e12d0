package org.tallystick.flow.imports;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sources of JSON logs that no importer reads, each by what only its messages have. */
enum OtherVenue {
    TARDIS("Tardis's replay or stream", "'type':'(book_change|book_snapshot)'|'exchange':.{0,300}'localTimestamp':"),
    BYBIT("Bybit", "'topic':'(orderbook|orderBook\\w+|publicTrade|tickers|kline)\\.|'retCode':"),
    BITGET("Bitget", "'instType':'(\\w+-FUTURES|mc|sp)'|'arg':\\{'instType':'SPOT','channel'"),
    OKX("OKX", "'instId':|'code':'0','msg':"),
    DERIBIT("Deribit", "'instrument_name':.{0,400}'change_id'|'jsonrpc':.{0,400}('instrument_name'|'(book|trades)\\.)"),
    BITMEX("BitMEX", "'table':'(orderBook\\w+|trade|quote|instrument)'"),
    HYPERLIQUID("Hyperliquid", "'l2Book'|'coin':.{0,100}'px':"),
    KRAKEN(
            "Kraken",
            "'channel':'(book|level3|trade|ticker)','type':|'(book-\\d+|trade|spread)','\\w+/\\w+'|'systemStatus'"
                    + "|\\{'as':\\[\\[|'feed':'(book|trade|ticker)|'error':\\[],'result'"),
    HUOBI("Huobi (HTX)", "'ch':'market\\."),
    KUCOIN("KuCoin", "'topic':'/(market|spotMarket|contractMarket)/"),
    GATE("Gate", "'channel':'(spot|futures)\\."),
    BITFINEX("Bitfinex", "'chanId':"),
    BITSTAMP("Bitstamp's channels of price levels", "'channel':'(diff_|detail_)?order_book_");

    private final String text;
    private final Pattern marks;

    OtherVenue(String text, String marks) {
        this.text = text;
        this.marks = Pattern.compile(marks);
    }

    /** The source of some messages, in either kind of quotes. */
    static Optional<OtherVenue> of(String messages) {
        String compact = messages.replace('"', '\'').replaceAll("\\s", "");
        return Stream.of(values())
                .filter(venue -> venue.marks.matcher(compact).find())
                .findFirst();
    }

    @Override
    public String toString() {
        return "has messages of " + text + ", which no importer reads; --format tardis reads such price levels"
                + " as Tardis's CSV file incremental_book_L2";
    }
}
