package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.RowDetail.Recorded.Kind;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.internal.SideFile;

/** Merges mark prices, index prices and fundings into a flow of price levels. They follow the levels of their own time. */
final class Perpetuals implements AutoCloseable {
    private final ImportedMarket market;
    private final Map<String, Perpetual> bySymbol = new TreeMap<>();
    private final Int2ObjectHashMap<Perpetual> byInstrument = new Int2ObjectHashMap<>();
    private final List<TickerFile> files = new ArrayList<>();

    /** Candles of one time follow the order of their files, whatever rows came before. */
    private final Queue<TickerFile> unread =
            new PriorityQueue<>(Comparator.<TickerFile>comparingLong(file -> file.ticker.timeNs)
                    .thenComparingInt(file -> file.ticker.edge == null ? -1 : file.rank));

    /** No funding and no move of a mark price is due before this time. */
    private long dueNs;

    /** Of the last level or trade, or of a later ticker in their log. */
    private long endNs;

    Perpetuals(ImportedMarket market) {
        this.market = market;
    }

    /** Checks a whole file, and opens it again for the merge. Call it before the flow's first row. */
    void add(SideFile side, Set<Kind> kinds, TickerFile.Options options) throws IOException {
        Set<Kind> missing = EnumSet.allOf(Kind.class);
        missing.retainAll(kinds);
        boolean isUnsorted;
        try (TickerFile file = new TickerFile(side, kinds, options)) {
            while (file.next()) {
                bySymbol.computeIfAbsent(
                                file.ticker.symbol, symbol -> new Perpetual(symbol, market, options.rateHours()))
                        .scan(file);
                missing.removeIf(kind -> file.ticker.get(kind) != null);
                endNs = kinds.isEmpty() ? Math.max(endNs, file.ticker.timeNs) : endNs;
            }
            file.addPassedOver(market.counts);
            isUnsorted = file.isUnsorted();
        }
        if (!missing.isEmpty()) {
            String what = switch (missing.iterator().next()) {
                case MARK -> "mark price";
                case INDEX -> "index price";
                case FUNDING -> "funding rate";
            };
            throw side.fault(FlowFormatException.NO_ROW, "no " + what + " in it of " + options.books());
        }
        if (!bySymbol.isEmpty()) {
            market.expectFunding();
        }
        files.add(new TickerFile(side, kinds, options));
        TickerFile merged = files.get(files.size() - 1);
        merged.rank = files.size();
        if (isUnsorted) {
            merged.sort(market.folder());
        }
        readOn(merged);
    }

    private void readOn(TickerFile file) throws IOException {
        if (file.next()) {
            unread.add(file);
        }
    }

    boolean isEmpty() {
        return bySymbol.isEmpty();
    }

    void onDefined(String symbol, Touch touch) {
        Perpetual perpetual = bySymbol.get(symbol);
        if (perpetual != null) {
            perpetual.define(touch);
            byInstrument.put(touch.instrument, perpetual);
        }
    }

    /** Call it when the touch of an instrument has read a message. */
    void onMessage(int instrument, boolean hasMoved) {
        Perpetual perpetual = byInstrument.get(instrument);
        if (perpetual != null) {
            dueNs = Math.min(dueNs, perpetual.onMessage(hasMoved));
        }
    }

    /** Writes what precedes a trade or a message of levels. */
    void before(LevelEvent event) throws IOException {
        // A book of Binance may have no time.
        if (!bySymbol.isEmpty() && event.timeNs() > 0) {
            endNs = Math.max(endNs, event.timeNs());
            writeUntil(event.timeNs() - 1);
            Perpetual perpetual = byInstrument.get(event.instrument());
            if (perpetual != null) {
                perpetual.open(event.timeNs());
            }
        }
    }

    private void writeUntil(long timeNs) throws IOException {
        while (true) {
            if (!unread.isEmpty() && unread.peek().ticker.timeNs <= Math.min(timeNs, dueNs)) {
                TickerFile file = unread.remove();
                // A log that is still being written may have a new symbol by now.
                Perpetual perpetual = bySymbol.get(file.ticker.symbol);
                if (perpetual != null) {
                    perpetual.take(file);
                    dueNs = Math.min(dueNs, perpetual.dueNs());
                }
                readOn(file);
            } else if (dueNs <= timeNs && dueNs < Long.MAX_VALUE) {
                writeDue();
            } else {
                return;
            }
        }
    }

    private void writeDue() {
        long nextNs = Long.MAX_VALUE;
        for (Perpetual perpetual : bySymbol.values()) {
            if (perpetual.dueNs() == dueNs) {
                perpetual.writeDue();
            }
            nextNs = Math.min(nextNs, perpetual.dueNs());
        }
        dueNs = nextNs;
    }

    /** The flow ends with its book: a strategy could otherwise trade at old prices while it sees new marks. */
    void finish() throws IOException {
        writeUntil(endNs);
        for (Perpetual perpetual : bySymbol.values()) {
            perpetual.finish(endNs);
        }
        if (!unread.isEmpty()) {
            market.counts.remarks.add("mark prices and fundings after the last price level, "
                    + Instant.ofEpochSecond(0, endNs) + ", are left out");
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(files);
    }
}
