package org.tallystick.flow.run;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.entry.AuctionIndicativeRequestDecoder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.events.CommandRejectedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MassCancelRejectedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.Contingency;
import org.tallystick.flow.CsvFile;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.JsonFile;
import org.tallystick.flow.report.ClearingReport;

/**
 * Makes the files of a run from the event stream alone: trades and depth as they come, the book at the end. The cause of a
 * transaction, session and clientSeq, gives its row.
 */
final class RunFiles implements EventHandler, AutoCloseable {
    static final String MMP = "mmp.csv";
    private static final String BUSTS = "busts.csv";

    private final Path folder;
    private final RowLedger ledger;
    private final int sessionId;
    private final long lastSeqBefore;
    private final MarketReplica market;
    private final CsvFile trades;
    private final DepthFile depth;
    private final ClearingReport report = new ClearingReport();

    private final Instruments instruments;
    private final RefusalsFile refusals;
    private final LateCsv triggers;
    private final LateCsv busts;

    /** The decimals of the fees of each cleared instrument, by its id. */
    private final Map<Integer, Integer> feeDecimals = new HashMap<>();

    private final Map<Integer, Traded> tradedBefore = new HashMap<>();

    /** The books that this flow has delisted; {@link #depth} has seen the end of the first so many. */
    private final List<ReplicaBook> delisted = new ArrayList<>();

    private int delistedInDepth;
    private final Map<RejectReason, Long> rejected = new EnumMap<>(RejectReason.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final OrderRejectedDecoder orderRejected = new OrderRejectedDecoder();
    private final OrderChangeRejectedDecoder changeRejected = new OrderChangeRejectedDecoder();
    private final MassCancelRejectedDecoder massCancelRejected = new MassCancelRejectedDecoder();
    private final CommandRejectedDecoder commandRejected = new CommandRejectedDecoder();

    private final TradeBustedDecoder busted = new TradeBustedDecoder();

    /** A bit for each row of the present mass quote that has counted as rejected. */
    private int rejectedQuotes;

    private long bustCount;
    private long lastTradeBefore;

    private RowLedger.Together together;
    private AskedRow asked;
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
    RunFiles(
            FlowRun run,
            Instruments instruments,
            FlowNumbers numbers,
            RowLedger ledger,
            int sessionId,
            long lastSeqBefore,
            FlowRun.Listener listener)
            throws IOException {
        this.folder = run.out();
        this.instruments = instruments;
        this.ledger = ledger;
        this.sessionId = sessionId;
        this.lastSeqBefore = lastSeqBefore;
        clear(folder);
        market = new MarketReplica(run.depthLevels() > 0);
        trades = new CsvFile(
                folder.resolve("trades.csv"),
                "seq,time_ns,symbol,price,qty,buy_cl_ord_id,sell_cl_ord_id,aggressor"
                        + (instruments.hasAssets() ? ",buy_account,sell_account,buy_fee,sell_fee" : ""));
        triggers =
                new LateCsv(folder.resolve(MMP), "row,time_ns,account,symbol,mmp_group,limit,bought,sold,frozen_until");
        busts = new LateCsv(folder.resolve(BUSTS), "seq,time_ns,symbol,price,qty,buy_cl_ord_id,sell_cl_ord_id");
        refusals = new RefusalsFile(folder, instruments.hasAssets(), listener);
        for (int i = 0; i < instruments.count(); i++) {
            if (instruments.get(i).clearing() != null) {
                feeDecimals.put(numbers.instrumentId(i), instruments.amountDecimals(i));
            }
        }
        depth = run.depthLevels() > 0 ? new DepthFile(folder.resolve("depth.csv"), run.depthLevels()) : null;
    }

    /** Makes the folder where it is missing, and removes the files of an earlier run from it. */
    static void clear(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (String name : List.of(
                "trades.csv",
                "book.csv",
                "depth.csv",
                BUSTS,
                "summary.json",
                MoneyFiles.BALANCES,
                MoneyFiles.POSITIONS,
                RefusalsFile.NAME,
                MMP,
                ClearingReport.FILE)) {
            Files.deleteIfExists(folder.resolve(name));
        }
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        timeNs = frame.engineTime();
        report.onBegin(frame);
        isOurs = frame.causeSessionId() == sessionId;
        row = isOurs ? ledger.row(frame.causeClientSeq()) : RowLedger.NONE;

        together = isOurs ? ledger.together(frame.causeClientSeq()) : null;
        rejectedQuotes = together == null ? 0 : together.rejectedRows();
        asked = isOurs ? ledger.noted(frame.causeClientSeq(), refusals::addUnsent) : null;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (seq == lastSeqBefore + 1) {
            report.beginFlow();
            market.books()
                    .forEach(book -> tradedBefore.put(
                            book.instrumentId(), new Traded(book.trades(), book.tradedQty(), book.tradedNotional())));
        }
        if (templateId == InstrumentDelistedDecoder.TEMPLATE_ID && seq > lastSeqBefore && row != RowLedger.NONE) {
            delisted.add(market.book(new InstrumentDelistedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .instrumentId()));
        }
        market.onEvent(templateId, buffer, offset);
        report.onEvent(seq, topic, templateId, buffer, offset, length);
        refusals.learn(templateId, buffer, offset);
        RejectReason reason = count(seq, templateId, buffer, offset);
        if (reason == RejectReason.NONE || row == RowLedger.NONE) {
            return;
        }
        boolean isCommand = asked != null && templateId == CommandRejectedDecoder.TEMPLATE_ID;
        String detail = isCommand ? asked.text(commandRejected) : refusals.line(templateId, buffer, offset);
        if (isCommand && asked.isChange()) {
            refusals.addChange(row, reason, detail);
            return;
        }
        switch (templateId) {
            case OrderRejectedDecoder.TEMPLATE_ID ->
                refusals.add(row, reason, detail, "OrderRejected", orderRejected.rejectField());
            case OrderChangeRejectedDecoder.TEMPLATE_ID ->
                refusals.add(row, reason, detail, "OrderChangeRejected", changeRejected.rejectField());
            default -> refusals.add(row, reason, detail, "CommandRejected", OrderField.NULL_VAL);
        }
    }

    /** Answers why the event refuses something, or {@code NONE}. */
    private RejectReason count(long seq, int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case TradeDecoder.TEMPLATE_ID -> {
                trade.wrapAndApplyHeader(buffer, offset, header);
                if (seq > lastSeqBefore) {
                    onTrade(trade);
                } else {
                    lastTradeBefore = trade.tradeId();
                }
            }
            case TradeBustedDecoder.TEMPLATE_ID -> {
                if (busted.wrapAndApplyHeader(buffer, offset, header).tradeId() > lastTradeBefore
                        && seq > lastSeqBefore) {
                    onBust(busted);
                }
            }
            case MmpTriggeredDecoder.TEMPLATE_ID -> {
                if (seq > lastSeqBefore) {
                    onMmpTriggered(new MmpTriggeredDecoder().wrapAndApplyHeader(buffer, offset, header));
                }
            }
            case OrderRejectedDecoder.TEMPLATE_ID -> {
                return onOrderRejected(orderRejected.wrapAndApplyHeader(buffer, offset, header));
            }
            case OrderChangeRejectedDecoder.TEMPLATE_ID -> {
                return onRejected(changeRejected
                        .wrapAndApplyHeader(buffer, offset, header)
                        .reason());
            }
            case MassCancelRejectedDecoder.TEMPLATE_ID -> {
                return onRejected(massCancelRejected
                        .wrapAndApplyHeader(buffer, offset, header)
                        .reason());
            }
            case CommandRejectedDecoder.TEMPLATE_ID -> {
                return onCommandRejected(commandRejected.wrapAndApplyHeader(buffer, offset, header));
            }
            default -> {
                // The replica has it.
            }
        }
        return RejectReason.NONE;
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
                        });
        if (instruments.hasAssets()) {
            trades.userText(accountName(event.buy().accountId()))
                    .userText(accountName(event.sell().accountId()));
            trades.text(fee(event.buyFee(), book)).text(fee(event.sellFee(), book));
        }
        trades.endRow();
    }

    private String accountName(int accountId) {
        return accountId == Contract.HOUSE ? Contract.HOUSE_NAME : market.accountName(accountId);
    }

    private String fee(long fee, ReplicaBook book) {
        Integer decimals = feeDecimals.get(book.instrumentId());
        return decimals == null ? "" : DecimalText.toString(fee == FlowRow.ABSENT ? 0 : fee, decimals);
    }

    private void onBust(TradeBustedDecoder event) {
        bustCount++;
        ReplicaBook book = market.book(event.instrumentId());
        busts.open()
                .number(event.tradeId() - lastTradeBefore)
                .number(timeNs)
                .userText(book.symbol())
                .decimal(event.price(), book.priceDecimals())
                .decimal(event.quantity(), book.qtyDecimals())
                .number(event.buyClOrdId())
                .number(event.sellClOrdId())
                .endRow();
    }

    private void onMmpTriggered(MmpTriggeredDecoder event) {
        triggers.open()
                .number(row)
                .number(timeNs)
                .userText(market.accountName(event.accountId()))
                .userText(
                        event.instrumentId() > 0
                                ? market.book(event.instrumentId()).symbol()
                                : "")
                .userText(event.mmpGroup())
                .text(event.mmpLimit().name())
                .text(DecimalText.toShortString(event.boughtQty(), FieldKind.DECIMALS))
                .text(DecimalText.toShortString(event.soldQty(), FieldKind.DECIMALS))
                .text(event.frozenUntil() == FlowRow.ABSENT ? "" : Long.toString(event.frozenUntil()))
                .endRow();
    }

    /** The row of a quote counts once, also if both its sides are refused. */
    private RejectReason onOrderRejected(OrderRejectedDecoder event) {
        int bit = together == null ? 0 : 1 << (int) (event.clOrdId() - together.quoteId()) / 2;
        if ((rejectedQuotes & bit) == 0) {
            rejectedQuotes |= bit;
            onRejected(event.reason());
        }
        return event.reason();
    }

    private RejectReason onCommandRejected(CommandRejectedDecoder event) {
        if (event.refTemplateId() == AuctionIndicativeRequestDecoder.TEMPLATE_ID) {
            // A WAIT has let time pass, also if the instrument that it asks about has expired.
            return RejectReason.NONE;
        }
        if (isOurs && row == RowLedger.NONE) {
            String what = asked != null && asked.isDefinition() ? asked.action() : "calendar or the price bands";
            throw new EventStreamException("the exchange rejected the " + what + " of the flow: " + event.reason());
        }
        int rows = switch (event.refTemplateId()) {
            case NewOrderPairDecoder.TEMPLATE_ID -> Contingency.OCO.rows;
            case NewOrderBracketDecoder.TEMPLATE_ID -> Contingency.BRACKET.rows;
            default -> together == null ? 1 : together.rows() - Integer.bitCount(rejectedQuotes);
        };
        for (int i = 0; i < rows; i++) {
            onRejected(event.reason());
        }
        return event.reason();
    }

    private RejectReason onRejected(RejectReason reason) {
        if (row != RowLedger.NONE) {
            rejected.merge(reason, 1L, Long::sum);
        }
        return reason;
    }

    /** To be called after the last event. */
    void endRefusals() {
        ledger.noted(Long.MAX_VALUE, refusals::addUnsent);
        refusals.reportFirst();
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        market.onCommit();
        report.onCommit(frame);
        if (depth != null && row != RowLedger.NONE) {
            for (; delistedInDepth < delisted.size(); delistedInDepth++) {
                depth.onRow(row, timeNs, delisted.get(delistedInDepth));
            }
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
        BookFile.write(folder, market);
        if (report.hasRunAfter(lastSeqBefore)) {
            report.writeTo(folder);
        }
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
                bustCount,
                symbols(),
                report.liquidations(),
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

    String symbol(int instrumentId) {
        return report.symbol(instrumentId);
    }

    private static String hex(long hash) {
        return String.format(Locale.ROOT, "%016x", hash);
    }

    /** What the flow made each instrument trade. */
    private Map<String, RunSummary.Traded> symbols() {
        Map<String, RunSummary.Traded> symbols = new LinkedHashMap<>();
        List<ReplicaBook> books = new ArrayList<>(market.books());
        books.addAll(delisted);
        for (ReplicaBook book : books) {
            Traded before =
                    tradedBefore.getOrDefault(book.instrumentId(), new Traded(0, BigInteger.ZERO, BigInteger.ZERO));
            BigInteger quantity = book.tradedQty().subtract(before.quantity);
            BigInteger notional = book.tradedNotional().subtract(before.notional);
            int notionalDecimals = book.priceDecimals() + book.qtyDecimals();
            symbols.put(
                    symbol(book.instrumentId()),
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
                depth;
                triggers;
                refusals) {
            busts.close();
        }
    }
}
