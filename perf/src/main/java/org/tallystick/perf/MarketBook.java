package org.tallystick.perf;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.Clearing;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.MarketEvents;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.risk.AccountOwners;

/**
 * Our market with all its rules, driven directly, as the engine drives it once a command is decoded and its sender known. It
 * does more than a book: it checks phase, tick, lot and bounds, gives ids, and keeps an index more.
 */
final class MarketBook implements BenchedBook, AccountOwners {
    static final int ACCOUNT = 1;

    private static final int SESSION = 1;
    private static final long INDEX_SEED = 0;

    private final Orders orders = new Orders();
    final MarketTape tape = new MarketTape(orders);
    final Exchange exchange = new Exchange(orders, INDEX_SEED, tape);
    private final NewOrder[] bySide = NewOrder.bySide();
    private final OrderChange change = new OrderChange();
    private final BenchFunding funding;

    MarketBook(long tickSize, long lotSize) {
        this(1, tickSize, lotSize);
    }

    MarketBook(int instruments, long tickSize, long lotSize) {
        this(instruments, tickSize, lotSize, BenchFunding.ONE_ACCOUNT);
    }

    /** Lists equal instruments with the numbers from 1. */
    MarketBook(int instruments, long tickSize, long lotSize, BenchFunding funding) {
        this.funding = funding;

        exchange.begin(
                0,
                ClockMode.FLOW,
                instruments + 2,
                MessageLimits.MAX_OPEN_ORDERS,
                MessageLimits.MAX_FILLS_PER_COMMAND,
                MessageLimits.MAX_WORK_PER_STEP);
        exchange.follow(funding.rulesVersion(), this);
        ClearingTerms terms = funding.isCleared() ? funding.terms(instruments) : null;
        if (terms != null) {
            fund(instruments + 1, "BASE", 0);
            fund(terms.quoteAssetId(), "QUOTE", 2);
        }
        for (int i = 1; i <= instruments; i++) {
            define(i, tickSize, lotSize, terms);
        }
        for (NewOrder newOrder : bySide) {
            newOrder.sessionId = SESSION;
            newOrder.accountId = ACCOUNT;
        }
        change.sessionId = SESSION;
        change.accountId = ACCOUNT;
        change.orderId = NewOrder.ABSENT;
        change.clOrdId = NewOrder.ABSENT;
        change.assumedCumQty = NewOrder.ABSENT;
        change.quantityMeaning = QuantityMeaning.OPEN;
        instrument(1);
    }

    private void fund(int assetId, String symbol, int decimals) {
        Clearing clearing = exchange.clearing();
        clearing.defineAsset(assetId, symbol, decimals);
        for (int account = 1; account <= funding.accounts(); account++) {
            clearing.payments()
                    .deposit(clearing.ledger().assets().get(assetId), account, funding.deposit(), NewOrder.ABSENT);
        }
    }

    /** The terms are null for an instrument without clearing. */
    private void define(int instrument, long tickSize, long lotSize, ClearingTerms terms) {
        InstrumentDefinition definition = new InstrumentDefinition(
                instrument,
                "BENCH" + instrument,
                "",
                InstrumentKind.SPOT,
                2,
                0,
                tickSize,
                lotSize,
                lotSize,
                Long.MAX_VALUE / lotSize * lotSize);
        Problem problem = terms == null
                ? Problem.of(exchange.defineInstrument(definition))
                : exchange.clearing().defineInstrument(definition, terms);
        if (problem != null || exchange.changePhase(instrument, TradingPhase.CONTINUOUS) != RejectReason.NONE) {
            throw new IllegalStateException("no continuous trading: " + problem);
        }
        if (funding.isPerpetual()) {
            exchange.clearing().cycles().mark(exchange.instruments().get(instrument), funding.indexPrice());
            exchange.clearing().cycles().index(exchange.instruments().get(instrument), funding.indexPrice());
        }
    }

    private void account(int accountId) {
        change.accountId = accountId;
        bySide[0].accountId = accountId;
        bySide[1].accountId = accountId;
    }

    /** Says which instrument the orders from now on are for. */
    void instrument(int instrument) {
        change.instrumentId = instrument;
    }

    @Override
    public void apply(BookOperations operations, int from, int to) {
        for (int i = from; i < to; i++) {
            long id = operations.id(i);
            change.origClOrdId = id;
            account(operations.account(i));
            byte kind = operations.kind(i);
            instrument(operations.instrument(i));
            exchange.advance(i * WholeEngine.COMMAND_NS);
            if (BookOperations.isPlace(kind)) {
                TimeInForce timeInForce = BookOperations.isImmediate(kind) ? TimeInForce.IOC : TimeInForce.GTC;
                place(bySide[BookOperations.side(kind)], id, timeInForce, operations.price(i), operations.quantity(i));
            } else if (kind == BookOperations.CANCEL) {
                exchange.cancel(change);
            } else if (kind == BookOperations.MOVE) {
                change.price = operations.price(i);
                change.quantity = NewOrder.ABSENT;
                exchange.replace(change);
            } else {
                change.quantity = operations.quantity(i);
                exchange.reduce(change);
            }
            exchange.settle();
        }
    }

    /** Enters a limit order. */
    RejectReason place(long id, Side side, TimeInForce timeInForce, long price, long quantity) {
        return place(bySide[side.ordinal()], id, timeInForce, price, quantity);
    }

    private RejectReason place(NewOrder newOrder, long id, TimeInForce timeInForce, long price, long quantity) {
        newOrder.instrumentId = change.instrumentId;
        newOrder.clOrdId = id;

        newOrder.kind(OrdType.LIMIT, timeInForce);
        newOrder.price = price;
        newOrder.quantity = quantity;
        return exchange.newOrder(newOrder);
    }

    /** Whether an order is live; {@link MarketTape} has its price and open quantity then. */
    boolean isLive(long id) {
        change.origClOrdId = id;
        return exchange.status(change) == RejectReason.NONE;
    }

    @Override
    public int participantOf(int accountId) {
        return 1;
    }

    @Override
    public boolean isAnonymous(int accountId) {
        return funding.isAnonymous();
    }

    @Override
    public TradeDigest trades() {
        return tape.trades;
    }

    /** Hears all events of a market and hashes its trades, and the order whose status was told last. */
    static final class MarketTape implements MarketEvents {
        private final Orders orders;
        final TradeDigest trades = new TradeDigest();
        private long price;
        private long leavesQty;

        MarketTape(Orders orders) {
            this.orders = orders;
        }

        /** Price of the order whose status was told last. */
        long price() {
            return price;
        }

        /** Open quantity of the order whose status was told last. */
        long leavesQty() {
            return leavesQty;
        }

        @Override
        public void trade(
                long tradeId,
                long price,
                long quantity,
                int buy,
                int sell,
                AggressorSide aggressor,
                boolean isSelfTrade) {
            boolean isBuy = aggressor == AggressorSide.BUY;
            trades.trade(orders.clOrdId(isBuy ? sell : buy), orders.clOrdId(isBuy ? buy : sell), price, quantity);
        }

        @Override
        public void orderStatus(int order) {
            price = orders.price(order);
            leavesQty = orders.leavesQty(order);
        }
    }

    @Override
    public int nextAccount(int participantId, int accountId) {
        return AccountOwners.ANY;
    }
}
