package org.tallystick.client.market;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.AtomicFile;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.internal.FeedSource;
import org.tallystick.client.transport.GatewayAddress;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.SiteState;

/**
 * Books, trades, phases, auctions, drop copies and positions.
 *
 * <pre>{@code
 * try (MarketFeed feed = new MarketFeed().connect(exchange.eventStreamConfig())) {
 *     feed.awaitCaughtUp(Duration.ofSeconds(10));
 *     feed.subscribe(listener, "ABC");
 *     while (isRunning) {
 *         idle.idle(feed.poll());
 *     }
 * }
 * }</pre>
 *
 * <p>The key decides what it has. With the role {@code view} it has every order and account. With {@code trade} or {@code read}
 * it has its participant's, and what the books display of the others. On the public feed it has only the latter. Through a
 * binary gateway it always has one participant's view: see {@link #preferViewOf}.
 *
 * <p>A new feed starts from the exchange's present state, unless a listener would miss anything by that: see {@link #startAt}.
 *
 * <p>It applies whole transactions, so everything is consistent between two calls of {@link #poll}. It has no thread, and
 * serves one thread at a time. Once the books have reached their size, it allocates nothing.
 */
public final class MarketFeed implements AutoCloseable {
    private final FeedState state = new FeedState();
    private FeedSource source;
    private IdleStrategy idle;
    private boolean isCaughtUp;

    /** A feed that has nothing yet. */
    public MarketFeed() {
        // The state comes when it is connected and polled.
    }

    FeedState state() {
        return state;
    }

    /**
     * A feed that goes on where another one was saved.
     *
     * @param saved what {@link #save()} returned
     * @return the feed, without subscribers and not connected
     * @throws IllegalArgumentException where the bytes are damaged
     */
    public static MarketFeed restore(byte[] saved) {
        MarketFeed feed = new MarketFeed();
        feed.state.load(saved);
        return feed;
    }

    /**
     * A feed that goes on from a file, or a new one if there is no such file.
     *
     * @param file as given to {@link #save(Path)}
     * @return the feed, without subscribers and not connected
     * @throws IOException where the file is damaged or cannot be read
     */
    public static MarketFeed resume(Path file) throws IOException {
        try {
            return restore(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return new MarketFeed();
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage() + "; without the file, the feed starts over", e);
        }
    }

    /**
     * Reads from an exchange, after the last event that the feed has. Does not wait.
     *
     * @param config where the events are; the feed chooses the place and the topics
     * @return this
     */
    public MarketFeed connect(EventStreamConfig config) {
        return connect(config, new EventStreamListener() {});
    }

    /**
     * Reads from an exchange, and tells from which node.
     *
     * @param config where the events are; the feed chooses the place and the topics
     * @param nodes  hears of each change of the node, and why
     * @return this
     */
    public MarketFeed connect(EventStreamConfig config, EventStreamListener nodes) {
        close();
        source = new KeyedSource(state, config, nodes);
        idle = config.idle();
        state.hasReader = true;
        return this;
    }

    /**
     * Reads the public feed, which needs no key. It joins by a snapshot, and again where it has lost a packet. Its
     * {@linkplain #seq numbers} are those of the packets, and it has no events for {@link #tap}. Does not wait.
     *
     * @param config where the publishers are
     * @return this
     * @throws IllegalStateException where the feed has read events
     */
    public MarketFeed connect(PublicFeedConfig config) {
        close();
        source = GatewayAddress.isOne(config.channels().get(0))
                ? new RelayedPublicFeed(state, config)
                : new PublicFeedReader(state, config);
        idle = config.idle();
        return this;
    }

    /**
     * Reads from an exchange in this process.
     *
     * @param events  of that exchange
     * @param waiting called while a method of the feed waits
     * @return this
     */
    @InternalApi
    public MarketFeed follow(EventRecord events, IdleStrategy waiting) {
        close();
        source = events.read(state.checkpoint(), state);
        idle = waiting;
        state.hasReader = true;
        return this;
    }

    /**
     * Says that the listeners of a new feed need nothing before an event, so that it may start from an earlier state. They hear
     * the books of that state as changes, and may hear events between it and this one. Without this call, listeners that are
     * there at the first poll hear everything from the first event on.
     *
     * @param seq number of the event; {@link Long#MAX_VALUE} for whatever comes after the present state
     * @return this
     */
    public MarketFeed startAt(long seq) {
        state.startSeq = Math.max(1, seq);
        return this;
    }

    /**
     * Makes a new feed follow one participant's view at a feed process, although its key may see more. Its listeners then get that
     * participant's past without the events of the others. It does not work without a feed process.
     *
     * @param participantId number of the participant; any other than the key's needs the role {@code view}
     * @return this
     * @throws IllegalStateException where the feed has read already
     */
    public MarketFeed viewOf(int participantId) {
        if (participantId < 1) {
            throw new IllegalArgumentException("no participant has the number " + participantId);
        }
        if (state.seq > 0) {
            throw new IllegalStateException("only a new feed can choose its view");
        }
        state.viewer = participantId;
        return this;
    }

    /**
     * Chooses the view that a new feed follows through a binary gateway, which does not serve the whole market. Without this
     * call, or if the key may not see that participant, it is the view of the key's own; for a bootstrap key, the operator's.
     * It has no effect on a feed that reads from the cluster itself.
     *
     * @param participantId number of the participant
     * @return this
     */
    public MarketFeed preferViewOf(int participantId) {
        state.preferredViewer = participantId;
        return this;
    }

    /**
     * Tells the books of several exchanges apart. The feed's own calls still take the bare symbol.
     *
     * @param suffix what {@link ReplicaBook#symbol} adds, such as ".XTAL"
     * @return this
     */
    public MarketFeed qualify(String suffix) {
        state.suffix = suffix;
        state.bySymbol.values().forEach(book -> book.shownSymbol = book.symbol + suffix);
        return this;
    }

    /** {@return where another source, such as a recording, puts all its events; those that the feed has are skipped} */
    public EventHandler input() {
        return state;
    }

    /**
     * Subscribes to changes from where the feed stands; {@link #book} has the state before them. A second call for a
     * listener replaces its symbols.
     *
     * @param listener takes the changes
     * @param symbols  of the instruments, which may be defined later; none for all
     * @return this
     */
    public MarketFeed subscribe(MarketListener listener, String... symbols) {
        state.subscribers.add(Objects.requireNonNull(listener, "listener"), Set.copyOf(Arrays.asList(symbols)));
        return this;
    }

    /**
     * Ends a subscription.
     *
     * @param listener gets no later change
     */
    public void unsubscribe(MarketListener listener) {
        state.subscribers.remove(listener);
    }

    /**
     * Passes on the events themselves, each after the feed has applied it. A participant's view has the public events and its
     * own, with gaps in their numbers. Of those that it has missed, it tells only the ones about money.
     *
     * @param handler takes the events
     * @return this
     */
    public MarketFeed tap(EventHandler handler) {
        state.taps.add(handler);
        return this;
    }

    /**
     * Reads what has arrived, and calls the listeners. Fails as {@link EventStreamReader#poll} does, and is stale
     * then. After another history, only a new feed is of use.
     *
     * @return how much was done, 0 where the caller may idle
     */
    public int poll() {
        return poll(Long.MAX_VALUE);
    }

    private int poll(long untilSeq) {
        int work;
        try {
            work = source == null ? 0 : source.poll(untilSeq);
        } catch (EventStreamException | AccessRefusedException e) {
            noteCaughtUp();
            throw e;
        }
        noteCaughtUp();
        return work;
    }

    private void noteCaughtUp() {
        if (source != null && source.isCaughtUp() != isCaughtUp) {
            isCaughtUp = !isCaughtUp;
            if (isCaughtUp) {
                state.subscribers.onCaughtUp();
            } else {
                state.subscribers.onStale();
            }
        }
    }

    /**
     * Polls until the feed has caught up.
     *
     * @param patience the time without any event after which it gives up
     * @return whether it has caught up
     */
    public boolean awaitCaughtUp(Duration patience) {
        long before;
        do {
            before = seq();
        } while (!pollUntil(this::isCaughtUp, patience) && seq() > before);
        return isCaughtUp;
    }

    /**
     * Polls until a condition holds.
     *
     * @param condition checked between transactions
     * @param timeout   after which it gives up
     * @return whether it holds
     * @throws IllegalStateException where the feed is not connected
     */
    public boolean pollUntil(BooleanSupplier condition, Duration timeout) {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (source == null) {
                throw new IllegalStateException("the feed is not connected: call connect first");
            }
            if (System.nanoTime() - deadlineNs >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            idle.idle(poll());
        }
        return true;
    }

    /**
     * Reads up to the end of a transaction, and no further.
     *
     * @param seq     number of the transaction's last event
     * @param timeout after which it gives up
     * @return whether the feed has the event
     */
    public boolean pollUntil(long seq, Duration timeout) {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (source != null && seq() < seq && System.nanoTime() - deadlineNs < 0) {
            idle.idle(poll(seq));
        }
        noteCaughtUp();
        return seq() >= seq;
    }

    /** {@return whether it reads from a node, and has all that the node had recorded when the feed came to it} */
    public boolean isCaughtUp() {
        return isCaughtUp;
    }

    /** {@return why it waits for a feed process, for the message of a caller that gives up; null where it does not} */
    public String obstacle() {
        if (outdatedSite() != null) {
            return outdatedSite().getMessage();
        }
        return source == null ? null : source.obstacle();
    }

    /**
     * An instrument and its book.
     *
     * @param symbol of the instrument
     * @return the book, which follows the feed; null where no event has defined the symbol
     */
    public ReplicaBook book(String symbol) {
        return state.bySymbol.get(symbol);
    }

    /** {@return all books, and the live orders that the key may see; only the feed may give it events} */
    public MarketReplica market() {
        return state.market;
    }

    /** {@return whether it has every order and account, which takes the role {@code view}; known once it has an event} */
    public boolean hasWholeMarket() {
        return state.viewer == FeedState.WHOLE_MARKET;
    }

    /** {@return the names and owners of instruments, accounts, sessions and participants} */
    public Names names() {
        return state.names;
    }

    /** {@return the participants' reports} */
    public DropCopy dropCopy() {
        return state.dropCopy;
    }

    /** {@return the accounts' positions; a fill is in them when its drop copy is told} */
    public Positions positions() {
        return state.positions;
    }

    /** {@return balances, margins, marks and the positions in derivatives; only the feed may give it events} */
    public LedgerReplica ledger() {
        return state.market.ledger();
    }

    /** {@return the number of the last event applied, 0 before the first} */
    public long seq() {
        return state.seq;
    }

    /** {@return the engine time of that event} */
    public long timeNs() {
        return state.timeNs;
    }

    /** {@return the log position of that event; a report with this position or a lower one is in the feed} */
    public long logPosition() {
        return state.logPosition;
    }

    /**
     * Where a reader goes on after the feed's last event.
     *
     * @return the place, for any node
     * @throws IllegalStateException in a listener's call before {@link MarketListener#onCommit}
     */
    public Checkpoint checkpoint() {
        return state.checkpoint();
    }

    /**
     * Saves the state with its checkpoint. Takes time in proportion to live orders, names and positions.
     *
     * @return bytes for {@link #restore}, to be stored in one transaction with what the listeners made
     * @throws IllegalStateException in a listener's call before {@link MarketListener#onCommit}
     */
    public byte[] save() {
        state.checkBetweenTransactions();
        return SavedFeed.write(state, state.viewer);
    }

    /**
     * Saves the state to a file that only its owner can read. A crash leaves the old file or the new one.
     *
     * @param file for {@link #resume}
     * @throws IOException where it cannot be written
     */
    public void save(Path file) throws IOException {
        byte[] saved = save();
        AtomicFile.ownerOnly(file).forced().write(saved);
    }

    /** Stops reading. The state stays, and may be saved or connected again. */
    @Override
    public void close() {
        CloseHelper.close(source);
        source = null;
        state.hasReader = false;
        isCaughtUp = false;
    }

    /** {@return the generation of the last restore from a backup that it has read, or 0} */
    public long generation() {
        return state.generation;
    }

    /**
     * Shares what the client has seen of takeovers, so that the feed refuses an old site. Call it before {@code connect}.
     *
     * @param seen as from {@code ExchangeEndpoint.takeovers()}
     * @return this
     */
    public MarketFeed takeovers(Takeovers seen) {
        seen.add(state.names.clusterId(), state.takeoverId);
        state.site = new SiteCheck(seen);
        return this;
    }

    /** {@return why it has refused the last site that answered, or null} It keeps trying all its addresses. */
    public OutdatedSiteException outdatedSite() {
        if (source == null || source.isCaughtUp()) {
            return null;
        }
        return source instanceof KeyedSource keyed ? keyed.outdatedSite() : state.site.refusal();
    }

    /** {@return whether the site trades, is closed after a restore, or is retired} */
    public SiteState siteState() {
        return state.siteState;
    }
}
