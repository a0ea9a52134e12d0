package org.tallystick.gateway.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ParticipantLineTest {
    private final ParticipantLine line = new ParticipantLine(null, "ALICE", "web", Duration.ofSeconds(5));

    @Test
    void shouldRefuseOrdersButNotCancelsWhileTooManyAreUnderWay() {
        for (int i = 0; i < ParticipantLine.MAX_UNDER_WAY; i++) {
            assertFalse(add(PendingCommand.Kind.ORDER).done.isDone());
        }

        PendingCommand refused = add(PendingCommand.Kind.ORDER);

        assertEquals(
                "ALICE has 1024 requests under way; nothing was done",
                assertThrows(CompletionException.class, () -> refused.done.getNow(null))
                        .getCause()
                        .getMessage());
        assertFalse(add(PendingCommand.Kind.CANCEL).done.isDone());
        line.giveUp(System.nanoTime());
        assertFalse(add(PendingCommand.Kind.ORDER).done.isDone(), "there is room again");
    }

    private PendingCommand add(PendingCommand.Kind kind) {
        PendingCommand errand = new PendingCommand("ALICE", kind, session -> 1);
        line.add(errand);
        return errand;
    }
}
