package org.tallystick.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.engine.book.SideTable;
import org.tallystick.engine.risk.Quotas;
import org.tallystick.testing.Seeded;

/** With a capacity of 100 ranges, traders have a reserve of 10 and a quota of 4. */
class PaymentReferencesTest {
    private static final int CAPACITY = 100;
    private static final long DAY = MessageLimits.REQUEST_KEY_WINDOW_NS;
    private static final int OPERATOR = 1;
    private static final int ANN = 2;
    private static final int BOB = 3;

    private final List<Range> forgotten = new ArrayList<>();
    private PaymentReferences references = empty();

    private record Range(int participant, long first, long last, long usedNs) {}

    private PaymentReferences empty() {
        Quotas quotas = new Quotas();
        quotas.follow(new Rules(4));
        return new PaymentReferences(
                CAPACITY,
                quotas,
                id -> id == OPERATOR,
                (id, first, last, usedNs) -> forgotten.add(new Range(id, first, last, usedNs)));
    }

    private boolean book(int participant, long reference, long nowNs) {
        boolean hasRoom = references.hasRoom(participant, reference, nowNs);
        if (hasRoom) {
            references.add(participant, reference, nowNs);
        }
        return hasRoom;
    }

    /** Books every tenth number until one is rejected, and returns how many passed. */
    private int fill(int participant, long from, long nowNs) {
        int count = 0;
        while (book(participant, from + 10L * count, nowNs)) {
            count++;
        }
        return count;
    }

    private List<Range> ranges() {
        List<Range> ranges = new ArrayList<>();
        references.cursors(table -> table).forEach((id, cursor) -> {
            while (cursor.remaining() > 0) {
                cursor.next((first, last, usedNs) -> ranges.add(new Range(id, first, last, usedNs)));
            }
        });
        return ranges;
    }

    @Test
    void shouldMergeInAnyOrderButNotAroundTheEnds() {
        LongStream.of(1, Long.MAX_VALUE, -1, Long.MIN_VALUE, 3, 0, 2, -2).forEach(each -> book(ANN, each, 5));
        assertEquals(
                List.of(
                        new Range(ANN, Long.MAX_VALUE, Long.MAX_VALUE, 5),
                        new Range(ANN, Long.MIN_VALUE, Long.MIN_VALUE, 5),
                        new Range(ANN, -2, 3, 5)),
                ranges());
    }

    @Test
    void shouldEvictOnlyWhatWasNotUsedForADay() {
        assertEquals(CAPACITY, fill(OPERATOR, 0, 0));
        assertFalse(book(OPERATOR, 5, DAY - 1));
        assertTrue(book(OPERATOR, 1, DAY - 1), "a consecutive reference needs no room");
        assertTrue(book(OPERATOR, 5, DAY));
        assertEquals(List.of(new Range(OPERATOR, 10, 10, 0)), forgotten);
        assertEquals(1, references.forgottenRanges());
    }

    @Test
    void shouldLetNoTraderEvictOrBlockAnOperator() {
        book(OPERATOR, -7, 0);
        assertEquals(
                List.of(90, 4, 4, 2, 0),
                Stream.of(2, 3, 4, 5, 6).map(id -> fill(id, 0, DAY)).toList());
        assertEquals(List.of(), forgotten);
        assertEquals(CAPACITY, fill(OPERATOR, 0, DAY));
    }

    @Test
    void shouldLetATraderContinueWhileAnotherKeepsTheCapacityFull() {
        LongStream.range(0, 6).forEach(i -> book(BOB, 10 * i, 0));
        assertEquals(84, fill(ANN, 0, DAY));
        assertEquals(List.of(), forgotten, "Ann cannot evict the old ranges of Bob");
        assertEquals(6, fill(BOB, 1_000, DAY));
        assertEquals(
                List.of(BOB),
                forgotten.stream().map(Range::participant).distinct().toList());
    }

    @Test
    void shouldFreeTheReserveAtTheCostOfTheLargest() {
        fill(ANN, 0, 0);
        fill(BOB, 0, 0);
        assertEquals(94, references.traderRanges());
        LongStream.range(100, 110).forEach(i -> book(BOB, 10 * i, DAY));
        assertEquals(90, references.traderRanges());
        assertEquals(
                LongStream.range(0, 14)
                        .mapToObj(i -> new Range(ANN, 10 * i, 10 * i, 0))
                        .toList(),
                forgotten);
    }

    @Test
    void shouldRestoreOnlyWhatAnEngineCanHaveWritten() {
        assertTrue(references.restore(ANN, 10, 20, 5));
        assertFalse(references.restore(ANN, 40, 30, 5));
        assertFalse(references.restore(ANN, 21, 30, 5));
        assertFalse(references.restore(ANN, 0, 30, 5));
        assertFalse(references.restore(ANN, 30, 40, 4));
        fill(OPERATOR, 0, 0);
        assertFalse(references.restore(OPERATOR, 5, 5, 5));
    }

    @Test
    void shouldAgreeWithAPlainSet() {
        Random random = new Random(Seeded.seed(1));
        List<Map<Long, Long>> booked =
                Stream.<Map<Long, Long>>generate(HashMap::new).limit(6).toList();
        int evictions = 0;
        int rejects = 0;
        for (int i = 0; i < 30_000; i++) {
            long nowNs = i * (DAY / 300);
            int id = 1 + random.nextInt(1 + random.nextInt(5));
            long reference = random.nextInt(800 / id) + i / 3 - 500;
            boolean isKnown = booked.get(id).containsKey(reference);
            assertEquals(isKnown, references.contains(id, reference));
            if (!isKnown && book(id, reference, nowNs)) {
                booked.get(id).put(reference, nowNs);
            } else if (!isKnown) {
                rejects++;
            }
            for (Range range : forgotten) {
                long newest = LongStream.rangeClosed(range.first, range.last)
                        .map(booked.get(range.participant)::remove)
                        .max()
                        .orElseThrow();
                assertEquals(newest, range.usedNs);
                assertTrue(nowNs - newest >= DAY);
                evictions++;
            }
            forgotten.clear();
            if (i % 1_000 == 0) {
                List<Range> saved = ranges();
                references = empty();
                saved.forEach(
                        each -> assertTrue(references.restore(each.participant, each.first, each.last, each.usedNs)));
                assertEquals(
                        booked.stream().mapToLong(Map::size).sum(),
                        saved.stream()
                                .mapToLong(each -> each.last - each.first + 1)
                                .sum());
            }
        }
        assertTrue(evictions > 1_000 && rejects > 1_000, evictions + " evictions, " + rejects + " rejects");
    }

    /** An AVL tree needs 1,596 nodes for a height of 15. */
    @Test
    void shouldStayBalancedWhateverTheOrder() {
        for (LongUnaryOperator order : List.<LongUnaryOperator>of(
                i -> i, i -> -i, i -> i % 2 == 0 ? i : 1_000_000 - i, i -> i * 7_919 % 10_007)) {
            RangeSet set = new RangeSet(new SideTable(RangeSet.COLUMNS));
            for (int i = 0; i < 5_000; i++) {
                long number = 2 * order.applyAsLong(i);
                set.add(number, number, i);
                if (set.size() > 1_500) {
                    set.removeOldest((first, last, usedNs) -> assertEquals(first, last));
                }
                assertTrue(set.height() < 15 && 1 << set.height() > set.size());
            }
        }
    }
}
