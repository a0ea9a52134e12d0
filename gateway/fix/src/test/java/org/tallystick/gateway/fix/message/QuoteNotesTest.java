package org.tallystick.gateway.fix.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The forms that the log keeps. */
class QuoteNotesTest {
    @Test
    void shouldReadTheRejectedSidesOfEarlierReleases() {
        NoteParts parts = new NoteParts("sides");
        parts.onNote("sides\u00017 0 8\u0001PRICE_OFF_TICK: why\u0001ABC bid ");
        parts.onNote("sides\u00017 1 PRICE_OFF_TICK");
        assertEquals(7, parts.requestNumber());
        assertEquals(
                new RejectedSides(8, "PRICE_OFF_TICK: why", "ABC bid PRICE_OFF_TICK"),
                RejectedSides.parse(parts.text()));
    }

    @Test
    void shouldHaveNoTextWhoseBeginningIsLost() {
        NoteParts parts = new NoteParts("kind");
        NoteParts.split("kind", 7, "x".repeat(2000)).stream()
                .skip(1)
                .forEach(note -> parts.onNote(new String(note, ISO_8859_1)));
        assertEquals(RejectedSides.LOST, QuoteEntries.parse(parts.text()).rejectedSides());
    }

    @Test
    void shouldEchoTypeAndLevelInOneByte() {
        for (String type : new String[] {"i", "Z", OrderCommands.CANCEL_OF_ALL_QUOTES}) {
            assertEquals(type.charAt(0), RequestKinds.of(type, ResponseLevel.UNSTATED));
            for (ResponseLevel level : ResponseLevel.values()) {
                int kind = RequestKinds.of(type, level) | RequestKinds.AFTER_NOTES;
                assertEquals(type, RequestKinds.typeOf(kind));
                assertEquals(level, RequestKinds.levelOf(kind));
            }
        }
    }
}
