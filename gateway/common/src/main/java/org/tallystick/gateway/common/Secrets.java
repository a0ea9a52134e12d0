package org.tallystick.gateway.common;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.Sha256;

/** Makes, hashes and stores what must not be guessed. */
public final class Secrets {
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final int LEAST_SECRET_BYTES = 32;
    private static final int MOST_SECRET_BYTES = 4096;

    /** Password(554), NewPassword(925), RawData(96), and a token in any other place. */
    private static final Pattern SECRET = Pattern.compile("(?<=554=|925=|\\x0196=)[^\\x01]*|tally_[0-9a-f]{8,}");

    private Secrets() {}

    public static byte[] sha256(byte[] bytes) {
        return Sha256.digest().digest(bytes);
    }

    public static byte[] sha256(String text) {
        return sha256(text.getBytes(StandardCharsets.UTF_8));
    }

    /** {@return a text with {@code ***} in place of API tokens, and of FIX passwords and signatures} */
    public static String mask(String text) {
        boolean mayHaveSecret =
                text.contains("554=") || text.contains("925=") || text.contains("96=") || text.contains("tally_");
        return mayHaveSecret ? SECRET.matcher(text).replaceAll("***") : text;
    }

    /** {@return the bytes of an operator's file, without the line end that an editor may have added} */
    public static byte[] readCookieSecret(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MOST_SECRET_BYTES + 1);
        }
        int length = bytes.length;
        while (length > 0 && (bytes[length - 1] == '\n' || bytes[length - 1] == '\r')) {
            length--;
        }
        if (length < LEAST_SECRET_BYTES || bytes.length > MOST_SECRET_BYTES) {
            throw new IOException(file + " is not a secret for cookies: expected " + LEAST_SECRET_BYTES + " to "
                    + MOST_SECRET_BYTES + " bytes, as from 'openssl rand -hex 32'");
        }
        return Arrays.copyOf(bytes, length);
    }

    public static String random(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    public static boolean areEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    /** Makes a file that only its owner reads, whole or not at all. Of several processes, the first wins. */
    public static void create(Path file, String text) {
        if (Files.exists(file)) {
            // No draft is needed, so this also works on a full disk.
            return;
        }
        try {
            Path draft = Files.createTempFile(Files.createDirectories(file.getParent()), ".", ".draft");
            try {
                Files.writeString(draft, text, StandardOpenOption.SYNC);
                Files.createLink(file, draft);
                AtomicFile.force(file.getParent());
            } catch (FileAlreadyExistsException e) {
                // Its content stands.
            } finally {
                Files.delete(draft);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the finished files of a folder, which need not exist} */
    public static List<File> files(Path folder) {
        File[] files = folder.toFile().listFiles((in, name) -> !name.startsWith("."));
        return files == null ? List.of() : List.of(files);
    }
}
