package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;
import org.tallystick.flow.imports.internal.TableReader;
import org.tallystick.flow.imports.kinds.OtherData;

/** A table of trades that goes with price levels: Tardis's {@code trades}, or Binance's trades or aggregates. */
final class TradeTable extends TableReader implements VenueSource {
    private static final List<String> TARDIS = names("price amount timestamp side symbol id exchange local_timestamp");
    private static final List<String> TRADES = names("id price qty quote_qty time is_buyer_maker is_best_match symbol");
    private static final List<String> AGGREGATES = names(
            "agg_trade_id price quantity first_trade_id last_trade_id transact_time is_buyer_maker is_best_match symbol");

    /** Binance's spot files have no header. The group is there in one of aggregates. */
    private static final Pattern BARE = Pattern.compile("(?i)(?:[\\d.]+,){5}(\\d+,)?(?:true|false)");

    private static final long HASH_BASE = 1_000_000_007;

    private final String onlySymbol;
    private final ExchangeSuffix suffix;
    private final List<String> columns;
    private final int price;
    private final int time;
    private final int symbol;
    private final int exchange;
    private final int id;

    /** Names the instrument of a table without a column for it, or rejects the table. */
    @FunctionalInterface
    interface SymbolOfFile {
        String get() throws FlowFormatException;
    }

    /** Opens a table; {@code onlySymbol} is asked for the instrument if no column names it. */
    TradeTable(Path file, CryptoFormat format, SymbolOfFile onlySymbol, ExchangeSuffix suffix) throws IOException {
        super(file);
        this.suffix = suffix;
        Matcher bare = BARE.matcher(OtherData.beginning(file));
        boolean isBare = format == CryptoFormat.BINANCE && bare.lookingAt();
        boolean isAggregate = isBare
                ? bare.group(1) != null
                : CsvRows.formOf(file, List.of("price", "transact_time")).isPresent();
        columns = format == CryptoFormat.TARDIS ? TARDIS : isAggregate ? AGGREGATES : TRADES;
        // In each layout, the quantity follows the price and the side follows the time.
        price = columns.indexOf("price");
        time = columns.indexOf(format == CryptoFormat.TARDIS ? "side" : "is_buyer_maker") - 1;
        try {
            if (format.formOf(file).isPresent()) {
                throw rows.fault("has " + format + ", not trades");
            }
            if (OtherData.of(file).orElse(null) == OtherData.LIQUIDATIONS) {
                throw rows.fault("has liquidations, which are only a few of the trades");
            }
            if (isBare) {
                rows.withoutHeader(fields -> columns.subList(0, fields > time + 2 ? time + 3 : time + 2));
            } else {
                rows.readHeaderWith(
                        columns,
                        Stream.of(price, price + 1, time, time + 1)
                                .map(columns::get)
                                .toList());
            }
            symbol = isBare ? -1 : find("symbol");
            this.onlySymbol = symbol < 0 ? onlySymbol.get() : null;
        } catch (IOException e) {
            throw closing(e);
        }
        rows.expectThreeDecimals();
        exchange = find("exchange");
        id = find(isAggregate && format == CryptoFormat.BINANCE ? "agg_trade_id" : "id");
    }

    private static List<String> names(String words) {
        return List.of(words.split(" "));
    }

    private int find(String name) {
        return rows.has(columns.indexOf(name)) ? columns.indexOf(name) : -1;
    }

    @Override
    public boolean next(VenueRecord record) throws IOException {
        if (!passed.next(rows, price, price + 1)) {
            return false;
        }
        record.kind = Kind.TRADE;
        record.symbol =
                (symbol < 0 ? onlySymbol : rows.text(symbol)) + (exchange < 0 ? "" : suffix.of(rows.text(exchange)));
        record.timeNs = rows.time(time);
        if (record.timeNs < 0) {
            throw rows.unexpected(time, "a time");
        }
        record.tradeId = id < 0 ? VenueRecord.NO_NUMBER : tradeId();
        record.price = VenueTable.number(rows, price);
        record.qty = VenueTable.number(rows, price + 1);
        record.side = switch (rows.text(time + 1).strip().toLowerCase(Locale.ROOT)) {
            case "sell", "true", "1" -> Side.BUY;
            case "buy", "false", "0" -> Side.SELL;
            case "unknown", "" -> null;
            default ->
                throw rows.unexpected(time + 1, TARDIS.equals(columns) ? "buy, sell or unknown" : "true or false");
        };
        return true;
    }

    /** Programs fill a missing id with 0 or NaN. */
    private long tradeId() {
        long number = rows.wholeNumber(id);
        if (number >= 0 || rows.isEmpty(id) || "-1".equals(rows.text(id))) {
            return number > 0 ? number : VenueRecord.NO_NUMBER;
        }
        long hash = 0;
        for (int at = rows.start(id); at < rows.end(id); at++) {
            hash = hash * HASH_BASE + rows.buffer()[at];
        }
        return (hash | Long.MIN_VALUE) & ~(1L << 62);
    }

    @Override
    public void addPassedOver(ImportCounts counts) {
        passed.columns(rows, columns, List.of("base_qty"));
        passed.addTo(counts);
    }
}
