package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.scenario.ScenarioClient.ABSENT;
import static org.tallystick.codecs.types.Side.BUY;
import static org.tallystick.codecs.types.Side.SELL;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.query.SessionHistory.SessionLine;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Golden;

/** All of a session in both directions. */
class SessionHistoryTest {
    private static final int ALICES = 2;
    private static final int BOBS = 3;
    private static final int ABC = 1;
    private static final SessionHistory.Range ALL = new SessionHistory.Range(null, Place.END);

    @TempDir
    private Path temp;

    private Scenario node;
    private ScenarioClient ops;
    private ScenarioClient alice;
    private ScenarioClient bob;

    @BeforeEach
    void market() {
        node = new Scenario(ClockMode.LOG).open(genesis -> genesis.ringBytesPerSession = 4096);
        ops = node.client(Scenario.OPERATOR, "main");
        ops.defineParticipant(2, "ALICE", 1);
        ops.defineParticipant(3, "BOB", 1);
        ops.defineAccount(ALICES, 2, "");
        ops.defineAccount(BOBS, 3, "prop");
        ops.instrument(ABC, "ABC");
        ops.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        alice = node.client("ALICE", "a1");
        bob = node.client("BOB", "b1");
    }

    private static String text(Past past, String name, SessionHistory.Range range) {
        StringWriter text = new StringWriter();
        new SessionHistory(past, name, JobProgress.NONE).print(range, false, new PrintWriter(text), JobProgress.NONE);
        return text.toString();
    }

    private void dialog() {
        alice.terms(CancelOnDisconnect.BOTH, 150_000_000).attachOn(node.connect("ALICE"));
        long first = alice.connection();
        alice.limit(ALICES, 1, ABC, SELL, 1010, 100);
        bob.limit(BOBS, 1, ABC, BUY, 1010, 30);
        alice.replace(ALICES, 1, ABSENT, 2, ABC, 1011, ABSENT, QuantityMeaning.OPEN, ABSENT);
        alice.reduce(ALICES, 2, ABSENT, ABC, 10);
        alice.status(ALICES, 2, ABSENT, ABC);
        alice.cancel(ALICES, 9, ABSENT, ABC);
        alice.indicative(ABC);
        alice.hash();
        long next = alice.nextClientSeq();
        alice.nextClientSeq(next - 1);
        alice.hash();
        alice.nextClientSeq(next + 2);
        alice.hash();
        alice.sequence(next + 3).sequenceFill(next + 3).sequence(next + 3);
        alice.retransmit(2).retransmit(99);
        alice.token(1);
        alice.hash();
        alice.token(4711).nextClientSeq(next + 3);
        alice.negotiate("ALICE", "a1", 1);
        alice.attachOn(node.connect("ALICE"));
        alice.connection(first);
        alice.hash();
        alice.nextClientSeq(next + 3);
        node.disconnect(first + 1);
        node.newTerm(1);
        bob.limit(BOBS, 2, ABC, BUY, 1011, 5);
        node.timer(3);
        alice.attachOn(node.connect("ALICE"));
        alice.massCancel(ALICES, 7, ExchangeCommands.NO_ID, null);
        alice.tradingPhase(ABC, TradingPhase.CLOSED);
        alice.terminate();
    }

    @Test
    void shouldTellADialogInBothDirections() throws IOException {
        dialog();

        String told = text(Past.withoutIndex(node), "ALICE/a1", ALL);

        Golden.check("sessions/dialog.txt", told);
        assertTrue(!told.contains("4711"), "no token is told");
    }

    @Test
    void shouldTellTheSameFromAnIndexAndFromASnapshot() {
        dialog();
        String whole = text(Past.withoutIndex(node), "a1", ALL);
        node.snapshot();
        CheckpointIndex index = CheckpointIndex.open(
                node, temp.resolve("index"), node.committed(), false, new CheckpointIndex.Spacing(5, 0));
        index.build(JobProgress.NONE);

        assertEquals(whole, text(new Past(node, index, index.committed), "a1", ALL));
    }

    @Test
    void shouldTellAPart() {
        dialog();
        List<SessionLine> all = new ArrayList<>();
        new SessionHistory(Past.withoutIndex(node), "a1", JobProgress.NONE).tell(ALL, all::add, JobProgress.NONE);
        long from = all.get(10).logPosition();
        long to = all.get(30).logPosition();
        List<SessionLine> expected = all.stream()
                .filter(line -> line.logPosition() > from && line.logPosition() <= to)
                .toList();

        List<SessionLine> part = new ArrayList<>();
        new SessionHistory(Past.withoutIndex(node), "a1", JobProgress.NONE)
                .tell(new SessionHistory.Range(Place.position(from), Place.position(to)), part::add, JobProgress.NONE);
        assertEquals(expected, part);

        List<SessionLine> byTime = new ArrayList<>();
        new SessionHistory(Past.withoutIndex(node), "a1", JobProgress.NONE)
                .tell(
                        new SessionHistory.Range(
                                Place.time(all.get(10).engineTimeNs()),
                                Place.time(all.get(30).engineTimeNs())),
                        byTime::add,
                        JobProgress.NONE);
        assertEquals(expected, byTime);
    }

    @Test
    void shouldStopWhenNoMoreIsWanted() {
        dialog();
        List<SessionLine> some = new ArrayList<>();
        new SessionHistory(Past.withoutIndex(node), "a1", JobProgress.NONE)
                .tell(
                        ALL,
                        line -> {
                            some.add(line);
                            return some.size() < 7;
                        },
                        JobProgress.NONE);

        assertEquals(7, some.size());
    }

    @Test
    void shouldSayWhereTheRingCouldNotHoldTheReports() {
        for (int i = 1; i <= 40; i++) {
            bob.limit(BOBS, i, ABC, BUY, 1000, 1);
        }
        bob.massCancel(BOBS, ABSENT, ABC, null);
        List<SessionLine> lines = new ArrayList<>();
        new SessionHistory(Past.withoutIndex(node), "b1", JobProgress.NONE).tell(ALL, lines::add, JobProgress.NONE);

        assertTrue(lines.stream().anyMatch(line -> line.text().startsWith("a report that the ring could not hold")));
        assertEquals(
                40 + 40 + 1,
                lines.stream()
                        .filter(line -> line.kind() == SessionLine.Kind.REPORT)
                        .count());
    }

    @Test
    void shouldGiveTheSameAsJsonLines() throws IOException {
        alice.limit(ALICES, 1, ABC, SELL, 1010, 100);
        bob.limit(BOBS, 1, ABC, BUY, 1010, 30);
        StringWriter json = new StringWriter();
        new SessionHistory(Past.withoutIndex(node), "ALICE/a1", JobProgress.NONE)
                .print(ALL, true, new PrintWriter(json), JobProgress.NONE);

        Golden.check("sessions/dialog.jsonl", json.toString());
    }

    @Test
    void shouldAskForTheParticipantWhereSeveralSessionsAreCalledSo() {
        node.client("BOB", "a1");

        assertEquals(
                "there are several sessions a1: ALICE/a1, BOB/a1",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> new SessionHistory(Past.withoutIndex(node), "a1", JobProgress.NONE))
                        .getMessage());
        assertEquals(
                "there is no session x; there are: OPS/main, ALICE/a1, BOB/b1, BOB/a1",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> new SessionHistory(Past.withoutIndex(node), "x", JobProgress.NONE))
                        .getMessage());
        String told = text(Past.withoutIndex(node), "BOB/a1", ALL);
        assertTrue(told.startsWith("session BOB/a1, number 4"), told);
    }

    @Test
    void shouldTellARemovedSessionApartFromTheNextOfItsName() {
        Scenario newer = new Scenario(ClockMode.LOG).open(genesis -> genesis.rulesVersion = 3);
        ScenarioClient main = newer.client(Scenario.OPERATOR, "main");
        main.removeSession(
                1, newer.client(Scenario.OPERATOR, "desk").terminate().sessionId());
        newer.client(Scenario.OPERATOR, "desk").instrument(ABC, "ABC");
        Past past = Past.withoutIndex(newer);

        String first = text(past, "2", ALL);
        String second = text(past, "3", ALL);

        assertTrue(first.contains("SESSION_REMOVED") && !first.contains("ABC"), first);
        assertEquals(first.indexOf("NEGOTIATE "), first.lastIndexOf("NEGOTIATE "), first);
        assertTrue(second.contains("ABC") && !second.contains("SESSION_REMOVED"), second);
        String problem = assertThrows(IllegalArgumentException.class, () -> text(past, "desk", ALL))
                .getMessage();
        assertTrue(problem.endsWith("give one of their numbers: 2, 3"), problem);
    }
}
