package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.tallystick.codecs.keys.StatedRole;

class NodePreferenceTest {
    private static final StatedRole LEADER = new StatedRole(true, 1);
    private static final StatedRole PROMPT = new StatedRole(false, StatedRole.PROMPT_MS);
    private static final StatedRole SLOW = new StatedRole(false, StatedRole.LATE_MS);
    private static final StatedRole LATE = new StatedRole(false, StatedRole.LATE_MS + 1);

    private final NodePreference preference = new NodePreference(3, 0);

    @Test
    void shouldLeaveTheLeaderOnlyForAPromptFollower() {
        assertFalse(preference.onRole(LEADER, 0));
        assertTrue(preference.onRole(LEADER, 0));
        assertTrue(preference.isBetter(PROMPT));
        assertFalse(preference.isBetter(SLOW));
        assertFalse(preference.isBetter(LEADER));
    }

    @Test
    void shouldLeaveALateFollowerForTheLeaderToo() {
        assertFalse(preference.onRole(LATE, 0));
        assertTrue(preference.onRole(LATE, 0));
        assertTrue(preference.isBetter(LEADER));
        assertFalse(preference.isBetter(SLOW));
    }

    @Test
    void shouldStayThroughSingleDelays() {
        for (StatedRole role : new StatedRole[] {SLOW, SLOW, LATE, PROMPT, LATE, LEADER, PROMPT}) {
            assertFalse(preference.onRole(role, 0), role::toString);
        }
    }

    @Test
    void shouldTryEachOtherNodeAndThenRest() {
        preference.onRole(LEADER, 0);
        assertEquals(2, preference.candidate(1));
        preference.onRejected(0);
        assertTrue(preference.onRole(LEADER, 0));
        assertEquals(0, preference.candidate(1));
        preference.onRejected(0);
        assertFalse(preference.onRole(LEADER, NodePreference.REST_NS - 1));
        assertTrue(preference.onRole(LEADER, NodePreference.REST_NS));
        assertEquals(2, preference.candidate(1));
    }

    @Test
    void shouldRestOnTheLeaderAfterAMoveButNotOnALateFollower() {
        preference.onMoved(0);
        preference.onRole(LATE, 0);
        assertTrue(preference.onRole(LATE, 0));
        preference.onRole(LEADER, 0);
        assertFalse(preference.onRole(LEADER, NodePreference.REST_AFTER_MOVE_NS - 1));
        assertTrue(preference.onRole(LEADER, NodePreference.REST_AFTER_MOVE_NS));
    }
}
