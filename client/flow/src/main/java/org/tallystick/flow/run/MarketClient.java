package org.tallystick.flow.run;

import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.GenesisAckDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.node.local.LocalCluster;

/** A connection of one participant, which waits for the exchange as long as elections and restarts may take. */
public final class MarketClient implements AutoCloseable, ConnectionListener {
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

    private final Runnable afterClose;
    private final ExchangeConnection connection;
    private final IdleStrategy idle;
    private final Duration patience;
    private ExchangeSession session;
    private boolean hasReconnected;
    private RejectReason genesisAnswer;
    private long newLeaderNs;

    /** Connects to a cluster over a media driver of its own, as another process would. */
    public MarketClient(LocalCluster cluster) {
        this(new ClusterAccess(cluster));
    }

    /** Connects to an exchange, whose access is closed with this client. */
    public MarketClient(ExchangeAccess access) {
        this(access, PARTICIPANT, access::close);
    }

    /** Connects a participant to an exchange, whose access stays open. */
    MarketClient(ExchangeAccess access, String participant) {
        this(access, participant, () -> {});
    }

    private MarketClient(ExchangeAccess access, String participant, Runnable afterClose) {
        this.afterClose = afterClose;
        idle = access.idleStrategy();
        patience = access.patience;
        try {
            connection = access.connect(participant, this);
        } catch (RuntimeException e) {
            afterClose.run();
            throw e;
        }
    }

    /** Connects over a media driver that another one has opened. */
    public MarketClient(ConnectionConfig config) {
        afterClose = () -> {};
        idle = config.idle();
        patience = TIMEOUT;
        connection = ExchangeConnection.connect(config, this);
    }

    /** Opens a market: genesis, a session, an account, and instruments from id 1 on in continuous trading. */
    public void open(String name, int instruments, SessionListener listener) throws IOException {
        sendGenesis(1 << 20);
        attach(name, listener);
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
        GenesisParameters usual = GenesisParameters.of(1, ClockMode.LOG, PARTICIPANT);
        begin(new GenesisParameters(
                usual.clusterId(),
                usual.shard(),
                usual.rulesVersion(),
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
        boolean mayBeOwn = answer == RejectReason.GENESIS_EXISTS && (hasReconnected || newLeaderNs != 0);
        if (answer != RejectReason.NONE && !mayBeOwn) {
            throw new IOException("the exchange refused the genesis: " + answer);
        }
    }

    /** Gives the genesis and returns the answer: {@code NONE} if it was taken. */
    RejectReason sendGenesis(GenesisParameters parameters) throws IOException {
        send(() -> connection.sendGenesis(parameters));
        await("the genesis is answered", () -> genesisAnswer != null);
        return genesisAnswer;
    }

    /** Attaches a session to a market that another client has opened. */
    public void attach(String name, SessionListener listener) throws IOException {
        attach(SessionConfig.of(PARTICIPANT, name).maxUnacknowledged(MAX_UNANSWERED), listener);
    }

    /** Attaches a session and waits until it is established. */
    public ExchangeSession attach(SessionConfig config, SessionListener listener) throws IOException {
        session = connection.openSession(config, listener);
        if (!connection.awaitEstablished(session)) {
            throw new IOException(
                    "the exchange did not establish the session " + config.participant() + "/" + config.session());
        }
        return session;
    }

    /** Begins to attach one of many sessions; {@code maxUnanswered}, a power of two, bounds its messages under way. */
    public ExchangeSession attach(String name, int maxUnanswered, SessionListener listener) {
        return connection.openSession(SessionConfig.of(PARTICIPANT, name).maxUnacknowledged(maxUnanswered), listener);
    }

    /** The session that was attached last, of those that were waited for. */
    public ExchangeSession session() {
        return session;
    }

    /** Makes {@link #newLeaderNs} wait for the next new leader. */
    public void forgetLeader() {
        newLeaderNs = 0;
    }

    /** When a new leader was first heard of, as {@link System#nanoTime} has it; 0 before. */
    public long newLeaderNs() {
        return newLeaderNs;
    }

    /** Reads what has come, and idles if nothing has. */
    public int poll() {
        int work = connection.poll();
        idle.idle(work);
        return work;
    }

    /** Reads what has come, without idling; returns how much was done. */
    public int pollOnly() {
        return connection.poll();
    }

    public boolean isOpen() {
        return connection.isOpen();
    }

    /** Sends a message again and again until the exchange takes it, and returns its clientSeq. */
    public long send(LongSupplier message) throws IOException {
        long[] result = {message.getAsLong()};
        if (result[0] < 0) {
            await("the exchange takes a message", () -> (result[0] = message.getAsLong()) > 0);
        }
        return result[0];
    }

    /** Polls until everything that the session has sent is answered. */
    public void awaitAnswers() throws IOException {
        await("every message is answered", () -> session.unacknowledged() == 0);
    }

    /** Polls until a condition holds, and longer while reports come; {@code what} ends the sentence of the failure. */
    public void await(String what, BooleanSupplier condition) throws IOException {
        long beganNs = System.nanoTime();
        long reportSeq = session == null ? 0 : session.nextReportSeq();
        while (!condition.getAsBoolean()) {
            poll();
            if (session != null && session.nextReportSeq() != reportSeq) {
                reportSeq = session.nextReportSeq();
                beganNs = System.nanoTime();
            }
            if (!connection.isOpen() || System.nanoTime() - beganNs > patience.toNanos()) {
                throw new IOException("waited in vain until " + what + ": " + obstacle());
            }
        }
    }

    private String obstacle() {
        if (!connection.isConnected()) {
            RuntimeException failure = connection.lastFailure();
            return (connection.isOpen() ? "no leader takes the connection" : "the connection has ended")
                    + (failure == null ? "" : "; the last failure was " + failure.getMessage());
        }
        if (session != null && !session.isEstablished()) {
            return session.isEnded() ? "the session has ended" : "the exchange does not establish the session";
        }
        return "the exchange is connected, but no report came for " + patience.toSeconds() + " s"
                + (session == null ? "" : "; unanswered messages: " + session.unacknowledged());
    }

    @Override
    public void onGenesisAck(GenesisAckDecoder ack) {
        genesisAnswer = RejectReason.NONE;
    }

    @Override
    public void onConnectionMessageReject(MessageRejectDecoder reject) {
        genesisAnswer = genesisAnswer == null ? reject.reason() : genesisAnswer;
    }

    @Override
    public void onNewLeader(int memberId) {
        newLeaderNs = newLeaderNs == 0 ? System.nanoTime() : newLeaderNs;
    }

    @Override
    public void onReconnected(long connectionId) {
        hasReconnected = true;
    }

    @Override
    public void close() {
        connection.close();
        afterClose.run();
    }
}
