package org.tallystick.node.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.node.log.ExpectedErrors.PATIENCE_NS;
import static org.tallystick.node.log.ExpectedErrors.PAUSE_NS;
import static org.tallystick.node.log.ExpectedErrors.SERIES_NS;
import static org.tallystick.node.log.ExpectedErrors.SETTLING_NS;

import io.aeron.archive.client.ArchiveEvent;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The texts are shortened from those of Aeron 1.51. */
class ExpectedErrorsTest {
    private static final Throwable NO_LEADER =
            new TimeoutException("cluster connect timeout: state=AWAIT_PUBLICATION_CONNECTED messageTimeout=5s");
    private static final Throwable READER_LEFT = new ArchiveEvent(
            "control response publication is not connected: ControlSession{channel='aeron:udp?endpoint=a:1'}");
    private static final String READER_LINE = "a reader gave up its connection to the archive";

    private final List<String> lines = new ArrayList<>();
    private boolean isWaitLogged;
    private final ExpectedErrors expected =
            new ExpectedErrors(lines::add, line -> lines.add("WARN " + line), () -> isWaitLogged);

    private static Throwable handshakeEndedIn(String state) {
        return new ArchiveEvent("controlSessionId=1 (controlResponseChannel=aeron:udp?endpoint=a:1) terminated:"
                + " failed to establish initial connection: state=" + state);
    }

    @Test
    void shouldLogTheWaitForALeaderOnceAndWarnIfItLasts() {
        assertTrue(expected.explain(NO_LEADER, 0));
        assertTrue(expected.explain(NO_LEADER, PATIENCE_NS - 1));
        assertEquals(List.of("waits for a leader, which a majority of the members must elect"), lines);

        expected.explain(NO_LEADER, PATIENCE_NS);
        expected.explain(NO_LEADER, PATIENCE_NS + 1);
        assertEquals(2, lines.size());
        assertTrue(lines.get(1).startsWith("WARN no leader has answered for 5 min"), lines::toString);
    }

    @Test
    void shouldLogAHandoverAsInformationAndWarnOfALostLeader() {
        expected.onJoined(0);
        assertTrue(expected.explain(new ClusterEvent("the leader hands over to member 1"), PATIENCE_NS));
        assertFalse(expected.explain(new ClusterEvent("leader heartbeat timeout"), PATIENCE_NS));
        assertEquals(List.of("the leader hands over to member 1"), lines);
    }

    @Test
    void shouldNotRepeatWhatAnEmptyMemberWaitsFor() {
        isWaitLogged = true;
        assertTrue(expected.explain(NO_LEADER, 0));
        assertEquals(List.of(), lines);
    }

    @Test
    void shouldWarnOfAMissingLeaderOrAnUnreachableReaderInARunningCluster() {
        expected.onJoined(0);
        Throwable replay = new ArchiveException("no connection established for replayChannel=aeron:udp?endpoint=a:1");
        for (Throwable error : List.of(NO_LEADER, handshakeEndedIn("CONNECTING"), replay)) {
            assertTrue(expected.explain(error, SETTLING_NS - 1));
            assertFalse(expected.explain(error, SETTLING_NS));
        }
    }

    @Test
    void shouldLogOneLineForAllReadersThatGiveUpDuringTheStart() {
        assertTrue(expected.explain(READER_LEFT, 0));
        assertTrue(expected.explain(handshakeEndedIn("CHALLENGED"), SERIES_NS));
        assertTrue(expected.explain(new ArchiveEvent("control request for unknown session: 1"), 2 * SERIES_NS));
        assertTrue(expected.explain(new ArchiveEvent("response publication is closed: aeron:udp"), 2 * SERIES_NS));
        assertEquals(List.of(READER_LINE), lines);
    }

    @Test
    void shouldWarnOfReadersThatKeepGivingUp() {
        expected.onJoined(-SETTLING_NS);
        for (long nowNs = 0; nowNs < SERIES_NS; nowNs += PAUSE_NS) {
            assertTrue(expected.explain(READER_LEFT, nowNs));
        }
        assertFalse(expected.explain(READER_LEFT, SERIES_NS));
        assertTrue(expected.explain(READER_LEFT, SERIES_NS + PAUSE_NS + 1));
        assertEquals(List.of(READER_LINE, READER_LINE), lines);
    }

    @Test
    void shouldExplainARestartedElectionOnlyDuringTheStart() {
        List<Throwable> errors = List.of(
                new ClusterEvent("followerLogAwait - joinPosition=96 greater than logPosition=32"),
                new ClusterEvent("Truncating Cluster Log - memberId=1 oldPosition=96 newPosition=32"));
        errors.forEach(error -> assertTrue(expected.explain(error, 0)));
        assertEquals("drops its log after position 32, which the leader does not have", lines.get(1));
        expected.onJoined(0);
        errors.forEach(error -> assertFalse(expected.explain(error, 0)));
    }

    @Test
    void shouldWarnOfEverythingElseEvenDuringTheStart() {
        List.of(
                        new AeronException("another node rejected this one: all need the same nodeKey"),
                        new TimeoutException("failed to join live log"),
                        new ClusterEvent("leader heartbeat timeout"),
                        new ClusterEvent("followerLogAwait - joinPosition=32 less than logPosition=96"),
                        new ArchiveEvent("unauthorised archive action=7"),
                        new ArchiveEvent("control response publication is not connected: channel='aeron:ipc'"))
                .forEach(error -> assertFalse(expected.explain(error, 0), error::toString));
        assertEquals(List.of(), lines);
    }
}
