package org.tallystick.flow.run;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.WakingIdle;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.node.local.LocalCluster;

/** A connection of one participant, which waits for the exchange as long as elections and restarts may take. */
public final class MarketClient extends BlockingClient<IOException> {
    /** Account of all orders in a market that {@link #open} has opened; anonymous, so it may trade with itself. */
    public static final int ACCOUNT = 1;

    /** Name of the participant that opens a market. */
    public static final String PARTICIPANT = "BENCH";

    /** For connecting, since an election may be under way. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Few enough messages under way for the session's ring to hold their reports. */
    private static final int MAX_UNANSWERED = 1024;

    private static final long MAX_QUANTITY = 1_000_000_000_000L;

    /** A benchmark trades on top of a million resting orders or more, all of the cheapest kind. */
    private static final long BENCHMARK_ORDERS = 10_000_000;

    /** The connection's timers run this often. */
    private static final long LONGEST_SLEEP_NS = Duration.ofMillis(4).toNanos();

    private final Runnable afterClose;
    private final Failovers failovers;
    private final IdleStrategy pacingIdle;

    private static final class Failovers implements ConnectionListener {
        private boolean hasReconnected;
        private long newLeaderNs;

        @Override
        public void onNewLeader(int memberId) {
            newLeaderNs = newLeaderNs == 0 ? System.nanoTime() : newLeaderNs;
        }

        @Override
        public void onReconnected(long connectionId) {
            hasReconnected = true;
        }
    }

    /** Connects to a cluster over a media driver of its own, as another process would. */
    public MarketClient(LocalCluster cluster) {
        this(new ClusterAccess(cluster));
    }

    /** Connects to an exchange, whose access is closed with this client. */
    public MarketClient(ExchangeAccess access) {
        this(
                own -> access.connect(PARTICIPANT, own),
                access.idleStrategy(),
                access.patience,
                access::close,
                new Failovers());
    }

    /** Connects a participant to an exchange, whose access stays open. */
    MarketClient(ExchangeAccess access, String participant) {
        this(
                own -> access.connect(participant, own),
                access.idleStrategy(),
                access.patience,
                () -> {},
                new Failovers());
    }

    /** Connects over a media driver that another one has opened. */
    public MarketClient(ConnectionConfig config) {
        this(own -> ExchangeConnection.connect(config, own), config.idle(), TIMEOUT, () -> {}, new Failovers());
    }

    /** Connects a participant to any exchange. */
    public static MarketClient of(ExchangeEndpoint exchange, String participant) {
        return new MarketClient(
                own -> exchange.connect(participant, own), exchange.idleStrategy(), TIMEOUT, () -> {}, new Failovers());
    }

    private MarketClient(
            Function<ConnectionListener, ExchangeConnection> connect,
            IdleStrategy idle,
            Duration timeout,
            Runnable afterClose,
            Failovers failovers) {
        super(connect(connect, failovers, afterClose), idle::idle, timeout, IOException::new);
        this.pacingIdle = idle;
        this.afterClose = afterClose;
        this.failovers = failovers;
    }

    private static ExchangeConnection connect(
            Function<ConnectionListener, ExchangeConnection> connect, Failovers failovers, Runnable afterFailure) {
        try {
            return connect.apply(failovers);
        } catch (RuntimeException e) {
            afterFailure.run();
            throw e;
        }
    }

    /** Polls until a message is due, and does not sleep past that time. */
    void awaitDue(long dueNs) {
        while (System.nanoTime() - dueNs < 0) {
            if (!(pacingIdle instanceof WakingIdle)) {
                poll();
            } else if (connection().poll() == 0) {
                long sleepNs = Math.min(LONGEST_SLEEP_NS, dueNs - System.nanoTime());
                WakingIdle.awaitDriver(pacingIdle, sleepNs, sleepNs);
            }
        }
    }

    /** Opens a market: genesis, a session, an account, and instruments from id 1 on in continuous trading. */
    public void open(String name, int instruments, SessionListener listener) throws IOException {
        sendGenesis(1 << 20);
        openAfterGenesis(name, instruments, listener);
    }

    /** The same on an exchange that has its genesis. */
    public void openAfterGenesis(String name, int instruments, SessionListener listener) throws IOException {
        attach(name, listener);
        ExchangeSession session = session();
        send(() -> session.defineAccount(ACCOUNT, 1, ""));
        for (int i = 1; i <= instruments; i++) {
            int id = i;
            send(() ->
                    session.defineInstrument(id, "BENCH" + id, "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, MAX_QUANTITY));
            send(() -> session.tradingPhase(id, TradingPhase.CONTINUOUS));
        }
        awaitAnswers();
    }

    /** Gives the genesis of a benchmark, whose exchange keeps so many bytes of reports for each session. */
    public void sendGenesis(long ringBytes) throws IOException {
        sendGenesis(ringBytes, MessageLimits.MAX_RULES_VERSION);
    }

    /** The same for nodes that may know only older rules. */
    public void sendGenesis(long ringBytes, int rulesVersion) throws IOException {
        GenesisParameters usual = GenesisParameters.of(1, ClockMode.LOG, PARTICIPANT);
        begin(new GenesisParameters(
                usual.clusterId(),
                usual.shard(),
                rulesVersion,
                usual.clockMode(),
                usual.transactTimeNs(),
                usual.operator(),
                BENCHMARK_ORDERS,
                usual.maxFillsPerCommand(),
                usual.maxAuctionOrders(),
                usual.maxWorkPerStep(),
                ringBytes,
                usual.ringBytesTotal(),
                usual.maxInstruments(),
                usual.maxParticipants(),
                usual.maxAccounts(),
                usual.maxSessions(),
                usual.maxConnections()));
    }

    /** Gives a new exchange its genesis; fails if it has one. */
    public void begin(GenesisParameters parameters) throws IOException {
        RejectReason answer = sendGenesis(parameters);
        // The connection's copy is refused if the first was taken and its answer lost.
        boolean mayBeOwn = answer == RejectReason.GENESIS_EXISTS && (failovers.hasReconnected || newLeaderNs() != 0);
        if (answer != RejectReason.NONE && !mayBeOwn) {
            throw new IOException("the exchange rejected the genesis: " + answer);
        }
    }

    /** Attaches a session to a market that another client has opened. */
    public void attach(String name, SessionListener listener) throws IOException {
        attach(session(PARTICIPANT, name, MAX_UNANSWERED), listener);
    }

    /** Begins to attach one of many sessions; {@code maxUnanswered}, a power of two, bounds its messages under way. */
    public ExchangeSession attach(String name, int maxUnanswered, SessionListener listener) {
        return connection().openSession(session(PARTICIPANT, name, maxUnanswered), listener);
    }

    /** A session that resends orders of any age, because a flow has its result only with every row. */
    static SessionConfig session(String participant, String name, int maxUnanswered) {
        return SessionConfig.of(participant, name)
                .maxUnacknowledged(maxUnanswered)
                .maxAge(SessionConfig.UNLIMITED);
    }

    /** Makes {@link #newLeaderNs} wait for the next new leader. */
    public void forgetLeader() {
        failovers.newLeaderNs = 0;
    }

    /** When a new leader was first heard of, as {@link System#nanoTime} has it; 0 before. */
    public long newLeaderNs() {
        return failovers.newLeaderNs;
    }

    /** Reads what has come, without idling; returns how much was done. */
    public int pollOnly() {
        return connection().poll();
    }

    @Override
    public void close() {
        super.close();
        afterClose.run();
    }
}
