package org.tallystick.codecs;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;

/**
 * Which tagged order attributes a message may carry: known tags with valid values, each at most once for each of its
 * orders.
 */
final class TaggedTermRules {
    private static final int TAGS = 256;

    private final FieldRule[] byTag = new FieldRule[TAGS];
    private final int legs;

    /** For a message with so many orders. */
    TaggedTermRules(int legs) {
        this.legs = legs;
    }

    void allow(OrderField tag, FieldRule rule) {
        byTag[tag.value()] = rule;
    }

    /** Checks the entry at {@code entry} of a group whose first is at {@code first}. */
    RejectReason check(DirectBuffer buffer, int first, int entry) {
        FieldRule rule = ruleOf(buffer, entry);
        if (rule == null) {
            return RejectReason.BAD_ENUM;
        }
        int leg = buffer.getByte(entry + TaggedTerms.LEG) & 0xFF;
        for (int other = first; other < entry; other += TaggedTerms.ENTRY_LENGTH) {
            if (buffer.getByte(other + TaggedTerms.LEG) == leg && rule.equals(ruleOf(buffer, other))) {
                return RejectReason.BAD_GROUP;
            }
        }
        return leg < legs ? rule.check(buffer, entry) : RejectReason.BAD_GROUP;
    }

    /** The name of an entry's field; "tag" where that is unknown. */
    String nameOf(DirectBuffer buffer, int entry) {
        FieldRule rule = ruleOf(buffer, entry);
        return rule == null ? "tag" : rule.name;
    }

    private FieldRule ruleOf(DirectBuffer buffer, int entry) {
        return byTag[buffer.getByte(entry + TaggedTerms.TAG) & 0xFF];
    }
}
