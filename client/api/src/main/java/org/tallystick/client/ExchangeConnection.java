package org.tallystick.client;

import io.aeron.exceptions.TimeoutException;
import io.aeron.security.AuthenticationException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.HighResolutionClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.base.JvmFlags;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeFullException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.AeronClusterLink;
import org.tallystick.client.transport.BundlingSender;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.client.transport.GatewayAddress;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.client.transport.TcpLink;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiationResponseDecoder;
import org.tallystick.codecs.entry.OpenRequestEncoder;
import org.tallystick.codecs.entry.RulesUpgradeEncoder;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.types.RejectReason;

/**
 * A connection to an exchange, which carries any number of sessions. It follows the leader of the cluster. Where it is
 * lost, by a restart of the exchange, of the media driver, or by silence, it is made again as its {@link Reconnection}
 * says, and its sessions attach themselves to the new one, losing and repeating nothing.
 *
 * <p>It has no thread: all that happens, happens in {@link #poll}, which has to be called often, at least every few
 * seconds. It does not wait for the exchange, and a loss is told to the listener, not thrown. One thread at a time.
 */
public final class ExchangeConnection implements AutoCloseable {
    /** The default of {@link #recoveryTimeout}. */
    public static final Duration DEFAULT_RECOVERY_TIMEOUT = Duration.ofSeconds(30);

    private final Duration timeout;
    private final IdleStrategy idle;
    private final ConnectionListener listener;
    private final NanoClock clock;
    private final EpochNanoClock wallClock;
    private final LongSupplier tokens;
    private final OpenSessions sessions = new OpenSessions();
    private final Recoveries recoveries;
    private final SiteCheck site;
    private final PendingGenesis pendingGenesis = new PendingGenesis();
    private final UnsafeBuffer out = new UnsafeBuffer(new byte[512]);
    private final Outbound outbound = new Sending();
    private final Link events;
    private final ClusterLink link;
    private final BundlingSender sender;
    private int shard = ConnectionConfig.ANY_SHARD;
    private long nowNs;
    private long lastAttachId;
    private long givenAttachId;
    private boolean hasBeenConnected;
    private boolean hasEnded;
    private boolean hasToldRefusal;

    ExchangeConnection(
            ClusterLink.Factory factory,
            Duration timeout,
            IdleStrategy idle,
            NanoClock clock,
            ConnectionListener listener) {
        this(factory, timeout, idle, clock, HighResolutionClock::epochNanos, new SecureRandom()::nextLong, listener);
    }

    ExchangeConnection(
            ClusterLink.Factory factory,
            Duration timeout,
            IdleStrategy idle,
            NanoClock clock,
            EpochNanoClock wallClock,
            LongSupplier tokens,
            ConnectionListener listener) {
        this(factory, timeout, idle, clock, wallClock, tokens, listener, new Takeovers());
    }

    private ExchangeConnection(
            ClusterLink.Factory factory,
            Duration timeout,
            IdleStrategy idle,
            NanoClock clock,
            EpochNanoClock wallClock,
            LongSupplier tokens,
            ConnectionListener listener,
            Takeovers seen) {
        site = new SiteCheck(seen);
        recoveries = new Recoveries(seen);
        this.wallClock = wallClock;
        this.tokens = tokens;
        this.timeout = timeout;
        this.idle = idle;
        this.listener = listener;
        this.clock = clock;
        nowNs = clock.nanoTime();
        events = new Link();
        link = factory.create(events);
        sender = new BundlingSender(link);
    }

    /**
     * Connects, waiting until the exchange has taken the connection.
     *
     * @param config   how to reach the exchange
     * @param listener hears what concerns no session
     * @return the connection
     * @throws TimeoutException        where there was no answer in time
     * @throws ExchangeFullException   where the leader has no room for the connection
     * @throws AuthenticationException where the exchange does not want this principal
     * @throws IllegalStateException   where Java was started without the {@linkplain JvmFlags flags} that are needed
     */
    public static ExchangeConnection connect(ConnectionConfig config, ConnectionListener listener) {
        return connect(config, listener, new Takeovers());
    }

    /**
     * Connects and waits, or throws an {@link OutdatedSiteException} if it reaches only an old site.
     *
     * @param config   how to reach the exchange
     * @param listener receives what concerns no session
     * @param seen     shared with the client's other connections and readers
     * @return the connection
     */
    public static ExchangeConnection connect(ConnectionConfig config, ConnectionListener listener, Takeovers seen) {
        ExchangeConnection connection = open(config, listener, seen);
        try {
            connection.awaitConnected();
            return connection;
        } catch (Throwable e) {
            connection.close();
            throw e;
        }
    }

    /**
     * Begins to connect, and goes on with it in {@link #poll}, however long it takes.
     *
     * @param config   how to reach the exchange
     * @param listener hears what concerns no session
     * @return the connection, which is not connected yet
     * @throws IllegalStateException where Java was started without the {@linkplain JvmFlags flags} that are needed
     */
    public static ExchangeConnection open(ConnectionConfig config, ConnectionListener listener) {
        return open(config, listener, new Takeovers());
    }

    /**
     * Begins to connect, to a site that has the takeovers that the client has seen.
     *
     * @param config   how to reach the exchange
     * @param listener receives what concerns no session
     * @param seen     shared with the client's other connections and readers
     * @return the connection
     */
    public static ExchangeConnection open(ConnectionConfig config, ConnectionListener listener, Takeovers seen) {
        JvmFlags.checkClient();
        config.validate();
        ExchangeConnection connection = new ExchangeConnection(
                events -> GatewayAddress.isOne(config.ingressChannel())
                        ? new TcpLink(config, events)
                        : new AeronClusterLink(config, events),
                config.timeout(),
                config.idle(),
                SystemNanoClock.INSTANCE,
                HighResolutionClock::epochNanos,
                new SecureRandom()::nextLong,
                listener,
                seen);
        connection.shard = config.shard();
        if (GatewayAddress.isOne(config.ingressChannel())) {
            connection.recoverFrom(() -> EventStreamConfig.of("", List.of(config.ingressChannel()))
                    .feeds(GatewayAddress.ofChannel(config.ingressChannel()).hosts())
                    .key(config.key()));
        }
        return connection;
    }

    /**
     * {@return a connection over a link that loses nothing} Its clock stands still, so it sends the same bytes in every run.
     *
     * @param link     makes the link
     * @param idle     called while a method of the connection waits
     * @param listener receives what concerns no session
     */
    @InternalApi
    public static ExchangeConnection over(ClusterLink.Factory link, IdleStrategy idle, ConnectionListener listener) {
        ExchangeConnection connection =
                new ExchangeConnection(link, SessionConfig.UNLIMITED, idle, () -> 0, () -> 0, () -> 1, listener);
        // A later connection must have higher attach ids.
        connection.lastAttachId = connection.connectionId() << Integer.SIZE;
        return connection;
    }

    private void awaitConnected() {
        long deadlineNs = clock.nanoTime() + timeout.toNanos();
        while (!link.isConnected()) {
            int work = poll();
            if (link.lastFailure() instanceof AuthenticationException refusal) {
                throw refusal;
            }
            if (link.lastFailure() instanceof ExchangeFullException full) {
                throw full;
            }
            if (hasEnded && link.lastFailure() != null) {
                throw link.lastFailure();
            }
            boolean isLate = clock.nanoTime() - deadlineNs >= 0;
            if (outdatedSite() != null && (isLate || link.lastFailure() instanceof OutdatedSiteException)) {
                throw outdatedSite();
            }
            if (isLate) {
                throw new TimeoutException("not connected in " + timeout
                        + (link.lastFailure() == null
                                ? ""
                                : ": " + link.lastFailure().getMessage()));
            }
            idle.idle(work);
        }
    }

    /**
     * Names the feed processes from which its sessions recover reports that the exchange no longer holds. A connection through
     * binary gateways, and one that an {@code ExchangeEndpoint} has made, knows them already.
     *
     * @param history asked whenever reports are missing; its feeds and its key count
     * @return this connection
     */
    public ExchangeConnection recoverFrom(Supplier<EventStreamConfig> history) {
        return recoverFrom(history, () -> true);
    }

    /**
     * As {@link #recoverFrom(Supplier)}, for an exchange that may run without a feed process.
     *
     * @param history    asked whenever reports are missing; its feeds and its key count
     * @param isExpected asked then too; if false, each feed process is tried only once
     * @return this connection
     */
    @InternalApi
    public ExchangeConnection recoverFrom(Supplier<EventStreamConfig> history, BooleanSupplier isExpected) {
        recoveries.source = Objects.requireNonNull(history, "history");
        recoveries.isExpected = isExpected;
        return this;
    }

    /**
     * Changes how long a session waits for the next report from a feed process that is behind or unavailable. Newer reports wait
     * meanwhile. Then {@link SessionListener#onReportsLost} names what is left, or a {@linkplain ExchangeSession#restartFrom restart} fails.
     *
     * @param limit 30 s by default, a day at most; 0 to recover nothing
     * @return this connection
     */
    public ExchangeConnection recoveryTimeout(Duration limit) {
        if (limit.isNegative() || limit.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("the recovery timeout must be 0 to a day, not " + limit);
        }
        recoveries.timeout = limit;
        return this;
    }

    /**
     * Begins to attach a session. It is established in some later {@link #poll}.
     *
     * @param config   which session, and how
     * @param listener hears the session
     * @return the session
     */
    public ExchangeSession openSession(SessionConfig config, SessionListener listener) {
        config.validate();
        nowNs = clock.nanoTime();
        ExchangeSession session = new ExchangeSession(outbound, config, listener);
        sessions.add(session.dialog(), nowNs);
        if (hasEnded) {
            session.dialog().onConnectionLost(true);
        } else if (link.isConnected()) {
            session.dialog().onConnected();
        }
        return session;
    }

    /**
     * Polls until a session is established. Reading missed reports from a history does not count towards the timeout.
     *
     * @param session that was opened on this connection
     * @return whether it is; false where it was refused, has ended, or the time ran out
     */
    public boolean awaitEstablished(ExchangeSession session) {
        long deadlineNs = clock.nanoTime() + timeout.toNanos();
        while (!session.isEstablished() && !session.isEnded() && clock.nanoTime() - deadlineNs < 0) {
            idle.idle(poll());
            if (session.isRecovering()) {
                deadlineNs = clock.nanoTime() + timeout.toNanos();
            }
        }
        return session.isEstablished();
    }

    /**
     * Sends the first command of a log. Answered by {@link ConnectionListener#onGenesisAck} or
     * {@link ConnectionListener#onConnectionMessageReject}. Until then it is sent again to each new leader and on each
     * new connection. If only its answer was lost, the answer is {@code GENESIS_EXISTS}.
     *
     * @param genesis what never changes
     * @return a positive number, or a negative result of {@link ExchangeSession}; then nothing was sent
     */
    public long sendGenesis(GenesisParameters genesis) {
        endBundle();
        return pendingGenesis.send(shard == ConnectionConfig.ANY_SHARD ? genesis : genesis.withShard(shard), link, out);
    }

    /**
     * Asks for a newer version of the rules; the connection's principal needs the role operator. Answered by {@link
     * ConnectionListener#onRulesUpgraded} or {@link ConnectionListener#onConnectionMessageReject}. It is not repeated by
     * itself where it is lost. Repeat it after {@code MEMBERS_NOT_READY}, too: a node that has just started needs a moment.
     *
     * @param rulesVersion wanted from now on
     * @return a positive number, or a negative result of {@link ExchangeSession}; then nothing was sent
     */
    public long sendRulesUpgrade(int rulesVersion) {
        new RulesUpgradeEncoder()
                .wrapAndApplyHeader(out, 0, new MessageHeaderEncoder())
                .rulesVersion(rulesVersion);
        return sender.offer(out, 0, MessageHeaderEncoder.ENCODED_LENGTH + RulesUpgradeEncoder.BLOCK_LENGTH);
    }

    /**
     * Opens the market after a restore; it needs an operator's {@code admin} key. Answered by {@link
     * ConnectionListener#onOpenAck} or {@link ConnectionListener#onConnectionMessageReject}. Repeat it if neither comes.
     *
     * @param keepsOrders false to cancel the restored orders first
     * @return a positive number, or a negative result of {@link ExchangeSession}; then nothing was sent
     */
    public long sendOpenRequest(boolean keepsOrders) {
        new OpenRequestEncoder()
                .wrapAndApplyHeader(out, 0, new MessageHeaderEncoder())
                .keepOrders((short) (keepsOrders ? 1 : 0));
        return sender.offer(out, 0, MessageHeaderEncoder.ENCODED_LENGTH + OpenRequestEncoder.BLOCK_LENGTH);
    }

    /**
     * Lets the commands of all its sessions travel together, from now until {@link #endBundle} or the next {@link #poll}.
     * Call it before commands that are ready at the same time: a bundle costs the exchange far less than its commands alone.
     * Each command keeps its number, its transaction and its answer. A full bundle leaves at once, and a command that stays
     * alone is sent as it is. It has no effect where the exchange takes no bundles, or where a bundle has begun already.
     *
     * <p>While the exchange is behind, a poll leaves the bundle to a later poll, for a millisecond at most.
     */
    public void beginBundle() {
        sender.begin();
    }

    /** Sends the commands that were collected since {@link #beginBundle}. Under back pressure, a later poll sends them. */
    public void endBundle() {
        sender.end();
    }

    /**
     * Reads what has arrived, and does what is due. What a listener throws is thrown from here.
     *
     * @return how much was done, 0 where the caller may idle
     */
    public int poll() {
        if (hasEnded) {
            return 0;
        }
        nowNs = clock.nanoTime();
        if (link.isConnected() && site.isOvertaken()) {
            sender.discard();
            link.onOutdated();
        }
        sender.endInPoll(nowNs);
        if (events.undelivered > 0) {
            events.deliverBundle();
        }
        int work = link.poll(nowNs) + recoveries.poll();
        if (hasToldRefusal == (outdatedSite() == null)) {
            hasToldRefusal = !hasToldRefusal;
            if (hasToldRefusal) {
                listener.onOutdatedSite(outdatedSite());
            }
        }
        if (!link.isConnected()) {
            return work;
        }
        pendingGenesis.resend(link, out);
        // What sessions resend is ready together.
        sender.begin();
        try {
            return work + sessions.poll(nowNs);
        } finally {
            sender.endInPoll(nowNs);
        }
    }

    /** {@return whether the connection lives; false once it has ended, and does not come back} */
    public boolean isOpen() {
        return !hasEnded;
    }

    /** {@return whether the exchange is connected now; false before the first connection, and between two} */
    public boolean isConnected() {
        return link.isConnected();
    }

    /** {@return why the last attempt to connect has failed, or null} */
    public RuntimeException lastFailure() {
        return link.lastFailure();
    }

    /** {@return the number that the exchange's log gives this connection; another one after each reconnection} */
    public long connectionId() {
        return link.connectionId();
    }

    /** {@return what the key signed: the cluster's id and the connection's participant; null for a name alone} */
    public Handshake.Challenge challenge() {
        return link.proof() == null ? null : link.proof().challenge();
    }

    /** {@return the refusal of its key or name that has ended the connection, or null} */
    public AccessRefusedException refusal() {
        return link.lastFailure() instanceof AccessRefusedException refusal ? refusal : null;
    }

    /** {@return why it has refused the last site that answered, or null} It keeps trying all its addresses. For any thread. */
    public OutdatedSiteException outdatedSite() {
        return site.refusal();
    }

    /** {@return a sentence if the last site that answered was refused or is retired, else null} For any thread. */
    public String siteObstacle() {
        return site.obstacle();
    }

    NanoClock clock() {
        return clock;
    }

    RejectReason genesisAnswer() {
        return pendingGenesis.answer();
    }

    /**
     * Ends the connection. Sessions that should end with it are terminated before. It waits until a binary gateway has taken
     * all that was sent, which takes a round trip, or until that gateway has been silent for 2 s.
     */
    @Override
    public void close() {
        hasEnded = true;
        recoveries.close();
        link.beginClose();
        sender.end();
        link.close();
    }

    private final class Sending implements Outbound {
        @Override
        public long offer(DirectBuffer buffer, int offset, int length) {
            return sender.offer(buffer, offset, length);
        }

        @Override
        public long offerCommand(DirectBuffer buffer, int offset, int length, long inFlight) {
            sender.onInFlight(inFlight);
            return sender.offerCommand(buffer, offset, length);
        }

        @Override
        public boolean beginBundle() {
            return sender.begin();
        }

        @Override
        public void endBundle() {
            sender.end();
        }

        @Override
        public void onBundlesTaken(boolean areTaken, boolean areRowsTaken, boolean areMarksTaken) {
            sender.areTaken(areTaken, areRowsTaken, areMarksTaken);
        }

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public void wake(SessionDialog dialog) {
            sessions.wake(dialog);
        }

        @Override
        public long newAttachId(SessionDialog dialog) {
            // Rises with the clock, so that a later attachment has a higher one, from whichever process it comes.
            lastAttachId = Math.max(lastAttachId + 1, wallClock.nanoTime());
            // An id from a wrong clock stays with its session, and does not spread to the others.
            givenAttachId = Math.max(lastAttachId, dialog.usedAttachId() + 1);
            while (sessions.byAttachId(givenAttachId) != null) {
                givenAttachId++;
            }
            sessions.attachId(givenAttachId, dialog);
            return givenAttachId;
        }

        @Override
        public boolean isAhead(long attachId) {
            return attachId > wallClock.nanoTime() && attachId < MessageLimits.MAX_SEQUENCE - Integer.MAX_VALUE;
        }

        @Override
        public ReportRecovery recover(ReportDelivery session, long fromReportSeq) {
            return recoveries.begin(session, fromReportSeq);
        }

        @Override
        public ReportRecovery defer(ReportDelivery session, long fromReportSeq) {
            return recoveries.defer(session, fromReportSeq);
        }

        @Override
        public long clusterId() {
            return hasKey() ? link.proof().clusterId() : 0;
        }

        @Override
        public void onTakeoverKnown(long clusterId, long takeoverId) {
            site.seen().add(clusterId, takeoverId);
        }

        @Override
        public boolean hasKey() {
            return link.proof() != null;
        }

        @Override
        public long newToken() {
            if (hasKey()) {
                return link.proof().attachmentToken(givenAttachId);
            }
            long token;
            do {
                token = tokens.getAsLong();
            } while (token == 0 || token == Long.MIN_VALUE);
            return token;
        }

        @Override
        public void onEstablished(SessionDialog dialog) {
            sessions.established(dialog);
        }
    }

    private final class Link implements ClusterLink.Listener {
        private final AnswerRouter router =
                new AnswerRouter(sessions, pendingGenesis, listener, reason -> link.onCut(reason), this::admitsSite);
        private final BundleReader bundle = new BundleReader();
        /** Messages of the bundle that no listener has got yet, because one threw. */
        private int undelivered;

        @Override
        public SiteCheck site() {
            return site;
        }

        /** A client without a key gets no challenge, and learns of the site only here. */
        private boolean admitsSite(NegotiationResponseDecoder response) {
            boolean isStated = response.takeoverId() != NegotiationResponseDecoder.takeoverIdNullValue();
            boolean isAdmitted = isStated
                    ? site.admits(new StatedSite(response.clusterId(), response.takeoverId(), response.retired() != 0))
                    : challenge() != null || site.admits(StatedSite.ofWord(0, 0));
            if (!isAdmitted) {
                link.onOutdated();
            }
            return isAdmitted;
        }

        @Override
        public void onConnected(long connectionId) {
            boolean isFirst = !hasBeenConnected;
            hasBeenConnected = true;
            pendingGenesis.onPossibleLoss();
            sessions.forEach(SessionDialog::onConnected);
            if (!isFirst) {
                listener.onReconnected(connectionId);
            }
        }

        @Override
        public void onLost(String detail) {
            sender.discard();
            sender.areTaken(false, false, false);
            sessions.forEach(dialog -> dialog.onConnectionLost(false));
            listener.onDisconnected(detail);
        }

        @Override
        public void onEnded(String detail) {
            sender.discard();
            hasEnded = true;
            sessions.forEach(dialog -> dialog.onConnectionLost(true));
            listener.onEnded(detail);
        }

        @Override
        public void onNewLeader(int memberId) {
            sender.discard();
            pendingGenesis.onPossibleLoss();
            sessions.forEach(SessionDialog::onNewLeader);
            listener.onNewLeader(memberId);
        }

        @Override
        public void onMessage(DirectBuffer buffer, int offset, int length) {
            sender.onHeard();
            if (bundle.read(buffer, offset, length)) {
                undelivered = bundle.count();
                deliverBundle();
            } else {
                router.onMessage(buffer, offset, length);
            }
        }

        /** What listeners send in answer to reports that came together, leaves together. */
        private void deliverBundle() {
            sender.begin();
            try {
                while (undelivered > 0 && !hasEnded) {
                    int i = bundle.count() - undelivered--;
                    router.onMessage(bundle.buffer(), bundle.offset(i), bundle.length(i));
                }
            } finally {
                sender.end();
            }
        }
    }
}
