package org.tallystick.gateway.common;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;
import org.tallystick.base.Daemons;
import org.tallystick.metrics.Metrics;

/**
 * Limits what failed logins can cost a server. Failures cause delays, but never a ban: a ban would let one client lock
 * out others who share its address, or whose public key it knows. Thread-safe.
 */
public final class LoginLimits {
    /** Delay of the rejections to an address that keeps failing. */
    public static final long PENALTY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Verifying a signature takes about a millisecond, so the queue gets a quarter of a core. */
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private final Buckets failures;
    private final Buckets badSignatures;
    private final LongAdder failureCount = new LongAdder();
    private final Turns<Check> queue = new Turns<>();
    private final int maxQueued;
    private boolean isChecking;

    private record Check(BooleanSupplier signature, CompletableFuture<Boolean> result) {}

    /** Beyond {@code maxQueued} signatures, the oldest of the largest group fails unchecked. */
    public LoginLimits(Clock clock, int maxQueued) {
        this.maxQueued = maxQueued;
        failures = new Buckets(1, 10, clock);
        badSignatures = new Buckets(20, 200, clock);
    }

    /** {@return the name under which a client is counted} One host may own a whole IPv6 /64. */
    public static String origin(SocketAddress client) {
        if (!(client instanceof InetSocketAddress socket) || socket.isUnresolved()) {
            return "unknown";
        }
        return socket.getAddress().getHostAddress().replaceFirst("^((?:\\w+:){4}).*", "$1:/64");
    }

    /** Counts a wrong credential. Returns whether its rejection must wait for {@link #PENALTY_NS}. */
    public boolean onFailure(String origin) {
        failureCount.increment();
        boolean isPenalized = !failures.take(origin);
        if (isPenalized) {
            LoggerFactory.getLogger(LoginLimits.class).warn("too many failed logins from {}", origin);
        }
        return isPenalized;
    }

    /** Verifies on the caller's thread, unless this origin has sent many wrong signatures for this key. */
    public CompletableFuture<Boolean> verify(String origin, String key, BooleanSupplier signature) {
        String attempt = origin + ' ' + key;
        if (badSignatures.left(attempt) < 1) {
            return verifyInTurn(origin, key, signature);
        }
        boolean isValid = signature.getAsBoolean();
        if (!isValid) {
            badSignatures.take(attempt);
        }
        return CompletableFuture.completedFuture(isValid);
    }

    /**
     * Verifies on a background thread. Origins take turns, as do the identities that one origin claims. Cancel the result
     * when the client disconnects.
     */
    public CompletableFuture<Boolean> verifyInTurn(String origin, Object claim, BooleanSupplier signature) {
        List<?> path = List.of(origin, claim);
        Check check = new Check(signature, new CompletableFuture<>());
        check.result.whenComplete((isValid, failure) -> remove(path, check));
        add(path, check);
        Check excess = excess();
        while (excess != null && excess.result.complete(false)) {
            excess = excess();
        }
        return check.result;
    }

    private synchronized void add(List<?> path, Check check) {
        queue.add(path, check);
        if (!isChecking) {
            Daemons.named("login-signatures").newThread(this::checkAll).start();
            isChecking = true;
        }
    }

    private synchronized void remove(List<?> path, Check check) {
        queue.remove(path, check);
    }

    private synchronized Check excess() {
        return queue.count() > maxQueued ? queue.oldestOfLargestGroup() : null;
    }

    private synchronized Check next() {
        isChecking = queue.count() > 0;
        return queue.next();
    }

    private void checkAll() {
        for (Check check = next(); check != null; check = next()) {
            long dueNs = System.nanoTime() + CHECK_INTERVAL_NS;
            check.result.completeAsync(check.signature::getAsBoolean, Runnable::run);
            LockSupport.parkNanos(dueNs - System.nanoTime());
        }
    }

    public void addTo(Metrics metrics) {
        metrics.add("login_failures_total", "Logins with a wrong, unknown or revoked credential.", failureCount.sum());
    }
}
