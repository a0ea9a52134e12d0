package org.tallystick.flow.run;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;

/** Runs a flow through a client session, the Raft log and the engine; makes its files of the recorded event stream. */
public final class SessionRunner {
    /** The stage that sends the rows. */
    public static final String SENDING = "sending";

    /** The stage that reads the event stream; its progress counts events, that of all others bytes of the flow. */
    public static final String READING = "reading the event stream";

    /** Few enough messages under way for the session's ring to hold all their reports. */
    private static final int MAX_UNANSWERED = 4096;

    private static final int ROWS_A_STEP = 64;
    /** Rows between two looks at the answers. Each look ends a bundle before it is full. */
    private static final int ROWS_A_POLL = 256;

    private static final long EVENTS_A_STEP = 100_000;

    private final FlowRun run;
    private final Supplier<? extends ExchangeAccess> opener;
    private final long ratePerSecond;
    private final FlowRun.Listener listener;
    private final Disruption disruption;
    private final RoundTrips roundTrips;
    private final RowLedger ledger = new RowLedger();
    private ClockMode clock = ClockMode.FLOW;
    private RowFeed feed;
    private FlowEntry entry;
    private MoneyFiles money;
    private long bytesSent;
    private long firstRowNs;

    /** Prepares a run at a rate in rows a second, 0 for as fast as it goes; it closes the exchange that it opens. */
    public SessionRunner(
            FlowRun run, Supplier<? extends ExchangeAccess> opener, long ratePerSecond, FlowRun.Listener listener) {
        this(run, opener, ratePerSecond, listener, Disruption.NONE, new RoundTrips());
    }

    /** Prepares a run that a disruption may hold, and whose answers another thread may watch. */
    public SessionRunner(
            FlowRun run,
            Supplier<? extends ExchangeAccess> opener,
            long ratePerSecond,
            FlowRun.Listener listener,
            Disruption disruption,
            RoundTrips roundTrips) {
        this.run = run;
        this.opener = opener;
        this.ratePerSecond = ratePerSecond;
        this.listener = listener;
        this.disruption = disruption;
        this.roundTrips = roundTrips;
    }

    /** Sets the clock of a new exchange. With {@code LOG}, commands carry no times, so plain ones travel as rows. */
    public SessionRunner clock(ClockMode mode) {
        clock = mode;
        return this;
    }

    public RunSummary run() throws IOException {
        Instruments instruments = InstrumentsFile.read(run.instruments());
        ImpliedRows implied = new ImpliedRows(instruments, run.protection());
        FlowReader reader = FlowReader.open(run.flow(), instruments);
        reader.warnTo(listener::onWarning);

        try (RowBatches batches = new RowBatches(reader);
                ExchangeAccess exchange = opener.get()) {
            RunFiles.clear(run.out());
            RowBatches.Batch batch = batches.next();
            long beganNs = System.nanoTime();
            try (FlowEntry opened = new FlowEntry(exchange, run, listener)) {
                entry = opened;
                entry.open(instruments, clock, batch.startNs(), MAX_UNANSWERED, roundTrips);
                implied.after(entry.participant, entry.earlierOpenOrders());
                feed = new RowFeed(
                        entry.session,
                        entry.numbers,
                        ledger,
                        implied,
                        entry.rulesVersion,
                        entry.client::send,
                        this::applies);
                feed.isTimed = clock == ClockMode.FLOW;
                feed.define(instruments, listener::onWarning);
                firstRowNs = System.nanoTime();
                for (; batch != null; batch = batches.next()) {
                    feed.defineAccounts(batch.newAccounts);
                    send(batch, reader.fileLength());
                }
                money = new MoneyFiles(instruments, feed, entry.client::list);
                entry.client.send(entry.session::hash);
                entry.client.await("all rows are answered", () -> roundTrips.lastEventSeq() > 0);
            }
            listener.onIgnoredColumns(reader.ignoredColumns());
            listener.onAccountsWithoutOrders(reader.accountsWithoutOrders());
            return writeFiles(exchange, instruments, System.nanoTime() - beganNs);
        }
    }

    private void send(RowBatches.Batch batch, long fileLength) throws IOException {
        MarketClient client = entry.client;
        for (int i = 0; i < batch.count; i++) {
            if (i % ROWS_A_POLL == 0) {
                client.pollOnly();
            }
            if (i % ROWS_A_STEP == 0) {
                long sent = bytesSent + (batch.bytesRead - bytesSent) * i / batch.count;
                listener.onProgress(SENDING, sent, fileLength);
                while (disruption.isHolding(sent, fileLength)) {
                    client.poll();
                }
            }
            FlowRow row = batch.rows[i];
            feed.prepare(row);
            long intendedNs = pace();
            boolean isNextDue = !hasRate() || System.nanoTime() - dueNs(feed.rows() + 1) >= 0;
            if (isNextDue) {
                client.connection().beginBundle();
            }
            if (feed.count(row)) {
                roundTrips.sent(entry.session.nextClientSeq(), intendedNs);
                feed.send(row);
            }
            if (!isNextDue) {
                client.connection().endBundle();
            }
        }
        // The next batch may not have been read yet.
        client.connection().endBundle();
        bytesSent = batch.bytesRead;
    }

    /** The reports of earlier rows could push its answer out of the ring, so they are awaited first. */
    private boolean applies(LongSupplier change) throws IOException {
        entry.client.connection().endBundle();
        entry.client.awaitAnswers();
        return entry.client.request(change).status() == RequestOutcome.Status.APPLIED;
    }

    private boolean hasRate() {
        return ratePerSecond != 0 && !disruption.isOver();
    }

    /** Waits until the next row is due and returns when that was; without a rate, it is due now. */
    private long pace() {
        if (!hasRate()) {
            return System.nanoTime();
        }
        long intendedNs = dueNs(feed.rows());
        entry.client.awaitDue(intendedNs);
        return intendedNs;
    }

    private long dueNs(long rowsBefore) {
        return firstRowNs + disruption.firstOfBurst(rowsBefore) * TimeUnit.SECONDS.toNanos(1) / ratePerSecond;
    }

    private RunSummary writeFiles(ExchangeAccess exchange, Instruments instruments, long wallNs) throws IOException {
        long last = roundTrips.lastEventSeq();
        try (RunFiles files = new RunFiles(
                        run,
                        instruments,
                        entry.numbers,
                        ledger,
                        entry.session.sessionId(),
                        entry.lastSeqBefore(),
                        listener);
                EventStreamReader events = exchange.events(files)) {
            readTo(last, events, exchange.patience, listener);
            money.write(run.out(), files::symbol);
            files.endRefusals();
            RunSummary.Log log = new RunSummary.Log(
                    exchange.durability, ratePerSecond, roundTrips.histogramNs, last, entry.earlier());
            return files.finish(exchange.mode, feed, roundTrips.marketHash, roundTrips.stateHash, wallNs, log);
        }
    }

    /** Reads events up to one that is known to be there, and tells how far it is. */
    static void readTo(long last, EventStreamReader events, Duration patience, FlowRun.Listener listener)
            throws IOException {
        while (events.nextSeq() <= last) {
            long before = events.nextSeq();
            boolean done = events.pollUntil(Math.min(last, before + EVENTS_A_STEP), patience);
            if (!done && events.nextSeq() == before) {
                throw new IOException("the event stream ends at event " + (before - 1) + ", expected " + last);
            }
            listener.onProgress(READING, events.nextSeq() - 1, last);
        }
    }

    /** Something that is done to an exchange while a flow runs through it; asked by the thread that sends the rows. */
    public interface Disruption {
        /** Nothing is done. */
        Disruption NONE = (sent, total) -> false;

        /** Begins what is due at this byte of the flow, and returns whether the flow has to wait there for now. */
        boolean isHolding(long sent, long total);

        /** The row whose time this one shares, counted from 0. Rows that are due together travel in a bundle. */
        default long firstOfBurst(long row) {
            return row;
        }

        /** Whether the rest of the flow need not keep to its rate, since nothing more is going to be done. */
        default boolean isOver() {
            return false;
        }
    }
}
