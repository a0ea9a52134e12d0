package org.tallystick.client.market;

import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.feed.DayStateDecoder;
import org.tallystick.codecs.feed.DayStateEncoder;

/** Sums up a book's trades of the UTC day of its last trade, in fixed memory. */
final class DayTrades {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long ABSENT = Long.MIN_VALUE;

    private final PriceRanking first = new PriceRanking();
    private final PriceRanking lowest = new PriceRanking();
    private final PriceRanking highest = new PriceRanking();
    /** In the order of their numbers in the schema. */
    final List<PriceRanking> rankings = List.of(first, lowest, highest);

    private final WideNumber quantity = new WideNumber();
    private final WideNumber notional = new WideNumber();
    private final LastTrades recent;
    private long day = ABSENT;
    private long firstTradeId;
    private long previousTradeId;
    private long previousClose = ABSENT;
    /** Whether it may lack the first trades of its day. */
    private boolean isPartial;

    /** Starts from the last trades, which are all that most snapshots have. */
    DayTrades(LastTrades recent) {
        this.recent = recent;
        List<LastTrade> trades = recent.all();
        for (LastTrade trade : trades) {
            reach(trade.tradeId(), trade.timeNs());
            if (!trade.isBusted()) {
                count(trade.tradeId(), trade.price(), trade.quantity(), 1);
            }
        }
        isPartial = trades.size() == LastTrades.MOST && trades.get(0).tradeId() == firstTradeId;
    }

    void add(long tradeId, long timeNs, long price, long size) {
        reach(tradeId, timeNs);
        count(tradeId, price, size, 1);
    }

    private void reach(long tradeId, long timeNs) {
        if (timeNs / DAY_NS != day) {
            day = timeNs / DAY_NS;
            firstTradeId = tradeId;
            clear();
            closeBefore(tradeId);
        }
    }

    private void clear() {
        isPartial = false;
        rankings.forEach(PriceRanking::clear);
        quantity.clear();
        notional.clear();
    }

    private void closeBefore(long tradeId) {
        LastTrade last = recent.lastBefore(tradeId);
        previousTradeId = last == null ? 0 : last.tradeId();
        previousClose = last == null ? ABSENT : last.price();
    }

    private void count(long tradeId, long price, long size, int trades) {
        first.add(tradeId, price, trades);
        lowest.add(price, price, trades);
        highest.add(-price, price, trades);
        quantity.add(trades * size);
        notional.addProduct(price, trades * size);
    }

    void bust(long tradeId, long price, long size) {
        if (day != ABSENT && tradeId >= firstTradeId) {
            count(tradeId, price, size, -1);
        } else if (tradeId == previousTradeId) {
            closeBefore(tradeId);
        }
    }

    DayStatistics statistics(long timeNs, boolean isClosed) {
        LastTrade last = recent.lastBefore(Long.MAX_VALUE);
        if (timeNs / DAY_NS != day) {
            return new DayStatistics(
                    ABSENT,
                    ABSENT,
                    ABSENT,
                    ABSENT,
                    last == null ? ABSENT : last.price(),
                    BigInteger.ZERO,
                    BigInteger.ZERO);
        }
        long close = isClosed && last != null && last.tradeId() >= firstTradeId ? last.price() : ABSENT;
        return isPartial
                ? new DayStatistics(ABSENT, ABSENT, ABSENT, close, ABSENT, null, null)
                : new DayStatistics(
                        first.best(),
                        highest.best(),
                        lowest.best(),
                        close,
                        previousClose,
                        quantity.toBigInteger(),
                        notional.toBigInteger());
    }

    /** Whether it knows more than a full ring of last trades holds. */
    boolean isWorthSaving() {
        return !isPartial && recent.lastBefore(firstTradeId) == null;
    }

    void write(DayStateEncoder item) {
        item.day(day)
                .firstTradeId(firstTradeId)
                .previousTradeId(previousTradeId)
                .previousClose(previousClose);
        quantity.write(item.buffer(), item.offset() + DayStateEncoder.tradedQtyEncodingOffset());
        notional.write(item.buffer(), item.offset() + DayStateEncoder.tradedNotionalEncodingOffset());
    }

    void read(DayStateDecoder item) {
        clear();
        day = item.day();
        firstTradeId = item.firstTradeId();
        previousTradeId = item.previousTradeId();
        previousClose = item.previousClose();
        quantity.read(item.buffer(), item.offset() + DayStateDecoder.tradedQtyEncodingOffset());
        notional.read(item.buffer(), item.offset() + DayStateDecoder.tradedNotionalEncodingOffset());
    }
}
