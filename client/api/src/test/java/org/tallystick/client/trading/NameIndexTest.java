package org.tallystick.client.trading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Names follow a list that changes. */
final class NameIndexTest {
    private final NameIndex<Tradable> index = new NameDirectory().instruments();

    @Test
    void shouldFreeTheOldSymbolOfARenamedInstrument() {
        index.put(Tradable.named(1, "OLD"));
        index.put(Tradable.named(1, "NEW"));
        assertEquals(Set.of("NEW"), index.names());
    }

    @Test
    void shouldKeepARemovedInstrumentApartFromALaterOneWithItsSymbol() {
        index.replace(Stream.of(Tradable.named(1, "ABC"), Tradable.named(2, "GONE")));
        index.replace(Stream.of(Tradable.named(3, "ABC")));
        assertNull(index.get("GONE"));
        assertEquals("GONE", index.get(2).symbol());

        index.put(Tradable.named(1, "XYZ"));
        assertEquals(3, index.get("ABC").id());
    }
}
