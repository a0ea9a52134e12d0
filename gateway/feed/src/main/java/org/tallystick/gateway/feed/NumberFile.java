package org.tallystick.gateway.feed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/** A small file with one line of numbers, and their checksum behind a {@code #}. Files without a checksum are read too. */
final class NumberFile {
    private static final String MARK = " #";

    private NumberFile() {}

    static void write(Path file, long... numbers) throws IOException {
        String text = Arrays.stream(numbers).mapToObj(Long::toString).collect(Collectors.joining(" "));
        FeedFolder.replace(file, (text + MARK + checksum(text) + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Throws a {@link DamageException} where it is not as it was written. */
    static long[] read(Path file) throws IOException {
        String line = Files.readString(file, StandardCharsets.ISO_8859_1);
        String text = line.split(MARK + "|\n", -1)[0];
        if (!line.equals(text + "\n") && !line.equals(text + MARK + checksum(text) + "\n")) {
            throw new DamageException(null, file + " does not match its checksum");
        }
        try {
            return Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        } catch (NumberFormatException e) {
            throw new DamageException(null, file + " holds no numbers", e);
        }
    }

    /** It begins with a letter, so that a damaged mark cannot turn it into one of the numbers. */
    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.ISO_8859_1));
        return "x" + Long.toHexString(crc.getValue());
    }
}
