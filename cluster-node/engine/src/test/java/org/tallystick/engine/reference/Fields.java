package org.tallystick.engine.reference;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A message by the names of its schema. A value is a number, a text, the name of an enumeration's value, or the entries of
 * a group. Fields that are absent are left out.
 */
public record Fields(String message, Map<String, Object> values) {
    public static Fields of(String message) {
        return new Fields(message, Map.of());
    }

    /** With another value; null and the empty text remove the field. */
    public Fields with(String field, Object value) {
        Map<String, Object> others = new TreeMap<>(values);
        if (value == null || "".equals(value)) {
            others.remove(field);
        } else if (value instanceof BigInteger wide && wide.bitLength() >= Long.SIZE) {
            others.put(field, wide);
        } else if (value instanceof Number number) {
            others.put(field, number.longValue());
        } else {
            others.put(field, value instanceof Enum<?> choice ? choice.name() : value);
        }
        return new Fields(message, others);
    }

    /** With the values of another message too. */
    Fields withAll(Fields other) {
        Map<String, Object> all = new TreeMap<>(values);
        all.putAll(other.values);
        return new Fields(message, all);
    }

    /** Another message with some of these fields. */
    Fields as(String other, String... fields) {
        Fields copy = of(other);
        for (String field : fields) {
            copy = copy.with(field, values.get(field));
        }
        return copy;
    }

    /** Another message with all these fields. */
    public Fields renamed(String other) {
        return new Fields(other, values);
    }

    public boolean has(String field) {
        return values.containsKey(field);
    }

    /** Null where it is absent, as with the other getters. */
    public Long number(String field) {
        return (Long) values.get(field);
    }

    public long number(String field, long otherwise) {
        return has(field) ? number(field) : otherwise;
    }

    /** A number of any width, which must be there. */
    public BigInteger wide(String field) {
        return values.get(field) instanceof BigInteger wide ? wide : BigInteger.valueOf(number(field));
    }

    public Integer id(String field) {
        return has(field) ? number(field).intValue() : null;
    }

    public String text(String field) {
        return (String) values.get(field);
    }

    public <E extends Enum<E>> E choice(String field, Class<E> type) {
        return has(field) ? Enum.valueOf(type, text(field)) : null;
    }

    /** Empty where it is absent. */
    public List<Fields> group(String field) {
        return ((List<?>) values.getOrDefault(field, List.of()))
                .stream().map(Fields.class::cast).toList();
    }

    @Override
    public String toString() {
        return message + values;
    }
}
