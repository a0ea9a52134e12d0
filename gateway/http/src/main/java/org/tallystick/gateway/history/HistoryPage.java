package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.RowRange;
import org.tallystick.archive.table.EventRow;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.market.Sparse;

/** The part of a list that a request asks for. Its range has one row more, which shows whether there is a next page. */
public record HistoryPage(RowRange range, boolean isNewestFirst) {
    private static final int DEFAULT_ROWS = 100;
    private static final int MAX_ROWS = 1_000;

    /** A page of events, up to the market's last one. */
    static HistoryPage ofEvents(Call call, long seq) {
        long before = call.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        return new HistoryPage(
                new RowRange(
                        call.number("after", 0, Long.MAX_VALUE, 0),
                        Math.min(seq, before - 1),
                        call.timeNs("from", Long.MIN_VALUE),
                        call.timeNs("until", Long.MAX_VALUE),
                        isForward(call),
                        limit(call)),
                "desc".equals(order(call)));
    }

    /** A page of intervals, which their starts name. */
    static HistoryPage ofIntervals(Call call, long seq) {
        long untilNs = Math.min(call.timeNs("until", Long.MAX_VALUE), call.timeNs("before", Long.MAX_VALUE));
        long afterNs = Math.min(call.timeNs("after", Long.MIN_VALUE), Long.MAX_VALUE - 1);
        long fromNs = Math.max(call.timeNs("from", Long.MIN_VALUE), afterNs + 1);
        return new HistoryPage(
                new RowRange(0, seq, fromNs, untilNs, isForward(call), limit(call)), "desc".equals(order(call)));
    }

    private static boolean isForward(Call call) {
        return order(call) == null ? call.param("after") != null : "asc".equals(order(call));
    }

    private static String order(Call call) {
        return call.word("order", "asc", "desc");
    }

    /** Refuses a request whose whole span lies before what is kept. */
    static void requireKept(Call call, HistoryStart start, boolean isOfIntervals) {
        if (call.timeNs("until", Long.MAX_VALUE) <= start.afterNs() + 1) {
            throw notKept(start, "until");
        }
        boolean isBefore = isOfIntervals
                ? call.timeNs("before", Long.MAX_VALUE) <= start.afterNs() + 1
                : call.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE) <= start.afterSeq() + 1;
        if (isBefore) {
            throw notKept(start, "before");
        }
    }

    /** Says where the history begins. CSV cannot, so a page that lacks rows for that reason is rejected. */
    static void putStart(Call call, ObjectNode answer, HistoryStart start, boolean isOfIntervals) {
        answer.set("keptFrom", Sparse.keptFrom(start));
        boolean isAfter = isOfIntervals
                ? call.timeNs("after", Long.MIN_VALUE) >= start.afterNs()
                : call.number("after", 0, Long.MAX_VALUE, 0) >= start.afterSeq();
        boolean isShort = !isAfter
                && call.timeNs("from", Long.MIN_VALUE) < start.afterNs()
                && (isForward(call) || !answer.has("next"));
        if (isShort && call.wantsCsv() && !call.acceptsPart()) {
            ApiException error = notKept(start, "from");
            error.body()
                    .put(
                            "message",
                            "the list lacks older rows: " + describe(start)
                                    + ". Give a later from, or add partial=true");
            throw error;
        }
    }

    static ApiException notKept(HistoryStart start, String field) {
        ApiException error = new ApiException(410, "HISTORY_NOT_KEPT", "this is too old: " + describe(start), field);
        error.body().set("keptFrom", Sparse.keptFrom(start));
        return error;
    }

    static String describe(HistoryStart start) {
        return "this gateway's history begins with event " + (start.afterSeq() + 1) + ", after "
                + ApiText.time(start.afterNs());
    }

    /** Its range without what is not kept whole. Live orders keep older rows, which no list may show. */
    RowRange kept(HistoryStart start) {
        return range.after(start.afterSeq());
    }

    /** The same for intervals. One that began before the history would lack trades. */
    RowRange keptIntervals(HistoryStart start) {
        return new RowRange(
                start.afterSeq(),
                range.lastSeq(),
                Math.max(range.fromNs(), start.isWhole() ? Long.MIN_VALUE : start.afterNs() + 1),
                range.untilNs(),
                range.isForward(),
                range.limit());
    }

    /** {@return the most events or intervals that a request wants} */
    public static int rows(Call call) {
        return call.rows(DEFAULT_ROWS, MAX_ROWS);
    }

    private static int limit(Call call) {
        return rows(call) + 1;
    }

    /** Adds the events that were found. A row may give no item, or two: a trade between two own orders. */
    ObjectNode put(ObjectNode answer, String field, List<EventRow> found, Function<EventRow, Stream<ObjectNode>> json) {
        return put(answer, field, found, json, row -> LongNode.valueOf(row.seq()));
    }

    /** Adds the intervals that were found. */
    ObjectNode putIntervals(ObjectNode answer, String field, List<ObjectNode> found) {
        return put(answer, field, found, Stream::of, interval -> interval.get("time"));
    }

    private <T> ObjectNode put(
            ObjectNode answer,
            String field,
            List<T> found,
            Function<T, Stream<ObjectNode>> json,
            Function<T, JsonNode> key) {
        List<T> shown = new ArrayList<>(found.subList(0, Math.min(found.size(), range.limit() - 1)));
        if (!range.isForward() && !isNewestFirst) {
            Collections.reverse(shown);
        }
        answer.putArray(field).addAll(shown.stream().flatMap(json).toList());
        return shown.size() == found.size() ? answer : answer.set("next", key.apply(found.get(shown.size() - 1)));
    }

    /** Searches so many events from the near end of the range. If more lie beyond them, the answer has a next page. */
    ObjectNode search(
            long events,
            String field,
            Function<RowRange, List<EventRow>> rows,
            Function<EventRow, Stream<ObjectNode>> json) {
        boolean isCut = range.lastSeq() - range.afterSeq() > events;
        RowRange part = new RowRange(
                isCut && !range.isForward() ? range.lastSeq() - events : range.afterSeq(),
                isCut && range.isForward() ? range.afterSeq() + events : range.lastSeq(),
                range.fromNs(),
                range.untilNs(),
                range.isForward(),
                range.limit());
        ObjectNode answer =
                put(Sparse.object(), field, part.afterSeq() < part.lastSeq() ? rows.apply(part) : List.of(), json);
        return isCut && !answer.has("next")
                ? answer.put("next", range.isForward() ? part.lastSeq() : part.afterSeq() + 1)
                : answer;
    }
}
