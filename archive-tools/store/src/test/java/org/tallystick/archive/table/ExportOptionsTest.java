package org.tallystick.archive.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is exported, and how a store notes it. */
final class ExportOptionsTest {
    @Test
    void shouldAlwaysHaveTheTablesThatOthersRefersTo() {
        ExportOptions options = new ExportOptions(EnumSet.of(ExportTable.TRADES), 0, 0);

        assertTrue(options.tables().containsAll(ExportTable.REFERENCE));
        assertTrue(options.has(ExportTable.TRADES));
        assertFalse(options.has(ExportTable.ORDERS));
    }

    @Test
    void shouldHaveBooksOnlyWithAnInterval() {
        assertFalse(new ExportOptions(EnumSet.allOf(ExportTable.class), 0, 5).has(ExportTable.BOOK_LEVELS));
        assertTrue(new ExportOptions(Set.of(), 1_000, 5).has(ExportTable.BOOK_LEVELS));
        assertEquals(new ExportOptions(Set.of(), 0, 0), new ExportOptions(Set.of(), 0, 5));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tables=all",
                "tables=all books=1000000000ns depth=10",
                "tables=trades,instruments,participants,accounts,sessions,controls",
                "tables=instruments,participants,accounts,sessions,controls,book_levels books=5ns depth=1"
            })
    void shouldBeReadAsTheyWereWritten(String text) {
        assertEquals(text, ExportOptions.parse(text).asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tables", "tables=quotes", "tables=all colour=red", "tables=all books=x depth=1"})
    void shouldRefuseWhatTheyDoNotKnow(String text) {
        ExportException failure = assertThrows(ExportException.class, () -> ExportOptions.parse(text));

        assertEquals("the store notes options that this release does not know: " + text, failure.getMessage());
    }
}
