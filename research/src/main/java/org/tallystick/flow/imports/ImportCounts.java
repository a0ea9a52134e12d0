package org.tallystick.flow.imports;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.InternalApi;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowReader;

/** Counts what an import reads and writes. */
public final class ImportCounts {
    private static final int TYPES = 1 << Byte.SIZE;
    private static final int RENAMINGS_TOLD = 10;

    /** Executions of displayed orders in continuous trading and in crossed books, those of unknown orders included. */
    public long executions;

    /** Executions of market by order in a crossed book, one for each order of an auction. */
    public long executionsInAuctions;

    /** Fills in auctions of orders that were never in the book: the flow enters them just before the uncross. */
    public long ordersOnlyInAuctions;

    /** Executions of more than the order displayed: the flow first gives it that quantity. */
    public long executionsOfReserves;

    /** Call phases that no status announced, but an order that crossed the book. */
    public long callPhasesInferred;

    /** Executions in continuous trading whose order is not in the book: they are not in the flow. */
    public long executionsOfUnknownOrders;

    /** Executions that were recorded at another price than the order's, which the flow has. */
    public long executionsAtOtherPrices;

    /** Executions outside continuous trading: the flow takes their quantity off the order. */
    public long executionsOutsideTrading;

    /**
     * Executions of an order that was not the first of its side, or that an uncross cannot make: the flow takes their
     * quantity off the order.
     */
    public long executionsOutOfTurn;

    /** Orders that got another id, because theirs was taken or no id of a flow. */
    public long ordersWithNewIds;

    /** Orders that the flow cancels because the recording shows that they are gone, though not their end. */
    public long staleOrders;

    /** Instruments whose recorded symbol is not that of the flow. */
    public long symbolsRenamed;

    /** Rows whose recorded time lies before that of the row in front of them, which they got. */
    public long timesMovedForward;

    /** Places where sequence numbers are missing, and orders may have been lost. */
    public long sequenceGaps;

    /** What the importer chose or found, beyond the counts, in a line each. */
    public final List<String> remarks = new ArrayList<>();

    /** What the instruments file says of each instrument. */
    public final List<Terms> instrumentTerms = new ArrayList<>();

    /** Columns and keys that the format does not have, each with the nearest known one or an empty text. */
    public final Map<String, String> unknownNames = new LinkedHashMap<>();

    /** Tardis's id of the venue of the symbols that name none; empty if it is unknown. */
    String venue = "";

    private final long[][] messages = new long[TYPES][Outcome.values().length];
    private final long[] rows = new long[FlowAction.values().length];

    ImportCounts() {}

    /** Messages of one type, which is a letter or digit, with one outcome. */
    public record Line(String type, Outcome outcome, long count) {}

    /**
     * The terms of an instrument as text. An origin is {@code given}, {@code inferred}, {@code standard} for the format's
     * own, or {@code assumed} where the recording has too few different numbers.
     */
    public record Terms(
            String symbol,
            String tick,
            String tickOrigin,
            String lot,
            String lotOrigin,
            String multiplier,
            String currency) {}

    /** Notes the venue of a file. The first file of an import decides. */
    @InternalApi
    public void recordedAt(String id) {
        venue = venue.isEmpty() ? id : venue;
    }

    public void message(int type, Outcome outcome) {
        messages[type & TYPES - 1][outcome.ordinal()]++;
    }

    /** A file of options has thousands of such symbols, so only the first ones get a line. */
    void renamed(String recorded, String symbol) {
        symbolsRenamed++;
        if (symbolsRenamed <= RENAMINGS_TOLD) {
            remarks.add("renamed the symbol \"" + recorded + "\" to " + symbol);
        } else if (symbolsRenamed == RENAMINGS_TOLD + 1) {
            remarks.add("renamed more symbols: the instruments file has each recorded one in its column name");
        }
    }

    void beginIn1970(long timeNs) {
        if (rows() == 0 && !FlowReader.canBeginAt(timeNs)) {
            throw new MismatchException(
                    "its first time is " + Instant.ofEpochSecond(0, timeNs) + ", so it seems to be in the wrong unit");
        }
        remarks.add("the flow begins in 1970: its first time, " + timeNs
                + ", is not a date since 2004 in any unit and was taken as nanoseconds");
    }

    /** Adds a remark with a count, unless that is 0. */
    public void remark(String what, long count) {
        if (count > 0) {
            remarks.add(what + ": " + count);
        }
    }

    void row(FlowAction action) {
        rows[action.ordinal()]++;
    }

    /** Messages by type and outcome, only those that there are. */
    public List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        for (int type = 0; type < TYPES; type++) {
            for (Outcome outcome : Outcome.values()) {
                long count = messages[type][outcome.ordinal()];
                if (count > 0) {
                    String name =
                            type > ' ' && type <= '~' ? String.valueOf((char) type) : String.format("0x%02x", type);
                    lines.add(new Line(name, outcome, count));
                }
            }
        }
        return lines;
    }

    @JsonProperty
    public long messages() {
        return lines().stream().mapToLong(Line::count).sum();
    }

    @JsonProperty("messages_mapped")
    public long mapped() {
        return byType(Outcome.MAPPED).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @JsonProperty("messages_skipped")
    public long skipped() {
        return messages() - mapped();
    }

    @JsonProperty("mapped_by_type")
    Map<String, Long> mappedByType() {
        return byType(Outcome.MAPPED);
    }

    @JsonProperty("skipped_by_reason")
    Map<Outcome, Map<String, Long>> skippedByReason() {
        Map<Outcome, Map<String, Long>> skipped = new EnumMap<>(Outcome.class);
        lines().forEach(line -> skipped.put(line.outcome(), byType(line.outcome())));
        skipped.remove(Outcome.MAPPED);
        return skipped;
    }

    private Map<String, Long> byType(Outcome outcome) {
        Map<String, Long> counts = new LinkedHashMap<>();
        lines().stream()
                .filter(line -> line.outcome() == outcome)
                .forEach(line -> counts.put(line.type(), line.count()));
        return counts;
    }

    @JsonProperty
    public long rows() {
        return Arrays.stream(rows).sum();
    }

    @JsonProperty("rows_by_action")
    Map<FlowAction, Long> rowsByAction() {
        Map<FlowAction, Long> byAction = new EnumMap<>(FlowAction.class);
        for (FlowAction action : FlowAction.values()) {
            if (FlowAction.NAMED.contains(action) || rows[action.ordinal()] > 0) {
                byAction.put(action, rows[action.ordinal()]);
            }
        }
        return byAction;
    }

    /** Counts a message that got the time of the one before, since its own was earlier. */
    public void timeMovedForward() {
        timesMovedForward++;
    }
}
