package org.tallystick.engine.index;

import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.MutableLong;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Rows;
import org.tallystick.engine.book.SideTable;
import org.tallystick.engine.request.RecentTrade;

/**
 * The newest trades, in a ring of rows, so that an operator can bust one by its id alone. The ring and its snapshots number the
 * trades as if no restore had skipped ids.
 */
public final class RecentTrades {
    private static final int PRICE = 0;

    /** Negative once it is busted. */
    private static final int QUANTITY = 1;

    // Of the buy, and behind it of the sell.
    private static final int ORDER_ID = 2;
    private static final int CL_ORD_ID = 4;

    /** The sell's in the high half. */
    private static final int SESSIONS = 6;

    /** Account of the buy, account of the sell, and instrument. */
    private static final int IDS = 7;

    /** In {@link #IDS}: {@link RecentTrade#isDefaulted}. */
    private static final long DEFAULTED = Long.MIN_VALUE;

    private static final int ID_BITS = 21;
    private static final int ID_MASK = (1 << ID_BITS) - 1;

    /** A market with more trades than these takes the whole ring at once, and allocates nothing afterwards. */
    private static final int FIRST_ROWS = 1 << 10;

    /** With the fees. */
    public static final int ROW_LENGTH = (IDS + 1 + 2) * Long.BYTES;

    private static final Rows NO_FEES = (row, column) -> 0;

    private final SideTable table = new SideTable(IDS + 1);
    /** The fees of both sides, in rows of the same numbers. It has none before the first fee. */
    private final SideTable fees = new SideTable(2);

    /** From the first id that a restore skipped to the one after the last. */
    private final NavigableMap<Long, Long> gaps = new TreeMap<>();

    /** By number in the ring, the few trades that count at another price than their own. */
    private final NavigableMap<Long, Long> countedPrices = new TreeMap<>();

    private final int capacity;
    private int feeRows;
    private int rows;
    private int count;
    private int nextRow;
    private long lastId;
    private long skippedIds;

    /** The capacity is a power of two, and 1,024 or more. */
    public RecentTrades(int capacity) {
        this.capacity = capacity;
    }

    public int count() {
        return count;
    }

    /** Bytes that a copy of its tables takes. */
    public long copyLength() {
        return table.memoryBytes() + fees.memoryBytes();
    }

    /** Id of the oldest; meaningful where there is one. */
    public long firstId() {
        return lastId - count + 1;
    }

    public void add(long tradeId, long price, long quantity, Orders orders, int buy, int sell) {
        int row = claim(tradeId - skippedIds);
        long[] cells = table.chunkOf(row);
        int at = table.offsetOf(row);
        cells[at + PRICE] = price;
        cells[at + QUANTITY] = quantity;
        cells[at + ORDER_ID] = orders.orderId(buy);
        cells[at + ORDER_ID + 1] = orders.orderId(sell);
        cells[at + CL_ORD_ID] = orders.clOrdId(buy);
        cells[at + CL_ORD_ID + 1] = orders.clOrdId(sell);
        cells[at + SESSIONS] = sessions(orders.sessionId(buy), orders.sessionId(sell));
        cells[at + IDS] = ids(orders.accountId(buy), orders.accountId(sell), orders.instrumentId(buy));
    }

    /** As a snapshot says. */
    public void add(RecentTrade trade) {
        int row = claim(trade.tradeId);
        table.set(row, PRICE, trade.price);
        table.set(row, QUANTITY, trade.isBusted ? -trade.quantity : trade.quantity);
        for (int side = 0; side < 2; side++) {
            table.set(row, ORDER_ID + side, trade.orderIds[side]);
            table.set(row, CL_ORD_ID + side, trade.clOrdIds[side]);
        }
        table.set(row, SESSIONS, sessions(trade.sessionIds[0], trade.sessionIds[1]));
        table.set(row, IDS, ids(trade.accountIds[0], trade.accountIds[1], trade.instrumentId));
        fees(trade.fees[0], trade.fees[1]);
    }

    /** A snapshot leaves out the trades that can no longer be busted. Those before this id keep their rows, without an instrument. */
    public void skipTo(long tradeId) {
        if (count > 0 && (tradeId <= lastId || tradeId - firstId() > capacity)) {
            throw new IllegalStateException("trade " + tradeId + " is out of order");
        }
        while (count > 0 && lastId + 1 < tradeId) {
            table.set(claim(lastId + 1), IDS, 0);
            fees(0, 0);
        }
    }

    /** Lets a trade, by its number in the ring, count at another price than its own. */
    public void countAt(long number, long price) {
        countedPrices.headMap(firstId()).clear();
        countedPrices.put(number, price);
    }

    /** Notes the fees of the trade that was just added. Every trade needs it, because its row was that of another. */
    public void fees(long buyFee, long sellFee) {
        if ((feeRows | buyFee | sellFee) != 0) {
            writeFees(nextRow - 1 & capacity - 1, buyFee, sellFee);
        }
    }

    private void writeFees(int row, long buyFee, long sellFee) {
        if (feeRows < rows) {
            feeRows = grow(fees, feeRows, rows);
        }
        long[] cells = fees.chunkOf(row);
        cells[fees.offsetOf(row)] = buyFee;
        cells[fees.offsetOf(row) + 1] = sellFee;
    }

    private static long sessions(int buy, int sell) {
        return Integer.toUnsignedLong(buy) | (long) sell << Integer.SIZE;
    }

    private static long ids(int buyAccountId, int sellAccountId, int instrumentId) {
        return buyAccountId & ID_MASK
                | (long) (sellAccountId & ID_MASK) << ID_BITS
                | (long) instrumentId << 2 * ID_BITS;
    }

    private int claim(long tradeId) {
        int row = nextRow;
        if (row == rows) {
            rows = grow(table, rows, rows + FIRST_ROWS);
        }
        nextRow = row + 1 & capacity - 1;
        count = Math.min(count + 1, capacity);
        lastId = tradeId;
        return row;
    }

    /** A snapshot copies only the rows that were allocated, so they follow the count. Returns {@code wanted}. */
    private int grow(SideTable grown, int present, int wanted) {
        grown.reserve(wanted > FIRST_ROWS ? capacity : FIRST_ROWS);
        for (int row = present; row < wanted; row++) {
            grown.allocate();
        }
        return wanted;
    }

    private int rowOf(long tradeId) {
        return nextRow - 1 - (int) (lastId - tradeId) & capacity - 1;
    }

    /** No trade has the ids from one to just before the other. */
    public void addGap(long fromId, long nextId) {
        gaps.put(fromId, nextId);
        skippedIds += nextId - fromId;
    }

    /** The ring's number for a trade id; negative for an id that was skipped. */
    public long numberOf(long tradeId) {
        long number = tradeId;
        for (Long from = gaps.isEmpty() ? null : gaps.floorKey(tradeId); from != null; from = gaps.lowerKey(from)) {
            if (tradeId < gaps.get(from)) {
                return -1;
            }
            number -= gaps.get(from) - from;
        }
        return number;
    }

    /** False where the trade is not among them. */
    public boolean find(long tradeId, RecentTrade into) {
        long number = numberOf(tradeId);
        boolean isThere = number >= firstId() && number <= lastId;
        if (isThere) {
            read(table, feeRows == 0 ? NO_FEES : fees, rowOf(number), tradeId, into);
            into.countedPrice = countedPrice(countedPrices, number, into.price);
        }
        return isThere;
    }

    /** Marks a trade that was found. */
    public void bust(long tradeId) {
        int row = rowOf(numberOf(tradeId));
        table.set(row, QUANTITY, -table.get(row, QUANTITY));
    }

    /** An instrument's trades from an id on that are not busted. Both accounts must be open, since snapshots leave out others. */
    public StandingTrades standing(int instrumentId, long fromTradeId, IntPredicate isOpen) {
        LongArrayList prices = new LongArrayList();
        LongArrayList orderIds = new LongArrayList();
        for (long number = Math.max(firstId(), firstNumberFrom(fromTradeId)); number <= lastId; number++) {
            int row = rowOf(number);
            long ids = table.get(row, IDS);
            if (idAt(ids, 2) == instrumentId
                    && table.get(row, QUANTITY) > 0
                    && isOpen.test(idAt(ids, 0))
                    && isOpen.test(idAt(ids, 1))) {
                prices.addLong(countedPrice(countedPrices, number, table.get(row, PRICE)));
                orderIds.addLong(Math.max(table.get(row, ORDER_ID), table.get(row, ORDER_ID + 1)));
            }
        }
        return new StandingTrades(prices.toLongArray(), orderIds.toLongArray());
    }

    /** Whether it has room for all trades from this id on. */
    public boolean reachesBackTo(long tradeId) {
        return lastId - firstNumberFrom(tradeId) < capacity;
    }

    private long firstNumberFrom(long tradeId) {
        long id = tradeId;
        while (numberOf(id) < 0 && gaps.floorKey(id) != null) {
            id = gaps.floorEntry(id).getValue();
        }
        return numberOf(id);
    }

    /** These accounts have left a loss unpaid in an instrument. */
    public void markDefaulted(int instrumentId, BitSet accounts) {
        for (long number = firstId(); number <= lastId; number++) {
            long ids = table.get(rowOf(number), IDS);
            if (idAt(ids, 2) == instrumentId && (accounts.get(idAt(ids, 0)) || accounts.get(idAt(ids, 1)))) {
                markDefaulted(number);
            }
        }
    }

    /** Marks a trade by its number in the ring. */
    public void markDefaulted(long number) {
        table.set(rowOf(number), IDS, table.get(rowOf(number), IDS) | DEFAULTED);
    }

    private static int idAt(long ids, int place) {
        return (int) (ids >>> place * ID_BITS) & ID_MASK;
    }

    /** Fills in the trades one by one, oldest first, and returns false after the last. It reads the rows that it is given. */
    public Predicate<RecentTrade> cursor(Function<SideTable, Rows> copier) {
        Rows copied = copier.apply(table);
        Rows copiedFees = feeRows == 0 ? NO_FEES : copier.apply(fees);
        long first = firstId();
        long last = lastId;
        int firstRow = rowOf(first);
        MutableLong next = new MutableLong(first);
        Map<Long, Long> copiedPrices = new TreeMap<>(countedPrices);
        return into -> {
            long tradeId = next.getAndIncrement();
            if (tradeId <= last) {
                read(copied, copiedFees, firstRow + (int) (tradeId - first) & capacity - 1, tradeId, into);
                into.countedPrice = countedPrice(copiedPrices, tradeId, into.price);
            }
            return tradeId <= last;
        };
    }

    private static long countedPrice(Map<Long, Long> prices, long number, long own) {
        return prices.isEmpty() ? own : prices.getOrDefault(number, own);
    }

    private static void read(Rows from, Rows feesFrom, int row, long tradeId, RecentTrade into) {
        long ids = from.get(row, IDS);
        into.tradeId = tradeId;
        into.price = from.get(row, PRICE);
        into.quantity = Math.abs(from.get(row, QUANTITY));
        into.isBusted = from.get(row, QUANTITY) < 0;
        into.instrumentId = idAt(ids, 2);
        into.isDefaulted = (ids & DEFAULTED) != 0;
        for (int side = 0; side < 2; side++) {
            into.fees[side] = feesFrom.get(row, side);
            into.orderIds[side] = from.get(row, ORDER_ID + side);
            into.clOrdIds[side] = from.get(row, CL_ORD_ID + side);
            into.sessionIds[side] = (int) (from.get(row, SESSIONS) >>> side * Integer.SIZE);
            into.accountIds[side] = idAt(ids, side);
        }
    }
}
