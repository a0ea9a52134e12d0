package org.tallystick.flow.paper;

import java.io.Closeable;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowRules;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.NameTable;
import org.tallystick.flow.RowDetail;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.imports.FileCheck;
import org.tallystick.flow.imports.FlowImport;
import org.tallystick.flow.imports.ImportTerms;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.run.FlowProtection;
import org.tallystick.flow.run.ImpliedRows;

/** The rows that make the other side of a paper market: of a file, an importer or a generator. It is played once. */
public final class PaperFlow implements Closeable {
    interface Rows {
        boolean read(FlowRow row) throws IOException;
    }

    Instruments instruments;
    final NameTable accounts;
    final Rows rows;
    private final Closeable source;
    ImpliedRows implied;
    FlowProtection protection = FlowProtection.NONE;
    Consumer<String> warnings = PaperFlow::log;

    /** The share of its file that has been read; 0 if that is unknown. */
    DoubleSupplier progress = () -> 0;

    PaperClearing clearing;

    QueueModel model = QueueModel.CAUTIOUS;

    final Valuation valuation = new Valuation(this);

    private UnmarkedLevels unmarked = UnmarkedLevels.NO;

    /** Null for generated rows. */
    private Path file;

    int rulesVersion = MessageLimits.MAX_RULES_VERSION;

    private PaperFlow(Instruments instruments, NameTable accounts, Rows rows, Closeable source) {
        this.instruments = instruments;
        this.accounts = accounts;
        this.rows = rows;
        this.source = source;
    }

    /** A flow file, with the instruments file beside it. */
    public static PaperFlow of(Path flow) throws IOException {
        FileCheck.checkIsFlow(flow);
        return of(flow, InstrumentsFile.find(flow));
    }

    public static PaperFlow of(Path flow, Path instrumentsFile) throws IOException {
        return of(flow, instrumentsFile, PaperFlow::log);
    }

    private static void log(String warning) {
        System.getLogger(PaperFlow.class.getName()).log(System.Logger.Level.WARNING, warning);
    }

    /** The same, with a receiver for {@linkplain FlowReader#warnTo warnings}, which otherwise go to the system's logger. */
    public static PaperFlow of(Path flow, Path instrumentsFile, Consumer<String> warnings) throws IOException {
        FileCheck.checkIsFlow(flow);
        Instruments instruments = InstrumentsFile.read(instrumentsFile);
        UnmarkedLevels unmarked =
                instruments.statesPriceLevels() ? UnmarkedLevels.NO : UnmarkedLevels.in(flow, instruments);
        FlowReader reader = FlowReader.open(flow, instruments);
        reader.warnTo(warnings);
        PaperFlow opened = new PaperFlow(instruments, reader.accounts(), reader::read, reader::close);
        opened.warnings = warnings;
        opened.progress = () -> reader.fileLength() > 0 ? (double) reader.bytesRead() / reader.fileLength() : 0;
        opened.unmarked = unmarked;
        opened.file = flow;
        return unmarked == UnmarkedLevels.CERTAIN ? opened.queueModel(opened.model) : opened;
    }

    private static boolean hasLevels(Instruments instruments) {
        return IntStream.range(0, instruments.count())
                .anyMatch(index -> instruments.priceLevels(index) != Instruments.BY_ORDER);
    }

    /** Chooses how paper orders advance within price levels, in place of the cautious model. Call it before the flow is played. */
    public PaperFlow queueModel(QueueModel chosen) {
        model = Objects.requireNonNull(chosen);
        if (unmarked != UnmarkedLevels.NO) {
            IntStream.range(0, instruments.count())
                    .forEach(index -> instruments.priceLevels(index, Instruments.ALL_LEVELS));
            unmarked = UnmarkedLevels.NO;
        } else if (!hasLevels(instruments)) {
            warnings.accept("the flow has single orders, so its queues are exact, and the queue model has no effect");
        }
        return this;
    }

    /** The model in use; empty for a flow of single orders, which needs none. */
    public Optional<QueueModel> queueModel() {
        return hasLevels(instruments) ? Optional.of(model) : Optional.empty();
    }

    /** Throws, with cause and remedy, if the money of paper accounts would be wrong. A player calls it before the first row. */
    @InternalApi
    public void checkMoney(boolean isBacktest) throws IOException {
        MoneyCheck.check(instruments, clearing != null, isBacktest);
        if (unmarked == UnmarkedLevels.LIKELY) {
            throw new IOException(
                    "the flow looks like price levels, but is too short to be sure. If it is, choose a"
                            + " --queue-model; if it has single orders, give its instruments file a column price_levels with 0");
        }
    }

    /** Whether an instrument has a trade anywhere in the flow; false if its rows cannot be read again. */
    boolean hasTrades(int index) throws IOException {
        if (file == null || !Files.isRegularFile(file)) {
            return false;
        }
        try (FlowReader reader = FlowReader.open(file, instruments)) {
            reader.warnTo(warning -> {});
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                if (row.instrument == index && RecordedLevels.isTrade(row)) {
                    return true;
                }
            }
            return false;
        }
    }

    boolean hasLevels(int instrumentId) {
        return instruments.priceLevels(instrumentId - 1) != Instruments.BY_ORDER;
    }

    /** Takes a recorded price or funding, and returns its commands for the exchange. */
    List<OperatorCommand> play(int index, RowDetail.Recorded recorded) {
        valuation.onRecorded(index + 1, recorded);
        return clearing == null ? List.of() : clearing.commands(index, recorded);
    }

    /** What a position is worth at the market beyond its value at the last trade, before the multiplier. */
    public BigDecimal gainSinceLastTrade(AccountPosition position) {
        return valuation.gainSinceLastTrade(position);
    }

    /** Rows that are generated as they are played. */
    public static PaperFlow of(FlowGenerator generator) {
        return new PaperFlow(generator.instruments(), generator.accounts(), generator::next, () -> {});
    }

    /** Recorded market data. The importer reads its file, {@code source}, into a temporary flow first. */
    public static PaperFlow of(Importer importer, Path source) throws IOException {
        Path folder = Files.createTempDirectory("tally-paper");
        try {
            Path file = folder.resolve("flow.csv.gz");
            new FlowImport(importer, source, file, (stage, done, total) -> {}).run();
            PaperFlow flow = of(file);
            PaperFlow imported = new PaperFlow(flow.instruments, flow.accounts, flow.rows, () -> {
                CloseHelper.quietClose(flow);
                IoUtil.delete(folder.toFile(), true);
            });
            imported.file = file;
            return imported;
        } catch (IOException | RuntimeException e) {
            IoUtil.delete(folder.toFile(), true);
            throw e;
        }
    }

    /** Lets the market follow a calendar file, or keep the price bands of its instruments. Call it before the flow is played. */
    public PaperFlow protect(FlowProtection protection) throws IOException {
        implied = new ImpliedRows(instruments, protection);
        this.protection = protection;
        return this;
    }

    /**
     * Replaces the multipliers and currencies of the instruments file. Call it before {@link #money}. Each map goes from a symbol
     * to its value, and the empty symbol stands for all other instruments.
     *
     * @throws IllegalArgumentException for an unknown symbol, a value out of range, or a flow with assets
     */
    public PaperFlow contracts(Map<String, BigDecimal> multipliers, Map<String, String> currencies) {
        if (multipliers.isEmpty() && currencies.isEmpty()) {
            return this;
        }
        ImportTerms terms = new ImportTerms(Map.of(), Map.of(), multipliers, currencies);
        PaperMoney.check(
                !instruments.hasAssets(),
                "the flow has assets, so its instruments file sets the multipliers and currencies");
        PaperMoney.check(clearing == null, "state the contracts before the money");
        checkSymbols(multipliers);
        checkSymbols(currencies);
        instruments = new Instruments(instruments.all().stream()
                        .map(spec -> spec.valued(
                                valueOf(terms.multipliers(), spec.symbol(), spec.multiplier()),
                                valueOf(terms.currencies(), spec.symbol(), spec.currency())))
                        .toList())
                .recordedAs(instruments);
        IntStream.range(0, instruments.count())
                .filter(index -> valueOf(multipliers, instruments.get(index).symbol(), null) != null)
                .forEach(index -> instruments.needsMultiplier(index, ""));
        return this;
    }

    void checkSymbols(Map<String, ?> values) {
        values.keySet()
                .forEach(symbol -> PaperMoney.check(
                        symbol.isEmpty() || instruments.find(symbol) >= 0, "the flow has no instrument " + symbol));
    }

    static <T> T valueOf(Map<String, T> values, String symbol, T otherwise) {
        return values.getOrDefault(symbol, values.getOrDefault(ImportTerms.ALL, otherwise));
    }

    /** The same market without paper money, for a player that is handed each row. */
    PaperFlow withoutRows() throws IOException {
        PaperFlow twin = new PaperFlow(instruments, accounts, row -> false, () -> {});
        twin.warnings = text -> {};
        return twin.rules(rulesVersion).protect(protection);
    }

    /** The instrument that has this number in the exchange; null if the flow has not defined it. */
    InstrumentSpec listed(int instrumentId) {
        return instrumentId <= instruments.count() ? instruments.get(instrumentId - 1) : null;
    }

    /** What a quantity of 1 gains if the price rises by 1, by the instrument's number in the exchange. */
    public BigDecimal multiplierOf(int instrumentId) {
        return listed(instrumentId) == null
                ? BigDecimal.ONE
                : listed(instrumentId).multiplier();
    }

    /**
     * Gives each paper account money. Call it before the flow is played.
     *
     * @throws IllegalArgumentException where the money does not fit the flow's instruments
     */
    public PaperFlow money(PaperMoney money) {
        clearing = new PaperClearing(instruments, money);
        return this;
    }

    /** The instruments; the exchange numbers them from 1, in this order. */
    public Instruments instruments() {
        return instruments;
    }

    /** Plays the flow under a version of the rules, from 3, in place of the newest. */
    public PaperFlow rules(int version) {
        if (version < FlowRules.PROTECTED || version > MessageLimits.MAX_RULES_VERSION) {
            throw new IllegalArgumentException("the version of the rules must be " + FlowRules.PROTECTED + " to "
                    + MessageLimits.MAX_RULES_VERSION + ", not " + version);
        }
        rulesVersion = version;
        return this;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
