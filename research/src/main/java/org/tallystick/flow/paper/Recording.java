package org.tallystick.flow.paper;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.tallystick.client.FrameReader;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.RejectCauses;
import org.tallystick.flow.run.RowSender;

/** Plays the flow in a second engine, where no strategy trades. That is the market as it really was. */
@InternalApi
public final class Recording implements MarketListener {
    private static final long ABSENT = Long.MIN_VALUE;
    private static final BigDecimal HALF = new BigDecimal("0.5");

    final MarketFeed feed = new MarketFeed();

    private final FlowPlayer player;
    private final Consumer<String> warnings;
    private final Set<RejectReason> warned = EnumSet.of(RejectReason.NONE);

    /** The instruments in which a strategy has had an order. */
    private final Map<Integer, Watch> watched = new TreeMap<>();

    private MidListener mids;
    private long steps;

    /** Receives the recorded mid price of the instruments that a strategy trades. */
    @FunctionalInterface
    public interface MidListener {
        /** The price is null outside continuous trading, and while a side is empty. */
        void onMid(int instrumentId, long timeNs, BigDecimal price);
    }

    private static final class Watch {
        ReplicaBook recorded;
        ReplicaBook traded;
        long bid = ABSENT;
        long ask = ABSENT;
        long differing;
        BigDecimal distance = BigDecimal.ZERO;
        BigDecimal max = BigDecimal.ZERO;
        BigDecimal sum = BigDecimal.ZERO;
    }

    Recording(FlowPlayer original, Consumer<String> warnings) throws IOException {
        this.warnings = warnings;
        player = original.twin(new BareEngine(new FrameReader(feed.input())::onFrame).endpoint());
        feed.subscribe(this).dropCopy().subscribeAll((participantId, report) -> onReport(report));
    }

    /** Sets who receives each change of a mid price. */
    public void onMid(MidListener listener) {
        mids = listener;
    }

    void playNextOf(FlowPlayer original) throws IOException {
        warn(RowSender.whyNotSent(player.playNextOf(original)), player.rowsPlayed());
    }

    private void onReport(ExecutionReportDecoder report) {
        if (report.execType() == ExecType.REJECTED) {
            RejectReason reason = report.rejectReason();
            boolean needsMoney = reason == RejectReason.INSUFFICIENT_FUNDS
                    || reason == RejectReason.NO_REFERENCE_PRICE && report.ordType() == OrdType.LIMIT;
            if (needsMoney || !RejectCauses.dependsOnState(reason, false)) {
                warn(reason, player.rowsPlayed() + 1);
            }
        }
    }

    private void warn(RejectReason reason, long row) {
        if (warned.add(reason)) {
            warnings.accept("row " + row + " of the flow is rejected with " + reason
                    + "; 'tally flow check' counts all such rows");
        }
    }

    void watch(ReplicaBook traded) {
        int id = traded.instrumentId();
        if (!watched.containsKey(id) && feed.market().isListed(id)) {
            Watch watch = new Watch();
            watch.traded = traded;
            watch.recorded = feed.market().book(id);
            watched.put(id, watch);
            onBook(watch.recorded);
        }
    }

    @Override
    public void onPhase(ReplicaBook book, TradingPhase previous) {
        onBook(book);
    }

    @Override
    public void onBook(ReplicaBook book) {
        Watch watch = mids == null ? null : watched.get(book.instrumentId());
        if (watch != null) {
            boolean hasMid =
                    book.phase() == TradingPhase.CONTINUOUS && book.bestBid() != null && book.bestAsk() != null;
            long bid = hasMid ? book.bestBid().price() : ABSENT;
            long ask = hasMid ? book.bestAsk().price() : ABSENT;
            if (bid != watch.bid || ask != watch.ask) {
                watch.bid = bid;
                watch.ask = ask;
                mids.onMid(
                        book.instrumentId(),
                        feed.timeNs(),
                        hasMid ? price(book, bid).add(price(book, ask)).multiply(HALF) : null);
            }
        }
    }

    private static BigDecimal price(ReplicaBook book, long units) {
        return BigDecimal.valueOf(units, book.priceDecimals());
    }

    void compare(IntPredicate isPaper) {
        steps++;
        for (Watch watch : watched.values()) {
            watch.distance = BigDecimal.ZERO;
            boolean bidsDiffer = differ(watch, watch.recorded.bestBid(), bestRecorded(watch.traded.bestBid(), isPaper));
            if (differ(watch, watch.recorded.bestAsk(), bestRecorded(watch.traded.bestAsk(), isPaper)) || bidsDiffer) {
                watch.differing++;
                watch.max = watch.max.max(watch.distance);
                watch.sum = watch.sum.add(watch.distance);
            }
        }
    }

    private static boolean differ(Watch watch, ReplicaLevel recorded, ReplicaLevel traded) {
        if (recorded == null || traded == null) {
            return recorded != null || traded != null;
        }
        watch.distance = watch.distance.max(price(watch.recorded, recorded.price())
                .subtract(price(watch.recorded, traded.price()))
                .abs());
        return recorded.price() != traded.price();
    }

    /** Until the recording has a trade, the last price is a strategy's own. It holds only within the recorded orders' spread. */
    long lastPrice(ReplicaBook traded, IntPredicate isPaper) {
        Watch watch = watched.get(traded.instrumentId());
        if (watch == null || watch.recorded.trades() > 0 || traded.phase() != TradingPhase.CONTINUOUS) {
            return traded.lastPrice();
        }
        ReplicaLevel bid = bestRecorded(traded.bestBid(), isPaper);
        ReplicaLevel ask = bestRecorded(traded.bestAsk(), isPaper);
        long price = bid == null ? traded.lastPrice() : Math.max(traded.lastPrice(), bid.price());
        return ask == null ? price : Math.min(price, ask.price());
    }

    private static ReplicaLevel bestRecorded(ReplicaLevel best, IntPredicate isPaper) {
        for (ReplicaLevel level = best; level != null; level = level.next()) {
            for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                if (!isPaper.test(order.accountId())) {
                    return level;
                }
            }
        }
        return null;
    }

    /** The drift of each instrument in which a strategy has had an order. */
    public List<Drift> drift() {
        List<Drift> all = new ArrayList<>();
        for (Watch watch : watched.values()) {
            BigDecimal mean = watch.sum.divide(
                    BigDecimal.valueOf(Math.max(1, steps)), watch.recorded.priceDecimals() + 4, RoundingMode.HALF_EVEN);
            all.add(new Drift(watch.traded.symbol(), steps, watch.differing, watch.max, mean));
        }
        return all;
    }

    /** Gives the symbol and the distance at the last step, for the same instruments. */
    public void forEachDistance(BiConsumer<String, BigDecimal> visitor) {
        for (Watch watch : watched.values()) {
            visitor.accept(watch.traded.symbol(), watch.distance);
        }
    }
}
