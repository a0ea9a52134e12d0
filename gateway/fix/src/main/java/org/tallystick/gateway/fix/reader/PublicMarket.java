package org.tallystick.gateway.fix.reader;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.access.ExchangeEndpoint;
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
        feed = new MarketFeed().subscribe(new Changes()).connect(exchange.publicFeedConfig());
    }

    private final class Changes implements MarketListener {
        @Override
        public void onBook(ReplicaBook book) {
            of(book).forEach(follower -> follower.onBook(book));
        }

        @Override
        public void onPhase(ReplicaBook book, TradingPhase previous) {
            of(book).forEach(follower -> follower.onPhase(book, previous));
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
