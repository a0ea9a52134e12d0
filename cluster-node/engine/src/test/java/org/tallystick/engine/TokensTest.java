package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.engine.EngineFixture.Sender;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Tokens;

/** API tokens in the state: who may change and list them, and their capacity limits. */
class TokensTest {
    private static final int VIEW = KeyRole.VIEW.bit();
    private static final int TRADE = KeyRole.TRADE.bit();
    private static final int ADMIN = KeyRole.ADMIN.bit();
    private static final String FIRM = "FIRM";
    private static final String OTHER = "OTHER";
    private static final String GATE = "GATE";
    private static final String REGISTERED = "TokenRegistered";
    private static final String REVOKED = "TokenRevoked";

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private Sender admin;

    private static String hash(int number) {
        return "%012x%052x".formatted(number, 0);
    }

    private static String no(String reason) {
        return "CommandRejected " + reason;
    }

    private void connect(long connection, String name) {
        KeyPrincipal proof = new KeyPrincipal(name, hash((int) connection), name.isEmpty(), -connection << 20);
        log.connect(connection, new String(proof.encode(), StandardCharsets.US_ASCII));
    }

    private Sender attach(long connection, long attachId, String name) {
        Sender sender =
                new Sender(connection, ++log.sessions, KeyPrincipal.attachmentToken(-connection << 20, attachId));
        log.as(sender).negotiate(connection, attachId, sender.token, name, "s" + connection);
        log.establish(connection, attachId, sender.token, 1);
        scenario.events();
        return sender;
    }

    private Sender withKey(long connection, String name, int roles) {
        log.as(admin).registerKey(name, "c" + connection, hash((int) connection), roles);
        connect(connection, name);
        return attach(connection, 1, name);
    }

    private void expect(String... events) {
        assertEquals(List.of(events), scenario.events());
    }

    @BeforeEach
    void open() {
        connect(EngineFixture.CONNECTION, "");
        log.genesis(genesis -> genesis.rulesVersion(3));
        admin = attach(EngineFixture.CONNECTION, 1, "OPS");
        log.participant(2, FIRM, Participant.TRADER)
                .participant(3, OTHER, Participant.TRADER)
                .participant(4, GATE, Participant.GATEWAY, 2);
        scenario.events();
    }

    @Test
    void shouldRepeatHarmlesslyAndNeverTakeARevokedTokenAgain() {
        log.registerToken(FIRM, hash(1), TRADE).registerToken(FIRM, hash(1), TRADE);
        expect(REGISTERED);
        log.registerToken(OTHER, hash(1), TRADE)
                .registerToken(FIRM, hash(1), VIEW)
                .revokeToken(FIRM, hash(1).substring(0, 63) + "f");
        assertEquals(Collections.nCopies(3, no("DUPLICATE_ID")), scenario.events());
        log.revokeToken(FIRM, hash(1)).revokeToken(FIRM, hash(1)).revokeToken(FIRM, hash(2));
        expect(REVOKED, REVOKED);
        log.registerToken(FIRM, hash(1), TRADE).registerToken(OTHER, hash(2), TRADE);
        expect(no("TOKEN_REVOKED"), no("TOKEN_REVOKED"));
        log.registerToken("NOBODY", hash(3), TRADE)
                .registerToken(FIRM, hash(3), 0)
                .registerToken(FIRM, "+" + hash(3).substring(1), TRADE)
                .revokeToken(FIRM, "abc");
        expect(no("UNKNOWN_PARTICIPANT"), no("BAD_VALUE"), no("BAD_TEXT"), no("BAD_TEXT"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepAGatewayToItsParticipantsAndItsRoles() {
        log.registerToken(OTHER, hash(1), TRADE).registerToken(FIRM, hash(2), KeyRole.MONEY.bit());
        withKey(10, GATE, TRADE);
        log.registerToken(FIRM, hash(3), TRADE | VIEW).revokeToken(FIRM, hash(3));
        expect(REGISTERED, REVOKED);
        log.registerToken(OTHER, hash(4), TRADE)
                .registerToken("OPS", hash(4), TRADE)
                .registerToken("NOBODY", hash(4), TRADE)
                .revokeToken(FIRM, hash(1));
        assertEquals(Collections.nCopies(4, no("NOT_AUTHORIZED")), scenario.events());
        log.registerToken(FIRM, hash(4), ADMIN).revokeToken(FIRM, hash(2)).registerToken(GATE, hash(4), TRADE);
        assertEquals(Collections.nCopies(3, no("MISSING_ROLE")), scenario.events());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldAskAFirmForItsAdminKey() {
        log.connect(9, OTHER);
        Sender name = new Sender(9, ++log.sessions, 5);
        log.as(name).negotiate(9, 1, 5, OTHER, "s");
        log.establish(9, 1, 5, 1);
        scenario.events();
        log.registerToken(OTHER, hash(1), TRADE);
        expect(no("KEY_REQUIRED"));
        withKey(10, FIRM, TRADE);
        log.registerToken(FIRM, hash(1), TRADE);
        expect(no("MISSING_ROLE"));
        withKey(11, FIRM, TRADE | ADMIN);
        log.registerToken(FIRM, hash(1), TRADE)
                .registerToken(FIRM, hash(2), KeyRole.RISK.bit())
                .registerToken(OTHER, hash(2), TRADE);
        expect(REGISTERED, no("MISSING_ROLE"), no("NOT_AUTHORIZED"));
    }

    @Test
    void shouldListWhatHasChangedOfThoseWhoAreSeen() {
        for (int i = 1; i <= 17; i++) {
            log.registerToken(FIRM, hash(i), TRADE);
        }
        log.registerToken(OTHER, hash(18), TRADE);
        Sender gateway = withKey(10, GATE, TRADE);
        log.listTokens(1);
        assertTrue(scenario.fullReports(gateway.sessionId).get(16).contains("entityId=17"));
        log.as(admin).revokeToken(FIRM, hash(1)).revokeToken(FIRM, hash(17));
        log.as(gateway).listTokens(17);
        List<String> page = scenario.fullReports(gateway.sessionId);
        assertEquals(3, page.size(), page::toString);
        assertTrue(
                page.get(0).contains(hash(1))
                        && page.get(1).contains("revoked=1")
                        && page.get(2).contains("entityId=21"),
                page::toString);
    }

    @Test
    void shouldBoundTheLiveTokensAndAllThatAGatewayEverGave() {
        withKey(10, GATE, TRADE);
        for (int i = 0; i < MessageLimits.MAX_LIVE_TOKENS; i++) {
            log.registerToken(FIRM, hash(i), TRADE);
        }
        scenario.events();
        log.registerToken(FIRM, hash(5000), TRADE).revokeToken(FIRM, hash(0)).registerToken(FIRM, hash(5000), TRADE);
        expect(no("TOO_MANY_TOKENS"), REVOKED, REGISTERED);
        for (int i = 1; i < MessageLimits.MAX_OWN_TOKENS - 1; i++) {
            log.revokeToken(FIRM, hash(i));
        }
        scenario.events();
        log.registerToken(FIRM, hash(5001), TRADE).revokeToken(FIRM, hash(5000));
        log.as(admin).registerToken(FIRM, hash(5001), TRADE);
        expect(no("BOUND_REACHED"), REVOKED, REGISTERED);
    }

    @Test
    void shouldStillRevokeWhenTheExchangeHasHadTheMost() {
        log.registerToken(FIRM, hash(0), TRADE);
        Tokens tokens = scenario.engine.connections().tokens();
        Participant other = scenario.engine.venue().participants().get(3);
        for (int i = 1; i < MessageLimits.MAX_TOKENS; i++) {
            tokens.put(i + 1, new Tokens.Token(hash(i), other, 0, "", 0, true));
        }
        log.registerToken(FIRM, hash(70_000), TRADE).revokeToken(FIRM, hash(0));
        expect(REGISTERED, no("BOUND_REACHED"), REVOKED);
    }

    @Test
    void shouldLetAGatewaysTradeKeyRemoveOnlyIdleSessionsOfTheSessionsOwnParticipant() {
        withKey(10, GATE, TRADE);
        int left = attach(10, 2, FIRM).sessionId;
        log.disconnect(10);
        withKey(11, FIRM, TRADE);
        log.removeSession(2, left);
        expect(no("MISSING_ROLE"));
        withKey(12, GATE, TRADE);
        log.removeSession(2, left);
        expect(no("MISSING_ROLE"));
        attach(12, 2, FIRM);
        log.removeSession(2, left);
        expect("SessionRemoved");
    }
}
