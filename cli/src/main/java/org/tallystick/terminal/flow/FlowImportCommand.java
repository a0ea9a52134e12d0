package org.tallystick.terminal.flow;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.JsonFile;
import org.tallystick.flow.RowDetail.Recorded;
import org.tallystick.flow.imports.CoinbaseImporter;
import org.tallystick.flow.imports.FileCheck;
import org.tallystick.flow.imports.FlowImport;
import org.tallystick.flow.imports.FlowImport.Verification;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.ImportTerms;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.ItchImporter;
import org.tallystick.flow.imports.LobsterImporter;
import org.tallystick.flow.imports.MboImporter;
import org.tallystick.flow.imports.MboImporter.PriceFormat;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.china.ChinaExchange;
import org.tallystick.flow.imports.china.ChinaImporter;
import org.tallystick.flow.imports.china.TickUnits;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.flow.imports.crypto.RateUnit;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally flow import}: makes a flow of recorded market data. */
@Command(
        name = "import",
        description = {
            "Converts recorded market data into a flow and its instruments.",
            "Reads plain and compressed files. An execution becomes an IOC order against the order that was",
            "executed; executions of hidden orders are counted, not invented. docs/importers.md describes the",
            "conversion of every message. Price levels (tardis, binance) become one order each, an approximation."
        },
        exitCodeList = {
            "0:done",
            "1:a file could not be read or written or is in doubt, or too few executions were reproduced"
        })
public final class FlowImportCommand extends TallyCommand {
    private static final int INSTRUMENTS_SHOWN = 20;

    /** Formats of recorded market data. */
    enum Format {
        /** LOBSTER message and orderbook files. */
        lobster,
        /** NASDAQ TotalView-ITCH 5.0. */
        itch,
        /** Databento's market by order, as DBN or as a CSV table. */
        mbo,
        /** The full or level3 channel of Coinbase Exchange, a message a line. */
        coinbase,
        /** Level 2 of the Shanghai Stock Exchange. */
        sse,
        /** Level 2 of the Shenzhen Stock Exchange. */
        szse,
        /** Price levels of Tardis: incremental_book_L2 and book_snapshot. */
        tardis,
        /** Price levels of Binance: its depth files, or a log of its depth stream. */
        binance,
        /** Orders of Bitstamp, as a table or as a log. */
        bitstamp
    }

    @Parameters(paramLabel = "FILE", description = "The recorded messages, plain or gzipped.")
    private Path file;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            required = true,
            description = "What the file is, one of ${COMPLETION-CANDIDATES}.")
    private Format format;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            required = true,
            description = "The flow, X.csv or, gzipped, X.csv.gz. Overwritten if it exists.")
    private Path out;

    @Option(
            names = "--symbol",
            paramLabel = "SYMBOL",
            description =
                    "all but lobster: only this instrument, can be repeated; default: all. lobster: the instrument;"
                            + " default: as the file's name says.")
    private Set<String> symbols = new LinkedHashSet<>();

    @Option(
            names = "--date",
            paramLabel = "YYYY-MM-DD",
            description = "lobster, itch, sse, szse: the day; default: as the file's name says.")
    private LocalDate date;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            defaultValue = "America/New_York",
            description =
                    "lobster, itch: whose midnight the times count from; default: ${DEFAULT-VALUE}. tardis, binance: the zone of a funding history's dates; default: UTC.")
    private ZoneId zone;

    @Option(
            names = "--orderbook",
            paramLabel = "FILE",
            description =
                    "lobster: the orderbook file, coinbase: the answer to GET /products/<id>/book?level=3, for the"
                            + " book at the beginning; binance: the file of snapshots; default: an empty book.")
    private Path orderbook;

    @Option(
            names = "--trades",
            paramLabel = "FILE",
            description = "sse, szse, tardis, binance: the trades, where they have a file of their own.")
    private Path trades;

    @Option(
            names = "--funding",
            paramLabel = "FILE",
            description = "tardis, binance: a perpetual's funding rates; can be repeated. A derivative_ticker file or a"
                    + " log of markPriceUpdate messages also supplies mark and index prices.")
    private List<Path> funding = new ArrayList<>();

    @Option(names = "--marks", paramLabel = "FILE", description = "Its mark prices, such as markPriceKlines, likewise.")
    private List<Path> marks = new ArrayList<>();

    @Option(names = "--index", paramLabel = "FILE", description = "Its index prices, likewise.")
    private List<Path> index = new ArrayList<>();

    @Option(
            names = "--rate-unit",
            paramLabel = "UNIT",
            description =
                    "tardis, binance: how funding rates are written, fraction (0.0001), percent (0.01), or absolute"
                            + " (the amount that a contract pays); default: the venue's unit, or else fraction.")
    private RateUnit rateUnit;

    @Option(
            names = "--rate-hours",
            paramLabel = "N",
            description =
                    "tardis, binance: funding is continuous, and each rate of --funding is for N hours, such as 8."
                            + " The flow pays each hour's share on the hour.")
    private Integer rateHours;

    @Option(
            names = "--trades-unit",
            paramLabel = "UNIT",
            description =
                    "tardis, binance: what a quantity of 1 in --trades is in the price levels, such as 0.01; default: 1.")
    private BigDecimal tradesUnit;

    @Option(
            names = "--trust",
            paramLabel = "FILE",
            description =
                    "Import this file as it is, in spite of the doubts that would stop the import; can be repeated.")
    private List<Path> trusted = new ArrayList<>();

    @Option(
            names = "--price-format",
            paramLabel = "FORM",
            defaultValue = "auto",
            description = "mbo: how a CSV table writes prices, auto, decimal, or fixed (whole numbers of 10^-9);"
                    + " default: ${DEFAULT-VALUE}, as the first one is.")
    private PriceFormat priceFormat;

    @Option(
            names = "--price-decimals",
            paramLabel = "N",
            defaultValue = "" + MboImporter.PRICE_DECIMALS,
            description = "mbo: decimals of the prices in the flow; default: ${DEFAULT-VALUE}.")
    private int priceDecimals;

    @Option(
            names = "--price-unit",
            paramLabel = "UNIT",
            description =
                    "sse, szse: what 1 means in the column of prices, such as 0.0001; default: as the table shows.")
    private BigDecimal priceUnit;

    @Option(
            names = "--qty-unit",
            paramLabel = "UNIT",
            description = "sse, szse, bitstamp: what 1 means in the column of quantities, such as 0.01; default: as the"
                    + " table shows.")
    private BigDecimal qtyUnit;

    @Option(
            names = {"--tick", "--tick-size"},
            paramLabel = "[SYMBOL=]STEP",
            description = "The step of prices, of all instruments or of one; can be repeated; default: inferred.")
    private List<String> ticks = new ArrayList<>();

    @Option(
            names = {"--lot", "--lot-size"},
            paramLabel = "[SYMBOL=]STEP",
            description = "The step of quantities, likewise; default: inferred.")
    private List<String> lots = new ArrayList<>();

    @Option(
            names = "--multiplier",
            paramLabel = "[SYMBOL=]NUMBER",
            description = "The contract size, such as 50, likewise; default: 1.")
    private List<String> multipliers = new ArrayList<>();

    @Option(
            names = "--currency",
            paramLabel = "[SYMBOL=]CODE",
            description = "The currency of prices, such as USD, likewise; default: none.")
    private List<String> currencies = new ArrayList<>();

    @Option(
            names = "--verify",
            description = "Run the flow through the engine and say how many of the recorded executions were reproduced;"
                    + " fails below 100 %%.")
    private boolean verify;

    @Option(
            names = "--verify-at-least",
            paramLabel = "PCT",
            description = "Like --verify, but fails below this share, in percent.")
    private BigDecimal least;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the figures to this file.")
    private Path json;

    @Override
    public Integer call() throws IOException {
        check(
                least == null || least.signum() >= 0 && least.compareTo(BigDecimal.valueOf(100)) <= 0,
                "--verify-at-least must be from 0 to 100 but was " + least);
        FlowImport.Summary summary;
        try (Progress progress = progress("importing", "bytes")) {
            FlowRun.Listener listener = (stage, done, total) -> progress.onProgress(stage, "bytes", done, total);
            FlowImport job = checked(
                    "",
                    () -> new FlowImport(
                            trusting(importer()).withTerms(ImportTerms.parse(ticks, lots, multipliers, currencies)),
                            file,
                            out,
                            listener));
            summary = verify || least != null ? job.runAndVerify() : job.run();
        } catch (FlowFormatException e) {
            Optional<String> kind = otherKind()
                    .or(() -> FileCheck.otherKind(trades, format.name(), "--trades", e))
                    .or(() -> FileCheck.otherKind(orderbook, format.name(), "--orderbook", e));
            throw new IOException(kind.orElse(e.getMessage()), e);
        }
        report(summary);
        if (json != null) {
            JsonFile.write(json, summary);
        }
        Verification verification = summary.verification();
        boolean isEnough = verification == null
                || verification.percent().compareTo(least == null ? BigDecimal.valueOf(100) : least) >= 0;
        return isEnough ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private Optional<String> otherKind() {
        return FileCheck.otherKind(file, format.name());
    }

    private Importer importer() {
        boolean isChina = format == Format.sse || format == Format.szse;
        check(priceUnit == null || isChina, "--price-unit belongs to --format sse or szse");
        check(
                qtyUnit == null || isChina || format == Format.bitstamp,
                "--qty-unit belongs to --format sse, szse or bitstamp");
        check(
                orderbook == null || format == Format.lobster || format == Format.coinbase || format == Format.binance,
                "--orderbook belongs to --format lobster and coinbase, and to binance");
        check(
                trades == null || isChina || format == Format.tardis || format == Format.binance,
                "--trades belongs to --format sse or szse, and to tardis and binance");
        check(
                funding.isEmpty() && marks.isEmpty() && index.isEmpty()
                        || format == Format.tardis
                        || format == Format.binance,
                "--funding, --marks and --index belong to --format tardis or binance");
        check(
                rateUnit == null || !(funding.isEmpty() && marks.isEmpty() && index.isEmpty()),
                "--rate-unit belongs to the files of --funding, --marks and --index");
        check(
                tradesUnit == null || trades != null && !isChina,
                "--trades-unit belongs to the --trades of --format tardis or binance");
        check(rateHours == null || !funding.isEmpty(), "--rate-hours belongs to the files of --funding");
        return switch (format) {
            case lobster -> new LobsterImporter(file, orderbook, symbol(), date(), zone);
            case itch -> new ItchImporter(file, symbols, date(), zone);
            case mbo -> new MboImporter(file, symbols, priceFormat, priceDecimals);
            case coinbase -> new CoinbaseImporter(file, orderbook, symbols);
            case sse -> china(ChinaExchange.SHANGHAI);
            case szse -> china(ChinaExchange.SHENZHEN);
            case tardis -> crypto(CryptoFormat.TARDIS);
            case binance -> crypto(CryptoFormat.BINANCE);
            case bitstamp -> crypto(CryptoFormat.BITSTAMP);
        };
    }

    private Importer trusting(Importer importer) {
        List<Path> given = Stream.of(Arrays.asList(file, trades, orderbook), funding, marks, index)
                .flatMap(List::stream)
                .filter(Objects::nonNull)
                .map(path -> path.toAbsolutePath().normalize())
                .toList();
        for (Path path : trusted) {
            check(
                    given.contains(path.toAbsolutePath().normalize()),
                    "--trust " + path
                            + " is neither the imported file nor one of --trades, --orderbook, --funding, --marks or --index");
            importer.trusting(path);
        }
        return importer;
    }

    private Importer china(ChinaExchange exchange) {
        LocalDate day = date == null ? ChinaImporter.dayOf(file).orElse(null) : date;
        return new ChinaImporter(exchange, file, trades, symbols, day, new TickUnits(priceUnit, qtyUnit));
    }

    private Importer crypto(CryptoFormat crypto) {
        CryptoImporter importer = new CryptoImporter(crypto, file, orderbook, symbols, qtyUnit)
                .withTrades(trades)
                .withTradesUnit(tradesUnit)
                .withRateUnit(rateUnit)
                .withZone(spec().commandLine().getParseResult().hasMatchedOption("--zone") ? zone : null);
        if (rateHours != null) {
            importer.withRateHours(rateHours);
        }
        marks.forEach(path -> importer.with(Recorded.Kind.MARK, path));
        index.forEach(path -> importer.with(Recorded.Kind.INDEX, path));
        funding.forEach(path -> importer.with(Recorded.Kind.FUNDING, path));
        return importer;
    }

    private String symbol() {
        check(symbols.size() <= 1, "--format lobster has one --symbol");
        Optional<String> symbol = symbols.stream().findFirst().or(() -> Importer.symbolOf(file));
        checkNamed(symbol.isPresent(), "--symbol");
        return symbol.get();
    }

    private LocalDate date() {
        Optional<LocalDate> day = Optional.ofNullable(date).or(() -> Importer.dateOf(file));
        checkNamed(day.isPresent(), "--date");
        return day.get();
    }

    /** A file of another format has no such name either, and then that is the news. */
    private void checkNamed(boolean isNamed, String option) {
        if (!isNamed) {
            check(false, otherKind().orElse(option + " is needed: the file's name does not say it"));
        }
    }

    private void report(FlowImport.Summary summary) {
        ImportCounts counts = summary.counts();
        say("%s: %,d rows", summary.flow(), counts.rows());
        say("%s: %,d instruments", summary.instruments(), summary.instrumentCount());
        report(counts.instrumentTerms);
        say(
                "%,d messages: %,d mapped, %,d skipped; %.1f s",
                counts.messages(), counts.mapped(), counts.skipped(), summary.wallNs() / 1e9);
        for (ImportCounts.Line line : counts.lines()) {
            String outcome = line.outcome().text();
            say(
                    "  %-4s %,15d  %s",
                    line.type(), line.count(), line.outcome() == Outcome.MAPPED ? outcome : "skipped: " + outcome);
        }
        note(counts.executionsAtOtherPrices, "executions at a price other than the order's, which the flow has");
        note(counts.executionsOutsideTrading, "executions outside continuous trading, taken off their orders");
        note(counts.executionsOutOfTurn, "executions out of turn, taken off their orders: other orders were first");
        note(counts.executionsOfReserves, "executions of more than the order displayed, which was raised first");
        note(counts.callPhasesInferred, "call phases that a crossed book showed");
        note(counts.executionsInAuctions, "executions in auctions");
        note(counts.ordersOnlyInAuctions, "of these by orders that were never in the book, entered for the auction");
        note(counts.staleOrders, "orders cancelled because they must be gone, though their end is not recorded");
        note(counts.ordersWithNewIds, "orders with an id of the importer's own");
        note(counts.timesMovedForward, "rows whose time ran backwards, at the time of the previous row");
        counts.remarks.forEach(remark -> say("%s", remark));
        if (summary.verification() != null) {
            report(summary.verification());
        }
    }

    private void report(List<ImportCounts.Terms> instruments) {
        instruments.stream()
                .limit(INSTRUMENTS_SHOWN)
                .forEach(terms -> say(
                        "  %s: tick %s (%s), lot %s (%s), multiplier %s%s",
                        terms.symbol(),
                        terms.tick(),
                        terms.tickOrigin(),
                        terms.lot(),
                        terms.lotOrigin(),
                        terms.multiplier(),
                        terms.currency().isEmpty() ? "" : ", currency " + terms.currency()));
        if (instruments.size() > INSTRUMENTS_SHOWN) {
            say("  and %,d more", instruments.size() - INSTRUMENTS_SHOWN);
        }
        if (instruments.stream()
                .anyMatch(terms -> terms.tickOrigin().equals("assumed")
                        || terms.lotOrigin().equals("assumed"))) {
            say("  assumed: too few different values to infer it; set it with --tick or --lot");
        }
    }

    private void note(long count, String what) {
        if (count > 0) {
            say("%,d %s", count, what);
        }
    }

    private void report(Verification verification) {
        say(
                "verified: %,d of %,d recorded executions reproduced, %s %% (%,d different, %,d missing)",
                verification.reproduced(),
                verification.recorded(),
                verification.percent().stripTrailingZeros().toPlainString(),
                verification.different(),
                verification.missing());
        note(verification.otherTrades(), "trades that were not recorded, which count against the result");
        note(verification.rejectedRows(), "rows that the engine rejected");
        if (verification.firstDifference() != null) {
            say("first difference: %s", verification.firstDifference());
        }
    }
}
