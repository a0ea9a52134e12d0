package org.tallystick.gateway.entry;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.access.SessionLease;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.door.Door;
import org.tallystick.gateway.market.MarketState;

/** The gateway's connection to the exchange, on a thread that sleeps while no answer is due. Any thread may call it. */
public final class ExchangeLink implements Door.Log, AutoCloseable {
    static final String SESSION_PREFIX = "http";
    private static final long LEAST_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long IDLE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final String principal;
    private final Duration timeout;
    private final MarketState market;
    private final CommandTrail trail;
    private final Consumer<RuntimeException> onFailure;
    private final SessionLease lease;
    private final ExchangeConnection connection;
    private final Thread thread = new Thread(this::run, "gateway-link");
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Map<String, ParticipantLine> lines = new HashMap<>();
    private final Set<ParticipantLine> busy = new HashSet<>();
    private final Map<String, DeadMansSwitch> switches = new HashMap<>();
    private final AtomicReference<CompletableFuture<Void>> nextBarrier = new AtomicReference<>();
    private CompletableFuture<Long> barrier;
    private volatile boolean isRunning = true;

    public ExchangeLink(
            GatewayConfig config, MarketState market, CommandTrail trail, Consumer<RuntimeException> onFailure) {
        this.principal = config.principal();
        this.timeout = config.timeout();
        this.market = market;
        this.trail = trail;
        this.onFailure = onFailure;
        lease = config.exchange().leaseSession(SESSION_PREFIX);
        try {
            connection = config.exchange().connect(principal, new News(config.log(), onFailure));
        } catch (RuntimeException e) {
            lease.close();
            throw e;
        }
        thread.setDaemon(true);
        thread.start();
    }

    private record News(Consumer<String> log, Consumer<RuntimeException> onFailure) implements ConnectionListener {
        @Override
        public void onNewLeader(int memberId) {
            log.accept("node " + memberId + " leads now");
        }

        @Override
        public void onDisconnected(String detail) {
            log.accept("lost the exchange: " + detail);
        }

        @Override
        public void onReconnected(long connectionId) {
            log.accept("reached the exchange again");
        }

        @Override
        public void onEnded(String detail) {
            onFailure.accept(new IllegalStateException("the exchange ended the gateway's connection: " + detail));
        }
    }

    /** All who ask while a barrier is under way share the next one: the present one may be older than their question. */
    @Override
    public CompletableFuture<Void> catchUp() {
        CompletableFuture<Void> fresh = new CompletableFuture<>();
        CompletableFuture<Void> shared = nextBarrier.updateAndGet(next -> next == null || next.isDone() ? fresh : next);
        if (shared == fresh) {
            fresh.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
            LockSupport.unpark(thread);
        }
        return shared.exceptionally(failure -> {
            throw Errand.notSent();
        });
    }

    /** {@return the number of the exchange's newest event} */
    public CompletableFuture<Long> newestEvent() {
        return send(new Errand(principal, Errand.Kind.QUESTION, ExchangeLink::askNothing))
                .thenApply(receipt -> {
                    if (receipt.reason() == RejectReason.UNSUPPORTED_RULES) {
                        throw new IllegalStateException(
                                "a gateway needs version 2 of the rules: run tally cluster upgrade");
                    }
                    return Rejections.check(receipt).number();
                });
    }

    @Override
    public CompletableFuture<Boolean> isFirst(String participant, String signed) {
        return send(new Errand(
                        participant,
                        Errand.Kind.QUESTION,
                        RequestIdentity.of(signed, "").around(ExchangeLink::askNothing)))
                .thenApply(receipt -> !Rejections.check(receipt).isRepeated());
    }

    private static long askNothing(ExchangeSession session) {
        return session.listing().begin(ListKind.NOTHING).requestPage();
    }

    /** {@return the receipt of a message, when the market has the events that its answer is made of} */
    CompletableFuture<Errand.Receipt> send(Errand errand) {
        errand.receipt.thenAccept(receipt -> eventsOf(errand, receipt).thenRun(() -> errand.done.complete(receipt)));
        post(() -> {
            ParticipantLine line = lines.computeIfAbsent(
                    errand.participant, name -> new ParticipantLine(connection, name, lease.name(), timeout));
            line.add(errand);
            busy.add(line);
        });
        return errand.done;
    }

    private CompletableFuture<Void> eventsOf(Errand errand, Errand.Receipt receipt) {
        if (!errand.kind.isAboutOrder() && errand.kind != Errand.Kind.UNCROSS) {
            return CompletableFuture.completedFuture(null);
        }
        return receipt.isRepeated() ? market.reached(receipt.number()) : market.reachedPosition(receipt.logPosition());
    }

    CompletableFuture<Void> cancelAfter(String participant, Duration window) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        post(() -> switches.computeIfAbsent(participant, name -> new DeadMansSwitch(connection, name))
                .set(window, timeout, done));
        return done;
    }

    private void post(Runnable task) {
        if (!isRunning) {
            throw Errand.notSent();
        }
        inbox.add(task);
        LockSupport.unpark(thread);
    }

    private void run() {
        try (lease;
                connection) {
            long workedNs = System.nanoTime();
            while (isRunning) {
                if (work() > 0) {
                    workedNs = System.nanoTime();
                } else if (switches.isEmpty() && busy.stream().noneMatch(ParticipantLine::awaitsExchange)) {
                    LockSupport.parkNanos(IDLE_PAUSE_NS);
                } else {
                    LockSupport.parkNanos(Math.min(IDLE_PAUSE_NS, LEAST_PAUSE_NS + (System.nanoTime() - workedNs) / 8));
                }
            }
        } catch (RuntimeException e) {
            if (isRunning) {
                onFailure.accept(e);
            }
        } finally {
            isRunning = false;
            inbox.forEach(Runnable::run);
            busy.forEach(line -> line.giveUp(System.nanoTime()));
        }
    }

    private int work() {
        int work = connection.poll();
        if (nextBarrier.get() != null && (barrier == null || barrier.isDone())) {
            CompletableFuture<Void> waiting = nextBarrier.getAndSet(null);
            barrier = newestEvent();
            barrier.thenCompose(market::reached).thenRun(() -> waiting.complete(null));
        }
        for (Runnable task = inbox.poll(); task != null; task = inbox.poll()) {
            task.run();
            work++;
        }
        busy.forEach(line -> line.work(trail.engineTimeNs()));
        busy.removeIf(ParticipantLine::isIdle);
        switches.values().removeIf(DeadMansSwitch::work);
        return work;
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
