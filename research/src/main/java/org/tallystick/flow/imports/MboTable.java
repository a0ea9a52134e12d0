package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.tallystick.codecs.DecimalText;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.MboImporter.PriceFormat;
import org.tallystick.flow.imports.internal.PassedOver;
import org.tallystick.flow.imports.internal.TableReader;

/** Market by order as a CSV table. Columns are found by name; others are passed over. */
final class MboTable extends TableReader implements MboSource {
    private static final List<String> COLUMNS = List.of(
            "ts_event",
            "ts_recv",
            "publisher_id",
            "instrument_id",
            "action",
            "side",
            "price",
            "size",
            "order_id",
            "flags",
            "symbol");

    static final List<String> REQUIRED = List.of("action", "side", "price", "size", "order_id");

    private static final int TS_EVENT = 0;
    private static final int TS_RECV = 1;
    private static final int PUBLISHER_ID = 2;
    private static final int INSTRUMENT_ID = 3;
    private static final int ACTION = 4;
    private static final int SIDE = 5;
    private static final int PRICE = 6;
    private static final int SIZE = 7;
    private static final int ORDER_ID = 8;
    private static final int FLAGS = 9;
    private static final int SYMBOL = 10;
    private static final Map<String, Character> ACTIONS =
            Map.of("ADD", 'A', "CANCEL", 'C', "MODIFY", 'M', "TRADE", 'T', "FILL", 'F', "CLEAR", 'R', "NONE", 'N');
    private static final Map<String, Character> SIDES =
            Map.of("ASK", 'A', "SELL", 'A', "BID", 'B', "BUY", 'B', "NONE", 'N');
    /** The finest price step of any market, in units of 10^-9. */
    private static final int FINEST_TICK = 100;

    private static final int MAX_FLAGS = (1 << Byte.SIZE) - 1;

    private static final Set<String> UNUSED = PassedOver.names("rtype channel_id ts_in_delta sequence ts_out length");
    private static final int[] CONTENT = {ORDER_ID, PRICE, SIZE, ACTION};

    private PriceFormat format;

    MboTable(Path file, PriceFormat format) throws IOException {
        super(file);
        this.format = format;
        readHeader(COLUMNS, REQUIRED);
        passed.columns(rows, COLUMNS, UNUSED);
    }

    @Override
    public boolean next(MboRecord record) throws IOException {
        if (!passed.next(rows, CONTENT)) {
            return false;
        }
        record.type = letter(ACTION, "ACMTFRN", ACTIONS, "an action: A, C, M, T, F, R or N");
        record.flags = rows.isEmpty(FLAGS) ? 0 : (int) number(FLAGS, MAX_FLAGS);
        if (!record.setTime(rows.time(TS_EVENT), rows.time(TS_RECV))) {
            throw rows.unexpected(TS_EVENT, "a time, here or in the column of the time received");
        }
        record.symbol = rows.text(rows.isEmpty(SYMBOL) ? INSTRUMENT_ID : SYMBOL);
        record.instrumentId = rows.isEmpty(INSTRUMENT_ID) ? 0 : rows.wholeNumber(INSTRUMENT_ID);
        record.publisher = rows.text(PUBLISHER_ID);
        boolean needsSide = "TRN".indexOf(record.type) < 0;
        record.side = needsSide || !rows.isEmpty(SIDE) ? letter(SIDE, "ABN", SIDES, "a side: A, B or N") : 'N';
        record.size = rows.isEmpty(SIZE) ? 0 : number(SIZE, MboRecord.NO_SIZE);
        record.orderId = orderId();
        // Tables have all kinds of text where a price means nothing.
        boolean hasPrice = "AMF".indexOf(record.type) >= 0 || record.is(MboRecord.PRICE_LEVEL);
        record.price = hasPrice ? price() : MboRecord.NO_PRICE;
        return true;
    }

    /** The letter of a field, which may also have the word that it stands for. */
    private char letter(int column, String letters, Map<String, Character> words, String expected)
            throws FlowFormatException {
        int start = rows.start(column);
        boolean isOne = rows.end(column) - start == 1;
        char letter = isOne ? (char) rows.buffer()[start] : 0;
        if (isOne && letters.indexOf(letter) >= 0) {
            return letter;
        }
        String word = rows.text(column).toUpperCase(Locale.ROOT);
        char meant = isOne ? word.charAt(0) : words.getOrDefault(word, '?');
        if (letters.indexOf(meant) < 0) {
            throw rows.unexpected(column, expected);
        }
        return meant;
    }

    private long number(int column, long greatest) throws FlowFormatException {
        long number = rows.wholeNumber(column);
        if (number < 0 || number > greatest) {
            throw rows.unexpected(column, "a whole number from 0 to " + greatest);
        }
        return number;
    }

    private long orderId() throws FlowFormatException {
        long id = rows.isEmpty(ORDER_ID) ? 0 : rows.wholeNumber(ORDER_ID);
        if (id >= 0) {
            return id;
        }
        try {
            return Long.parseUnsignedLong(rows.text(ORDER_ID));
        } catch (NumberFormatException e) {
            throw rows.unexpected(ORDER_ID, "a whole number of at most 64 bits");
        }
    }

    private long price() throws FlowFormatException {
        boolean isDecimal = format == PriceFormat.DECIMAL || format == PriceFormat.AUTO && hasDecimalPrices();
        long price = rows.decimal(PRICE, isDecimal ? MboImporter.PRICE_DECIMALS : 0);
        // A word such as NaN has become an empty field.
        if (rows.isEmpty(PRICE)) {
            return MboRecord.NO_PRICE;
        }
        format = isDecimal ? PriceFormat.DECIMAL : PriceFormat.FIXED;
        if (DecimalText.isNumber(price)) {
            return price;
        }
        String expected = "a price as a whole number of 10^-9, as the first one is or the import's options say";
        if (isDecimal) {
            expected = price == DecimalText.TOO_MANY_DECIMALS
                    ? "a price with at most " + MboImporter.PRICE_DECIMALS + " decimals"
                    : price == DecimalText.TOO_LARGE ? "a price below 9223372036" : "a decimal price like 5411.25";
        }
        throw rows.unexpected(PRICE, expected);
    }

    /**
     * Whether the first price is decimal text, as its point shows or, for a small one, that of the next prices. Spreadsheets write 5400
     * for 5400.000000000, which must not become a fixed price far below a cent; those are multiples of {@value #FINEST_TICK}.
     */
    private boolean hasDecimalPrices() throws FlowFormatException {
        List<String> prices = rows.ahead(PRICE);
        if (isDecimal(prices.get(0))) {
            return true;
        }
        List<String> small =
                prices.stream().filter(price -> price.matches("\\d{1,6}")).toList();
        if (!small.contains(prices.get(0))) {
            return false;
        }
        if (prices.stream().anyMatch(MboTable::isDecimal)) {
            return true;
        }
        if (small.stream().anyMatch(price -> Integer.parseInt(price) % FINEST_TICK != 0)) {
            throw rows.unexpected(
                    PRICE, "a price that shows its unit: say with --price-format whether it is decimal or fixed");
        }
        return false;
    }

    private static boolean isDecimal(String price) {
        return price.indexOf('.') >= 0 || price.indexOf(',') >= 0;
    }

    @Override
    public FlowFormatException unexpected(String field, String expected) {
        int column = COLUMNS.indexOf(field);
        return rows.unexpected(column == SYMBOL && rows.isEmpty(SYMBOL) ? INSTRUMENT_ID : column, expected);
    }
}
