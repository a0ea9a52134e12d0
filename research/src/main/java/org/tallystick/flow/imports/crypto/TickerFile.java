package org.tallystick.flow.imports.crypto;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.RowDetail.Recorded.Kind;
import org.tallystick.flow.SortedRows;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.internal.SideFile;
import org.tallystick.flow.imports.kinds.OtherData;

/** Gives the tickers that a file of any form has for the imported symbols, and sorts them if they need it. */
final class TickerFile implements Closeable {
    static final long MAX_SLACK_NS = TimeUnit.MINUTES.toNanos(1);

    /** Deribit quotes its rates for 8 hours, also in a history that has a row for each hour. */
    private static final long DERIBIT_INTERVAL_NS = TimeUnit.HOURS.toNanos(8);

    private static final Pattern JSON_START = Pattern.compile("\\s*[\\[{]");

    /** What the user gave it for. Empty for a log of levels or trades, in which a bad ticker is only a doubt. */
    final Set<Kind> kinds;

    final Ticker.Source source;

    /** The current one. */
    Ticker ticker;

    /** The file's place among those of the import. */
    int rank;

    private final SideFile file;
    private final BookSymbols books;
    private final Map<String, Long> latestBySymbol = new HashMap<>();
    private boolean isUnsorted;

    /** Null while the tickers come as the file has them. */
    private SortedRows<Ticker> sorted;

    /** Of the rows without a symbol; null until one is met. */
    private String onlySymbol;

    private long latestNs;
    private long others;

    /**
     * What holds for all files of an import.
     *
     * @param rateUnit null unless the user has given it
     * @param rateHours for which a continuous rate is quoted; 0 unless the user has given them
     * @param zone of a history's dates that state none; null unless the user has given it
     */
    record Options(BookSymbols books, RateUnit rateUnit, int rateHours, ZoneId zone) {}

    TickerFile(SideFile file, Set<Kind> kinds, Options options) throws IOException {
        this.file = file;
        this.kinds = kinds;
        books = options.books;
        Path path = file.path;
        String beginning = OtherData.beginning(path);
        // The column info of ccxt's table holds JSON, so the header decides first.
        FundingHeader history = kinds.isEmpty() || JSON_START.matcher(beginning).lookingAt()
                ? null
                : FundingHeader.of(path, !Set.of(Kind.FUNDING).equals(kinds));
        if (history == null && !kinds.isEmpty() && TickerJson.History.isIn(beginning)) {
            source = new TickerJson.History(path, options.rateUnit);
        } else if (history != null
                || !beginning.contains(TickerJson.EVENT)
                        && JsonLines.sample(path).isEmpty()) {
            source = new TickerTable(file, kinds, history, options);
        } else {
            source = new TickerJson.Log(path, kinds.isEmpty() ? null : options.rateUnit);
        }
    }

    /** Whether a ticker so far was older than an earlier one by more than the jitter of a stream. */
    boolean isUnsorted() {
        return isUnsorted;
    }

    /** Reads the whole file, so that its tickers then come by time. The folder takes a temporary file. */
    void sort(Path folder) throws IOException {
        sorted = new SortedRows<>(folder, Ticker.BY_TIME, new Ticker.Codec());
        while (read()) {
            sorted.add(ticker);
        }
    }

    /** Goes to the next ticker; false at the end. */
    boolean next() throws IOException {
        if (sorted == null) {
            return read();
        }
        ticker = sorted.next();
        if (ticker != null) {
            ticker.file = file;
        }
        return ticker != null;
    }

    private boolean read() throws IOException {
        while (true) {
            try {
                ticker = source.next();
                if (ticker == null) {
                    return false;
                }
                ticker.file = file;
                ticker.row = source.row();
                if (ticker.isPaid && !ticker.isCertain && ticker.intervalNs == 0 && isOfDeribit()) {
                    ticker.intervalNs = DERIBIT_INTERVAL_NS;
                }
                if (isImported()) {
                    if (sorted == null) {
                        checkOrder();
                    }
                    return true;
                }
            } catch (FlowFormatException e) {
                // A failure to read would repeat forever.
                if (!kinds.isEmpty() || e.getCause() != null) {
                    throw e;
                }
                file.doubt(e);
            }
        }
    }

    private boolean isOfDeribit() {
        return "deribit".equalsIgnoreCase(books.suffix.firstOr(""));
    }

    private boolean isImported() throws FlowFormatException {
        if (ticker.symbol == null) {
            onlySymbol = onlySymbol == null ? books.ofFile(file, books.only()) : onlySymbol;
            ticker.symbol = onlySymbol;
        } else if (ticker.isPaid || ticker.symbol.contains("/")) {
            ticker.symbol = books.spelled(ticker.symbol);
        }
        if (ticker.symbol == null) {
            throw source.fault("no symbol, but the price levels have several: add a column symbol, or use --symbol");
        }
        if (books.symbols.contains(ticker.symbol)) {
            return true;
        }
        if (!books.areChosen && !ticker.isOfWholeMarket) {
            throw source.fault("unknown symbol \"" + JsonLines.shown(ticker.symbol) + "\": the price levels are of "
                    + books + "; with --symbol, other symbols are skipped");
        }
        others++;
        return false;
    }

    private void checkOrder() throws FlowFormatException {
        long beforeNs = latestBySymbol.getOrDefault(ticker.symbol, 0L);
        boolean isLate = ticker.timeNs < beforeNs - ticker.slackNs;
        if (isLate || !ticker.isPaid && ticker.timeNs < latestNs - MAX_SLACK_NS) {
            if (kinds.isEmpty()) {
                throw source.fault("out of order: the time " + TimeSpan.time(ticker.timeNs) + " follows "
                        + TimeSpan.time(isLate ? beforeNs : latestNs));
            }
            isUnsorted = true;
            file.repair(SideFile.Repair.UNSORTED, ticker.row);
            return;
        }
        latestNs = Math.max(latestNs, ticker.timeNs);
        ticker.timeNs = Math.max(beforeNs, ticker.timeNs);
        latestBySymbol.put(ticker.symbol, ticker.timeNs);
    }

    void addPassedOver(ImportCounts counts) {
        if (!kinds.isEmpty()) {
            source.addPassedOver(counts);
        }
        counts.remark("mark prices and funding rates of other symbols, skipped", others);
    }

    @Override
    public void close() throws IOException {
        CloseHelper.closeAll(source, sorted);
    }
}
