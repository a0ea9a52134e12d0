package org.tallystick.gateway.fix.reader;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListener;
import org.tallystick.client.market.DayStatistics;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.TradingPhase;

/** The public feed, read from the first request for market data on, and who follows each book. For the gateway's thread. */
public final class PublicMarket implements AutoCloseable {
    private final ExchangeEndpoint exchange;
    private final Int2ObjectHashMap<Set<MarketListener>> followers = new Int2ObjectHashMap<>();
    private MarketFeed feed;
    private long staleSinceNs;
    private long day;

    public PublicMarket(ExchangeEndpoint exchange) {
        this.exchange = exchange;
    }

    /** A book that is up to date; null where there is none now. */
    ReplicaBook book(Tradable security) {
        if (feed == null) {
            connect();
        }
        ReplicaBook book = feed.isCaughtUp() ? feed.book(security.symbol()) : null;
        return book != null && book.instrumentId() == security.id() ? book : null;
    }

    /** For how long the books have been out of date; 0 while they are not. */
    long staleForNs(long nowNs) {
        return feed.isCaughtUp() ? 0 : Math.max(1, nowNs - staleSinceNs);
    }

    /** The engine time of the last change that the books show. */
    long timeNs() {
        return feed.timeNs();
    }

    long timeMs() {
        return TimeUnit.NANOSECONDS.toMillis(feed.timeNs());
    }

    /** Those of these entry types that the instrument has now. */
    Map<String, MarketStatistic> statistics(ReplicaBook book, List<String> types) {
        if (types.isEmpty()) {
            return Map.of();
        }
        Map<String, MarketStatistic> found = new TreeMap<>();
        DayStatistics today = book.dayStatistics(feed.timeNs());
        ClearedInstrument cleared = feed.ledger().instrument(book.instrumentId());
        types.forEach(type -> found.computeIfAbsent(type, any -> MarketStatistic.of(type, book, today, cleared)));
        return found;
    }

    void follow(ReplicaBook book, MarketListener follower) {
        followers
                .computeIfAbsent(book.instrumentId(), id -> new LinkedHashSet<>())
                .add(follower);
    }

    void leave(ReplicaBook book, MarketListener follower) {
        of(book).remove(follower);
        if (of(book).isEmpty()) {
            followers.remove(book.instrumentId());
        }
    }

    private Set<MarketListener> of(ReplicaBook book) {
        return Objects.requireNonNullElse(followers.get(book.instrumentId()), Collections.emptySet());
    }

    public int poll() {
        try {
            return feed == null ? 0 : feed.poll();
        } catch (ContradictingNodesException e) {
            // The sessions that followed its books ended with the lost exchange.
            feed.close();
            connect();
            return 1;
        }
    }

    private void connect() {
        Changes changes = new Changes();
        feed = new MarketFeed()
                .takeovers(exchange.takeovers())
                .subscribe(changes)
                .connect(exchange.publicFeedConfig());
        feed.ledger().subscribe(changes);
    }

    /** Whatever may change a statistic counts as a change of the book. */
    private final class Changes implements MarketListener, LedgerListener {
        @Override
        public void onAccount(int accountId) {}

        @Override
        public void onInstrument(int instrumentId) {
            if (followers.containsKey(instrumentId) && feed.ledger().instrument(instrumentId) != null) {
                onBook(feed.market().book(instrumentId));
            }
        }

        @Override
        public void onIndicative(ReplicaBook book) {
            onBook(book);
        }

        @Override
        public void onCommit(long seq, long timeNs) {
            if (TimeUnit.NANOSECONDS.toDays(timeNs) != day) {
                day = TimeUnit.NANOSECONDS.toDays(timeNs);
                onCaughtUp();
            }
        }

        @Override
        public void onCaughtUp() {
            feed.market().books().forEach(this::onBook);
        }

        @Override
        public void onBook(ReplicaBook book) {
            of(book).forEach(follower -> follower.onBook(book));
        }

        @Override
        public void onPhase(ReplicaBook book, TradingPhase previous) {
            of(book).forEach(follower -> follower.onPhase(book, previous));
            onBook(book);
        }

        @Override
        public void onTrade(ReplicaBook book, long tradeId, long price, long quantity, AggressorSide aggressor) {
            of(book).forEach(follower -> follower.onTrade(book, tradeId, price, quantity, aggressor));
        }

        @Override
        public void onBust(ReplicaBook book, long tradeId, long price, long quantity) {
            of(book).forEach(follower -> follower.onBust(book, tradeId, price, quantity));
        }

        @Override
        public void onAmended(ReplicaBook book, String previousSymbol) {
            of(book).forEach(follower -> follower.onAmended(book, previousSymbol));
        }

        @Override
        public void onDelisted(ReplicaBook book) {
            List.copyOf(of(book)).forEach(follower -> follower.onDelisted(book));
        }

        @Override
        public void onStale() {
            staleSinceNs = System.nanoTime();
        }
    }

    @Override
    public void close() {
        CloseHelper.close(feed);
    }
}
