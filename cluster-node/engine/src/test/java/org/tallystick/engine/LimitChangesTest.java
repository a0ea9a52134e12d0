package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.EngineScenario.values;
import static org.tallystick.engine.SessionStory.ALICE;
import static org.tallystick.engine.SessionStory.BOB;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.EngineFixture.Sender;

/** Neither the sets that the engine has found for an order, nor their headroom, outlive a change that concerns them. */
class LimitChangesTest {
    private static final String PARTICIPANT = "participantId";
    private static final String ACCOUNT = "accountId";
    private static final String SESSION = "targetSessionId";
    private static final String INSTRUMENT_ID = "instrumentId";
    private static final String VALUE = "limitValue";
    private static final String OPEN_QUANTITY = "open-quantity";
    private static final int OTHER = 7;

    private final SessionStory story = new SessionStory(MessageLimits.MAX_RULES_VERSION, bounds -> {});
    private final EngineFixture log = story.log;
    private final EngineScenario scenario = story.scenario;
    private final Sender bob = story.attach("BOB", "b");
    private final Sender alice = story.attach("ALICE", "a");
    private long lastClOrdId;

    @AfterEach
    void restoreAnywhere() {
        scenario.assertSameFromAnySnapshot();
    }

    private void operate(OperatorCommand command) {
        story.operate(command);
        List<String> events = scenario.events();
        assertTrue(events.stream().noneMatch(event -> event.contains("Rejected")), events::toString);
    }

    private static OperatorCommand limit(int participantId, String kind) {
        return OperatorCommand.of("LimitRequest")
                .set(PARTICIPANT, participantId)
                .set("limitKind", kind);
    }

    private OperatorCommand limit(String owner, boolean isForOne, String kind) {
        OperatorCommand limit = limit(ALICE, kind).set(owner, SESSION.equals(owner) ? alice.sessionId : ALICE);
        return isForOne ? limit.set(INSTRUMENT_ID, INSTRUMENT) : limit;
    }

    private String order(Sender by, int account, int instrument, Side side, long price, long quantity) {
        scenario.events();
        log.as(by).order(account, instrument, ++lastClOrdId, side, price, quantity, TimeInForce.GTC);
        return scenario.events().get(0);
    }

    private String bid(long quantity) {
        return order(alice, ALICE, INSTRUMENT, Side.BUY, 100, quantity);
    }

    private static void passes(String event) {
        assertEquals("OrderAccepted", event);
    }

    private static void exceeds(String event) {
        assertEquals("OrderRejected LIMIT_EXCEEDED", event);
    }

    private int setCount() {
        return scenario.apply().engine.venue().exchange().limits().count();
    }

    @ParameterizedTest
    @CsvSource({
        "participantId,false",
        "participantId,true",
        "accountId,false",
        "accountId,true",
        "targetSessionId,false",
        "targetSessionId,true"
    })
    void shouldFollowALimitThatIsSetChangedAndRemoved(String owner, boolean isForOne) {
        // With another limit, the participant's orders are counted throughout.
        operate(limit(SESSION.equals(owner) ? ACCOUNT : SESSION, false, "open-orders")
                .set(VALUE, "100"));
        passes(bid(10));

        operate(limit(owner, isForOne, OPEN_QUANTITY).set(VALUE, "1000"));
        exceeds(bid(991));
        passes(bid(10));

        operate(limit(owner, isForOne, OPEN_QUANTITY).set(VALUE, "25"));
        exceeds(bid(6));
        passes(bid(5));
        exceeds(bid(1));

        operate(limit(owner, isForOne, OPEN_QUANTITY));
        passes(bid(100));

        operate(limit(owner, isForOne, OPEN_QUANTITY).set(VALUE, "126"));
        passes(bid(1));
        exceeds(bid(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"open-orders", "message-rate", OPEN_QUANTITY, "open-value", "day-quantity", "day-value"})
    void shouldShareAParticipantsLimitAmongAccountsSessionsAndInstruments(String kind) {
        log.as(log.operator).account(OTHER, ALICE, "other");
        log.instrument(OTHER, "XYZ").phase(OTHER, TradingPhase.CONTINUOUS);
        Sender desk = story.attach("ALICE", "desk");
        operate(limit(ALICE, kind).set(VALUE, "4"));

        passes(bid(1));
        passes(order(alice, OTHER, INSTRUMENT, Side.BUY, 100, 1));
        passes(order(desk, OTHER, INSTRUMENT, Side.BUY, 100, 1));
        passes(order(desk, OTHER, OTHER, Side.BUY, 100, 1));
        exceeds(bid(1));
    }

    @Test
    void shouldCountASaleAboveItsPriceForTheDay() {
        operate(limit(ALICE, "day-value").set(VALUE, "100"));
        passes(order(bob, BOB, INSTRUMENT, Side.BUY, 9_000, 1));
        passes(order(alice, ALICE, INSTRUMENT, Side.SELL, 100, 1));

        exceeds(bid(11));
        passes(bid(10));
    }

    @Test
    void shouldTakeABustedPurchaseOutOfTheHolding() {
        operate(limit(ACCOUNT, true, "short-sales").set("permission", "marked"));
        passes(order(bob, BOB, INSTRUMENT, Side.SELL, 100, 10));
        log.as(alice).order(ALICE, INSTRUMENT, ++lastClOrdId, Side.BUY, 100, 10, TimeInForce.GTC);
        String tradeId = values(scenario.fullEvents(), "Trade", "tradeId").get(0);
        passes(order(alice, ALICE, INSTRUMENT, Side.SELL, 200, 1));

        operate(OperatorCommand.of("TradeBustRequest")
                .set(INSTRUMENT_ID, INSTRUMENT)
                .set("tradeId", Long.parseLong(tradeId)));

        exceeds(order(alice, ALICE, INSTRUMENT, Side.SELL, 200, 1));
    }

    @Test
    void shouldDropTheSetsOfAClosedAccount() {
        log.as(log.operator).account(OTHER, ALICE, "other");
        operate(limit(ALICE, OPEN_QUANTITY).set(VALUE, "10"));
        operate(limit(ALICE, OPEN_QUANTITY).set(ACCOUNT, OTHER).set(VALUE, "1"));
        operate(limit(ALICE, OPEN_QUANTITY)
                .set(ACCOUNT, OTHER)
                .set(INSTRUMENT_ID, INSTRUMENT)
                .set(VALUE, "1"));
        exceeds(order(alice, OTHER, INSTRUMENT, Side.BUY, 100, 2));

        operate(OperatorCommand.of("AccountClosureRequest").set(ACCOUNT, OTHER));

        assertEquals(1, setCount());
        passes(bid(10));
        exceeds(bid(1));
        log.as(log.operator).account(OTHER, BOB, "other");
        assertEquals(List.of("CommandRejected ID_RETIRED"), scenario.events(), "an id is never used again");
    }

    @Test
    void shouldDropTheSetsOfARemovedSession() {
        operate(limit(ALICE, OPEN_QUANTITY).set(VALUE, "10"));
        operate(limit(SESSION, false, OPEN_QUANTITY).set(VALUE, "1"));
        operate(limit(SESSION, true, OPEN_QUANTITY).set(VALUE, "1"));
        exceeds(bid(2));

        log.disconnect(alice.connectionId);
        assertEquals(List.of("SessionRemoved"), story.remove(log.operator, ALICE, alice.sessionId));

        assertEquals(1, setCount());
        Sender again = story.attach("ALICE", "a");
        passes(order(again, ALICE, INSTRUMENT, Side.BUY, 100, 10));
        exceeds(order(again, ALICE, INSTRUMENT, Side.BUY, 100, 1));
    }

    @Test
    void shouldDropTheSetsOfADelistedInstrument() {
        log.as(log.operator).instrument(OTHER, "XYZ").phase(OTHER, TradingPhase.CONTINUOUS);
        operate(limit(ALICE, OPEN_QUANTITY).set(VALUE, "10"));
        for (String owner : List.of(PARTICIPANT, ACCOUNT, SESSION)) {
            operate(limit(owner, true, OPEN_QUANTITY).set(VALUE, "5"));
        }
        passes(bid(5));

        log.as(log.operator).phase(INSTRUMENT, TradingPhase.HALTED);
        operate(OperatorCommand.of("DelistRequest").set(INSTRUMENT_ID, INSTRUMENT));

        assertEquals(1, setCount());
        passes(order(alice, ALICE, OTHER, Side.BUY, 100, 10));
        exceeds(order(alice, ALICE, OTHER, Side.BUY, 100, 1));
    }
}
