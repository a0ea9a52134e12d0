package org.tallystick.flow;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * What a text is encoded in: what its byte-order mark says, else UTF-16 where every other byte is zero, else GBK where it has
 * Chinese words in that, else UTF-8. A field that is no UTF-8 is read as Windows-1252.
 */
enum TextEncoding {
    UTF_8("UTF-8", StandardCharsets.UTF_8, 0),
    UTF_8_MARKED("UTF-8 with a byte-order mark", StandardCharsets.UTF_8, 3),
    UTF_16LE_MARKED("UTF-16 with a byte-order mark", StandardCharsets.UTF_16LE, 2),
    UTF_16BE_MARKED("UTF-16, big-endian, with a byte-order mark", StandardCharsets.UTF_16BE, 2),
    UTF_16LE("UTF-16", StandardCharsets.UTF_16LE, 0),
    UTF_16BE("UTF-16, big-endian", StandardCharsets.UTF_16BE, 0),
    GBK("GBK", Charset.forName("GBK"), 0);

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final Pattern SIX_HIGH_BYTES = Pattern.compile("[\\xa1-\\xfe]{6}");
    private static final int LOOK = 2048;

    private final String text;
    private final Charset charset;
    private final int markLength;

    TextEncoding(String text, Charset charset, int markLength) {
        this.text = text;
        this.charset = charset;
        this.markLength = markLength;
    }

    String text() {
        return text;
    }

    static TextEncoding of(BufferedInputStream in) throws IOException {
        byte[] start = peek(in, LOOK);
        int first = start.length > 0 ? start[0] & 0xFF : 0;
        int second = start.length > 1 ? start[1] & 0xFF : 0;
        if (first == 0xEF && second == 0xBB && start.length > 2 && (start[2] & 0xFF) == 0xBF) {
            return UTF_8_MARKED;
        }
        if (first == 0xFF && second == 0xFE || first == 0xFE && second == 0xFF) {
            return first == 0xFF ? UTF_16LE_MARKED : UTF_16BE_MARKED;
        }
        int[] zeros = new int[2];
        for (int i = 0; i < start.length; i++) {
            zeros[i % 2] += start[i] == 0 ? 1 : 0;
        }
        int most = start.length / 4;
        return zeros[1] > most && zeros[0] == 0
                ? UTF_16LE
                : zeros[0] > most && zeros[1] == 0 ? UTF_16BE : ofBytes(start);
    }

    /** Three Chinese characters in a row would be six accented letters in Windows-1252, which no word has. */
    private static TextEncoding ofBytes(byte[] start) {
        boolean isChinese = !isText(start, StandardCharsets.UTF_8)
                && isText(start, GBK.charset)
                && SIX_HIGH_BYTES
                        .matcher(new String(start, StandardCharsets.ISO_8859_1))
                        .find();
        return isChinese ? GBK : UTF_8;
    }

    /** Whether the beginning of a text has an encoding; it may end in the middle of a character. */
    private static boolean isText(byte[] start, Charset charset) {
        return !charset.newDecoder()
                .decode(ByteBuffer.wrap(start), CharBuffer.allocate(start.length), false)
                .isError();
    }

    /** The next bytes, which stay to be read. */
    static byte[] peek(BufferedInputStream in, int count) throws IOException {
        in.mark(count);
        byte[] bytes = in.readNBytes(count);
        in.reset();
        return bytes;
    }

    /** The same text in UTF-8, without its mark. */
    BufferedInputStream asUtf8(BufferedInputStream in) throws IOException {
        in.skipNBytes(markLength);
        return charset == StandardCharsets.UTF_8
                ? in
                : new BufferedInputStream(new Utf8(new InputStreamReader(in, charset)));
    }

    /** A field's text. */
    static String decode(byte[] bytes, int start, int end) {
        // A decoder costs more than all else that an import does with a row, and only malformed text needs one.
        String text = new String(bytes, start, end - start, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') < 0) {
            return text;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, start, end - start))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, start, end - start, WINDOWS);
        }
    }

    /** The characters of a reader as UTF-8. */
    private static final class Utf8 extends InputStream {
        private final Reader reader;
        private final char[] chars = new char[SourceFile.BUFFER_LENGTH];
        private int kept;
        private byte[] bytes = {};
        private int at;

        Utf8(Reader reader) {
            this.reader = reader;
        }

        @Override
        public int read() throws IOException {
            return fill() ? bytes[at++] & 0xFF : -1;
        }

        @Override
        public int read(byte[] buffer, int from, int count) throws IOException {
            if (!fill()) {
                return -1;
            }
            int read = Math.min(count, bytes.length - at);
            System.arraycopy(bytes, at, buffer, from, read);
            at += read;
            return read;
        }

        /** Makes sure of a byte to read; false at the end. Half of a pair of characters waits for its other half. */
        private boolean fill() throws IOException {
            while (at == bytes.length) {
                int read = reader.read(chars, kept, chars.length - kept);
                if (read < 0 && kept == 0) {
                    return false;
                }
                int count = kept + Math.max(read, 0);
                kept = read > 0 && Character.isHighSurrogate(chars[count - 1]) ? 1 : 0;
                bytes = new String(chars, 0, count - kept).getBytes(StandardCharsets.UTF_8);
                chars[0] = chars[count - 1];
                at = 0;
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            reader.close();
        }
    }
}
