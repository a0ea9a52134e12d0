package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineScenario.values;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.RequestKeyDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.snapshot.StateCopy;

/** A request with a key takes effect once, whichever sessions send it. */
class RequestKeysTest {
    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private EngineFixture.Sender second;
    private EngineFixture.Sender firm;

    /** Sessions 1 and 2 are the operator's, with accounts 1 and 3. Session 3 and account 2 are of another participant. */
    @BeforeEach
    void open() {
        log.rulesVersion = 2;

        log.open().participant(2, "FIRM", Participant.TRADER).account(2, 2, "").account(3, "other");
        log.cancelOnDisconnect = CancelOnDisconnect.BOTH;
        second = log.attach(8, "OPS", "second");
        firm = log.attach(9, "FIRM", "desk");
        log.as(log.operator);
        scenario.skip();
    }

    @Test
    void shouldNameTheFirstOutcomeAfterTheOrderHasEnded() {
        long eventSeq = scenario.engine.eventSeq() + 1;
        buy(log.keyed(1, 1), 100).cancel(1, 1, 1);
        buy(log.as(second).keyed(1, 1), 100);
        buy(log.keyed(1, 2), 101);
        List<String> reports = scenario.fullReports(2);
        assertEquals(List.of("DUPLICATE_REQUEST", "REQUEST_KEY_REUSED"), values(reports, "", "reason"));
        assertEquals(List.of("" + eventSeq, "" + eventSeq), values(reports, "", "eventSeq"));
        assertEquals(values(scenario.fullReports(1), "", "orderId"), values(reports, "", "orderId"));
        assertEquals(0, scenario.engine.venue().exchange().openOrders());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldClaimAKeyWithTheEmptyList() {
        log.keyed(1, 1)
                .list(ListKind.NOTHING, same -> {})
                .keyed(1, 1)
                .list(ListKind.ALERTS, same -> {})
                .keyed(1, 1)
                .list(ListKind.NOTHING, same -> {});
        assertEquals(List.of("ListEnd", "ListEnd", "RequestRepeated DUPLICATE_REQUEST"), scenario.reports(1));
    }

    @Test
    void shouldRememberARejection() {
        buy(log.phase(1, TradingPhase.HALTED).keyed(1, 1), 100).phase(1, TradingPhase.CONTINUOUS);
        buy(log.as(second).keyed(1, 1), 100);
        assertEquals(List.of("RequestRepeated NOT_ALLOWED_IN_PHASE DUPLICATE_REQUEST"), scenario.reports(2));
    }

    @Test
    void shouldGuardChangesAlertsAndMessagesWithAGroup() {
        buy(log, 100);
        for (EngineFixture.Sender sender : List.of(log.operator, second)) {
            log.as(sender).keyed(1, 1).reduce(1, 1, 1, 3);
            log.keyed(2, 1).alert(1, 1, PriceCondition.AT_OR_ABOVE, 5);
            log.keyed(3, 1).participant(3, "GATE", Participant.GATEWAY, 1, 2);
        }
        assertEquals(List.of("-", "1", "-"), values(scenario.fullReports(2), "RequestRepeated", "alertId"));
        assertEquals(List.of("7"), values(scenario.fullEvents(), "OrderReduced", "leavesQty"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldNotUseUpAKeyForOthersOrForQuestionsOrForbiddenMessages() {
        buy(log.keyed(1, 1), 100).as(firm);
        log.keyed(1, 1)
                .indicative(1)
                .keyed(1, 1)
                .phase(1, TradingPhase.HALTED)
                .keyed(1, 1)
                .massCancel(0);
        log.keyed(1, 1).order(2, 1, 1, Side.BUY, 100, 1, TimeInForce.DAY);
        assertEquals(
                List.of(
                        "AuctionIndicative",
                        "AdminReport NOT_AUTHORIZED",
                        "BusinessMessageReject BAD_VALUE",
                        "ExecutionReport NEW"),
                scenario.reports(3));
    }

    @Test
    void shouldLeaveNoTraceOfAKeyThatWasGivenUpOrResent() {
        log.operator.clientSeq++;
        buy(log.keyed(1, 1), 100).sequenceFill(log.operator.clientSeq + 1);
        buy(log.keyed(1, 1), 100).raw(EngineFixture.CONNECTION, log.messages.get(log.messages.size() - 1));
        log.cancel(1, 1, 1);
        assertEquals(List.of("NotApplied", "AlreadyApplied"), scenario.replies());
        assertEquals(List.of("ExecutionReport NEW", "ExecutionReport CANCELED REQUESTED"), scenario.reports(1));
    }

    @Test
    void shouldForgetAKeyAfterItsWindow() {
        log.keyed(1, 1).massCancel(1);
        log.timeNs += MessageLimits.REQUEST_KEY_WINDOW_NS - 2_000;
        log.keyed(1, 1).massCancel(1).keyed(1, 1).massCancel(1);
        assertEquals(
                List.of("MassCancelCompleted", "CommandRejected DUPLICATE_REQUEST", "MassCancelCompleted"),
                scenario.events());
    }

    @Test
    void shouldRefuseAnythingElseBehindAMessage() {
        buy(log.keyed(1, 1), 100);
        scenario.skip();
        byte[] keyed = log.messages.get(log.messages.size() - 1);
        for (int i = 1; i <= MessageHeaderDecoder.ENCODED_LENGTH; i++) {
            byte[] damaged = keyed.clone();
            damaged[keyed.length - RequestKeyDecoder.BLOCK_LENGTH - i] ^= 8;
            log.raw(EngineFixture.CONNECTION, damaged)
                    .raw(EngineFixture.CONNECTION, Arrays.copyOf(keyed, keyed.length - i));
        }
        assertEquals(Collections.nCopies(16, "MessageReject TRAILING_BYTES"), scenario.replies());
    }

    @Test
    void shouldHaveTheEventsOfAnOlderReleaseUnderTheFirstRules() {
        EngineScenario old = EngineScenario.open(ClockMode.LOG);
        buy(old.log.keyed(1, 1), 100).list(ListKind.NOTHING, same -> {});
        List<String> events = old.fullEvents();
        assertEquals(List.of("TRAILING_BYTES", "UNKNOWN_TEMPLATE"), values(events, "MessageRefused", "reason"));
        assertEquals(List.of("1", "-"), values(events, "MessageRefused", "sessionId"));
        assertEquals(Collections.nCopies(2, "MessageReject UNSUPPORTED_RULES"), old.replies());
    }

    /** Their table takes several blocks of the copy, and its rows are used again before the snapshot is written. */
    @Test
    void shouldWriteTheKeysOfItsMomentFromACopy() {
        for (long key = 1; key <= 5_000; key++) {
            log.keyed(key, key).list(ListKind.NOTHING, same -> {});
        }
        byte[] expected = scenario.apply().output.snapshot();
        log.timeNs += MessageLimits.REQUEST_KEY_WINDOW_NS;
        for (long key = 5_001; key <= 5_500; key++) {
            log.keyed(key, key).list(ListKind.NOTHING, same -> {});
        }

        try (StateCopy copy = new StateCopy(() -> {})) {
            long estimate = StateCopy.lengthOf(scenario.engine.venue(), scenario.engine.orders());
            assertArrayEquals(expected, scenario.output.snapshotFrom(copy, scenario::apply));
            assertTrue(copy.capacity() <= estimate, "the estimate holds");
        }
        assertEquals(500, scenario.engine.venue().requests().count());
    }

    private static EngineFixture buy(EngineFixture from, long price) {
        return from.order(1, Side.BUY, price, 10, TimeInForce.GTC);
    }
}
