package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.tallystick.archive.store.Candle;
import org.tallystick.archive.store.RowRange;
import org.tallystick.archive.store.Timescale;
import org.tallystick.archive.table.EventRow;

/** The newest trades and candles from the memory of a market that has seen all events. Each result is null if memory lacks a part. */
public record RecentHistory(MarketState market) {
    /** {@return the trades of a range, newest first} */
    public List<EventRow> trades(Asset asset, RowRange range) {
        return asset.isDelisted() || range.isForward()
                ? null
                : market.read(() -> {
                    Recent<EventRow> trades = market.model().listed(asset).trades.items;
                    return newest(
                            trades.kept(),
                            trades.hasAllAfter(range.afterSeq()),
                            range,
                            EventRow::timeNs,
                            EventRow::seq);
                });
    }

    /** {@return the candles of a range, newest first} */
    public List<Candle> candles(Asset asset, Timescale scale, RowRange range) {
        return asset.isDelisted() || range.isForward()
                ? null
                : market.read(() -> {
                    CandleChannel candles = market.model().listed(asset).candles.get(scale);
                    return newest(candles.kept(), candles.canContinue(0), range, Candle::startNs, Candle::seq);
                });
    }

    private static <T> List<T> newest(
            List<T> kept, boolean isWhole, RowRange range, ToLongFunction<T> timeNs, ToLongFunction<T> seq) {
        List<T> found = new ArrayList<>();
        for (int i = kept.size() - 1; i >= 0; i--) {
            T item = kept.get(i);
            if (found.size() == range.limit()
                    || timeNs.applyAsLong(item) < range.fromNs()
                    || seq.applyAsLong(item) <= range.afterSeq()) {
                return found;
            }
            if (range.hasTime(timeNs.applyAsLong(item)) && seq.applyAsLong(item) <= range.lastSeq()) {
                found.add(item);
            }
        }
        return isWhole ? found : null;
    }
}
