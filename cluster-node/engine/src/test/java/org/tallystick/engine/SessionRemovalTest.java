package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.SessionStory.ALICE;
import static org.tallystick.engine.SessionStory.BOB;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.EngineFixture.Sender;

/** Sessions that are removed: when, by whom, and what is left of them. */
class SessionRemovalTest {
    private static final List<String> REMOVED = List.of("SessionRemoved");
    private static final List<String> IN_USE = List.of("CommandRejected SESSION_IN_USE");
    private static final List<String> NOT_AUTHORIZED = List.of("CommandRejected NOT_AUTHORIZED");

    private final SessionStory story = new SessionStory(3, bounds -> {
        bounds.maxSessions = 10;
    });
    private final EngineScenario scenario = story.scenario;
    private final EngineFixture log = story.log;

    @Test
    void shouldLetANameBeginAnewAndRefuseTheOldMessages() {
        Sender old = story.attach("ALICE", "desk");
        log.order(ALICE, INSTRUMENT, 1, Side.BUY, 100, 1, TimeInForce.IOC);
        byte[] order = log.messages.get(log.messages.size() - 1);
        log.terminate();
        assertEquals(REMOVED, story.remove(log.operator, ALICE, old.sessionId));

        Sender anew = story.attach("ALICE", "desk");
        assertNotEquals(old.sessionId, anew.sessionId);
        assertEquals(0, anew.clientSeq);
        assertEquals(1, story.sessions().nextReportSeq(anew.sessionId));
        log.raw(old.connectionId, order).raw(anew.connectionId, order);
        log.as(old).establish(old.connectionId, 2, 1, 1);
        assertEquals(
                List.of("MessageRefused NOT_ATTACHED", "MessageRefused NOT_ATTACHED", "AttachRefused UNKNOWN_SESSION"),
                scenario.events());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepASessionWhileItIsInUse() {
        log.cancelOnDisconnect = CancelOnDisconnect.PARTICIPANT;
        log.cancelWindowNs = 150_000_000;
        Sender watched = story.attach("BOB", "switch");
        assertEquals(IN_USE, story.remove(log.operator, BOB, watched.sessionId), "attached");
        log.disconnect(watched.connectionId);
        assertEquals(IN_USE, story.remove(log.operator, BOB, watched.sessionId), "its window runs");
        log.timer().timer().timer();
        assertEquals(REMOVED, story.remove(log.operator, BOB, watched.sessionId));

        log.cancelOnDisconnect = CancelOnDisconnect.NEVER;
        Sender desk = story.attach("ALICE", "desk");
        log.order(ALICE, INSTRUMENT, 1, Side.BUY, 100, 1, TimeInForce.GTC).terminate();
        assertEquals(IN_USE, story.remove(log.operator, ALICE, desk.sessionId), "a live order");
        story.attach("ALICE", "desk");
        log.cancel(ALICE, INSTRUMENT, 1)
                .alert(ALICE, INSTRUMENT, PriceCondition.AT_OR_ABOVE, 500)
                .terminate();
        assertEquals(IN_USE, story.remove(log.operator, ALICE, desk.sessionId), "an alert");
        Sender other = story.attach("ALICE", "other");
        log.cancelAlert(ALICE, 1).negotiate(desk.connectionId, 99, 1, "ALICE", "desk");
        assertEquals(IN_USE, story.remove(other, ALICE, desk.sessionId), "negotiated");
        log.disconnect(desk.connectionId);
        assertEquals(REMOVED, story.remove(other, ALICE, desk.sessionId));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepASessionThatAwaitsTheEndOfItsMassCancel() {
        story.attach("ALICE", "desk");
        for (int i = 1; i <= 150; i++) {
            log.order(ALICE, INSTRUMENT, i, Side.BUY, 100, 1, TimeInForce.GTC);
        }
        Sender asker = story.attach("ALICE", "asker");
        log.massCancel(ALICE).terminate();
        assertEquals(IN_USE, story.remove(log.operator, ALICE, asker.sessionId));
        log.timer();
        assertEquals(REMOVED, story.remove(log.operator, ALICE, asker.sessionId));
    }

    @Test
    void shouldLetNobodyButAnOperatorReachAnothersSession() {
        int id = story.left("ALICE", "desk").sessionId;
        Sender bob = story.attach("BOB", "desk");
        List<String> unknown = List.of("CommandRejected UNKNOWN_SESSION");
        assertEquals(NOT_AUTHORIZED, story.remove(bob, ALICE, id));
        assertEquals(unknown, story.remove(bob, BOB, id));
        assertEquals(
                unknown, story.remove(log.operator, ALICE, id + story.sessions().slotMask() + 1));
        assertEquals(List.of("CommandRejected UNKNOWN_PARTICIPANT"), story.remove(log.operator, 77, id));
        assertEquals(REMOVED, story.remove(log.operator, ALICE, id));
        assertEquals(unknown, story.remove(log.operator, ALICE, id));
    }

    @Test
    void shouldLetOnlyAnOperatorEndABlockOrALimitByRemovingTheirSession() {
        int blocked = story.left("ALICE", "blocked").sessionId;
        int limited = story.left("ALICE", "limited").sessionId;
        Sender alice = story.attach("ALICE", "desk");
        story.operate(
                OperatorCommand.of("BlockRequest").set("participantId", ALICE).set("targetSessionId", blocked));
        story.operate(OperatorCommand.of("LimitRequest")
                .set("participantId", ALICE)
                .set("targetSessionId", limited)
                .set("limitKind", "OPEN_ORDERS")
                .set("limitValue", "1"));
        assertEquals(List.of("TraderStatusChanged BLOCKED", "LimitChanged"), scenario.events());
        for (int id : new int[] {blocked, limited}) {
            assertEquals(NOT_AUTHORIZED, story.remove(alice, ALICE, id));
            assertEquals(REMOVED, story.remove(log.operator, ALICE, id));
        }
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldBustATradeOfARemovedSession() {
        log.order(1, Side.SELL, 100, 1, TimeInForce.GTC);
        Sender buyer = story.attach("ALICE", "desk");
        long tradeId = scenario.engine.venue().exchange().nextTradeId();
        log.order(ALICE, INSTRUMENT, 1, Side.BUY, 100, 1, TimeInForce.IOC).terminate();
        assertEquals(REMOVED, story.remove(log.operator, ALICE, buyer.sessionId));

        story.operate(OperatorCommand.of("TradeBustRequest")
                .set("instrumentId", INSTRUMENT)
                .set("tradeId", tradeId));

        assertEquals(List.of("TradeBusted"), scenario.events());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepOrdersApartAndStayBoundedWhileSessionsComeAndGo() {
        Sender lasting = story.attach("BOB", "lasting");
        log.order(BOB, INSTRUMENT, 1, Side.SELL, 900, 1, TimeInForce.GTC);
        log.cancelOnDisconnect = CancelOnDisconnect.BOTH;
        long[] bytes = new long[3];
        int[] lastId = {lasting.sessionId};
        for (int round = 0; round < bytes.length; round++) {
            story.assertSameAfterSnapshot(() -> {
                for (int i = 0; i <= story.sessions().slotMask(); i++) {
                    Sender passing = story.attach("ALICE", "passing");
                    assertTrue(passing.sessionId > lastId[0]);
                    lastId[0] = passing.sessionId;
                    log.order(ALICE, INSTRUMENT, 1, Side.BUY, 100, 1, TimeInForce.GTC)
                            .disconnect(passing.connectionId);
                    assertEquals(REMOVED, story.remove(log.operator, ALICE, passing.sessionId));
                }
            });
            bytes[round] = story.sessions().budget().bytes()
                    + scenario.engine.venue().exchange().orderIds().memoryBytes();
        }
        assertEquals(bytes[1], bytes[2]);
        log.as(lasting).status(BOB, INSTRUMENT, 1, Long.MIN_VALUE);
        assertEquals(
                List.of("ExecutionReport NEW", "ExecutionReport ORDER_STATUS"), scenario.reports(lasting.sessionId));
    }

    @Test
    void shouldListTheSessionsThatTheAskerMaySee() {
        story.left("ALICE", "idle");
        Sender orders = story.attach("ALICE", "orders");
        log.order(ALICE, INSTRUMENT, 1, Side.BUY, 100, 1, TimeInForce.GTC).disconnect(orders.connectionId);
        story.remove(log.operator, BOB, story.left("BOB", "gone").sessionId);
        Sender bob = story.attach("BOB", "desk");
        log.list(ListKind.SESSIONS, request -> {}).as(log.operator).list(ListKind.SESSIONS, request -> {});

        String entry = "ListedSessionState";
        assertEquals(List.of("desk"), EngineScenario.values(scenario.fullReports(bob.sessionId), entry, "name"));
        List<String> all = scenario.fullReports(1);
        assertEquals(List.of("1", "2", "3", "5"), EngineScenario.values(all, entry, "targetSessionId"));
        assertEquals(List.of("1", "0", "0", "1"), EngineScenario.values(all, entry, "attached"));
        assertEquals(List.of("0", "0", "1", "0"), EngineScenario.values(all, entry, "hasOrders"));
        assertEquals(List.of("1", "0", "1", "1"), EngineScenario.values(all, entry, "inUse"));
    }

    @Test
    void shouldListAllOrdersOfTheNextSessionWhereThatOfTheCursorWasRemoved() {
        Sender gone = story.left("ALICE", "gone");
        Sender desk = story.attach("ALICE", "desk");
        log.order(ALICE, INSTRUMENT, 1, Side.BUY, 100, 1, TimeInForce.GTC);
        story.remove(desk, ALICE, gone.sessionId);
        scenario.reports(desk.sessionId);
        long laterOrderId = scenario.engine.venue().exchange().nextOrderId();
        log.list(
                ListKind.PARTICIPANT_ORDERS,
                request -> request.cursor()
                        .fromId(gone.sessionId)
                        .fromOrderId(laterOrderId)
                        .seekOrderId(laterOrderId));
        assertEquals(
                List.of("ListedSession", "ExecutionReport ORDER_STATUS", "ListEnd"), scenario.reports(desk.sessionId));
    }

    @Test
    void shouldRemoveNothingUnderOlderRules() {
        SessionStory older = new SessionStory(2, bounds -> {});
        int id = older.left("ALICE", "desk").sessionId;
        assertEquals(List.of("MessageRefused UNKNOWN_TEMPLATE"), older.remove(older.log.operator, ALICE, id));
        assertEquals(2, older.sessions().count());
    }
}
