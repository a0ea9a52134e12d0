package org.tallystick.client.calendar;

import java.time.DayOfWeek;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.tallystick.base.Phrases;
import org.tallystick.base.Spelling;

/** Finds the word that a calendar file means, and suggests near ones where it means none. */
final class Words {
    private static final int MOST_SUGGESTED = 3;
    private static final int LONGEST_COMPARED = 40;
    private static final int SHORTEST_PART = 4;

    /** What other calendars call our words. */
    private static final Map<String, String> OTHER_NAMES = Map.of(
            "tz",
            "zone",
            "weekmask",
            "weekdays",
            "tradingdays",
            "weekdays",
            "open",
            "continuous",
            "trading",
            "continuous",
            "break",
            "halted",
            "lunch",
            "halted",
            "pause",
            "halted");

    private Words() {}

    /** {@code PRE_OPEN} as {@code pre-open}. */
    static String of(Enum<?> value) {
        return Phrases.word(value);
    }

    static String nameOf(DayOfWeek day) {
        return day.name().charAt(0) + of(day).substring(1);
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
        String word = OTHER_NAMES.getOrDefault(key(text), lastPart(text));
        ToIntFunction<String> distance = name -> Spelling.distance(word, lastPart(name));
        int least = names.stream().mapToInt(distance).min().orElseThrow();
        boolean isMisspelt = least <= word.length() / 3;
        String near = names.stream()
                .filter(name -> isMisspelt ? distance.applyAsInt(name) == least : isPartOfOther(word, lastPart(name)))
                .sorted()
                .limit(MOST_SUGGESTED)
                .collect(Collectors.joining(" or "));
        return near.isEmpty() ? "" : "Did you mean " + near + "? ";
    }

    private static boolean isPartOfOther(String one, String other) {
        return Math.min(one.length(), other.length()) >= SHORTEST_PART && (one.contains(other) || other.contains(one));
    }

    private static String lastPart(String name) {
        return key(name.substring(name.lastIndexOf('/') + 1));
    }
}
