package org.tallystick.gateway.fix;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Doorbell;
import org.tallystick.base.Pulse;
import org.tallystick.base.WakingIdle;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.GuardedLog;
import org.tallystick.gateway.common.KeyLookup;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.gateway.fix.reader.DropCopyReaders;
import org.tallystick.gateway.fix.reader.ExchangeLists;
import org.tallystick.gateway.fix.reader.ParticipantViews;
import org.tallystick.gateway.fix.reader.PublicMarket;
import org.tallystick.gateway.fix.session.FixMetrics;
import org.tallystick.gateway.fix.session.FixServices;
import org.tallystick.gateway.fix.session.FixSessions;
import org.tallystick.gateway.fix.socket.FixAcceptor;
import org.tallystick.gateway.fix.socket.FixSocket;
import org.tallystick.gateway.fix.socket.MessageLog;
import org.tallystick.metrics.Metrics;
import quickfix.DataDictionary;

/** A FIX 4.4 gateway. One thread serves all its sessions, through one connection to the exchange. */
public final class FixGateway implements AutoCloseable {
    private static final long LEAST_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long MOST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long EMPTY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long STOP_NS = TimeUnit.SECONDS.toNanos(6);
    private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long STALL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MOST_ACCEPTED = 64;

    private final FixConfig config;
    private final Thread thread = new Thread(this::run, "fix-gateway");
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Doorbell inputs = new Doorbell();
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();

    private ExchangeConnection connection;
    private IdleStrategy idle;
    private ExchangeLists lists;
    private PublicMarket market;
    private FixAcceptor acceptor;
    private InetSocketAddress address;
    private FixSessions sessions;
    private String ending;
    private long workedNs = System.nanoTime();
    private volatile boolean isRunning = true;

    // For the probes.
    private CompletableFuture<?> question = CompletableFuture.completedFuture(null);

    private volatile boolean isProbed;
    private volatile boolean isConnected = true;
    private volatile boolean isAnswerDue;
    private volatile long askedNs;
    private volatile long roundTripNs;
    private volatile long roundNs = workedNs;

    private FixGateway(FixConfig config) {
        this.config = config;
    }

    /** Connects to the exchange, and listens. */
    public static FixGateway launch(FixConfig config) throws IOException {
        FixGateway gateway = new FixGateway(config);
        boolean isOpen = false;
        try {
            gateway.open();
            isOpen = true;
        } finally {
            if (!isOpen) {
                gateway.closeParts();
            }
        }
        gateway.thread.setDaemon(true);
        gateway.thread.start();
        return gateway;
    }

    private <T extends AutoCloseable> T own(T part) {
        parts.push(part);
        return part;
    }

    private void open() throws IOException {
        // It takes long, so it comes before the connection, which must be polled.
        DataDictionary dictionary = FixDictionary.load();
        ExchangeEndpoint exchange = config.exchange();
        if (config.tokenFolder() != null) {
            exchange.takeovers().keepIn(config.tokenFolder(), config.log());
        }
        SessionLease lease = own(exchange.leaseSession(MessageLimits.FIX_GATEWAY_SESSION));
        connection = own(exchange.connect(config.principal(), new ConnectionEvents()));
        // A FIX session resends what its client asks for, by its own numbers.
        connection.recoveryTimeout(Duration.ZERO);
        lists = new ExchangeLists(
                connection, config.principal(), lease.name(), config.exchange().shard());
        CompletableFuture<ListEndDecoder> bounds = lists.readBounds();
        idle = exchange.idleStrategy();
        while (!bounds.isDone()) {
            idle.idle(connection.poll() + lists.work(System.nanoTime()));
        }
        if (bounds.isCompletedExceptionally()) {
            throw new IllegalStateException(ParticipantViews.failureOf(bounds));
        }
        if (!config.schedules().byName().isEmpty()
                && !new Rules(bounds.join().rulesVersion()).has(Rules.Feature.MEMOS)) {
            throw new IllegalStateException(
                    "--schedule needs version 4 of the rules; see tally cluster upgrade --help");
        }
        lists.removeIdleSessions(MessageLimits.FIX_GATEWAY_SESSION);
        // Against an empty table, every file of the folder would look new to the log.
        long reading = lists.tokenReading.next();
        long beganNs = System.nanoTime();
        while (!lists.tokenReading.has(reading) && System.nanoTime() - beganNs < ANSWER_NS) {
            idle.idle(connection.poll() + lists.work(System.nanoTime()));
        }
        market = own(new PublicMarket(exchange));
        FixServices services = new FixServices(
                connection,
                lists,
                market,
                own(new ParticipantViews(exchange)),
                own(new DropCopyReaders(exchange, inputs::ring)),
                dictionary,
                new TokenStore(config.tokenFolder(), lists.tokens),
                new KeyLookup(lists.keys, List.of(), ""),
                own(new MessageLog(config.messageLog(), FixConfig.MESSAGE_LOG_BYTES, config.log())),
                new FixMetrics(),
                System::currentTimeMillis,
                config.schedules(),
                new GuardedLog(config.log()));
        acceptor = own(new FixAcceptor(config.address(), config.tls(), inputs::ring));
        address = acceptor.address();
        sessions = own(new FixSessions(services, config.maxSessions()));
    }

    private final class ConnectionEvents implements ConnectionListener {
        @Override
        public void onNewLeader(int memberId) {
            config.log().accept("node " + memberId + " leads now");
            if (lists != null) {
                lists.doubtReference();
            }
        }

        @Override
        public void onDisconnected(String detail) {
            config.log().accept("the exchange is unavailable, so all sessions are closed: " + detail);
        }

        @Override
        public void onOutdatedSite(OutdatedSiteException refusal) {
            config.log().accept(refusal.getMessage());
        }

        @Override
        public void onReconnected(long connectionId) {
            config.log().accept("the exchange is back");
            lists.onReconnected();
        }

        @Override
        public void onEnded(String detail) {
            ending = "the connection to the exchange has ended: " + detail;
            config.log().accept(ending);
        }
    }

    @SuppressWarnings("PMD.AvoidCatchingGenericException")
    private void run() {
        RuntimeException failure = new IllegalStateException("the gateway's thread has ended with an error");
        inputs.listen();
        try (Pulse pulse = Pulse.open()) {
            while (isRunning) {
                pulse.beat();
                accept();
                round();
            }
            sessions.logOutAll("the gateway is shutting down; log on at another");
            long beganNs = System.nanoTime();
            while (!sessions.isEmpty() && System.nanoTime() - beganNs < STOP_NS) {
                round();
            }
            failure = null;
        } catch (RuntimeException e) {
            failure = ending == null ? e : new IllegalStateException(ending, e);
        } finally {
            closeParts();
            if (failure == null) {
                ended.complete(null);
            } else {
                ended.completeExceptionally(failure);
            }
        }
    }

    private void accept() {
        for (int i = 0; i < MOST_ACCEPTED; i++) {
            FixSocket socket = acceptor.accept();
            if (socket == null) {
                return;
            }
            sessions.add(socket);
            workedNs = System.nanoTime();
        }
    }

    private void round() {
        long nowNs = System.nanoTime();
        int work = connection.poll() + lists.work(nowNs) + market.poll();
        connection.beginBundle();
        work += sessions.work(nowNs);
        connection.endBundle();
        watchExchange(nowNs);
        while (!inbox.isEmpty()) {
            inbox.remove().run();
        }
        if (work > 0) {
            workedNs = nowNs;
            return;
        }
        // Clients and the media driver wake the thread. Where a driver does not, it polls ever less often.
        boolean isBusy = sessions.isBusy() || lists.isBusy();
        long pauseNs = Math.max(LEAST_PAUSE_NS, (nowNs - workedNs) / (isBusy ? 64 : 8));
        long timerNs = sessions.isEmpty() ? EMPTY_PAUSE_NS : MOST_PAUSE_NS;
        long restNs = isBusy ? 0 : Math.min(REST_NS, (nowNs - workedNs) / 2);
        WakingIdle.awaitDriver(idle, Math.max(timerNs, restNs), Math.min(timerNs, pauseNs));
    }

    /**
     * A leader without a majority keeps its connections, so only a response from the log shows that orders would pass.
     */
    private void watchExchange(long nowNs) {
        roundNs = nowNs;
        isConnected = connection.isConnected();
        if ((isProbed || isAnswerDue) && question.isDone()) {
            isProbed = false;
            if (!isAnswerDue) {
                askedNs = nowNs;
                isAnswerDue = true;
            }
            question = lists.readBounds().thenRun(() -> {
                roundTripNs = System.nanoTime() - askedNs;
                isAnswerDue = false;
            });
        }
    }

    /** Why it cannot take orders now, or null. Each call has the exchange asked, for the next call. */
    public String obstacle() {
        isProbed = true;
        String site = connection.siteObstacle();
        if (site != null) {
            return site;
        }
        if (!isConnected) {
            return "it has no connection to the exchange";
        }
        if (System.nanoTime() - roundNs > ANSWER_NS) {
            return "the gateway's thread has stalled";
        }
        return isAnswerDue && System.nanoTime() - askedNs > ANSWER_NS ? "the exchange does not answer" : null;
    }

    /** What shows that its thread is stuck, or null. */
    public String stall() {
        return System.nanoTime() - roundNs > STALL_NS ? "the gateway's thread has stalled for a minute" : null;
    }

    private void closeParts() {
        parts.forEach(CloseHelper::quietClose);
    }

    public InetSocketAddress address() {
        return address;
    }

    /** In the text format of Prometheus. */
    public String metrics() {
        Metrics metrics = CompletableFuture.supplyAsync(sessions::metrics, this::post)
                .completeOnTimeout(new Metrics("fix"), STOP_NS, TimeUnit.NANOSECONDS)
                .join()
                .add(
                        "lag_seconds",
                        "Duration of the last probe's round trip through the log, finished or not.",
                        (isAnswerDue ? System.nanoTime() - askedNs : roundTripNs) / 1e9);
        return ServerCertificate.addTo(metrics, config.tls()).text();
    }

    private void post(Runnable task) {
        inbox.add(task);
        inputs.ring();
    }

    /** The tokens of the log, as far as it has read them. */
    public TokenTable tokens() {
        return lists.tokens;
    }

    /** The response to the registration or revocation of a token. It fails without one. */
    public CompletableFuture<RejectReason> send(TokenTable.Entry token) {
        return CompletableFuture.supplyAsync(() -> lists.send(token), this::post)
                .thenCompose(Function.identity());
    }

    /** Completes when it has stopped; exceptionally if it could not continue. */
    public CompletableFuture<Void> ended() {
        return ended;
    }

    /** Logs its sessions out, and stops. */
    @Override
    public void close() {
        isRunning = false;
        inputs.ring();
        ended.exceptionally(failure -> null).join();
    }
}
