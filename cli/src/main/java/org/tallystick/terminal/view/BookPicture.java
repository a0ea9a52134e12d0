package org.tallystick.terminal.view;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntPredicate;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.Inbox;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ReportFormatter;

/** What a participant sees of a book at one moment. Levels begin with the best, trades with the newest. The last five may be null. */
record BookPicture(
        Tradable instrument,
        TradingPhase phase,
        long lastPrice,
        BigInteger volume,
        Inbox.Indication indicative,
        List<Rung> bids,
        List<Rung> asks,
        List<Print> trades,
        List<Long> ownOutside,
        Range bands,
        Range collar,
        NextPhase next,
        BigDecimal mark,
        BigDecimal index) {
    /** A level: what it displays, and the participant's orders with all that they have open. */
    record Rung(long price, BigInteger quantity, int orders, BigInteger own, List<Long> ownOrders) {}

    /** A trade, and whether the participant took part. */
    record Print(
            long tradeId,
            long timeNs,
            long price,
            long quantity,
            AggressorSide aggressor,
            boolean isOwn,
            boolean isBusted) {
        Print busted() {
            return new Print(tradeId, timeNs, price, quantity, aggressor, isOwn, true);
        }
    }

    /** The lowest and the highest price that the bands or the collar allow. */
    record Range(long lower, long upper) {
        static Range of(long lower, long upper) {
            return lower == Long.MIN_VALUE ? null : new Range(lower, upper);
        }
    }

    /** {@code cleared} is null for an instrument without money. */
    static BookPicture of(
            Tradable instrument,
            ReplicaBook book,
            ClearedInstrument cleared,
            int depth,
            IntPredicate isOwnAccount,
            Collection<Print> trades) {
        return new BookPicture(
                instrument,
                book.phase(),
                book.lastPrice(),
                book.tradedQty(),
                new Inbox.Indication(book.indicativePrice(), book.indicativeVolume(), book.indicativeSurplus()),
                rungs(book.bestBid(), depth, isOwnAccount),
                rungs(book.bestAsk(), depth, isOwnAccount),
                List.copyOf(trades),
                book.waitingOrders().stream()
                        .filter(order -> isOwnAccount.test(order.accountId()))
                        .map(ReplicaOrder::orderId)
                        .toList(),
                Range.of(book.lowerBand(), book.upperBand()),
                Range.of(book.lowerCollar(), book.upperCollar()),
                book.nextPhase(),
                cleared == null ? null : cleared.mark(),
                cleared == null ? null : cleared.index());
    }

    private static List<Rung> rungs(ReplicaLevel best, int depth, IntPredicate isOwnAccount) {
        List<Rung> rungs = new ArrayList<>();
        for (ReplicaLevel level = best; level != null && rungs.size() < depth; level = level.next()) {
            BigInteger own = BigInteger.ZERO;
            List<Long> ownOrders = new ArrayList<>();
            for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                if (isOwnAccount.test(order.accountId())) {
                    own = own.add(BigInteger.valueOf(order.leavesQty()));
                    ownOrders.add(order.orderId());
                }
            }
            rungs.add(new Rung(level.price(), level.wideQuantity(), level.count(), own, ownOrders));
        }
        return rungs;
    }

    /** The best ask less the best bid; null where a side is empty. */
    BigDecimal spread() {
        int decimals = instrument.priceDecimals();
        return bids.isEmpty() || asks.isEmpty()
                ? null
                : BigDecimal.valueOf(asks.get(0).price, decimals)
                        .subtract(BigDecimal.valueOf(bids.get(0).price, decimals));
    }

    String quantityText(BigInteger quantity) {
        return new BigDecimal(quantity, instrument.qtyDecimals()).toPlainString();
    }

    JsonFields json() {
        return new JsonFields()
                .put("symbol", instrument.symbol())
                .put("phase", phase)
                .put("lastPrice", Amounts.priceOrNull(instrument, lastPrice))
                .put("volume", quantityText(volume))
                .put("spread", spread())
                .put("indicative", indicative.json(instrument))
                .each("bids", bids, this::json)
                .each("asks", asks, this::json)
                .each("trades", trades, this::json)
                .each("ownOrdersOutside", ownOutside, ReportFormatter::number)
                .optional("mark", mark)
                .optional("index", index)
                .optional("bands", json(bands))
                .optional("collar", json(collar))
                .optional("nextPhase", JsonFields.of(next));
    }

    private JsonFields json(Range range) {
        return range == null
                ? null
                : new JsonFields()
                        .put("lower", instrument.priceText(range.lower))
                        .put("upper", instrument.priceText(range.upper));
    }

    private JsonFields json(Rung level) {
        return new JsonFields()
                .put("price", instrument.priceText(level.price))
                .put("quantity", quantityText(level.quantity))
                .put("orders", level.orders)
                .put("own", quantityText(level.own))
                .each("ownOrders", level.ownOrders, ReportFormatter::number);
    }

    private JsonFields json(Print trade) {
        return new JsonFields()
                .put("tradeId", ReportFormatter.number(trade.tradeId))
                .put("time", EngineTime.text(trade.timeNs))
                .put("price", instrument.priceText(trade.price))
                .put("quantity", instrument.quantityText(trade.quantity))
                .put("aggressor", trade.aggressor)
                .put("own", trade.isOwn)
                .optional("busted", trade.isBusted ? true : null);
    }
}
