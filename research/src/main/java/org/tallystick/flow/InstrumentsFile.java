package org.tallystick.flow;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.CsvText;
import org.tallystick.codecs.types.InstrumentKind;

/** Reads and writes {@code instruments.csv}. */
public final class InstrumentsFile {
    /** The columns that every instruments file has. */
    public static final List<String> REQUIRED =
            List.of("symbol", "price_decimals", "tick_size", "qty_decimals", "lot_size");

    private static final List<String> OPTIONAL =
            List.of("name", "kind", "min_qty", "max_qty", "price_band_pct", "currency", "price_levels");
    static final List<String> COLUMNS = Stream.of(REQUIRED, OPTIONAL, ClearingColumns.ALL_HEADERS)
            .flatMap(List::stream)
            .toList();
    /** With the notes of an import, which are no terms of an instrument and so may be in any row. */
    private static final List<String> HEADERS = Stream.concat(
                    COLUMNS.stream(), Stream.of("needs_multiplier", "import_warnings"))
            .toList();

    private static final List<String> KINDS = List.of("SPOT", "SPREAD", "FUTURE", "PERPETUAL", "ASSET");

    /** In the name of an unknown column that is meant to change a run. */
    private static final Pattern TERM = Pattern.compile(
            "(?i)fee|rebate|commission|maker|taker|margin|leverage|multipl|contract.?size|funding|tiers|quote|settle");

    /** In the name of an unknown column whose numbers only describe an instrument. */
    private static final Pattern LABEL = Pattern.compile(
            "(?i)^(note|comment|remark|descr|#)|(^|[^a-z])(id|no|nr|number|code|row|index|isin|cusip|sedol|wkn|date)$");

    private static final Pattern FLOW_NAME = Pattern.compile("(.*[^/\\\\])\\.csv(\\.gz)?", Pattern.DOTALL);
    private static final Pattern ANY_NAME = Pattern.compile(
            "(.*[^/\\\\])\\.(csv|tsv|txt)(\\.(gz|zst|zip|bz2|xz|lz4))?", Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

    private static final int SYMBOL = 0;
    private static final int PRICE_DECIMALS = 1;
    private static final int TICK_SIZE = 2;
    private static final int QTY_DECIMALS = 3;
    private static final int LOT_SIZE = 4;
    private static final int NAME = 5;
    private static final int KIND = 6;
    private static final int MIN_QTY = 7;
    private static final int MAX_QTY = 8;
    private static final int PRICE_BAND_PCT = 9;
    private static final int CURRENCY = 10;
    private static final int PRICE_LEVELS = 11;
    private static final int MULTIPLIER = COLUMNS.indexOf("multiplier");
    private static final int NEEDS_MULTIPLIER = COLUMNS.size();
    private static final int IMPORT_WARNINGS = NEEDS_MULTIPLIER + 1;
    private static final String ALL = "ALL";

    /** The only stored warning that is no doubt about the data. */
    private static final Pattern UNKNOWN_NAME = Pattern.compile(": unknown (column|key) \".*\" is ignored");

    private InstrumentsFile() {}

    /**
     * Reads a file, plain or gzipped. Without them, the least quantity is the lot, the greatest the greatest multiple
     * of the lot in 63 bits, and the kind {@code SPOT}.
     */
    public static Instruments read(Path file) throws IOException {
        try (CsvRows rows = CsvRows.open(file)) {
            rows.readHeaderWith(HEADERS, REQUIRED);
            for (int column = 0; column <= PRICE_BAND_PCT; column++) {
                rows.checkSpelling(column);
            }
            rows.checkUnknownColumns(TERM.asPredicate(), LABEL.asPredicate());
            Instruments instruments = new Instruments(List.of());
            rows.headerWarning().ifPresent(instruments::warn);
            ClearingColumns clearing = new ClearingColumns(rows, instruments);
            while (rows.next()) {
                String symbol = symbol(rows, instruments);
                String kind = kind(rows);
                instruments.add(
                        "ASSET".equals(kind) ? asset(rows, symbol) : clearing.read(spec(rows, symbol, kind), kind));
                if (!rows.isMissing(PRICE_LEVELS)) {
                    instruments.priceLevels(instruments.count() - 1, priceLevels(rows));
                }
                readImportNotes(rows, instruments);
            }
            clearing.finish();
            if (instruments.count() == 0) {
                throw rows.fault("no instrument in it");
            }
            if (!instruments.ignoredColumns().isEmpty()) {
                instruments.warn(file + ": no row has the kind ASSET, so these columns are ignored: "
                        + String.join(", ", instruments.ignoredColumns()));
            }
            return instruments;
        }
    }

    /** Writes a file, with the optional columns that one of the instruments needs. */
    public static void write(Path file, Instruments instruments) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        instruments.all().forEach(spec -> rows.add(fields(spec, instruments)));
        int[] used = IntStream.range(0, HEADERS.size())
                .filter(column -> column < REQUIRED.size()
                        || rows.stream().anyMatch(row -> !row.get(column).isEmpty()))
                .toArray();
        rows.add(0, HEADERS);
        try (CsvWriter csv = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(file)) {
            rows.forEach(row ->
                    csv.writeRecord(Arrays.stream(used).mapToObj(row::get).toList()));
        }
    }

    private static void readImportNotes(CsvRows rows, Instruments instruments) {
        if (!rows.isMissing(NEEDS_MULTIPLIER) && rows.isMissing(MULTIPLIER)) {
            instruments.needsMultiplier(instruments.count() - 1, rows.userText(NEEDS_MULTIPLIER));
        }
        if (!rows.isMissing(IMPORT_WARNINGS)) {
            Stream.of(rows.userText(IMPORT_WARNINGS).split(" \\| "))
                    .filter(text ->
                            !text.isBlank() && !UNKNOWN_NAME.matcher(text).find())
                    .forEach(instruments::addStoredDoubt);
        }
    }

    /** Where a flow's instruments stand: {@code X.instruments.csv} beside {@code X.csv} or {@code X.csv.gz}. */
    public static Path beside(Path flow) {
        return beside(flow, FLOW_NAME);
    }

    private static Path beside(Path flow, Pattern names) {
        Matcher name = names.matcher(flow.toString());
        if (!name.matches()) {
            throw new IllegalArgumentException(flow + " ends in neither .csv nor .csv.gz");
        }
        return flow.resolveSibling(Path.of(name.group(1) + ".instruments.csv").getFileName());
    }

    /** Finds a flow's instruments: the file {@link #beside} it, or else {@code instruments.csv} in its folder. */
    public static Path find(Path flow) throws IOException {
        Path own = beside(flow, ANY_NAME);
        if (!Files.exists(flow)) {
            throw new NoSuchFileException(flow.toString());
        }
        if (Files.exists(own)) {
            return own;
        }
        Path ofFolder = flow.resolveSibling("instruments.csv");
        if (Files.exists(ofFolder)) {
            return ofFolder;
        }
        throw new IOException(own + ": no such file, nor " + ofFolder.getFileName()
                + " beside it; one of them holds the flow's instruments, or name them with --instruments");
    }

    private static String symbol(CsvRows rows, Instruments before) throws FlowFormatException {
        String symbol = rows.userText(SYMBOL);
        if (!Instruments.isSymbol(symbol)) {
            throw rows.unexpected(SYMBOL, "a symbol of " + NameTable.RULE);
        }
        if (before.count() == MessageLimits.MAX_INSTRUMENTS) {
            throw rows.fault("an exchange has at most " + MessageLimits.MAX_INSTRUMENTS + " instruments and assets");
        }
        if (before.find(symbol) >= 0) {
            throw rows.unexpected(SYMBOL, "a new symbol, a row before has it");
        }
        return symbol;
    }

    private static InstrumentSpec asset(CsvRows rows, String symbol) throws FlowFormatException {
        for (int column = PRICE_DECIMALS; column < COLUMNS.size(); column++) {
            if (column != QTY_DECIMALS
                    && column != NAME
                    && column != KIND
                    && column != CURRENCY
                    && !rows.isMissing(column)) {
                throw rows.unexpected(column, "empty: an asset has only symbol and qty_decimals");
            }
        }
        return InstrumentSpec.asset(symbol, decimals(rows, QTY_DECIMALS));
    }

    private static InstrumentSpec spec(CsvRows rows, String symbol, String kind) throws FlowFormatException {
        int priceDecimals = decimals(rows, PRICE_DECIMALS);
        int qtyDecimals = decimals(rows, QTY_DECIMALS);
        long lotSize = positive(rows, LOT_SIZE, qtyDecimals);
        long minQty = rows.isMissing(MIN_QTY) ? lotSize : positive(rows, MIN_QTY, qtyDecimals);
        long maxQty = rows.isMissing(MAX_QTY)
                ? InstrumentSpec.greatestMultiple(lotSize)
                : positive(rows, MAX_QTY, qtyDecimals);
        if (maxQty < minQty) {
            throw rows.unexpected(MAX_QTY, "a quantity of min_qty or more");
        }
        if (maxQty / lotSize * lotSize < minQty) {
            throw rows.unexpected(MAX_QTY, "such that a multiple of lot_size lies between min_qty and it");
        }
        return InstrumentSpec.of(symbol, priceDecimals, positive(rows, TICK_SIZE, priceDecimals), qtyDecimals, lotSize)
                .sized(positive(rows, TICK_SIZE, priceDecimals), lotSize, minQty, maxQty)
                .described(
                        rows.userText(NAME),
                        "SPREAD".equals(kind) ? InstrumentKind.SPREAD : InstrumentKind.SPOT,
                        rows.isMissing(PRICE_BAND_PCT)
                                ? FlowRow.ABSENT
                                : positive(rows, PRICE_BAND_PCT, InstrumentSpec.BAND_DECIMALS))
                .valued(BigDecimal.ONE, rows.isMissing(CURRENCY) ? "" : rows.userText(CURRENCY));
    }

    private static int priceLevels(CsvRows rows) throws FlowFormatException {
        long depth =
                ALL.equalsIgnoreCase(rows.text(PRICE_LEVELS)) ? Instruments.ALL_LEVELS : rows.wholeNumber(PRICE_LEVELS);
        if (depth < 0 || depth > Instruments.ALL_LEVELS) {
            throw rows.unexpected(PRICE_LEVELS, "ALL, or the number of recorded levels of a side");
        }
        return (int) depth;
    }

    private static int decimals(CsvRows rows, int column) throws FlowFormatException {
        long number = rows.wholeNumber(column);
        if (number < 0 || number > DecimalText.MAX_DECIMALS) {
            throw rows.unexpected(column, "a number of decimals, 0 to " + DecimalText.MAX_DECIMALS);
        }
        return (int) number;
    }

    private static long positive(CsvRows rows, int column, int decimals) throws FlowFormatException {
        long number = rows.decimal(column, decimals);
        if (number <= 0) {
            throw rows.unexpected(
                    column,
                    "a decimal number from " + DecimalText.toString(1, decimals) + " to "
                            + DecimalText.toString(Long.MAX_VALUE, decimals) + " with at most " + decimals
                            + " decimals");
        }
        return number;
    }

    private static String kind(CsvRows rows) throws FlowFormatException {
        String kind = rows.isMissing(KIND) ? "SPOT" : rows.text(KIND).toUpperCase(Locale.ROOT);
        if (!KINDS.contains(kind)) {
            throw rows.unexpected(KIND, "a kind of instrument: SPOT, SPREAD, FUTURE, PERPETUAL or ASSET");
        }
        return kind;
    }

    /** The fields of all columns; an optional one is empty where it would say what holds without it. */
    private static List<String> fields(InstrumentSpec spec, Instruments instruments) {
        List<String> fields = new ArrayList<>(ownFields(spec));
        int depth = instruments.priceLevels(instruments.find(spec.symbol()));
        fields.add(depth == Instruments.ALL_LEVELS ? ALL : TermsColumns.text(depth, Instruments.BY_ORDER));
        fields.addAll(ClearingColumns.fields(spec.clearing(), id -> instruments.get(id - 1)));
        fields.add(TermsColumns.text(spec.maxPriceAgeMs(), ClearingTerms.ABSENT));
        Map<String, Integer> terms =
                SettlementColumns.fields(instruments.settlementTerms(instruments.find(spec.symbol())));
        SettlementColumns.HEADERS.forEach(header -> fields.add(Objects.toString(terms.get(header), "")));
        if (!BigDecimal.ONE.equals(spec.multiplier())) {
            fields.set(MULTIPLIER, spec.multiplier().toPlainString());
        }
        if (instruments.isRecordedPerpetual(instruments.find(spec.symbol()))) {
            fields.set(KIND, "PERPETUAL");
        }
        if (spec.isAsset()) {
            List.of(PRICE_DECIMALS, TICK_SIZE, LOT_SIZE).forEach(column -> fields.set(column, ""));
        }
        fields.add(CsvText.marked(instruments.needsMultiplier(instruments.find(spec.symbol()))));
        fields.add("");
        return fields;
    }

    private static List<String> ownFields(InstrumentSpec spec) {
        int priceDecimals = spec.priceDecimals();
        int qtyDecimals = spec.qtyDecimals();
        boolean hasMaxQty = spec.maxQty() != InstrumentSpec.greatestMultiple(spec.lotSize());
        return List.of(
                CsvText.marked(spec.symbol()),
                Integer.toString(priceDecimals),
                DecimalText.toString(spec.tickSize(), priceDecimals),
                Integer.toString(qtyDecimals),
                DecimalText.toString(spec.lotSize(), qtyDecimals),
                CsvText.marked(spec.name()),
                "SPOT".equals(spec.kindWord()) ? "" : spec.kindWord(),
                spec.minQty() == spec.lotSize() ? "" : DecimalText.toString(spec.minQty(), qtyDecimals),
                hasMaxQty ? DecimalText.toString(spec.maxQty(), qtyDecimals) : "",
                spec.priceBandPct() == FlowRow.ABSENT
                        ? ""
                        : DecimalText.toString(spec.priceBandPct(), InstrumentSpec.BAND_DECIMALS),
                CsvText.marked(spec.currency()));
    }
}
