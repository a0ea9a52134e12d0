package org.tallystick.base;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the known name that is nearest to an unknown one. Letter case, and how words are joined, do not count. */
public final class Spelling {
    private static final int LONGEST_COMPARED = 100;
    private static final int LETTERS_FOR_A_TYPO = 3;
    private static final int SHORTEST_STEM = 3;

    /** One typo settles the choice, except in so short a word, which it often turns into another word. */
    private static final int SHORT_WORD = 4;

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+|(?<=\\p{Ll})(?=\\p{Lu})");

    private Spelling() {}

    /**
     * {@return the nearest name, if any is near} A name is near if typos lead to it, or if at least half of the words of
     * the two agree, as in {@code taker_fee} and {@code taker_fee_ppm}.
     *
     * @param typed the unknown name
     * @param known the names to choose from; of equally near ones the first is taken
     */
    public static Optional<String> nearest(String typed, Collection<String> known) {
        if (typed.length() > LONGEST_COMPARED) {
            return Optional.empty();
        }
        List<String> words = words(typed);
        return known.stream()
                .map(name -> Likeness.of(words, name))
                .filter(Likeness::isNear)
                .min(Comparator.comparingDouble(Likeness::remoteness))
                .map(Likeness::name);
    }

    /**
     * {@return " (did you mean NAME?)", to follow the unknown name; empty if no name is near}
     *
     * @param typed the unknown name
     * @param known the names to choose from
     */
    public static String hint(String typed, Collection<String> known) {
        return nearest(typed, known)
                .map(name -> " (did you mean " + name + "?)")
                .orElse("");
    }

    /**
     * {@return an unknown name, in one line and of limited length, and its {@link #hint}}
     *
     * @param typed the unknown name
     * @param known the names to choose from
     */
    public static String withHint(String typed, Collection<String> known) {
        String shown = typed.length() > LONGEST_COMPARED ? typed.substring(0, LONGEST_COMPARED) + "..." : typed;
        return shown.replaceAll("\\p{Cc}", "\uFFFD") + hint(typed, known);
    }

    /**
     * {@return the insertions, removals, changes and swaps of two neighbours that lead from one short text to the other}
     * Commons Text has this too, but the traders' library, which suggests words for calendars, must not depend on it.
     *
     * @param one   any
     * @param other any
     */
    public static int distance(String one, String other) {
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

    private static List<String> words(String name) {
        return Arrays.stream(BETWEEN_WORDS.split(name))
                .filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    private record Likeness(String name, boolean isNear, double remoteness) {
        static Likeness of(List<String> typed, String name) {
            List<String> known = words(name);
            String one = String.join("", typed);
            String other = String.join("", known);
            int typos = distance(one, other);
            double shared = (double) (found(typed, known) + found(known, typed)) / (typed.size() + known.size());
            return new Likeness(
                    name,
                    typos <= one.length() / LETTERS_FOR_A_TYPO || shared >= 0.5 || isStem(one, other),
                    typos <= (one.length() > SHORT_WORD ? 1 : 0)
                            ? typos - 3
                            : (double) typos / Math.max(one.length(), other.length()) - shared);
        }

        private static long found(List<String> words, List<String> among) {
            return words.stream()
                    .filter(word -> among.stream()
                            .anyMatch(other -> word.equals(other) || isStem(word, other) || isStem(other, word)))
                    .count();
        }

        private static boolean isStem(String start, String word) {
            return start.length() >= SHORTEST_STEM && word.startsWith(start);
        }
    }
}
