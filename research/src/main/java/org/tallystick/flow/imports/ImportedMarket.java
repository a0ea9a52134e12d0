package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.CsvFile;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.NameTable;
import org.tallystick.flow.RowDetail;
import org.tallystick.flow.imports.RecordedBook.RecordedOrder;

/**
 * The recorded market: orders by id, and the phase of every instrument. What happens to it becomes rows of the flow. An
 * execution becomes an order of ours: IOC, the other side, the resting order's price.
 */
public final class ImportedMarket implements AutoCloseable {
    /** Ids of our orders begin here; those of recorded orders lie below, or are replaced. */
    public static final long FIRST_AGGRESSOR_ID = 1L << 62;

    /** Ids of recorded orders that cannot keep theirs begin here. */
    static final long FIRST_NEW_ID = 3L << 61;

    private static final long NS_A_DAY = TimeUnit.DAYS.toNanos(1);
    private static final long END_OF_1970_NS = TimeUnit.DAYS.toNanos(365);

    final ImportedInstruments instruments;
    private final List<RecordedBook> books = new ArrayList<>();
    private final LongHashSet idsInUse = new LongHashSet();
    public final ImportCounts counts = new ImportCounts();
    private final FlowRow row = new FlowRow();
    private final Path flow;
    private FlowWriter writer;
    private final CsvFile executions;
    private long nextAggressorId = FIRST_AGGRESSOR_ID;
    private long nextNewId = FIRST_NEW_ID;
    private long timeNs;
    private long rowTimeNs;

    /** Begins a flow; the executions that it has go to a file of their own, or nowhere if that is null. */
    ImportedMarket(Path flow, CsvFile executions, ImportTerms terms) throws IOException {
        this.instruments = new ImportedInstruments(terms, counts);
        this.writer = FlowWriter.create(flow, instruments.defined, FlowColumn.TIF);
        this.flow = flow;
        this.executions = executions;
    }

    /** Sets the time of what happens next, in nanoseconds since the epoch. */
    public void at(long time) {
        timeNs = time;
    }

    /** Defines an instrument with whole quantities, and returns its index. */
    public int define(String symbol, int priceDecimals) {
        return define(InstrumentSpec.of(symbol, priceDecimals, 1, 0, 1));
    }

    /**
     * Defines an instrument and returns its index. A symbol that the exchange would refuse, or that is taken, is replaced
     * and becomes the instrument's name. A tick or lot of 1 is inferred.
     */
    public int define(InstrumentSpec spec) {
        books.add(new RecordedBook());
        return instruments.define(spec, Grid.FEW, Grid.FEW);
    }

    /** Defines a stock, which trades in single shares, and in cents unless many prices show another tick. */
    public int defineStock(String symbol, int priceDecimals) {
        books.add(new RecordedBook());
        return instruments.define(InstrumentSpec.of(symbol, priceDecimals, 1, 0, 1), Grid.MANY, Grid.NEVER);
    }

    /** States that each order of an instrument is one of its {@linkplain Instruments#priceLevels price levels}. */
    public void priceLevels(int instrument, int depth) {
        instruments.defined.priceLevels(instrument, depth);
    }

    /** Gives the flow a column for funding rates. It must have no rows yet. */
    public void expectFunding() throws IOException {
        writer.close();
        writer = FlowWriter.create(flow, instruments.defined, NameTable.ofAccounts(), List.of("rate"), FlowColumn.TIF);
    }

    /** Writes a mark price, an index price or a funding, which makes the instrument a perpetual. */
    public void record(long time, int instrument, RowDetail.Recorded recorded) {
        instruments.defined.setRecordedPerpetual(instrument);
        at(time);
        begin(FlowAction.WAIT, instrument);
        row.detail = recorded;
        write();
    }

    /** The folder of the flow, which can also hold temporary files. */
    @InternalApi
    public Path folder() {
        return flow.toAbsolutePath().getParent();
    }

    /** What is known of the instruments beyond the recording. */
    public ImportTerms terms() {
        return instruments.terms;
    }

    /** The least distance from a recorded price that is certain to be on the tick, whatever prices follow. */
    public long priceStep(int instrument, long price) {
        return instruments.prices(instrument).divisorWith(price);
    }

    /** The tick as far as the prices so far show it. */
    public long tick(int instrument) {
        return instruments.prices(instrument).step();
    }

    /** Whether a price is off a tick that was given, or that many prices have shown. */
    public boolean isOffTick(int instrument, long price) {
        return instruments.prices(instrument).excludes(price);
    }

    Instruments instrumentsWithKinds() {
        return instruments.conclude(instrument -> books.get(instrument).isSpread);
    }

    /** The orders of an instrument, to be read. */
    public RecordedBook book(int instrument) {
        return books.get(instrument);
    }

    /** Sets the phase. {@code CLOSED} ends the day: all orders expire, and the next day may use their ids. */
    public void phase(int instrument, TradingPhase phase) {
        RecordedBook book = books.get(instrument);
        if (book.phase != phase) {
            book.phase = phase;
            begin(FlowAction.PHASE, instrument);
            row.phase = phase;
            write();
            if (phase == TradingPhase.CLOSED) {
                forgetOrders(book);
            }
        }
    }

    /**
     * Adds an order that rests; {@link FlowRow#ABSENT} is no price, zero and below are. Venues use ids again on another
     * day, so an order of an earlier day with this id has expired.
     */
    public Outcome add(int instrument, long id, Side side, long price, long qty) {
        RecordedBook book = books.get(instrument);
        RecordedOrder old = book.getOpen(id);
        if (old != null && old.enteredNs / NS_A_DAY >= timeNs / NS_A_DAY) {
            return Outcome.ID_IN_USE;
        }
        if (qty <= 0) {
            return Outcome.NO_QUANTITY;
        }
        if (!isPrice(book, price)) {
            return Outcome.NO_PRICE;
        }
        if (old != null) {
            cancelStale(instrument, id);
        }
        letOrdersIn(instrument, book);
        RecordedOrder order = book.add(id, clOrdId(id), side, price, qty);
        order.enteredNs = timeNs;
        begin(FlowAction.NEW, instrument);
        row.side = side;
        write(order.clOrdId, price, qty);
        return Outcome.MAPPED;
    }

    /** Whether an order can have a price. Those of zero and below make its instrument a spread. */
    private static boolean isPrice(RecordedBook book, long price) {
        boolean isPrice = DecimalText.isNumber(price);
        book.isSpread |= isPrice && price <= 0;
        return isPrice;
    }

    /** Takes a quantity off an order, which ends if nothing is left. */
    public Outcome reduce(int instrument, long id, long qty) {
        RecordedBook book = books.get(instrument);
        RecordedOrder order = book.get(id);
        if (order == null) {
            return Outcome.UNKNOWN_ORDER;
        }
        if (qty <= 0) {
            return Outcome.NO_QUANTITY;
        }
        takeOff(instrument, order, qty);
        return Outcome.MAPPED;
    }

    /** Takes a quantity off an order, except for what {@link #fill} took off already. */
    public Outcome settle(int instrument, long id, long qty) {
        RecordedOrder order = books.get(instrument).get(id);
        if (order == null || order.unsettledQty == 0 || qty <= 0) {
            return reduce(instrument, id, qty);
        }
        long executed = Math.min(qty, order.unsettledQty);
        order.unsettledQty -= executed;
        takeOff(instrument, order, qty - executed);
        return Outcome.MAPPED;
    }

    public Outcome cancel(int instrument, long id) {
        return reduce(instrument, id, Long.MAX_VALUE);
    }

    /** Cancels an order that must be gone, although its end was not recorded. */
    public void cancelStale(int instrument, long id) {
        counts.staleOrders++;
        cancel(instrument, id);
    }

    /** Cancels the orders with which an order of this side and price would trade. That order rests, so they are gone. */
    public void cancelCrossed(int instrument, Side side, long price) {
        RecordedBook book = books.get(instrument);
        while (book.crosses(side, price)) {
            cancelStale(instrument, book.firstOrder(RecordedBook.other(side)));
        }
    }

    /**
     * Gives a reserve order the quantity that it is about to trade, at the back of its queue. The format will take off
     * only what the order had displayed.
     */
    public void showReserve(int instrument, long id, Side side, long price, long qty) {
        RecordedBook book = books.get(instrument);
        RecordedOrder order = book.get(id);
        long displayedQty = order.qty() + order.unsettledQty;
        modify(instrument, id, side, price, qty);
        book.get(id).unsettledQty = displayedQty - qty;
        counts.executionsOfReserves++;
    }

    /**
     * Gives an order another price, quantity or side. It keeps its priority only if nothing but the quantity changes, and
     * that shrinks. An order that is not in the book is added.
     */
    public Outcome modify(int instrument, long id, Side side, long price, long qty) {
        RecordedBook book = books.get(instrument);
        RecordedOrder order = book.getOpen(id);
        if (order == null) {
            return add(instrument, id, side, price, qty);
        }
        if (qty <= 0) {
            return Outcome.NO_QUANTITY;
        }
        if (!isPrice(book, price)) {
            return Outcome.NO_PRICE;
        }
        order.unsettledQty = 0;
        if (side != order.side()) {
            cancel(instrument, id);
            return add(instrument, id, side, price, qty);
        }
        if (price == order.price() && qty <= order.qty()) {
            takeOff(instrument, order, order.qty() - qty);
            return Outcome.MAPPED;
        }
        letOrdersIn(instrument, book);
        book.move(order, price, qty);
        order.enteredNs = timeNs;
        begin(FlowAction.REPLACE, instrument);
        write(order.clOrdId, price, qty);
        return Outcome.MAPPED;
    }

    /** Executes an order of which the format takes the quantity off once more, by {@link #settle}. */
    public Outcome fill(int instrument, long id, long price, long qty) {
        RecordedOrder order = books.get(instrument).getOpen(id);
        if (order != null && qty > 0) {
            order.unsettledQty += qty;
        }
        return execute(instrument, id, price, qty);
    }

    /**
     * Executes an order; the price is the one that was recorded. An order of ours would trade with the first order of the
     * best price: where that is another one, the quantity is only taken off.
     */
    public Outcome execute(int instrument, long id, long price, long qty) {
        if (qty <= 0) {
            return Outcome.NO_QUANTITY;
        }
        RecordedBook book = books.get(instrument);
        boolean isTrading = book.phase == null || book.phase == TradingPhase.CONTINUOUS;
        RecordedOrder order = book.getOpen(id);
        if (isTrading) {
            counts.executions++;
        } else {
            counts.executionsOutsideTrading++;
        }
        if (order == null) {
            counts.executionsOfUnknownOrders += isTrading ? 1 : 0;
            return Outcome.UNKNOWN_ORDER;
        }
        counts.executionsAtOtherPrices += price != order.price() ? 1 : 0;
        boolean isInTurn = order == book.first(order.side());
        counts.executionsOutOfTurn += isTrading && !isInTurn ? 1 : 0;
        if (isTrading && isInTurn) {
            trade(instrument, order, qty);
        } else {
            takeOff(instrument, order, qty);
        }
        return Outcome.MAPPED;
    }

    /** Counts the execution of an order that no instrument has. */
    public Outcome executeUnknown() {
        counts.executions++;
        counts.executionsOfUnknownOrders++;
        return Outcome.UNKNOWN_ORDER;
    }

    /** More than the open quantity would trade with the next order, too. */
    private void trade(int instrument, RecordedOrder order, long qty) {
        long aggressorId = nextAggressorId++;
        begin(FlowAction.NEW, instrument);
        row.side = RecordedBook.other(order.side());
        row.tif = TimeInForce.IOC;
        write(aggressorId, order.price(), Math.min(qty, order.qty()));
        expect(aggressorId, order, order.price(), qty, false);
        lower(instrument, order, qty);
    }

    /** Notes an execution for the verification. */
    private void expect(long aggressorId, RecordedOrder order, long price, long qty, boolean isAuction) {
        if (executions != null) {
            executions.number(aggressorId).number(order.clOrdId).number(price).number(qty);
            executions.number(isAuction ? 1 : 0).endRow();
        }
    }

    /**
     * Like {@link #fill}, for an order in the book and the {@link #uncross} that follows.
     *
     * @param tradedQty how much of the fill the uncross will trade. The rest is taken off now.
     */
    public void fillInAuction(int instrument, long id, long price, long qty, long tradedQty) {
        RecordedOrder order = books.get(instrument).get(id);
        counts.executions++;
        counts.executionsInAuctions++;
        counts.executionsOutOfTurn += tradedQty < qty ? 1 : 0;
        order.unsettledQty += qty;
        takeOff(instrument, order, qty - tradedQty);
        if (tradedQty > 0) {
            expect(nextAggressorId, order, price, qty, true);
            lower(instrument, order, tradedQty);
        }
    }

    /** Runs an auction. It takes an aggressor's id, which gives its executions their place among the others. */
    public void uncross(int instrument, long price) {
        nextAggressorId++;
        begin(FlowAction.UNCROSS, instrument);
        write(FlowRow.ABSENT, price, FlowRow.ABSENT);
    }

    /**
     * Notes a trade between two recorded orders.
     *
     * @param isCaused whether the last row makes the engine trade by itself. If not, or if one of the orders is unknown,
     *     the quantity is taken off the orders.
     */
    public Outcome trade(int instrument, long buyId, long sellId, long price, long qty, boolean isCaused) {
        RecordedBook book = books.get(instrument);
        RecordedOrder buy = book.get(buyId);
        RecordedOrder sell = book.get(sellId);
        boolean isKnown = buy != null && sell != null;
        counts.executions++;
        counts.executionsOfUnknownOrders += isKnown ? 0 : 1;
        if (executions != null) {
            InstrumentSpec spec = instruments.defined.get(instrument);
            executions
                    .number(rowTimeNs)
                    .userText(spec.symbol())
                    .decimal(price, spec.priceDecimals())
                    .number(qty)
                    .number(buy == null ? buyId : buy.clOrdId)
                    .number(sell == null ? sellId : sell.clOrdId)
                    .endRow();
        }
        for (RecordedOrder order : new RecordedOrder[] {buy, sell}) {
            if (order != null && isKnown && isCaused) {
                lower(instrument, order, qty);
            } else if (order != null) {
                takeOff(instrument, order, qty);
            }
        }
        return isKnown ? Outcome.MAPPED : Outcome.UNKNOWN_ORDER;
    }

    /** Removes all orders of an instrument. */
    public Outcome clear(int instrument) {
        RecordedBook book = books.get(instrument);
        if (book.phase == null) {
            return Outcome.NO_EFFECT;
        }
        forgetOrders(book);
        begin(FlowAction.MASS_CANCEL, instrument);
        write();
        return Outcome.MAPPED;
    }

    private void forgetOrders(RecordedBook book) {
        book.forEachOpen(order -> idsInUse.remove(order.clOrdId));
        book.clear();
    }

    /** Cancels all orders of one side, one by one: a flow has no other way to spare the other side. */
    Outcome clear(int instrument, Side side) {
        RecordedBook book = books.get(instrument);
        RecordedOrder order = book.first(side);
        if (order == null) {
            return Outcome.NO_EFFECT;
        }
        for (; order != null; order = book.first(side)) {
            order.unsettledQty = 0;
            takeOff(instrument, order, order.qty());
        }
        return Outcome.MAPPED;
    }

    /** An instrument without a recorded phase trades continuously; a halted or closed one takes no orders. */
    private void letOrdersIn(int instrument, RecordedBook book) {
        if (book.phase == null) {
            phase(instrument, TradingPhase.CONTINUOUS);
        } else if (book.phase == TradingPhase.HALTED || book.phase == TradingPhase.CLOSED) {
            phase(instrument, TradingPhase.PRE_OPEN);
        }
    }

    private void takeOff(int instrument, RecordedOrder order, long qty) {
        if (qty > 0 && order.isOpen()) {
            boolean isAll = qty >= order.qty();
            begin(isAll ? FlowAction.CANCEL : FlowAction.REDUCE, instrument);
            write(order.clOrdId, FlowRow.ABSENT, isAll ? FlowRow.ABSENT : qty);
        }
        lower(instrument, order, qty);
    }

    private void lower(int instrument, RecordedOrder order, long qty) {
        RecordedBook book = books.get(instrument);
        if (order.isOpen()) {
            book.lower(order, qty);
            if (!order.isOpen()) {
                idsInUse.remove(order.clOrdId);
            }
        }
        book.release(order);
    }

    private long clOrdId(long id) {
        if (id > 0 && id < FIRST_AGGRESSOR_ID && idsInUse.add(id)) {
            return id;
        }
        counts.ordersWithNewIds++;
        return nextNewId++;
    }

    private void begin(FlowAction action, int instrument) {
        if (timeNs > 0 && timeNs < END_OF_1970_NS && rowTimeNs == 0) {
            counts.beginIn1970(timeNs);
        }
        counts.timesMovedForward += timeNs < rowTimeNs ? 1 : 0;
        rowTimeNs = Math.max(rowTimeNs, timeNs);
        row.clear();
        row.timeNs = rowTimeNs;
        row.action = action;
        row.instrument = instrument;
    }

    private void write(long clOrdId, long price, long qty) {
        row.clOrdId = clOrdId;
        row.price = price;
        row.qty = qty;
        instruments.add(row);
        write();
    }

    private void write() {
        writer.write(row);
        counts.row(row.action);
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }
}
