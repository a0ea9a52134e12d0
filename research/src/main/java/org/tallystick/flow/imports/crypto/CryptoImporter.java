package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.RowDetail.Recorded;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.internal.FileFaults;
import org.tallystick.flow.imports.internal.SideFile;
import org.tallystick.flow.run.FlowRun;

/**
 * Reads price levels and trades of Tardis and Binance, and orders of Bitstamp. The files are read twice: first for the decimals that
 * their prices and quantities need and for the time of each book, then for the books.
 */
public final class CryptoImporter extends Importer {
    /** Programs write 0.3 as 0.30000000000000004. */
    private static final MathContext DIGITS_OF_A_FLOAT = new MathContext(15);

    private static final BigDecimal GREATEST = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final int SATOSHI_DECIMALS = 8;
    private static final int MAX_RATE_HOURS = 24;

    private final CryptoFormat format;
    private final Path file;
    private final Path snapshots;
    private final Set<String> symbols;
    private final BigDecimal qtyUnit;
    private final Map<String, Needs> needs = new HashMap<>();
    private final Map<String, Integer> instruments = new HashMap<>();
    private final ExchangeSuffix suffix = new ExchangeSuffix();
    private final Map<Path, Set<Recorded.Kind>> tickers = new LinkedHashMap<>();
    private Path trades;
    private BigDecimal tradesUnit;
    private RateUnit rateUnit;
    private int rateHours;
    private ZoneId zone;
    private int qtyShift;
    private long count;
    private ImportedMarket market;

    /** What the first pass finds of a symbol: the decimals that its prices and quantities need, and the time of its book. */
    private static final class Needs {
        final TimeSpan levels = new TimeSpan();
        int price;
        int qty;
        boolean hasBook;
        boolean hasTrades;
        long lastTradeNs;
    }

    /** Makes a flow of the records of one format. Prices and quantities are in the smallest units of the instrument. */
    interface Mapper {
        /** Announces an instrument before its first record. */
        default void define(InstrumentSpec spec, int instrument) {}

        void take(VenueRecord record, int instrument, long price, long qty) throws IOException;

        void finish() throws IOException;
    }

    private interface Step {
        void take(VenueRecord record, VenueSource source, boolean isOfSnapshots) throws IOException;
    }

    /**
     * Prepares to read some instruments, or all where none is named. One symbol also names a file that names none.
     *
     * @param snapshots Binance's file of snapshots; may be null
     * @param qtyUnit what 1 means in the column of quantities, a power of ten up to 1; null for the format's own
     */
    public CryptoImporter(CryptoFormat format, Path file, Path snapshots, Set<String> symbols, BigDecimal qtyUnit) {
        this.format = format;
        this.file = Objects.requireNonNull(file);
        this.snapshots = snapshots;
        this.symbols = Set.copyOf(symbols);
        this.symbols.forEach(Importer::checkSymbol);
        this.qtyUnit = qtyUnit;
        this.qtyShift = qtyUnit == null ? 0 : decimalsOfUnit(qtyUnit);
    }

    /** Takes the trades of price levels from a file of their own, unless that is null. Returns this importer. */
    public CryptoImporter withTrades(Path tradesFile) {
        if (tradesFile != null && format == CryptoFormat.BITSTAMP) {
            throw new IllegalArgumentException("a file of trades goes with price levels, not with " + format);
        }
        trades = tradesFile;
        return this;
    }

    /**
     * Adds a file of mark prices, index prices or funding rates. A ticker also supplies the kinds that have no file of their
     * own. Returns this importer.
     */
    public CryptoImporter with(Recorded.Kind kind, Path source) {
        if (format == CryptoFormat.BITSTAMP) {
            throw new IllegalArgumentException("mark prices and funding go with price levels, not with " + format);
        }
        tickers.computeIfAbsent(source, path -> EnumSet.noneOf(Recorded.Kind.class))
                .add(kind);
        return this;
    }

    /**
     * States what a quantity of 1 in the file of trades is in the price levels, such as 0.01; null for 1. Returns this
     * importer.
     *
     * @throws IllegalArgumentException unless the unit is above 0 and has at most 18 digits
     */
    public CryptoImporter withTradesUnit(BigDecimal unit) {
        if (unit != null
                && (unit.signum() <= 0
                        || Math.max(unit.precision(), Math.abs((long) unit.scale())) > DecimalText.MAX_DECIMALS)) {
            throw new IllegalArgumentException(
                    "--trades-unit must be above 0 and have at most 18 digits, but was " + unit);
        }
        tradesUnit = unit;
        return this;
    }

    /** States the unit of the funding rates that have no percent sign; null for the venue's own. Returns this importer. */
    public CryptoImporter withRateUnit(RateUnit unit) {
        rateUnit = unit;
        return this;
    }

    /**
     * States that funding is continuous, and that each rate is quoted for so many hours. The flow then pays each hour's
     * share on the hour. Returns this importer.
     *
     * @throws IllegalArgumentException unless the hours are 1 to 24
     */
    public CryptoImporter withRateHours(int hours) {
        if (hours < 1 || hours > MAX_RATE_HOURS) {
            throw new IllegalArgumentException("--rate-hours must be 1 to " + MAX_RATE_HOURS + ", but was " + hours);
        }
        rateHours = hours;
        return this;
    }

    /** States the zone of a funding history's dates, where the file names none; null for UTC. Returns this importer. */
    public CryptoImporter withZone(ZoneId ofDates) {
        zone = ofDates;
        return this;
    }

    @Override
    protected void read(ImportedMarket into, FlowRun.Listener progress) throws IOException {
        market = into;
        checkRegular(file);
        if (snapshots != null) {
            checkRegular(snapshots);
        }
        if (trades != null) {
            checkRegular(trades);
        }
        BookSymbols books = scanBooks(progress);
        SideFile tradesFile = trades == null ? null : sideFile(trades);
        try (TradeFile tape = trades == null ? null : new TradeFile(tradesFile, openTrades(tradesFile, books), market);
                Perpetuals perpetuals = new Perpetuals(market)) {
            if (tape != null) {
                scanTrades(tape, tradesFile, progress);
            }
            settleDecimals();
            TickerFile.Options options = new TickerFile.Options(books, rateUnit, rateHours, zone);
            for (Path path : needs.isEmpty() ? Set.<Path>of() : tickers.keySet()) {
                checkRegular(path);
                perpetuals.add(sideFile(path), tickers.get(path), options);
            }
            boolean hasTrades = needs.values().stream().anyMatch(need -> need.hasTrades);
            Mapper mapper = format == CryptoFormat.BITSTAMP
                    ? new BitstampOrders(market)
                    : new PriceLevels(market, hasTrades, tradesFile, perpetuals);
            List<VenueSource> sources = eachRecord(
                    "importing", progress, tape, (record, source, isOfSnapshots) -> map(record, source, mapper));
            mapper.finish();
            perpetuals.finish();
            remarkDecimals(market);
            sources.forEach(source -> source.addPassedOver(market.counts));
        }
    }

    private BookSymbols scanBooks(FlowRun.Listener progress) throws IOException {
        SnapshotCheck check = snapshots == null ? null : new SnapshotCheck(sideFile(snapshots));
        eachRecord("scanning", progress, null, (record, source, isOfSnapshots) -> {
                    if (isWanted(record.symbol)) {
                        scan(record, source);
                        if (isOfSnapshots) {
                            check.onSnapshot(record, source.row());
                        } else if (check != null && !record.kind.isTrade()) {
                            check.onUpdate(record);
                        }
                    }
                })
                .forEach(this::noteTickers);
        needs.values().removeIf(need -> !need.hasBook);
        needs.forEach(this::checkEndOfLevels);
        BookSymbols books =
                new BookSymbols(needs.keySet(), !symbols.isEmpty(), suffix, firstSymbol() == null ? file : null);
        if (check != null) {
            check.finish(books);
        }
        return books;
    }

    /** A recorder may lose its stream of levels and keep that of trades. */
    private void checkEndOfLevels(String symbol, Needs need) {
        if (need.levels.endsBefore(need.lastTradeNs, TradeFile.MARGIN_NS)) {
            sideFile(file)
                    .doubt(
                            FlowFormatException.NO_ROW,
                            "the levels of " + symbol + " end at " + TimeSpan.time(need.levels.lastNs)
                                    + ", so its trades until " + TimeSpan.time(need.lastTradeNs)
                                    + " meet a frozen book",
                            "To leave them out, give the log as --trades too; to keep them, --trust " + file);
        }
    }

    private void noteTickers(VenueSource source) {
        if (source instanceof VenueLog log && log.hasTickers) {
            tickers.putIfAbsent(log.file, EnumSet.noneOf(Recorded.Kind.class));
        }
    }

    private void scanTrades(TradeFile tape, SideFile tradesFile, FlowRun.Listener progress) throws IOException {
        VenueSource source = tape.source;
        VenueRecord trade = new VenueRecord();
        while (next(source, trade, true)) {
            Needs need = needs.get(trade.symbol);
            trade.qty = tradesUnit == null ? trade.qty : trade.qty.multiply(tradesUnit);
            if (need == null) {
                market.counts.message(trade.kind.letter(), Outcome.OTHER_SYMBOL);
            } else if (tape.add(trade, need.levels)) {
                scan(trade, source);
            }
            if (source.row() % MESSAGES_A_STEP == 0) {
                progress.onProgress("sorting trades", source.bytesRead(), source.fileLength());
            }
        }
        noteTickers(source);
        if (!tape.isOfBooks() && !needs.isEmpty()) {
            throw tradesFile.fault(
                    FlowFormatException.NO_ROW,
                    "no trade in it of the imported symbols"
                            + (trade.symbol == null ? "" : ", but of " + JsonLines.shown(trade.symbol)));
        }
    }

    private void settleDecimals() throws IOException {
        boolean isWhole = needs.values().stream().allMatch(need -> need.qty == 0);
        if (format == CryptoFormat.BITSTAMP && qtyUnit == null && isWhole && !isLog(file)) {
            qtyShift = SATOSHI_DECIMALS;
            for (Needs need : needs.values()) {
                need.qty = SATOSHI_DECIMALS;
            }
            market.counts.remarks.add(
                    "volumes are whole numbers, read as units of 0.00000001; --qty-unit says otherwise");
        }
        needs.forEach((symbol, need) -> {
            need.price = Math.max(need.price, market.terms().priceDecimals(symbol));
            need.qty = Math.max(need.qty, market.terms().qtyDecimals(symbol));
        });
    }

    private boolean isLog(Path path) throws IOException {
        return format != CryptoFormat.TARDIS
                && format.formOf(path).isEmpty()
                && !JsonLines.sample(path).isEmpty();
    }

    private VenueSource open(Path path, String symbol) throws IOException {
        return isLog(path) ? new VenueLog(path, format, symbol) : new VenueTable(path, format, symbol, suffix);
    }

    private VenueSource openTrades(SideFile tradesFile, BookSymbols books) throws IOException {
        String symbol = onlySymbol();
        if (isLog(trades)) {
            return new VenueLog(trades, format, symbol);
        }
        return new TradeTable(
                trades,
                format,
                () -> {
                    String named = books.ofFile(tradesFile, symbol);
                    if (!books.symbols.isEmpty() && !books.symbols.contains(named) && !named.equals(symbol)) {
                        tradesFile.reject(FlowFormatException.NO_ROW, books.contradiction(named));
                    }
                    return named;
                },
                suffix);
    }

    /** The name of what has none: the one that was asked for, else the first that the file says, else the venue's. */
    private String onlySymbol() throws IOException {
        return symbols.size() == 1
                ? symbols.iterator().next()
                : Objects.requireNonNullElse(firstSymbol(), format.name());
    }

    /** Null if the file names none in its first levels. */
    private String firstSymbol() throws IOException {
        VenueRecord record = new VenueRecord();
        try (VenueSource source = open(file, format.name())) {
            boolean isUnnamed = true;
            for (int i = 0; isUnnamed && i < MESSAGES_A_STEP * 4 && source.next(record); i++) {
                isUnnamed = record.kind.isTrade() || format.name().equals(record.symbol);
            }
            return isUnnamed ? null : record.symbol;
        }
    }

    /** Reads the file, with each snapshot and trade of the other ones in front of the updates that follow it. The tape may be null. */
    private List<VenueSource> eachRecord(String stage, FlowRun.Listener progress, TradeFile tape, Step step)
            throws IOException {
        String symbol = onlySymbol();
        VenueRecord record = new VenueRecord();
        VenueRecord level = new VenueRecord();
        VenueRecord trade = new VenueRecord();
        try (VenueSource source = open(file, symbol);
                VenueSource books = snapshots == null ? null : open(snapshots, symbol)) {
            boolean hasRecord = nextOfFile(source, record);
            boolean hasLevel = next(books, level, false);
            if (books instanceof VenueLog && !hasLevel) {
                throw FileFaults.of(
                        snapshots, "no book of Binance in it: each needs lastUpdateId, bids and asks on one line");
            }
            boolean hasTrade = next(tape, trade, true);
            for (; hasRecord; hasRecord = nextOfFile(source, record)) {
                for (; hasLevel && isBefore(level, record); hasLevel = next(books, level, false)) {
                    level.timeNs = level.timeNs == 0 ? record.timeNs : level.timeNs;
                    step.take(level, books, true);
                }
                for (; hasTrade && trade.timeNs < record.timeNs; hasTrade = next(tape, trade, true)) {
                    step.take(trade, tape, false);
                }
                step.take(record, source, false);
                count++;
                if (count % MESSAGES_A_STEP == 0) {
                    progress.onProgress(stage, source.bytesRead(), source.fileLength());
                }
            }
            for (; hasLevel; hasLevel = next(books, level, false)) {
                step.take(level, books, true);
            }
            for (; hasTrade; hasTrade = next(tape, trade, true)) {
                step.take(trade, tape, false);
            }
            return Stream.of(source, books, tape).filter(Objects::nonNull).toList();
        }
    }

    /** A file of trades takes the place of those in the log, or they would count twice. */
    private boolean nextOfFile(VenueSource source, VenueRecord record) throws IOException {
        return trades == null ? source.next(record) : next(source, record, false);
    }

    /** Goes to the next trade, or to the next record that is none. The source may be null. */
    private static boolean next(VenueSource source, VenueRecord record, boolean isTrade) throws IOException {
        while (source != null && source.next(record)) {
            if (record.kind.isTrade() == isTrade) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBefore(VenueRecord level, VenueRecord update) {
        boolean isNumbered = level.id >= 0 && update.id >= 0 && level.symbol.equals(update.symbol);
        return !update.kind.isTrade() && (isNumbered ? level.id <= update.id : level.timeNs <= update.timeNs);
    }

    private boolean isWanted(String symbol) {
        return symbols.isEmpty() || symbols.contains(symbol) || symbols.contains(symbol.split("@", -1)[0]);
    }

    private void scan(VenueRecord record, VenueSource source) throws FlowFormatException {
        Needs need = needs.computeIfAbsent(record.symbol, symbol -> new Needs());
        need.hasTrades |= record.kind.isTrade();
        if (!record.kind.isTrade()) {
            need.hasBook = true;
            need.levels.add(record.timeNs);
        } else {
            need.lastTradeNs = Math.max(need.lastTradeNs, record.timeNs);
        }
        need.price = Math.max(need.price, tidy(record.price).scale());
        need.qty = Math.max(need.qty, tidy(record.qty).scale() + qtyShift);
        if (Math.max(need.price, need.qty) > DecimalText.MAX_DECIMALS) {
            throw source.fault("a price or quantity has more than " + DecimalText.MAX_DECIMALS + " decimals");
        }
        if (needs.size() > MessageLimits.MAX_INSTRUMENTS) {
            throw source.fault("more than " + MessageLimits.MAX_INSTRUMENTS + " instruments: choose some by --symbol");
        }
    }

    private static BigDecimal tidy(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        boolean isFloat =
                stripped.scale() > SATOSHI_DECIMALS && stripped.precision() > DIGITS_OF_A_FLOAT.getPrecision();
        return isFloat ? stripped.round(DIGITS_OF_A_FLOAT).stripTrailingZeros() : stripped;
    }

    private void map(VenueRecord record, VenueSource source, Mapper mapper) throws IOException {
        Needs need = needs.get(record.symbol);
        if (need == null) {
            market.counts.message(record.kind.letter(), Outcome.OTHER_SYMBOL);
            return;
        }
        int instrument = instruments.computeIfAbsent(record.symbol, symbol -> {
            InstrumentSpec spec = InstrumentSpec.of(symbol, need.price, 1, need.qty, 1);
            int index = market.define(spec);
            mapper.define(spec, index);
            return index;
        });
        mapper.take(
                record,
                instrument,
                units(record.price, need.price, source),
                units(record.qty, need.qty - qtyShift, source));
    }

    private static long units(BigDecimal number, int decimals, VenueSource source) throws FlowFormatException {
        BigDecimal units = (number.scale() > SATOSHI_DECIMALS ? tidy(number) : number).scaleByPowerOfTen(decimals);
        if (units.compareTo(GREATEST) > 0) {
            throw source.fault(number.stripTrailingZeros().toPlainString() + " is too large for the " + decimals
                    + " decimals that other rows need");
        }
        return units.longValue();
    }
}
