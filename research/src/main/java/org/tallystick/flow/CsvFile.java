package org.tallystick.flow;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.CsvText;

/**
 * Writes a CSV file of numbers and ASCII text, gzipped if its name ends in {@code .gz}. FastCSV needs a string for each
 * number: with its writer, {@code flow import} of 600,000 rows took 44% more CPU time.
 */
public final class CsvFile implements AutoCloseable {
    private static final int BUFFER_LENGTH = 1 << 16;
    private static final int LONGEST_FIELD = 64;

    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_LENGTH];
    private int length;
    private boolean inRow;

    /** Creates or replaces a file and writes its header row. */
    public CsvFile(Path file, String header) throws IOException {
        OutputStream raw = Files.newOutputStream(file);
        out = file.toString().endsWith(".gz") ? new GZIPOutputStream(raw, BUFFER_LENGTH) : raw;
        text(header).endRow();
    }

    /** Adds a text that a user chose, such as a symbol, as {@link CsvText} has it. */
    public CsvFile userText(String value) {
        return text(CsvText.field(value));
    }

    /** Adds a word of our own as it is. */
    public CsvFile text(String value) {
        separate();
        for (int i = 0; i < value.length(); i++) {
            put((byte) value.charAt(i));
        }
        return this;
    }

    public CsvFile number(long value) {
        return decimal(value, 0);
    }

    /** Adds a number in units of 10^-decimals. */
    public CsvFile decimal(long value, int decimals) {
        separate();
        length += DecimalText.format(value, decimals, buffer, length);
        return this;
    }

    /** Adds a quantity that may need more than 64 bits. */
    public CsvFile decimal(BigInteger value, int decimals) {
        return text(new BigDecimal(value, decimals).toPlainString());
    }

    public CsvFile empty() {
        separate();
        return this;
    }

    public void endRow() {
        put((byte) '\n');
        inRow = false;
    }

    private void put(byte value) {
        if (length == BUFFER_LENGTH) {
            flush();
        }
        buffer[length++] = value;
    }

    private void separate() {
        if (length > BUFFER_LENGTH - LONGEST_FIELD) {
            flush();
        }
        if (inRow) {
            buffer[length++] = ',';
        }
        inRow = true;
    }

    /** Writes what is buffered to the file. */
    public void flush() {
        try {
            out.write(buffer, 0, length);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        length = 0;
    }

    @Override
    public void close() throws IOException {
        try (out) {
            out.write(buffer, 0, length);
            length = 0;
        }
    }
}
