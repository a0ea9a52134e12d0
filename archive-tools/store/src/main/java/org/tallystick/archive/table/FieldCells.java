package org.tallystick.archive.table;

import java.util.Arrays;
import java.util.List;
import org.tallystick.codecs.schema.WireField;

/** Fills adjacent columns with the numbers in an event's fields. Most columns are of this kind, and one loop saves a call for each. */
final class FieldCells implements Cell {
    /** Null for a column that the event leaves empty. */
    private WireField[] fields;

    FieldCells(WireField field) {
        fields = new WireField[] {field};
    }

    /** Adds a cell to those of an event, as a part of the last one if both are of this class. */
    static void append(List<Cell> cells, Cell next) {
        if (next instanceof FieldCells more
                && !cells.isEmpty()
                && cells.get(cells.size() - 1) instanceof FieldCells last) {
            last.fields = Arrays.copyOf(last.fields, last.fields.length + 1);
            last.fields[last.fields.length - 1] = more.fields[0];
        } else {
            cells.add(next);
        }
    }

    @Override
    public void put(TableRows row, RowEvent event) {
        for (WireField field : fields) {
            row.number(field == null ? TableRows.ABSENT : event.number(field));
        }
    }
}
