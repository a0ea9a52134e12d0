package org.tallystick.flow.imports;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.codecs.InternalApi;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.imports.internal.FileFaults;
import org.tallystick.flow.imports.internal.SideFile;
import org.tallystick.flow.run.FlowRun;

/** Reads recorded market data of one format from its beginning to its end. */
public abstract class Importer {
    public static final String SYMBOL_EXPECTED = "a symbol of 1 to 128 characters";

    protected static final int MESSAGES_A_STEP = 1 << 13;
    private static final int MAX_SYMBOL_LENGTH = 128;
    private static final int MAX_SYMBOLS_SAID = 8;
    private static final int MAX_UNIT_DECIMALS = 9;
    private static final int FIRST_YEAR = 1971;
    private static final int LAST_YEAR = 2200;

    private static final Pattern LOBSTER_NAME = Pattern.compile("([^_]+)_(\\d{4}-\\d{2}-\\d{2})_.*");
    private static final Pattern ITCH_NAME = Pattern.compile("(\\d{2})(\\d{2})(\\d{4})\\D.*");
    private static final Pattern OTHER_ITCH_NAME = Pattern.compile("(20\\d{2})(\\d{2})(\\d{2})\\D.*");

    ImportTerms terms = ImportTerms.NONE;

    private final Set<Path> trusted = new HashSet<>();
    private final List<SideFile> sideFiles = new ArrayList<>();

    protected Importer() {}

    /** Sets ticks, lots, multipliers and currencies, and returns this importer. */
    public Importer withTerms(ImportTerms known) {
        terms = Objects.requireNonNull(known);
        return this;
    }

    /**
     * Accepts a file that goes with the book, such as that of trades, where the two disagree: the import leaves out no row
     * for its time or price, and no doubt stops it. Returns this importer.
     */
    public Importer trusting(Path sideFile) {
        trusted.add(sideFile.toAbsolutePath().normalize());
        return this;
    }

    /** Begins the check of a file that goes with the book. Its doubts stop the import after the last row. */
    @InternalApi
    protected final SideFile sideFile(Path path) {
        sideFiles.add(new SideFile(path, trusted.contains(path.toAbsolutePath().normalize())));
        return sideFiles.get(sideFiles.size() - 1);
    }

    final void readAndCheck(ImportedMarket market, FlowRun.Listener progress) throws IOException {
        sideFiles.clear();
        read(market, progress);
        sideFiles.forEach(file -> file.addTo(market.counts));
        List<String> doubts =
                sideFiles.stream().flatMap(file -> file.doubts().stream()).toList();
        if (!doubts.isEmpty()) {
            throw new FlowFormatException(doubts);
        }
    }

    /** Lets everything that was recorded happen to a market. */
    protected abstract void read(ImportedMarket market, FlowRun.Listener progress) throws IOException;

    /** Columns of the file of recorded executions, which the verification reads. */
    protected List<String> executionColumns() {
        return FlowImport.Verifier.EXECUTION;
    }

    /** Runs a flow and compares its trades with the recorded executions; {@code recorded} counts all of these. */
    protected FlowImport.Verification verify(FlowRun run, Path executions, long recorded, FlowRun.Listener progress)
            throws IOException {
        return new FlowImport.Verifier(run, executions, progress).verify(recorded);
    }

    /** Reports how far a table is, once in some thousand rows. */
    protected static void report(FlowRun.Listener progress, CsvRows rows) {
        if (rows.row() % MESSAGES_A_STEP == 0) {
            progress.onProgress("importing", rows.bytesRead(), rows.fileLength());
        }
    }

    /** The decimals of a unit such as 0.01. */
    public static int decimalsOfUnit(BigDecimal unit) {
        BigDecimal stripped = unit.stripTrailingZeros();
        if (!BigInteger.ONE.equals(stripped.unscaledValue())
                || stripped.scale() < 0
                || stripped.scale() > MAX_UNIT_DECIMALS) {
            throw new IllegalArgumentException(
                    "the unit " + unit + " is not one of 1, 0.1, 0.01 and so on to 0.000000001");
        }
        return stripped.scale();
    }

    /** Refuses a pipe. */
    protected static void checkRegular(Path file) throws FlowFormatException {
        FileFaults.checkNoPipe(file, "is not a regular file, but it must be read twice");
    }

    /** Tells the decimals of the first instruments, where the importer has chosen them. */
    protected static void remarkDecimals(ImportedMarket market) {
        List<InstrumentSpec> defined = market.instruments.defined.all();
        market.counts.remarks.add("decimals of prices and quantities, as many as the log needs: "
                + defined.stream()
                        .limit(MAX_SYMBOLS_SAID)
                        .map(spec -> spec.symbol() + " " + spec.priceDecimals() + " and " + spec.qtyDecimals())
                        .collect(Collectors.joining(", "))
                + (defined.size() > MAX_SYMBOLS_SAID ? ", ..." : ""));
    }

    /** The symbol that a file's name says, as that of LOBSTER's {@code AAPL_2012-06-21_...} does. */
    public static Optional<String> symbolOf(Path file) {
        return Optional.of(LOBSTER_NAME.matcher(name(file)))
                .filter(Matcher::matches)
                .map(name -> name.group(1));
    }

    /**
     * The day that a file's name says: {@code AAPL_2012-06-21_...} of LOBSTER, {@code 01302019.NASDAQ_ITCH50} of Nasdaq,
     * {@code 20190130.BX_ITCH_50} of its other exchanges.
     */
    public static Optional<LocalDate> dateOf(Path file) {
        Matcher lobster = LOBSTER_NAME.matcher(name(file));
        Matcher itch = ITCH_NAME.matcher(name(file));
        Matcher otherItch = OTHER_ITCH_NAME.matcher(name(file));
        try {
            if (lobster.matches()) {
                return Optional.of(LocalDate.parse(lobster.group(2)));
            }
            // No month is 20, so a name has one of the two forms.
            if (otherItch.matches()) {
                return Optional.of(
                        LocalDate.parse(otherItch.group(1) + "-" + otherItch.group(2) + "-" + otherItch.group(3)));
            }
            return itch.matches()
                    ? Optional.of(LocalDate.parse(itch.group(3) + "-" + itch.group(1) + "-" + itch.group(2)))
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static String name(Path file) {
        return file.getFileName() == null ? "" : file.getFileName().toString();
    }

    /** Whether a recording can have this symbol. The market renames one that the exchange would refuse. */
    public static boolean isRecordedSymbol(String symbol) {
        return !symbol.isBlank() && symbol.length() <= MAX_SYMBOL_LENGTH;
    }

    public static String checkSymbol(String symbol) {
        if (!isRecordedSymbol(symbol)) {
            throw new IllegalArgumentException("\"" + symbol + "\" is not " + SYMBOL_EXPECTED);
        }
        return symbol;
    }

    /** A price, or none where it must lie above zero and does not. */
    public static long aboveZero(long price) {
        return price > 0 ? price : FlowRow.ABSENT;
    }

    /** Midnight of a day, in nanoseconds since the epoch. */
    public static long midnightNs(LocalDate date, ZoneId zone) {
        if (date.getYear() < FIRST_YEAR || date.getYear() > LAST_YEAR) {
            throw new IllegalArgumentException(date + " is not a date from " + FIRST_YEAR + " to " + LAST_YEAR);
        }
        return date.atStartOfDay(zone).toEpochSecond() * 1_000_000_000L;
    }
}
