package org.tallystick.engine.seededbugs;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.engine.randomflows.Flow;
import org.tallystick.engine.randomflows.FlowMaker;

/** Mistakes that somebody could make, each in a copy of the engine: every one of them is found. */
@Tag("slow")
class SeededBugsTest {
    private static final int LEAST_BUGS = 120;
    private static final int FLOWS = 300;
    private static final int REQUESTS = 500;
    private static final int SAMPLE_EVERY = 15;
    /** Only ends a hang. The work takes seconds of CPU time, but a busy machine may give it a tenth of a core. */
    private static final int MAX_SECONDS = 600;

    /** Each is made when the first search comes to it. */
    private static final class Flows extends AbstractList<Flow> {
        final Map<Integer, Flow> made = new ConcurrentHashMap<>();
        private final Function<Integer, Flow> ofSeed;

        Flows(Function<Integer, Flow> ofSeed) {
            this.ofSeed = ofSeed;
        }

        @Override
        public Flow get(int index) {
            return made.computeIfAbsent(index + 1, ofSeed);
        }

        @Override
        public int size() {
            return FLOWS;
        }
    }

    /** Every other one goes through the whole engine. */
    private final Flows flows = new Flows(seed -> FlowMaker.make(seed, REQUESTS, seed % 2 == 0));

    private final Map<SeededBug.Needs, Flows> byNeeds = Map.of(
            SeededBug.Needs.ORDERS,
            flows,
            SeededBug.Needs.CONTROLS,
            new Flows(seed -> FlowMaker.makeControlled(seed, REQUESTS)),
            SeededBug.Needs.MONEY,
            new Flows(seed -> FlowMaker.makeWithMoney(seed, REQUESTS)),
            SeededBug.Needs.COVER,
            new Flows(seed -> FlowMaker.makeWithCover(seed, REQUESTS)),
            SeededBug.Needs.CHANGES,
            new Flows(seed -> FlowMaker.makeWithChanges(seed, REQUESTS)),
            SeededBug.Needs.FAIRNESS,
            new Flows(seed -> FlowMaker.makeFair(seed, REQUESTS, false)),
            SeededBug.Needs.MAKERS,
            new Flows(seed -> FlowMaker.makeForMakers(seed, REQUESTS)),
            SeededBug.Needs.FIRMNESS,
            new Flows(seed -> FlowMaker.makeFirm(seed, REQUESTS, false)),
            SeededBug.Needs.VERSION_7,
            new Flows(seed -> FlowMaker.makeForVersion7(seed, REQUESTS, false)));

    @Test
    void shouldApplyEveryBugAndFindASample() {
        List<SeededBug> bugs = SeededBug.all();
        assertTrue(bugs.size() >= LEAST_BUGS);
        MutantCompiler compiler = new MutantCompiler();
        assertAll(bugs.stream().map(bug -> () -> compiler.changed(bug)));
        assertFound(bugs.stream()
                .filter(bug -> bugs.indexOf(bug) % SAMPLE_EVERY == 0)
                .toList());
    }

    @Test
    @Tag("campaign")
    void shouldFindEveryBug() {
        assertFound(SeededBug.all());
    }

    private void assertFound(List<SeededBug> bugs) {
        MutantCompiler compiler = new MutantCompiler();
        List<String> found = bugs.parallelStream()
                .map(bug -> look(compiler.load(bug), byNeeds.get(bug.needs), bug.firstSeed))
                .toList();
        List<String> unseen = new ArrayList<>();
        StringBuilder table = new StringBuilder("seeded bugs");
        for (int i = 0; i < bugs.size(); i++) {
            SeededBug bug = bugs.get(i);
            table.append(String.format("%n%-60s  %s", bug.name, found.get(i) == null ? "NOT FOUND" : found.get(i)));
            if (found.get(i) == null) {
                unseen.add(bug.name);
            }
        }
        System.out.println(table);
        assertEquals(List.of(), unseen, "bugs that were not found");
        for (Flows tried : byNeeds.values()) {
            assertNull(BugDetector.look(List.copyOf(tried.made.values()), 1), "the same flows without a bug");
        }
    }

    /** Looks in a thread of its own: a bug may be one that never ends. */
    private static String look(ClassLoader mutant, List<Flow> flows, int firstSeed) {
        FutureTask<Object> search = new FutureTask<>(() -> mutant.loadClass(BugDetector.class.getName())
                .getMethod("look", List.class, int.class)
                .invoke(null, flows, firstSeed));
        Thread thread = new Thread(search, "seeded bug");
        thread.setDaemon(true);
        thread.start();
        try {
            return (String) search.get(MAX_SECONDS, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError("the search came to no end", e);
        }
    }

    @Test
    void shouldFindNothingWhereThereIsNoBug() {
        SeededBug none = SeededBug.none();
        assertNull(look(new MutantCompiler().load(none), flows.subList(0, 2), 1));
    }

    @Test
    void shouldSayWhereABugNoLongerApplies() {
        SeededBug gone = SeededBug.gone();
        String message = assertThrows(AssertionError.class, () -> new MutantCompiler().changed(gone))
                .getMessage();
        assertTrue(message.contains("book/OrderBook.java"), message);
    }
}
