package org.tallystick.node.storage;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * A text that a person saved, as UTF-8 without a byte-order mark. Reading throws a {@link CharConversionException} with
 * cause and remedy if the text cannot be decoded; no character is replaced.
 *
 * <p>The encoding is chosen at the first byte that is not ASCII, so a large or compressed file is read only once.
 */
public final class TextInput extends InputStream {
    private static final int BLOCK_LENGTH = 64 * 1024;
    private static final int MARK_LENGTH = 4;
    private static final char MARK = '\uFEFF';
    private static final String REMEDY = ": save it as UTF-8";

    /** Four Cyrillic letters, or two Chinese or Korean characters. No Western word has four accented letters in a row. */
    private static final Pattern NON_LATIN_WORD = Pattern.compile("[\\xa1-\\xfe]{4}");

    private final BufferedInputStream in;
    private final byte[] block = new byte[BLOCK_LENGTH];
    private final char[] chars = new char[BLOCK_LENGTH / 8];
    private ByteBuffer ready = ByteBuffer.allocate(0);
    private Charset charset = StandardCharsets.UTF_8;

    /** Null while the text has been ASCII. */
    private Reader decoded;

    private boolean isAtStart = true;
    private boolean hasMark;

    public TextInput(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /**
     * A live pipe cannot wait for a sample, so its text is UTF-8 or what its byte-order mark says. The reader keeps the
     * mark, and returns U+FFFD for a malformed byte, so that the caller can reject one line and continue.
     */
    public static Reader ofPipe(InputStream pipe) throws IOException {
        InputStream in = new BufferedInputStream(pipe);
        in.mark(MARK_LENGTH);
        boolean mayHaveMark = in.read() > Byte.MAX_VALUE;
        in.reset();
        String name = mayHaveMark ? UniversalDetector.detectCharsetFromBOM(in.readNBytes(MARK_LENGTH)) : null;
        in.reset();
        return new InputStreamReader(in, Objects.requireNonNullElse(name, "UTF-8"));
    }

    /**
     * The detector alone would misread ordinary files: it takes five times "Telefónica" in UTF-8 for Chinese, and "größe"
     * in Windows-1252 for Greek. So it decides only between other scripts, and its unreliable verdicts are rejected.
     */
    private static Charset charsetOf(byte[] sample) throws IOException {
        if (!StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(sample), CharBuffer.allocate(sample.length), false)
                .isError()) {
            return StandardCharsets.UTF_8;
        }
        String name = String.valueOf(UniversalDetector.detectCharset(new ByteArrayInputStream(sample)));
        if (!name.matches("UTF-.*|SHIFT_JIS|BIG5")
                && !NON_LATIN_WORD
                        .matcher(new String(sample, StandardCharsets.ISO_8859_1))
                        .find()) {
            return Charset.forName("windows-1252");
        }
        if (!name.matches("UTF-.*|WINDOWS-1251|GB18030|SHIFT_JIS|EUC-KR")) {
            throw new CharConversionException("is not UTF-8, and its encoding cannot be told" + REMEDY);
        }
        return Charset.forName(name);
    }

    /** The encoding of the text that was read so far, for people. */
    public String encoding() {
        return charset.name().replaceFirst("[LB]E$", "") + (hasMark ? " with a byte-order mark" : "");
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(ready.get()) : -1;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, ready.remaining());
        ready.get(buffer, offset, count);
        return count;
    }

    /** Returns false at the end of the text. */
    private boolean fill() throws IOException {
        while (!ready.hasRemaining()) {
            if (!(decoded == null ? readAscii() : readDecoded())) {
                return false;
            }
        }
        return true;
    }

    private boolean readAscii() throws IOException {
        in.mark(2 * BLOCK_LENGTH);
        int count = in.read(block);
        if (isAtStart && count > 1 && block[0] == 0 != (block[1] == 0)) {
            throw new CharConversionException("is binary data, or UTF-16 without a byte-order mark" + REMEDY);
        }
        int bits = 0;
        for (int i = 0; i < count; i++) {
            bits |= block[i];
        }
        if (bits >= 0) {
            ready = ByteBuffer.wrap(block, 0, Math.max(count, 0));
            isAtStart = false;
        } else {
            in.reset();
            charset = charsetOf(in.readNBytes(2 * BLOCK_LENGTH));
            in.reset();
            decoded = new InputStreamReader(in, charset.newDecoder());
        }
        return count >= 0;
    }

    private boolean readDecoded() throws IOException {
        try {
            int count = decoded.read(chars, 0, chars.length - 1);
            if (count < 0) {
                return false;
            }
            if (Character.isHighSurrogate(chars[count - 1])) {
                chars[count++] = (char) decoded.read();
            }
            int skipped = isAtStart && chars[0] == MARK ? 1 : 0;
            hasMark |= skipped > 0;
            isAtStart = false;
            ready = ByteBuffer.wrap(new String(chars, skipped, count - skipped).getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (CharacterCodingException e) {
            IOException problem = new CharConversionException(
                    "has bytes that are not " + encoding() + ", so it is damaged or mixes encodings" + REMEDY);
            problem.initCause(e);
            throw problem;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
