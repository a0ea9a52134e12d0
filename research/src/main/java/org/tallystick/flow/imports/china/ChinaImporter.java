package org.tallystick.flow.imports.china;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.agrona.collections.LongHashSet;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.FlowImport.Verification;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.internal.FileFaults;
import org.tallystick.flow.imports.internal.SideFile;
import org.tallystick.flow.imports.internal.SideFile.Repair;
import org.tallystick.flow.run.FlowRun;

/**
 * Reads the tick-by-tick orders and trades (level 2) of the stock exchanges of Shanghai and Shenzhen.
 *
 * <p>The rows of both tables are numbered together, day by day, so an instrument's rows are put in that order before anything is
 * written: all wanted rows are in memory once.
 */
public final class ChinaImporter extends Importer {
    private static final int FEWEST_PRICE_DECIMALS = 2;
    private static final int BYTES_A_TICK = 100;
    private static final Pattern DAY = Pattern.compile("(?<!\\d)(20\\d{2})[-_]?(\\d{2})[-_]?(\\d{2})(?!\\d)");

    private final ChinaExchange exchange;
    private final Path file;
    private final Path trades;
    private final Set<String> symbols;
    private final LocalDate date;
    private final TickUnits units;
    private final Map<String, List<RecordedTick>> ticks = new LinkedHashMap<>();
    private long tickCount;
    private ImportedMarket market;

    /** Null if one table has both orders and trades. */
    private SideFile side;

    /**
     * Prepares to read the rows of some instruments, or of all where none is named.
     *
     * @param file the orders, or Shanghai's table of orders and trades
     * @param trades the trades, null if the first table has them
     * @param date the day of times without a date, null if they have one
     */
    public ChinaImporter(ChinaExchange exchange, Path file, Path trades, Set<String> symbols, LocalDate date) {
        this(exchange, file, trades, symbols, date, TickUnits.UNSAID);
    }

    /** The same for tables whose units are known. */
    public ChinaImporter(
            ChinaExchange exchange, Path file, Path trades, Set<String> symbols, LocalDate date, TickUnits units) {
        this.units = units;
        this.exchange = exchange;
        this.file = Objects.requireNonNull(file);
        this.trades = trades;
        this.symbols = symbols.stream()
                .map(Importer::checkSymbol)
                .map(TickFile::withZeros)
                .collect(Collectors.toUnmodifiableSet());
        this.date = date;
    }

    /** The day that the name of a file says, or that of its folder, as in {@code 20230207/mdl_4_24_0.csv}. */
    public static Optional<LocalDate> dayOf(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        for (Path path : folder == null ? List.of(file) : List.of(file, folder)) {
            Matcher day = DAY.matcher(String.valueOf(path.getFileName()));
            if (day.find()) {
                try {
                    String digits = day.group(1) + day.group(2) + day.group(3);
                    return Optional.of(LocalDate.parse(digits, DateTimeFormatter.BASIC_ISO_DATE));
                } catch (DateTimeException e) {
                    // Eight digits that are no day.
                }
            }
        }
        return Optional.empty();
    }

    @Override
    protected void read(ImportedMarket into, FlowRun.Listener progress) throws IOException {
        market = into;
        side = trades == null ? null : sideFile(trades);
        checkRegular(file);
        Optional<WindFile.Table> wind = WindFile.of(file);
        if (wind.isPresent()) {
            readWind(wind.get(), progress);
        } else {
            readTables(progress);
        }
        if (side != null && !side.isTrusted) {
            dropTradesWithoutOrders();
        }
        List<RecordedTick> all = ticks.values().stream().flatMap(List::stream).toList();
        units.apply(all, exchange, wind.isPresent(), file, market.counts.remarks);
        writeDays(wind.isPresent());
    }

    private void readWind(WindFile.Table first, FlowRun.Listener progress) throws IOException {
        if (first.isTrades()) {
            throw headerFault(file, "is " + first + ", which belongs to --trades; the orders come first");
        }
        if (trades == null) {
            throw headerFault(file, "is " + first + "; --trades must give the file with the trades");
        }
        checkRegular(trades);
        Set<String> wanted = symbols.stream().map(WindFile::withoutExchange).collect(Collectors.toSet());
        read(file, new WindFile(file, false, exchange), wanted, progress);
        if (ticks.isEmpty() && first.exchange() != null && first.exchange() != exchange) {
            throw headerFault(file, "is " + first + ": its format is " + first.exchange().format);
        }
        read(trades, new WindFile(trades, true, exchange), wanted, progress);
    }

    private void readTables(FlowRun.Listener progress) throws IOException {
        TickTable first = TickTable.of(file, exchange);
        TickTable second = trades == null ? null : TickTable.of(trades, exchange);
        checkExchange(file, first);
        if (trades != null) {
            checkExchange(trades, second);
        }
        checkTables(first, second);
        String onlySymbol = symbols.size() == 1 ? symbols.iterator().next() : null;
        read(file, new TickFile(file, first, onlySymbol, date), symbols, progress);
        if (trades != null) {
            read(trades, new TickFile(trades, second, onlySymbol, date), symbols, progress);
        }
    }

    private void checkExchange(Path path, TickTable table) throws FlowFormatException {
        if (table.exchange != exchange) {
            throw headerFault(path, "is " + table + ": its format is " + table.exchange.format);
        }
    }

    private void checkTables(TickTable first, TickTable second) throws FlowFormatException {
        if (!first.hasOrders()) {
            throw headerFault(file, "is " + first + ", which belongs to --trades; the orders come first");
        }
        if (second == null && !first.hasTrades()) {
            throw headerFault(file, "is " + first + "; --trades must give the file with the trades");
        }
        if (second != null && first.hasTrades()) {
            throw headerFault(file, "is " + first + "; there are no --trades beside it");
        }
        if (second != null && second.hasOrders()) {
            throw headerFault(trades, "is " + second + ", not of trades");
        }
    }

    private static FlowFormatException headerFault(Path path, String problem) {
        return new FlowFormatException(path.toString(), FlowFormatException.HEADER_ROW, problem);
    }

    private void read(Path path, TickSource source, Set<String> wanted, FlowRun.Listener progress) throws IOException {
        boolean isTrades = path.equals(trades);
        try (source) {
            while (source.next()) {
                String symbol = source.symbol();
                if (symbol != null && (wanted.isEmpty() || wanted.contains(symbol))) {
                    RecordedTick tick = source.tick();
                    tick.tradesRow = isTrades ? (int) Math.min(source.row(), Integer.MAX_VALUE) : 0;
                    ticks.computeIfAbsent(symbol, key -> new ArrayList<>()).add(tick);
                    checkMemory(path);
                } else {
                    market.counts.message(source.type(), Outcome.OTHER_SYMBOL);
                }
                report(progress, source.rows);
            }
            source.addPassedOver(market.counts);
        }
    }

    /** Leaves out the trades of symbols and days that the orders lack: such trades have no book. */
    private void dropTradesWithoutOrders() {
        SideFile.Rows dropped = new SideFile.Rows();
        long otherSymbols = 0;
        boolean isAnyKept = false;
        for (List<RecordedTick> recorded : ticks.values()) {
            LongHashSet days = new LongHashSet();
            int kept = 0;
            // All orders are in front of the trades.
            for (RecordedTick tick : recorded) {
                long day = TradingDay.dayOf(tick.timeNs);
                if (tick.tradesRow == 0 || days.contains(day)) {
                    days.add(day);
                    isAnyKept |= tick.tradesRow > 0;
                    recorded.set(kept++, tick);
                    continue;
                }
                dropped.add(tick.tradesRow);
                market.counts.message(tick.type, days.isEmpty() ? Outcome.OTHER_SYMBOL : Outcome.OUTSIDE);
                if (days.isEmpty()) {
                    otherSymbols++;
                } else {
                    side.repair(Repair.OUTSIDE, tick.tradesRow);
                }
            }
            recorded.subList(kept, recorded.size()).clear();
        }
        ticks.values().removeIf(List::isEmpty);
        market.counts.remark(trades + ": rows of symbols without orders, left out", otherSymbols);
        if (!isAnyKept) {
            side.doubt(dropped, "no row has the symbol and day of an order: is the file of another symbol or day?");
        }
    }

    private void checkMemory(Path path) throws FlowFormatException {
        tickCount++;
        if (tickCount % MESSAGES_A_STEP == 0
                && tickCount * BYTES_A_TICK > Runtime.getRuntime().maxMemory() / 2) {
            throw FileFaults.of(
                    path, "more than " + tickCount + " rows, too many for the memory: choose instruments by --symbol");
        }
    }

    /** Lets the days of all instruments pass at once, since the times of a flow never go back. */
    private void writeDays(boolean isWind) throws FlowFormatException {
        PriorityQueue<Deque<TradingDay>> instruments = new PriorityQueue<>(Comparator.comparing(
                Deque::peek,
                Comparator.comparingLong(TradingDay::nextTimeNs).thenComparingInt(TradingDay::instrument)));
        for (Map.Entry<String, List<RecordedTick>> recorded : ticks.entrySet()) {
            instruments.add(days(recorded.getKey(), recorded.getValue(), isWind));
        }
        ticks.clear();
        while (!instruments.isEmpty()) {
            Deque<TradingDay> days = instruments.remove();
            if (!days.peek().pass()) {
                TradingDay past = days.remove();
                if (days.isEmpty()) {
                    continue;
                }
                past.closeForNextDay();
            }
            instruments.add(days);
        }
    }

    private Deque<TradingDay> days(String symbol, List<RecordedTick> recorded, boolean isWind)
            throws FlowFormatException {
        int decimals = Math.max(
                decimals(recorded), Math.min(market.terms().priceDecimals(symbol), RecordedTick.PRICE_DECIMALS));
        int instrument = market.defineStock(symbol, decimals);
        Map<Long, List<RecordedTick>> byDay = recorded.stream()
                .collect(Collectors.groupingBy(
                        tick -> TradingDay.dayOf(tick.timeNs), TreeMap::new, Collectors.toCollection(ArrayList::new)));
        Deque<TradingDay> days = new ArrayDeque<>();
        for (List<RecordedTick> unsorted : byDay.values()) {
            if (isWind) {
                sortWindTrades(symbol, unsorted);
                WindSequence.number(unsorted, exchange);
            }
            List<RecordedTick> day = inOrder(symbol, unsorted, !isWind);
            days.add(new TradingDay(
                    market,
                    instrument,
                    decimals,
                    exchange,
                    exchange == ChinaExchange.SHANGHAI ? MarketableOrders.restore(day) : day,
                    side == null ? null : new TradeCheck(side, market.book(instrument), symbol, decimals, day)));
        }
        return days;
    }

    /** Sorts Wind's trades by their own numbers, unless these are missing or contradict the times. */
    private void sortWindTrades(String symbol, List<RecordedTick> day) throws FlowFormatException {
        List<RecordedTick> sorted = day.stream()
                .filter(tick -> tick.tradesRow > 0)
                .sorted(Comparator.comparingLong(tick -> tick.index))
                .collect(Collectors.toCollection(ArrayList::new));
        for (int i = 1; i < sorted.size(); i++) {
            if (sorted.get(i - 1).index == 0 || sorted.get(i).timeNs < sorted.get(i - 1).timeNs) {
                return;
            }
        }
        day.removeIf(tick -> tick.tradesRow > 0);
        day.addAll(inOrder(symbol, sorted, true));
    }

    private List<RecordedTick> inOrder(String symbol, List<RecordedTick> recorded, boolean countsUnsorted)
            throws FlowFormatException {
        recorded.sort(Comparator.comparingLong(tick -> tick.index));
        List<RecordedTick> once = new ArrayList<>(recorded.size());
        RecordedTick last = null;
        int lastTradesRow = 0;
        for (RecordedTick tick : recorded) {
            if (last != null && tick.isOfOtherDayThan(last)) {
                throw FileFaults.of(
                        file,
                        "two orders of " + JsonLines.shown(symbol) + " have the number " + tick.index
                                + ": a table of several days needs the date in its times, or in a column TradingDay");
            }
            if (last != null && tick.repeats(last)) {
                market.counts.message(tick.type, Outcome.NO_EFFECT);
                if (tick.tradesRow > 0) {
                    side.repair(Repair.REPEATED, tick.tradesRow);
                }
            } else {
                once.add(tick);
                if (countsUnsorted && tick.tradesRow > 0) {
                    if (tick.tradesRow < lastTradesRow) {
                        side.repair(Repair.UNSORTED, tick.tradesRow);
                    }
                    lastTradesRow = tick.tradesRow;
                }
            }
            last = tick;
        }
        return once;
    }

    /** Decimals that all prices of an instrument need: stocks have two, funds three. */
    private static int decimals(List<RecordedTick> ticks) {
        int decimals = FEWEST_PRICE_DECIMALS;
        for (RecordedTick tick : ticks) {
            while (tick.price > 0 && tick.price % RecordedTick.unit(decimals) != 0) {
                decimals++;
            }
        }
        return decimals;
    }

    @Override
    protected List<String> executionColumns() {
        return TradeVerifier.COLUMNS;
    }

    @Override
    protected Verification verify(FlowRun run, Path executions, long recorded, FlowRun.Listener progress)
            throws IOException {
        return new TradeVerifier(run, executions, progress).verify();
    }
}
