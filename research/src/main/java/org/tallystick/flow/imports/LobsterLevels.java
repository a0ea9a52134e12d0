package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.internal.PassedOver;
import org.tallystick.flow.imports.internal.TableReader;

/**
 * Reads a LOBSTER orderbook file: row i has the best N levels of both sides after message i, each as {@code ask price, ask
 * size, bid price, bid size}. Where a side has fewer levels, sizes of 0 fill the row.
 */
final class LobsterLevels extends TableReader {
    private static final long CHECKSUM_BASE = 1_000_000_007;
    private static final int COLUMNS_A_LEVEL = 4;

    /** The price that fills a row where there are no more asks. */
    private static final long NO_ASK = 9_999_999_999L;

    private final ShownSide asks;
    private final ShownSide bids;

    /** Of the last row as it was recorded. */
    private long checksum;

    private long checksumBefore;
    private long droppedRows;
    private boolean isUndone;

    /** The levels of one side, from the best on. */
    static final class ShownSide {
        /** In place of the size of a price beyond the recorded levels. */
        static final long UNSEEN = -1;

        final Side side;
        private final int most;
        /** With room for a level that the first message has removed. */
        final long[] prices;

        final long[] sizes;
        int count;
        /** The worst price of the row before, if that did not have the whole side. */
        private long worstBefore;

        private boolean wasWhole;
        private int countBefore;

        /** The first and the last level that differ from those of the row before. */
        int firstChange;

        int lastChange;

        ShownSide(Side side, int most) {
            this.side = side;
            this.most = most;
            this.prices = new long[most + 1];
            this.sizes = new long[most + 1];
        }

        /** Whether the side has no other levels. */
        boolean isWhole() {
            return count < most;
        }

        boolean isBetter(long price, long than) {
            return side == Side.BUY ? price > than : price < than;
        }

        /** Whether the row before did not reach to the price of a level. */
        boolean isNew(int level) {
            return !wasWhole && isBetter(worstBefore, prices[level]);
        }

        private void clear() {
            wasWhole = isWhole();
            worstBefore = count == 0 ? 0 : prices[count - 1];
            countBefore = count;
            count = 0;
            firstChange = Integer.MAX_VALUE;
            lastChange = -1;
        }

        private void add(long price, long size) {
            if (count >= countBefore || prices[count] != price || sizes[count] != size) {
                markChange();
                prices[count] = price;
                sizes[count] = size;
            }
            count++;
        }

        private void markChange() {
            firstChange = Math.min(firstChange, count);
            lastChange = count;
        }

        /** The first level that is not better than a price. */
        int find(long price) {
            int at = 0;
            while (at < count && isBetter(prices[at], price)) {
                at++;
            }
            return at;
        }

        /** The size of a price; 0 if it has no orders. */
        long sizeAt(long price) {
            int at = find(price);
            if (at == count) {
                return isWhole() ? 0 : UNSEEN;
            }
            return prices[at] == price ? sizes[at] : 0;
        }

        /** Changes the quantity of a price, which may open or close a level. */
        private void change(long price, long by) {
            int at = find(price);
            boolean isThere = at < count && prices[at] == price;
            if (isThere && sizes[at] + by > 0) {
                sizes[at] += by;
            } else if (isThere) {
                count--;
                System.arraycopy(prices, at + 1, prices, at, count - at);
                System.arraycopy(sizes, at + 1, sizes, at, count - at);
            } else if (by > 0) {
                System.arraycopy(prices, at, prices, at + 1, count - at);
                System.arraycopy(sizes, at, sizes, at + 1, count - at);
                prices[at] = price;
                sizes[at] = by;
                count++;
            }
        }
    }

    LobsterLevels(Path file) throws IOException {
        super(file);
        int columns = withoutHeader(LobsterLevels::names);
        if (columns < COLUMNS_A_LEVEL || columns % COLUMNS_A_LEVEL > rows.emptyAtEnd()) {
            throw closing(rows.fault(columns + " columns, but an orderbook file has four for every level:"
                    + " ask price, ask size, bid price, bid size"));
        }
        asks = new ShownSide(Side.SELL, columns / COLUMNS_A_LEVEL);
        bids = new ShownSide(Side.BUY, columns / COLUMNS_A_LEVEL);
    }

    private static List<String> names(int fields) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < fields - fields % COLUMNS_A_LEVEL; i++) {
            int level = i / COLUMNS_A_LEVEL + 1;
            names.add((i % COLUMNS_A_LEVEL < 2 ? "ask_" : "bid_") + (i % 2 == 0 ? "price_" : "size_") + level);
        }
        return names;
    }

    /**
     * Reads the levels after a message; false at the end of the file. A filler among the messages may have a row here or
     * not. If it has, that row is one of zeros or changes nothing.
     */
    boolean next(LobsterMessages message) throws FlowFormatException {
        isUndone = false;
        while (rows.next()) {
            boolean mayBeFiller = rows.row() - droppedRows < message.row();
            if (!mayBeFiller || !PassedOver.saysNothing(rows, 0, 1, 2, 3)) {
                checksumBefore = checksum;
                checksum = 0;
                read(asks, 0);
                read(bids, 2);
                if (!mayBeFiller || !message.isOfOrder() || !repeatsRow()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the row has the levels of the row before. */
    boolean repeatsRow() {
        return checksum == checksumBefore;
    }

    /** Notes that the row belongs to no message, and returns its number. */
    long dropRow() {
        droppedRows++;
        return row();
    }

    /** Passes the numbers of the remaining rows, up to a malformed one: no message needs these rows. */
    void skipRest(LongConsumer each) {
        try {
            while (rows.next()) {
                each.accept(row());
            }
        } catch (FlowFormatException e) {
            each.accept(row());
        }
    }

    /** A side as the row has it, even after {@link #undo}. */
    ShownSide asRecorded(Side side) throws FlowFormatException {
        if (!isUndone) {
            return side(side);
        }
        long ofRow = checksum;
        ShownSide recorded = new ShownSide(side, asks.most);
        read(recorded, side == Side.BUY ? 2 : 0);
        checksum = ofRow;
        return recorded;
    }

    ShownSide side(Side side) {
        return side == Side.BUY ? bids : asks;
    }

    /** Changes the levels into those before the message of the row. */
    void undo(LobsterMessages message) {
        if (message.isOfOrder()) {
            isUndone = true;
            side(message.side)
                    .change(message.price, message.type == LobsterMessages.NEW ? -message.size : message.size);
        }
    }

    private void read(ShownSide shown, int first) throws FlowFormatException {
        shown.clear();
        for (int i = 0; i < shown.most; i++) {
            int column = i * COLUMNS_A_LEVEL + first;
            long size = size(column + 1);
            if (size < 0) {
                throw rows.unexpected(column + 1, "a number of shares, 0 where there is no level");
            }
            if (size > 0) {
                long price = LobsterMessages.number(rows, column, "a price in ten-thousandths");
                if (price <= 0 || shown.count > 0 && !shown.isBetter(shown.prices[shown.count - 1], price)) {
                    throw rows.unexpected(column, "a price above zero that is worse than the one before");
                }
                shown.add(price, size);
                checksum = (checksum * CHECKSUM_BASE + price) * CHECKSUM_BASE + size;
            }
        }
        if (shown.count != shown.countBefore) {
            shown.markChange();
        }
    }

    /** Programs leave out the size where there is no level; -1 if it is missing beside a real price. */
    private long size(int column) throws FlowFormatException {
        long size = rows.wholeNumber(column);
        if (size >= 0) {
            return size;
        }
        if (!rows.isEmpty(column)) {
            return LobsterMessages.number(rows, column, "a number of shares");
        }
        long price = rows.wholeNumber(column - 1);
        return price > 0 && price != NO_ASK ? -1 : 0;
    }
}
