package org.tallystick.archive.query;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Forwards to the class that has moved.
 *
 * @deprecated use {@link org.tallystick.codecs.schema.Reasons}
 */
@Deprecated
public final class Reasons {
    /** A page of the manual, and a heading in it. */
    public record Rule(String page, String section) {
        @Override
        public String toString() {
            return page + ", " + section;
        }
    }

    /** A sentence with names of facts in braces, and the rules behind it. */
    public record Reason(List<Rule> rules, String sentence) {
        public String text(UnaryOperator<String> facts) {
            return new org.tallystick.codecs.schema.Reasons.Reason(List.of(), sentence).text(facts);
        }
    }

    private Reasons() {}

    public static Reason of(String event, String reason) {
        var found = org.tallystick.codecs.schema.Reasons.of(event, reason);
        List<Rule> rules = found.rules().stream()
                .map(rule -> new Rule(rule.page(), rule.section()))
                .toList();
        return new Reason(rules, found.sentence());
    }
}
