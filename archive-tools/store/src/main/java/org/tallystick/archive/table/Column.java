package org.tallystick.archive.table;

import java.util.List;

/** A column of a table, by its name in files; a {@link ColumnKind#WORD} has its words by their numbers. */
public record Column(String name, ColumnKind kind, boolean isOptional, List<String> words, String meaning) {
    private static final String NS = "_ns";

    /** Its name in a store, where prices and quantities are whole numbers. */
    public String storeName() {
        return kind.isScaled() ? name + "_units" : name;
    }

    public String timestampName() {
        return name.substring(0, name.length() - NS.length());
    }
}
