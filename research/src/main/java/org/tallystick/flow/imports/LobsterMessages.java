package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.internal.TableReader;

/** Reads a LOBSTER message file, one event a line: {@code time,type,order id,size,price,direction}. */
final class LobsterMessages extends TableReader {
    static final int NEW = 1;
    static final int PARTIAL_CANCEL = 2;
    static final int DELETE = 3;
    static final int EXECUTION = 4;
    static final int HIDDEN_EXECUTION = 5;
    static final int CROSS = 6;
    static final int HALT = 7;

    private static final List<String> COLUMNS = List.of("time", "type", "order_id", "size", "price", "direction");
    /** Some files have a seventh column, of which nothing is needed. */
    private static final List<String> MORE_COLUMNS =
            Stream.concat(COLUMNS.stream(), Stream.of("more")).toList();

    private static final int TIME = 0;
    private static final int TYPE = 1;
    private static final int ORDER_ID = 2;
    private static final int SIZE = 3;
    private static final int PRICE = 4;
    private static final int DIRECTION = 5;

    private static final int TIME_DECIMALS = 9;

    private static final int[] CONTENT = {TYPE, ORDER_ID, SIZE, PRICE};

    /** Nanoseconds since midnight. */
    long timeNs;

    int type;
    long orderId;
    long size;
    /** In ten-thousandths; what a halt has become for {@link #HALT}. */
    long price;

    Side side;

    LobsterMessages(Path file) throws IOException {
        super(file);
        withoutHeader(fields -> fields == MORE_COLUMNS.size() ? MORE_COLUMNS : COLUMNS);
    }

    /** How many messages have been read. */
    long count() {
        return rows.row() - passed.fillers();
    }

    /** Reads the next message; false at the end of the file. */
    boolean next() throws FlowFormatException {
        if (!passed.next(rows, CONTENT)) {
            return false;
        }
        timeNs = time();
        long number = rows.wholeNumber(TYPE);
        if (number < NEW || number > HALT) {
            throw rows.unexpected(TYPE, "a type of event from 1 to 7");
        }
        type = (int) number;
        orderId = number(rows, ORDER_ID, "an order id");
        size = number(rows, SIZE, "a number of shares");
        price = number(rows, PRICE, "a whole number of ten-thousandths");
        long direction = number(rows, DIRECTION, "1 or -1");
        side = direction == 1 ? Side.BUY : Side.SELL;
        if (isOfOrder()) {
            checkOrder(direction);
        } else if (type == HALT && (price < -1 || price > 1)) {
            throw rows.unexpected(PRICE, "-1 for a halt, 0 for quoting, or 1 for trading");
        }
        return true;
    }

    /** Whether it is about an order that the book displays. */
    boolean isOfOrder() {
        return type <= EXECUTION;
    }

    private void checkOrder(long direction) throws FlowFormatException {
        if (direction != 1 && direction != -1) {
            throw rows.unexpected(DIRECTION, "1 for an order to buy, or -1 for one to sell");
        }
        if (orderId <= 0) {
            throw rows.unexpected(ORDER_ID, "an order id above zero");
        }
        if (size <= 0) {
            throw rows.unexpected(SIZE, "a number of shares above zero");
        }
        if (price <= 0) {
            throw rows.unexpected(PRICE, "a price above zero");
        }
    }

    /** Programs that keep times as binary fractions write them with more digits than were recorded. */
    private long time() throws FlowFormatException {
        long time = rows.cutDecimal(TIME, TIME_DECIMALS);
        if (!DecimalText.isNumber(time)) {
            throw rows.unexpected(TIME, "seconds after midnight, a decimal number");
        }
        if (time < 0 || time >= TimeUnit.DAYS.toNanos(1)) {
            throw rows.unexpected(TIME, "seconds after midnight, from 0 to 86399.999999999");
        }
        return time;
    }

    /** A field that must be a whole number. */
    static long number(CsvRows rows, int column, String expected) throws FlowFormatException {
        long number = rows.wholeNumber(column);
        if (number < 0) {
            number = rows.decimal(column, 0);
        }
        if (!DecimalText.isNumber(number)) {
            throw rows.unexpected(column, expected);
        }
        return number;
    }
}
