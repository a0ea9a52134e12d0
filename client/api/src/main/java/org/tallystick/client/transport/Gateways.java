package org.tallystick.client.transport;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.TrustManager;
import org.tallystick.client.Reconnection;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.types.RejectReason;

/** Decides which gateway a client tries next, when, and whether to give up. Pauses only after all have failed. */
@InternalApi
public final class Gateways {
    public final GatewayAddress address;

    private final Reconnection policy;
    private final TrustManager[] trust;
    /** The last of each gateway, since one has served the client. */
    private final Map<String, GatewayFailure> failures = new LinkedHashMap<>();

    private long turn;
    private long failuresInARow;
    private boolean hasBeenServed;
    private boolean isServed;
    private long servedNs;
    private long delayNs;
    private long attemptNs = System.nanoTime();

    public Gateways(GatewayAddress address, Reconnection policy) {
        this.address = address;
        this.policy = policy;
        trust = address.isTls() ? TlsClient.trust(address.trust()) : new TrustManager[0];
        delayNs = policy.minDelay().toNanos();
    }

    /** Returns the {@code host:port} of the gateway that is in use, or is tried next. */
    public String current() {
        return address.hosts().get((int) (turn % count()));
    }

    private int count() {
        return address.hosts().size();
    }

    public boolean isDue(long nowNs) {
        return nowNs - attemptNs >= 0;
    }

    GatewayConnection open(GatewayConnection.Logon logon) throws IOException {
        return new GatewayConnection(address, current(), (int) (turn / count()), logon, trust);
    }

    public GatewayConnection openPublicFeed() throws IOException {
        return open(
                new GatewayConnection.Logon(GatewayService.PUBLIC_FEED, null, "", 0, new byte[0], policy.attempt()));
    }

    /** Notes that the current gateway has provided the requested service. */
    public void onServed(long nowNs) {
        hasBeenServed = true;
        isServed = true;
        servedNs = nowNs;
    }

    /** Switches to the next gateway. Returns the exception that ends the client, or null if the client should retry. */
    public RuntimeException onFailure(IOException cause, long nowNs) {
        GatewayFailure failure = cause instanceof GatewayFailure known
                ? known
                : new GatewayFailure(
                        GatewayFailure.Kind.PASSING, Objects.toString(cause.getMessage(), cause.toString()), cause);
        if (isServed && failure.kind != GatewayFailure.Kind.REJECTED) {
            failures.clear();
        }
        // Connections that end at once count as failed attempts, or the client would never pause.
        if (isServed && nowNs - servedNs > delayNs) {
            failuresInARow = 0;
            delayNs = policy.minDelay().toNanos();
        }
        isServed = false;
        failures.put(current(), failure);
        turn++;
        failuresInARow++;
        if (failuresInARow % count() == 0) {
            long maxDelayNs = policy.maxDelay().toNanos();
            delayNs = isFull() ? maxDelayNs : delayNs;
            attemptNs = nowNs + ThreadLocalRandom.current().nextLong(delayNs / 2, delayNs + 1);
            delayNs = Math.min(maxDelayNs, 2 * delayNs);
        }
        return verdict(failure);
    }

    private RuntimeException verdict(GatewayFailure last) {
        if (last.refusal() != null && isOfEveryGateway(last.refusal().reason())) {
            return last.refusal();
        }
        if (failures.size() < count()) {
            return null;
        }
        boolean isHopeless = failures.values().stream().allMatch(this::isLasting);
        for (GatewayFailure failure : failures.values()) {
            if (failure.refusal() != null && (isHopeless || !hasBeenServed)) {
                return failure.refusal();
            }
        }
        return isHopeless ? new IllegalStateException(obstacle(), last) : null;
    }

    /** Any other rejection may come from one gateway that leads to the wrong cluster. */
    private static boolean isOfEveryGateway(RejectReason reason) {
        return switch (reason) {
            case KEY_REVOKED, KEY_REQUIRED, NOT_AUTHORIZED, MISSING_ROLE, BAD_TEXT, RESERVED_NAME -> true;
            default -> false;
        };
    }

    /** A client that was served has the right settings, so it outlasts a certificate that has expired. */
    private boolean isLasting(GatewayFailure failure) {
        return failure.kind == GatewayFailure.Kind.REJECTED
                || failure.kind == GatewayFailure.Kind.MISCONFIGURED && !hasBeenServed;
    }

    /** Whether the present gateway is the last that has not failed. */
    boolean isLastResort() {
        return failures.containsKey(current()) || failures.size() >= count() - 1;
    }

    /** Null unless all have failed, and one because it leads to an old site. */
    OutdatedSiteException outdated() {
        for (GatewayFailure failure : failures.values()) {
            if (failures.size() == count() && failure.getCause() instanceof OutdatedSiteException refusal) {
                return refusal;
            }
        }
        return null;
    }

    /** Whether all have failed, and one for lack of capacity. */
    boolean isFull() {
        return failures.size() == count()
                && failures.values().stream().anyMatch(failure -> failure.kind == GatewayFailure.Kind.FULL);
    }

    /** Returns a message with each gateway's last failure, or that the current gateway has not answered yet. */
    public String obstacle() {
        StringJoiner all = new StringJoiner("; ").setEmptyValue("gateway " + current() + " has not answered yet");
        failures.forEach((host, failure) -> all.add("gateway " + host + ": " + failure.getMessage()));
        return all.toString();
    }
}
