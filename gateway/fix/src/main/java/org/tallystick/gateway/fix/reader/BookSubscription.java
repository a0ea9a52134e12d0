package org.tallystick.gateway.fix.reader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.client.market.LastTrade;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixRoute;
import quickfix.field.MDEntryDate;
import quickfix.field.MDEntryID;
import quickfix.field.MDEntryPx;
import quickfix.field.MDEntrySize;
import quickfix.field.MDEntryTime;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateAction;
import quickfix.field.MsgType;
import quickfix.field.NoMDEntries;
import quickfix.field.NumberOfOrders;

/** One instrument of a MarketDataRequest. It sends the difference between the levels that it has sent and the present ones. */
final class BookSubscription implements MarketListener {
    static final String BID = "0";
    static final String OFFER = "1";
    static final String TRADE = "2";

    private static final char NEW = '0';
    private static final char CHANGE = '1';
    private static final char DELETE = '2';

    /** So that a message of trades stays short. */
    private static final int MOST_TRADES = 200;

    final ReplicaBook book;

    private final Request request;
    private final PublicMarket market;
    private final Subscriptions owner;
    private final List<String> statisticTypes;
    private List<Level> bids = List.of();
    private List<Level> offers = List.of();
    private Map<String, MarketStatistic> statistics = Map.of();
    private FixBody entries = new FixBody("");
    private int count;

    /** The client has no book under the new symbol yet. */
    private boolean isRenamed;

    /** What a MarketDataRequest asks for. */
    record Request(String id, FixRoute route, Set<String> types, int depth, boolean isIncremental) {}

    private record Level(long price, long quantity, int orders) {}

    BookSubscription(Request request, ReplicaBook book, PublicMarket market, Subscriptions owner) {
        this.request = request;
        this.book = book;
        this.market = market;
        this.owner = owner;
        statisticTypes =
                MarketStatistic.TYPES.stream().filter(request.types::contains).toList();
    }

    /** Null for none. */
    FixRoute route() {
        return request.route;
    }

    /** The levels that it keeps at most. */
    int size() {
        return 2 * request.depth;
    }

    FixBody snapshot() {
        bids = levels(BID);
        offers = levels(OFFER);
        FixBody all = new FixBody("");
        bids.forEach(level -> describe(all.add(MDEntryType.FIELD, BID), level));
        offers.forEach(level -> describe(all.add(MDEntryType.FIELD, OFFER), level));
        LastTrade last = !request.types.contains(TRADE)
                ? null
                : book.lastTrades().stream()
                        .filter(trade -> !trade.isBusted())
                        .max(Comparator.comparingLong(LastTrade::tradeId))
                        .orElse(null);
        if (last != null) {
            describe(
                    all.add(MDEntryType.FIELD, TRADE),
                    last.price(),
                    last.quantity(),
                    TimeUnit.NANOSECONDS.toMillis(last.timeNs()));
        }
        statistics = market.statistics(book, statisticTypes);
        statistics.forEach((type, value) -> value.describe(all.add(MDEntryType.FIELD, type)));
        return new FixBody(MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH)
                .add(MDReqID.FIELD, request.id)
                .add(FixFields.SYMBOL, book.symbol())
                .add(NoMDEntries.FIELD, bids.size() + offers.size() + statistics.size() + (last == null ? 0 : 1))
                .add(all);
    }

    /** Whether a requested side of a book has more levels than the request gets. */
    static boolean isDeeper(ReplicaBook book, Request request) {
        return request.types.contains(BID) && hasMore(book.bestBid(), request.depth)
                || request.types.contains(OFFER) && hasMore(book.bestAsk(), request.depth);
    }

    private static boolean hasMore(ReplicaLevel best, int depth) {
        return Stream.iterate(best, Objects::nonNull, ReplicaLevel::next)
                .skip(depth)
                .findAny()
                .isPresent();
    }

    private List<Level> levels(String type) {
        List<Level> levels = new ArrayList<>();
        ReplicaLevel level = !request.types.contains(type) ? null : BID.equals(type) ? book.bestBid() : book.bestAsk();
        for (; level != null && levels.size() < request.depth; level = level.next()) {
            levels.add(new Level(level.price(), level.cappedQuantity(), level.count()));
        }
        return levels;
    }

    private void describe(FixBody entry, Level level) {
        entry.decimal(MDEntryPx.FIELD, level.price, book.priceDecimals())
                .decimal(MDEntrySize.FIELD, level.quantity, book.qtyDecimals())
                .add(NumberOfOrders.FIELD, level.orders);
    }

    private void describe(FixBody entry, long price, long quantity, long timeMs) {
        entry.decimal(MDEntryPx.FIELD, price, book.priceDecimals())
                .decimal(MDEntrySize.FIELD, quantity, book.qtyDecimals())
                .dateAndTime(MDEntryDate.FIELD, MDEntryTime.FIELD, timeMs);
    }

    /** Publishes what has changed. */
    void flush() {
        if (isRenamed) {
            isRenamed = false;
            endMessage();
            count = 0;
            owner.push(route(), snapshot());
            return;
        }
        List<Level> newBids = levels(BID);
        List<Level> newOffers = levels(OFFER);
        Map<String, MarketStatistic> newStatistics = market.statistics(book, statisticTypes);
        if (request.isIncremental) {
            compare(BID, bids, newBids);
            compare(OFFER, offers, newOffers);
            statisticTypes.forEach(type -> compare(type, statistics.get(type), newStatistics.get(type)));
            statistics = newStatistics;
            bids = newBids;
            offers = newOffers;
            endMessage();
        } else if (count > 0
                || !newBids.equals(bids)
                || !newOffers.equals(offers)
                || !newStatistics.equals(statistics)) {
            count = 0;
            owner.push(route(), snapshot());
        }
    }

    private void compare(String type, MarketStatistic before, MarketStatistic after) {
        if (after == null && before != null) {
            entry(DELETE, type, null);
        } else if (after != null && !after.equals(before)) {
            after.describe(entry(before == null ? NEW : CHANGE, type, null));
        }
    }

    /** Both lists begin with the best price. */
    private void compare(String type, List<Level> before, List<Level> after) {
        int old = 0;
        int now = 0;
        while (old < before.size() || now < after.size()) {
            int order = old == before.size()
                    ? 1
                    : now == after.size()
                            ? -1
                            : Long.compare(before.get(old).price, after.get(now).price) * (BID.equals(type) ? -1 : 1);
            if (order < 0) {
                entry(DELETE, type, null).decimal(MDEntryPx.FIELD, before.get(old++).price, book.priceDecimals());
            } else if (order > 0) {
                describe(entry(NEW, type, null), after.get(now++));
            } else if (!before.get(old++).equals(after.get(now++))) {
                describe(entry(CHANGE, type, null), after.get(now - 1));
            }
        }
    }

    private FixBody entry(char action, String type, String id) {
        count++;
        return entries.add(MDUpdateAction.FIELD, action)
                .add(MDEntryType.FIELD, type)
                .add(MDEntryID.FIELD, id)
                .add(FixFields.SYMBOL, book.symbol());
    }

    private void endMessage() {
        if (count > 0 && request.isIncremental) {
            owner.push(
                    route(),
                    new FixBody(MsgType.MARKET_DATA_INCREMENTAL_REFRESH)
                            .add(MDReqID.FIELD, request.id)
                            .add(NoMDEntries.FIELD, count)
                            .add(entries));
            entries = new FixBody("");
            count = 0;
        }
    }

    @Override
    public void onBook(ReplicaBook changed) {
        owner.onChange(this);
    }

    @Override
    public void onAmended(ReplicaBook amended, String previousSymbol) {
        if (!previousSymbol.equals(book.symbol())) {
            endMessage();
            owner.push(route(), FixBody.news("Instrument renamed", previousSymbol + " is now " + book.symbol()));
            isRenamed = true;
            owner.onChange(this);
        }
    }

    @Override
    public void onDelisted(ReplicaBook delisted) {
        flush();
        owner.onDelisted(request.id, this);
    }

    @Override
    public void onTrade(ReplicaBook traded, long tradeId, long price, long quantity, AggressorSide aggressor) {
        trade(NEW, tradeId, price, quantity);
    }

    @Override
    public void onBust(ReplicaBook traded, long tradeId, long price, long quantity) {
        trade(DELETE, tradeId, price, quantity);
    }

    private void trade(char action, long tradeId, long price, long quantity) {
        owner.onChange(this);
        if (!request.types.contains(TRADE)) {
            return;
        }
        if (!request.isIncremental) {
            count = 1;
            return;
        }
        describe(entry(action, TRADE, Long.toString(tradeId)), price, quantity, market.timeMs());
        if (count == MOST_TRADES) {
            endMessage();
        }
    }
}
