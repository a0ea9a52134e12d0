package org.tallystick.client.seal;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads key, checkpoint and proof files, even if an editor or a shell has changed the line ends. */
public final class SealText {
    private static final int MAX_FILE_BYTES = 256 << 10;
    private static final int MAX_HASHES = 64;
    private static final int MAX_QUOTED = 50;

    private SealText() {}

    /**
     * {@return the key, checkpoint or proof parsed from a file} Verifies no signature.
     *
     * @param <T>    the parser's result
     * @param file   at most 256 KiB of text in UTF-8
     * @param parser such as {@link SealKey#parse}; receives the text with white space stripped from each line
     * @throws SealException if the file is malformed, too large or a directory; the message names the file
     * @throws UncheckedIOException if the file is missing or cannot be read
     */
    public static <T> T read(Path file, Function<String, T> parser) {
        return read(file, UnaryOperator.identity(), parser);
    }

    /**
     * {@return the key, checkpoint or proof parsed from a file in any encoding}
     *
     * @param <T>    the parser's result
     * @param file   the file, as for {@link #read(Path, Function)}
     * @param toUtf8 converts the file's bytes to UTF-8
     * @param parser such as {@link SealKey#parse}
     */
    public static <T> T read(Path file, UnaryOperator<InputStream> toUtf8, Function<String, T> parser) {
        if (Files.isDirectory(file)) {
            throw new SealException(file + ": is a directory, expected a file");
        }
        try (InputStream in = toUtf8.apply(Files.newInputStream(file))) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new SealException("is larger than any key, checkpoint or proof");
            }
            String text = new String(bytes, StandardCharsets.UTF_8);
            if (text.contains("\uFFFD") || text.contains("\0")) {
                throw new SealException("is not text in UTF-8: save it as UTF-8");
            }
            return parser.apply(String.join("\n", lines(text)) + "\n");
        } catch (SealException | CharConversionException e) {
            throw new SealException(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** There is at least one. Signatures are checked on these lines, so nothing that is removed here is believed. */
    static List<String> lines(String text) {
        String plain = (text.startsWith("\uFEFF") ? text.substring(1) : text).strip();
        if (plain.isEmpty()) {
            throw new SealException("is empty");
        }
        if (plain.startsWith("{")) {
            throw new SealException("is JSON, perhaps the rejection of a gateway: read it, and ask again");
        }
        return plain.lines().map(String::strip).toList();
    }

    static long number(String text, String what) {
        if (!text.matches("0|[1-9][0-9]{0,17}")) {
            throw new SealException("expected " + what + " as a number, found " + quote(text));
        }
        return Long.parseLong(text);
    }

    static byte[] bytes(String text, String what) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new SealException("expected " + what + " in base64, found " + quote(text), e);
        }
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    static byte[] hash(String text) {
        byte[] hash = bytes(text, "a hash");
        if (hash.length != TreeHasher.LENGTH) {
            throw new SealException("expected a hash of 32 bytes, found " + quote(text));
        }
        return hash;
    }

    /** The hashes from a line up to the empty line before the checkpoint. */
    static List<byte[]> hashes(List<String> lines, int first) {
        int end = lines.indexOf("");
        if (end < first) {
            throw new SealException("has no checkpoint after an empty line: it is truncated");
        }
        if (end - first > MAX_HASHES) {
            throw new SealException("has more than " + MAX_HASHES + " hashes");
        }
        return lines.subList(first, end).stream().map(SealText::hash).toList();
    }

    /** The checkpoint that ends a proof. */
    static SignedCheckpoint checkpoint(List<String> lines) {
        return SignedCheckpoint.parse(String.join("\n", lines.subList(lines.indexOf("") + 1, lines.size())));
    }

    static String proof(String head, List<byte[]> hashes, SignedCheckpoint checkpoint) {
        StringBuilder text = new StringBuilder(head).append('\n');
        hashes.forEach(hash -> text.append(base64(hash)).append('\n'));
        return text.append('\n').append(checkpoint.text()).toString();
    }

    static String quote(String text) {
        return quote(text, MAX_QUOTED);
    }

    static String quote(String text, int limit) {
        String shown = text.length() > limit ? text.substring(0, limit) + "..." : text;
        return "'" + shown.replaceAll("\\p{C}", "?") + "'";
    }
}
