package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.Seeded;

/** Any place of a log is reached exactly, whatever it is reached from. */
class StateAtTest {
    private static final CheckpointIndex.Spacing EVERY_50 = new CheckpointIndex.Spacing(50, 0);

    @TempDir
    private Path temp;

    private final Random random = new Random(Seeded.seed(11));
    private Scenario node;
    private ScenarioClient main;

    /** The state after one entry, found by running the log from its beginning. */
    private record Step(long logPosition, long engineTimeNs, long eventSeq, long stateHash) {}

    private void market(ClockMode clock) {
        node = new Scenario(clock).open(genesis -> genesis.maxWorkPerStep = 3);
        main = node.client(Scenario.OPERATOR, "main");
        main.defineAccount(1, 1, "house");
        main.instrument(1, "ABC");
        main.instrument(2, "XYZ");
        main.tradingPhase(1, TradingPhase.CONTINUOUS);
        main.tradingPhase(2, TradingPhase.OPENING_AUCTION);
    }

    /** All kinds of entries, many without an event, some that carry a time and are not applied, several at one time. */
    private void history(int steps) {
        ScenarioClient other = node.client(Scenario.OPERATOR, "other").terms(CancelOnDisconnect.BOTH, 50_000_000);
        for (int i = 0; i < steps; i++) {
            switch (random.nextInt(12)) {
                case 0 -> node.timer(1);
                case 1 -> main.status(1, main.nextClientSeq(), ScenarioClient.ABSENT, 1);
                case 2 -> {
                    // With a wrong token, from the far future: it is refused, and its time does not count.
                    long next = main.nextClientSeq();
                    main.token(1).time(Scenario.START_NS * 2);
                    order(main);
                    main.token(4711).time(null).nextClientSeq(next);
                }
                case 3 -> {
                    // A repetition from the far future: it was applied before.
                    long next = main.nextClientSeq();
                    main.time(Scenario.START_NS * 2).nextClientSeq(next - 1);
                    main.indicative(2);
                    main.time(null).nextClientSeq(next);
                }
                case 4 -> node.disconnect(node.connect("somebody"));
                case 5 -> node.newTerm(random.nextInt(3));
                case 6 -> main.massCancel(1, ScenarioClient.ABSENT, 1, null);
                case 7 -> main.time(node.timeNs() - 5_000_000);
                case 8 -> node.disconnect(other.connection());
                case 9 -> other.attachOn(node.connect(Scenario.OPERATOR));
                default -> {
                    order(main);
                    main.time(null);
                }
            }
        }
    }

    private void order(ScenarioClient client) {
        Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        int instrument = 1 + random.nextInt(2);
        client.limit(1, client.nextClientSeq(), instrument, side, 1_000 + random.nextInt(10), 1 + random.nextInt(9));
    }

    private List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        try (LogReplay replay = LogReplay.fromBeginning(node, node.committed(), FrameHandler.NONE)) {
            while (replay.next()) {
                ExchangeEngine engine = replay.engine();
                steps.add(new Step(replay.logPosition(), engine.engineTimeNs(), engine.eventSeq(), engine.stateHash()));
            }
        }
        return steps;
    }

    private Past indexed() {
        CheckpointIndex index =
                CheckpointIndex.open(node, temp.resolve("node.index"), node.committed(), false, EVERY_50);
        index.build(JobProgress.NONE);
        return new Past(node, index, index.committed);
    }

    @Test
    void shouldIndexALongLogOnlyUpToThePlaceAndNotFarBeforeASnapshot() {
        market(ClockMode.LOG);
        history(400);
        long early = node.lastEvent();
        long earlyPosition = node.logPosition();
        long stranger = node.connect("somebody");
        while (node.logPosition() < 17 << 20) {
            node.raw(stranger, new byte[4_000]);
        }
        node.snapshot();
        order(main);
        CheckpointIndex index =
                CheckpointIndex.open(node, temp.resolve("node.index"), node.committed(), false, EVERY_50);
        Past past = new Past(node, index, index.committed);

        assertStartsFrom("the index's state", past, Place.event(early));
        assertStartsFrom("the node's snapshot", past, Place.END);
        assertTrue(index.builtTo() <= earlyPosition, () -> "built to " + index.builtTo());

        assertStartsFrom("the index's state", past, Place.position(9 << 20));
        assertEquals(9 << 20, index.builtTo());
    }

    private void assertStartsFrom(String start, Past past, Place place) {
        try (StateAt state = StateAt.reach(past.prepare(place, JobProgress.NONE), place, JobProgress.NONE);
                StateAt plain = StateAt.reach(Past.withoutIndex(node), place, JobProgress.NONE)) {
            assertTrue(state.start().startsWith(start), state::start);
            assertEquals(plain.engine().stateHash(), state.engine().stateHash(), place::toString);
        }
    }

    private static void assertReaches(Past past, Place place, Step expected) {
        try (StateAt state = StateAt.reach(past, place, JobProgress.NONE)) {
            assertEquals(expected.logPosition(), state.replay().logPosition(), () -> place + " from " + state.start());
            assertEquals(expected.eventSeq(), state.engine().eventSeq(), place::toString);
            assertEquals(expected.stateHash(), state.engine().stateHash(), place::toString);
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = ClockMode.class,
            names = {"LOG", "FLOW"})
    @Tag("slow")
    void shouldReachEveryPlaceOfALog(ClockMode clock) {
        market(clock);
        history(120);
        node.snapshot();
        history(120);
        List<Step> steps = steps();
        for (Past past : List.of(indexed(), Past.withoutIndex(node))) {
            for (int i = 0; i < steps.size(); i += past.index() == null ? 7 : 1) {
                Step step = steps.get(i);
                assertReaches(past, Place.position(step.logPosition()), step);
                assertReaches(past, Place.position(step.logPosition() + 1), step);
                if (i > 0 && step.eventSeq() > steps.get(i - 1).eventSeq()) {
                    assertReaches(past, Place.event(step.eventSeq()), step);
                    assertReaches(past, Place.event(steps.get(i - 1).eventSeq() + 1), step);
                }
                boolean isLastOfItsTime =
                        i + 1 < steps.size() && steps.get(i + 1).engineTimeNs() > step.engineTimeNs();
                if (isLastOfItsTime && step.eventSeq() > 0) {
                    assertReaches(past, Place.time(step.engineTimeNs()), step);
                    assertReaches(past, Place.time(steps.get(i + 1).engineTimeNs() - 1), step);
                }
            }
        }
    }

    @Test
    void shouldBeginWithTheNearestState() {
        market(ClockMode.LOG);
        history(200);
        node.snapshot();
        long snapshotAt = node.logPosition();
        history(200);

        try (StateAt state = StateAt.reach(Past.withoutIndex(node), Place.END, JobProgress.NONE)) {
            assertEquals(String.format("the node's snapshot at log position %,d", snapshotAt), state.start());
        }
        try (StateAt state = StateAt.reach(indexed(), Place.END, JobProgress.NONE)) {
            assertTrue(state.start().startsWith("the index's state at log position "), state.start());
            assertTrue(state.replay().entries() < 50, () -> state.replay().entries() + " entries");
        }
        try (StateAt state = StateAt.reach(indexed(), Place.position(96), JobProgress.NONE)) {
            assertEquals("the log's beginning", state.start());
        }
    }

    @Test
    void shouldFallBackToAnOlderStateWhereOneIsDamaged() throws IOException {
        market(ClockMode.LOG);
        history(300);
        Past past = indexed();
        List<Path> states;
        try (Stream<Path> files = Files.list(temp.resolve("node.index"))) {
            states = files.filter(each -> each.toString().endsWith(".bin"))
                    .sorted()
                    .toList();
        }
        Files.write(states.get(states.size() - 1), new byte[10]);
        List<Step> steps = steps();

        try (StateAt state = StateAt.reach(past, Place.END, JobProgress.NONE)) {
            assertEquals(steps.get(steps.size() - 1).stateHash(), state.engine().stateHash());
            assertTrue(state.notes().get(0).contains("is damaged: it has 10 bytes"), state.notes()::toString);
            assertTrue(state.notes().get(0).contains("tally log index --check"), state.notes()::toString);
        }
    }

    @Test
    void shouldSayThatThereIsNoSuchEventYet() {
        market(ClockMode.LOG);
        Past past = Past.withoutIndex(node);

        String refusal = assertThrows(
                        StorageException.class, () -> StateAt.reach(past, Place.event(4_000), JobProgress.NONE))
                .getMessage();

        assertEquals("there is no event 4,000 yet: the last one is " + node.lastEvent(), refusal);
    }

    @Test
    void shouldSayThatTheRecordEndsBefore() {
        market(ClockMode.LOG);
        Past past = Past.withoutIndex(node);
        Step last = steps().get(steps().size() - 1);

        try (StateAt state = StateAt.reach(past, Place.time(last.engineTimeNs() + 1), JobProgress.NONE)) {
            assertEquals(last.stateHash(), state.engine().stateHash());
            assertEquals(List.of("the record ends before that time: its last state is shown"), state.notes());
        }
        try (StateAt state = StateAt.reach(past, Place.position(1 << 30), JobProgress.NONE)) {
            assertEquals(last.stateHash(), state.engine().stateHash());
            assertTrue(state.notes().get(0).startsWith("the log is known to be committed up to position "));
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = ClockMode.class,
            names = {"LOG", "FLOW"})
    void shouldShowNothingBeforeTheGenesis(ClockMode clock) {
        market(clock);

        try (StateAt state = StateAt.reach(Past.withoutIndex(node), Place.time(Scenario.START_NS), JobProgress.NONE)) {
            assertTrue(!state.engine().hasGenesis());
        }
    }
}
