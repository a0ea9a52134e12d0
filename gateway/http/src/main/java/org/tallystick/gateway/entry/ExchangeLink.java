package org.tallystick.gateway.entry;

import static org.tallystick.gateway.market.GatewayCommands.SESSION_PREFIX;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.base.Pulse;
import org.tallystick.base.WakingIdle;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestClient;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.IdleSessions;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.door.Credentials;
import org.tallystick.gateway.door.RequestAuthenticator;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;

/** The gateway's connection to the exchange, on a thread that sleeps while no answer is due. Any thread may call it. */
public final class ExchangeLink extends CommandLink implements RequestAuthenticator.Log, AutoCloseable {
    private static final long LEAST_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long CHECK_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long IDLE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final String principal;
    private final Duration timeout;

    private final CommandTrail trail;
    private final Consumer<String> onOtherHistory;
    private final Consumer<RuntimeException> onFailure;
    private final Consumer<String> log;
    private final SessionLease lease;
    private final Takeovers takeovers;
    private final ExchangeConnection connection;
    private final IdleStrategy idle;
    private final Thread thread = new Thread(this::run, "gateway-link");
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Map<String, RequestClient> clients = new HashMap<>();
    private final Set<RequestClient> busy = new HashSet<>();
    private final Set<String> unswept = new HashSet<>();
    private final Map<String, DeadMansSwitch> switches = new HashMap<>();
    private final AtomicBoolean isRenewing = new AtomicBoolean();
    private final AtomicReference<CompletableFuture<Void>> nextBarrier = new AtomicReference<>();
    private final Set<CompletableFuture<Void>> awaited = ConcurrentHashMap.newKeySet();
    private CompletableFuture<Long> barrier;

    /** When the last barrier that has ended began. */
    private volatile long levelNs = System.nanoTime() - Credentials.LAG.toNanos();

    /**
     * A new leader or connection may be that of a restored cluster. The market shows that it is not by reading this event,
     * the first after the change.
     */
    private long proofSeq;

    /** Commands name orders and assets by their ids, so they are held until this has succeeded. Null where it is due. */
    private CompletableFuture<Void> historyCheck = CompletableFuture.completedFuture(null);

    private long historyCheckNs;
    private boolean areCommandsHeld;
    private boolean hasEndedSessions;
    private volatile boolean isRunning = true;
    private volatile boolean isLost;
    private volatile long clusterId;
    private volatile boolean isSweeping;

    /** Null while the first connection lasts. */
    private volatile Long reconnectedNs;

    /** {@code onOtherHistory} hears what shows that the exchange has lost events of the market. */
    public ExchangeLink(
            GatewayConfig config,
            MarketState market,
            CommandTrail trail,
            Consumer<String> onOtherHistory,
            Consumer<RuntimeException> onFailure) {
        super(market);
        this.log = config.log();
        this.onOtherHistory = onOtherHistory;
        this.principal = config.principal();
        this.timeout = config.timeout();

        this.trail = trail;
        this.onFailure = onFailure;
        idle = config.exchange().idleStrategy();
        takeovers = config.exchange().takeovers();
        lease = config.exchange().leaseSession(SESSION_PREFIX);
        try {
            // A participant's responses wait behind its missing reports, so a history gets little time.
            connection = config.exchange().connect(principal, new News()).recoveryTimeout(Duration.ofSeconds(1));
        } catch (RuntimeException e) {
            lease.close();
            throw e;
        }
        thread.setDaemon(true);
        thread.start();
    }

    /** The session of a closed participant must not keep its buffers. */
    private final class Endings implements SessionListener {
        @Override
        public void onTerminated(TerminationReason reason) {
            hasEndedSessions = true;
        }

        @Override
        public void onRefused(RejectReason reason) {
            hasEndedSessions = true;
        }
    }

    private final class News implements ConnectionListener {
        @Override
        public void onNewLeader(int memberId) {
            log.accept("node " + memberId + " leads now");
            doubtHistory();
        }

        @Override
        public void onDisconnected(String detail) {
            isLost = true;
            log.accept("lost the exchange: " + detail);
        }

        @Override
        public void onOutdatedSite(OutdatedSiteException refusal) {
            log.accept(refusal.getMessage());
        }

        @Override
        public void onReconnected(long connectionId) {
            reconnectedNs = System.nanoTime();
            isLost = false;
            log.accept("reached the exchange again");
            doubtHistory();
        }

        @Override
        public void onEnded(String detail) {
            onFailure.accept(new IllegalStateException("the exchange ended the gateway's connection: " + detail));
        }
    }

    /** {@return false where it knows that it has no connection} */
    public boolean isConnected() {
        return isRunning && !isLost;
    }

    /** {@return whether it is connected, and events have resumed} After an outage, they may resume seconds later. */
    @Override
    public boolean isInService() {
        return isConnected() && (reconnectedNs == null || market.hasEventAfter(reconnectedNs));
    }

    @Override
    public String siteObstacle() {
        return connection.siteObstacle();
    }

    @Override
    public Map<Long, Long> takeover() {
        return Map.of(clusterId, takeovers.id(clusterId));
    }

    private void doubtHistory() {
        proofSeq = market.seq() + 1;
        historyCheck = null;
    }

    /** Asks where that is due, and returns whether the exchange is known to continue the market's events. */
    private boolean checkHistory() {
        long nowNs = System.nanoTime();
        if (historyCheck == null
                || historyCheck.isCompletedExceptionally() && nowNs - historyCheckNs >= CHECK_PAUSE_NS) {
            long seq = proofSeq;
            historyCheckNs = nowNs;
            historyCheck = newestEvent().thenCompose(newest -> market.reached(Math.min(newest, seq)));
        }
        return historyCheck.isDone() && !historyCheck.isCompletedExceptionally();
    }

    /** All who ask while a barrier is under way share the next one: the present one may be older than their question. */
    @Override
    public CompletableFuture<Void> catchUp() {
        if (connection.outdatedSite() != null) {
            return refusal();
        }
        CompletableFuture<Void> fresh = new CompletableFuture<>();
        CompletableFuture<Void> shared = nextBarrier.updateAndGet(next -> next == null || next.isDone() ? fresh : next);
        if (shared == fresh) {
            awaited.add(fresh);
            fresh.orTimeout(isRunning ? timeout.toNanos() : 0, TimeUnit.NANOSECONDS)
                    .whenComplete((done, failure) -> awaited.remove(fresh));
            LockSupport.unpark(thread);
        }
        return shared.exceptionally(failure -> {
            throw PendingCommand.notSent();
        });
    }

    @Override
    public CompletableFuture<Void> catchUpLately() {
        long ageNs = System.nanoTime() - levelNs;
        if (ageNs >= Credentials.LAG.toNanos()) {
            return catchUp();
        }
        if (ageNs >= Credentials.LAG.toNanos() / 2 && !isRenewing.getAndSet(true)) {
            // A steady flow of commands never waits.
            catchUp().whenComplete((done, failure) -> isRenewing.set(false));
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<?> logOut(String participant, long logInId, long expiresNs) {
        return send(new PendingCommand(
                participant, PendingCommand.Kind.QUESTION, session -> session.logOut(logInId, expiresNs)));
    }

    /** {@return the answer to the registration or revocation of a token} */
    public CompletableFuture<RejectReason> send(TokenTable.Entry token) {
        return send(new PendingCommand(principal, PendingCommand.Kind.OPERATOR, token::send))
                .thenApply(PendingCommand.Receipt::reason);
    }

    /** {@return whether the exchange may have forgotten API tokens, which a saved state does not tell; true without an answer} */
    public CompletableFuture<Boolean> mayHaveForgottenTokens() {
        if (!new Rules(market.rulesVersion()).has(Rules.Feature.CHANGES)) {
            return CompletableFuture.completedFuture(false);
        }
        return directory(principal)
                .thenApply(directory -> directory.ownerRevision() > 0)
                .exceptionally(unanswered -> true);
    }

    /** {@return the number of the exchange's newest event} */
    public CompletableFuture<Long> newestEvent() {
        long knownSeq = market.seq();
        return send(new PendingCommand(principal, PendingCommand.Kind.QUESTION, ExchangeLink::askNothing))
                .thenApply(receipt -> {
                    if (receipt.reason() == RejectReason.UNSUPPORTED_RULES) {
                        throw new IllegalStateException(
                                "a gateway needs version 2 of the rules: run tally cluster upgrade");
                    }
                    long newest = receipt.checked().number();
                    if (newest < knownSeq) {
                        onOtherHistory.accept("the exchange's history has diverged from the one that was read, as after"
                                + " a restore from a backup: its newest event is "
                                + newest + ", and the gateway has read " + knownSeq);
                        throw PendingCommand.notSent();
                    }
                    return newest;
                });
    }

    @Override
    public CompletableFuture<Boolean> isFirst(String participant, String signed) {
        return send(new PendingCommand(
                        participant,
                        PendingCommand.Kind.QUESTION,
                        RequestIdentity.of(signed, "").around(ExchangeLink::askNothing)))
                .thenApply(receipt -> !receipt.checked().isRepeated());
    }

    private static long askNothing(ExchangeSession session) {
        return session.listing().begin(ListKind.NOTHING).requestPage();
    }

    @Override
    CompletableFuture<PendingCommand.Receipt> send(PendingCommand command) {
        if (connection.outdatedSite() != null) {
            return refusal();
        }
        return CompletableFuture.supplyAsync(() -> submit(command), this::post)
                .thenCompose(Function.identity())
                .thenCompose(receipt -> eventsOf(command, receipt).thenApply(seen -> receipt));
    }

    private static <T> CompletableFuture<T> refusal() {
        return CompletableFuture.failedFuture(
                new CompletionException(
                        ApiException.unavailable(
                                "the gateway reaches only an old site of the exchange, which a takeover has replaced; nothing was done")));
    }

    private CompletableFuture<PendingCommand.Receipt> submit(PendingCommand command) {
        RequestClient client = clients.compute(
                command.participant,
                (name, known) -> known == null || known.session().isEnded() ? open(name) : known);
        busy.add(client);
        return command.submit(client, () -> {
            if (areCommandsHeld && command.kind != PendingCommand.Kind.QUESTION) {
                return RequestClient.HELD;
            }
            command.sentNs = System.nanoTime();
            client.session().transactTimeNs(trail.engineTimeNs());
            return command.message.applyAsLong(client.session());
        });
    }

    private RequestClient open(String participant) {
        // An order is not sent again after its caller was told of the time-out, so that a look-up decides.
        SessionConfig config = new SessionConfig(
                participant,
                lease.name(),
                0,
                CancelOnDisconnect.NEVER,
                Duration.ZERO,
                PendingCommand.MAX_UNDER_WAY,
                256 << 10,
                Duration.ofMillis(500),
                Duration.ofMinutes(1),
                timeout);
        RequestClient client =
                new RequestClient(connection.openSession(config, new Endings()), timeout, SystemNanoClock.INSTANCE);
        unswept.add(participant);
        return client;
    }

    /** Removes what gateways that are gone have left, for each participant that gets a session here. */
    private void sweep() {
        // The market is still empty when the gateway's own session opens.
        if (!unswept.isEmpty() && isSweeping) {
            unswept.stream().filter(this::hasOtherSessions).map(clients::get).forEach(client -> {
                client.session().transactTimeNs(trail.engineTimeNs());
                IdleSessions.remove(client, SESSION_PREFIX);
                busy.add(client);
            });
            unswept.clear();
        }
        if (hasEndedSessions && unswept.isEmpty()) {
            hasEndedSessions = false;
            clients.values().removeIf(client -> client.session().isEnded());
        }
    }

    private boolean hasOtherSessions(String participant) {
        Party party = market.participant(participant);
        return party != null
                && new Rules(market.rulesVersion()).has(Rules.Feature.TOKENS)
                && market.sessions(party.id()).values().stream()
                        .anyMatch(name -> name.startsWith(SESSION_PREFIX + "-") && !name.equals(lease.name()));
    }

    /** To be called once the market is up to date. */
    public void beginSweeps() {
        clusterId = market.clusterId();
        isSweeping = true;
    }

    private CompletableFuture<Void> eventsOf(PendingCommand command, PendingCommand.Receipt receipt) {
        if (!command.kind.isAboutOrder() && command.kind != PendingCommand.Kind.UNCROSS) {
            return CompletableFuture.completedFuture(null);
        }
        return (receipt.isRepeated() ? market.reached(receipt.number()) : market.reachedPosition(receipt.logPosition()))
                .orTimeout(command.sentNs + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS)
                .exceptionally(failure -> {
                    throw PendingCommand.statusUnknown();
                });
    }

    @Override
    CompletableFuture<Void> reached(long seq) {
        return market.reached(seq)
                .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionally(failure -> {
                    throw PendingCommand.notSent();
                });
    }

    @Override
    CompletableFuture<Void> cancelAfter(String participant, Duration window, boolean isOn) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        post(() -> switches.computeIfAbsent(participant, name -> new DeadMansSwitch(connection, name))
                .set(window, isOn, timeout, done));
        return done;
    }

    private void post(Runnable task) {
        if (!isRunning) {
            throw PendingCommand.notSent();
        }
        inbox.add(task);
        LockSupport.unpark(thread);
    }

    private void run() {
        try (lease;
                connection;
                Pulse pulse = Pulse.open()) {
            long workedNs = System.nanoTime();
            while (isRunning) {
                pulse.beat();
                if (work() > 0) {
                    workedNs = System.nanoTime();
                } else if (switches.isEmpty() && busy.isEmpty()) {
                    rest(System.nanoTime() - workedNs);
                } else {
                    long pollNs = Math.min(IDLE_PAUSE_NS, LEAST_PAUSE_NS + (System.nanoTime() - workedNs) / 8);
                    WakingIdle.awaitDriver(idle, Math.max(TIMER_NS, pollNs), pollNs);
                }
            }
        } catch (RuntimeException e) {
            if (isRunning) {
                onFailure.accept(e);
            }
        } finally {
            isRunning = false;
            inbox.forEach(Runnable::run);
            busy.forEach(RequestClient::abandon);
            awaited.forEach(waiting -> waiting.completeExceptionally(PendingCommand.notSent()));
        }
    }

    private void rest(long idleNs) {
        // A wait within the last round may have used up the wake-up for a command.
        if (inbox.isEmpty()) {
            LockSupport.parkNanos(connection.isConnected() && idleNs > REST_NS ? REST_NS : IDLE_PAUSE_NS);
        }
    }

    private int work() {
        int work = connection.poll();
        areCommandsHeld = !checkHistory();
        if (nextBarrier.get() != null && (barrier == null || barrier.isDone())) {
            CompletableFuture<Void> waiting = nextBarrier.getAndSet(null);
            long beganNs = System.nanoTime();
            barrier = newestEvent();
            barrier.thenCompose(newest -> market.reached(Math.max(newest, proofSeq)))
                    .thenRun(() -> {
                        levelNs = beganNs;
                        waiting.complete(null);
                    });
        }
        int tasks = 0;
        for (Runnable task = inbox.poll(); task != null; task = inbox.poll()) {
            task.run();
            tasks++;
        }
        sweep();
        if (tasks > 1) {
            // Commands of several participants share a bundle.
            connection.beginBundle();
        }
        busy.forEach(RequestClient::work);
        connection.endBundle();
        busy.removeIf(client -> client.openRequests() == 0);
        switches.values().removeIf(DeadMansSwitch::work);
        return work + tasks;
    }

    @Override
    public void close() {
        isRunning = false;
        LockSupport.unpark(thread);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
