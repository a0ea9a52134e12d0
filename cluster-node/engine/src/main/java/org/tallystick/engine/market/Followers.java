package org.tallystick.engine.market;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.Orders;

/**
 * The pegs or the trailing stops of an instrument, with a scan that skips those that cannot move. They cause no events, so no
 * budget would stop a trader from having thousands of them examined after every command.
 *
 * <p>The caller describes the market by a few numbers, its <em>signals</em>. For each order that it visits, it states how far
 * they can rise without moving that order. A section of neighbouring orders is skipped until a signal exceeds the lowest of
 * their ceilings. Sections are not part of the state, and no result depends on where they begin.
 */
final class Followers extends EntryList {
    static final int SECTION_SIZE = 32;

    private static final int MOST_SPARE = 4;

    private final Orders orders;
    private final int signalCount;
    private final List<Section> sections = new ArrayList<>();
    private final List<Section> spare = new ArrayList<>();

    // The position of the scan.
    private int current;
    private int leftInSection;

    private long visits;

    private static final class Section {
        final long[] ceilings;
        int first;
        int size;
        boolean isStale;

        // The range of the trades since its last visit.
        long high;
        long low;

        Section(int signalCount) {
            ceilings = new long[signalCount];
        }

        boolean isDue(long... signals) {
            boolean isDue = isStale;
            for (int i = 0; i < ceilings.length; i++) {
                isDue |= signals[i] > ceilings[i];
            }
            return isDue;
        }

        void forgetTrades() {
            high = Long.MIN_VALUE;
            low = Long.MAX_VALUE;
        }
    }

    Followers(Orders orders, int signalCount) {
        super(orders.terms());
        this.orders = orders;
        this.signalCount = signalCount;
    }

    /** The order must be younger than all others. */
    @Override
    public void add(int order) {
        super.add(order);
        if (sections.isEmpty() || sections.get(sections.size() - 1).size == SECTION_SIZE) {
            Section fresh = spare.isEmpty() ? new Section(signalCount) : spare.remove(spare.size() - 1);
            fresh.first = order;
            fresh.size = 0;
            fresh.forgetTrades();
            sections.add(fresh);
        }
        Section last = sections.get(sections.size() - 1);
        last.size++;
        last.isStale = true;
    }

    @Override
    public void remove(int order) {
        int index = sectionOf(order);
        Section section = sections.get(index);
        section.size--;
        if (section.size == 0) {
            drop(index);
        } else if (section.first == order) {
            section.first = next(order);
        }
        super.remove(order);
    }

    private void drop(int index) {
        Section section = sections.remove(index);
        if (spare.size() < MOST_SPARE) {
            spare.add(section);
        }
    }

    private int sectionOf(int order) {
        int low = 0;
        int high = sections.size() - 1;
        while (low < high) {
            int middle = low + high + 1 >>> 1;
            if (orders.orderId(sections.get(middle).first) <= orders.orderId(order)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** An order has changed, so the next scan must visit it. It need not be in the list yet. */
    void revisit(int order) {
        if (!sections.isEmpty()) {
            sections.get(sectionOf(order)).isStale = true;
        }
    }

    void revisitAll() {
        for (Section section : sections) {
            section.isStale = true;
        }
    }

    /** Begins a scan, in order of entry. It must run until {@link Orders#NONE}, and no order may join or leave meanwhile. */
    int firstDue(long... signals) {
        return enterDueSection(0, signals);
    }

    int nextDue(int order, long... signals) {
        visits++;
        leftInSection--;
        if (leftInSection > 0) {
            return next(order);
        }
        sections.get(current).forgetTrades();
        if (fitsIntoPrevious(current)) {
            sections.get(current - 1).size += sections.get(current).size;
            sections.get(current - 1).isStale = true;
            drop(current);
            current--;
        }
        return enterDueSection(current + 1, signals);
    }

    private int enterDueSection(int from, long... signals) {
        for (current = from; current < sections.size(); current++) {
            Section section = sections.get(current);
            // Two sections can merge only when both have seen all trades.
            if (section.isDue(signals) || fitsIntoPrevious(current) || fitsIntoPrevious(current + 1)) {
                Arrays.fill(section.ceilings, Long.MAX_VALUE);
                section.isStale = false;
                leftInSection = section.size;
                return section.first;
            }
        }
        return Orders.NONE;
    }

    private boolean fitsIntoPrevious(int index) {
        return index > 0
                && index < sections.size()
                && sections.get(index - 1).size + sections.get(index).size <= SECTION_SIZE;
    }

    /** The order that is being visited needs another visit once this signal exceeds the ceiling. */
    void revisitAbove(int signal, long ceiling) {
        long[] ceilings = sections.get(current).ceilings;
        ceilings[signal] = Math.min(ceilings[signal], ceiling);
    }

    /** A sum as a ceiling: no signal exceeds one that overflows. */
    static long ceiling(long base, long distance) {
        return distance > 0 && base > Long.MAX_VALUE - distance ? Long.MAX_VALUE : base + distance;
    }

    @SuppressWarnings("PMD.ForLoopCanBeForeach") // An iterator would allocate.
    void onTrades(long high, long low) {
        for (int i = 0; i < sections.size(); i++) {
            Section section = sections.get(i);
            section.high = Math.max(section.high, high);
            section.low = Math.min(section.low, low);
        }
    }

    /** The best of a price and the trades since an order's last visit: the lowest for a buy, and the highest for a sell. */
    long bestSinceVisit(int order, long price) {
        Section section = sections.get(sectionOf(order));
        return orders.isBuy(order) ? Math.min(price, section.low) : Math.max(price, section.high);
    }

    /** The orders that all scans have visited. */
    long visits() {
        return visits;
    }
}
