package org.tallystick.base;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.LongConsumer;

/** SHA-256 sums. Those in hex are as {@code sha256sum} prints them. */
public final class Sha256 {
    private static final int BUFFER_LENGTH = 1 << 16;

    private Sha256() {}

    /** {@return the sum of the bytes from an offset on, in hex} */
    public static String of(byte[] bytes, int offset) {
        MessageDigest digest = digest();
        digest.update(bytes, offset, bytes.length - offset);
        return HexFormat.of().formatHex(digest.digest());
    }

    /** {@return the sum of a file, in hex} Reports progress in bytes read. */
    public static String of(Path file, LongConsumer onRead) throws IOException {
        MessageDigest digest = digest();
        byte[] buffer = new byte[BUFFER_LENGTH];
        try (InputStream in = Files.newInputStream(file)) {
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                digest.update(buffer, 0, length);
                onRead.accept(length);
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** {@return a new digest} */
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
