package org.tallystick.client.trading;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;

/** The books of one venue. Its feed starts on demand, and listeners join when it has caught up: they hear no history. */
final class VenueBooks {
    private record Watcher(MarketListener listener, List<String> symbols) {}

    private final ExchangeEndpoint endpoint;
    private final String suffix;
    private final Catalogue catalogue;
    private final InstrumentSearch search;
    private final ArrayDeque<Watcher> joining = new ArrayDeque<>();
    private final Map<String, ReplicaBook> bySymbol = new HashMap<>();
    private MarketFeed feed;
    private long instrumentChanges;
    private boolean isClosed;

    /** It has read to the newest event, and the feed has not noticed yet that it has caught up. */
    private boolean isAtBarrier;

    VenueBooks(ExchangeEndpoint endpoint, Catalogue catalogue, InstrumentSearch search) {
        this.endpoint = endpoint;
        this.catalogue = catalogue;
        this.search = search;
        suffix = catalogue.suffix;
    }

    void watch(MarketListener listener, List<String> symbols) {
        start();
        joining.add(
                new Watcher(listener, symbols.stream().map(this::withoutVenue).toList()));
    }

    void unwatch(MarketListener listener) {
        joining.removeIf(watcher -> watcher.listener == listener);
        if (feed != null) {
            feed.unsubscribe(listener);
        }
    }

    ReplicaBook book(String symbol) {
        start();
        if (isClosed || !isCurrent()) {
            return null;
        }
        followInstruments();
        ReplicaBook book = bySymbol.get(symbol);
        return book != null ? book : bySymbol.computeIfAbsent(symbol, name -> feed.book(withoutVenue(name)));
    }

    private void start() {
        if (feed == null && !isClosed) {
            feed = connect(new MarketFeed().qualify(suffix).preferViewOf(catalogue.participantId), endpoint);
        }
    }

    /** The exchange of a backtest holds its events itself. */
    static MarketFeed connect(MarketFeed feed, ExchangeEndpoint endpoint) {
        return endpoint instanceof EventRecord events
                ? feed.follow(events, endpoint.idleStrategy())
                : feed.takeovers(endpoint.takeovers()).connect(endpoint.eventStreamConfig());
    }

    int poll() {
        if (feed == null) {
            return 0;
        }
        int work;
        try {
            work = feed.poll();
        } catch (Throwable e) {
            // A feed that has failed would throw for ever, and orders have to go on.
            stop();
            throw e;
        }
        admit();
        return work;
    }

    /** Reads to the end of a transaction, and no further. */
    void readTo(long eventSeq, Duration timeout) {
        if (feed == null) {
            return;
        }
        try {
            isAtBarrier = feed.pollUntil(eventSeq, timeout);
        } catch (Throwable e) {
            stop();
            throw e;
        }
        if (!isAtBarrier) {
            throw new TradingException(
                    "the books have not reached event " + eventSeq + " in " + timeout.toMillis() + " ms");
        }
        admit();
    }

    private boolean isCurrent() {
        return isAtBarrier || feed.isCaughtUp();
    }

    private void followInstruments() {
        if (isCurrent() && instrumentChanges != feed.market().instrumentChanges()) {
            instrumentChanges = feed.market().instrumentChanges();
            bySymbol.clear();
            List<ReplicaBook> books = feed.market().books();
            if (books.size() != catalogue.instruments.names().size()
                    || !books.stream().allMatch(this::isInCatalogue)) {
                search.update();
            }
        }
    }

    private boolean isInCatalogue(ReplicaBook book) {
        Tradable known = catalogue.instrument(book.instrumentId());
        return known != null && known.describes(book);
    }

    private void admit() {
        followInstruments();
        isAtBarrier &= !feed.isCaughtUp();
        while (isCurrent() && !joining.isEmpty()) {
            Watcher watcher = joining.remove();
            feed.subscribe(watcher.listener, watcher.symbols.toArray(String[]::new));
            watcher.listener.onCaughtUp();
        }
    }

    void close() {
        isClosed = true;
        stop();
    }

    private void stop() {
        CloseHelper.close(feed);
        feed = null;
        isAtBarrier = false;
        bySymbol.clear();
        instrumentChanges = 0;
    }

    private String withoutVenue(String symbol) {
        return symbol.substring(0, symbol.length() - suffix.length());
    }
}
