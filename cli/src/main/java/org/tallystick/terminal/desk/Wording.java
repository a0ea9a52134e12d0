package org.tallystick.terminal.desk;

import java.io.Console;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.base.Phrases;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.terminal.console.UsageErrors;

/** How the terminal writes names of values, corrections and long sentences. */
public final class Wording {
    /** Columns of a terminal that nobody has measured. */
    public static final int WIDTH = 80;

    private static final String COMMAND = "  tally ";

    private Wording() {}

    /** Whether standard input and output are a terminal. */
    public static boolean isTerminal() {
        // Java 22 to 24 have a console without one, too; only they have to be asked.
        try {
            return System.console() != null
                    && (Runtime.version().feature() < 22
                            || (boolean) Console.class.getMethod("isTerminal").invoke(System.console()));
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }

    /** The words that a parameter takes; none unless it is an enumeration or a set. */
    public static List<String> words(CommandParameter parameter) {
        return parameter.words().stream().map(Phrases::word).toList();
    }

    /** The words for all values of a field; empty unless it is an enumeration. */
    public static List<String> words(FieldDefinition field) {
        return field.valueNames().stream().map(Phrases::word).toList();
    }

    /** The words for all values of an enumeration of the schema. */
    public static List<String> words(Class<? extends Enum<?>> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(Phrases::word)
                .filter(word -> !word.equals("null-val") && !word.equals("sbe-unknown"))
                .toList();
    }

    /** The value that is written so, in any case; an {@link IllegalArgumentException} lists the others. */
    public static <T extends Enum<T>> T value(Class<T> type, String what, String typed) {
        return Enum.valueOf(type, valueName(words(type), what, typed));
    }

    /** The same for a list of words; returns the value's name. */
    public static String valueName(List<String> words, String what, String typed) {
        if (!words.contains(Phrases.word(typed))) {
            throw new IllegalArgumentException("'" + typed + "' is not a valid " + what + ". "
                    + didYouMean(typed, words) + "Expected one of: " + String.join(", ", words) + ".");
        }
        return typed.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Throws an {@link IllegalArgumentException}, which a command reports as wrong usage, unless a condition holds. */
    public static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** A question and a blank, or nothing where no name is near. */
    public static String didYouMean(String typed, Collection<String> names) {
        Map<String, String> byLowerCase = new HashMap<>();
        names.forEach(name -> byLowerCase.putIfAbsent(name.toLowerCase(Locale.ROOT), name));
        return UsageErrors.similar(typed.toLowerCase(Locale.ROOT), byLowerCase.keySet())
                .map(name -> "Did you mean " + byLowerCase.get(name) + "? ")
                .orElse("");
    }

    /** An indented command line, quoted for a POSIX shell. */
    static String command(List<String> words) {
        return words.stream().map(Phrases::quoted).collect(Collectors.joining(" ", COMMAND, ""));
    }

    /** Breaks lines at blanks, and indents what goes on. A command stays on one line, to be pasted. */
    public static List<String> wrapped(String text) {
        List<String> lines = new ArrayList<>();
        for (String line : text.split("\n")) {
            String indent = " ".repeat(line.length() - line.stripLeading().length() + 2);
            String rest = line;
            while (!line.startsWith(COMMAND)
                    && rest.length() > WIDTH
                    && rest.lastIndexOf(' ', WIDTH) > indent.length()) {
                int blank = rest.lastIndexOf(' ', WIDTH);
                lines.add(rest.substring(0, blank));
                rest = indent + rest.substring(blank + 1);
            }
            lines.add(rest);
        }
        return lines;
    }

    /** The time of day in UTC, to the second. */
    public static String clock(long timeNs) {
        return EngineTime.text(timeNs).substring("2026-01-01T".length(), "2026-01-01T00:00:00".length());
    }
}
