package org.tallystick.flow;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.SettlementTerms;

/** The instruments and assets of a flow, numbered from 0 as their file lists them; each has a symbol of its own. */
public final class Instruments {
    /** The {@link #priceLevels} of an instrument whose orders are real ones. */
    public static final int BY_ORDER = 0;

    /** Those of an instrument whose whole depth was recorded. */
    public static final int ALL_LEVELS = Integer.MAX_VALUE;

    private static final int MAX_LINE_LENGTH = 1_000;
    private static final String CUT = "...";
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

    private final Map<Integer, Integer> priceLevels = new HashMap<>();
    private final List<InstrumentSpec> specs = new ArrayList<>();
    private final NameTable symbols = new NameTable();
    private final Map<Integer, SettlementTerms> settlementTerms = new HashMap<>();
    private final BitSet recordedPerpetuals = new BitSet();
    private boolean hasAssets;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> storedDoubts = new ArrayList<>();
    private final Map<Integer, String> unsizedSources = new HashMap<>();
    private List<String> ignoredColumns = List.of();

    public Instruments(List<InstrumentSpec> specs) {
        specs.forEach(this::add);
    }

    /** Adds an instrument and returns its index; refuses a symbol that is taken or no symbol. */
    public int add(InstrumentSpec spec) {
        if (!isSymbol(spec.symbol())) {
            throw new IllegalArgumentException("not a symbol: " + FlowFormatException.shown(spec.symbol()));
        }
        if (find(spec.symbol()) >= 0) {
            throw new IllegalArgumentException("symbol appears twice: " + spec.symbol());
        }
        if (spec.clearing() != null && !hasAssetsOf(spec.clearing())) {
            throw new IllegalArgumentException("the assets of " + spec.symbol() + " must come before it");
        }
        hasAssets |= spec.isAsset();
        specs.add(spec);
        byte[] symbol = spec.symbol().getBytes(StandardCharsets.US_ASCII);
        return symbols.add(symbol, 0, symbol.length);
    }

    private boolean hasAssetsOf(ClearingTerms terms) {
        return isAsset(terms.quoteAssetId() - 1) && (terms.isDerivative() || isAsset(terms.baseAssetId() - 1));
    }

    private boolean isAsset(int index) {
        return index >= 0 && index < count() && get(index).isAsset();
    }

    /** Whether the flow knows money. */
    public boolean hasAssets() {
        return hasAssets;
    }

    /** The index of the first one that is no asset; 0 if there is none. */
    public int firstInstrument() {
        return IntStream.range(0, count())
                .filter(index -> !isAsset(index))
                .findFirst()
                .orElse(0);
    }

    /** The decimals of money in a row with this symbol: those of the quote asset, or else the symbol's own. */
    public int amountDecimals(int index) {
        ClearingTerms terms = get(index).clearing();
        return get(terms == null ? index : terms.quoteAssetId() - 1).qtyDecimals();
    }

    /** The settlement terms that the file states for an instrument. An absent one keeps the exchange's default. */
    public SettlementTerms settlementTerms(int index) {
        return settlementTerms.getOrDefault(index, SettlementTerms.NONE);
    }

    void settlementTerms(int index, SettlementTerms terms) {
        settlementTerms.put(index, terms);
    }

    /** If each order of an instrument stands for a price level: how many levels of a side were recorded. */
    public int priceLevels(int index) {
        return priceLevels.getOrDefault(index, BY_ORDER);
    }

    /** Whether it is stated, for any instrument, that its orders are price levels, or that they are not. */
    public boolean statesPriceLevels() {
        return !priceLevels.isEmpty();
    }

    /** Sets the {@linkplain #priceLevels(int) depth} of an instrument. */
    public void priceLevels(int index, int depth) {
        priceLevels.put(index, depth);
    }

    /** Whether it is a perpetual in a flow without assets, whose rows have {@linkplain RowDetail.Recorded recorded prices}. */
    public boolean isRecordedPerpetual(int index) {
        return recordedPerpetuals.get(index);
    }

    /** Makes it one. */
    public void setRecordedPerpetual(int index) {
        recordedPerpetuals.set(index);
    }

    /** Takes what an import has noted from the same instruments with other terms. Returns these. */
    public Instruments recordedAs(Instruments others) {
        priceLevels.putAll(others.priceLevels);
        recordedPerpetuals.or(others.recordedPerpetuals);
        storedDoubts.addAll(others.storedDoubts);
        unsizedSources.putAll(others.unsizedSources);
        return this;
    }

    /** The doubts about the recorded data that their file stores in the column {@code import_warnings}. */
    @InternalApi
    public List<String> storedDoubts() {
        return List.copyOf(storedDoubts);
    }

    void addStoredDoubt(String text) {
        storedDoubts.add(oneLine(text));
    }

    /** The recorded file that counts an instrument in contracts of unknown size; empty if no multiplier is missing. */
    @InternalApi
    public String needsMultiplier(int index) {
        return unsizedSources.getOrDefault(index, "");
    }

    /** Names that file; an empty text says that the multiplier is known. */
    @InternalApi
    public void needsMultiplier(int index, String source) {
        unsizedSources.put(index, oneLine(source));
    }

    /** Control characters of a stored text would reach a terminal. */
    private static String oneLine(String text) {
        String line = CONTROLS.matcher(text).replaceAll(" ").strip();
        return line.codePointCount(0, line.length()) <= MAX_LINE_LENGTH
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_LINE_LENGTH - CUT.length())) + CUT;
    }

    /** The columns of clearing that are filled in although their file has no asset, and which therefore mean nothing. */
    public List<String> ignoredColumns() {
        return ignoredColumns;
    }

    /** What their file says without effect, for people. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    void warn(String text) {
        warnings.add(text);
    }

    void ignoredColumns(List<String> names) {
        ignoredColumns = List.copyOf(names);
    }

    /** Whether a text can be a symbol: 1 to 24 printable ASCII characters without a comma. */
    public static boolean isSymbol(String text) {
        byte[] symbol = text.getBytes(StandardCharsets.UTF_8);
        return NameTable.isName(symbol, 0, symbol.length) && !text.contains(",");
    }

    public int count() {
        return specs.size();
    }

    public InstrumentSpec get(int index) {
        return specs.get(index);
    }

    public List<InstrumentSpec> all() {
        return Collections.unmodifiableList(specs);
    }

    /** Index of the instrument with a symbol, or -1. */
    public int find(String symbol) {
        return symbols.find(symbol);
    }

    int find(byte[] text, int start, int end) {
        return symbols.find(text, start, end);
    }
}
