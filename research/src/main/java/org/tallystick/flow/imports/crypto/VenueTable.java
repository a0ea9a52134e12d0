package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;
import org.tallystick.flow.imports.internal.ContractKind;
import org.tallystick.flow.imports.internal.PassedOver;
import org.tallystick.flow.imports.internal.TableReader;

/** A table of one of the {@link CryptoFormat}s. Columns are found by name; others are skipped. */
final class VenueTable extends TableReader implements VenueSource {
    private static final int SYMBOL = 0;
    private static final int TIME = 1;
    private static final int PRICE = 2;
    private static final int QTY = 3;
    private static final int SIDE = 4;
    private static final int KIND = 5;
    private static final int ID = 6;
    private static final int PREVIOUS_ID = 7;
    private static final int RECEIVED = 8;
    private static final int EXCHANGE = 9;
    private static final int FIRST_LEVEL = 10;
    private static final int MAX_LEVELS = 100;

    private static final Map<CryptoFormat, String> COLUMNS = Map.of(
            CryptoFormat.TARDIS, "amount side is_snapshot no_id no_previous_id",
            CryptoFormat.BINANCE, "qty side update_type last_update_id pu",
            CryptoFormat.BITSTAMP, "volume direction action id no_previous_id");

    private static final Map<String, Side> SIDES = Map.of(
            "bid", Side.BUY, "b", Side.BUY, "buy", Side.BUY, "ask", Side.SELL, "a", Side.SELL, "sell", Side.SELL);

    private static final Map<CryptoFormat, Map<String, Kind>> KINDS = Map.of(
            CryptoFormat.TARDIS,
            Map.of("true", Kind.SNAPSHOT, "1", Kind.SNAPSHOT, "false", Kind.UPDATE, "0", Kind.UPDATE),
            CryptoFormat.BINANCE,
            Map.of("snap", Kind.SNAPSHOT, "set", Kind.UPDATE, "update", Kind.UPDATE),
            CryptoFormat.BITSTAMP,
            Map.of("created", Kind.NEW, "changed", Kind.CHANGED, "modified", Kind.CHANGED, "deleted", Kind.DELETED));

    private static final Set<String> UNUSED = PassedOver.names("first_update_id trans_id exchange.timestamp");
    private static final int[] OF_LEVEL = {PRICE, QTY, SIDE};
    private static final int[] OF_BOOK = {TIME, FIRST_LEVEL, FIRST_LEVEL + 2};

    private final ExchangeSuffix suffix;
    private final CryptoFormat format;
    private final String onlySymbol;
    private final String fileName;
    private final boolean hasSymbol;
    private final boolean hasExchange;
    private final boolean hasId;

    /** Of both sides in a row that has a whole book; 0 in other tables. */
    private int levels;

    private int level;

    /** Opens a table; {@code onlySymbol} names the instrument if no column does. */
    VenueTable(Path file, CryptoFormat format, String onlySymbol, ExchangeSuffix suffix) throws IOException {
        super(file);
        this.fileName = String.valueOf(file.getFileName());
        this.suffix = suffix;
        this.format = format;
        this.onlySymbol = onlySymbol;
        boolean isWide = format == CryptoFormat.TARDIS
                && CsvRows.formOf(file, CryptoFormat.WIDE).isPresent();
        List<String> columns = new ArrayList<>(
                List.of(("symbol timestamp price " + COLUMNS.get(format) + " local_timestamp exchange").split(" ")));
        for (int i = 0; isWide && i < MAX_LEVELS; i++) {
            for (String side : List.of("asks[" + i + "].", "bids[" + i + "].")) {
                columns.addAll(List.of(side + "price", side + "amount"));
            }
        }
        readHeader(columns, isWide ? CryptoFormat.WIDE : format.required);

        rows.expectThreeDecimals();
        passed.columns(
                rows, columns.stream().filter(name -> !name.startsWith("no_")).toList(), UNUSED);
        hasSymbol = rows.has(SYMBOL);
        hasExchange = rows.has(EXCHANGE);
        hasId = rows.has(ID);
        while (isWide && levels < 2 * MAX_LEVELS && rows.has(FIRST_LEVEL + 2 * levels)) {
            levels++;
        }
        level = levels;
    }

    @Override
    public boolean next(VenueRecord record) throws IOException {
        if (levels > 0) {
            return nextOfBook(record);
        }
        if (!passed.next(rows, OF_LEVEL)) {
            return false;
        }
        readPlace(record);
        record.kind = word(KIND, KINDS.get(format));
        record.side = word(SIDE, SIDES);
        record.price = number(rows, PRICE);
        record.qty = number(rows, QTY);
        record.id = rows.wholeNumber(ID);
        if (record.id < 0 && hasId) {
            throw rows.unexpected(ID, "a whole number");
        }
        record.previousId = rows.wholeNumber(PREVIOUS_ID);
        if (record.kind == Kind.SNAPSHOT) {
            record.message = record.id >= 0 ? record.id : rows.isEmpty(RECEIVED) ? record.timeNs : rows.time(RECEIVED);
        }
        return true;
    }

    /** A side may have fewer levels than the table has columns for. */
    private boolean nextOfBook(VenueRecord record) throws FlowFormatException {
        do {
            level++;
            if (level >= levels) {
                if (!passed.next(rows, OF_BOOK)) {
                    return false;
                }
                level = 0;
                readPlace(record);
            }
        } while (isMissing(FIRST_LEVEL + 2 * level) && level > 0);
        int column = FIRST_LEVEL + 2 * level;
        record.kind = Kind.SNAPSHOT;
        record.message = rows.row();
        record.side = level % 2 == 0 ? Side.SELL : Side.BUY;
        // An empty first level still begins the snapshot, or the book before would stay.
        record.price = rows.isEmpty(column) ? BigDecimal.ZERO : number(rows, column);
        record.qty = rows.isEmpty(column) ? BigDecimal.ZERO : number(rows, column + 1);
        return true;
    }

    /** Reading a word such as NaN as a number empties the field. */
    private boolean isMissing(int column) {
        return rows.number(column) == null && rows.isEmpty(column);
    }

    private void readPlace(VenueRecord record) throws FlowFormatException {
        record.symbol = hasSymbol ? rows.text(SYMBOL) : onlySymbol;
        if (!Importer.isRecordedSymbol(record.symbol)) {
            throw rows.unexpected(SYMBOL, Importer.SYMBOL_EXPECTED);
        }
        if (hasExchange) {
            record.symbol += suffix.of(rows.text(EXCHANGE));
        }
        record.timeNs = rows.time(TIME);
        if (record.timeNs < 0) {
            throw rows.unexpected(TIME, "a time");
        }
    }

    private <T> T word(int column, Map<String, T> words) throws FlowFormatException {
        T value = words.get(rows.text(column).strip().toLowerCase(Locale.ROOT));
        if (value == null) {
            throw rows.unexpected(column, "one of " + String.join(", ", new TreeSet<>(words.keySet())));
        }
        return value;
    }

    static BigDecimal number(CsvRows rows, int column) throws FlowFormatException {
        BigDecimal number = rows.number(column);
        if (number == null || number.signum() < 0) {
            throw rows.unexpected(column, "a decimal number of 0 or more");
        }
        return number;
    }

    @Override
    public void addPassedOver(ImportCounts counts) {
        passed.addTo(counts);
        // Where columns are missing, the name helps: Binance begins it with the symbol, and Tardis with the venue.
        boolean isCoinMargined =
                !hasSymbol && ContractKind.of("", fileName.replaceFirst("(_[^-_.]+).*", "$1")) == ContractKind.INVERSE;
        counts.recordedAt(suffix.firstOr(isCoinMargined ? "binance-delivery" : fileName.split("_", -1)[0]));
    }
}
