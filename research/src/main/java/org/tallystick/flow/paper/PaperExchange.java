package org.tallystick.flow.paper;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;

/**
 * An embedded exchange whose other side is a flow. A strategy gets the {@link Trader} that it would get at a cluster, and
 * its orders queue and trade in the real engine.
 *
 * <pre>{@code
 * try (PaperExchange paper = PaperExchange.launch(PaperFlow.of(Path.of("day.csv")))) {
 *     Trader me = paper.trader("ME", strategy);
 *     me.watch(strategy, "ABC");
 *     paper.playUntil(Long.MAX_VALUE);
 *     System.out.println(paper.positions("ME"));
 * }
 * }</pre>
 *
 * <p>One thread calls it, its traders and its feed. A row that cannot be read is an {@link IOException}, and ends the flow.
 */
public final class PaperExchange implements ExchangeEndpoint, AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Few enough rows for a session's ring to hold the reports that they cause. */
    private static final int ROWS_A_SKIP = 1024;

    private final List<Trader> traders = new ArrayList<>();
    private final Map<String, Integer> accounts = new HashMap<>();
    private final MarketFeed feed = new MarketFeed();
    private final PaperStatements statements = PaperStatements.of(feed, (closeOut, accountId) -> {});
    private EmbeddedExchange exchange;
    private FlowPlayer player;

    /** A listener of the feed may ask for positions, and the feed must not be polled again then. */
    private boolean isFeedCalling;

    private PaperExchange() {}

    /** Starts a temporary exchange that the caller's thread drives. The flow is paused before its first row. */
    public static PaperExchange launch(PaperFlow flow) throws IOException {
        return launch(
                flow,
                EmbeddedConfig.defaults().durability(Durability.MEMORY).threading(EmbeddedConfig.Threading.CALLER));
    }

    /** The same with a new folder that keeps the record, or with a thread of its own for clients on other threads. */
    public static PaperExchange launch(PaperFlow flow, EmbeddedConfig config) throws IOException {
        PaperExchange paper = new PaperExchange();
        try {
            paper.exchange = EmbeddedExchange.launch(config);
            paper.player = FlowPlayer.open(paper, flow, ClockMode.FLOW);
            paper.feed.connect(paper.eventStreamConfig());
            paper.player.modelQueues(paper.feed, () -> paper.read(paper.player.sync()));
            paper.settle();
            return paper;
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(paper, flow);
            throw e;
        }
    }

    /** Opens a paper account: a participant with one account, both of this name. Returns the account's number. */
    public int account(String name) throws IOException {
        accounts.put(name, player.account(name));
        return accounts.get(name);
    }

    public Trader trader(String name) throws IOException {
        return trader(name, new TraderListener() {});
    }

    /** Opens a paper account unless it is open, and connects a trader, which this exchange polls and closes. */
    public Trader trader(String name, TraderListener listener) throws IOException {
        account(name);
        return drive(Trader.connect(this, TraderConfig.of(name, "paper-" + (traders.size() + 1)), listener));
    }

    /** Polls and closes a trader that a strategy has connected to this endpoint by itself. */
    public Trader drive(Trader trader) {
        traders.add(trader);
        return trader;
    }

    /** Plays rows, and {@linkplain #settle settles} after each, so that a run can be repeated. False at the flow's end. */
    public boolean step(long rows) throws IOException {
        return play(rows, Long.MAX_VALUE, 1);
    }

    /** Steps through the rows up to and including a time, in ns since the epoch. False at the flow's end. */
    public boolean playUntil(long timeNs) throws IOException {
        return play(Long.MAX_VALUE, timeNs, 1);
    }

    /** Gets there faster: the traders hear and answer only once in 1,024 rows. */
    public boolean skipTo(long timeNs) throws IOException {
        return play(Long.MAX_VALUE, timeNs, ROWS_A_SKIP);
    }

    private boolean play(long rows, long timeNs, int rowsATurn) throws IOException {
        settle();
        long played = 0;
        while (played < rows && player.nextTimeNs() <= timeNs && player.step()) {
            if (++played % rowsATurn == 0) {
                settle();
            }
        }
        if (played % rowsATurn != 0) {
            settle();
        }
        return !isEnded();
    }

    /** Lets the traders, then the feed, hear all that has happened and answer it, until nobody sends any more. */
    public void settle() throws IOException {
        boolean isBusy = true;
        while (isBusy) {
            long seq = player.sync();
            isBusy = false;
            for (int i = 0; i < traders.size(); i++) {
                isBusy |= catchUp(traders.get(i));
            }
            if (!isBusy) {
                read(seq);
                isBusy = traders.stream().anyMatch(trader -> trader.pendingRequests() > 0);
            }
        }
    }

    private static boolean catchUp(Trader trader) {
        try {
            return trader.catchUp();
        } catch (TradingException e) {
            // A strategy may close its trader, and the flow goes on. Such a trader fails every request at once.
            if (trader.refresh().isCompletedExceptionally()) {
                return false;
            }
            throw e;
        }
    }

    private void read(long seq) throws IOException {
        if (!isFeedCalling && !pollFeed(() -> feed.pollUntil(seq, PATIENCE))) {
            throw new IOException("timed out waiting for event " + seq + " of the paper exchange");
        }
    }

    private <T> T pollFeed(Supplier<T> poll) {
        isFeedCalling = true;
        try {
            return poll.get();
        } finally {
            isFeedCalling = false;
        }
    }

    /** Sets how fast {@link #poll} plays: 1 as recorded, 0 not at all, infinity as fast as possible. */
    public PaperExchange speed(double factor) {
        player.speed(factor);
        return this;
    }

    /** Plays what is due by the clock, without waiting for the traders, and polls them. Returns 0 where the caller may idle. */
    public int poll() throws IOException {
        int work = player.poll() + exchange.poll();
        work += pollFeed(feed::poll);
        for (int i = 0; i < traders.size(); i++) {
            work += traders.get(i).poll();
        }
        return work;
    }

    /** Whether all rows have been played. */
    public boolean isEnded() {
        return player.isEnded();
    }

    /** Books, trades, drop copies and the flow's time, as of the last step or poll. */
    public MarketFeed feed() {
        return feed;
    }

    /** The positions and profit of a paper account by symbol, with all fills so far. */
    public List<AccountPosition> positions(String name) throws IOException {
        return feed.positions().of(caughtUp(name));
    }

    /** The balances, fees, margins and close-outs of a paper account, with all fills so far. Empty without {@link PaperFlow#money}. */
    public PaperStatement statement(String name) throws IOException {
        return statements.statement(caughtUp(name));
    }

    /** The number of a paper account, once the feed has all events. */
    private int caughtUp(String name) throws IOException {
        if (!accounts.containsKey(name)) {
            throw new IllegalArgumentException(
                    "there is no paper account " + name + "; there are: " + accounts.keySet());
        }
        read(player.sync());
        return accounts.get(name);
    }

    @Override
    public ConnectionConfig connectionConfig(String principal) {
        return exchange.connectionConfig(principal);
    }

    @Override
    public EventStreamConfig eventStreamConfig() {
        return exchange.eventStreamConfig();
    }

    @Override
    public IdleStrategy idleStrategy() {
        return exchange.idleStrategy();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(() -> CloseHelper.closeAll(traders), feed, player, exchange);
    }
}
