package org.tallystick.archive.table;

import java.util.List;
import java.util.StringJoiner;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;

/** Puts the fields of an event that have no column into one JSON object, so that a new event needs no new column. */
final class DetailsCell implements Cell {
    /** Stores have rows of older fields without details, and a row must not depend on the release that made it. */
    private static final int FIRST_VERSION = 2;

    private final List<WireField> fields;

    DetailsCell(WireMessage event, List<String> columns) {
        fields = event.fields().stream()
                .filter(field -> event.since(field) >= FIRST_VERSION)
                .flatMap(field -> (field.kind() == FieldKind.COMPOSITE ? field.parts() : List.of(field)).stream())
                .filter(field -> !columns.contains(WireSchema.snake(field.name())))
                .toList();
    }

    @Override
    public void put(TableRows row, RowEvent event) {
        StringJoiner members = new StringJoiner(",", "{", "}");
        for (WireField field : fields) {
            ColumnKind kind = ColumnKind.of(field);
            members.add(kind.isText() ? key(field) + quoted(event.text(field)) : member(field, event.number(field)));
        }
        row.text(fields.isEmpty() ? null : members.toString());
    }

    /** A number or the value of an enumeration, as a member of a JSON object. */
    static String member(WireField field, long value) {
        return key(field) + number(field, value);
    }

    private static String key(WireField field) {
        String unit = field.kind() == FieldKind.TIME ? "_ns" : "";
        return quoted(WireSchema.snake(field.name()) + (ColumnKind.of(field).isScaled() ? "_units" : unit)) + ':';
    }

    private static String number(WireField field, long value) {
        if (value == TableRows.ABSENT) {
            return "null";
        }
        return switch (field.kind()) {
            case ENUM -> quoted(field.nameOf(value));
            case DECIMAL -> DecimalText.toShortString(value, FieldKind.DECIMALS);
            default -> Long.toString(value);
        };
    }

    /** The texts of events are printable ASCII. */
    private static String quoted(String text) {
        return text == null ? "null" : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
