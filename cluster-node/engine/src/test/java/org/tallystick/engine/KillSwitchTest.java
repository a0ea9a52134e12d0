package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.EngineScenario.values;
import static org.tallystick.engine.SessionStory.ALICE;
import static org.tallystick.engine.SessionStory.BOB;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.EngineFixture.Sender;

/** Kills and mass cancels by conditions take bounded steps, and nobody waits for another's. */
class KillSwitchTest {
    private static final String KILL = "KillRequest";
    private static final String PARTICIPANT = "participantId";

    private EngineFixture log;
    private EngineScenario scenario;
    private Sender alice;
    private Sender bob;

    private void open(long maxWorkPerStep, int ordersOfAlice) {
        SessionStory story = new SessionStory(3, bounds -> {
            bounds.maxWorkPerStep = maxWorkPerStep;
        });
        log = story.log;
        scenario = story.scenario;
        bob = story.attach("BOB", "b");
        alice = story.attach("ALICE", "a");
        bids(ALICE, ordersOfAlice);
    }

    private void bids(int account, int count) {
        for (int id = 1; id <= count; id++) {
            log.order(account, INSTRUMENT, id, Side.BUY, 1_000 - id % 100, 1, TimeInForce.GTC);
        }
        scenario.skip();
    }

    private int openOrders() {
        return scenario.apply().engine.venue().exchange().openOrders();
    }

    @Test
    @Tag("slow")
    void shouldKillHalfAMillionOrdersInStepsWhileOthersTrade() {
        open(10_000, 500_000);

        log.as(log.operator).command(KILL, PARTICIPANT, ALICE);
        for (int step = 1; step < 50; step++) {
            assertEquals(500_000 - step * 10_000, openOrders());
            scenario.skip();
            log.as(bob).order(BOB, INSTRUMENT, step, Side.BUY, 2_000, 1, TimeInForce.GTC);
            log.as(log.operator).order(step, Side.SELL, 2_000, 1, TimeInForce.IOC);
            log.as(alice).order(ALICE, INSTRUMENT, 600_000, Side.BUY, 1, 1, TimeInForce.GTC);
            assertEquals(
                    List.of("OrderAccepted", "OrderAccepted", "Trade", "OrderRejected BLOCKED"), scenario.events());
            log.timer();
        }

        assertEquals(0, openOrders());
        assertEquals(List.of("500000"), values(scenario.fullEvents(), "MassCancelEnded", "cancelled"));
    }

    @Test
    void shouldRefuseAReleaseUntilTheKillHasEnded() {
        open(4, 10);
        log.command(KILL, PARTICIPANT, ALICE).command(KILL, PARTICIPANT, ALICE);
        assertEquals(6, openOrders(), "the second kill takes no step");
        scenario.skip();

        log.command("ReleaseRequest", PARTICIPANT, ALICE).command(KILL, PARTICIPANT, BOB);
        log.as(log.operator).command("ReleaseRequest", PARTICIPANT, ALICE);
        assertEquals(
                List.of(
                        "CommandRejected NOT_AUTHORIZED",
                        "CommandRejected NOT_AUTHORIZED",
                        "CommandRejected WORK_PENDING"),
                scenario.events());

        log.timer().timer();
        scenario.skip();
        log.command("ReleaseRequest", PARTICIPANT, ALICE)
                .as(alice)
                .order(ALICE, INSTRUMENT, 1, Side.BUY, 1, 1, TimeInForce.GTC);
        assertEquals(List.of("TraderStatusChanged ACTIVE", "OrderAccepted"), scenario.events());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldLetOtherCancelsPassALongKill() {
        open(4, 40);
        log.as(bob);
        bids(BOB, 10);
        log.as(alice).command(KILL, PARTICIPANT, ALICE).as(bob).cancelWhere(all -> {});

        log.timer().timer().timer().timer();

        assertEquals(List.of("10"), values(scenario.fullReports(bob.sessionId), "MassCancelReport", "cancelled"));
        assertEquals(40 - 4 - 4 - 4 - 2, openOrders());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldCountOrdersThatTradeFirstAsTooLate() {
        open(4, 10);
        log.cancelWhere(all -> {}).cancel(ALICE, INSTRUMENT, 10);
        log.as(bob).order(BOB, INSTRUMENT, 1, Side.SELL, 1, 2, TimeInForce.IOC).timer();

        List<String> reports = scenario.fullReports(alice.sessionId);
        assertTrue(reports.get(reports.size() - 1).contains("found=10|cancelled=7|tooLate=3"), reports::toString);
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldBoundTheUnfinishedMassCancelsOfAParticipant() {
        open(1, 3);
        for (int i = 0; i <= MessageLimits.MAX_PENDING_MASS_CANCELS; i++) {
            log.cancelWhere(where -> where.side(Side.SELL));
        }
        log.command(KILL, PARTICIPANT, ALICE);

        assertEquals(
                List.of("CommandRejected WORK_PENDING", "TraderStatusChanged KILLED", "OrderCancelled KILLED"),
                scenario.events());
    }

    @Test
    void shouldReachOtherParticipantsOnlyForAnOperator() {
        open(100, 2);
        log.as(bob)
                .cancelWhere(where -> where.allParticipants((short) 1))
                .cancelWhere(where -> where.participantId(ALICE));
        log.cancelWhere(where -> where.accountId(ALICE)).cancelWhere(where -> where.targetSessionId(alice.sessionId));
        log.as(log.operator).cancelWhere(all -> {});
        assertEquals(2, openOrders());

        log.cancelWhere(where -> where.allParticipants((short) 1));
        assertEquals(0, openOrders());
    }
}
