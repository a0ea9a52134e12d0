package org.tallystick.flow.paper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.tallystick.base.JvmFlags;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.TradingPhase;

/**
 * What all backtests share: a flow that plays into an exchange, and the latencies between that and the strategies. Rows and
 * messages happen in the order of their times, and a message arrives before the rows of its own time. One thread at a time. A row
 * that cannot be read is an {@link UncheckedIOException}.
 */
@InternalApi
public final class SimulatedMarket implements AutoCloseable {
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long IDLE_TIMER_NS = TimeUnit.MINUTES.toNanos(1);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    final Timeline timeline;

    /** Null on a cluster. */
    final BareEngine engine;

    private final PaperFlow flow;
    private final BacktestConfig config;
    private final boolean hasLevels;
    private final ExchangeEndpoint exchange;
    private final EventLog log = new EventLog();
    private final MarketFeed present = new MarketFeed();
    private final MarketFeed reported;
    private MarketFeed published;
    private final PaperStatements statements;
    private final Map<String, BacktestAccount> accounts = new HashMap<>();
    private final IntHashSet paperAccounts = new IntHashSet();
    private final IntHashSet auctions = new IntHashSet();
    private FlowPlayer player;
    private Recording recording;
    private RecordedEnds ends;
    private EventStreamReader clusterEvents;
    private Runnable onNews = () -> {};
    private volatile long seq;
    private long publishedSeq;
    private long reportedSeq;
    private long engineTimeNs;
    private long timerNs;

    private SimulatedMarket(PaperFlow flow, BacktestConfig config, ExchangeEndpoint cluster) throws IOException {
        this.flow = flow;
        this.config = config;
        hasLevels = flow.queueModel().isPresent();
        timeline = new Timeline(config.delays);
        engine = cluster == null ? new BareEngine(log) : null;
        exchange = cluster == null ? engine.endpoint() : cluster;
        present.follow(events(), NoOpIdleStrategy.INSTANCE).subscribe(new MarketListener() {
            @Override
            public void onPhase(ReplicaBook book, TradingPhase previous) {
                if (CallPhases.include(book.phase())) {
                    auctions.add(book.instrumentId());
                } else {
                    auctions.remove(book.instrumentId());
                }
            }
        });
        reported = isResponseDelayed() ? new MarketFeed().follow(reportedEvents(), NoOpIdleStrategy.INSTANCE) : present;
        statements = PaperStatements.of(reported, (closeOut, accountId) -> {});
    }

    /**
     * Opens the market before the first row. It closes the flow.
     *
     * @param cluster a new exchange that others can reach too, or null for the engine alone. The results are the same
     */
    public static SimulatedMarket open(PaperFlow flow, BacktestConfig config, ExchangeEndpoint cluster)
            throws IOException {
        AutoCloseable unfinished = flow;
        try {
            JvmFlags.checkClient();
            flow.checkSymbols(config.fees);
            SimulatedMarket market = new SimulatedMarket(flow, config, cluster);
            unfinished = market;
            market.begin();
            unfinished = null;
            return market;
        } finally {
            CloseHelper.quietClose(unfinished);
        }
    }

    private void begin() throws IOException {
        flow.valuation.fundingPayer = (funding, id) -> accounts.values().forEach(each -> each.payFunding(id, funding));
        player = FlowPlayer.open(exchange, flow, ClockMode.FLOW);
        timeline.nowNs = player.rowTimeNs();
        if (engine == null) {
            clusterEvents = exchange.events(new EventHandler() {
                @Override
                public void onRecordedFrame(DirectBuffer frame) {
                    log.onFrame(frame, 0, frame.capacity());
                }

                @Override
                public void onEvent(
                        long number, int topic, int templateId, DirectBuffer buffer, int offset, int length) {}
            });
        }
        recording = new Recording(player, flow.warnings);
        player.modelQueues(present, this::sync);
        flow.valuation.responses = timeline.response;
        flow.valuation.lastPrices = book -> recording.lastPrice(book, paperAccounts::contains);
        syncAtOnce();
        if (config.endsAsRecorded) {
            ends = new RecordedEnds(recording.feed, present, player.sessionId(), flow);
        }
        if (config.delays.misses(nowNs())) {
            throw new IOException("the latency file has no rows near the flow's start, " + EngineTime.text(nowNs())
                    + ": correct its times, or give constant delays (--latency-ns, or a Latency)");
        }
    }

    /** Opens a paper account unless it is open. With latency, that must happen before the first row. */
    public BacktestAccount account(String name) throws IOException {
        if (!accounts.containsKey(name)) {
            if (timeline.hasLatency() && rowsPlayed() > 0) {
                throw new IllegalStateException("with latency, open the account " + name + " before the first step");
            }
            int id = player.account(name);
            syncAtOnce();
            paperAccounts.add(id);
            accounts.put(name, new BacktestAccount(id, reported, statements, flow, config.fees));
            present.dropCopy().subscribe(name, (participantId, report) -> {
                if (report.execType() == ExecType.NEW) {
                    recording.watch(present.market().book(report.instrumentId()));
                }
            });
        }
        return accounts.get(name);
    }

    /** The exchange itself, without latency. Call {@link #sync} after a command. */
    public ExchangeEndpoint exchange() {
        return exchange;
    }

    /** The events that have happened, for any thread. */
    public EventRecord events() {
        return log.upTo(() -> seq);
    }

    /** The events that market data has brought to the strategies. */
    public EventRecord publishedEvents() {
        return log.upTo(() -> publishedSeq);
    }

    /** The events that responses have brought to them. */
    public EventRecord reportedEvents() {
        return log.upTo(() -> reportedSeq);
    }

    public boolean hasLatency() {
        return timeline.hasLatency();
    }

    public boolean isFeedDelayed() {
        return timeline.feed.isDelayed;
    }

    public boolean isResponseDelayed() {
        return timeline.response.isDelayed;
    }

    /** The market as it is, which a strategy with latency cannot know. */
    public MarketFeed present() {
        return present;
    }

    /** The market of the {@link #publishedEvents}, up to date. */
    public MarketFeed published() {
        if (published == null) {
            published =
                    isFeedDelayed() ? new MarketFeed().follow(publishedEvents(), NoOpIdleStrategy.INSTANCE) : present;
        }
        published.poll();
        return published;
    }

    /** The market of the {@link #reportedEvents}. */
    public MarketFeed reported() {
        return reported;
    }

    public Recording recording() {
        return recording;
    }

    /** Sets what runs after each row and each arrival of a message. */
    public void onNews(Runnable listener) {
        onNews = listener;
    }

    /** Runs a command when it reaches the exchange. */
    public void send(Runnable command) {
        timeline.entry.execute(() -> {
            // Without latency, a command follows the last row at that row's time.
            if (timeline.hasLatency() && engineTimeNs < nowNs()) {
                engineTimeNs = nowNs();
                try {
                    player.advanceTo(engineTimeNs);
                } catch (IOException e) {
                    throw unchecked(e);
                }
                sync();
            }
            command.run();
        });
    }

    /** Runs a response when it reaches the strategy. */
    public void respond(Runnable response) {
        timeline.response.execute(response);
    }

    /** Reads the exchange's new events, and sends them on their way to the strategies. */
    public void sync() {
        long before = seq;
        long last = readEvents();
        if (!timeline.hasLatency()) {
            publishedSeq = last;
            reportedSeq = last;
        } else if (last > before) {
            timeline.feed.execute(() -> publish(last));
            timeline.response.execute(() -> report(last));
        }
    }

    private void syncAtOnce() {
        publishedSeq = readEvents();
        report(publishedSeq);
    }

    private void publish(long last) {
        publishedSeq = Math.max(publishedSeq, last);
    }

    private void report(long last) {
        reportedSeq = Math.max(reportedSeq, last);
        reported.poll();
    }

    private long readEvents() {
        try {
            // A row that is not sent moves the clock too. On a cluster, the question for the last event does that.
            if (engine != null && engine.timeNs() < player.rowTimeNs() && (!timeline.isInRow || followsEachRow())) {
                player.advanceTo(player.rowTimeNs());
            }
            long last = engine == null ? player.sync() : engine.eventSeq();
            if (engine == null && !clusterEvents.pollUntil(last, PATIENCE)) {
                throw new IOException("timed out waiting for event " + last + " of the paper exchange");
            }
            seq = last;
            poll();
            present.poll();
            return last;
        } catch (IOException e) {
            throw unchecked(e);
        }
    }

    /** Keeps the connections to a cluster alive. */
    public void poll() {
        player.readReports();
        if (engine == null) {
            clusterEvents.poll();
        }
    }

    /** Plays rows. After the last row, it delivers what is in flight. */
    public void play(long rows) {
        long first = rowsPlayed();
        playWhile(() -> rows > 0 && (player.isEnded() ? !isEnded() : rowsPlayed() - first < rows));
    }

    /** Plays the rows before a time, and sets the clock to it. */
    public void playBefore(long timeNs) {
        playWhile(() -> {
            Timeline.Message next = timeline.next();
            return player.nextTimeNs() < timeNs
                    || next != null && (next.dueNs() < timeNs || next.dueNs() == timeNs && !next.isOfRow());
        });
        timeline.nowNs = Math.max(nowNs(), timeNs);
    }

    /** Lets time pass while a condition holds, or until nothing is left to happen. */
    public void playWhile(BooleanSupplier condition) {
        boolean hasMore = true;
        while (hasMore && condition.getAsBoolean()) {
            hasMore = advance();
        }
        sync();
    }

    /** Delivers the next message or plays the next row. False if there is neither. */
    boolean advance() {
        Timeline.Message next = timeline.next();
        if (next != null && next.dueNs() <= player.nextTimeNs()) {
            timeline.deliver(next);
        } else if (player.isEnded()) {
            return false;
        } else {
            playRow();
        }
        onNews.run();
        return true;
    }

    private void playRow() {
        timeline.nowNs = Math.max(nowNs(), player.nextTimeNs());
        engineTimeNs = nowNs();
        timeline.isInRow = true;
        try {
            recording.playNextOf(player);
            player.step();

            if (engine != null || followsEachRow()) {
                sync();
            } else {
                poll();
            }
            if (ends != null) {
                ends.correct(player, this::sync);
            }
        } catch (IOException e) {
            throw unchecked(e);
        } finally {
            timeline.isInRow = false;
        }
    }

    private boolean followsEachRow() {
        return ends != null || hasLevels || timeline.hasLatency();
    }

    private static UncheckedIOException unchecked(IOException cause) {
        return new UncheckedIOException(cause.getMessage(), cause);
    }

    /** Measures the {@linkplain Recording#drift drift}, and fires the engine's timer if it is due before the next row. */
    public void endStep() {
        recording.compare(paperAccounts::contains);
        // The timer publishes indicative prices. Outside auctions it only runs the engine's own checks, which may be
        // rare.
        if (engine != null && player.nextTimeNs() - timerNs >= (auctions.isEmpty() ? IDLE_TIMER_NS : TIMER_NS)) {
            timerNs = player.nextTimeNs() - player.nextTimeNs() % TIMER_NS;
            engine.fireTimer();
            sync();
        }
    }

    /** The strategies' time, in ns since the epoch. */
    public long nowNs() {
        return timeline.nowNs;
    }

    /** When the next row is played, or an earlier one reaches the strategies; {@link Long#MAX_VALUE} at the end. */
    public long nextTimeNs() {
        return Math.min(player.nextTimeNs(), timeline.nextNewsNs());
    }

    /** Whether all rows have been played, and have reached the strategies. */
    public boolean isEnded() {
        return player.isEnded() && timeline.nextNewsNs() == Long.MAX_VALUE;
    }

    public long rowsPlayed() {
        return player.rowsPlayed();
    }

    /** The share of the flow's file that has been played; 0 if that is unknown. */
    public double progress() {
        return flow.progress.getAsDouble();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clusterEvents, player, log);
    }
}
