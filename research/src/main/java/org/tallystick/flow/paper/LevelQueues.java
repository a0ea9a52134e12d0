package org.tallystick.flow.paper;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.paper.RecordedLevels.Level;

/**
 * Keeps paper orders in their places within recorded price levels. In the engine, a level consists of slices: orders ahead
 * of, between and behind the paper orders. After each of its rows, they add up to its recorded quantity.
 */
final class LevelQueues implements MarketListener {
    /** Above the ids of levels, and below those of trades. */
    private static final long FIRST_SLICE_ID = 1L << 61;

    /** The fractions of its multiples spread evenly, so that cancels of one lot are shared in proportion too. */
    private static final double GOLDEN_RATIO = 1.618_033_988_749_895;

    private static final Set<OrdType> WITHOUT_TRIGGER =
            Set.of(OrdType.LIMIT, OrdType.MARKET, OrdType.MARKET_TO_LIMIT, OrdType.PEGGED);

    private final PaperFlow flow;
    private final FlowPlayer player;
    private final MarketFeed feed;
    private final FlowPlayer.CatchUp catchUp;
    private final Int2ObjectHashMap<Market> markets = new Int2ObjectHashMap<>();

    /** The open paper orders that were placed beyond the recorded depth, where nothing is known of the queue. */
    private final LongHashSet beyondDepth = new LongHashSet();

    private final List<ReplicaOrder> slices = new ArrayList<>();
    private long nextSliceId = FIRST_SLICE_ID;
    private int recordedAccountId;
    private boolean hasOddRow;
    private Level changed;

    /** Why the paper fills cannot be right any more; null while they are. */
    private String doubt;

    /** The markets that have got a paper stop before any recorded trade, since the last row. */
    private final List<Market> withStops = new ArrayList<>();

    private final class Market {
        final int id;
        final InstrumentSpec spec;
        final int depth;
        final RecordedLevels recorded = new RecordedLevels();

        /** These have left the recorded depth. Their slices stay, or a paper order there would move to the front. */
        final List<Level> outOfView = new ArrayList<>();

        /** Null until it has had a paper order. */
        ReplicaBook book;

        BigDecimal mid;

        /** Whether the flow is known to have a trade that has not been played yet. */
        boolean hasLaterTrade;

        Market(int index) {
            id = index + 1;
            spec = flow.instruments.get(index);
            depth = flow.instruments.priceLevels(index);
        }
    }

    LevelQueues(PaperFlow flow, FlowPlayer player, MarketFeed feed, FlowPlayer.CatchUp catchUp) {
        this.flow = flow;
        this.player = player;
        this.feed = feed;
        this.catchUp = catchUp;
        for (int index = 0; index < flow.instruments.count(); index++) {
            if (flow.instruments.priceLevels(index) != Instruments.BY_ORDER) {
                markets.put(index + 1, new Market(index));
            }
        }
        feed.subscribe(this);
    }

    void watch(int paperParticipantId) {
        feed.dropCopy().subscribe(paperParticipantId, (participantId, report) -> onPaperReport(report));
    }

    private void onPaperReport(ExecutionReportDecoder report) {
        Market market = markets.get(report.instrumentId());
        if (market == null) {
            return;
        }
        if (report.execType() == ExecType.NEW || report.execType() == ExecType.REPLACED) {
            onPlaced(market, report);
        } else if (report.execType() == ExecType.TRADE && beyondDepth.contains(report.orderId())) {
            doubt = market.spec.symbol() + " is recorded to a depth of " + market.depth + " levels, and an order beyond"
                    + " them was filled as if it were first in its queue. Import the whole depth, or accept that with"
                    + " --queue-model optimistic";
        } else if (report.leavesQty() == 0) {
            beyondDepth.remove(report.orderId());
        }
    }

    private void onPlaced(Market market, ExecutionReportDecoder report) {
        market.book = feed.market().book(market.id);
        if (flow.model != QueueModel.OPTIMISTIC
                && report.ordType() == OrdType.LIMIT
                && market.recorded.isBeyond(market.depth, report.side(), report.price())) {
            beyondDepth.add(report.orderId());
        } else {
            beyondDepth.remove(report.orderId());
        }
        boolean hasTrigger = !WITHOUT_TRIGGER.contains(report.ordType());
        if (hasTrigger && !report.flags().onMark() && !market.recorded.hasTraded()) {
            withStops.add(market);
        }
    }

    /** Throws from the first doubt about the paper fills on. */
    void checkFills() throws IOException {
        while (doubt == null && !withStops.isEmpty()) {
            Market market = withStops.remove(withStops.size() - 1);
            market.hasLaterTrade = market.hasLaterTrade || flow.hasTrades(market.id - 1);
            if (!market.hasLaterTrade) {
                doubt = market.spec.symbol() + " has no recorded trades, and only a trade triggers a stop. Import them"
                        + " with --trades, or trade with --cash and trigger the stop on the mark price";
            }
        }
        if (doubt != null) {
            throw new IOException(doubt);
        }
    }

    @Override
    public void onTrade(ReplicaBook book, long tradeId, long price, long quantity, AggressorSide aggressor) {
        Market market = markets.get(book.instrumentId());
        if (market != null && market.book != null) {
            market.recorded.disturb(price);
        }
    }

    /**
     * Takes the next row, before the exchange's clock moves to it. On a cluster, a look at the book costs a round trip, so
     * rows far from paper orders go without one.
     */
    void prepare(FlowRow row) throws IOException {
        checkFills();
        Market market = markets.get(row.symbol() + 1);
        changed = market == null ? null : record(market, row);
        if (changed != null && market.book != null) {
            boolean isTrade = RecordedLevels.isTrade(row);
            changed.isDisturbed = changed.isDisturbed
                    || isTrade
                    || !market.outOfView.isEmpty()
                    || isShared(market, changed)
                    || isCrossed(market, changed);
            if (changed.isDisturbed && !isTrade) {
                catchUp.run();
            }
        }
    }

    /** Sends that row, or what takes its place. */
    void play(FlowRow row, int anonymousAccountId) throws IOException {
        recordedAccountId = anonymousAccountId;
        Market market = markets.get(row.symbol() + 1);
        Level level = changed;
        if (level == null || !level.isDisturbed) {
            player.sendRow();
            return;
        }
        if (RecordedLevels.isTrade(row)) {
            player.sendRow();
            catchUp.run();
        } else if (level.qty == 0
                && market.recorded.isBeyond(market.depth, level.side, level.price)
                && isShared(market, level)) {
            market.outOfView.add(level);
            return;
        } else if (level.qty == level.growth) {
            endPassedLevels(market, level);
        }
        restore(market, level);
    }

    private Level record(Market market, FlowRow row) {
        Level level = market.recorded.apply(row);
        if (level == null && RecordedLevels.isOrder(row) && row.account == FlowRow.ANONYMOUS && !hasOddRow) {
            hasOddRow = true;
            flow.warnings.accept(
                    market.spec.symbol() + " has price levels, but row " + row.number
                            + " of the flow neither updates one nor trades at the best. The queue model does not count such rows");
        } else if (level != null && market.recorded.hasMovedBest(level)) {
            market.mid = market.recorded.mid(market.spec.priceDecimals(), market.mid);
            flow.valuation.onMid(market.id, market.mid);
        }
        return level;
    }

    private boolean isShared(Market market, Level level) {
        for (ReplicaOrder order = first(market, level); order != null; order = order.next()) {
            if (order.accountId() != recordedAccountId) {
                return true;
            }
        }
        return false;
    }

    private ReplicaOrder first(Market market, Level level) {
        ReplicaLevel queue = market.book.level(level.side, level.price);
        return queue == null ? null : queue.first();
    }

    private void endPassedLevels(Market market, Level shown) throws IOException {
        for (int i = market.outOfView.size() - 1; i >= 0; i--) {
            if (shown.reaches(market.outOfView.get(i))) {
                Level passed = market.outOfView.remove(i);
                if (passed.side != shown.side || passed.price != shown.price) {
                    restore(market, passed);
                    catchUp.run();
                }
            }
        }
    }

    /** Gives a level its recorded quantity, whatever paper orders have taken from it or have spared it. */
    private void restore(Market market, Level level) throws IOException {
        slices.clear();
        long total = 0;
        for (ReplicaOrder order = first(market, level); order != null; order = order.next()) {
            if (order.accountId() == recordedAccountId) {
                slices.add(order);
                total += order.leavesQty();
            }
        }
        if (total > level.qty) {
            shrink(level, total);
        } else if (total < level.qty) {
            grow(market, level, level.qty - total);
        }
    }

    private boolean isCrossed(Market market, Level level) {
        boolean isBuy = level.side == Side.BUY;
        ReplicaLevel opposite = isBuy ? market.book.bestAsk() : market.book.bestBid();
        return opposite != null && (isBuy ? opposite.price() <= level.price : opposite.price() >= level.price);
    }

    private void grow(Market market, Level level, long missing) throws IOException {
        // A paper order that rests across the level would take the same quantity again at each update.
        long qty = isCrossed(market, level) ? Math.min(missing, level.growth) : missing;
        if (qty <= 0) {
            return;
        }
        ReplicaOrder last = slices.isEmpty() ? null : slices.get(slices.size() - 1);
        if (last != null && last.next() == null) {
            player.resize(last, last.leavesQty() + qty);
            return;
        }
        nextSliceId++;
        player.send(session -> {
            OrderBuilder order =
                    session.order(market.id).account(recordedAccountId).id(nextSliceId);
            return (level.side == Side.BUY ? order.buy(qty) : order.sell(qty))
                    .limit(level.price)
                    .send();
        });
    }

    /** Neighbouring slices shrink from the last, which keeps their number small. */
    private void shrink(Level level, long total) throws IOException {
        long lot = slices.get(0).book().lotSize();
        long cancelled = (total - level.qty) / lot;
        double rounding = (0.5 + level.cancels * GOLDEN_RATIO) % 1;
        level.cancels += slices.size() > 1 ? 1 : 0;
        long ahead = total;
        long left = total - level.qty;
        int end = slices.size() - 1;
        for (int first = end; first >= 0; first--) {
            ahead -= slices.get(first).leavesQty();
            if (first == 0 || slices.get(first - 1).next().accountId() != recordedAccountId) {
                long leftAhead = flow.model.cancelledAhead(cancelled, ahead / lot, total / lot, rounding) * lot;
                for (; end >= first; end--) {
                    ReplicaOrder slice = slices.get(end);
                    long taken = Math.min(slice.leavesQty(), left - leftAhead);
                    if (taken > 0) {
                        player.resize(slice, slice.leavesQty() - taken);
                        left -= taken;
                    }
                }
            }
        }
    }
}
