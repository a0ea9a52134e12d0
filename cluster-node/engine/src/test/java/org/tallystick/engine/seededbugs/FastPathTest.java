package org.tallystick.engine.seededbugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.engine.randomflows.Flow;
import org.tallystick.engine.randomflows.FlowMaker;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.undertest.EngineUnderTest;

/** The short ways of the market change no byte: a copy of the engine without them has the same events, reports and state. */
@Tag("slow")
public class FastPathTest {
    private static final List<Flow> FLOWS = IntStream.rangeClosed(1, 49)
            .mapToObj(seed -> seed > 34
                    ? withCover(seed)
                    : seed > 30
                            ? FlowMaker.makeWithMoney(seed, 500)
                            : seed % 3 == 0
                                    ? FlowMaker.makeControlled(seed, 500)
                                    : FlowMaker.make(seed, 500, true).underNewestRules())
            .toList();
    private static final MutantCompiler COMPILER = new MutantCompiler();
    private static final String FREQUENT = "market/FrequentRequests.java";
    private static final String EXECUTIONS = "market/Executions.java";

    private static Flow withCover(int seed) {
        if (seed > 43) {
            return FlowMaker.makeForMakers(seed, 500);
        }
        if (seed > 41) {
            return FlowMaker.makeForVersion7(seed, 500, false);
        }
        return seed > 40 ? FlowMaker.makeFair(seed, 500, false) : FlowMaker.makeWithCover(seed, 500);
    }

    /** A class of its own, because a changed engine would make the flows again if it loaded the test. */
    public static final class Hashes {
        private static final int REQUESTS_A_STATE = 10;

        private Hashes() {}

        /** The hash over all events after each request, and that over the state with its reports every few requests. */
        public static List<Long> of(List<Flow> flows) {
            List<Long> hashes = new ArrayList<>();
            for (Flow flow : flows) {
                EngineUnderTest engine = new EngineUnderTest(flow.terms());
                int left = flow.requests().size();
                for (Request request : flow.requests()) {
                    engine.ask(request);
                    hashes.add(engine.runningHash());
                    left--;
                    if (left % REQUESTS_A_STATE == 0) {
                        hashes.add(engine.stateHash());
                    }
                }
            }
            return hashes;
        }
    }

    private static Object hashesWith(SeededBug change) throws ReflectiveOperationException {
        return COMPILER.load(change)
                .loadClass(Hashes.class.getName())
                .getMethod("of", List.class)
                .invoke(null, FLOWS);
    }

    @Test
    void shouldChangeNoByte() throws ReflectiveOperationException {
        SeededBug without = new SeededBug("no fast path")
                .in(
                        "request/NewOrder.java",
                        "return ordType == OrdType.LIMIT",
                        "return false && ordType == OrdType.LIMIT")
                .in(
                        "request/OrderChange.java",
                        "return price != NewOrder.ABSENT",
                        "return false && price != NewOrder.ABSENT")
                .in(FREQUENT, "return order != Orders.NONE", "return false && order != Orders.NONE")
                .in(EXECUTIONS, "if (areOrdinary(taker, maker)) {", "if (false) {");

        assertIterableEquals(Hashes.of(FLOWS), (Iterable<?>) hashesWith(without));
    }

    /** Otherwise the comparison would prove nothing. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                FREQUENT + "|events.orderAccepted(order);",
                FREQUENT + "|names.removePresent(order);",
                FREQUENT + "|book.rest(order, side, price); instrument.touched();",
                EXECUTIONS + "|long open = orders.leavesQty(maker);"
            })
    void shouldBeTakenByTheseFlows(String file, String statement) {
        SeededBug trap = new SeededBug("trap")
                .in(file, statement, "if (true) throw new IllegalStateException(\"taken\");" + statement);

        assertEquals(
                "taken",
                assertThrows(InvocationTargetException.class, () -> hashesWith(trap))
                        .getCause()
                        .getMessage());
    }
}
