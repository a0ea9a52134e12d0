package org.tallystick.flow.run;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.events.CommandRejectedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MassCancelRejectedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.Contingency;
import org.tallystick.flow.CsvFile;
import org.tallystick.flow.JsonFile;

/**
 * Makes the files of a run from the event stream alone: trades and depth as they come, the book at the end. The cause of a
 * transaction, session and clientSeq, gives its row.
 */
final class RunFiles implements EventHandler, AutoCloseable {
    private final Path folder;
    private final RowLedger ledger;
    private final int sessionId;
    private final long lastSeqBefore;
    private final MarketReplica market;
    private final CsvFile trades;
    private final DepthFile depth;
    private final Map<String, Traded> tradedBefore = new HashMap<>();
    private final Map<RejectReason, Long> rejected = new EnumMap<>(RejectReason.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final OrderRejectedDecoder orderRejected = new OrderRejectedDecoder();
    private final OrderChangeRejectedDecoder changeRejected = new OrderChangeRejectedDecoder();
    private final MassCancelRejectedDecoder massCancelRejected = new MassCancelRejectedDecoder();
    private final CommandRejectedDecoder commandRejected = new CommandRejectedDecoder();

    private boolean isOurs;
    private long row;
    private long timeNs;
    private long tradeCount;

    /** What an instrument has traded, in the units of {@link ReplicaBook}. */
    private record Traded(long trades, BigInteger quantity, BigInteger notional) {}

    /**
     * Begins the files of a run whose rows come from a session. Trades up to event {@code lastSeqBefore} are those of
     * earlier flows.
     */
    RunFiles(FlowRun run, RowLedger ledger, int sessionId, long lastSeqBefore) throws IOException {
        this.folder = run.out();
        this.ledger = ledger;
        this.sessionId = sessionId;
        this.lastSeqBefore = lastSeqBefore;
        clear(folder);
        market = new MarketReplica(run.depthLevels() > 0);
        trades = new CsvFile(
                folder.resolve("trades.csv"), "seq,time_ns,symbol,price,qty,buy_cl_ord_id,sell_cl_ord_id,aggressor");
        depth = run.depthLevels() > 0 ? new DepthFile(folder.resolve("depth.csv"), run.depthLevels()) : null;
    }

    /** Makes the folder where it is missing, and removes the files of an earlier run from it. */
    static void clear(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (String name : List.of("trades.csv", "book.csv", "depth.csv", "summary.json")) {
            Files.deleteIfExists(folder.resolve(name));
        }
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        timeNs = frame.engineTime();
        isOurs = frame.causeSessionId() == sessionId;
        row = isOurs ? ledger.row(frame.causeClientSeq()) : RowLedger.NONE;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (seq == lastSeqBefore + 1) {
            market.books()
                    .forEach(book -> tradedBefore.put(
                            book.symbol(), new Traded(book.trades(), book.tradedQty(), book.tradedNotional())));
        }
        market.onEvent(templateId, buffer, offset);
        switch (templateId) {
            case TradeDecoder.TEMPLATE_ID -> {
                if (seq > lastSeqBefore) {
                    onTrade(trade.wrapAndApplyHeader(buffer, offset, header));
                }
            }
            case OrderRejectedDecoder.TEMPLATE_ID ->
                onRejected(
                        orderRejected.wrapAndApplyHeader(buffer, offset, header).reason());
            case OrderChangeRejectedDecoder.TEMPLATE_ID ->
                onRejected(changeRejected
                        .wrapAndApplyHeader(buffer, offset, header)
                        .reason());
            case MassCancelRejectedDecoder.TEMPLATE_ID ->
                onRejected(massCancelRejected
                        .wrapAndApplyHeader(buffer, offset, header)
                        .reason());
            case CommandRejectedDecoder.TEMPLATE_ID ->
                onCommandRejected(commandRejected.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                // The replica has it.
            }
        }
    }

    private void onTrade(TradeDecoder event) {
        ReplicaBook book = market.book(event.instrumentId());
        trades.number(++tradeCount)
                .number(timeNs)
                .userText(book.symbol())
                .decimal(event.price(), book.priceDecimals())
                .decimal(event.quantity(), book.qtyDecimals())
                .number(event.buy().clOrdId())
                .number(event.sell().clOrdId())
                .text(
                        switch (event.aggressor()) {
                            case BUY -> "B";
                            case SELL -> "S";
                            default -> "N";
                        })
                .endRow();
    }

    private void onCommandRejected(CommandRejectedDecoder event) {
        if (isOurs && row == RowLedger.NONE) {
            throw new EventStreamException("the exchange refused the definition of instrument or account "
                    + event.entityId() + " of the flow: " + event.reason());
        }
        int rows = switch (event.refTemplateId()) {
            case NewOrderPairDecoder.TEMPLATE_ID -> Contingency.OCO.rows;
            case NewOrderBracketDecoder.TEMPLATE_ID -> Contingency.BRACKET.rows;
            default -> 1;
        };
        for (int i = 0; i < rows; i++) {
            onRejected(event.reason());
        }
    }

    private void onRejected(RejectReason reason) {
        if (row != RowLedger.NONE) {
            rejected.merge(reason, 1L, Long::sum);
        }
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        market.onCommit();
        if (depth != null && row != RowLedger.NONE) {
            for (ReplicaBook book : market.books()) {
                depth.onRow(row, timeNs, book);
            }
        }
    }

    /** Writes the book and the figures, if the market of the events has the hash that the exchange has reported. */
    RunSummary finish(String mode, RowFeed feed, long marketHash, long stateHash, long wallNs, RunSummary.Log log)
            throws IOException {
        if (market.marketHash() != marketHash) {
            throw new EventStreamException("the market rebuilt from the events has the hash " + hex(market.marketHash())
                    + ", the exchange says " + hex(marketHash));
        }
        writeBook();
        feed.refused().forEach((reason, count) -> rejected.merge(reason, count, Long::sum));
        long refused = rejected.values().stream().mapToLong(Long::longValue).sum();
        RunSummary summary = new RunSummary(
                mode,
                feed.rows(),
                feed.rowsByAction(),
                feed.rows() - refused,
                refused,
                rejected,
                tradeCount,
                symbols(),
                market.openOrders(),
                hex(marketHash),
                hex(stateHash),
                wallNs,
                (long) (feed.rows() * 1e9 / Math.max(1, wallNs)),
                timeNs,
                log);
        JsonFile.write(folder.resolve("summary.json"), summary);
        return summary;
    }

    private static String hex(long hash) {
        return String.format(Locale.ROOT, "%016x", hash);
    }

    /** Bids from the best price down, then asks from the best up, each price by priority. */
    private void writeBook() throws IOException {
        try (CsvFile csv =
                new CsvFile(folder.resolve("book.csv"), "symbol,side,price,cl_ord_id,open_qty,displayed_qty")) {
            for (ReplicaBook book : market.books()) {
                writeOrders(csv, book, "B", book.bidsFromBest());
                writeOrders(csv, book, "S", book.asksFromBest());
            }
        }
    }

    private static void writeOrders(CsvFile csv, ReplicaBook book, String side, Iterable<ReplicaLevel> levels) {
        for (ReplicaLevel level : levels) {
            for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                csv.userText(book.symbol())
                        .text(side)
                        .decimal(order.price(), book.priceDecimals())
                        .number(order.clOrdId())
                        .decimal(order.leavesQty(), book.qtyDecimals())
                        .decimal(order.displayedQty(), book.qtyDecimals())
                        .endRow();
            }
        }
    }

    /** What the flow made each instrument trade. */
    private Map<String, RunSummary.Traded> symbols() {
        Map<String, RunSummary.Traded> symbols = new LinkedHashMap<>();
        for (ReplicaBook book : market.books()) {
            Traded before = tradedBefore.getOrDefault(book.symbol(), new Traded(0, BigInteger.ZERO, BigInteger.ZERO));
            BigInteger quantity = book.tradedQty().subtract(before.quantity);
            BigInteger notional = book.tradedNotional().subtract(before.notional);
            int notionalDecimals = book.priceDecimals() + book.qtyDecimals();
            symbols.put(
                    book.symbol(),
                    new RunSummary.Traded(
                            book.trades() - before.trades,
                            new BigDecimal(quantity, book.qtyDecimals()).toPlainString(),
                            new BigDecimal(notional, notionalDecimals).toPlainString()));
        }
        return symbols;
    }

    @Override
    public void close() throws IOException {
        try (trades;
                depth) {
            // Closing is all there is.
        }
    }

    /** Writes {@code depth.csv}: after every row that changed the best N levels of its symbol, those levels. */
    static final class DepthFile implements AutoCloseable {
        private static final int FIELDS = 3;

        private static final class Written {
            final long[] values;
            long changes = -1;

            Written(int length) {
                values = new long[length];
                Arrays.fill(values, Long.MIN_VALUE);
            }
        }

        private final CsvFile csv;
        private final int levels;
        private final long[] now;
        private final Int2ObjectHashMap<Written> written = new Int2ObjectHashMap<>();

        DepthFile(Path file, int levels) throws IOException {
            this.levels = levels;
            this.now = new long[levels * 2 * (FIELDS + 1)];
            StringBuilder header = new StringBuilder("row,time_ns,symbol");
            for (int i = 1; i <= levels; i++) {
                for (String field : List.of("bid_px", "bid_qty", "bid_orders", "ask_px", "ask_qty", "ask_orders")) {
                    header.append(',').append(field).append('_').append(i);
                }
            }
            csv = new CsvFile(file, header.toString());
        }

        /** Writes the book's best levels where they changed since the last time. */
        void onRow(long row, long timeNs, ReplicaBook book) {
            Written last = written.computeIfAbsent(book.instrumentId(), id -> new Written(now.length));
            if (last.changes == book.changes()) {
                return;
            }
            last.changes = book.changes();
            Arrays.fill(now, Long.MIN_VALUE);
            fill(0, book.bidsFromBest());
            fill(1, book.asksFromBest());
            if (Arrays.equals(now, last.values)) {
                return;
            }
            System.arraycopy(now, 0, last.values, 0, now.length);
            csv.number(row).number(timeNs).userText(book.symbol());
            Iterator<ReplicaLevel> bids = book.bidsFromBest().iterator();
            Iterator<ReplicaLevel> asks = book.asksFromBest().iterator();
            for (int i = 0; i < levels; i++) {
                put(book, bids);
                put(book, asks);
            }
            csv.endRow();
        }

        private void fill(int side, Iterable<ReplicaLevel> fromBest) {
            int at = side * (FIELDS + 1);
            int count = 0;
            for (ReplicaLevel level : fromBest) {
                if (count++ == levels) {
                    return;
                }
                now[at] = level.price();
                now[at + 1] = level.quantity();
                now[at + 2] = level.count();
                now[at + 3] = level.fitsLong()
                        ? 0
                        : level.wideQuantity().shiftRight(Long.SIZE).longValue() + 1;
                at += 2 * (FIELDS + 1);
            }
        }

        private void put(ReplicaBook book, Iterator<ReplicaLevel> fromBest) {
            if (!fromBest.hasNext()) {
                csv.empty().empty().empty();
                return;
            }
            ReplicaLevel level = fromBest.next();
            csv.decimal(level.price(), book.priceDecimals());
            if (level.fitsLong()) {
                csv.decimal(level.quantity(), book.qtyDecimals());
            } else {
                csv.decimal(level.wideQuantity(), book.qtyDecimals());
            }
            csv.number(level.count());
        }

        @Override
        public void close() throws IOException {
            csv.close();
        }
    }
}
