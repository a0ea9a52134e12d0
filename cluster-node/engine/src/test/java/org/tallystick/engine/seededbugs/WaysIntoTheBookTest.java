package org.tallystick.engine.seededbugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.engine.randomflows.Flow;
import org.tallystick.engine.randomflows.FlowMaker;
import org.tallystick.engine.risk.OrderCandidate;

/** Every way into the book passes the checks. A copy of the engine in which one way does not is found out. */
@Tag("slow")
class WaysIntoTheBookTest {
    private static final List<Flow> FLOWS = IntStream.rangeClosed(1, 40)
            .mapToObj(seed -> FlowMaker.make(seed, 500, false))
            .toList();
    private static final MutantCompiler COMPILER = new MutantCompiler();
    private static final String EXECUTIONS = "market/Executions.java";
    private static final String CHECKS = "market/PreTradeChecks.java";
    private static final String MOVE = "if (standing == Standing.ACTIVE || standing == Standing.IN_AUCTION) {";

    @Test
    void shouldLetNoOrderStandOrTradeOtherThanAsItWasChecked() {
        assertEquals("refused []", CheckedMarket.run(FLOWS, Integer.MAX_VALUE));
    }

    @Test
    void shouldKeepTheMarketWholeWhereACheckRefusesOnAnyWay() {
        assertEquals("refused " + EnumSet.allOf(OrderCandidate.Way.class), CheckedMarket.run(FLOWS, 7));
    }

    static Stream<Named<SeededBug>> skippedChecks() {
        return Stream.of(
                        new SeededBug("a new order with terms")
                                .in(CHECKS, "? judgeAlone(", "&& request.terms.areAbsent() ? judgeAlone("),
                        new SeededBug("a new order on the fast path")
                                .in(CHECKS, "? judgeAlone(", "&& !OrderRules.isPlain(request) ? judgeAlone("),
                        new SeededBug("a linked order")
                                .in(CHECKS, "hasChecks(instrument) && leg < requests.length", "leg < 1"),
                        new SeededBug("a replace")
                                .in(CHECKS, "? judgeReplace(", "&& orders.hasTerms(order) == false ? judgeReplace("),
                        new SeededBug("a replace on the fast path")
                                .in(CHECKS, "? judgeReplace(", "&& orders.hasTerms(order) ? judgeReplace("),
                        new SeededBug("an elected order")
                                .in(EXECUTIONS, MOVE, "if (reason == RestateReason.REPEGGED || instrument.isCall()) {"),
                        new SeededBug("an order that joins its auction")
                                .in(EXECUTIONS, MOVE, "if (standing == Standing.ACTIVE && !instrument.isCall()) {"),
                        new SeededBug("a peg that moves")
                                .in(EXECUTIONS, MOVE, "if (reason == RestateReason.ACTIVATED) {"),
                        new SeededBug("a leg that grows")
                                .in(
                                        "market/LinkedOrders.java",
                                        "checks.move(OrderCandidate.Way.GROWN, leg, standing, orders.price(leg), grown)",
                                        "null"),
                        new SeededBug("the effect of an uncross")
                                .in(
                                        "market/PostTradeEffects.java",
                                        "effect.onTrade(",
                                        "if (aggressor != AggressorSide.NONE) effect.onTrade("))
                .map(bug -> Named.of(bug.name, bug));
    }

    @ParameterizedTest
    @MethodSource("skippedChecks")
    void shouldFindAWayThatSkipsTheChecks(SeededBug bug) throws ReflectiveOperationException {
        String found = (String) COMPILER.load(bug)
                .loadClass(CheckedMarket.class.getName())
                .getMethod("run", List.class, int.class)
                .invoke(null, FLOWS, Integer.MAX_VALUE);

        assertTrue(found.startsWith("unchecked: "), found);
    }
}
