package org.tallystick.flow.imports.crypto;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.internal.PriceCheck;
import org.tallystick.flow.imports.internal.SideFile;

/** Compares Binance's file of snapshots with the updates that it is to complete, in the first pass. */
final class SnapshotCheck {
    private static final long MARGIN_NS = TimeUnit.HOURS.toNanos(1);
    private static final int PRICES_COMPARED = 1000;

    /** Of this many updates, at least one is near the snapshot. Fewer may all be of deep levels, but not of another scale. */
    private static final int FEWEST_PRICES = 20;

    private static final double NEAR = 1.05;
    private static final double OTHER_SCALE = 2;

    private final SideFile file;
    private final Map<String, Extent> snapshots = new LinkedHashMap<>();
    private final Map<String, Extent> updates = new HashMap<>();
    private final SideFile.Rows unsorted = new SideFile.Rows();

    /** What the levels of one symbol span in one file. */
    private static final class Extent {
        final TimeSpan times = new TimeSpan();
        long firstRow;
        long firstId = Long.MAX_VALUE;
        long lastId = VenueRecord.NO_NUMBER;
        long message;

        /** The range of the first prices of the snapshots. */
        double low = Double.MAX_VALUE;

        double high;

        /** How many prices were compared, and how many of the updates' lie near that range, or within its scale. */
        int prices;

        int near;
        int inScale;

        void add(VenueRecord level, long fromId) {
            times.add(level.timeNs);
            firstId = Math.min(firstId, fromId);
            lastId = Math.max(lastId, level.id);
        }

        boolean takesPrice(VenueRecord level) {
            boolean isTaken = prices < PRICES_COMPARED && level.price.signum() > 0;
            prices += isTaken ? 1 : 0;
            return isTaken;
        }
    }

    SnapshotCheck(SideFile file) {
        this.file = file;
    }

    void onSnapshot(VenueRecord level, long row) {
        Extent extent = snapshots.computeIfAbsent(level.symbol, symbol -> new Extent());
        extent.firstRow = extent.firstRow == 0 ? row : extent.firstRow;
        boolean isOlder = level.id < extent.lastId && (level.timeNs <= extent.times.lastNs || level.hasLocalTime);
        if (level.message != extent.message && isOlder) {
            unsorted.add(row);
        }
        extent.message = level.message;
        extent.add(level, level.id);
        if (extent.takesPrice(level)) {
            extent.low = Math.min(extent.low, level.price.doubleValue());
            extent.high = Math.max(extent.high, level.price.doubleValue());
        }
    }

    /** Takes a level of the main file. Its price counts from the first snapshot on. */
    void onUpdate(VenueRecord level) {
        Extent extent = updates.computeIfAbsent(level.symbol, symbol -> new Extent());
        extent.add(level, level.kind == VenueRecord.Kind.SNAPSHOT ? level.id : level.previousId);
        Extent books = snapshots.get(level.symbol);
        if (books != null && books.prices > 0 && extent.takesPrice(level)) {
            double ratio = new PriceCheck.Range(books.low, books.high, 0).ratio(level.price.doubleValue());
            extent.near += ratio <= NEAR ? 1 : 0;
            extent.inScale += ratio < OTHER_SCALE ? 1 : 0;
        }
    }

    void finish(BookSymbols books) throws FlowFormatException {
        if (!updates.isEmpty() && snapshots.isEmpty()) {
            file.doubt(FlowFormatException.NO_ROW, "has no snapshot of " + books + ", so levels may be missing");
        } else if (!updates.isEmpty() && Collections.disjoint(snapshots.keySet(), updates.keySet())) {
            Map.Entry<String, Extent> first = snapshots.entrySet().iterator().next();
            file.reject(
                    first.getValue().firstRow,
                    "the snapshots are of " + JsonLines.shown(first.getKey())
                            + ", and none is of a symbol with updates");
        }
        if (books.only() != null && snapshots.size() == 1) {
            String named = books.ofFile(file, books.only());
            if (!named.equals(books.only())) {
                file.doubt(FlowFormatException.NO_ROW, books.contradiction(named));
            }
        }
        file.doubt(unsorted, "the snapshot is older than one before it, so it comes too late; sort the file by time");
        snapshots.forEach((symbol, extent) -> {
            String problem = problem(extent, updates.get(symbol));
            if (problem != null && !updates.isEmpty()) {
                file.doubt(extent.firstRow, "the snapshots of " + symbol + " " + problem);
            }
        });
    }

    private static String problem(Extent books, Extent changes) {
        if (changes == null) {
            return "have no updates, so that book stands still; --symbol leaves it out";
        }
        if (changes.near * FEWEST_PRICES < changes.prices
                && (changes.prices >= FEWEST_PRICES || changes.inScale == 0)) {
            return "are far from the prices of the updates: are they of another symbol or unit?";
        }
        boolean isNumbered = books.lastId >= 0 && changes.firstId > 0;
        if (isNumbered && (books.lastId < changes.firstId || books.firstId > changes.lastId)) {
            return "have the numbers " + books.firstId + " to " + books.lastId + " and the updates " + changes.firstId
                    + " to " + changes.lastId + ", so levels are missing or stale: are they of another symbol or time?";
        }
        boolean isBeyond = !books.times.isEmpty()
                && (changes.times.beginsAfter(books.times.firstNs, MARGIN_NS)
                        || changes.times.endsBefore(books.times.lastNs, MARGIN_NS));
        return isBeyond
                ? "are " + books.times + " and the updates only " + changes.times
                        + ", so the book stands still in between"
                : null;
    }
}
