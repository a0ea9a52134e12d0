package org.tallystick.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.tallystick.codecs.keys.StatedRole;

class OwnRoleTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long NOW_NS = NOW_MS * 1_000_000;

    private final OwnRole role = new OwnRole();

    @Test
    void shouldStateTheDelayOfTheLastTimerOrALongerSilence() {
        assertTrue(role.stated(NOW_MS).isLate(), "nothing is applied yet");
        role.onTimer(false, NOW_NS, NOW_MS + 7);
        assertEquals(new StatedRole(false, 7), role.stated(NOW_MS + 100));
        assertEquals(new StatedRole(false, 900), role.stated(NOW_MS + 1_000));
    }

    @Test
    void shouldStateNoDelayByAClockThatIsBehind() {
        role.onTimer(true, NOW_NS, NOW_MS - 50);
        assertEquals(
                new StatedRole(true, 0),
                StatedRole.ofWord(role.stated(NOW_MS - 50).word()));
    }
}
