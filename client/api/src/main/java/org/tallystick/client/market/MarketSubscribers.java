package org.tallystick.client.market;

import java.util.Arrays;
import java.util.Set;
import org.agrona.collections.IntHashSet;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/** Passes market data to those who want its symbol. A call may add or remove subscribers. */
final class MarketSubscribers implements MarketListener {
    private record Subscriber(MarketListener listener, Set<String> symbols, IntHashSet renamedIds) {
        MarketListener of(ReplicaBook book) {
            return symbols.isEmpty() || symbols.contains(book.symbol) || renamedIds.contains(book.instrumentId)
                    ? listener
                    : NOBODY;
        }
    }

    private static final MarketListener NOBODY = new MarketListener() {};

    private Subscriber[] all = {};

    void add(MarketListener listener, Set<String> symbols) {
        remove(listener);
        all = Arrays.copyOf(all, all.length + 1);
        all[all.length - 1] = new Subscriber(listener, symbols, new IntHashSet());
    }

    boolean isEmpty() {
        return all.length == 0;
    }

    void remove(MarketListener listener) {
        all = Arrays.stream(all).filter(each -> each.listener != listener).toArray(Subscriber[]::new);
    }

    @Override
    public void onInstrument(ReplicaBook book) {
        for (Subscriber each : all) {
            each.of(book).onInstrument(book);
        }
    }

    /** Those who want a book by its present symbol keep it under the next. */
    void beforeRename(ReplicaBook book) {
        for (Subscriber each : all) {
            if (each.symbols.contains(book.symbol)) {
                each.renamedIds.add(book.instrumentId);
            }
        }
    }

    @Override
    public void onAmended(ReplicaBook book, String previousSymbol) {
        for (Subscriber each : all) {
            each.of(book).onAmended(book, previousSymbol);
        }
    }

    @Override
    public void onDelisted(ReplicaBook book) {
        for (Subscriber each : all) {
            each.of(book).onDelisted(book);
            each.renamedIds.remove(book.instrumentId);
        }
    }

    @Override
    public void onPhase(ReplicaBook book, TradingPhase previous) {
        for (Subscriber each : all) {
            each.of(book).onPhase(book, previous);
        }
    }

    @Override
    public void onTrade(ReplicaBook book, long tradeId, long price, long quantity, AggressorSide aggressor) {
        for (Subscriber each : all) {
            each.of(book).onTrade(book, tradeId, price, quantity, aggressor);
        }
    }

    @Override
    public void onIndicative(ReplicaBook book) {
        for (Subscriber each : all) {
            each.of(book).onIndicative(book);
        }
    }

    @Override
    public void onUncross(ReplicaBook book, long price, long volume) {
        for (Subscriber each : all) {
            each.of(book).onUncross(book, price, volume);
        }
    }

    @Override
    public void onBust(ReplicaBook book, long tradeId, long price, long quantity) {
        for (Subscriber each : all) {
            each.of(book).onBust(book, tradeId, price, quantity);
        }
    }

    @Override
    public void onProtection(ReplicaBook book) {
        for (Subscriber each : all) {
            each.of(book).onProtection(book);
        }
    }

    @Override
    public void onNextPhase(ReplicaBook book) {
        for (Subscriber each : all) {
            each.of(book).onNextPhase(book);
        }
    }

    @Override
    public void onOrder(ReplicaBook book, BookChange change, long orderId, Side side, long price, long displayedQty) {
        for (Subscriber each : all) {
            each.of(book).onOrder(book, change, orderId, side, price, displayedQty);
        }
    }

    @Override
    public void onLevel(ReplicaBook book, Side side, long price, long quantity, int orders) {
        for (Subscriber each : all) {
            each.of(book).onLevel(book, side, price, quantity, orders);
        }
    }

    @Override
    public void onBook(ReplicaBook book) {
        for (Subscriber each : all) {
            each.of(book).onBook(book);
        }
    }

    @Override
    public void onCommit(long seq, long timeNs) {
        for (Subscriber each : all) {
            each.listener.onCommit(seq, timeNs);
        }
    }

    @Override
    public void onCaughtUp() {
        for (Subscriber each : all) {
            each.listener.onCaughtUp();
        }
    }

    @Override
    public void onStale() {
        for (Subscriber each : all) {
            each.listener.onStale();
        }
    }

    @Override
    public void onRestored(long generation) {
        for (Subscriber each : all) {
            each.listener.onRestored(generation);
        }
    }
}
