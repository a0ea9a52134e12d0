package org.tallystick.flow.imports.china;

import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.RecordedBook;
import org.tallystick.flow.imports.internal.PriceCheck;
import org.tallystick.flow.imports.internal.SideFile;

/** Compares a separate table of trades with the orders, for one day of one instrument. */
final class TradeCheck {
    /** The limit of an own-best order is only a guess in an incomplete book, so a trade may miss it by this ratio. */
    private static final double FAR = 1.1;

    private static final int TRADES_FOR_ONE_CROSSED = 20;
    private static final int FEWEST_CROSSED = 3;
    private static final int LONG_SILENCE_ORDERS = 100;

    private final SideFile file;
    private final RecordedBook book;
    private final String symbol;
    private final int decimals;
    private final long highestId;
    private final SideFile.Rows unknown = new SideFile.Rows();
    private final SideFile.Rows afterOrders = new SideFile.Rows();
    private final SideFile.Rows beyondLimit = new SideFile.Rows();
    private final SideFile.Rows tooLarge = new SideFile.Rows();
    private final SideFile.Rows crossed = new SideFile.Rows();
    private long trades;
    private long ordersSinceRow;
    private long lastRow = FlowFormatException.NO_ROW;

    /** The time of the first order that left the book crossed after the last row so far; 0 if there is none. */
    private long crossedNs;

    TradeCheck(SideFile file, RecordedBook book, String symbol, int decimals, List<RecordedTick> day) {
        this.highestId = day.stream()
                .filter(tick -> tick.kind == RecordedTick.Kind.ORDER)
                .mapToLong(RecordedTick::orderId)
                .max()
                .orElse(0);
        this.file = file;
        this.book = book;
        this.symbol = symbol;
        this.decimals = decimals;
    }

    /** Takes a row of the table of trades, which in Shenzhen may be a cancel. */
    void onRow(RecordedTick tick) {
        if (tick.tradesRow > 0) {
            lastRow = tick.tradesRow;
            crossedNs = 0;
            ordersSinceRow = 0;
        }
    }

    /**
     * Takes a trade before the book changes.
     *
     * @param aggressor null in an auction
     * @param isCaused whether the trade follows its aggressor or belongs to an auction
     */
    void onTrade(RecordedTick trade, Side aggressor, boolean isCaused) {
        onRow(trade);
        trades++;
        long buyQty = book.qty(trade.buyId);
        long sellQty = book.qty(trade.sellId);
        if (buyQty == 0 || sellQty == 0) {
            long id = buyQty == 0 ? trade.buyId : trade.sellId;
            unknown.add(lastRow);
            if (id > highestId) {
                afterOrders.add(lastRow, () -> "a trade of " + symbol + " names the order " + id);
            }
        } else if (isCaused) {
            long open = Math.min(buyQty, sellQty);
            if (trade.qty > open) {
                tooLarge.add(
                        lastRow, () -> "a trade of " + symbol + " has " + trade.qty + " shares, but its order " + open);
            }
            comparePrice(trade, aggressor);
        }
    }

    /** An aggressor's limit may have been taken from its trades, so only the resting order counts. */
    private void comparePrice(RecordedTick trade, Side aggressor) {
        long low = book.price(aggressor == Side.SELL ? trade.buyId : trade.sellId);
        long high = book.price(aggressor == Side.BUY ? trade.sellId : trade.buyId);
        long price = trade.price / RecordedTick.unit(decimals);
        if (new PriceCheck.Range(low, high, 1).ratio(price) > FAR) {
            beyondLimit.add(
                    lastRow,
                    () -> "a trade of " + symbol + " is at " + DecimalText.toString(price, decimals)
                            + ", but its order at " + DecimalText.toString(price < low ? low : high, decimals));
        }
    }

    /** Takes an order of continuous trading after its trades. A book that is still crossed has missed a trade. */
    void afterOrder(RecordedTick order, boolean hasTraded) {
        ordersSinceRow++;
        if (book.isCrossed()) {
            if (hasTraded) {
                crossed.add(lastRow);
            } else if (crossedNs == 0) {
                crossedNs = order.timeNs;
            }
        }
    }

    /** Reports the findings to the file. */
    void finish() {
        file.doubt(beyondLimit, ": do the tables have different units?");
        file.doubt(tooLarge, ": do the tables have different units?");
        if (2 * unknown.count() > trades) {
            file.doubt(
                    unknown,
                    "most trades of " + symbol + " name unknown orders: is the file of another symbol, day or time?");
            return;
        }
        file.doubt(afterOrders, ", which is later than all orders: does the table of orders end early?");
        // ChiNext publishes orders that it holds back for their price, and these cross the book.
        boolean isChiNext = symbol.startsWith("30");
        if (!isChiNext && crossed.count() >= FEWEST_CROSSED && crossed.count() * TRADES_FOR_ONE_CROSSED > trades) {
            file.doubt(
                    crossed,
                    "the book of " + symbol
                            + " stays crossed after a trade: are trades missing, or sizes in another unit?");
        } else if (crossedNs > 0 && (!isChiNext || ordersSinceRow > LONG_SILENCE_ORDERS)) {
            file.doubt(
                    lastRow,
                    "no trade of " + symbol + " follows, but the orders cross at "
                            + LocalDateTime.ofInstant(Instant.ofEpochSecond(0, crossedNs), TickFile.ZONE)
                            + ": does the file end early, or lack the symbol or day?");
        }
    }
}
