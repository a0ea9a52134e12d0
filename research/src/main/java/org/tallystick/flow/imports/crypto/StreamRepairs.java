package org.tallystick.flow.imports.crypto;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * What fills the gaps in a stream of numbered messages: messages that came late, and order books. A first pass over the
 * log collects them, and the second one takes them at their places. Books that fill no gap are not kept.
 *
 * @param <M> a message or a book
 */
public final class StreamRepairs<M> {
    /** Messages between a gap and a book are skipped if the book follows so soon: it was asked for because of the gap. */
    private static final long SOON_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int MAX_GAPS = 100_000;

    /** By their first missing numbers. What lies before the first message is a gap too. */
    private final NavigableMap<Long, Gap> gaps = new TreeMap<>();

    private final NavigableMap<Long, M> late = new TreeMap<>();
    private final NavigableMap<Long, Book<M>> books = new TreeMap<>();
    private long lowest = Long.MAX_VALUE;
    private long highest = -1;

    /** The last missing number, and the time of the message behind it. */
    private record Gap(long last, long timeNs) {}

    /**
     * An order book.
     *
     * @param sequence of the last message that it includes
     * @param timeNs of the message in front of it in the log; 0 if there is none
     * @param replacesFrom number of the first message that it stands in for
     */
    public record Book<M>(M orders, long sequence, long timeNs, long replacesFrom) {}

    /** Notes a message of the first pass, and returns whether it was kept as a late one. */
    public boolean onMessage(long sequence, long timeNs, boolean mayKeep, Supplier<M> copy) {
        lowest = Math.min(lowest, sequence);
        if (sequence > highest) {
            addGap(highest + 1, sequence - 1, timeNs);
            highest = sequence;
            return false;
        }
        Map.Entry<Long, Gap> gap = gaps.floorEntry(sequence);
        if (gap == null || gap.getValue().last < sequence || !mayKeep) {
            return false;
        }
        gaps.remove(gap.getKey());
        addGap(gap.getKey(), sequence - 1, timeNs);
        if (sequence < gap.getValue().last) {
            addGap(sequence + 1, gap.getValue().last, gap.getValue().timeNs);
        }
        late.put(sequence, copy.get());
        return true;
    }

    private void addGap(long first, long last, long timeNs) {
        if (first <= last) {
            gaps.put(first, new Gap(last, timeNs));
        }
        if (gaps.size() > MAX_GAPS) {
            gaps.pollFirstEntry();
        }
    }

    /** Notes a book of the first pass, and returns the one that is no longer kept for it, or null. */
    public M onBook(M orders, long sequence, long timeNs) {
        if (books.putIfAbsent(sequence, new Book<>(orders, sequence, timeNs, 0)) != null) {
            return orders;
        }
        Long before = books.lowerKey(sequence);
        return before == null || isNeeded(before) ? null : books.remove(before).orders;
    }

    /** Whether a message is missing between the book before and this one. */
    private boolean isNeeded(long sequence) {
        Long before = books.lowerKey(sequence);
        Map.Entry<Long, Gap> gap = gaps.floorEntry(sequence);
        return before == null || sequence > highest || gap != null && gap.getValue().last > before;
    }

    /** Ends the first pass. */
    public void conclude() {
        for (Book<M> book : new ArrayList<>(books.values())) {
            if (isNeeded(book.sequence)) {
                books.put(book.sequence, new Book<>(book.orders, book.sequence, book.timeNs, replacesFrom(book)));
            } else {
                books.remove(book.sequence);
            }
        }
    }

    private long replacesFrom(Book<M> book) {
        Map.Entry<Long, Gap> gap = gaps.floorEntry(book.sequence);
        boolean isSoon = gap != null && book.timeNs - gap.getValue().timeNs <= SOON_NS;
        return book.sequence <= highest && isSoon ? gap.getKey() : book.sequence + 1;
    }

    /** Lets the stream begin with a book, whatever came before it; after {@link #conclude}. */
    public void beginWith(M orders, long sequence) {
        books.headMap(sequence, true).clear();
        books.put(sequence, new Book<>(orders, sequence, 0, 0));
    }

    /** How far a number lies outside those of the messages so far. */
    public long distance(long sequence) {
        return highest < 0 ? Long.MAX_VALUE : Math.max(0, Math.max(lowest - sequence, sequence - highest));
    }

    /** The books that are still to come. */
    public List<Book<M>> books() {
        return List.copyOf(books.values());
    }

    /** The next book; null if there is none. */
    public Book<M> nextBook() {
        return books.isEmpty() ? null : books.firstEntry().getValue();
    }

    /** Takes the next book if it belongs in front of this message; else null. */
    public M takeBookBefore(long sequence) {
        return books.isEmpty() || books.firstKey() >= sequence
                ? null
                : books.pollFirstEntry().getValue().orders;
    }

    /** Takes the next late message if it belongs in front of this one; else null. */
    public M takeLateBefore(long sequence) {
        return late.isEmpty() || late.firstKey() >= sequence
                ? null
                : late.pollFirstEntry().getValue();
    }
}
