package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.entry.AuctionIndicativeRequestEncoder;
import org.tallystick.codecs.entry.ListRequestEncoder;
import org.tallystick.codecs.entry.OrderChangeRequestEncoder;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.EngineFixture.Sender;
import org.tallystick.engine.session.Participant;

/** Keys in the state: who may change them, what they allow, and what becomes of their connections. */
class KeysTest {
    private static final int BOOTSTRAP = 0;
    private static final int TRADE = KeyRole.TRADE.bit();
    private static final int ADMIN = KeyRole.ADMIN.bit();
    private static final int READ = KeyRole.READ.bit();

    private EngineScenario scenario;
    private EngineFixture log;
    private Sender admin;

    private static String key(int number) {
        return "%064x".formatted(0xabc000 + number);
    }

    private static String principal(long connection, String name, int key) {
        return new String(
                new KeyPrincipal(name, key(key), key == BOOTSTRAP, -connection << 20).encode(),
                StandardCharsets.US_ASCII);
    }

    private static long token(long connection, long attachId) {
        return KeyPrincipal.attachmentToken(-connection << 20, attachId);
    }

    private Sender attach(long connection, String name, int key) {
        log.connect(connection, principal(connection, name, key));
        return attachOn(connection, name);
    }

    private Sender attachOn(long connection, String name) {
        Sender sender = new Sender(connection, ++log.sessions, token(connection, 1));
        log.as(sender).negotiate(connection, 1, sender.token, name, "s" + connection);
        log.establish(connection, 1, sender.token, 1);
        forget();
        return sender;
    }

    private void forget() {
        scenario.events();
        scenario.replies();
    }

    private void expect(String... events) {
        assertEquals(List.of(events), scenario.events());
    }

    private void order(long clOrdId) {
        log.order(2, 1, clOrdId, Side.BUY, 1000, 1, TimeInForce.DAY);
    }

    @BeforeEach
    void openWithTheBootstrapKey() {
        open(2);
    }

    private void open(int rulesVersion) {
        scenario = new EngineScenario(ClockMode.LOG);
        log = scenario.log;
        log.connect(EngineFixture.CONNECTION, principal(EngineFixture.CONNECTION, "", BOOTSTRAP));
        log.genesis(genesis -> genesis.rulesVersion(rulesVersion));
        admin = attachOn(EngineFixture.CONNECTION, "OPS");
        log.participant(2, "FIRM", Participant.TRADER)
                .account(2, 2, "a")
                .participant(3, "GATE", Participant.GATEWAY, 2);
        log.instrument(1, "ABC").phase(1, TradingPhase.CONTINUOUS);
        forget();
    }

    @AfterEach
    void shouldGoOnAlikeFromASnapshotAtAnyPlace() {
        for (int cut = 0; cut <= log.log.size(); cut++) {
            EngineOutput restored = EngineOutput.after(log.log.subList(0, cut)).restored(cut);
            log.log.subList(cut, log.log.size()).forEach(input -> input.apply(restored.engine));
            assertEquals(scenario.stateHash(), restored.engine.stateHash(), "cut at " + cut);
        }
    }

    @Test
    void shouldHaveARoleForEverySequencedRequest() {
        List<WireMessage> requests = WireSchema.orderEntry().messages().stream()
                .filter(message -> message.fields().get(0).typeName().equals("commandHeader"))
                .toList();
        assertTrue(requests.size() > 20);
        requests.forEach(request -> assertNotEquals(0, RequiredRoles.of(request.templateId()), request.name()));
    }

    @ParameterizedTest
    @CsvSource({
        "VIEW, status hash",
        "TRADE, order cancel status",
        "RISK, cancel status",
        "MARKET, phase",
        "MONEY, account",
        "ADMIN, participant key"
    })
    void shouldAllowEachRoleItsRequestsAlone(KeyRole role, String allowed) {
        assertAllows(role, allowed);
    }

    private void assertAllows(KeyRole role, String allowed) {
        log.registerKey("OPS", "c", key(1), role.bit());
        attach(10, "OPS", 1);
        Map<String, Runnable> requests = new TreeMap<>(Map.of(
                "order",
                () -> order(1),
                "cancel",
                () -> log.cancel(2, 1, 1),
                "status",
                () -> log.status(2, 1, 1, 1),
                "hash",
                log::hash,
                "phase",
                () -> log.phase(1, TradingPhase.HALTED),
                "account",
                () -> log.account(9, "b"),
                "participant",
                () -> log.participant(9, "NEW", 1),
                "key",
                () -> log.revokeKey(key(9))));
        requests.forEach((name, request) -> {
            request.run();
            assertEquals(
                    !allowed.contains(name), scenario.events().equals(List.of("CommandRejected MISSING_ROLE")), name);
        });
        assertEquals(
                requests.size() - allowed.split(" ").length,
                scenario.engine.counts().rejects(RejectReason.MISSING_ROLE));
    }

    @Test
    void shouldRefuseTheRoleReadUnderRules2LikeAnyUnknownBit() {
        log.registerKey("FIRM", "c", key(1), READ << 1);
        List<String> refusal = scenario.events();
        assertTrue(refusal.get(0).startsWith("CommandRejected"), refusal::toString);
        log.registerKey("FIRM", "c", key(1), READ);
        assertEquals(refusal, scenario.events());
    }

    @Test
    void shouldLetAReaderAskAndChangeNothing() {
        open(3);
        assertAllows(KeyRole.READ, "status");
        log.listKeys(1);
        expect();
        assertTrue(Stream.of(ListRequestEncoder.TEMPLATE_ID, AuctionIndicativeRequestEncoder.TEMPLATE_ID)
                .allMatch(template -> (RequiredRoles.of(template) & READ) != 0));
    }

    @Test
    void shouldLetTheAdminOfAFirmGrantReadOnlyIfItMayReadItself() {
        open(3);
        log.registerKey("FIRM", "c", key(1), ADMIN).registerKey("FIRM", "c", key(2), TRADE | ADMIN);
        attach(10, "FIRM", 1);
        log.registerKey("FIRM", "d", key(3), READ);
        expect("CommandRejected MISSING_ROLE");
        attach(11, "FIRM", 2);
        log.registerKey("FIRM", "d", key(3), READ);
        expect("KeyRegistered");
    }

    @Test
    void shouldJudgeAChangeByItsKind() {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[OrderChangeRequestEncoder.BLOCK_LENGTH]);
        OrderChangeRequestEncoder change = new OrderChangeRequestEncoder().wrap(bytes, 0);
        for (ChangeKind kind : EnumSet.complementOf(EnumSet.of(ChangeKind.NULL_VAL))) {
            int template = change.kind(kind).sbeTemplateId();
            assertEquals(kind == ChangeKind.STATUS, RequiredRoles.allow(KeyRole.VIEW.bit(), template, bytes, 0));
            assertEquals(kind != ChangeKind.REPLACE, RequiredRoles.allow(KeyRole.RISK.bit(), template, bytes, 0));
        }
    }

    @Test
    void shouldRotateWithTwoLiveKeysAndNeverTakeOneBack() {
        log.registerKey("FIRM", "c", key(1), TRADE)
                .registerKey("FIRM", "c", key(2), TRADE)
                .registerKey("FIRM", "c", key(2), TRADE);
        expect("KeyRegistered", "KeyRegistered");
        log.registerKey("FIRM", "c", key(3), TRADE).registerKey("GATE", "c", key(1), TRADE);
        expect("CommandRejected TOO_MANY_KEYS", "CommandRejected DUPLICATE_ID");
        log.revokeKey(key(1))
                .revokeKey(key(1))
                .registerKey("FIRM", "c", key(1), TRADE)
                .registerKey("FIRM", "c", key(3), TRADE);
        expect("KeyRevoked", "CommandRejected KEY_REVOKED", "KeyRegistered");
        log.registerKey("FIRM", "d", "0".repeat(64), TRADE)
                .registerKey("FIRM", "d", key(4), 0)
                .registerKey("NO", "d", key(4), ADMIN);
        expect("CommandRejected BAD_TEXT", "CommandRejected BAD_VALUE", "CommandRejected UNKNOWN_PARTICIPANT");
    }

    @Test
    void shouldCutTheConnectionOfARevokedKeyAndOneThatWasUnderWay() {
        log.registerKey("FIRM", "c", key(1), TRADE).cancelOnDisconnect = CancelOnDisconnect.DISCONNECT;
        Sender firm = attach(10, "FIRM", 1);
        order(1);
        expect("OrderAccepted");
        log.as(admin).revokeKey(key(1));
        assertTrue(scenario.events()
                .containsAll(List.of("SessionDetached CONNECTION_CLOSED", "OrderCancelled DISCONNECT")));
        log.connect(11, principal(11, "FIRM", 1));
        assertEquals(List.of("ConnectionCut KEY_REVOKED", "ConnectionCut KEY_REVOKED"), scenario.replies());
        log.as(firm).negotiate(11, 2, token(11, 2), "FIRM", "late");
        order(2);
        log.disconnect(10).disconnect(11);
        expect("AttachRefused UNKNOWN_CONNECTION", "MessageRefused UNKNOWN_CONNECTION");
    }

    @Test
    void shouldRefuseWhatLacksTheTokenAndApplyARepetitionOnce() {
        log.registerKey("FIRM", "c", key(1), TRADE);
        Sender firm = attach(10, "FIRM", 1);
        order(1);
        byte[] order = log.messages.get(log.messages.size() - 1);
        log.raw(10, order).raw(admin.connectionId, order);
        expect("OrderAccepted", "MessageRefused NOT_ATTACHED");
        log.negotiate(10, 2, 4711, "FIRM", "s10");
        log.negotiate(10, 2, token(10, 2), "OPS", "other");
        log.as(new Sender(10, firm.sessionId, 4711)).terminate();
        expect("AttachRefused BAD_TOKEN", "AttachRefused NOT_AUTHORIZED", "MessageRefused BAD_TOKEN");
        log.as(firm);
        order(2);
        expect("OrderAccepted");
    }

    @Test
    void shouldLeaveANameNoWayToAParticipantThatHadAKey() {
        log.attach(10, "FIRM", "own");
        log.connect(11, "GATE");
        log.attachOn(11, "FIRM", "through");
        Sender operator = log.attach(12, "OPS", "name");
        forget();
        log.as(admin).registerKey("FIRM", "c", key(1), TRADE).revokeKey(key(1)).connect(13, "FIRM");
        assertEquals(Collections.nCopies(3, "ConnectionCut KEY_REQUIRED"), scenario.replies());
        forget();
        log.connect(14, "GATE");
        log.negotiate(14, 2, 1, "FIRM", "through");
        log.as(operator).registerKey("FIRM", "c", key(2), TRADE).revokeKey(key(BOOTSTRAP));
        expect("AttachRefused KEY_REQUIRED", "CommandRejected KEY_REQUIRED", "CommandRejected KEY_REQUIRED");
    }

    @Test
    void shouldKeepTheAdminOfAFirmWithinItsFirmAndItsRoles() {
        log.registerKey("FIRM", "c", key(1), TRADE | ADMIN).registerKey("GATE", "c", key(2), TRADE);
        Sender firm = attach(10, "FIRM", 1);
        log.listKeys(1);
        assertEquals(List.of("KeyReport", "AdminReport"), scenario.reports(firm.sessionId));
        log.registerKey("OPS", "c", key(3), ADMIN).revokeKey(key(2)).revokeKey(key(BOOTSTRAP));
        assertEquals(Collections.nCopies(3, "CommandRejected NOT_AUTHORIZED"), scenario.events());
        log.registerKey("FIRM", "c", key(3), KeyRole.ALL)
                .registerKey("FIRM", "c", key(3), TRADE)
                .connect(11, principal(11, "OPS", 1));
        expect("CommandRejected MISSING_ROLE", "KeyRegistered");
        assertFalse(scenario.engine.connections().isKnown(11));
    }

    @Test
    void shouldNotLetAViewerTakeASessionFromATraderOrCancelByLeaving() {
        log.registerKey("FIRM", "c", key(1), TRADE).registerKey("FIRM", "d", key(2), KeyRole.VIEW.bit());
        attach(10, "FIRM", 1);
        log.connect(11, principal(11, "FIRM", 2));
        log.negotiate(11, 2, token(11, 2), "FIRM", "s10");
        log.disconnect(10).cancelOnDisconnect = CancelOnDisconnect.BOTH;
        log.negotiate(11, 2, token(11, 2), "FIRM", "s10");
        log.establish(11, 2, token(11, 2), 1);
        expect("AttachRefused MISSING_ROLE", "SessionDetached CONNECTION_CLOSED", "AttachRefused MISSING_ROLE");
    }

    @Test
    void shouldKeepTheLastAdmin() {
        log.revokeKey(key(BOOTSTRAP)).registerKey("FIRM", "c", key(BOOTSTRAP), KeyRole.ALL);
        expect("CommandRejected LAST_ADMIN_KEY", "CommandRejected LAST_ADMIN_KEY");
        log.registerKey("OPS", "c", key(1), ADMIN).revokeKey(key(BOOTSTRAP));
        expect("KeyRegistered", "KeyRevoked", "SessionDetached CONNECTION_CLOSED");
        attach(10, "OPS", 1);
        log.revokeKey(key(1)).connect(11, principal(11, "OPS", BOOTSTRAP));
        expect("CommandRejected LAST_ADMIN_KEY");
        assertEquals(List.of("ConnectionCut KEY_REVOKED"), scenario.replies());
    }

    @Test
    void shouldListInPages() {
        for (int i = 1; i <= 18; i++) {
            log.registerKey("FIRM", "c" + i, key(i), TRADE);
        }
        scenario.reports(1);
        log.listKeys(1);
        assertTrue(scenario.fullReports(1).get(16).contains("entityId=17"));
        log.listKeys(17);
        assertEquals(List.of("KeyReport", "KeyReport", "AdminReport"), scenario.reports(1));
    }

    /** An older release reads every principal that is too long as no name. */
    @Test
    void shouldAgreeWithAnOlderReleaseUnderRules1() {
        assertEquals(hashUnderRules1("x".repeat(25)), hashUnderRules1(principal(7, "OPS", BOOTSTRAP)));
    }

    private static long hashUnderRules1(String principal) {
        EngineScenario old = new EngineScenario(ClockMode.LOG);
        old.log.connect(7, principal);
        old.log.genesis();
        old.log.connect(8, principal);
        old.log.negotiate(7, 1, token(7, 1), "OPS", "a");
        old.log.negotiate(8, 1, token(7, 1), "OPS", "b");
        return old.stateHash();
    }
}
