package org.tallystick.codecs.schema;

import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.OrderTermsDecoder;

/**
 * A field of an order, as the {@link DataDictionary} has it. A name is null where an interface lacks the field.
 *
 * @param wire        its name, kind and values. Its offset is that within {@code orderEntry}, or within {@code orderTerms}
 *                    for the role {@code STATE}, or within an entry of the group for a tagged term
 * @param reported    the same within {@code orderTerms}; null where that lacks it
 * @param tag         its tag, if it is a tagged term; otherwise null
 * @param role        who states it
 * @param rules       the version of the rules that brought it
 * @param fix         its tag in FIX
 * @param flow        its column in flow files
 * @param terminal    its word in the terminal
 * @param json        its key in the JSON of the terminal
 * @param http        its key in the HTTP API
 * @param export      its column in exported tables
 * @param noun        what error messages and the trading page call it
 * @param description what it means, in a few words
 */
public record FieldDefinition(
        WireField wire,
        WireField reported,
        OrderField tag,
        Role role,
        int rules,
        String fix,
        String flow,
        String terminal,
        String json,
        String http,
        String export,
        String noun,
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

    /** Whether it travels among the tagged order attributes. */
    public boolean isTagged() {
        return tag != null;
    }

    /** What its value means. */
    public FieldKind kind() {
        return wire.kind();
    }

    /** The valid values of a whole number. */
    public ValueRange range() {
        return ValueRange.of(wire);
    }

    /** Whether it holds the id of an order, of the exchange or of a client. */
    public boolean isOrderId() {
        return wire.typeName().endsWith("OrderId") || wire.typeName().endsWith("ClOrdId");
    }

    /** The names of an enumeration's values, in the order of the values; empty for other kinds. */
    public List<String> valueNames() {
        return wire.names().stream().filter(Objects::nonNull).toList();
    }

    /** The value of an enumeration that has one of the {@link #valueNames}. */
    public long valueOf(String valueName) {
        return wire.names().indexOf(valueName);
    }

    /** Its number among the attributes of an order; {@link TaggedTerms#ABSENT} where they lack it. */
    public long valueIn(OrderTermsDecoder terms, TaggedTerms tagged) {
        if (isTagged()) {
            return tagged.get(tag);
        }
        if (terms == null || reported == null) {
            return TaggedTerms.ABSENT;
        }
        long value = reported.number(terms.buffer(), terms.offset());
        return reported.isAbsent(value) ? TaggedTerms.ABSENT : value;
    }

    /** A value as text: with the instrument's decimals, as a time in UTC, or by its name. Null where it is absent. */
    public String text(long value, int priceDecimals, int qtyDecimals) {
        if (value == TaggedTerms.ABSENT) {
            return null;
        }
        return switch (kind()) {
            case PRICE -> DecimalText.toString(value, priceDecimals);
            case QUANTITY -> DecimalText.toString(value, qtyDecimals);
            case TIME -> EngineTime.text(value);
            default -> Objects.requireNonNullElse(wire.nameOf(value), Long.toString(value));
        };
    }
}
