package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Merges a page of each shard's events by their times. Each shard keeps its own order and its own place, so no row is lost or
 * repeated, whatever their clocks say.
 */
final class HistoryMerge {
    /** The events of a shard that were not taken yet, each with its rows; and where the shard's own next page begins, or null. */
    private record Page(int shard, Deque<List<JsonNode>> events, JsonNode next) {
        Instant time() {
            return timeOf(events.element().get(0));
        }

        /** Its next event, which has not been read, may come before those of the others. */
        boolean isUsedUp() {
            return events.isEmpty() && next != null;
        }
    }

    private final boolean isForward;
    private final SortedMap<Integer, Long> places;
    private final List<Page> pages = new ArrayList<>();

    /** The places are the request's {@code after}, or backwards its {@code before}. A shard without a page keeps its own. */
    HistoryMerge(boolean isForward, SortedMap<Integer, Long> places) {
        this.isForward = isForward;
        this.places = new TreeMap<>(places);
    }

    /** Takes rows in the direction of the paging. */
    void add(int shard, JsonNode rows, JsonNode next) {
        Deque<List<JsonNode>> events = new ArrayDeque<>();
        for (JsonNode row : rows) {
            if (events.isEmpty() || seqOf(events.getLast().get(0)) != seqOf(row)) {
                events.add(new ArrayList<>());
            }
            events.getLast().add(row);
        }
        pages.add(new Page(shard, events, next));
        // Events that come later belong to no older page.
        places.putIfAbsent(shard, isForward ? 0 : rows.isEmpty() ? 1 : seqOf(rows.get(0)) + 1);
    }

    /** Times of six and of nine decimals do not sort as text. */
    static Instant timeOf(JsonNode row) {
        return Instant.parse(row.get("time").asText());
    }

    private static long seqOf(JsonNode row) {
        return row.get("seq").asLong();
    }

    /** {@return the rows of so many events at most} The rows of one event stay together, and in their order. */
    List<JsonNode> take(int limit, boolean isReversed) {
        Comparator<Page> byTime = Comparator.comparing(Page::time).thenComparingInt(Page::shard);
        List<List<JsonNode>> taken = new ArrayList<>();
        while (taken.size() < limit && pages.stream().noneMatch(Page::isUsedUp)) {
            Optional<Page> first =
                    pages.stream().filter(page -> !page.events.isEmpty()).min(isForward ? byTime : byTime.reversed());
            if (first.isEmpty()) {
                break;
            }
            List<JsonNode> event = first.get().events.remove();
            places.put(first.get().shard, seqOf(event.get(0)));
            taken.add(event);
        }
        pages.stream().filter(Page::isUsedUp).forEach(page -> places.put(page.shard, page.next.asLong()));
        if (isReversed) {
            Collections.reverse(taken);
        }
        return taken.stream().flatMap(List::stream).toList();
    }

    boolean hasMore() {
        return pages.stream().anyMatch(page -> !page.events.isEmpty() || page.next != null);
    }

    SortedMap<Integer, Long> places() {
        return places;
    }
}
