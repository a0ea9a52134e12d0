package org.tallystick.base;

import java.util.Locale;

/** Writes values into messages. */
public final class Phrases {
    private Phrases() {}

    /** {@code PRE_OPEN} as {@code pre-open}. */
    public static String word(Enum<?> value) {
        return word(value.name());
    }

    /** {@code "PRE_OPEN"} as {@code pre-open}. */
    public static String word(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Quotes a word for a POSIX shell, if necessary. */
    public static String quoted(String word) {
        return word.matches("[\\w./:,@%=+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** "1 order", "2 orders". */
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
