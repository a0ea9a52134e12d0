package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;
import org.tallystick.flow.imports.internal.SideFile;

/**
 * Puts recorded price levels and trades in sequence. Venues publish them in separate streams, so both wait a while, and
 * each trade goes in front of the first update that can include it.
 */
final class PriceLevels implements CryptoImporter.Mapper {
    private static final String APPROXIMATION =
            "an approximation: the file has price levels, and the flow has one order for each;"
                    + " places in the queue are not real";

    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_WAITING = 100_000;

    private final ImportedMarket market;
    private final boolean hasTrades;
    private final Perpetuals perpetuals;
    private final List<LevelBook> books = new ArrayList<>();
    private final List<Touch> touches = new ArrayList<>();

    /** Null, and the list is empty, unless the trades have a file of their own. */
    private final SideFile tradesFile;

    private final List<TradeCheck> checks = new ArrayList<>();
    private final Queue<Waiting> levels = new ArrayDeque<>();
    private final Queue<Waiting> trades = new PriorityQueue<>(Comparator.comparingLong(Waiting::venueNs)
            .thenComparing(trade -> trade.event.kind())
            .thenComparingLong(Waiting::arrival));

    /** The first level of the message that is being mapped, or null. */
    private LevelEvent message;

    private long venueNs;
    private long arrivals;
    private long lastOrder;

    private record Waiting(LevelEvent event, long venueNs, long arrival) {}

    PriceLevels(ImportedMarket market, boolean hasTrades, SideFile tradesFile, Perpetuals perpetuals) {
        this.tradesFile = tradesFile;
        this.perpetuals = perpetuals;
        this.market = market;
        this.hasTrades = hasTrades;
        market.counts.remarks.add(APPROXIMATION + (hasTrades ? "" : ", and the flow makes no trades"));
    }

    @Override
    public void define(InstrumentSpec spec, int instrument) {
        books.add(new LevelBook(market, instrument, () -> ++lastOrder));
        touches.add(new Touch(market, instrument, spec.priceDecimals()));
        perpetuals.onDefined(spec.symbol(), touches.get(instrument));
        if (tradesFile != null) {
            checks.add(new TradeCheck(tradesFile, spec, touches.get(instrument), books.get(instrument)));
        }
    }

    @Override
    public void take(VenueRecord record, int instrument, long price, long qty) throws IOException {
        LevelEvent event = new LevelEvent(record, instrument, price, qty);
        if (!hasTrades) {
            mapLevel(event);
            return;
        }
        venueNs = record.hasLocalTime ? venueNs : record.timeNs;
        (record.kind.isTrade() ? trades : levels).add(new Waiting(event, venueNs, arrivals++));
        while (levels.size() + trades.size() > MAX_WAITING
                || !levels.isEmpty() && venueNs - levels.peek().venueNs > WAIT_NS) {
            mapNext();
        }
    }

    private void mapNext() throws IOException {
        Waiting level = levels.peek();
        Waiting trade = trades.peek();
        if (level == null || trade != null && isBefore(trade, level)) {
            endMessage();
            LevelEvent event = trades.remove().event;
            market.counts.message(event.kind().letter(), mapTrade(event));
        } else {
            mapLevel(levels.remove().event);
        }
    }

    private Outcome mapTrade(LevelEvent trade) throws IOException {
        perpetuals.before(trade);
        return tradesFile == null || checks.get(trade.instrument()).accepts(trade)
                ? books.get(trade.instrument()).trade(trade)
                : Outcome.FAR_FROM_BOOK;
    }

    /** An update of the same time is the trade's effect. For a snapshot, only the order in the file decides. */
    private boolean isBefore(Waiting trade, Waiting level) {
        boolean isFirst = trade.venueNs == level.venueNs
                ? level.event.kind() == Kind.UPDATE || trade.arrival < level.arrival
                : trade.venueNs < level.venueNs;
        return isFirst && !level.event.isOfSameMessage(message);
    }

    private void mapLevel(LevelEvent event) throws IOException {
        LevelBook book = books.get(event.instrument());
        if (!event.isOfSameMessage(message)) {
            endMessage();
            perpetuals.before(event);
            message = event;
            book.begin(event);
        }
        market.counts.message(
                event.kind().letter(), event.kind() == Kind.SNAPSHOT ? book.list(event) : book.update(event));
    }

    private void endMessage() {
        if (message != null) {
            books.get(message.instrument()).end(message);
            if (tradesFile != null || !perpetuals.isEmpty()) {
                compare(touches.get(message.instrument()), message.timeNs());
            }
            message = null;
        }
    }

    /** Shows the side files the book after a message. */
    private void compare(Touch touch, long timeNs) {
        long beforeNs = touch.timeNs;
        boolean hasMoved = touch.read(timeNs);
        if (tradesFile != null) {
            checks.get(touch.instrument).onMessage(beforeNs);
        }
        perpetuals.onMessage(touch.instrument, hasMoved);
    }

    @Override
    public void finish() throws IOException {
        while (!levels.isEmpty() || !trades.isEmpty()) {
            mapNext();
        }
        endMessage();
        books.forEach(LevelBook::finish);
        for (TradeCheck check : checks) {
            check.finish();
        }
        market.counts.remark(
                "gaps in the numbers of the updates, so that levels may be wrong", market.counts.sequenceGaps);
        market.counts.remark(
                "snapshots behind newer updates, which were kept",
                books.stream().mapToLong(book -> book.lateSnapshots).sum());
        market.counts.remark(
                "trades of more than their level showed, which was raised first",
                books.stream().mapToLong(book -> book.raisedLevels).sum());
    }
}
