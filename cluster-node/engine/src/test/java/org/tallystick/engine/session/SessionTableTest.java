package org.tallystick.engine.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.engine.risk.Quotas;

/** Ids of sessions in an exchange that never ends. */
class SessionTableTest {
    private final SessionTable table = new SessionTable(4, new RingBudget(4096, 4 * 4096, 4), new Quotas());

    @Test
    void shouldPassOverAnIdWhoseSlotIsTaken() {
        Session first = table.create(1, "first");
        int slots = table.slotMask() + 1;
        table.restoreLastId(slots - 1);

        assertEquals(slots + 2, table.create(1, "next").id());
        assertEquals(first, table.get(1));
        assertNull(table.get(slots + 1));
    }

    @Test
    void shouldBeginAnewBehindTheGreatestId() {
        table.create(1, "first");
        table.restoreLastId(Integer.MAX_VALUE - 1);
        table.create(1, "greatest");
        table.create(1, "next");
        table.create(1, "last");
        table.remove(table.byName(1, "next"));

        assertEquals(
                List.of(1, 3, Integer.MAX_VALUE),
                table.all().stream().map(Session::id).toList());
        assertFalse(table.isUnbroken(), "a snapshot must state the last id, although it equals the count");
    }
}
