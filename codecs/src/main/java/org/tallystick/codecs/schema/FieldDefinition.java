package org.tallystick.codecs.schema;

import org.tallystick.codecs.types.OrderField;

/**
 * A field of an order, as the {@link DataDictionary} has it. A name is null where an interface lacks the field.
 *
 * @param wire        its name, kind and values. Its offset is that within {@code orderEntry}, or within {@code orderTerms}
 *                    for the role {@code STATE}, or within an entry of the group for a tagged term
 * @param tag         its tag, if it is a tagged term; otherwise null
 * @param role        who states it
 * @param rules       the version of the rules that brought it
 * @param flow        its column in flow files
 * @param terminal    its word in the terminal
 * @param http        its key in JSON
 * @param export      its column in exported tables
 * @param description what it means, in a few words
 */
public record FieldDefinition(
        WireField wire,
        OrderField tag,
        Role role,
        int rules,
        String flow,
        String terminal,
        String http,
        String export,
        String description) {
    /** Who states a field. */
    public enum Role {
        /** Every new order states it. */
        REQUIRED,
        /** A new order may state it. */
        OPTIONAL,
        /** A new order may state it, and a leg that does not takes it from the first order. */
        INHERITED,
        /** Only the exchange sets it. */
        STATE
    }

    /** Its name in the schemas. */
    public String name() {
        return wire.name();
    }

    /** Whether it travels among the tagged terms. */
    public boolean isTagged() {
        return tag != null;
    }
}
