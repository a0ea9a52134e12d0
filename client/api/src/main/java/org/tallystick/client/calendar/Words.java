package org.tallystick.client.calendar;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Finds the word that a calendar file means, and suggests near ones where it means none. */
final class Words {
    private static final int MOST_SUGGESTED = 3;
    private static final int LONGEST_COMPARED = 40;

    private Words() {}

    /** {@code PRE_OPEN} as {@code pre-open}. */
    static String of(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What is compared of a word: neither its case nor how its parts are joined. */
    static String key(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[ _-]", "");
    }

    /** The one of the words that the text is. */
    static String oneOf(int line, String field, String text, List<String> words) {
        return words.stream()
                .filter(word -> key(word).equals(key(text)))
                .findFirst()
                .orElseThrow(() -> new CalendarException(
                        line,
                        field,
                        CalendarException.quoted(text) + " is not a valid " + field + ". " + didYouMean(text, words)
                                + "Expected one of: " + String.join(", ", words)));
    }

    /** A question and a blank, or nothing. Of names like {@code Europe/Berlin}, the last part alone counts too. */
    static String didYouMean(String text, Collection<String> names) {
        if (text.length() > LONGEST_COMPARED) {
            return "";
        }
        ToIntFunction<String> distance = name -> distance(lastPart(text), lastPart(name));
        int least = names.stream().mapToInt(distance).min().orElseThrow();
        if (least > lastPart(text).length() / 3) {
            return "";
        }
        return names.stream()
                .filter(name -> distance.applyAsInt(name) == least)
                .sorted()
                .limit(MOST_SUGGESTED)
                .collect(Collectors.joining(" or ", "Did you mean ", "? "));
    }

    private static String lastPart(String name) {
        return key(name.substring(name.lastIndexOf('/') + 1));
    }

    /** Insertions, removals, changes and swaps of two neighbours that lead from one word to the other. */
    private static int distance(String one, String other) {
        int[][] edits = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                edits[i][j] = i == 0 || j == 0
                        ? i + j
                        : Math.min(
                                edits[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1),
                                Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[one.length()][other.length()];
    }
}
