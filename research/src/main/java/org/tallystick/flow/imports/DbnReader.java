package org.tallystick.flow.imports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.SourceFile;
import org.tallystick.flow.imports.internal.FileFaults;

/**
 * Market by order in Databento's binary encoding, versions 1 to 3: metadata, and records that each begin with their
 * length and type.
 */
final class DbnReader implements MboSource {
    /** Types of records. */
    static final int STATUS = 0x12;

    static final int SYMBOL_MAPPING = 0x16;
    private static final int MBO = 0xA0;

    private static final String MAGIC = "DBN";
    private static final String OLD_MAGIC = "DBZ";
    private static final int OLD_MAGIC_OFFSET = 8;

    private static final int HEADER_LENGTH = 16;
    private static final int MBO_LENGTH = 56;
    private static final int STATUS_LENGTH = 40;
    private static final int SYMBOL_MAPPING_LENGTH_1 = 80;
    private static final int SYMBOL_MAPPING_LENGTH = 176;
    /** A live recording can have the time of sending behind each record. */
    private static final int TS_OUT_LENGTH = 8;

    private final DbnBytes bytes;
    private DbnMetadata metadata;
    private MboRecord record;
    private long number;
    private int publisherId = -1;
    private String publisher;

    DbnReader(Path file) throws IOException {
        bytes = new DbnBytes(file);
        try {
            metadata = DbnMetadata.read(bytes);
        } catch (FlowFormatException e) {
            bytes.close();
            throw e;
        }
    }

    /**
     * Whether a file is DBN, plain or compressed; its older form is refused, and so are records without metadata. A pipe is
     * not, since it can be read only once.
     */
    static boolean isDbn(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        byte[] start = new byte[OLD_MAGIC_OFFSET + OLD_MAGIC.length()];
        // The metadata of the older form are in a frame that unpacking leaves out.
        try (SourceFile file = SourceFile.open(path);
                InputStream raw = Files.newInputStream(path)) {
            if (raw.readNBytes(start, 0, start.length) == start.length && isAt(start, OLD_MAGIC_OFFSET, OLD_MAGIC)) {
                throw unsuitable(path, "is a DBZ file, which was before DBN: convert it", "FILE.dbz -o FILE.dbn");
            }
            int length = file.read(start, MAGIC.length());
            if (length == MAGIC.length() && (start[1] & 0xFF) == MBO && start[0] * Integer.BYTES >= MBO_LENGTH) {
                throw unsuitable(path, "has DBN records without metadata: save them", "FILE --input-fragment --csv");
            }
            return length == MAGIC.length() && isAt(start, 0, MAGIC);
        }
    }

    private static FlowFormatException unsuitable(Path path, String problem, String arguments) {
        return FileFaults.of(path, problem + " with Databento's program, dbn " + arguments);
    }

    private static boolean isAt(byte[] start, int at, String magic) {
        return new String(start, at, magic.length(), StandardCharsets.ISO_8859_1).equals(magic);
    }

    @Override
    public boolean next(MboRecord into) throws IOException {
        // Files of single days may be joined, each with its metadata. No record begins with these letters.
        while (bytes.ahead(MAGIC.length()) == MAGIC.length()
                && bytes.unsignedByte(0) == MAGIC.charAt(0)
                && MAGIC.equals(bytes.text(0, MAGIC.length()))) {
            metadata = DbnMetadata.read(bytes);
        }
        if (bytes.ahead(1) == 0) {
            return false;
        }
        record = into;
        number++;
        int length = bytes.unsignedByte(0) * Integer.BYTES;
        if (length < HEADER_LENGTH) {
            throw fault("length", length + " bytes, but a record has " + HEADER_LENGTH + " at least");
        }
        int there = bytes.ahead(length);
        if (there < length) {
            throw fault("length", length + " bytes, but the file ends after " + there);
        }
        bytes.take(length, "a record");
        read(bytes.unsignedByte(1), length);
        return true;
    }

    private void read(int type, int length) throws FlowFormatException {
        record.type = type;
        record.flags = 0;
        record.phase = null;
        switch (type) {
            case MBO -> {
                checkLength(length, MBO_LENGTH);
                readOrder();
            }
            case STATUS -> {
                checkLength(length, STATUS_LENGTH);
                readInstrument(bytes.signedLong(16));
                record.phase = phase(bytes.unsignedShort(24));
            }
            case SYMBOL_MAPPING -> {
                boolean isFirst = metadata.version == 1;
                checkLength(length, isFirst ? SYMBOL_MAPPING_LENGTH_1 : SYMBOL_MAPPING_LENGTH);
                metadata.symbols.set(bytes.signedInt(4), isFirst ? bytes.text(38, 22) : bytes.text(89, 71));
            }
            default -> {
                if (!isKnown(type) && !metadata.isMixed) {
                    throw fault("type", type + " is not one that a file of market by order has");
                }
                // Its number must not pass for the action of an order.
                record.type = type >= 'A' && type <= 'Z' ? '?' : type;
            }
        }
    }

    /** Prices, definitions, statistics and what the gateway says. */
    private static boolean isKnown(int type) {
        return switch (type) {
            case 0x00, 0x01, 0x0A, 0x11, 0x13, 0x14, 0x15, 0x17, 0x18 -> true;
            case 0x20, 0x21, 0x22, 0x23, 0x24, 0xB1, 0xC0, 0xC1, 0xC2, 0xC3, 0xC4 -> true;
            default -> false;
        };
    }

    private void checkLength(int length, int expected) throws FlowFormatException {
        if (length != expected && length != expected + TS_OUT_LENGTH) {
            throw fault("length", length + " bytes, but a record of this type has " + expected);
        }
    }

    private void readOrder() throws FlowFormatException {
        record.orderId = bytes.signedLong(16);
        record.price = bytes.signedLong(24);
        record.size = bytes.unsignedInt(32);
        record.flags = bytes.unsignedByte(36);
        record.type = letter("action", 38, "ACMTFRN");
        record.side = letter("side", 39, "ABN");
        readInstrument(bytes.signedLong(40));
    }

    private char letter(String field, int at, String letters) throws FlowFormatException {
        char letter = (char) bytes.unsignedByte(at);
        if (letters.indexOf(letter) < 0) {
            throw fault(
                    field,
                    String.format("byte 0x%02x is not one of %s", (int) letter, String.join(", ", letters.split(""))));
        }
        return letter;
    }

    /** Takes time, symbol and publisher. The days of symbols are those of the receipt. */
    private void readInstrument(long receivedNs) throws FlowFormatException {
        long eventNs = bytes.signedLong(8);
        if (eventNs < MboRecord.NO_TIME || receivedNs < MboRecord.NO_TIME) {
            throw fault("time", "after the year 2262");
        }
        if (!record.setTime(eventNs, receivedNs)) {
            throw fault("time", "neither that of the venue nor that of the receipt is defined");
        }
        long day = (receivedNs == MboRecord.NO_TIME ? eventNs : receivedNs) / TimeUnit.DAYS.toNanos(1);
        record.instrumentId = bytes.unsignedInt(4);
        record.symbol = metadata.symbols.get(bytes.signedInt(4), day);
        int id = bytes.unsignedShort(2);
        if (id != publisherId) {
            publisherId = id;
            publisher = String.valueOf(id);
        }
        record.publisher = publisher;
    }

    /** The phase that a trading status begins; null if it begins none. An order during a halt ends it in the flow. */
    private static TradingPhase phase(int action) {
        return switch (action) {
            // Pre-open, pre-cross, quoting, cross, rotation, pre-close.
            case 1, 2, 3, 4, 5, 11 -> TradingPhase.PRE_OPEN;
            case 7 -> TradingPhase.CONTINUOUS;
            // Halt, pause, suspension, close, post-close, not available.
            case 8, 9, 10, 12, 13, 15 -> TradingPhase.HALTED;
            default -> null;
        };
    }

    @Override
    public FlowFormatException unexpected(String field, String expected) {
        String value = switch (field) {
            case "price" -> DecimalText.toString(record.price, MboImporter.PRICE_DECIMALS);
            case "side" -> String.valueOf(record.side);
            case "publisher_id" -> record.publisher;
            default -> record.symbol.replaceAll("[^ -~]", "?");
        };
        return fault(field, "\"" + value + "\" is not " + expected);
    }

    private FlowFormatException fault(String field, String problem) {
        return bytes.fault("record " + number, field + ": " + problem);
    }

    @Override
    public long row() {
        return number;
    }

    @Override
    public long bytesRead() {
        return bytes.file.bytesRead();
    }

    @Override
    public long fileLength() {
        return bytes.file.length();
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
