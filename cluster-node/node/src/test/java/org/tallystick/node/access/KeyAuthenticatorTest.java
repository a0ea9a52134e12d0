package org.tallystick.node.access;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.codecs.PurgeSegmentsRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.TruncateRecordingRequestDecoder;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.security.SessionProxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.internal.ClientTerms;
import org.tallystick.codecs.keys.Handshake.Challenge;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.node.throttle.MessageRates;

/** Challenge and response, with sessions that are played and a clock that is set. */
class KeyAuthenticatorTest {
    private static final SigningKey BOOTSTRAP = SigningKey.generate();
    private static final SigningKey NODES = SigningKey.generate();
    private static final SigningKey FIRM = SigningKey.generate();

    private final Gate gate = new Gate(
            new AccessConfig(true, List.of(BOOTSTRAP.publicKey()), NODES, MessageRates.DEFAULT), null, line -> {});
    private KeyAuthenticator authenticator = new IngressAuthenticator(gate);
    private long nowMs = 1_000;
    private long sessions;

    private final class Client implements SessionProxy {
        private final long id = ++sessions;
        private Challenge challenge;
        private byte[] principal;
        private boolean isRejected;

        Client(String name, SigningKey key) {
            authenticator.onConnectRequest(id, NodeCredentials.of(name, key).encodedCredentials(), nowMs);
            authenticator.onConnectedSession(this, nowMs);
        }

        Client sign(SigningKey key) {
            return respond(challenge.respond(key, 77));
        }

        Client respond(byte[] response) {
            authenticator.onChallengeResponse(id, response, nowMs);
            for (int i = 0; i < 10_000 && principal == null && !isRejected; i++) {
                authenticator.onChallengedSession(this, ++nowMs);
            }
            return this;
        }

        void assertRefused(RejectReason reason) {
            respond(new byte[0]);
            assertEquals(reason, challenge.refusal());
            assertTrue(isRejected && principal == null && gate.refusals(reason) > 0);
        }

        @Override
        public long sessionId() {
            return id;
        }

        @Override
        public boolean challenge(byte[] bytes) {
            challenge = Challenge.decode(bytes);
            return true;
        }

        @Override
        public boolean authenticate(byte[] bytes) {
            principal = bytes;
            return true;
        }

        @Override
        public void reject() {
            isRejected = true;
        }
    }

    private void register(KeyRole role, boolean isRevoked) {
        Participant firm = new Participant(2, "FIRM", Participant.TRADER, new int[0]);
        gate.onKey(new RegisteredKey(1, firm, "c", FIRM.publicKey().hex(), role.bit(), isRevoked));
    }

    @Test
    void shouldAdmitAKeyOnlyWhileItIsLiveAndAsItsParticipant() {
        new Client("FIRM", FIRM).assertRefused(RejectReason.UNKNOWN_KEY);
        register(KeyRole.TRADE, false);
        new Client("OTHER", FIRM).assertRefused(RejectReason.NOT_AUTHORIZED);
        byte[] principal = new Client("", FIRM).sign(FIRM).principal;
        assertArrayEquals(new KeyPrincipal("FIRM", FIRM.publicKey().hex(), false, 77).encode(), principal);
        assertTrue(gate.mayStay(principal));
        Client underWay = new Client("FIRM", FIRM);
        register(KeyRole.TRADE, true);
        underWay.sign(FIRM).assertRefused(RejectReason.KEY_REVOKED);
        assertFalse(gate.mayStay(principal));
    }

    @Test
    void shouldRefuseAResponseThatIsWrongRepeatedOrAltered() {
        Client first = new Client("A", BOOTSTRAP);
        byte[] response = first.challenge.respond(BOOTSTRAP, 77);
        assertNotNull(first.respond(response).principal);
        new Client("A", BOOTSTRAP).respond(response).assertRefused(RejectReason.BAD_SIGNATURE);
        new Client("A", BOOTSTRAP).sign(FIRM).assertRefused(RejectReason.BAD_SIGNATURE);
        Client other = new Client("A", BOOTSTRAP);
        response = other.challenge.respond(BOOTSTRAP, 77);
        response[0]++;
        other.respond(response).assertRefused(RejectReason.BAD_SIGNATURE);
        assertEquals(3, gate.refusals(RejectReason.BAD_SIGNATURE));
    }

    @Test
    void shouldPaceFailuresWithoutLockingTheKey() {
        register(KeyRole.TRADE, false);
        List<Client> wrong =
                Stream.generate(() -> new Client("FIRM", FIRM)).limit(100).toList();
        wrong.forEach(client -> authenticator.onChallengeResponse(client.id, new byte[3], nowMs));
        for (int i = 0; i <= KeyAuthenticator.PATIENCE_MS; i++, nowMs++) {
            wrong.forEach(client -> authenticator.onChallengedSession(client, nowMs));
        }
        assertEquals(11, gate.refusals(RejectReason.BAD_SIGNATURE));
        assertEquals(89, gate.refusals(RejectReason.TOO_MANY_ATTEMPTS));
        long endedMs = nowMs;
        assertNotNull(new Client("A", BOOTSTRAP).sign(BOOTSTRAP).principal);
        assertTrue(nowMs - endedMs <= KeyAuthenticator.PAUSE_MS);
        assertNotNull(new Client("FIRM", FIRM).sign(FIRM).principal);
        assertTrue(nowMs - endedMs <= KeyAuthenticator.PENALTY_MS);
    }

    @Test
    void shouldRejectAProbeForTheLeaderWithoutCountingIt() {
        assertTrue(new Client(ClientTerms.LEADER_PROBE, null).isRejected);
        assertEquals(0, gate.refusals(RejectReason.KEY_REQUIRED));
        assertTrue(new Client("", null).isRejected);
        authenticator = new ArchiveAuthenticator(gate);
        assertTrue(new Client(ClientTerms.LEADER_PROBE, null).isRejected);
        assertEquals(2, gate.refusals(RejectReason.KEY_REQUIRED));
    }

    @Test
    void shouldKeepTheNamesOfNodesForTheirKey() {
        String node = NodePrincipal.of(1);
        assertTrue(new Client(node, null).isRejected);
        new Client(node, BOOTSTRAP).assertRefused(RejectReason.RESERVED_NAME);
        new Client("FIRM", NODES).assertRefused(RejectReason.UNKNOWN_KEY);
        new Client("x".repeat(500), BOOTSTRAP).assertRefused(RejectReason.BAD_TEXT);
        assertTrue(maySnapshot(new Client(node, NODES).sign(NODES)));
        assertFalse(maySnapshot(new Client("A", BOOTSTRAP).sign(BOOTSTRAP)));
    }

    @Test
    void shouldCallNoReadersKeyUnknownBeforeTheNodeHasJoined() {
        authenticator = new ArchiveAuthenticator(gate);
        Client early = new Client("", FIRM);
        assertTrue(early.isRejected && early.challenge == null);
        assertNotNull(new Client("", BOOTSTRAP).sign(BOOTSTRAP).principal);
        gate.onJoined();
        new Client("", FIRM).assertRefused(RejectReason.UNKNOWN_KEY);
    }

    private boolean maySnapshot(Client client) {
        return new IngressAuthenticator(gate)
                .isAuthorised(AdminRequestDecoder.SCHEMA_ID, AdminRequestDecoder.TEMPLATE_ID, null, client.principal);
    }

    @Test
    void shouldPassOnOnlyTheNameUnderRules1() {
        gate.onRules(new Genesis(9, 0, 1, ClockMode.LOG, "OPS", 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1));
        Client client = new Client("", BOOTSTRAP).sign(BOOTSTRAP);
        assertEquals(9, client.challenge.clusterId());
        assertEquals("OPS", new String(client.principal, StandardCharsets.US_ASCII));
        assertTrue(gate.mayStay(client.principal));
        gate.onRules(new Genesis(9, 0, 2, ClockMode.LOG, "OPS", 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1));
        assertFalse(gate.mayStay(client.principal));
    }

    @Test
    void shouldLetAViewerReadTheArchiveAndNotChangeIt() {
        ArchiveAuthenticator archive = new ArchiveAuthenticator(gate);
        authenticator = archive;
        assertTrue(new Client("", null).isRejected);
        register(KeyRole.TRADE, false);
        new Client("", FIRM).assertRefused(RejectReason.MISSING_ROLE);
        register(KeyRole.VIEW, false);
        byte[] viewer = new Client("", FIRM).sign(FIRM).principal;
        assertTrue(archive.isAuthorised(0, ReplayRequestDecoder.TEMPLATE_ID, null, viewer));
        assertFalse(archive.isAuthorised(0, TruncateRecordingRequestDecoder.TEMPLATE_ID, null, viewer));
        assertFalse(archive.isAuthorised(0, PurgeSegmentsRequestDecoder.TEMPLATE_ID, null, viewer));
        register(KeyRole.VIEW, true);
        assertFalse(archive.isAuthorised(0, ReplayRequestDecoder.TEMPLATE_ID, null, viewer));
    }
}
