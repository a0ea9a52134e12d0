package org.tallystick.gateway.fix.session;

import java.util.Collection;
import quickfix.Field;

/**
 * The values of a parsed message's fields, by tag. Reading an order takes dozens of lookups, most of them for absent
 * tags. Scanning an array is faster than QuickFIX/J's tree.
 */
final class FieldIndex {
    private final int[] tags;
    private final String[] values;

    FieldIndex(Collection<Field<?>> fields) {
        tags = new int[fields.size()];
        values = new String[tags.length];
        int i = 0;
        for (Field<?> field : fields) {
            tags[i] = field.getTag();
            values[i] = field.getObject().toString();
            i++;
        }
    }

    /** Returns null for an absent tag. */
    String get(int tag) {
        for (int i = 0; i < tags.length; i++) {
            if (tags[i] == tag) {
                return values[i];
            }
        }
        return null;
    }
}
