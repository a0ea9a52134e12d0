package org.tallystick.codecs.schema;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.schema.internal.Resources;

/** The table {@code explanations.txt}: a sentence and rules for each event and reason. */
public final class Reasons {
    /** Where a rule is written down: a page of the project's folder, and a heading of it. */
    public record Rule(String page, String section) {
        @Override
        public String toString() {
            return page + ", " + section;
        }
    }

    /** Why something happens: a sentence with names of facts in braces, and the rules that say so. */
    public record Reason(List<Rule> rules, String sentence) {
        private static final Pattern PART = Pattern.compile("\\[([^]]*)]|\\{([^}]*)}");
        private static final Pattern FACT = Pattern.compile("\\{([^}]*)}");

        /** The sentence with its facts, which are given by their names; null for one that is not there. */
        public String text(UnaryOperator<String> facts) {
            return PART.matcher(sentence).replaceAll(part -> {
                String text = part.group(1) == null
                        ? Objects.requireNonNullElse(facts.apply(part.group(2)), "none")
                        : firstWhole(part.group(1), facts);
                return Matcher.quoteReplacement(text);
            });
        }

        /** The first choice whose fact is there; empty where there is none. */
        private static String firstWhole(String choices, UnaryOperator<String> facts) {
            for (String choice : choices.split("\\|")) {
                Matcher fact = FACT.matcher(choice);
                String value = fact.find() ? facts.apply(fact.group(1)) : choice;
                if (value != null) {
                    return fact.replaceFirst(Matcher.quoteReplacement(value));
                }
            }
            return "";
        }
    }

    private static final String RULE = "rule ";
    private static final Map<String, Rule> RULES = new HashMap<>();
    private static final Map<String, Reason> REASONS = new HashMap<>();

    static {
        for (String line :
                Resources.text(Reasons.class, "/sbe/explanations.txt").lines().toList()) {
            if (line.startsWith(RULE)) {
                String[] words = line.substring(RULE.length()).split(" ", 3);
                RULES.put(words[0], new Rule(words[1], words[2]));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] parts = line.split(" \\| ", 3);
                List<Rule> rules =
                        Arrays.stream(parts[1].split(" ")).map(RULES::get).toList();
                REASONS.put(parts[0], new Reason(rules, parts[2]));
            }
        }
    }

    private Reasons() {}

    /** Why an event happens, by the name of its message and the reason that it states, or null. */
    public static Reason of(String event, String reason) {
        return of(event, reason, Rules.NEWEST);
    }

    /** The same for an event that happened under these rules. */
    public static Reason of(String event, String reason, Rules rules) {
        return Stream.of(event + '.' + reason, String.valueOf(reason), event)
                .map(name -> find(name, rules))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> new Reason(List.of(), event));
    }

    /** The same for an event of an order, with the names of its flags in one text; null for no flags. */
    public static Reason ofOrder(String event, String reason, String flags) {
        return ofOrder(event, reason, flags, Rules.NEWEST);
    }

    /** The same under these rules. */
    public static Reason ofOrder(String event, String reason, String flags, Rules rules) {
        String onMark = reason + ".ON_MARK";
        return of(event, flags != null && flags.contains("ON_MARK") && has(event, onMark) ? onMark : reason, rules);
    }

    private static Reason find(String name, Rules rules) {
        return IntStream.range(rules.version(), Rules.NEWEST.version())
                .mapToObj(version -> REASONS.get(name + '@' + version))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(REASONS.get(name));
    }

    /** Whether the table has a line for this very pair. */
    public static boolean has(String event, String reason) {
        return REASONS.containsKey(event + '.' + reason);
    }

    /** All rules that the table names. */
    public static List<Rule> rules() {
        return List.copyOf(RULES.values());
    }
}
