package org.tallystick.gateway.feed;

import java.util.List;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;

/** All that the public feed shows of a market, as text. */
final class Displayed {
    private Displayed() {}

    static String of(MarketFeed feed) {
        StringBuilder text = new StringBuilder();
        for (ReplicaBook book : feed.market().books()) {
            ClearedInstrument cleared = feed.ledger().instrument(book.instrumentId());
            text.append(List.of(
                            book.symbol(),
                            book.phase(),
                            book.lastPrice(),
                            book.trades(),
                            book.tradedNotional(),
                            book.lowerBand()))
                    .append(cleared == null ? "" : cleared.mark());
            for (Iterable<ReplicaLevel> side : List.of(book.bidsFromBest(), book.asksFromBest())) {
                for (ReplicaLevel level : side) {
                    text.append('\n').append(level.price()).append(':');
                    for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                        text.append(' ').append(order.entryId()).append('=').append(order.displayedQty());
                    }
                }
            }
            book.lastTrades()
                    .forEach(trade -> text.append(' ').append(trade.isBusted() ? -trade.tradeId() : trade.tradeId()));
        }
        return text.toString();
    }
}
