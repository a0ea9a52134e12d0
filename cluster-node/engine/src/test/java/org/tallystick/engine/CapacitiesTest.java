package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.MemoryStatementEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.market.TradingCalendar;
import org.tallystick.engine.request.Step;
import org.tallystick.engine.session.Participant;

/** Capacity limits change while the venue trades, and what has ended takes none. */
class CapacitiesTest {
    private static final String SET = "CapacitySet";
    private static final String INSTRUMENT = "instrumentId";
    private static final int USD = 100;
    private static final ClearingTerms FUTURE = ClearingTerms.derivative(
            ClearingKind.FUTURE, USD, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000)));

    private final SessionStory story = new SessionStory(4, bounds -> {
        bounds.maxSessions = 10;
    });
    private final EngineScenario scenario = story.scenario;
    private final EngineFixture log = story.log;

    private void state(long connection, int members, long fitting) {
        Genesis genesis = scenario.apply().engine.venue().genesis();
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
        MemoryStatementEncoder message =
                new MemoryStatementEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        MemoryStatementEncoder.CapacitiesEncoder entries =
                message.memberCount(members).capacitiesCount(Genesis.CAPACITIES.size());
        Genesis.CAPACITIES.forEach(
                kind -> entries.next().capacity(genesis.capacity(kind)).fitting(fitting));
        log.raw(connection, Arrays.copyOf(buffer.byteArray(), message.limit()));
    }

    private String set(CapacityKind kind, long value) {
        scenario.events();
        log.as(log.operator).command("CapacityRequest", "capacityKind", kind, "capacity", value);
        return String.join(",", scenario.events()).replace("CommandRejected ", "");
    }

    @Test
    void shouldRaiseALimitOnlyAsFarAsEveryNodeHasStated() {
        state(EngineFixture.CONNECTION, 1, 500);
        assertEquals(List.of("MessageRefused NOT_AUTHORIZED"), scenario.events());
        state(story.connect(NodePrincipal.of(0)), 2, 500);
        assertEquals("MEMBERS_NOT_READY", set(CapacityKind.INSTRUMENTS, 200));
        state(story.connect(NodePrincipal.of(1)), 2, 500);
        long restarted = story.connect(NodePrincipal.of(1));
        assertEquals("MEMBERS_NOT_READY", set(CapacityKind.INSTRUMENTS, 200));
        state(restarted, 2, 200);
        assertEquals("INSUFFICIENT_MEMORY", set(CapacityKind.INSTRUMENTS, 201));
        assertEquals(SET, set(CapacityKind.INSTRUMENTS, 200));
        assertEquals("MEMBERS_NOT_READY", set(CapacityKind.SESSIONS, 11), "the statements were about other limits");
        assertEquals("BELOW_USAGE", set(CapacityKind.ACCOUNTS, 2));
        assertEquals(SET, set(CapacityKind.ACCOUNTS, 3));
        log.account(4, "x");
        assertEquals(List.of("CommandRejected BOUND_REACHED"), scenario.events());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepTheOrdersOfSessionsWhoseSlotsChange() {
        for (int i = 0; i < 300; i++) {
            story.remove(log.operator, SessionStory.ALICE, story.left("ALICE", "s").sessionId);
        }
        EngineFixture.Sender alice = story.attach("ALICE", "s");
        log.order(SessionStory.ALICE, EngineFixture.INSTRUMENT, 1, Side.BUY, 100, 1, TimeInForce.GTC)
                .list(ListKind.SESSION_ORDERS, any -> {});
        state(story.connect(NodePrincipal.of(0)), 1, 1_000);
        assertEquals("BELOW_USAGE", set(CapacityKind.SESSIONS, 1_000), "their rings do not fit");
        assertEquals(SET, set(CapacityKind.SESSIONS, 200));
        assertEquals(178, story.fill(story.connect("BOB"), "BOB"));
        story.assertSameAfterSnapshot(() -> log.as(log.operator)
                .command("KillRequest", "participantId", SessionStory.ALICE, "targetSessionId", alice.sessionId));
        assertEquals(0, scenario.engine.counts().openOrders());
    }

    @Test
    void shouldRemoveEndedCalendarsWhenTheirSlotsAreNeeded() {
        for (int i = 0; i <= MessageLimits.MAX_CALENDARS; i++) {
            calendar("c" + i);
        }
        assertTrue(scenario.events().contains("CommandRejected BOUND_REACHED"));
        log.command("ScheduleRequest", INSTRUMENT, EngineFixture.INSTRUMENT, "calendar", "c7");
        log.timeNs += 200 * Step.SECOND_NS;
        calendar("new");
        assertEquals(
                List.of("c7", "new"),
                scenario.apply().engine.venue().exchange().calendars().all().stream()
                        .map(TradingCalendar::name)
                        .toList());
    }

    private void calendar(String name) {
        log.calendar(
                name,
                Long.MIN_VALUE,
                List.of(new Step(log.timeNs + 100 * Step.SECOND_NS, Integer.MIN_VALUE, TradingPhase.CLOSED)));
    }

    @Test
    void shouldLoadASnapshotWithAnAlertOnAnExpiredDerivative() {
        log.asset(USD, "USD")
                .cleared(2, "F", FUTURE)
                .alert(EngineFixture.ACCOUNT, 2, PriceCondition.AT_OR_ABOVE, 200)
                .command("FinalPriceRequest", INSTRUMENT, 2, "price", 100);
        assertEquals(1, scenario.apply().engine.venue().alerts().count());
        log.cleared(3, "F", FUTURE);
        assertEquals(0, scenario.apply().engine.venue().alerts().count());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepNothingOfExpiredFuturesAndClosedCustomers() {
        log.asset(USD, "USD").account(9, "other").deposit(USD, 1, 1_000_000).deposit(USD, 9, 1_000_000);
        long early = churn(101, 300);
        long late = churn(301, 1_100);
        assertEquals(
                1_000, scenario.engine.venue().exchange().effects().recent().count());
        assertEquals(early, late, early / 100.0);
        assertEquals(scenario.stateHash(), scenario.output.restored(1).engine.stateHash());
    }

    /** Returns the size of a snapshot afterwards. */
    private long churn(int firstId, int lastId) {
        for (int id = firstId; id <= lastId; id++) {
            log.cleared(id, "F" + id, FUTURE)
                    .mark(id, 100)
                    .phase(id, TradingPhase.CONTINUOUS)
                    .order(1, id, 1, Side.BUY, 100, 1, TimeInForce.GTC)
                    .order(9, id, 1, Side.SELL, 100, 1, TimeInForce.GTC)
                    .command("FinalPriceRequest", INSTRUMENT, id, "price", 100);
            log.participant(id, "C", Participant.TRADER)
                    .account(id, id, "")
                    .command("ParticipantClosureRequest", "participantId", id);
        }
        MutableLong bytes = new MutableLong();
        scenario.apply().engine.writeSnapshot((buffer, offset, length) -> bytes.addAndGet(length));
        assertEquals(
                lastId - 100,
                scenario.engine.venue().participants().ids().retired().cardinality());
        return bytes.get();
    }
}
