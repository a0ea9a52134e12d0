package org.tallystick.gateway.market;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.market.ReaderState;
import org.tallystick.gateway.common.Worker;

/**
 * Starts a market from a snapshot, and saves it while it runs. A market that starts from a feed process's snapshot
 * lacks its past. A second market then reads the past events aside, and replaces the first when both are at the same
 * event. If the heap does not hold both, the first market stays without its past until the next start.
 */
public final class MarketKeeper implements AutoCloseable {
    private static final Duration STEP = Duration.ofMillis(20);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SAVE_INTERVAL_NS = TimeUnit.MINUTES.toNanos(10);

    /** The market is saved after so many windows of events. A saved one may be twice as far behind, and is still used. */
    private static final int WINDOWS_A_SAVE = 4;

    /** Saving takes at most one part in so many of the time. */
    private static final int SAVE_SHARE = 100;

    /** The served market waits while the other one reads so many last events. */
    private static final int LAST_EVENTS = 1_000;

    private final MarketState market;
    private final SavedMarket file;
    private final StreamProbe probe;
    private final Consumer<String> log;
    private final Worker worker;
    private final CompletableFuture<Void> filled = new CompletableFuture<>();

    /** The market that reads the past; null where none does. */
    private volatile MarketState aside;

    private volatile boolean isSound = true;
    /** What the orders of two markets may take together. The history, the windows and a save need the rest. */
    private long mostOrderBytes = Runtime.getRuntime().maxMemory() / 2;

    private long savedSeq;
    private long savedNs = System.nanoTime();
    private long saveDueNs = savedNs;

    /** {@code onFailure} receives the reason why the past cannot be read. */
    public MarketKeeper(
            MarketState market,
            SavedMarket file,
            StreamProbe probe,
            Consumer<String> log,
            Consumer<RuntimeException> onFailure) {
        this.market = market;
        this.file = file;
        this.probe = probe;
        this.log = log;
        worker = new Worker("gateway-state", this::run, onFailure);
    }

    /** Sets the heap that the orders of two markets may take together, before {@link #restore}. */
    public MarketKeeper mostOrderBytes(long bytes) {
        mostOrderBytes = bytes;
        return this;
    }

    /**
     * Gives the market, which has no event yet, the best state that the exchange confirms. Without any, it stays empty.
     *
     * @param newest asks the exchange for the number of its newest event
     */
    public void restore(LongSupplier newest) {
        EventStreamConfig events = probe.exchange().eventStreamConfig();
        restore(newest, events.feeds().isEmpty() ? null : () -> ReaderState.fetch(events, log));
    }

    /** {@code feeds} asks for the snapshot of a feed process, and is null if there is none to ask. */
    void restore(LongSupplier newest, Supplier<byte[]> feeds) {
        MarketState saved = confirmed(file.load(market.window()), newest, file::refuse);
        savedSeq = saved == null ? 0 : saved.seq();
        long nearEvents = (saved == null ? 1L : 2L * WINDOWS_A_SAVE) * market.window();
        boolean isFar = feeds != null
                && (newest.getAsLong() - savedSeq > nearEvents && 2 * orderBytes(saved) <= mostOrderBytes
                        || !probe.isHeld(saved == null ? Checkpoint.START : saved.checkpoint()));
        MarketState present = isFar ? confirmed(fetch(feeds), newest, this::refuseFetched) : null;
        if (present != null && present.seq() > savedSeq) {
            log.accept("starting from a feed process's snapshot at event " + present.seq());
            market.adopt(present);
            aside = saved == null ? new MarketState(market.window()) : saved;
        } else if (saved != null) {
            log.accept("continuing from its snapshot at event " + savedSeq);
            market.adopt(saved);
            aside = rereading();
        }
        noteFilled();
    }

    /** An empty market to read the past into; null if the served one lacks nothing. */
    private MarketState rereading() {
        return market.start().isWhole() && !market.read(() -> market.model().money.lacksPayments)
                ? null
                : new MarketState(market.window());
    }

    /** The history does not wait for a market that lacks only the payments of its positions. */
    private void noteFilled() {
        if (aside == null || market.start().isWhole()) {
            filled.complete(null);
        }
    }

    private static long orderBytes(MarketState state) {
        return state == null ? 0 : state.read(() -> state.model().orderBytes());
    }

    private MarketState fetch(Supplier<byte[]> feeds) {
        try {
            // No variable holds the bytes, so they are freed before the market is built.
            return Optional.ofNullable(feeds.get())
                    .map(ReaderState::restore)
                    .map(state -> new MarketState(market.window(), state))
                    .orElse(null);
        } catch (IllegalArgumentException e) {
            refuseFetched(e.getMessage());
            return null;
        }
    }

    private void refuseFetched(String why) {
        log.accept("the snapshot of the feed process is rejected: " + why);
    }

    private MarketState confirmed(MarketState state, LongSupplier newest, Consumer<String> refusal) {
        if (state == null) {
            return null;
        }
        if (state.seq() > newest.getAsLong()) {
            refusal.accept("it has " + state.seq() + " events, more than the exchange");
            return null;
        }
        EventStreamException failure = probe.check(state.checkpoint());
        if (failure != null) {
            refusal.accept(failure.getMessage());
        }
        return failure == null ? state : null;
    }

    /** {@return the generation of the market's last event} */
    public long generation() {
        return market.read(() -> market.model().state.feed().generation());
    }

    /** To be called once the market follows the exchange. */
    public void start() {
        worker.start();
    }

    /** {@return what completes when the market has all of its past that nodes and backup hold} */
    public CompletableFuture<Void> filled() {
        return filled.copy();
    }

    /** {@return the last event up to which the past is read} */
    public long filledSeq() {
        MarketState behind = aside;
        return (behind == null ? market : behind).seq();
    }

    void readPast() {
        while (aside != null && !worker.isClosed()) {
            fill();
        }
    }

    private void run() {
        readPast();
        while (!worker.isClosed()) {
            saveIfDue();
            LockSupport.parkNanos(PAUSE_NS);
        }
        if (filledSeq() > savedSeq) {
            save();
        }
    }

    private void fill() {
        MarketState behind = aside;
        EventHandler input = behind.input((seq, topic, templateId, buffer, offset, length) -> {});
        Checkpoint from = behind.checkpoint();
        try (EventRecord.Cursor reader = probe.record().read(from, input)) {
            while (!worker.isClosed() && behind.equals(aside)) {
                approach(reader);
                if (orderBytes(market) + orderBytes(behind) > mostOrderBytes) {
                    giveUpPast("the heap does not hold a second copy of the live orders. A restart tries again");
                } else if (market.seq() - behind.seq() > LAST_EVENTS) {
                    saveIfDue();
                } else if (reader.confirms(from) && market.readPlaced(() -> replace(reader, behind))) {
                    // A snapshot that lacks its past may be completed by a backup.
                    aside = rereading();
                } else {
                    LockSupport.parkNanos(STEP.toNanos());
                }
            }
        } catch (EventsPurgedException e) {
            giveUpPast(e.getMessage());
        }
        noteFilled();
    }

    private void giveUpPast(String why) {
        String lack = market.start().isWhole()
                ? "older positions lack their earlier fees and funding"
                : "candles and recent trades begin with event "
                        + (market.start().afterSeq() + 1);
        log.accept(lack + ": " + why);
        aside = null;
    }

    /** Reads for a moment, and returns whether it has reached the served market. */
    private boolean approach(EventRecord.Cursor reader) {
        long seq = market.seq();
        long deadlineNs = System.nanoTime() + STEP.toNanos();
        IdleStrategy idle = probe.exchange().idleStrategy();
        while (reader.nextSeq() <= seq && System.nanoTime() - deadlineNs < 0) {
            idle.idle(reader.poll(seq));
        }
        return reader.nextSeq() > seq;
    }

    /** Runs while the served market is paused. */
    private boolean replace(EventRecord.Cursor reader, MarketState behind) {
        if (!approach(reader)) {
            return false;
        }
        if (behind.checkpoint().runningHash()
                != market.model().state.feed().checkpoint().runningHash()) {
            throw new ContradictingNodesException("the past events do not lead to the market at event " + market.seq());
        }
        market.adopt(behind);
        return true;
    }

    private void saveIfDue() {
        long nowNs = System.nanoTime();
        long events = filledSeq() - savedSeq;
        if (events > 0
                && nowNs - saveDueNs >= 0
                && (events >= (long) WINDOWS_A_SAVE * market.window() || nowNs - savedNs >= SAVE_INTERVAL_NS)) {
            save();
            savedNs = nowNs;
            saveDueNs = nowNs + SAVE_SHARE * (System.nanoTime() - nowNs);
        }
    }

    /** While the past is read, that work is saved: a feed process gives the present again. */
    private void save() {
        savedSeq = filledSeq();
        if (isSound) {
            file.save(aside == null ? market : aside, aside != null);
        }
    }

    /** Says that the market is of a lost history, or has failed within a transaction. It is not saved again. */
    public void distrust() {
        isSound = false;
    }

    /** Saves the market, and stops. */
    @Override
    public void close() {
        worker.close();
    }
}
