package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Participant;

/** What new roles and closures do to connections, sessions, keys and tokens. The random flows cover the market's side. */
class CustomerChangesTest {
    private static final int TRADE = KeyRole.TRADE.bit();
    private static final String ID = "participantId";
    private static final String ALICE = "ALICE";
    private static final String GATE = "GATE";
    private static final String CHANGED = "ParticipantChanged";
    private static final String ENDED = "SessionDetached ACCESS_ENDED";
    private static final String REFUSED = "AttachRefused NOT_AUTHORIZED";

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private EngineFixture.Sender admin;
    private long attachId;

    private static String hash(long number) {
        return "%012x%052x".formatted(number, 0);
    }

    private void connect(long connection, String name) {
        log.connect(
                connection,
                new String(
                        new KeyPrincipal(name, hash(connection), name.isEmpty(), connection).encode(),
                        StandardCharsets.US_ASCII));
    }

    private void negotiate(long connection, String name) {
        attachId++;
        log.negotiate(connection, attachId, KeyPrincipal.attachmentToken(connection, attachId), name, "s" + connection);
    }

    private EngineFixture.Sender attach(long connection, String name) {
        negotiate(connection, name);
        log.sessions++;
        EngineFixture.Sender sender =
                new EngineFixture.Sender(connection, log.sessions, KeyPrincipal.attachmentToken(connection, attachId));
        log.as(sender).establish(connection, attachId, sender.token, 1);
        assertTrue(scenario.events().contains("SessionAttached"), name);
        return sender;
    }

    private void withKey(long connection, String name, int roles) {
        log.as(admin).registerKey(name, "c" + connection, hash(connection), roles);
        connect(connection, name);
        scenario.events();
    }

    private void roles(int id, String roles) {
        log.as(admin).command("RolesRequest", ID, id, "roles", roles);
    }

    private void close(int id) {
        log.as(admin).command("ParticipantClosureRequest", ID, id);
    }

    private void expect(String... events) {
        assertEquals(List.of(events), scenario.events());
    }

    private void expectRejected(RejectReason reason) {
        expect("CommandRejected " + reason);
    }

    @BeforeEach
    void open() {
        connect(EngineFixture.CONNECTION, "");
        log.genesis(genesis -> genesis.rulesVersion(4));
        admin = attach(EngineFixture.CONNECTION, "OPS");
        log.participant(2, GATE, Participant.GATEWAY | Participant.ALL_TRADERS);
        withKey(10, GATE, TRADE);
        log.participant(3, ALICE, Participant.TRADER).account(3, 3, "main");
        scenario.events();
    }

    @Test
    void shouldLetAGatewayActForAllCustomersAndNobodyElse() {
        negotiate(10, "OPS");
        expect(REFUSED);
        attach(10, ALICE);
        log.as(admin).participant(900_000, "BOB", Participant.TRADER);
        EngineFixture.Sender bob = attach(10, "BOB");

        roles(3, "trader+operator");
        expect(CHANGED, ENDED);
        negotiate(10, ALICE);
        expect(REFUSED);
        assertTrue(scenario.engine.venue().sessions().get(bob.sessionId).isAttached());

        log.command("UnrepresentRequest", ID, 2, "representedId", 900_000);
        expectRejected(RejectReason.UNSUPPORTED);
        log.command("RepresentRequest", ID, 2, "representedId", 900_000);
        roles(2, "gateway");
        expect(CHANGED, CHANGED);
        log.command("UnrepresentRequest", ID, 2, "representedId", 900_000);
        expect(CHANGED, ENDED);
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldTakeTheRightsOfAFormerOperatorFromItsOpenConnections() {
        roles(3, "operator");
        withKey(11, ALICE, KeyRole.ALL);
        attach(11, "OPS");
        log.command("RolesRequest", ID, 3, "roles", "trader");
        expectRejected(RejectReason.OPERATOR_NEEDED);
        close(1);
        expectRejected(RejectReason.OPERATOR_NEEDED);

        roles(3, "trader");
        expect(CHANGED, ENDED);
        negotiate(11, "OPS");
        expect(REFUSED);
        close(3);
        assertTrue(
                scenario.apply().engine.connections().keys().find(hash(11)).isRevoked(), "it may be a bootstrap key");
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldLetASignUpServiceDefineOnlyCustomers() {
        log.participant(4, "DOOR", Participant.SIGNUP).command("RepresentRequest", ID, 2, "representedId", 4);
        attach(10, "DOOR");
        log.participant(5, "BOB", Participant.TRADER).account(5, 5, "main");
        expect("ParticipantDefined", "AccountDefined");
        log.participant(6, "EVE", Participant.TRADER | Participant.OPERATOR)
                .account(6, 1, "x")
                .command("ParticipantClosureRequest", ID, 5);
        assertEquals(Collections.nCopies(3, "CommandRejected MISSING_ROLE"), scenario.events());
        log.list(ListKind.BALANCES, request -> request.accountId(5));
        expectRejected(RejectReason.NOT_OWNER);
        attach(10, ALICE);
        log.participant(6, "EVE", Participant.TRADER);
        expectRejected(RejectReason.MISSING_ROLE);
    }

    @Test
    void shouldGiveANamesakeNothingOfAClosedParticipant() {
        withKey(11, ALICE, TRADE);
        log.registerToken(ALICE, hash(1), TRADE).asset(9, "USD").deposit(9, 3, 1);
        attach(10, ALICE);
        close(3);
        expectRejected(RejectReason.HAS_FUNDS);
        log.command("WithdrawalRequest", "assetId", 9, "accountId", 3, "amount", 1)
                .command("ClosureCheck", ID, 3);
        expect("TransferBooked");

        close(3);
        expect("AccountClosed", ENDED, "SessionRemoved", "KeyRevoked", "TokenRevoked", "ParticipantClosed");
        assertFalse(scenario.engine.connections().isKnown(11));
        log.participant(3, ALICE, Participant.TRADER);
        expectRejected(RejectReason.ID_RETIRED);
        log.participant(4, ALICE, Participant.TRADER).registerToken(ALICE, hash(1), TRADE);
        expect("ParticipantDefined", "CommandRejected TOKEN_REVOKED");
        assertNull(scenario.engine.connections().keys().find(hash(11)));
        log.tokenCreatedNs = Long.MAX_VALUE;
        log.registerToken(ALICE, hash(2), TRADE);
        expect("TokenRegistered");
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldTakeNewTokensButNoForgottenOneAfterAClockReset() {
        long yearNs = TimeUnit.DAYS.toNanos(365);
        log.timeNs += yearNs;
        long wrongNs = log.timeNs;
        close(3);
        log.timeNs -= yearNs;
        log.command(OperatorCommand.of("ClockResetRequest").set("operatorTime", log.timeNs));
        log.participant(4, ALICE, Participant.TRADER);
        scenario.skip();

        for (long createdNs : List.of(EngineFixture.START_NS, wrongNs, log.timeNs)) {
            log.tokenCreatedNs = createdNs;
            log.registerToken(ALICE, hash(1), TRADE);
        }
        log.timeNs += 2 * yearNs;
        log.tokenCreatedNs = wrongNs;
        log.registerToken(ALICE, hash(2), TRADE);

        String revoked = "CommandRejected TOKEN_REVOKED";
        expect(revoked, revoked, "TokenRegistered", revoked);
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldRotateKeysAndTokensForever() {
        withKey(11, ALICE, KeyRole.ADMIN.bit() | TRADE);
        attach(11, ALICE);
        for (int i = 100; i < 200 + MessageLimits.MAX_OWN_TOKENS; i++) {
            log.tokenCreatedNs = i;
            log.registerKey(ALICE, "bot", hash(i), TRADE)
                    .revokeKey(hash(i))
                    .registerToken(ALICE, hash(i), TRADE)
                    .revokeToken(ALICE, hash(i));
            expect("KeyRegistered", "KeyRevoked", "TokenRegistered", "TokenRevoked");
        }
        assertEquals(
                1 + MessageLimits.MAX_OWN_KEYS,
                scenario.engine.connections().keys().count());
        assertEquals(
                MessageLimits.MAX_OWN_TOKENS,
                scenario.engine.connections().tokens().count());
        log.tokenCreatedNs = 100;
        log.registerToken(ALICE, hash(100), TRADE);
        expectRejected(RejectReason.TOKEN_REVOKED);

        scenario.engine.connections().keys().restoreLastId(Integer.MAX_VALUE - 1);
        scenario.engine.connections().tokens().restoreLastChange(Integer.MAX_VALUE - 3);
        log.tokenCreatedNs = 5_000;
        for (int i = 5_000; i < 5_003; i++) {
            log.registerKey(ALICE, "c" + i, hash(i), TRADE).registerToken(ALICE, hash(i), TRADE);
            expect("KeyRegistered", "TokenRegistered");
        }
        assertEquals(4, scenario.engine.connections().keys().lastId());
        assertEquals(
                MessageLimits.MAX_OWN_TOKENS + 1,
                scenario.engine.connections().tokens().lastChange());
        assertEquals(scenario.stateHash(), scenario.output.restored(1).engine.stateHash());
    }

    @Test
    void shouldNotLetAMarketKeyMoveAMarkPrice() {
        log.asset(9, "USD")
                .cleared(
                        1,
                        "F",
                        ClearingTerms.derivative(
                                ClearingKind.FUTURE, 9, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000))));
        withKey(11, "OPS", KeyRole.MARKET.bit());
        attach(11, "OPS");
        log.command("AmendRequest", "instrumentId", 1, "tickSize", 7)
                .command("DelistRequest", "instrumentId", 1, "price", 100)
                .command("AmendRequest", "instrumentId", 1, "takerFeePpm", 7);
        expect("CommandRejected MISSING_ROLE", "CommandRejected MISSING_ROLE", "InstrumentAmended");
    }
}
