package org.tallystick.gateway.fix.message;

import java.io.InputStream;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.FieldType;

/**
 * A dictionary that looks up the stock tags in arrays. QuickFIX/J asks several times about each field of each message,
 * and its hash maps took 7 % of the gateway's CPU time in {@code tally bench fix}.
 */
final class IndexedDictionary extends DataDictionary {
    private static final int TAGS = FixFields.LAST_STOCK_TAG + 1;

    private final FieldType[] types = new FieldType[TAGS];
    private final boolean[] isEnumerated = new boolean[TAGS];

    IndexedDictionary(InputStream xml) throws ConfigError {
        super(xml);
        for (int tag = 0; tag < TAGS; tag++) {
            types[tag] = super.getFieldType(tag);
            isEnumerated[tag] = super.hasFieldValue(tag);
        }
    }

    @Override
    public FieldType getFieldType(int tag) {
        return isIndexed(tag) ? types[tag] : super.getFieldType(tag);
    }

    @Override
    public boolean isDataField(int tag) {
        return getFieldType(tag) == FieldType.DATA;
    }

    @Override
    public boolean hasFieldValue(int tag) {
        return isIndexed(tag) ? isEnumerated[tag] : super.hasFieldValue(tag);
    }

    private static boolean isIndexed(int tag) {
        return tag >= 0 && tag < TAGS;
    }
}
