package org.tallystick.node.access;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.internal.ClientTerms;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.keys.Handshake.Challenge;
import org.tallystick.codecs.keys.Handshake.ForShard;
import org.tallystick.codecs.keys.Handshake.Hello;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.Genesis;
import org.tallystick.node.NodeConfig;

/**
 * Challenge and response, for order entry and for the archive. Signatures are checked at a bounded pace, since the thread
 * has a market to run. Wrong ones slow their key down but never lock it: anybody can send them.
 */
abstract class KeyAuthenticator implements Authenticator {
    /** Between two checks of any keys. */
    static final long PAUSE_MS = 4;

    /** Between two checks of a key, after a wrong signature. */
    static final long PENALTY_MS = 200;

    /** How long a response may wait for its check. */
    static final long PATIENCE_MS = 2_000;

    /** Aeron does not say when it gives an attempt up; beyond this bound the oldest is forgotten. */
    private static final int MAX_ATTEMPTS = 2 * NodeConfig.MAX_CONNECTIONS;

    private static final int MAX_CREDENTIALS_LENGTH = 128;

    final Gate gate;
    private final boolean isArchive;
    private final SecureRandom random = new SecureRandom();
    private final Map<Long, Attempt> attempts = new LinkedHashMap<>();

    /** Only keys that the gate admits get here. */
    private final Map<String, Long> failedMs = new HashMap<>();

    private long checkedMs = -PAUSE_MS;
    private BiPredicate<SessionProxy, byte[]> hasRoom = (session, principal) -> true;
    private Predicate<SessionProxy> rejectsAsTooOld = session -> false;

    private static final class Attempt {
        private byte[] credentials;
        private String publicKey;
        private Challenge challenge;
        private byte[] response;
        private long respondedMs;
        private byte[] principal;
    }

    KeyAuthenticator(Gate gate, boolean isArchive) {
        this.gate = gate;
        this.isArchive = isArchive;
    }

    /** Sets the last check, of a session and its proved principal. It is repeated until it passes, or rejects the session. */
    final void admitBy(BiPredicate<SessionProxy, byte[]> check) {
        hasRoom = check;
    }

    /** Sets the first check of a client's session, which returns true if it has rejected the session. Nodes skip it. */
    final void rejectOldClientsBy(Predicate<SessionProxy> check) {
        rejectsAsTooOld = check;
    }

    /** The principal of credentials that need no proof here, or null. */
    abstract byte[] unproven(byte[] credentials);

    /** Why the holder of a key may not enter under a name, or {@code NONE}. */
    abstract RejectReason admit(String name, String publicKey);

    /** The principal of one who has proved the key. */
    abstract byte[] proven(String name, String publicKey, long token);

    static boolean isName(String text) {
        return text.length() <= MessageLimits.MAX_NAME_LENGTH && text.chars().allMatch(c -> c >= ' ' && c <= '~');
    }

    private static byte[] bounded(byte[] bytes) {
        return bytes == null ? new byte[0] : Arrays.copyOf(bytes, Math.min(bytes.length, MAX_CREDENTIALS_LENGTH));
    }

    @Override
    public final void onConnectRequest(long sessionId, byte[] credentials, long nowMs) {
        if (attempts.size() >= MAX_ATTEMPTS) {
            attempts.remove(attempts.keySet().iterator().next());
        }
        Attempt attempt = new Attempt();
        attempt.credentials = bounded(credentials);
        attempts.put(sessionId, attempt);
    }

    @Override
    public final void onConnectedSession(SessionProxy session, long nowMs) {
        Attempt attempt = attempts.get(session.sessionId());
        if (attempt == null) {
            session.reject();
            return;
        }
        ForShard expected = ForShard.decode(attempt.credentials);
        if (expected != null) {
            Genesis genesis = gate.genesis();
            if (genesis.clusterId() != 0 && genesis.shard() != expected.shard()) {
                String who = "a client of shard " + expected.shard();
                refuse(session, who, RejectReason.WRONG_SHARD, Integer.toString(genesis.shard()), nowMs);
                return;
            }
        }
        byte[] credentials = expected == null ? attempt.credentials : expected.credentials();
        attempt.principal = unproven(credentials);
        Hello hello = Hello.decode(credentials);
        String name = hello == null ? new String(credentials, StandardCharsets.ISO_8859_1) : hello.name();
        if (!NodePrincipal.isReserved(name) && rejectsAsTooOld.test(session)) {
            attempts.remove(session.sessionId());
            String who = hello == null ? "a client" : "the client of the key " + hello.publicKey();
            gate.onRefused(who + ", which must be updated", RejectReason.UNSUPPORTED_VERSION, nowMs);
        } else if (attempt.principal != null) {
            accept(session, attempt);
        } else if (hello == null) {
            String who = isName(name) && !name.isEmpty() ? "the name '" + name + "'" : "a client without a name";
            if (isArchive || !ClientTerms.LEADER_PROBE.equals(name)) {
                gate.onRefused(who, isName(name) ? RejectReason.KEY_REQUIRED : RejectReason.BAD_TEXT, nowMs);
            }
            attempts.remove(session.sessionId());
            session.reject();
        } else {
            challenge(session, attempt, hello, nowMs);
        }
    }

    private void challenge(SessionProxy session, Attempt attempt, Hello hello, long nowMs) {
        attempt.publicKey = hello.publicKey();
        String name = hello.name().isEmpty() ? gate.ownerOf(hello.publicKey()) : hello.name();
        RejectReason reason = isName(name) ? admit(name, hello.publicKey()) : RejectReason.BAD_TEXT;
        if (isArchive && reason == RejectReason.UNKNOWN_KEY && !gate.hasJoined()) {
            // A reader gives up when it is told a reason. Without one, it tries again.
            attempts.remove(session.sessionId());
            session.reject();
            return;
        }
        if (reason != RejectReason.NONE) {
            refuse(session, attempt, reason, nowMs);
            return;
        }
        byte[] nonce = new byte[Handshake.NONCE_LENGTH];
        random.nextBytes(nonce);
        attempt.challenge = new Challenge(
                reason,
                isArchive,
                gate.genesis().clusterId(),
                gate.fence().stated().stamp(nonce),
                name);
        session.challenge(attempt.challenge.encode());
    }

    @Override
    public final void onChallengeResponse(long sessionId, byte[] response, long nowMs) {
        Attempt attempt = attempts.get(sessionId);
        if (attempt != null && attempt.challenge != null && attempt.response == null) {
            attempt.response = bounded(response);
            attempt.respondedMs = nowMs;
        }
    }

    @Override
    public final void onChallengedSession(SessionProxy session, long nowMs) {
        Attempt attempt = attempts.get(session.sessionId());
        if (attempt == null) {
            session.reject();
        } else if (attempt.principal != null) {
            accept(session, attempt);
        } else if (attempt.response != null) {
            if (isTurnOf(attempt.publicKey, nowMs)) {
                verify(session, attempt, nowMs);
            } else if (nowMs - attempt.respondedMs >= PATIENCE_MS) {
                refuse(session, attempt, RejectReason.TOO_MANY_ATTEMPTS, nowMs);
            }
        }
    }

    /** A clock that is set back must not stop all checks. */
    private boolean isTurnOf(String publicKey, long nowMs) {
        Long failed = failedMs.get(publicKey);
        return Math.abs(nowMs - checkedMs) >= PAUSE_MS && (failed == null || Math.abs(nowMs - failed) >= PENALTY_MS);
    }

    private void verify(SessionProxy session, Attempt attempt, long nowMs) {
        checkedMs = nowMs;
        OptionalLong token = attempt.challenge.verify(new VerifyingKey(attempt.publicKey), attempt.response);
        if (token.isEmpty()) {
            failedMs.put(attempt.publicKey, nowMs);
        }
        RejectReason reason =
                token.isEmpty() ? RejectReason.BAD_SIGNATURE : admit(attempt.challenge.name(), attempt.publicKey);
        if (reason == RejectReason.NONE) {
            attempt.principal = proven(attempt.challenge.name(), attempt.publicKey, token.getAsLong());
            accept(session, attempt);
        } else {
            refuse(session, attempt, reason, nowMs);
        }
    }

    private void accept(SessionProxy session, Attempt attempt) {
        if (hasRoom.test(session, attempt.principal) && session.authenticate(attempt.principal)) {
            attempts.remove(session.sessionId());
        }
    }

    private void refuse(SessionProxy session, Attempt attempt, RejectReason reason, long nowMs) {
        refuse(session, "the key " + attempt.publicKey, reason, "", nowMs);
    }

    /** Sends the reason; the next round finds no attempt, and rejects. */
    private void refuse(SessionProxy session, String who, RejectReason reason, String detail, long nowMs) {
        // An old site lacks the keys that were registered after the takeover, and its rejection must not end their
        // clients.
        StatedSite site =
                reason == RejectReason.UNKNOWN_KEY && !isArchive ? gate.fence().stated() : StatedSite.ofWord(0, 0);
        byte[] nonce = site.stamp(new byte[Handshake.NONCE_LENGTH]);
        if (session.challenge(new Challenge(reason, isArchive, site.clusterId(), nonce, detail).encode())) {
            attempts.remove(session.sessionId());
            gate.onRefused(who, reason, nowMs);
        }
    }
}
