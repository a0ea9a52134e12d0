package org.tallystick.flow.imports.china;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.internal.FileFaults;

/**
 * The tables of tick-by-tick data of Shanghai and Shenzhen, with the names that their columns have in the interface
 * specifications of the exchanges (first) and with vendors.
 */
public enum TickTable {
    // INDEX, SYMBOL, TIME, TYPE, ORDER, BUYER, SELLER, SIDE, PRICE, QTY
    SHANGHAI_ORDERS(
            ChinaExchange.SHANGHAI,
            "orders",
            "BizIndex",
            "SecurityID",
            "OrderTime TransactTime",
            "OrdType OrderType",
            "OrderNo",
            "",
            "",
            "OrderBSFlag",
            "OrderPrice Price",
            "Balance"),
    SHANGHAI_TRADES(
            ChinaExchange.SHANGHAI,
            "trades",
            "BizIndex",
            "SecurityID",
            "TradeTime TradTime",
            "",
            "",
            "TradeBuyNo BuyNo",
            "TradeSellNo SellNo",
            "TradeBSFlag",
            "TradePrice TradPrice",
            "TradeQty TradVolume"),
    SHANGHAI_TICKS(
            ChinaExchange.SHANGHAI,
            "orders and trades",
            "BizIndex",
            "SecurityID",
            "TickTime",
            "Type",
            "",
            "BuyOrderNo",
            "SellOrderNo",
            "TickBSFlag",
            "Price",
            "Qty"),
    SHENZHEN_ORDERS(
            ChinaExchange.SHENZHEN,
            "orders",
            "ApplSeqNum",
            "SecurityID",
            "TransactTime",
            "OrdType OrderType",
            "",
            "",
            "",
            "Side",
            "Price",
            "OrderQty"),
    SHENZHEN_TRADES(
            ChinaExchange.SHENZHEN,
            "trades",
            "ApplSeqNum",
            "SecurityID",
            "TransactTime",
            "ExecType",
            "",
            "BidApplSeqNum",
            "OfferApplSeqNum",
            "",
            "LastPx TradePrice Price",
            "LastQty TradeQty Qty");

    public final ChinaExchange exchange;

    /** What its rows are, in the plural. */
    private final String rows;

    private final String[] names;

    TickTable(ChinaExchange exchange, String rows, String... names) {
        this.exchange = exchange;
        this.rows = rows;
        this.names = names;
    }

    public boolean hasOrders() {
        return this != SHANGHAI_TRADES && this != SHENZHEN_TRADES;
    }

    public boolean hasTrades() {
        return this != SHANGHAI_ORDERS && this != SHENZHEN_ORDERS;
    }

    /** Which table a file is, by its header; {@code expected} is whose it should be. */
    static TickTable of(Path file, ChinaExchange expected) throws IOException {
        List<String> header = header(file);
        Optional<TickTable> known = of(header);
        if (known.isPresent()) {
            return known.get();
        }
        TickTable nearest = Arrays.stream(values())
                .filter(table -> table.exchange == expected)
                .min(Comparator.comparingInt(table -> table.missing(header).size()))
                .orElseThrow();
        throw new FlowFormatException(
                file.toString(),
                FlowFormatException.HEADER_ROW,
                "columns of no known table; " + nearest + " would also have "
                        + String.join(", ", nearest.missing(header)));
    }

    private static Optional<TickTable> of(List<String> header) {
        return Arrays.stream(values())
                .filter(table -> table.missing(header).isEmpty())
                .findFirst();
    }

    /** Which table a file is; empty if it is none. */
    public static Optional<TickTable> of(Path file) throws IOException {
        return of(header(file));
    }

    /**
     * Names of the columns as a file spells them, in the order of {@link TickColumn}. One that the table never has gets a
     * name that is in no file. The last one is that of the day.
     */
    List<String> columns(Path file) throws IOException {
        List<String> header = header(file);
        String day = Stream.of("TradingDay", "TradeDate", "TradingDate", "TradeDay", "MDDate", "Date")
                .filter(name -> header.stream().anyMatch(written -> CsvRows.isSameName(name, written)))
                .findFirst()
                .orElse("TradingDay");
        Stream<String> columns = Arrays.stream(TickColumn.values()).map(column -> {
            String specified = names[column.ordinal()].split(" ")[0];
            String found = find(column, header);
            return found != null ? found : specified.isEmpty() ? "no " + column : specified;
        });
        return Stream.concat(columns, Stream.of(day)).toList();
    }

    /** How a file of this table is written, for people. */
    public String form(Path file) throws IOException {
        return new TickFile(file, this, null, null).form();
    }

    /** Reads a file of this table as that of any instrument and day, and returns the number of its rows. */
    public long check(Path file) throws IOException {
        return new TickFile(file, this, "SYMBOL", LocalDate.of(2000, 1, 1)).check();
    }

    /** What a table lacks. The instrument may be missing where a file has only one. */
    private List<String> missing(List<String> header) {
        return Arrays.stream(TickColumn.values())
                .filter(column -> column != TickColumn.SYMBOL && !names[column.ordinal()].isEmpty())
                .filter(column -> find(column, header) == null)
                .map(column -> names[column.ordinal()].replace(" ", " or "))
                .toList();
    }

    private String find(TickColumn column, List<String> header) {
        return Arrays.stream(names[column.ordinal()].split(" "))
                .flatMap(name -> header.stream().filter(written -> CsvRows.isSameName(name, written)))
                .findFirst()
                .orElse(null);
    }

    /** Names of the columns. */
    private static List<String> header(Path file) throws IOException {
        FileFaults.checkNoPipe(file, "is not a regular file, which can be read twice");
        List<String> known = Arrays.stream(values())
                .flatMap(table -> Arrays.stream(table.names))
                .flatMap(names -> Arrays.stream(names.split(" ")))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return CsvRows.headerOf(file, known);
    }

    @Override
    public String toString() {
        return "a table of " + exchange + "'s " + rows;
    }
}
