package org.tallystick.archive.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.table.ExportColumn.Numeric;

class EventRowTest {
    @Test
    void shouldRejectAConstantWithAWrongNameOrType() {
        assertThrows(IllegalStateException.class, () -> EventRow.placesOf("prize", kind -> true));
        assertThrows(IllegalStateException.class, () -> EventRow.placesOf("price", ColumnKind::isWide));
    }

    @Test
    void shouldReadAColumnOfAnotherTableAsAbsentOnlyOnRequest() {
        TableRows rows = new TableRows(ExportTable.INDEX_PRICES, new ArrayList<>()).begin();
        rows.table().columns().forEach(column -> rows.number("price".equals(column.name()) ? 7 : 1));
        rows.end();
        EventRow row = new EventRow(rows);

        assertEquals(7, row.get(Numeric.PRICE));
        assertEquals(TableRows.ABSENT, row.find(Numeric.QTY));
        assertThrows(IllegalArgumentException.class, () -> row.get(Numeric.QTY));
    }
}
