package org.tallystick.flow.imports;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/** Turns a recorded symbol into one that the exchange accepts and a flow can hold. */
final class FlowSymbols {
    private static final int MAX_LENGTH = 24;
    private static final int CHECKSUM_MASK = 0xFF_FFFF;
    private static final Pattern REFUSED = Pattern.compile("[^!-+\\--~]+");

    private FlowSymbols() {}

    /**
     * The symbol itself where that is possible. Otherwise {@code _} stands for blanks, commas and all that is not
     * printable ASCII. A symbol that is then too long or taken ends in a checksum of the recorded one. A running number
     * would give an option another symbol in each file.
     */
    static String of(String recorded, Predicate<String> isTaken) {
        String plain = REFUSED.matcher(recorded).replaceAll("_");
        String symbol = plain;
        long checksum = checksum(recorded);
        while (symbol.isEmpty() || symbol.length() > MAX_LENGTH || isTaken.test(symbol)) {
            String end = String.format(Locale.ROOT, "~%06X", checksum++ & CHECKSUM_MASK);
            symbol = plain.substring(0, Math.min(plain.length(), MAX_LENGTH - end.length())) + end;
        }
        return symbol;
    }

    /** A recorded symbol as it can stand in a line of text. */
    static String shown(String recorded) {
        return recorded.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    }

    private static long checksum(String text) {
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }
}
