package org.tallystick.flow.imports;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.tallystick.base.AtomicFile;
import org.tallystick.codecs.DecimalText;
import org.tallystick.flow.CsvFile;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.imports.internal.ContractKind;
import org.tallystick.flow.imports.internal.FileFaults;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;

/** Makes a flow file and its instruments file from recorded market data, and can run them to see what comes out. */
public final class FlowImport {

    private final Importer importer;
    private final Path source;
    private final Path flow;
    private final Path instruments;
    private final FlowRun.Listener listener;

    /** Prepares an import from a source into a flow file, {@code X.csv} or {@code X.csv.gz}. */
    public FlowImport(Importer importer, Path source, Path flow, FlowRun.Listener listener) {
        this.importer = importer;
        this.source = source;
        this.flow = flow;
        this.instruments = InstrumentsFile.beside(flow);
        this.listener = listener;
    }

    public Summary run() throws IOException {
        return run(null);
    }

    /**
     * Writes the flow and its instruments, runs them through the engine, and compares its trades with the recorded
     * executions. The run's files are in the folder of temporary files meanwhile.
     */
    public Summary runAndVerify() throws IOException {
        Path folder = Files.createTempDirectory("tally-import");
        try {
            Path log = folder.resolve("executions.csv");
            Summary imported = run(log);
            FlowRun run = new FlowRun(flow, instruments, folder.resolve("run"), 0);
            return imported.with(importer.verify(run, log, imported.counts().executions, listener));
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** The flow gets its name only when it is whole, so that not even a killed import leaves half of one. */
    private Summary run(Path log) throws IOException {
        Files.createDirectories(flow.toAbsolutePath().getParent());
        if (Files.exists(flow) && !Files.isRegularFile(flow)) {
            return write(flow, log);
        }
        Path draft = flow.resolveSibling(".unfinished-" + flow.getFileName());
        if (Files.exists(flow) && Files.exists(source) && Files.isSameFile(flow, source)) {
            throw new IOException(flow + " is the recorded file: give the flow another name");
        }
        try {
            Files.deleteIfExists(flow);
            Summary summary = write(draft, log);
            AtomicFile.rename(draft, flow);
            return summary;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private Summary write(Path rows, Path log) throws IOException {
        long beganNs = System.nanoTime();
        try (CsvFile executions = log == null ? null : new CsvFile(log, String.join(",", importer.executionColumns()));
                ImportedMarket market = new ImportedMarket(rows, executions, importer.terms)) {
            importer.readAndCheck(market, listener);
            if (market.counts.rows() == 0) {
                String unknown = JsonLines.shown(String.join(", ", market.counts.unknownNames.keySet()));
                throw FileFaults.of(
                        source,
                        "no order in it of what was asked for"
                                + (unknown.isEmpty() ? "" : "; unknown columns or keys: \"" + unknown + '"'));
            }
            Instruments concluded = market.instrumentsWithKinds();
            noteContracts(market, concluded);
            InstrumentsFile.write(instruments, concluded);
            return new Summary(
                    flow.toString(),
                    instruments.toString(),
                    market.instruments.defined.count(),
                    market.counts,
                    null,
                    System.nanoTime() - beganNs);
        } catch (MismatchException e) {
            throw new IOException(source + ": " + e.getMessage(), e);
        }
    }

    /** The book of such contracts is right, so only a backtest stops on them. */
    private void noteContracts(ImportedMarket market, Instruments concluded) {
        IntStream.range(0, concluded.count())
                .filter(market.instruments::needsMultiplier)
                .forEach(index -> concluded.needsMultiplier(index, source.toString()));
        ContractKind.doubts(concluded).forEach(doubt -> market.counts.remarks.add("warning: " + doubt));
    }

    /**
     * The figures of an import, which its JSON file has under these names; the verification is null if the flow was
     * not run.
     */
    public record Summary(
            String flow,
            String instruments,
            int instrumentCount,
            @JsonUnwrapped ImportCounts counts,
            Verification verification,
            long wallNs) {

        Summary with(Verification verified) {
            return new Summary(flow, instruments, instrumentCount, counts, verified, wallNs);
        }
    }

    /**
     * Recorded executions of displayed orders: how many came out again as one trade with the
     * same resting order, price and quantity, how many traded otherwise, and how many did not. Others are trades
     * without a recorded execution.
     */
    public record Verification(
            long recorded,
            long reproduced,
            long different,
            long missing,
            long otherTrades,
            long rejectedRows,
            String firstDifference) {
        private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

        /**
         * Share of the reproduced executions in the recorded ones and the other trades together, in per cent. It is rounded
         * down, so it is 100 only if the flow trades exactly what was recorded.
         */
        @JsonProperty
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        public BigDecimal percent() {
            long all = recorded + otherTrades;
            return all == 0
                    ? HUNDRED
                    : HUNDRED.multiply(BigDecimal.valueOf(reproduced))
                            .divide(BigDecimal.valueOf(all), 4, RoundingMode.DOWN);
        }
    }

    /** Runs an imported flow through the engine, and compares its trades with the recorded executions one by one. */
    static final class Verifier {
        /** Columns of the file of executions, which are in the order of the flow. */
        static final List<String> EXECUTION = List.of("aggressor", "resting", "price", "qty", "auction");

        private static final int AGGRESSOR = 0;
        private static final int RESTING = 1;
        private static final int RECORDED_PRICE = 2;
        private static final int RECORDED_QTY = 3;
        private static final int IS_AUCTION = 4;

        private static final List<String> TRADE =
                List.of("symbol", "price", "qty", "buy_cl_ord_id", "sell_cl_ord_id", "aggressor");
        private static final int SYMBOL = 0;
        private static final int PRICE = 1;
        private static final int QTY = 2;
        private static final int BUY_ID = 3;
        private static final int SELL_ID = 4;
        private static final int SIDE = 5;

        private final FlowRun run;
        private final Path log;
        private final FlowRun.Listener listener;

        private long reproduced;
        private long different;
        private long missing;
        private long otherTrades;
        private String firstDifference;

        /** Trades of the current execution, and the first of them. */
        private int trades;

        private String traded;

        /** What orders traded in auctions beyond the executions judged so far. */
        private final Map<OrderAtPrice, Long> auctioned = new LinkedHashMap<>();

        private record OrderAtPrice(long order, long price) {}

        Verifier(FlowRun run, Path log, FlowRun.Listener listener) {
            this.run = run;
            this.log = log;
            this.listener = listener;
        }

        /** Compares; {@code recorded} counts all executions, those included that are not in the flow. */
        Verification verify(long recorded) throws IOException {
            long rejected = new EngineRunner(run, listener).run().rejected();
            Instruments instruments = InstrumentsFile.read(run.instruments());
            try (CsvRows executions = CsvRows.open(log);
                    CsvRows rows = CsvRows.open(run.out().resolve("trades.csv"))) {
                executions.readHeader(EXECUTION, EXECUTION);
                rows.readHeaderWith(TRADE, TRADE);
                boolean isThere = executions.next();
                while (rows.next()) {
                    String side = rows.text(SIDE);
                    if (side.equals("N")) {
                        noteAuctionTrade(rows, instruments);
                        continue;
                    }
                    long aggressor = rows.wholeNumber(side.equals("B") ? BUY_ID : SELL_ID);
                    if (aggressor < ImportedMarket.FIRST_AGGRESSOR_ID || aggressor >= ImportedMarket.FIRST_NEW_ID) {
                        otherTrades++;
                        differ("made, but not recorded: a trade of order " + aggressor);
                        continue;
                    }
                    for (; isThere && executions.wholeNumber(AGGRESSOR) < aggressor; isThere = executions.next()) {
                        judge(executions);
                    }
                    trades++;
                    if (trades == 1) {
                        traded = text(rows, instruments, rows.wholeNumber(side.equals("B") ? SELL_ID : BUY_ID));
                    }
                }
                for (; isThere; isThere = executions.next()) {
                    judge(executions);
                }
                missing += recorded - executions.row();
            }
            // A trade has two orders.
            otherTrades += (auctioned.size() + 1) / 2;
            auctioned
                    .keySet()
                    .forEach(left -> differ("made, but not recorded: an auction's trade of order " + left.order()));
            return new Verification(recorded, reproduced, different, missing, otherTrades, rejected, firstDifference);
        }

        private void noteAuctionTrade(CsvRows rows, Instruments instruments) {
            InstrumentSpec instrument = instruments.get(instruments.find(rows.userText(SYMBOL)));
            long price = DecimalText.parse(rows.text(PRICE), instrument.priceDecimals());
            long qty = DecimalText.parse(rows.text(QTY), instrument.qtyDecimals());
            auctioned.merge(new OrderAtPrice(rows.wholeNumber(BUY_ID), price), qty, Long::sum);
            auctioned.merge(new OrderAtPrice(rows.wholeNumber(SELL_ID), price), qty, Long::sum);
        }

        /** The venue does not say who traded with whom in an auction, so only the order's total counts. */
        private void judgeAuction(long order, long price, long qty) {
            OrderAtPrice key = new OrderAtPrice(order, price);
            long made = auctioned.getOrDefault(key, 0L);
            auctioned.compute(key, (same, all) -> made > qty ? made - qty : null);
            if (made >= qty) {
                reproduced++;
            } else {
                missing += made == 0 ? 1 : 0;
                different += made > 0 ? 1 : 0;
                differ("auction, in smallest units: recorded " + text(order, price, qty) + "; traded " + made);
            }
        }

        private void differ(String difference) {
            if (firstDifference == null) {
                firstDifference = difference;
            }
        }

        private static String text(CsvRows rows, Instruments instruments, long resting) {
            InstrumentSpec instrument = instruments.get(instruments.find(rows.userText(SYMBOL)));
            return text(
                    resting,
                    DecimalText.parse(rows.text(PRICE), instrument.priceDecimals()),
                    DecimalText.parse(rows.text(QTY), instrument.qtyDecimals()));
        }

        private static String text(long resting, long price, long qty) {
            return "order " + resting + ", " + qty + " at price " + price;
        }

        /** Judges an execution of which all trades have been seen. */
        private void judge(CsvRows execution) {
            long resting = execution.wholeNumber(RESTING);
            long price = execution.decimal(RECORDED_PRICE, 0);
            long qty = execution.wholeNumber(RECORDED_QTY);
            if (execution.wholeNumber(IS_AUCTION) == 1) {
                judgeAuction(resting, price, qty);
                return;
            }
            String recorded = text(resting, price, qty);
            boolean isReproduced = trades == 1 && recorded.equals(traded);
            reproduced += isReproduced ? 1 : 0;
            missing += trades == 0 ? 1 : 0;
            different += trades > 0 && !isReproduced ? 1 : 0;
            if (!isReproduced && firstDifference == null) {
                firstDifference = "aggressor " + execution.text(AGGRESSOR) + ", in smallest units: recorded " + recorded
                        + "; " + (trades == 0 ? "no trade" : "traded with " + traded + (trades > 1 ? " and more" : ""));
            }
            trades = 0;
        }
    }
}
