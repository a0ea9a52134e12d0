package org.tallystick.perf;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.agrona.collections.Long2LongHashMap;

/**
 * A stream of operations that every book of the comparison executes with the same meaning, in flat arrays made before
 * anything is measured. The first {@link #buildCount} of them build the book.
 */
public final class BookOperations {
    // Kinds of operation. Prices and quantities are in the smallest units of the instrument.
    /** A limit order to buy that may rest: id, price, quantity. */
    public static final byte BUY = 0;
    /** A limit order to sell that may rest: id, price, quantity. */
    public static final byte SELL = 1;
    /** An immediate-or-cancel order to buy: id, price, quantity. */
    public static final byte IOC_BUY = 2;
    /** An immediate-or-cancel order to sell: id, price, quantity. */
    public static final byte IOC_SELL = 3;
    /** Cancels an order: id. */
    public static final byte CANCEL = 4;
    /** Gives an order another price, where it goes to the back of the queue and trades if it can: id, price. */
    public static final byte MOVE = 5;
    /** Takes a quantity off an order, which keeps its place: id, quantity. */
    public static final byte REDUCE = 6;

    static final int KINDS = 7;

    private byte[] kinds = new byte[1 << 16];
    private int[] instruments = new int[1 << 16];
    private long[] ids = new long[1 << 16];
    private long[] prices = new long[1 << 16];
    private long[] quantities = new long[1 << 16];
    private int[] accounts = new int[1 << 16];
    private int count;
    private int buildCount;

    public static boolean isPlace(byte kind) {
        return kind <= IOC_SELL;
    }

    /** Of a placed order. */
    public static boolean isBuy(byte kind) {
        return side(kind) == 0;
    }

    /** Of a placed order: 0 for a buy, 1 for a sell. */
    public static int side(byte kind) {
        return kind & 1;
    }

    /** Of a placed order. */
    public static boolean isImmediate(byte kind) {
        return kind >= IOC_BUY;
    }

    /** Adds an operation on the first instrument. */
    void add(byte kind, long id, long price, long quantity) {
        add(1, kind, id, price, quantity);
    }

    void add(int instrument, byte kind, long id, long price, long quantity) {
        if (count == kinds.length) {
            kinds = Arrays.copyOf(kinds, count * 2);
            instruments = Arrays.copyOf(instruments, count * 2);
            ids = Arrays.copyOf(ids, count * 2);
            accounts = Arrays.copyOf(accounts, count * 2);
            prices = Arrays.copyOf(prices, count * 2);
            quantities = Arrays.copyOf(quantities, count * 2);
        }
        kinds[count] = kind;
        instruments[count] = instrument;
        ids[count] = id;
        accounts[count] = 1;
        prices[count] = price;
        quantities[count] = quantity;
        count++;
    }

    /**
     * Gives each order one of so many accounts, an even number, at random. Odd accounts buy and even ones sell. So no order meets
     * one of its own account, and the peer, which has no self-trade prevention, makes the same trades.
     */
    void spreadOver(int accountCount) {
        SplittableRandom random = new SplittableRandom(1);
        Long2LongHashMap owners = new Long2LongHashMap(0);
        for (int i = 0; i < count; i++) {
            if (isPlace(kinds[i])) {
                owners.put(ids[i], 1 + side(kinds[i]) + 2L * random.nextInt(accountCount / 2));
            }
            accounts[i] = (int) Math.max(1, owners.get(ids[i]));
        }
    }

    /** Says that the book is built by the operations so far. */
    void built() {
        buildCount = count;
    }

    public int count() {
        return count;
    }

    public int buildCount() {
        return buildCount;
    }

    public byte kind(int index) {
        return kinds[index];
    }

    /** Number of the instrument, from 1. */
    public int instrument(int index) {
        return instruments[index];
    }

    /** The account, from 1. */
    public int account(int index) {
        return accounts[index];
    }

    public long id(int index) {
        return ids[index];
    }

    public long price(int index) {
        return prices[index];
    }

    public long quantity(int index) {
        return quantities[index];
    }

    /** Share of one kind among the operations that are measured, 0 to 1. */
    double share(byte kind) {
        long hits = 0;
        for (int i = buildCount; i < count; i++) {
            hits += kinds[i] == kind ? 1 : 0;
        }
        return (double) hits / Math.max(1, count - buildCount);
    }
}
