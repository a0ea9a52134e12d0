package org.tallystick.flow.imports;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import org.tallystick.flow.FlowFormatException;

/**
 * The beginning of a DBN file: version, dataset, schema, and which symbol an instrument id stands for on which days. In
 * version 2 the symbols became longer, in version 3 the length a multiple of 8.
 */
final class DbnMetadata {
    static final int LAST_VERSION = 3;

    private static final int PRELUDE_LENGTH = 8;
    private static final int FIXED_LENGTH = 100;
    private static final int DATASET_LENGTH = 16;
    private static final int SCHEMA = 16;
    private static final int STYPE_IN = 42;
    private static final int STYPE_IN_1 = 50;
    private static final int SYMBOL_LENGTH = 45;
    private static final int SYMBOL_LENGTH_1 = 22;
    private static final int NO_SCHEMA = 0xFFFF;
    /** The kind of symbol that is an instrument's number. */
    private static final int INSTRUMENT_ID = 0;

    /** Schemas by number; that of market by order is the first. */
    private static final List<String> SCHEMAS = List.of(
            "mbo",
            "mbp-1",
            "mbp-10",
            "tbbo",
            "trades",
            "ohlcv-1s",
            "ohlcv-1m",
            "ohlcv-1h",
            "ohlcv-1d",
            "definition",
            "statistics",
            "status",
            "imbalance",
            "ohlcv-eod",
            "cmbp-1",
            "cbbo-1s",
            "cbbo-1m",
            "tcbbo",
            "bbo-1s",
            "bbo-1m");

    final DbnSymbols symbols = new DbnSymbols();
    int version;
    /** Live recordings can have records of several schemas. */
    boolean isMixed;

    private final DbnBytes bytes;
    private int symbolLength;
    private long end;

    private DbnMetadata(DbnBytes bytes) {
        this.bytes = bytes;
    }

    /** Reads the metadata, and leaves the bytes in front of the first record. */
    static DbnMetadata read(DbnBytes bytes) throws FlowFormatException {
        DbnMetadata metadata = new DbnMetadata(bytes);
        metadata.read();
        return metadata;
    }

    private void read() throws FlowFormatException {
        bytes.take(PRELUDE_LENGTH, "the beginning of the metadata");
        version = bytes.unsignedByte(3);
        if (version < 1 || version > LAST_VERSION) {
            throw bytes.unsuitable("is DBN of version " + version + ", but only 1 to " + LAST_VERSION
                    + " can be read: save it as CSV with Databento's program dbn");
        }
        long length = bytes.unsignedInt(4);
        end = bytes.end() + length;
        if (length < FIXED_LENGTH) {
            throw bytes.fault("metadata of " + length + " bytes, but they have " + FIXED_LENGTH + " at least");
        }
        take(FIXED_LENGTH, "the metadata");
        checkDataset();
        checkSchema();
        int stypeIn = bytes.unsignedByte(version == 1 ? STYPE_IN_1 : STYPE_IN);
        int stypeOut = bytes.unsignedByte((version == 1 ? STYPE_IN_1 : STYPE_IN) + 1);
        symbolLength = version == 1 ? SYMBOL_LENGTH_1 : bytes.unsignedShort(SYMBOL_LENGTH);
        if (symbolLength == 0) {
            throw bytes.fault("symbols of 0 bytes");
        }
        if (count("the schema's definition") > 0) {
            throw bytes.fault("a definition of the schema, which no version up to " + LAST_VERSION + " has");
        }
        for (String list : List.of("the symbols", "the partly resolved symbols", "the symbols not found")) {
            for (long left = count(list); left > 0; left--) {
                take(symbolLength, list);
            }
        }
        for (long left = count("the symbol mappings"); left > 0; left--) {
            readMapping(stypeIn == INSTRUMENT_ID, stypeOut == INSTRUMENT_ID);
        }
        while (bytes.end() < end) {
            take((int) Math.min(DbnBytes.MAX_LENGTH, end - bytes.end()), "the metadata");
        }
    }

    private void checkDataset() throws FlowFormatException {
        String dataset = bytes.text(0, DATASET_LENGTH);
        if (!dataset.chars().allMatch(letter -> letter > ' ' && letter <= '~')) {
            throw bytes.fault("the dataset's name has characters other than printable ASCII");
        }
    }

    private void checkSchema() throws FlowFormatException {
        int schema = bytes.unsignedShort(SCHEMA);
        isMixed = schema == NO_SCHEMA;
        if (schema > 0 && !isMixed) {
            String name = schema < SCHEMAS.size() ? SCHEMAS.get(schema) : "number " + schema;
            throw bytes.unsuitable(
                    "has the schema " + name + ", which has no single orders: get the data with the schema mbo");
        }
    }

    /** One symbol and what it stood for, day by day; one of both is the instrument's number. */
    private void readMapping(boolean isInverse, boolean isUsual) throws FlowFormatException {
        take(symbolLength, "the symbol mappings");
        String key = bytes.text(0, symbolLength);
        for (long left = count("a symbol mapping"); left > 0; left--) {
            take(2 * Integer.BYTES + symbolLength, "a symbol mapping");
            String value = bytes.text(2 * Integer.BYTES, symbolLength);
            if (!value.isEmpty() && (isInverse || isUsual)) {
                symbols.add(instrumentId(isInverse ? key : value), isInverse ? value : key, day(0), day(Integer.BYTES));
            }
        }
    }

    private int instrumentId(String text) throws FlowFormatException {
        try {
            return Integer.parseUnsignedInt(text);
        } catch (NumberFormatException e) {
            throw bytes.fault("a symbol mapping without an instrument's number");
        }
    }

    /** A date as the number YYYYMMDD. */
    private long day(int at) throws FlowFormatException {
        int date = bytes.signedInt(at);
        try {
            return LocalDate.of(date / 10_000, date / 100 % 100, date % 100).toEpochDay();
        } catch (DateTimeException e) {
            throw bytes.fault("a symbol mapping with the date " + date + ", which is not YYYYMMDD");
        }
    }

    private long count(String name) throws FlowFormatException {
        take(Integer.BYTES, name);
        return bytes.unsignedInt(0);
    }

    private void take(int count, String name) throws FlowFormatException {
        if (bytes.end() + count > end) {
            bytes.ahead(0);
            throw bytes.fault(name + ": beyond the metadata, which end at byte " + end);
        }
        bytes.take(count, name);
    }
}
