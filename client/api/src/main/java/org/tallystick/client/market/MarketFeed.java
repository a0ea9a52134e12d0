package org.tallystick.client.market;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.FrameReader;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.codecs.schema.Names;

/**
 * Books, trades, phases, auctions, drop copies and positions from the event stream.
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
 * <p>It applies whole transactions, so everything is consistent between two calls of {@link #poll}. It has no thread, and
 * serves one thread at a time. Once the books have reached their size, it allocates nothing.
 */
public final class MarketFeed implements AutoCloseable {
    private final FeedState state;
    private EventStreamReader reader;
    private IdleStrategy idle;
    private boolean isCaughtUp;

    /** A feed that begins with the first event ever. */
    public MarketFeed() {
        this(new FeedState());
    }

    private MarketFeed(FeedState state) {
        this.state = state;
    }

    /**
     * A feed that goes on where another one was saved.
     *
     * @param saved what {@link #save()} returned
     * @return the feed, without subscribers and not connected
     * @throws IllegalArgumentException where the bytes are damaged
     */
    public static MarketFeed restore(byte[] saved) {
        return new MarketFeed(SavedFeed.read(saved));
    }

    /**
     * A feed that goes on from a file, or from the first event ever if there is no such file.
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
            throw new IOException(file + ": " + e.getMessage() + "; without the file, all events are read again", e);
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
        reader = new EventStreamReader(
                config.checkpoint(checkpoint()).fromSeq(1).topics(FrameReader.ALL_TOPICS), state, nodes);
        idle = config.idle();
        state.hasReader = true;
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
     * Passes on the events themselves, each after the feed has applied it.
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
        int work;
        try {
            work = reader == null ? 0 : reader.poll();
        } catch (EventStreamException e) {
            noteCaughtUp();
            throw e;
        }
        noteCaughtUp();
        return work;
    }

    private void noteCaughtUp() {
        if (reader != null && reader.isCaughtUp() != isCaughtUp) {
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
            if (reader == null) {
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
        if (reader != null) {
            try {
                reader.pollUntil(seq, timeout);
            } catch (EventStreamException e) {
                noteCaughtUp();
                throw e;
            }
            noteCaughtUp();
        }
        return seq() >= seq;
    }

    /** {@return whether it reads from a node, and has all that the node had recorded when the feed came to it} */
    public boolean isCaughtUp() {
        return isCaughtUp;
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

    /** {@return all books and live orders, hidden ones included; only the feed may give it events} */
    public MarketReplica market() {
        return state.market;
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
        state.checkBetweenTransactions();
        return new Checkpoint(state.position, state.seq + 1, state.runningHash);
    }

    /**
     * Saves the state with its checkpoint. Takes time in proportion to live orders, names and positions.
     *
     * @return bytes for {@link #restore}, to be stored in one transaction with what the listeners made
     * @throws IllegalStateException in a listener's call before {@link MarketListener#onCommit}
     */
    public byte[] save() {
        state.checkBetweenTransactions();
        return SavedFeed.write(state);
    }

    /**
     * Saves the state to a file that only its owner can read. A crash leaves the old file or the new one.
     *
     * @param file for {@link #resume}
     * @throws IOException where it cannot be written
     */
    public void save(Path file) throws IOException {
        Path draft = Files.createTempFile(file.toAbsolutePath().getParent(), file.getFileName() + "-", ".tmp");
        try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(save());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Stops reading. The state stays, and may be saved or connected again. */
    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
        reader = null;
        state.hasReader = false;
        isCaughtUp = false;
    }
}
