package org.tallystick.client.market;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.tallystick.codecs.types.AggressorSide;

/** The last trades of a book, in a ring that stops growing at {@link #MOST}. */
final class LastTrades {
    static final int MOST = 256;

    private static final int TRADE_ID = 0;
    private static final int TIME = 1;
    private static final int PRICE = 2;

    /** Negative once it is busted. */
    private static final int QUANTITY = 3;

    private static final int AGGRESSOR = 4;
    private static final int ACCOUNTS = 5;
    private static final int ROW = 6;

    private long[] rows = {};
    private int count;
    private int next;

    /** Adds a trade of two anonymous accounts. */
    void add(long tradeId, long timeNs, long price, long quantity, AggressorSide aggressor) {
        int at = next * ROW;
        if (at == rows.length) {
            rows = Arrays.copyOf(rows, Math.max(ROW, 2 * at));
        }
        rows[at + TRADE_ID] = tradeId;
        rows[at + TIME] = timeNs;
        rows[at + PRICE] = price;
        rows[at + QUANTITY] = quantity;
        rows[at + AGGRESSOR] = aggressor.value();
        next = (next + 1) % MOST;
        count = Math.min(count + 1, MOST);
        name(ReplicaOrder.ANONYMOUS, ReplicaOrder.ANONYMOUS);
    }

    /** Notes the accounts of the trade that was just added. */
    void name(int buyAccountId, int sellAccountId) {
        rows[(next + MOST - 1) % MOST * ROW + ACCOUNTS] =
                (long) buyAccountId << Integer.SIZE | Integer.toUnsignedLong(sellAccountId);
    }

    void bust(long tradeId) {
        for (int at = 0; at < count * ROW; at += ROW) {
            if (rows[at + TRADE_ID] == tradeId) {
                rows[at + QUANTITY] = -Math.abs(rows[at + QUANTITY]);
            }
        }
    }

    void clear() {
        count = 0;
        next = 0;
    }

    /** The oldest first. */
    List<LastTrade> all() {
        List<LastTrade> trades = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            trades.add(get(i));
        }
        return trades;
    }

    boolean isFull() {
        return count == MOST;
    }

    /** The newest with a lower id that is not busted, or null. */
    LastTrade lastBefore(long tradeId) {
        for (int i = count - 1; i >= 0; i--) {
            if (rows[rowOf(i) + TRADE_ID] < tradeId && rows[rowOf(i) + QUANTITY] > 0) {
                return get(i);
            }
        }
        return null;
    }

    private int rowOf(int index) {
        return (next + MOST - count + index) % MOST * ROW;
    }

    private LastTrade get(int index) {
        int at = rowOf(index);
        return new LastTrade(
                rows[at + TRADE_ID],
                rows[at + TIME],
                rows[at + PRICE],
                Math.abs(rows[at + QUANTITY]),
                AggressorSide.get((byte) rows[at + AGGRESSOR]),
                (int) (rows[at + ACCOUNTS] >> Integer.SIZE),
                (int) rows[at + ACCOUNTS],
                rows[at + QUANTITY] < 0);
    }
}
