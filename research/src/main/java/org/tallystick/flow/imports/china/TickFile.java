package org.tallystick.flow.imports.china;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.china.RecordedTick.Kind;
import org.tallystick.flow.imports.internal.PassedOver;

/** Reads one table of tick-by-tick data of Shanghai or Shenzhen. */
final class TickFile extends TickSource {
    static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    private static final int SYMBOL_LENGTH = 6;
    private static final int FIRST_LETTER_CODE = '0';
    private static final int DATE_LENGTH = 8;
    private static final int DAY_COLUMN = TickColumn.values().length;
    private static final Pattern DAY =
            Pattern.compile("(20\\d\\d)[-/.]?(\\d\\d|\\d(?=\\D))[-/.]?(\\d\\d|(?<=\\D)\\d)([ T]00:00:00)?");
    private static final String TIME_EXPECTED = "a time like 09:30:00.010, 93000010 or 20230207093000010";

    private static final int[] CONTENT = Stream.of(
                    TickColumn.QTY,
                    TickColumn.PRICE,
                    TickColumn.TYPE,
                    TickColumn.SIDE,
                    TickColumn.ORDER,
                    TickColumn.BUYER,
                    TickColumn.SELLER)
            .mapToInt(TickColumn::ordinal)
            .toArray();
    private static final Set<String> UNUSED =
            PassedOver.names("Channel ChannelNo OrderChannel TradeChannel TradeChan OrderIndex TradeIndex DataStatus"
                    + " TradeMoney TradeAmount MDStreamID SecurityIDSource SendingTime LocalTime SeqNo");

    private final TickTable table;
    private final String onlySymbol;
    private final LocalDate date;

    /**
     * Opens a table in front of its first row.
     *
     * @param onlySymbol the instrument of a table that has no column for it, or null
     * @param date the day of times without a date, or null if they have one
     */
    TickFile(Path file, TickTable table, String onlySymbol, LocalDate date) throws IOException {
        super(file, table.columns(file), List.of(), UNUSED, CONTENT);
        this.table = table;
        this.onlySymbol = onlySymbol;
        this.date = date;
    }

    /** The instrument of the row. Programs that take symbols for numbers drop their zeros, and write 1.0 for 000001. */
    @Override
    String symbol() throws FlowFormatException {
        int column = TickColumn.SYMBOL.ordinal();
        if (rows.isEmpty(column) && onlySymbol != null) {
            return onlySymbol;
        }
        String symbol = withZeros(rows.text(column));
        if (!Importer.isRecordedSymbol(symbol)) {
            throw rows.unexpected(column, Importer.SYMBOL_EXPECTED + "; --symbol can name that of the whole file");
        }
        return symbol;
    }

    static String withZeros(String symbol) {
        String number = symbol.endsWith(".0") ? symbol.substring(0, symbol.length() - 2) : symbol;
        boolean isNumber =
                !number.isEmpty() && number.chars().allMatch(character -> character >= '0' && character <= '9');
        return isNumber ? "0".repeat(Math.max(0, SYMBOL_LENGTH - number.length())) + number : symbol;
    }

    /** Type of the row as the exchange calls it; a table of Shanghai's trades has no other rows. */
    @Override
    char type() throws FlowFormatException {
        return table == TickTable.SHANGHAI_TRADES ? 'T' : letter(TickColumn.TYPE, typesOf(table));
    }

    private static String typesOf(TickTable table) {
        return switch (table) {
            case SHANGHAI_ORDERS -> "AD";
            case SHANGHAI_TRADES -> "T";
            case SHANGHAI_TICKS -> "ADTS";
            case SHENZHEN_ORDERS -> "12U";
            case SHENZHEN_TRADES -> "F4";
        };
    }

    @Override
    RecordedTick tick() throws FlowFormatException {
        char type = type();
        RecordedTick tick = switch (type) {
            case 'T', 'F' -> trade(type);
            case 'D', '4' -> cancel(type);
            case 'S' -> phase();
            default -> order(type);
        };
        tick.index = wholeNumber(TickColumn.INDEX);
        tick.timeNs = time();
        return tick;
    }

    private RecordedTick order(char type) throws FlowFormatException {
        RecordedTick order = new RecordedTick(Kind.ORDER, type);
        setOrder(order);
        order.price = switch (type) {
            case '1' -> RecordedTick.ANY_PRICE;
            case 'U' -> RecordedTick.OWN_BEST_PRICE;
            default -> price();
        };
        order.qty = qty();
        return order;
    }

    private void setOrder(RecordedTick tick) throws FlowFormatException {
        boolean isShanghai = table.exchange == ChinaExchange.SHANGHAI;
        char side = letter(TickColumn.SIDE, isShanghai ? "BS" : "12");
        Side of = side == 'B' || side == '1' ? Side.BUY : Side.SELL;
        TickColumn id = switch (table) {
            case SHANGHAI_ORDERS -> TickColumn.ORDER;
            case SHANGHAI_TICKS -> of == Side.BUY ? TickColumn.BUYER : TickColumn.SELLER;
            default -> TickColumn.INDEX;
        };
        tick.setOrder(of, wholeNumber(id));
    }

    private RecordedTick cancel(char type) throws FlowFormatException {
        RecordedTick cancel = new RecordedTick(Kind.CANCEL, type);
        if (table == TickTable.SHENZHEN_TRADES) {
            long buyId = wholeNumber(TickColumn.BUYER);
            cancel.setOrder(buyId > 0 ? Side.BUY : Side.SELL, buyId > 0 ? buyId : wholeNumber(TickColumn.SELLER));
        } else {
            setOrder(cancel);
        }
        cancel.qty = qty();
        return cancel;
    }

    private RecordedTick trade(char type) throws FlowFormatException {
        RecordedTick trade = new RecordedTick(Kind.TRADE, type);
        trade.buyId = wholeNumber(TickColumn.BUYER);
        trade.sellId = wholeNumber(TickColumn.SELLER);
        trade.price = price();
        trade.qty = qty();
        if (table.exchange == ChinaExchange.SHANGHAI) {
            char side = letter(TickColumn.SIDE, "BSN");
            trade.side = side == 'B' ? Side.BUY : side == 'S' ? Side.SELL : null;
        }
        return trade;
    }

    private RecordedTick phase() throws FlowFormatException {
        String word = rows.text(TickColumn.SIDE.ordinal()).strip().toUpperCase(Locale.ROOT);
        if (!word.matches("[A-Z]*")) {
            throw rows.unexpected(TickColumn.SIDE.ordinal(), "a phase such as OCALL, TRADE, SUSP, CCALL or CLOSE");
        }
        RecordedTick phase = new RecordedTick(Kind.PHASE, 'S');
        phase.phase = switch (word) {
            case "OCALL" -> TradingPhase.OPENING_AUCTION;
            case "TRADE" -> TradingPhase.CONTINUOUS;
            case "SUSP" -> TradingPhase.HALTED;
            case "CCALL" -> TradingPhase.CLOSING_AUCTION;
            case "CLOSE", "ENDTR" -> TradingPhase.CLOSED;
            default -> null;
        };
        return phase;
    }

    /** A letter or digit, which some vendors write as the number of its character: 70 for F. */
    private char letter(TickColumn column, String letters) throws FlowFormatException {
        int at = column.ordinal();
        long number = rows.wholeNumber(at);
        String text = number < 0 ? rows.text(at).strip() : String.valueOf(number);
        long code = text.length() == 2 ? number : -1;
        char letter = code >= FIRST_LETTER_CODE
                ? (char) code
                : text.length() == 1 ? Character.toUpperCase(text.charAt(0)) : 0;
        if (letters.indexOf(letter) < 0 || letter == 0) {
            throw rows.unexpected(at, "one of " + String.join(", ", letters.split("")));
        }
        return letter;
    }

    private long wholeNumber(TickColumn column) throws FlowFormatException {
        return number(rows, column.ordinal(), 0, "a whole number");
    }

    private long qty() throws FlowFormatException {
        return number(rows, TickColumn.QTY.ordinal(), 0, "a whole number of shares");
    }

    private long price() throws FlowFormatException {
        return price(rows, TickColumn.PRICE.ordinal());
    }

    static long price(CsvRows rows, int column) throws FlowFormatException {
        return number(rows, column, RecordedTick.PRICE_DECIMALS, "a price with at most 4 decimals");
    }

    /** The day in a column of its own. */
    static LocalDate day(CsvRows rows, int column) throws FlowFormatException {
        long number = rows.wholeNumber(column);
        Matcher day = DAY.matcher(number < 0 ? rows.text(column).strip() : String.valueOf(number));
        try {
            if (day.matches()) {
                return LocalDate.of(
                        Integer.parseInt(day.group(1)), Integer.parseInt(day.group(2)), Integer.parseInt(day.group(3)));
            }
        } catch (DateTimeException e) {
            // The fault below has the text.
        }
        throw rows.unexpected(column, "a day like 20230207 or 2023-02-07");
    }

    private static long number(CsvRows rows, int column, int decimals, String expected) throws FlowFormatException {
        long number = rows.decimal(column, decimals);
        if (!DecimalText.isNumber(number) || number < 0) {
            throw rows.unexpected(column, expected);
        }
        return number;
    }

    private long time() throws FlowFormatException {
        String text = rows.text(TickColumn.TIME.ordinal()).strip();
        int colon = text.indexOf(':');
        // The clock begins two digits in front of the first colon, or with the last nine digits.
        int clock = colon >= 0 ? Math.max(0, colon - 2) : text.length() > 2 * DATE_LENGTH ? DATE_LENGTH : 0;
        try {
            LocalDate day = clock < DATE_LENGTH
                    ? rows.isEmpty(DAY_COLUMN) ? date : day(rows, DAY_COLUMN)
                    : LocalDate.parse(text.substring(0, clock).replaceAll("\\D", ""), DateTimeFormatter.BASIC_ISO_DATE);
            if (day == null) {
                throw rows.unexpected(
                        TickColumn.TIME.ordinal(),
                        text.indexOf('E') > 0 ? TIME_EXPECTED : "a time with its date; --date can give the day");
            }
            String time = text.substring(clock);
            return Importer.midnightNs(day, ZONE) + (colon >= 0 ? LocalTime.parse(time) : digits(time)).toNanoOfDay();
        } catch (DateTimeException | IllegalArgumentException e) {
            throw rows.unexpected(TickColumn.TIME.ordinal(), TIME_EXPECTED);
        }
    }

    /**
     * A clock without colons: in milliseconds (93000010, 143000010) or, as in Shanghai's own files, in hundredths
     * of a second (9300001, 14300001). Nobody trades before 3 o'clock, so the first digit of eight tells them apart.
     */
    static LocalTime digits(String text) {
        long number = Long.parseLong(text);
        boolean isHundredths = text.length() == 7 || text.length() == 8 && text.charAt(0) < '3';
        long ms = isHundredths ? number * 10 : number;
        if (text.length() < 7 || text.length() > 9 || number < 0) {
            throw new IllegalArgumentException(text);
        }
        return LocalTime.of(
                (int) (ms / 10_000_000),
                (int) (ms / 100_000 % 100),
                (int) (ms / 1000 % 100),
                (int) (ms % 1000) * 1_000_000);
    }
}
