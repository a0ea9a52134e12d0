package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.session.Participant;

/** An exchange of rules version 1 takes version 2 when an operator asks, and all members have stated that they know it. */
class RulesUpgradeTest {
    private static final long FIRST_MEMBER = 100;

    private final EngineScenario scenario = EngineScenario.open(ClockMode.LOG);
    private final EngineFixture log = scenario.log;

    @Test
    void shouldRefuseUntilEveryMemberKnowsTheRules() {
        assertRefused(EngineFixture.CONNECTION, 2, "MEMBERS_NOT_READY");
        state(0, 2);
        state(1, 2);
        log.connect(200, new NodePrincipal.KnownRules(1, 3, 2).principal());
        assertRefused(EngineFixture.CONNECTION, 2, "MEMBERS_NOT_READY");
        state(2, 1);
        assertRefused(EngineFixture.CONNECTION, 2, "MEMBERS_NOT_READY");
    }

    @Test
    void shouldForgetAStatementWithItsConnection() {
        stateAll();
        log.disconnect(FIRST_MEMBER + 1);
        assertRefused(EngineFixture.CONNECTION, 2, "MEMBERS_NOT_READY");
    }

    @Test
    void shouldRefuseOtherSendersAndOtherVersions() {
        stateAll();
        log.participant(2, "FIRM", Participant.TRADER).connect(8, "FIRM");
        scenario.events();
        assertRefused(8, 2, "NOT_AUTHORIZED");
        assertRefused(FIRST_MEMBER, 2, "NOT_AUTHORIZED");
        assertRefused(9, 2, "UNKNOWN_CONNECTION");
        assertRefused(EngineFixture.CONNECTION, 1, "RULES_IN_FORCE");
        assertRefused(EngineFixture.CONNECTION, -1, "RULES_IN_FORCE");
        assertRefused(EngineFixture.CONNECTION, MessageLimits.MAX_RULES_VERSION + 1, "MEMBERS_NOT_READY");
    }

    @Test
    void shouldApplyTheNewRulesToOldOrdersFromASnapshotAtAnyPlace() {
        log.account(2, "named").order(2, 1, 1, Side.SELL, 1000, 10, TimeInForce.GTC);
        stateAll();
        log.order(2, 1, 2, Side.BUY, 1000, 1, TimeInForce.GTC);
        assertTrue(scenario.reports(1).contains("ExecutionReport TRADE"));
        log.upgrade(EngineFixture.CONNECTION, 2);
        log.order(2, 1, 3, Side.BUY, 1000, 1, TimeInForce.GTC);
        assertEquals(List.of("ExecutionReport NEW", "ExecutionReport CANCELED SELF_TRADE"), scenario.reports(1));
        log.upgrade(EngineFixture.CONNECTION, 2);
        log.hash().block();
        long stateHash = scenario.stateHash();

        for (int cut = 0; cut <= log.log.size(); cut++) {
            EngineOutput before = EngineOutput.after(log.log.subList(0, cut));
            EngineOutput after = before.restored(cut);
            log.log.subList(cut, log.log.size()).forEach(input -> input.apply(after.engine));
            after.frames.addAll(0, before.frames);
            assertArrayEquals(scenario.output.frameBytes(), after.frameBytes(), "cut at " + cut);
            assertEquals(stateHash, after.engine.stateHash(), "cut at " + cut);
        }
    }

    /** The event is the one that an older release makes of the same bytes. */
    private void assertRefused(long connectionId, int version, String reason) {
        log.upgrade(connectionId, version);
        assertEquals(List.of("MessageRefused UNKNOWN_TEMPLATE"), scenario.events());
        assertEquals(List.of("MessageReject " + reason), scenario.replies());
        assertEquals(1, scenario.engine.venue().genesis().rulesVersion());
    }

    private void stateAll() {
        for (int member = 0; member < 3; member++) {
            state(member, 2);
        }
    }

    private void state(int member, int version) {
        log.connect(FIRST_MEMBER + member, new NodePrincipal.KnownRules(member, 3, version).principal());
    }
}
