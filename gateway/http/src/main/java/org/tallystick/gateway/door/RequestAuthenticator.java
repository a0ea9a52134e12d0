package org.tallystick.gateway.door;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.tallystick.gateway.common.Buckets;
import org.tallystick.gateway.common.LoginLimits;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.Entrance;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.TakeoverHeader;
import org.tallystick.gateway.market.HistoryLoss;

/** Finds out who is behind a request, and holds him to his roles and limits. */
public final class RequestAuthenticator implements Entrance {
    /** What the door asks of the exchange's log. */
    public interface Log {
        /** For a gateway without a cluster. */
        Log NONE = new Log() {};

        /** {@return the id of the latest takeover, by the cluster's id} */
        default Map<Long, Long> takeover() {
            return Map.of();
        }

        /** {@return done when the gateway has seen all that was committed before this call} */
        default CompletableFuture<Void> catchUp() {
            return CompletableFuture.completedFuture(null);
        }

        /** {@return done when it has seen all that was committed {@link Credentials#LAG} before this call} Mostly at once. */
        default CompletableFuture<Void> catchUpLately() {
            return CompletableFuture.completedFuture(null);
        }

        /** {@return done when the log has the end of a log-in} */
        default CompletableFuture<?> logOut(String participant, long logInId, long expiresNs) {
            return CompletableFuture.completedFuture(null);
        }

        /** {@return whether no gateway has seen this signed request before} */
        default CompletableFuture<Boolean> isFirst(String participant, String signed) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private final Sites sites;
    private final Identities identities;
    private final Log log;
    private final HistoryLoss loss;
    private final Buckets requests;
    private final LoginLimits logins;

    public RequestAuthenticator(Allowances allowances, Sites sites, Identities identities, Log log, HistoryLoss loss) {
        this.sites = sites;
        this.identities = identities;
        this.log = log;
        this.loss = loss;
        requests = allowances.requests();
        logins = allowances.logins();
    }

    @Override
    public void checkSite(Request request, Response response) {
        sites.check(request, response);
    }

    @Override
    public CompletableFuture<Caller> admit(Call call) {
        checkWritable(call);
        TakeoverHeader.check(call, takeover());
        checkHistory(call);
        CompletableFuture<Caller> admitted;
        try {
            admitted = pass(call, identities.claim(call));
        } catch (ApiException e) {
            admitted = CompletableFuture.failedFuture(new CompletionException(e));
        }
        return admitted.exceptionallyCompose(failure -> refuse(call, failure));
    }

    /** Holds a part to the roles and limits of its caller, without asking the exchange. */
    public void checkPart(Call part) {
        checkWritable(part);
        Caller caller = part.caller();
        if (caller == null) {
            throw new ApiException(401, "UNAUTHENTICATED", "this socket is public: connect as a user to send orders");
        }
        requireValid(caller);
        allow(part, caller);
    }

    /** Holds a part of a batch or socket to the roles and limits of a request; returns what completes when it may go on. */
    public CompletableFuture<Void> admitPart(Call part) {
        checkPart(part);
        Caller caller = part.caller();
        // A socket outlives the check of its key, and only the log knows whether that still holds.
        if (part.response() != null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> level =
                caller.credential().startsWith(Identities.KEY) ? log.catchUp() : catchUpLately();
        return level.thenRunAsync(() -> requireValid(caller), level.isDone() ? Runnable::run : part.executor());
    }

    private CompletableFuture<Void> catchUpLately() {
        return identities.hasLoggedTokens() ? log.catchUpLately() : CompletableFuture.completedFuture(null);
    }

    private static void requireValid(Caller caller) {
        if (!caller.isValid()) {
            throw ApiException.accessEnded();
        }
    }

    /** See {@link Log#takeover}. */
    public Map<Long, Long> takeover() {
        return log.takeover();
    }

    private void checkWritable(Call call) {
        if (log == Log.NONE && call.route().isCommand()) {
            throw new ApiException(403, "READ_ONLY", "this gateway shows a recorded day, and takes no orders");
        }
    }

    /** A client may name the history that its ids are of. A later one may have lost them. */
    private void checkHistory(Call call) {
        call.response().getHeaders().put(HistoryLoss.HEADER, loss.timeMs());
        String known = call.header(HistoryLoss.HEADER);
        if (known != null && Call.wholeNumber(HistoryLoss.HEADER, known, 0, Long.MAX_VALUE) < loss.timeMs()) {
            throw new ApiException(
                    409,
                    "OTHER_HISTORY",
                    "the exchange's history diverged at " + Instant.ofEpochMilli(loss.timeMs())
                            + ", as after a restore from a backup; earlier orders and trades may be lost, and nothing was done",
                    HistoryLoss.HEADER);
        }
    }

    private CompletableFuture<Caller> pass(Call call, Identities.Claim claim) {
        // Only the log knows whether a key holds at this moment, or of a participant that was just defined.
        if (claim.needsLog()) {
            return log.catchUp()
                    .thenComposeAsync(
                            now -> claim.proof().get().thenCompose(caller -> unrepeated(call, allow(call, caller))),
                            call.request().getContext());
        }
        Caller caller = allow(call, claim.prove());
        if (call.route().isLocal() || call.route().isCommand() && caller == null) {
            return CompletableFuture.completedFuture(caller);
        }
        // The events that it reads meanwhile may end the token or the log-in.
        return (call.route().isCommand() ? catchUpLately() : log.catchUp())
                .thenApply(now -> caller == null || caller.isValid() ? caller : allow(call, claim.prove()));
    }

    private Caller allow(Call call, Caller caller) {
        Route route = call.route();
        String bucket = caller == null ? Request.getRemoteAddr(call.request()) : caller.credential();
        boolean passes = caller != null && route.isCancel() || call.charge("requests", () -> requests.take(bucket));
        if (call.response() != null) {
            call.response().getHeaders().put("RateLimit-Limit", requests.size()).put("RateLimit-Remaining", (long)
                    requests.left(bucket));
        }
        if (!passes) {
            throw new ApiException(
                    429,
                    "RATE_LIMITED",
                    "more than " + requests.size() / 2
                            + " requests per second; nothing was done, and cancels still pass");
        }
        if (caller == null && !route.isPublic()) {
            throw new ApiException(
                    401,
                    "UNAUTHENTICATED",
                    "log in, sign the request, or send a token as api_key or as Authorization: Bearer");
        }
        if (caller != null) {
            caller.requireRoleFor(route);
        }
        return caller;
    }

    /** A signed request that changes something, or opens a socket, passes once among all gateways. */
    private CompletableFuture<Caller> unrepeated(Call call, Caller caller) {
        boolean hasEffect = call.route().isOnce() || call.header("Upgrade") != null;
        if (!hasEffect || !SignedRequest.isSigned(call)) {
            return CompletableFuture.completedFuture(caller);
        }
        return log.isFirst(caller.participant(), SignedRequest.identity(call, caller))
                .thenApply(isFirst -> {
                    if (!isFirst) {
                        throw new ApiException(
                                401,
                                "REPLAYED",
                                "this signed request was made before; sign it again with a new timestamp");
                    }
                    return caller;
                });
    }

    /** Slows down an address that keeps failing. A right credential still passes, so nobody locks his neighbour out. */
    private CompletableFuture<Caller> refuse(Call call, Throwable failure) {
        boolean isWrong = failure.getCause() instanceof ApiException error
                && error.status() == 401
                && !error.code().equals("UNAUTHENTICATED");
        if (!isWrong || call.charge("failures", () -> !logins.onFailure(Identities.origin(call)))) {
            return CompletableFuture.failedFuture(failure);
        }
        ApiException refusal = new ApiException(
                429,
                "TOO_MANY_FAILURES",
                "too many failed logins from this address, " + Request.getRemoteAddr(call.request()) + "; the last: "
                        + failure.getCause().getMessage());
        CompletableFuture<Caller> later = new CompletableFuture<>();
        call.request()
                .getComponents()
                .getScheduler()
                .schedule(() -> later.completeExceptionally(refusal), LoginLimits.PENALTY_NS, TimeUnit.NANOSECONDS);
        return later;
    }
}
