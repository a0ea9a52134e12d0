package org.tallystick.gateway.http;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes a parameter that is meant to select rows. Ignoring one would return rows that the client has excluded. */
final class FilterNames {
    /** These shape a response or get past a cache, and set no condition on its rows. */
    private static final Set<String> NO_FILTERS =
            Set.of("limit", "size", "order", "format", "depth", "timescale", "partial", "buster");

    /** Fields of rows, and the filters of other exchanges. */
    private static final String SYNONYMS =
            "symbol ticker instrument market product contract security subaccount portfolio"
                    + " shard status direction liquidity aggressor quantity clientorder timeinforce since filter";

    /** More of them, whose misspellings are ordinary words: {@code trace}, {@code data}. */
    private static final Pattern EXACT = Pattern.compile(
            "sym|inst|pair|isin|coin|ccy|base|quote|acct?|owner|user|trader?|firm|session|state|type|kind|phase|reason|price|qty|alert|algo|clord|clientid|tif|start|begin|end|to|till|date|day|asof|seq|min|max|open|active|where|search|query");

    /** Filters only as a whole name: {@code traceId} is none. */
    private static final Set<String> ALONE = Set.of("id", "ids", "name", "time", "at", "q");

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");
    private static final Pattern SUFFIX = Pattern.compile("(id|name|time|date)?s?$");
    private static final int LETTERS_FOR_A_TYPO = 4;

    private final Set<String> filters;

    /** Takes the parameters of all routes. */
    FilterNames(Stream<String> described) {
        filters = Stream.concat(described, Stream.of(SYNONYMS.split(" ")))
                .filter(name -> !NO_FILTERS.contains(name))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** {@return whether a name or one of its words is a filter, in any case, with a suffix, or misspelt} */
    boolean resemble(String name) {
        String[] words = BETWEEN_WORDS.split(name);
        return ALONE.contains(name.toLowerCase(Locale.ROOT))
                || Stream.concat(Stream.of(String.join("", words)), Stream.of(words))
                        .map(word -> word.toLowerCase(Locale.ROOT))
                        .flatMap(word -> Stream.of(word, SUFFIX.matcher(word).replaceFirst("")))
                        .anyMatch(this::isFilter);
    }

    private boolean isFilter(String word) {
        return EXACT.matcher(word).matches()
                || !NO_FILTERS.contains(word)
                        && filters.stream().anyMatch(filter -> isNear(word, 0, filter, 0, typos(word, filter)));
    }

    private static int typos(String word, String filter) {
        return Math.min(2, Math.min(word.length(), filter.length()) / LETTERS_FOR_A_TYPO);
    }

    /** Compares the rest of two words. A typo is an extra, missing or wrong letter, or two swapped ones. */
    private static boolean isNear(String one, int i, String other, int j, int typos) {
        if (i >= one.length() || j >= other.length()) {
            return one.length() - i + other.length() - j <= typos;
        }
        if (one.charAt(i) == other.charAt(j)) {
            return isNear(one, i + 1, other, j + 1, typos);
        }
        boolean isSwap = one.regionMatches(i, other, j + 1, 1) && one.regionMatches(i + 1, other, j, 1);
        return typos > 0
                && (isNear(one, i + 1, other, j, typos - 1)
                        || isNear(one, i, other, j + 1, typos - 1)
                        || isNear(one, i + 1, other, j + 1, typos - 1)
                        || isSwap && isNear(one, i + 2, other, j + 2, typos - 1));
    }
}
