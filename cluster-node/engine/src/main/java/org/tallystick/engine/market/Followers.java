package org.tallystick.engine.market;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.Orders;

/**
 * The pegs or the trailing stops of an instrument, with a scan that visits only those that move. The others cause no events,
 * so no budget would stop a trader from having 900,000 of them examined again and again.
 *
 * <p>The caller describes the market by a few numbers, its <em>signals</em>. Each order watches one, and is due once that leaves
 * the order's range. The ranges lie in arrays, in order of entry, and each section of them has a summary. A scan skips a section
 * in which nothing is due, or whose owners wait for their turn. No result depends on where sections begin.
 */
final class Followers extends EntryList {
    /** Stands for a participant who has used nothing of its turn. */
    private static final int SEVERAL = -1;

    private static final int NOBODY = -2;
    private static final int SECTION_SIZE = 32;

    // In place of a signal: the order needs no visit, or needs one whatever happens.
    private static final byte IDLE = 29;
    private static final byte CHANGED = 30;

    private static final long[] NO_LONGS = {};
    private static final int[] NO_INTS = {};

    private final Orders orders;
    private final int signalCount;

    /** Whether a signal is the highest value since a section's last scan, and not the present one. */
    private final boolean keepsPeaks;

    // By slot. An order that has ended keeps its slot until all are packed.
    private long[] orderIds = NO_LONGS;
    private int[] handles = NO_INTS;
    private int[] owners = NO_INTS;
    private byte[] watched = {};
    private long[] highs = NO_LONGS;

    /** With peaks, the highest that has exceeded the range. That leaves the range empty, so the order stays due. */
    private long[] lows = NO_LONGS;

    private int slots;

    // By section. Sets of signals are bit masks. Orders whose owners had no turn count as waiting until the next
    // refill.
    private int[] sectionOwners = NO_INTS;
    private int[] awakeSignals = NO_INTS;
    private int[] waitingSignals = NO_INTS;
    private long[] waitingSince = NO_LONGS;

    /** By section and signal: the highest low and the lowest high of the orders that are awake. */
    private long[] ranges = NO_LONGS;

    /** By signal; with peaks, by section and signal. */
    private long[] values;

    // Of the present scan.
    private int slot;
    private int scannedSignals;
    private long refills;
    private IntUnaryOperator turns;

    private long visits;

    Followers(Orders orders, int signalCount, boolean keepsPeaks) {
        super(orders.terms());
        this.orders = orders;
        this.signalCount = signalCount;
        this.keepsPeaks = keepsPeaks;
        values = keepsPeaks ? NO_LONGS : new long[signalCount];
    }

    /** The order must be younger than all others. */
    @Override
    public void add(int order) {
        if (slots == handles.length) {
            pack();
        }
        super.add(order);
        fill(slots++, order);
    }

    /** It takes time in proportion to the list, so it is only for the one stop that an auction may give back. */
    @Override
    public void insert(int order, Orders table) {
        pack();
        super.insert(order, table);
        int at = ~Arrays.binarySearch(orderIds, 0, slots, orders.orderId(order));
        for (int to = slots; to > at; to--) {
            copy(to - 1, to);
        }
        slots++;
        fill(at, order);
    }

    private void fill(int at, int order) {
        orderIds[at] = orders.orderId(order);
        handles[at] = order;
        lows[at] = Long.MIN_VALUE;
        change(at);
    }

    private void copy(int from, int to) {
        lows[to] = lowOf(from);
        highs[to] = highs[from];
        watched[to] = watched[from];
        owners[to] = owners[from];
        orderIds[to] = orderIds[from];
        handles[to] = handles[from];
    }

    @Override
    public void remove(int order) {
        int at = slotOf(order);
        handles[at] = Orders.NONE;
        watched[at] = IDLE;
        while (slots > 0 && handles[slots - 1] == Orders.NONE) {
            slots--;
        }
        super.remove(order);
        if (isTooLarge()) {
            pack();
        }
    }

    /** {@code MemoryNeed} counts on this. */
    private boolean isTooLarge() {
        return handles.length > size() + size() * 2L / 3 + SECTION_SIZE;
    }

    /** Negative for an order that is not in the list. */
    private int slotOf(int order) {
        int at = Arrays.binarySearch(orderIds, 0, slots, orders.orderId(order));
        return at >= 0 && handles[at] == order ? at : -1;
    }

    private void pack() {
        int packed = 0;
        for (int at = 0; at < slots; at++) {
            if (handles[at] != Orders.NONE) {
                copy(at, packed++);
            }
        }
        slots = packed;
        if (handles.length <= slots + slots / 8 || isTooLarge()) {
            resize(slots + slots / 4 + SECTION_SIZE / 4);
        }
        Arrays.fill(awakeSignals, 1 << CHANGED);
        if (keepsPeaks) {
            Arrays.fill(values, Long.MIN_VALUE);
        }
    }

    private void resize(int capacity) {
        orderIds = Arrays.copyOf(orderIds, capacity);
        handles = Arrays.copyOf(handles, capacity);
        owners = Arrays.copyOf(owners, capacity);
        watched = Arrays.copyOf(watched, capacity);
        lows = Arrays.copyOf(lows, capacity);
        highs = Arrays.copyOf(highs, capacity);
        int sections = sectionsOf(capacity);
        sectionOwners = new int[sections];
        awakeSignals = new int[sections];
        waitingSignals = new int[sections];
        waitingSince = new long[sections];
        ranges = new long[2 * sections * signalCount];
        values = keepsPeaks ? new long[sections * signalCount] : values;
    }

    private static int sectionsOf(int slotCount) {
        return (slotCount + SECTION_SIZE - 1) / SECTION_SIZE;
    }

    private void change(int at) {
        watched[at] = CHANGED;
        awakeSignals[at / SECTION_SIZE] |= 1 << CHANGED;
    }

    /** An order has changed, so the next scan must visit it. It need not be in the list. */
    void revisit(int order) {
        revisit(order, missedPeak(order));
    }

    /** The same, with this as its {@link #missedPeak}. */
    void revisit(int order, long peak) {
        int at = slotOf(order);
        if (at >= 0) {
            lows[at] = peak;
            change(at);
        }
    }

    /** The highest value that has exceeded an order's range since it was visited, or {@link Long#MIN_VALUE}. */
    long missedPeak(int order) {
        int at = keepsPeaks ? slotOf(order) : -1;
        return at < 0 ? Long.MIN_VALUE : lowOf(at);
    }

    private long lowOf(int at) {
        if (!keepsPeaks || watched[at] >= IDLE) {
            return lows[at];
        }
        long peak = valueOf(at / SECTION_SIZE, watched[at]);
        return peak > highs[at] ? Math.max(peak, lows[at]) : lows[at];
    }

    private long valueOf(int section, int signal) {
        return values[keepsPeaks ? section * signalCount + signal : signal];
    }

    void signal(int signal, long value) {
        if (!keepsPeaks) {
            values[signal] = value;
            return;
        }
        for (int at = signal; at < sectionsOf(slots) * signalCount; at += signalCount) {
            values[at] = Math.max(values[at], value);
        }
    }

    /**
     * Begins a scan, in order of entry. It must run until {@link Orders#NONE}, and no order may join or leave meanwhile.
     *
     * @param signals those that count in this scan
     * @param refillCount changes whenever {@code signalsInTurn} may return more than before
     * @param signalsInTurn returns the signals whose orders the budget of a participant lets move
     */
    int firstDue(int signals, long refillCount, IntUnaryOperator signalsInTurn) {
        scannedSignals = signals;
        refills = refillCount;
        turns = signalsInTurn;
        return dueFrom(0);
    }

    int nextDue() {
        summarize(slot);
        return dueFrom(slot + 1);
    }

    private int dueFrom(int first) {
        slot = first;
        while (slot < slots) {
            if (slot % SECTION_SIZE == 0 && !enter(slot / SECTION_SIZE)) {
                slot += SECTION_SIZE;
            } else if (isDue(slot)) {
                watched[slot] = IDLE;
                visits++;
                return handles[slot];
            } else {
                summarize(slot++);
            }
        }
        return Orders.NONE;
    }

    /** Returns false if no order of a section is due. Otherwise it clears the summary, which the scan writes again. */
    private boolean enter(int section) {
        if ((awakeSignals[section] & 1 << CHANGED) == 0) {
            int due = dueSignals(section) & scannedSignals;
            if (due == 0 || (due & turns.applyAsInt(sectionOwners[section])) == 0) {
                return false;
            }
        }
        if (keepsPeaks) {
            for (int at = slot; at < Math.min(slots, slot + SECTION_SIZE); at++) {
                lows[at] = lowOf(at);
            }
            Arrays.fill(values, section * signalCount, (section + 1) * signalCount, Long.MIN_VALUE);
        }
        sectionOwners[section] = NOBODY;
        awakeSignals[section] = 0;
        waitingSignals[section] = 0;
        waitingSince[section] = refills;
        return true;
    }

    private int dueSignals(int section) {
        int due = waitingSince[section] == refills ? 0 : waitingSignals[section];
        for (int left = awakeSignals[section]; left != 0; left &= left - 1) {
            int signal = Integer.numberOfTrailingZeros(left);
            int at = 2 * (section * signalCount + signal);
            long value = valueOf(section, signal);
            due |= value < ranges[at] || value > ranges[at + 1] ? 1 << signal : 0;
        }
        return due;
    }

    private boolean isDue(int at) {
        if (watched[at] >= IDLE) {
            return watched[at] == CHANGED;
        }
        long value = valueOf(at / SECTION_SIZE, watched[at]);
        return (value < lows[at] || value > highs[at]) && (scannedSignals & 1 << watched[at]) != 0 && hasTurn(at);
    }

    private boolean hasTurn(int at) {
        return (turns.applyAsInt(owners[at]) & 1 << watched[at]) != 0;
    }

    private void summarize(int at) {
        if (watched[at] >= IDLE) {
            return;
        }
        int section = at / SECTION_SIZE;
        int signal = 1 << watched[at];
        int other = sectionOwners[section];
        sectionOwners[section] = other == NOBODY || other == owners[at] ? owners[at] : SEVERAL;
        if (hasTurn(at)) {
            int range = 2 * (section * signalCount + watched[at]);
            boolean isFirst = (awakeSignals[section] & signal) == 0;
            ranges[range] = isFirst ? lows[at] : Math.max(ranges[range], lows[at]);
            ranges[range + 1] = isFirst ? highs[at] : Math.min(ranges[range + 1], highs[at]);
            awakeSignals[section] |= signal;
        } else {
            waitingSignals[section] |= signal;
        }
    }

    /** Returns the {@link #missedPeak} of the order that is being visited, and forgets it. */
    long takePeak() {
        long peak = lows[slot];
        lows[slot] = Long.MIN_VALUE;
        return peak;
    }

    /** The order that is being visited is due again once a signal is outside this range. Without this call it never is. */
    void watch(int participantId, int signal, long low, long high) {
        owners[slot] = participantId;
        watched[slot] = (byte) signal;
        lows[slot] = low;
        highs[slot] = high;
    }

    /** A sum as the end of a range: no signal exceeds one that overflows. */
    static long ceiling(long base, long distance) {
        return distance > 0 && base > Long.MAX_VALUE - distance ? Long.MAX_VALUE : base + distance;
    }

    /** The orders that all scans have visited. */
    long visits() {
        return visits;
    }
}
