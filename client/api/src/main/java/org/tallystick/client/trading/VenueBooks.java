package org.tallystick.client.trading;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;

/** The books of one venue. Its feed starts on demand, and listeners join when it has caught up: they hear no history. */
final class VenueBooks {
    private record Watcher(MarketListener listener, List<String> symbols) {}

    private final ExchangeEndpoint endpoint;
    private final String suffix;
    private final ArrayDeque<Watcher> joining = new ArrayDeque<>();
    private final Map<String, ReplicaBook> bySymbol = new HashMap<>();
    private MarketFeed feed;
    private boolean isClosed;

    VenueBooks(ExchangeEndpoint endpoint, String suffix) {
        this.endpoint = endpoint;
        this.suffix = suffix;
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
        if (isClosed || !feed.isCaughtUp()) {
            return null;
        }
        ReplicaBook book = bySymbol.get(symbol);
        return book != null ? book : bySymbol.computeIfAbsent(symbol, name -> feed.book(withoutVenue(name)));
    }

    private void start() {
        if (feed == null && !isClosed) {
            feed = new MarketFeed().qualify(suffix).connect(endpoint.eventStreamConfig());
        }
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
        while (feed.isCaughtUp() && !joining.isEmpty()) {
            Watcher watcher = joining.remove();
            feed.subscribe(watcher.listener, watcher.symbols.toArray(String[]::new));
            watcher.listener.onCaughtUp();
        }
        return work;
    }

    void close() {
        isClosed = true;
        stop();
    }

    private void stop() {
        CloseHelper.close(feed);
        feed = null;
        bySymbol.clear();
    }

    private String withoutVenue(String symbol) {
        return symbol.substring(0, symbol.length() - suffix.length());
    }
}
