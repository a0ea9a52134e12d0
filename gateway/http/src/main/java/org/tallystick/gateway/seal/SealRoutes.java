package org.tallystick.gateway.seal;

import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.archive.proof.NoProofException;
import org.tallystick.archive.proof.NoProofException.Reason;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.proof.SealOrigin;
import org.tallystick.base.Daemons;
import org.tallystick.client.EventHandler;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.Proven;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.Buckets;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.PlainText;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.MarketState;

/**
 * Serves a seal from its folder. Public routes read a few hashes. A proof that needs events from a node is made by one thread,
 * for which each participant has one place in the queue. So nobody can load the nodes, or keep others waiting for long.
 */
public final class SealRoutes implements AutoCloseable {
    private static final int PROOFS_A_SECOND = 2;
    private static final int PROOFS_IN_A_BURST = 20;
    private static final int MAX_WAITING = 32;

    /** Enough to skip two nodes that do not respond. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private final GatewayConfig config;
    private final MarketState market;
    private final EventRecord record;
    private final Buckets proofs;
    private final Set<Integer> waiting = new HashSet<>();
    private final ExecutorService prover = Executors.newSingleThreadExecutor(Daemons.named("gateway-proofs"));

    /** The record is null for a recorded day, which has no seal. */
    public SealRoutes(GatewayConfig config, MarketState market, EventRecord record) {
        this.record = record;
        this.config = config;
        this.market = market;
        this.proofs = new Buckets(PROOFS_A_SECOND, PROOFS_IN_A_BURST, config.clock());
    }

    public void addTo(Routes routes) {
        routes.get(
                        "/seal/key",
                        RouteRole.PUBLIC,
                        Scope.ONE,
                        call -> answer(() -> generation(call).key().text()))
                .local();
        routes.get(
                        "/seal/checkpoint",
                        RouteRole.PUBLIC,
                        Scope.ONE,
                        call -> answer(() -> generation(call).checkpoint().text()))
                .local();
        routes.get("/seal/consistency", RouteRole.PUBLIC, Scope.ONE, this::consistency)
                .local();
        routes.get("/fills/{seq}/proof", RouteRole.VIEW, Scope.ONE, this::fill);
    }

    private SealFolder seal() {
        if (config.seal() == null) {
            throw new NoProofException(
                    Reason.NO_SEAL, "this gateway serves no seal; its operator names one with --seal or --sealer");
        }
        return SealFolder.open(config.seal());
    }

    private SealFolder generation(Call call) {
        String origin = origin(call);
        SealFolder found = origin == null ? seal() : new SealGenerations(seal()).find(origin);
        if (found == null) {
            throw new NoProofException(Reason.UNKNOWN_CHECKPOINT, "this seal keeps no generation with that origin");
        }
        return found;
    }

    private static String origin(Call call) {
        String origin = call.param("origin");
        if (origin != null && !SealOrigin.isValid(origin)) {
            throw ApiException.badValue(
                    "origin", "origin must be the first line of a checkpoint, not " + ApiException.quote(origin));
        }
        return origin;
    }

    private SealFolder extending(String origin, long size) {
        SealFolder seal = seal();
        if (origin != null) {
            new SealGenerations(seal).requireCarriedOver(origin, size);
        }
        return seal;
    }

    /** A size that the folder does not know may have been signed before the folder was put back from a copy. */
    private Object consistency(Call call) {
        long size = Call.wholeNumber("from", required(call, "from"), 0, Long.MAX_VALUE);
        String origin = origin(call);
        try {
            return new PlainText(extending(origin, size).consistency(size, null).text());
        } catch (NoProofException e) {
            if (e.reason() != Reason.UNKNOWN_CHECKPOINT || call.caller() == null) {
                throw refusal(e);
            }
            return inTurn(
                    call.caller(),
                    () -> extending(origin, size).consistency(size, this::read).text());
        }
    }

    private Object fill(Call call) {
        long seq = Call.wholeNumber("seq", call.path("seq"), 1, Long.MAX_VALUE);
        String side = required(call, "side");
        if (!side.matches("(?i)buy|sell")) {
            throw ApiException.badValue("side", "side must be buy or sell, not " + ApiException.quote(side));
        }
        Leaves.Part part = Leaves.Part.valueOf(side.toUpperCase(Locale.ROOT));
        try {
            SealFolder seal = seal();
            if (seq > market.seq()) {
                throw unknownFill();
            }
            seal.requireSealed(seq);
            return inTurn(call.caller(), () -> {
                InclusionProof proof = seal.inclusion(seq, part, this::read);
                if (!mayHave(call.caller(), (Proven.Fill) proof.verify(seal.key()))) {
                    throw unknownFill();
                }
                return proof.text();
            });
        } catch (NoProofException e) {
            throw refusal(e);
        }
    }

    private boolean mayHave(Caller caller, Proven.Fill fill) {
        return market.isOperator(caller.participantId()) && caller.roles().contains(RouteRole.VIEW.role())
                || market.participant(caller.participantId()).accounts().stream()
                        .anyMatch(account -> account.id() == fill.accountId());
    }

    private static String required(Call call, String name) {
        if (call.param(name) == null) {
            throw new ApiException(400, "MISSING_FIELD", "the query needs " + name, name);
        }
        return call.param(name);
    }

    private CompletableFuture<PlainText> inTurn(Caller caller, Supplier<String> proof) {
        int participantId = caller.participantId();
        synchronized (waiting) {
            if (waiting.size() >= MAX_WAITING) {
                throw new ApiException(503, "OVERLOADED", "too many proofs are being made; ask again");
            }
            if (waiting.contains(participantId) || !proofs.take(caller.participant())) {
                throw new ApiException(
                        429,
                        "RATE_LIMITED",
                        "a participant gets one proof at a time, and " + PROOFS_A_SECOND + " a second");
            }
            waiting.add(participantId);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return answer(proof);
                    } finally {
                        synchronized (waiting) {
                            waiting.remove(participantId);
                        }
                    }
                },
                prover);
    }

    private void read(long firstSeq, long lastSeq, EventHandler handler) {
        if (lastSeq > market.seq()) {
            throw new NoProofException(
                    Reason.SEAL_MISMATCH, "the seal has events that the exchange does not have, as after a restore");
        }
        long deadlineNs = System.nanoTime() + READ_TIMEOUT.toNanos();
        IdleStrategy idle = config.exchange().idleStrategy();
        try (EventRecord.Cursor reader = record.read(EventRecord.before(firstSeq), handler)) {
            while (reader.nextSeq() <= lastSeq) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw ApiException.unavailable("no node gave the events for the proof in time");
                }
                idle.idle(reader.poll(lastSeq));
            }
        }
    }

    private static PlainText answer(Supplier<String> text) {
        try {
            return new PlainText(text.get());
        } catch (NoProofException e) {
            throw refusal(e);
        }
    }

    /** Another's fill gets the same response as an event that is no trade. */
    private static ApiException unknownFill() {
        return new ApiException(404, "UNKNOWN_TRADE", "you have no fill on this side of this event", "seq");
    }

    private static ApiException refusal(NoProofException e) {
        return switch (e.reason()) {
            case NO_TRADE -> unknownFill();
            case NO_SEAL, UNKNOWN_CHECKPOINT -> new ApiException(404, e.reason().name(), e.getMessage());
            case NOT_SEALED_YET, SEAL_MISMATCH ->
                new ApiException(409, e.reason().name(), e.getMessage());
            case EVENTS_PURGED -> new ApiException(410, e.reason().name(), e.getMessage());
            case UNAVAILABLE -> ApiException.unavailable(e.getMessage());
        };
    }

    /** Pending requests for proofs are still served. */
    @Override
    public void close() {
        prover.shutdown();
    }
}
