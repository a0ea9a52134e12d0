package org.tallystick.gateway.market;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.codecs.MessageLimits;

/**
 * The trades that an operator can still bust, and those that were busted. A high or an average cannot be taken back, so
 * candles and positions also keep their state before these trades. A bust works them out again from there.
 */
final class RecentTrades {
    private final Deque<EventRow> trades = new ArrayDeque<>();
    private final NavigableSet<Long> busted = new TreeSet<>();

    /** Only the store knows all busts of the trades up to this one. */
    private long forgottenId;

    /** Except for these trades, which a feed process's snapshot delivered with its live orders. */
    private final Set<Long> toldIds = new TreeSet<>();

    static long idOf(EventRow trade) {
        return trade.get(Numeric.TRADE_ID);
    }

    /** Returns the trade that this one has made final; null where there is none, or it was busted. */
    EventRow add(EventRow trade) {
        trades.add(trade);
        EventRow oldest = trades.size() > MessageLimits.MAX_RECENT_TRADES ? trades.remove() : null;
        return oldest == null || isBusted(oldest) ? null : oldest;
    }

    /** Returns the trade; null where it is not recent. */
    EventRow bust(long tradeId) {
        busted.add(tradeId);
        toldIds.remove(tradeId);
        if (busted.size() > MessageLimits.MAX_RECENT_TRADES) {
            forgetUpTo(busted.pollFirst());
        }
        return trades.stream()
                .filter(trade -> idOf(trade) == tradeId)
                .findFirst()
                .orElse(null);
    }

    boolean isBusted(EventRow trade) {
        return !busted.isEmpty() && busted.contains(idOf(trade));
    }

    /** An instrument's trades that were not busted, oldest first. */
    List<EventRow> standing(Asset asset) {
        return trades.stream()
                .filter(trade -> trade.get(Id.INSTRUMENT_ID) == asset.id() && !isBusted(trade))
                .toList();
    }

    /** The trades of a delisted instrument can no longer be busted. */
    void retainListed(IntPredicate isListed) {
        trades.removeIf(trade -> !isListed.test(trade.get(Id.INSTRUMENT_ID)));
    }

    /** Makes the oldest trades final, up to the first that can still be busted. */
    void finishWhile(Predicate<EventRow> isFinal, Consumer<EventRow> onFinal) {
        while (!trades.isEmpty() && isFinal.test(trades.element())) {
            EventRow oldest = trades.remove();
            if (!isBusted(oldest)) {
                onFinal.accept(oldest);
            }
        }
    }

    void forgetUpTo(long tradeId) {
        forgottenId = Math.max(forgottenId, tradeId);
    }

    boolean mayBeBusted(EventRow trade) {
        return idOf(trade) <= forgottenId && !toldIds.contains(idOf(trade)) || isBusted(trade);
    }

    /** Takes a trade from before the market's history. */
    void beginWith(EventRow trade, boolean isBusted) {
        (isBusted ? busted : toldIds).add(idOf(trade));
    }

    void save(Capture out) {
        out.numbers(forgottenId)
                .all(busted, Format.NUMBER)
                .all(toldIds, Format.NUMBER)
                .all(trades, Format.ROW);
    }

    void load(StateInput in) {
        forgottenId = in.number();
        busted.addAll(in.all(Format.NUMBER));
        toldIds.addAll(in.all(Format.NUMBER));
        trades.addAll(in.all(Format.ROW));
    }
}
