package org.tallystick.flow.imports;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Writes DBN files by hand: the fields of metadata and records in order. */
final class DbnFile {
    static final int MBO_SCHEMA = 0;
    static final int NO_SCHEMA = 0xFFFF;
    /** A day in 2024, as a date, and its noon. */
    static final int DATE = 20240610;

    static final long NOON = 1_718_020_800_000_000_000L;
    static final long UNDEFINED = Long.MAX_VALUE;

    private static final int INSTRUMENT_ID = 0;
    private static final int RAW_SYMBOL = 1;

    private final int version;
    private final int symbolLength;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private DbnFile(final int version) {
        this.version = version;
        this.symbolLength = version == 1 ? 22 : 71;
    }

    /** A file of market by order in which 7 is ABC on the 10th, and XYZ from the 11th on. */
    static DbnFile of(final int version) {
        return of(version, MBO_SCHEMA);
    }

    static DbnFile of(final int version, final int schema) {
        final DbnFile file = new DbnFile(version);
        final ByteBuffer data = buffer(2000);
        file.text(data, "XNAS.ITCH", 16).putShort((short) schema);
        data.putLong(NOON).putLong(-1).putLong(0).put(new byte[version == 1 ? 8 : 0]);
        data.put((byte) RAW_SYMBOL).put((byte) INSTRUMENT_ID).put((byte) 0);
        if (version > 1) {
            data.putShort((short) file.symbolLength);
        }
        data.put(new byte[version == 1 ? 47 : 53]).putInt(0);
        file.text(data.putInt(2), "ABC", file.symbolLength);
        file.text(data, "XYZ", file.symbolLength);
        data.putInt(0).putInt(0).putInt(2);
        file.mapping(data, "ABC", DATE, DATE + 1);
        file.mapping(data, "XYZ", DATE + 1, DATE + 2);
        final int padding = version < 3 ? 0 : -data.position() & 7;
        data.put(new byte[padding]);
        final ByteBuffer prelude = buffer(8).put(new byte[] {'D', 'B', 'N', (byte) version});
        return file.write(prelude.putInt(data.position())).write(data);
    }

    private void mapping(final ByteBuffer data, final String symbol, final int from, final int to) {
        text(data, symbol, symbolLength).putInt(1).putInt(from).putInt(to);
        text(data, "7", symbolLength);
    }

    /** An order's record at noon of 10 June 2024, of publisher 2 and instrument 7. */
    DbnFile order(final char action, final char side, final long price, final int size, final long id) {
        return order(action, side, price, size, id, 128, 7, NOON, 2);
    }

    DbnFile order(
            final char action,
            final char side,
            final long price,
            final int size,
            final long id,
            final int flags,
            final int instrument,
            final long timeNs,
            final int publisher) {
        return write(header(56, 0xA0, publisher, instrument, timeNs)
                .putLong(id)
                .putLong(price)
                .putInt(size)
                .put((byte) flags)
                .put((byte) 0)
                .put((byte) action)
                .put((byte) side)
                .putLong(timeNs + 1000)
                .putInt(0)
                .putInt(0));
    }

    DbnFile status(final int action) {
        return write(header(40, 0x12, 2, 7, NOON)
                .putLong(NOON)
                .putShort((short) action)
                .putInt(0)
                .put(new byte[] {'~', '~', '~'})
                .put(new byte[7]));
    }

    DbnFile symbolMapping(final int instrument, final String symbol) {
        final ByteBuffer record = header(version == 1 ? 80 : 176, 0x16, 0, instrument, NOON);
        if (version == 1) {
            text(text(record, symbol + ".in", 22), symbol, 22).putInt(0);
        } else {
            text(record.put((byte) RAW_SYMBOL), symbol + ".in", 71);
            text(record.put((byte) RAW_SYMBOL), symbol, 71);
        }
        return write(record.putLong(NOON).putLong(NOON));
    }

    /** A record with a header and nothing but zeros. */
    DbnFile other(final int type, final int length) {
        final ByteBuffer record = header(length, type, 0, 0, NOON);
        return write(record.put(new byte[length - record.position()]));
    }

    private static ByteBuffer header(
            final int length, final int type, final int publisher, final int instrument, final long timeNs) {
        return buffer(length)
                .put((byte) (length / 4))
                .put((byte) type)
                .putShort((short) publisher)
                .putInt(instrument)
                .putLong(timeNs);
    }

    private ByteBuffer text(final ByteBuffer data, final String text, final int length) {
        data.put(text.getBytes(StandardCharsets.US_ASCII));
        return data.put(new byte[length - text.length()]);
    }

    private static ByteBuffer buffer(final int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private DbnFile write(final ByteBuffer data) {
        bytes.write(data.array(), 0, data.position());
        return this;
    }

    int length() {
        return bytes.size();
    }

    byte[] bytes() {
        return bytes.toByteArray();
    }
}
