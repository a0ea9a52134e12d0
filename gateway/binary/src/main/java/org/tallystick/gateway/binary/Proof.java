package org.tallystick.gateway.binary;

import java.nio.ByteOrder;
import java.security.cert.Certificate;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.LoginLimits;

/** A logon's challenge and response. Only a response with the right signature and certificate gets past the gateway. */
final class Proof {
    /** The part of the logon's time that a client has for its response, while it occupies the exchange. */
    private static final int RESPONSE_PART = 5;

    final SiteCheck site;

    private final Connection connection;
    private final LoginLimits limits;
    private final Object claim;
    private Handshake.Challenge challenge;
    private long challengedNs;
    private byte[] response;
    private CompletableFuture<Boolean> check;

    /** Signature checks of one address take turns by {@code claim}. */
    Proof(Connection connection, LoginLimits limits, Object claim, Takeovers seen) {
        site = new SiteCheck(seen);
        this.connection = connection;
        this.limits = limits;
        this.claim = claim;
    }

    /** Passes on a challenge, or turns a rejection into a Goodbye. */
    void onChallenge(byte[] bytes) {
        Handshake.Challenge told = Handshake.Challenge.decode(bytes);
        if (told == null || told.refusal() == RejectReason.NONE && challenge != null) {
            connection.goodbye(GoodbyeReason.UNAVAILABLE, "the exchange sent an unexpected challenge");
        } else if (told.namesSite() && !site.admits(StatedSite.ofNonce(told.clusterId(), told.nonce()))) {
            leaveOldSite();
        } else if (told.refusal() == RejectReason.NONE) {
            challenge = told;
            challengedNs = System.nanoTime();
            connection.out.challenge(bytes);
        } else {
            connection.goodbye(goodbyeFor(told));
        }
    }

    void leaveOldSite() {
        connection.goodbye(GoodbyeReason.UNAVAILABLE, site.obstacle());
    }

    private static Goodbye goodbyeFor(Handshake.Challenge told) {
        RejectReason reason = told.refusal();
        return switch (reason) {
            // The signature was checked here, so somebody else got in the way.
            case TOO_MANY_ATTEMPTS, BAD_SIGNATURE ->
                new Goodbye(GoodbyeReason.UNAVAILABLE, "the exchange rejected this attempt: " + reason);
            case WRONG_SHARD -> Goodbye.rejected(reason, "this cluster is shard " + told.name());
            default ->
                Goodbye.rejected(reason, "the exchange rejected the key: " + AccessRefusedException.advice(reason));
        };
    }

    boolean onResponse(byte[] bytes) {
        if (challenge == null || response != null) {
            return false;
        }
        response = bytes;
        Certificate shown = connection.certificate();
        if (shown == null
                || GatewayFrames.token(shown, challenge.encode())
                        == new UnsafeBuffer(bytes).getLong(0, ByteOrder.LITTLE_ENDIAN)) {
            VerifyingKey key = connection.hello().key();
            check = limits.verifyInTurn(
                    connection.origin, claim, () -> challenge.verify(key, bytes).isPresent());
        } else {
            connection.goodbye(
                    GoodbyeReason.WRONG_CERTIFICATE,
                    "the token is not for this gateway's certificate: does something intercept TLS?");
        }
        return true;
    }

    boolean isChallenged() {
        return challenge != null;
    }

    /** The participant that the exchange named. */
    String name() {
        return challenge.name();
    }

    /** The response once it is verified, else null. A late or wrong one ends the connection. */
    byte[] verified() {
        boolean isChecked = check != null && check.isDone();
        if (isChecked && !check.join()) {
            connection.goodbye(Goodbye.rejected(
                    RejectReason.BAD_SIGNATURE, "the signature does not match key, challenge and token"));
        } else if (challenge != null
                && response == null
                && System.nanoTime() - challengedNs > connection.timeoutNs / RESPONSE_PART) {
            connection.goodbye(GoodbyeReason.LOGON_TIMEOUT, "the Response did not come in time");
        }
        return isChecked && !connection.isLeaving() ? response : null;
    }

    void close() {
        if (check != null) {
            check.cancel(false);
        }
    }
}
