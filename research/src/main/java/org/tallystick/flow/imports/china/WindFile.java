package org.tallystick.flow.imports.china;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.china.RecordedTick.Kind;
import org.tallystick.flow.imports.internal.PassedOver;

/** Reads a table of orders or of trades in the layout of the vendor Wind, which is the same for both exchanges. */
public final class WindFile extends TickSource {
    // Wind's code, day, time, number, type, side, price, quantity; in trades also the seller and the buyer.
    private static final List<String> ORDERS = List.of("万得代码", "自然日", "时间", "交易所委托号", "委托类型", "委托代码", "委托价格", "委托数量");
    private static final List<String> TRADES =
            List.of("万得代码", "自然日", "时间", "成交编号", "成交代码", "BS标志", "成交价格", "成交数量", "叫卖序号", "叫买序号");

    private static final int CODE = 0;
    private static final int DAY = 1;
    private static final int TIME = 2;
    private static final int NUMBER = 3;
    private static final int TYPE = 4;
    private static final int SIDE = 5;
    private static final int PRICE = 6;
    private static final int QTY = 7;
    private static final int SELLER = 8;
    private static final int BUYER = 9;
    private static final int CLOCK_IN_SECONDS = 6;
    private static final LocalTime CONTINUOUS = LocalTime.of(9, 30);
    private static final LocalTime CLOSE = LocalTime.of(15, 0);

    private static final int[] OF_ORDER = {QTY, PRICE, NUMBER, TYPE, SIDE};
    private static final int[] OF_TRADE = {QTY, PRICE, SELLER, BUYER, TYPE, SIDE};
    // The exchange's code, Wind's number of an order, and a side that trades leave blank.
    private static final Set<String> UNUSED = PassedOver.names("交易所代码 委托编号 委托代码");

    private final boolean isTrades;
    private final ChinaExchange exchange;

    WindFile(Path file, boolean isTrades, ChinaExchange exchange) throws IOException {
        super(file, isTrades ? TRADES : ORDERS, isTrades ? TRADES : ORDERS, UNUSED, isTrades ? OF_TRADE : OF_ORDER);
        this.isTrades = isTrades;
        this.exchange = exchange;
    }

    /**
     * A table of Wind.
     *
     * @param exchange that of its first row; null if it has none
     */
    public record Table(boolean isTrades, ChinaExchange exchange) {
        /** Reads a file of this table, and returns the number of its rows. */
        public long check(Path file) throws IOException {
            return new WindFile(file, isTrades, exchange).check();
        }

        /** How a file of this table is written, for people. */
        public String form(Path file) throws IOException {
            return new WindFile(file, isTrades, exchange).form();
        }

        @Override
        public String toString() {
            return "Wind's table of " + (exchange == null ? "" : exchange + "'s ") + (isTrades ? "trades" : "orders");
        }
    }

    /** Which table a file is; empty if it is none of Wind's. */
    public static Optional<Table> of(Path file) throws IOException {
        List<String> header = CsvRows.headerOf(file, ORDERS);
        boolean isTrades = header.contains(TRADES.get(BUYER));
        if (!isTrades && !header.contains(ORDERS.get(PRICE))) {
            return Optional.empty();
        }
        try (WindFile source = new WindFile(file, isTrades, null)) {
            return Optional.of(new Table(isTrades, source.next() ? exchangeOf(source.rows.text(CODE)) : null));
        }
    }

    private static ChinaExchange exchangeOf(String code) {
        String capitals = code.strip().toUpperCase(Locale.ROOT);
        return capitals.endsWith(".SH")
                ? ChinaExchange.SHANGHAI
                : capitals.endsWith(".SZ") ? ChinaExchange.SHENZHEN : null;
    }

    /** The exchange's own symbol: 000001 for 000001.SZ. */
    static String withoutExchange(String code) {
        return TickFile.withZeros(exchangeOf(code) == null ? code : code.substring(0, code.lastIndexOf('.')));
    }

    @Override
    String symbol() throws FlowFormatException {
        String code = rows.text(CODE);
        if (exchangeOf(code) == null || !Importer.isRecordedSymbol(withoutExchange(code))) {
            throw rows.unexpected(CODE, "a code like 000001.SZ or 600000.SH");
        }
        return exchangeOf(code) == exchange ? withoutExchange(code) : null;
    }

    /** The exchange's letter for the row. Shanghai's trades have a zero byte in place of one. */
    @Override
    char type() throws FlowFormatException {
        boolean isShanghai = exchangeOf(rows.text(CODE)) == ChinaExchange.SHANGHAI;
        String type = letter(TYPE);
        if (isTrades) {
            return isShanghai ? 'T' : "C".equals(type) || "4".equals(type) ? '4' : 'F';
        }
        String known = isShanghai ? "ADS" : "012U";
        if (type.length() != 1 || !known.contains(type)) {
            throw rows.unexpected(TYPE, "one of " + String.join(", ", known.split("")));
        }
        return "0".equals(type) ? '2' : type.charAt(0);
    }

    private String letter(int column) {
        long digit = rows.wholeNumber(column);
        return digit < 0 ? rows.text(column).trim().toUpperCase(Locale.ROOT) : String.valueOf(digit);
    }

    @Override
    RecordedTick tick() throws FlowFormatException {
        char type = type();
        LocalTime clock = clock();
        RecordedTick tick = switch (type) {
            case 'S' -> new RecordedTick(Kind.PHASE, type);
            case 'T', 'F' -> trade(type, clock);
            case '4' -> cancel();
            default -> order(type);
        };
        tick.index = type == 'S' ? 0 : number(NUMBER);
        tick.qty = type == 'S' ? 0 : number(QTY);
        tick.timeNs = Importer.midnightNs(TickFile.day(rows, DAY), TickFile.ZONE) + clock.toNanoOfDay();
        return tick;
    }

    private RecordedTick order(char type) throws FlowFormatException {
        RecordedTick order = new RecordedTick(type == 'D' ? Kind.CANCEL : Kind.ORDER, type);
        Side side = side();
        if (side == null) {
            throw rows.unexpected(SIDE, "one of B, S");
        }
        order.setOrder(side, number(NUMBER));
        order.price = switch (type) {
            case '1', 'D' -> RecordedTick.ANY_PRICE;
            case 'U' -> RecordedTick.OWN_BEST_PRICE;
            default -> TickFile.price(rows, PRICE);
        };
        return order;
    }

    private RecordedTick cancel() throws FlowFormatException {
        RecordedTick cancel = new RecordedTick(Kind.CANCEL, '4');
        long buyId = number(BUYER);
        cancel.setOrder(buyId > 0 ? Side.BUY : Side.SELL, buyId > 0 ? buyId : number(SELLER));
        return cancel;
    }

    /** The flag does not always mark the trades of Shanghai's auctions, but their time does. */
    private RecordedTick trade(char type, LocalTime clock) throws FlowFormatException {
        RecordedTick trade = new RecordedTick(Kind.TRADE, type);
        trade.buyId = number(BUYER);
        trade.sellId = number(SELLER);
        trade.price = TickFile.price(rows, PRICE);
        if (type == 'T' && !clock.isBefore(CONTINUOUS) && clock.isBefore(CLOSE)) {
            trade.side = side();
        }
        return trade;
    }

    private Side side() {
        String side = letter(SIDE);
        return "B".equals(side) ? Side.BUY : "S".equals(side) ? Side.SELL : null;
    }

    /** Some days have no milliseconds. */
    private LocalTime clock() throws FlowFormatException {
        String digits = String.valueOf(rows.wholeNumber(TIME));
        try {
            return TickFile.digits(digits.length() <= CLOCK_IN_SECONDS ? digits + "000" : digits);
        } catch (DateTimeException | IllegalArgumentException e) {
            // The fault below has the text.
        }
        throw rows.unexpected(TIME, "a time like 93000010");
    }

    private long number(int column) throws FlowFormatException {
        long number = rows.wholeNumber(column);
        if (number < 0) {
            throw rows.unexpected(column, "a whole number");
        }
        return number;
    }
}
