package org.tallystick.node.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class SiteMessagesTest {
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private final List<Integer> successors = new ArrayList<>();

    /** The processes that receive at the members' addresses. */
    private final SiteMessages[] receivers = {start(0, "east"), start(1, "east")};

    private int lostBytes;

    @Test
    void shouldTakeANoticeOnlyFromWhoeverReceivesAtTheMembersAddress() {
        greet();
        SiteMessages stranger = start(0, "east");
        stranger.state(1);
        deliver();

        assertFalse(isNoticeTaken(stranger, 1));
        assertTrue(isNoticeTaken(receivers[0], 1));
    }

    @Test
    void shouldRecogniseAMemberAgainAfterARestart() {
        greet();
        receivers[1] = start(1, "east");

        assertFalse(isNoticeTaken(receivers[0], 1), "it was meant for the earlier process");
        assertTrue(isNoticeTaken(receivers[0], 1));
    }

    @Test
    void shouldIgnoreANoticeForAnotherSite() {
        receivers[0] = start(0, "east-2");
        greet();

        assertFalse(isNoticeTaken(receivers[0], 1));
    }

    @Test
    void shouldIgnoreAMalformedNotice() {
        greet();

        assertFalse(isNoticeTaken(receivers[0], 2));
        assertFalse(isNoticeTaken(start(7, "east"), 1));
        lostBytes = 1;
        assertFalse(isNoticeTaken(receivers[0], 1));
    }

    private SiteMessages start(int id, String preferredSite) {
        SiteMember[] members = {new SiteMember(0), new SiteMember(1)};
        return new SiteMessages(
                preferredSite,
                new SiteMember(id),
                members,
                new HandoverBackoff(),
                this::send,
                (term, successorId, logEnd) -> successors.add(successorId));
    }

    private boolean send(int to, DirectBuffer message) {
        byte[] copy = new byte[message.capacity() - lostBytes];
        message.getBytes(0, copy);
        return inFlight.add(() -> receivers[to].onMessage(new UnsafeBuffer(copy), 0, copy.length, 0));
    }

    private void greet() {
        receivers[0].state(1);
        deliver();
    }

    private boolean isNoticeTaken(SiteMessages sender, int successorId) {
        successors.clear();
        sender.giveNotice(1, successorId, 0);
        deliver();
        return successors.contains(successorId);
    }

    private void deliver() {
        for (int count = 0; count < 10 && !inFlight.isEmpty(); count++) {
            inFlight.remove().run();
        }
        assertEquals(0, inFlight.size(), "replies cause each other");
    }
}
