package org.tallystick.perf;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;

/**
 * Turns a generated flow into operations that both books execute alike, while it follows them in a market of its own:
 *
 * <ul>
 *   <li>what validation refuses is left out, for the peer's book does not validate;
 *   <li>a fill-or-kill order that fills becomes an immediate-or-cancel order, one that does not is left out: the peer has
 *       only one whose limit is a budget;
 *   <li>a market order becomes an immediate-or-cancel order with the widest limit;
 *   <li>a replace with another price becomes a move, one with a lower quantity only a reduce; the peer cannot do others.
 * </ul>
 *
 * <p>Cancels, moves and reduces of orders that have ended stay in: both refuse them.
 */
final class StreamMaker {
    /** Rows of two falls and rises of a crashing market: books and their tables have had their greatest size by then. */
    private static final long GROWN_ROWS = 400_000;

    private final BookOperations operations = new BookOperations();
    private final MarketBook market;
    private final long widestBuy;
    private final long widestSell;
    private final long restingWanted;
    private final long leastRows;
    private long rows;
    private int instrument;
    private int followed;
    private boolean isBuilt;

    private StreamMaker(Instruments instruments, long restingWanted, long leastRows) {
        this.leastRows = leastRows;
        InstrumentSpec instrument = instruments.get(0);
        market = new MarketBook(instruments.count(), instrument.tickSize(), instrument.lotSize());
        // Far from every price of every profile, and short enough for products with quantities.
        widestBuy = instrument.tickSize() * Integer.MAX_VALUE;
        widestSell = instrument.tickSize();
        this.restingWanted = restingWanted;
    }

    /** Makes a stream with {@code count} operations beyond those that build books with so many orders in all. */
    static BookOperations make(FlowGenerator generator, long resting, int count) {
        StreamMaker maker = new StreamMaker(generator.instruments(), resting, Math.min(GROWN_ROWS, 4L * count));
        FlowRow row = new FlowRow();
        while (!maker.isBuilt || maker.operations.count() - maker.operations.buildCount() < count) {
            generator.next(row);
            maker.add(row);
        }
        return maker.operations;
    }

    static long resting(FlowProfile profile) {
        return switch (profile) {
            case REPRICE -> 1_000;
            case DEEP -> 200_000;
            case EQUITY, RANDOM_IDS, CRASH -> 5_000;
            case AUCTION_DAY, ALL_TYPES, LIQUIDATION, ORDINARY_FALL ->
                throw new IllegalArgumentException(profile + " is not for a single book");
        };
    }

    private void add(FlowRow row) {
        instrument = row.instrument + 1;
        market.instrument(instrument);
        switch (row.action) {
            case NEW -> place(row);
            case CANCEL -> operations.add(instrument, BookOperations.CANCEL, row.clOrdId, 0, 0);
            case REPLACE -> replace(row);
            case REDUCE -> operations.add(instrument, BookOperations.REDUCE, row.clOrdId, 0, row.qty);
            default -> {}
        }
        market.apply(operations, followed, operations.count());
        followed = operations.count();
        rows++;
        if (!isBuilt && rows >= leastRows && market.exchange.openOrders() >= restingWanted) {
            isBuilt = true;
            operations.built();
        }
    }

    private void place(FlowRow row) {
        boolean isBuy = row.side == Side.BUY;
        long price = row.type == OrdType.MARKET ? (isBuy ? widestBuy : widestSell) : row.price;
        long trades = market.trades().count();
        boolean isImmediate = row.type == OrdType.MARKET || row.tif == TimeInForce.IOC || row.tif == TimeInForce.FOK;
        TimeInForce timeInForce =
                row.tif == TimeInForce.FOK ? TimeInForce.FOK : isImmediate ? TimeInForce.IOC : TimeInForce.GTC;
        RejectReason reason = market.place(row.clOrdId, row.side, timeInForce, price, row.qty);
        boolean isKilled = timeInForce == TimeInForce.FOK && market.trades().count() == trades;
        if (reason != RejectReason.NONE || isKilled) {
            return;
        }
        byte kind = isImmediate
                ? (isBuy ? BookOperations.IOC_BUY : BookOperations.IOC_SELL)
                : (isBuy ? BookOperations.BUY : BookOperations.SELL);
        operations.add(instrument, kind, row.clOrdId, price, row.qty);
        followed = operations.count();
    }

    private void replace(FlowRow row) {
        if (!market.isLive(row.clOrdId) || row.price != market.tape.price()) {
            operations.add(instrument, BookOperations.MOVE, row.clOrdId, row.price, 0);
        } else if (row.qty < market.tape.leavesQty()) {
            operations.add(instrument, BookOperations.REDUCE, row.clOrdId, 0, market.tape.leavesQty() - row.qty);
        }
    }
}
