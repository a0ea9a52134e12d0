package org.tallystick.gateway.fix.socket;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.base.OwnerOnly;
import org.tallystick.gateway.common.Secrets;
import org.tallystick.gateway.fix.message.FixBody;

/**
 * Every message and every event of the sessions, a line each, without passwords. A full file is renamed, and only the newest
 * are kept. A disk that fails stops the log and not the gateway.
 */
public final class MessageLog implements AutoCloseable {
    public static final char IN = '<';
    public static final char OUT = '>';
    public static final char EVENT = '*';

    static final int FILES = 8;

    private static final int BUFFER_BYTES = 256 << 10;
    private static final int MOST_LINE_BYTES = 32 << 10;
    private static final long RETRY_MS = 10_000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z '").withZone(ZoneOffset.UTC);

    /** What the log shows for each byte. A lookup is faster than branches, which mispredict at each field's end. */
    private static final byte[] PRINTABLE = printable();

    private final Path file;
    private final long fileBytes;
    private final Consumer<String> warnings;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int length;
    private OutputStream out;
    private long written;
    private long retryMs;
    private long stampMs;
    private String stamp;

    /** A file that is null takes nothing. The files together take about {@code mostBytes}. */
    public MessageLog(Path file, long mostBytes, Consumer<String> warnings) throws IOException {
        this.file = file;
        this.fileBytes = mostBytes / FILES;
        this.warnings = warnings;
        if (file != null) {
            open();
        }
    }

    private void open() throws IOException {
        OwnerOnly.createDirectory(file.toAbsolutePath().getParent());
        written = Files.size(OwnerOnly.claimFile(file));
        out = Files.newOutputStream(file, StandardOpenOption.APPEND);
    }

    /** A text of a client or about one. */
    public void add(String session, char kind, String text) {
        if (file != null) {
            add(session, kind, Secrets.mask(text).getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** A message of the gateway. */
    public void add(String session, char kind, byte[] text) {
        if (file == null) {
            return;
        }
        if (length + 2 * MOST_LINE_BYTES > buffer.length) {
            flush();
        }
        long nowMs = System.currentTimeMillis();
        if (nowMs != stampMs) {
            stampMs = nowMs;
            stamp = TIME.format(Instant.ofEpochMilli(nowMs));
        }
        put((stamp + session + ' ' + kind + ' ').getBytes(StandardCharsets.ISO_8859_1));
        put(text);
        buffer[length++] = '\n';
    }

    /** A client cannot begin a line of its own, nor steer a terminal. */
    private void put(byte[] text) {
        int count = Math.min(text.length, MOST_LINE_BYTES);
        for (int i = 0; i < count; i++) {
            buffer[length + i] = PRINTABLE[text[i] & 0xFF];
        }
        length += count;
    }

    private static byte[] printable() {
        byte[] table = new byte[256];
        for (int i = 0; i < table.length; i++) {
            table[i] = (byte) (i >= ' ' && i <= '~' ? i : '?');
        }
        table[FixBody.SOH] = '|';
        return table;
    }

    public void flush() {
        try {
            if (length > 0 && System.currentTimeMillis() >= retryMs) {
                write();
            }
        } catch (IOException e) {
            warnings.accept("the message log " + file + " loses lines: " + e.getMessage());
            retryMs = System.currentTimeMillis() + RETRY_MS;
            CloseHelper.quietClose(out);
            out = null;
        }
        length = 0;
    }

    private void write() throws IOException {
        if (out != null && written >= fileBytes) {
            out.close();
            out = null;
            OwnerOnly.rotate(file, FILES - 1);
        }
        if (out == null) {
            open();
        }
        out.write(buffer, 0, length);
        written += length;
    }

    @Override
    public void close() {
        flush();
        CloseHelper.quietClose(out);
    }
}
