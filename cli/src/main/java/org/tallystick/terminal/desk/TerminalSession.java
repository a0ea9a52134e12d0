package org.tallystick.terminal.desk;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.ListedLedger;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.order.Listing;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.Progress;

/**
 * A session for a person: one request at a time, and all that it caused. Its name is leased, so that any number of
 * commands use a few sessions again and again. Its orders stay when it closes.
 */
public final class TerminalSession implements AutoCloseable {
    /** Fewer are read before a line of progress could be. */
    static final long MANY_EVENTS = 100_000;

    private final Desks desks;
    private final RemoteExchange exchange;

    /** Null unless it is one of the desks at all shards, which have the session's name and the media driver in common. */
    private final String sharedName;

    private final IdleStrategy idle;
    private final DeskDirectory directory = new DeskDirectory(this);
    private final ReasonFacts bounds = new ReasonFacts();
    private Inbox inbox = new Inbox();
    private SessionLease lease;
    private int maxInstruments = MessageLimits.MAX_INSTRUMENTS;
    private int maxAccounts;
    private ExchangeConnection connection;
    private ExchangeSession session;
    private RequestClient requests;
    private String participant;
    private Duration timeout;
    private boolean isClosed;
    private int rulesVersion = 1;
    private long eventSeq;
    private long seqBeforeRequest;
    private long timeNs;

    TerminalSession(Desks desks, ConnectionOptions options) {
        this(desks, open(options), null);
    }

    TerminalSession(Desks desks, RemoteExchange exchange, String sharedName) {
        this.desks = desks;
        this.exchange = exchange;
        this.sharedName = sharedName;
        idle = exchange.idleStrategy();
    }

    private static RemoteExchange open(ConnectionOptions options) {
        try {
            return options.open();
        } catch (IllegalStateException e) {
            throw CommandFailure.unavailable(e);
        }
    }

    /** Prepares for a command. */
    void begin(ConnectionOptions options, boolean givesGenesis) {
        timeout = options.timeout();
        if (session == null) {
            lease = sharedName == null ? exchange.leaseSession("tally") : null;
            RejectReason refusal = attach(desks.interruptibly(() -> options.participant(exchange)));
            if (refusal == RejectReason.NO_GENESIS && givesGenesis) {
                desks.interruptibly(() -> options.ensureGenesis(exchange));
                refusal = attach(participant);
            }
            if (refusal != null) {
                throw CommandFailure.sessionRejected(refusal, participant, this::participantNames);
            }
        }
        catchUp();
    }

    /** Returns why the session was refused, or null. */
    private RejectReason attach(String name) {
        CloseHelper.quietClose(connection);
        connection = null;
        participant = name;
        inbox = new Inbox();
        connection = desks.interruptibly(() -> exchange.connect(name, inbox));
        // The answer must still arrive in time if the feed process is down.
        connection.recoveryTimeout(
                Collections.min(List.of(timeout.dividedBy(2), ExchangeConnection.DEFAULT_RECOVERY_TIMEOUT)));
        session = connection.openSession(SessionConfig.of(name, lease == null ? sharedName : lease.name()), inbox);
        // Each command has a time-out of its own, which read() keeps.
        requests = new RequestClient(session, SessionConfig.UNLIMITED, SystemNanoClock.INSTANCE);
        read(() -> 0, () -> 0, () -> session.isEstablished() || inbox.refusal != null);
        return session.isEstablished() ? null : inbox.refusal;
    }

    /** For a correction; none where the key does not act for the operator. */
    private List<String> participantNames() {
        try {
            if (attach(ConnectionOptions.OPERATOR) != null) {
                return List.of();
            }
            catchUp();
            return directory.participants().stream()
                    .map(NameDirectory.Participant::name)
                    .toList();
        } catch (CommandFailure e) {
            return List.of();
        }
    }

    /** Asks a question that changes nothing. Reports come in order, so all of the requests before it are here then. */
    public void catchUp() {
        RequestOutcome answer = ask(session.listing()::requestPage);
        // Version 1 of the rules has no lists.
        bounds.check(answer, "CommandRejected", "The exchange did not return the list.");
        learn(answer.first(ListEndDecoder::new));
        requireRules(Rules.Feature.CONTROLS);
    }

    private void learn(ListEndDecoder end) {
        rulesVersion = end.rulesVersion();
        eventSeq = end.eventSeq();
        maxInstruments = end.maxInstruments();
        maxAccounts = end.maxAccounts();
        timeNs = end.header().transactTime();
        if (end.clockMode() == ClockMode.FLOW) {
            // The time belongs to the flows: the terminal leaves it where it is.
            session.transactTimeNs(timeNs);
        }
        bounds.with("genesis.rulesVersion", end.rulesVersion())
                .with("genesis.maxOpenOrders", end.maxOpenOrders())
                .with("genesis.maxFillsPerCommand", end.maxFillsPerCommand())
                .with("genesis.maxAuctionOrders", end.maxAuctionOrders())
                .with("genesis.maxWorkPerStep", end.maxWorkPerStep())
                .with("genesis.maxInstruments", end.maxInstruments())
                .with("genesis.maxParticipants", end.maxParticipants())
                .with("genesis.maxAccounts", end.maxAccounts());
    }

    /** A reader whose results are complete when it returns them. */
    public ListReader lists() {
        return ListReader.blocking(session, this::ask);
    }

    private <T> T check(CompletableFuture<T> list) {
        try {
            return ListReader.resultOf(list);
        } catch (ListReader.PageException e) {
            bounds.check(e.outcome(), "CommandRejected", "The exchange did not return the list.");
            throw e;
        }
    }

    void read(NameDirectory names, ListKind... kinds) {
        names.genesis(rulesVersion, maxInstruments, maxAccounts);
        check(names.read(lists(), kinds));
    }

    /** All entries of a list. */
    public <D extends MessageDecoderFlyweight> List<D> list(ListKind kind, Supplier<D> entry) {
        return list(kind, entry, any -> true);
    }

    /** The wanted entries of a list. */
    public <D extends MessageDecoderFlyweight> List<D> list(ListKind kind, Supplier<D> entry, Predicate<D> isWanted) {
        return list(session.listing().begin(kind), entry, isWanted, Integer.MAX_VALUE);
    }

    /** The same as values, as with {@code Limit::of}. */
    public <D extends MessageDecoderFlyweight, T> List<T> list(
            ListKind kind, Supplier<D> entry, Function<D, T> value, Predicate<T> isWanted) {
        return list(kind, entry).stream().map(value).filter(isWanted).toList();
    }

    /** The first wanted entries of a listing. */
    public <D extends MessageDecoderFlyweight> List<D> list(
            Listing listing, Supplier<D> entry, Predicate<D> isWanted, int most) {
        List<D> entries = new ArrayList<>();
        check(lists().pages(
                        own -> listing,
                        page -> page.all(entry).stream()
                                .filter(isWanted)
                                .limit(most - entries.size())
                                .forEach(entries::add),
                        () -> entries.size() >= most));
        return entries;
    }

    /** Walks through lists of money.  */
    public ListedLedger ledger(Function<ExchangeCommands, LedgerListing> lists) {
        return check(lists.apply(session).submit(page -> CompletableFuture.completedFuture(ask(page))));
    }

    /** Sends a question that changes nothing, and again if reports of its answer are lost. */
    public RequestOutcome ask(LongSupplier question) {
        RequestOutcome answer;
        do {
            answer = await(requests.submit(question));
        } while (answer.hasLostReports());
        return answer;
    }

    /**
     * Sends a request, and returns its outcome: applied or refused. If that stays unknown, the failure names the command
     * that finds out, without its first word.
     */
    public RequestOutcome request(LongSupplier request, Supplier<String> findOut) {
        desks.checkInterrupt();
        seqBeforeRequest = eventSeq;
        CompletableFuture<RequestOutcome> pending = requests.submit(request);
        try {
            catchUp();
            await(pending);
        } catch (CommandFailure e) {
            requests.abandon();
            if (RequestClient.outcomeOf(pending).status() == RequestOutcome.Status.NOT_SENT) {
                throw e;
            }
            // Else a shell would send it again whenever the exchange comes back.
            close();
            throw CommandFailure.outcomeUnknown(e.getMessage(), onShard(findOut), participant);
        }
        RequestOutcome outcome = RequestClient.outcomeOf(pending);
        if (outcome.status() == RequestOutcome.Status.UNKNOWN) {
            throw CommandFailure.outcomeUnknown("The session has lost its reports.", onShard(findOut), participant);
        }
        return outcome;
    }

    private String onShard(Supplier<String> command) {
        return command.get() + (sharedName == null ? "" : " --shard " + shard());
    }

    /** As {@link #request} for several requests at once. Their reports must fit into the smallest ring together. */
    public List<RequestOutcome> requestAll(List<LongSupplier> all, Supplier<String> findOut) {
        desks.checkInterrupt();
        List<CompletableFuture<RequestOutcome>> earlier =
                all.subList(0, all.size() - 1).stream().map(requests::submit).toList();
        RequestOutcome last = request(all.get(all.size() - 1), findOut);
        return Stream.concat(earlier.stream().map(this::await), Stream.of(last)).toList();
    }

    private RequestOutcome await(CompletableFuture<RequestOutcome> pending) {
        try {
            read(requests::work, () -> 0, pending::isDone);
        } finally {
            if (!pending.isDone()) {
                requests.abandon();
            }
        }
        return RequestClient.outcomeOf(pending);
    }

    /** Polls a reader until it is done. The time-out begins anew whenever its place moves. */
    public void read(IntSupplier reader, LongSupplier place, BooleanSupplier isDone) {
        read(reader, place, isDone, () -> null);
    }

    /** The same for a connected feed. A time-out names the feed process that is missing. */
    public void read(MarketFeed feed, BooleanSupplier isDone) {
        read(feed::poll, feed::seq, isDone, feed::obstacle);
    }

    /** The same for a reader that may know why it waits. */
    public void read(IntSupplier reader, LongSupplier place, BooleanSupplier isDone, Supplier<String> obstacle) {
        long seen = place.getAsLong();
        long seenNs = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (place.getAsLong() != seen) {
                seen = place.getAsLong();
                seenNs = System.nanoTime();
            } else if (System.nanoTime() - seenNs >= timeout.toNanos()) {
                throw CommandFailure.timedOut(timeout, obstacle.get());
            }
            try {
                idle(reader.getAsInt());
            } catch (AccessRefusedException e) {
                throw CommandFailure.of(e);
            }
        }
    }

    /** Connects a feed, and reads all events up to this desk's last request. The caller closes the feed. */
    public void read(MarketFeed feed, PrintWriter err) {
        past().connect(feed);
        read(feed::poll, feed::seq, () -> feed.seq() >= eventSeq, feed::obstacle, err);
    }

    /** Shows the progress while the reader is far from the present. */
    void read(
            IntSupplier reader,
            LongSupplier place,
            BooleanSupplier isDone,
            Supplier<String> obstacle,
            PrintWriter err) {
        try (Progress progress = Progress.on(err, "", "", 0)) {
            BooleanSupplier showsProgress = () -> {
                long seq = place.getAsLong();
                if (seq > 0 && eventSeq - seq > MANY_EVENTS) {
                    progress.onProgress("reading " + 100 * seq / eventSeq + " % of the events", "", 0, 0);
                }
                return isDone.getAsBoolean();
            };
            read(reader, place, showsProgress, obstacle);
        }
    }

    /** Then there is no event stream, whatever the key's roles. */
    public boolean isThroughGateway() {
        return exchange.eventStreamConfig().isThroughGateway();
    }

    /** One round of waiting, after so much other work. Throws after Ctrl-C, and where the session has ended. */
    public void idle(int work) {
        desks.checkInterrupt();
        if (inbox.end != null || isClosed) {
            throw CommandFailure.unavailable(
                    "The connection is lost" + (inbox.end == null ? "" : ": " + inbox.end) + ".");
        }
        idle.idle(work + desks.poll());
    }

    int poll() {
        return isClosed || connection == null ? 0 : connection.poll();
    }

    boolean isUsable() {
        return !isClosed && session.isEstablished();
    }

    /** Whether the connection has ended because its key was revoked. */
    public boolean isRevoked() {
        return connection.refusal() != null && connection.refusal().reason() == RejectReason.KEY_REVOKED;
    }

    /** Whether the exchange has a leader that this desk reaches. */
    public boolean isConnected() {
        return session.isEstablished();
    }

    /** The oldest report that nobody has asked for, or null. */
    Object nextNews() {
        return isUsable() ? inbox.news.poll() : null;
    }

    /** What is known of the exchange and the participant, for the sentence of a reason. */
    public ReasonFacts facts() {
        return new ReasonFacts()
                .with(bounds)
                .with("participant.name", participant)
                .with("session.participantId", participant)
                .with("participant.roles", String.join(", ", directory.self().roleNames()));
    }

    public boolean hasSolvency() {
        return new Rules(rulesVersion).has(Rules.Feature.SOLVENCY);
    }

    public boolean hasFairClearing() {
        return new Rules(rulesVersion).has(Rules.Feature.FAIR_CLEARING);
    }

    /** The version of the rules that the exchange follows. */
    public int rulesVersion() {
        return rulesVersion;
    }

    /**
     * Ends the command if the exchange's rules lack a feature. Only a command of several requests needs this, so that it does
     * not stop halfway: the exchange itself rejects a request that its rules lack.
     */
    public void requireRules(Rules.Feature feature) {
        if (!new Rules(rulesVersion).has(feature)) {
            throw new CommandFailure(
                    RejectReason.UNSUPPORTED_RULES, bounds.sentence("CommandRejected", RejectReason.UNSUPPORTED_RULES));
        }
    }

    public ExchangeSession session() {
        return session;
    }

    public ExchangeEndpoint exchange() {
        return exchange;
    }

    /** The number that the user's file or option gives this cluster, or {@link ExchangeEndpoint#ANY_SHARD}. */
    public int shard() {
        return exchange.shard();
    }

    public DeskDirectory directory() {
        return directory;
    }

    public String participant() {
        return participant;
    }

    /** The newest event when the command began, or its last request was answered. */
    public long eventSeq() {
        return eventSeq;
    }

    /** Engine time at that moment. */
    public long timeNs() {
        return timeNs;
    }

    /** An event before all that the last request caused. */
    public long seqBeforeRequest() {
        return seqBeforeRequest;
    }

    /** The newest report of the last transfer that this desk has sent to another shard; null before the first. */
    public ShardTransferReportDecoder newestTransfer() {
        return inbox.transfer;
    }

    public PastEvents pastEvents() {
        return new PastEvents(this, desks);
    }

    public OwnPast past() {
        return new OwnPast(this, desks);
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            CloseHelper.quietCloseAll(connection, sharedName == null ? exchange : null, lease);
        }
    }
}
