package org.tallystick.codecs.keys;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keys as text, after RFC 7468. */
final class Pem {
    static final String PRIVATE = "PRIVATE KEY";
    static final String PUBLIC = "PUBLIC KEY";

    private static final int MAX_FILE_BYTES = 16 << 10;

    private Pem() {}

    /** An Ed25519 key fits one line. */
    static String encode(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getEncoder().encodeToString(der) + "\n-----END " + label
                + "-----\n";
    }

    /** The first block with this label, or null. */
    static byte[] decode(String label, String text) {
        Matcher block = Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END " + label + "-----")
                .matcher(text);
        return block.find() ? Base64.getMimeDecoder().decode(block.group(1)) : null;
    }

    /** Parses a file; a failure names it. */
    static <T> T read(Path file, Function<String, T> parser) {
        if (Files.isDirectory(file)) {
            throw new IllegalArgumentException(file + ": is a directory, expected a key file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return parser.apply(new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }
}
