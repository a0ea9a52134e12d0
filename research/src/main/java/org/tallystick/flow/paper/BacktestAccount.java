package org.tallystick.flow.paper;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.RowDetail.Recorded;

/** A paper account of a backtest, as far as the exchange's responses have reached its strategy. */
public final class BacktestAccount {
    private final int id;
    private final MarketFeed feed;
    private final PaperStatements statements;
    private final PaperFlow flow;
    private final Map<String, BigDecimal> contractFees;

    /** A feed forgets a delisted instrument, but its profit still counts. */
    private final Map<Integer, Holding> holdings = new TreeMap<>();

    private long orders;
    private long filledOrders;

    /**
     * What an account has made in one currency.
     *
     * @param profit after fees, funding, liquidations and debts. An open position is valued at the market
     * @param fees less rebates, with those per contract
     */
    public record Earnings(BigDecimal profit, BigDecimal fees) {}

    private static final class Holding {
        AccountPosition position;
        BigDecimal commission = BigDecimal.ZERO;
        BigDecimal notional = BigDecimal.ZERO;

        /** What it has received outside the ledger. */
        BigDecimal funding = BigDecimal.ZERO;

        BigDecimal multiplier;
        String currency;
        boolean isCleared;

        /** The asset that a spot trade delivers, or null. */
        String base;

        boolean countsIn(String other) {
            return currency.isEmpty() || currency.equals(other);
        }
    }

    BacktestAccount(
            int id, MarketFeed feed, PaperStatements statements, PaperFlow flow, Map<String, BigDecimal> contractFees) {
        this.id = id;
        this.feed = feed;
        this.statements = statements;
        this.flow = flow;
        this.contractFees = contractFees;
        feed.dropCopy().subscribe(feed.names().account(id).participantId(), new Reports());
    }

    private final class Reports implements DropCopyListener {
        @Override
        public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
            if (report.accountId() != id) {
                return;
            }
            if (report.execType() == ExecType.NEW) {
                orders++;
            } else if (report.execType() == ExecType.TRADE) {
                filledOrders += report.cumQty() == report.lastQty() ? 1 : 0;
                charge(report.instrumentId(), report.lastPx(), report.lastQty());
            }
        }

        @Override
        public void onTradeBustReport(int participantId, TradeBustReportDecoder report) {
            if (report.accountId() == id) {
                charge(report.instrumentId(), report.price(), -report.quantity());
            }
        }
    }

    private void charge(int instrumentId, long price, long quantity) {
        Holding holding = holdings.computeIfAbsent(instrumentId, this::open);
        ReplicaBook book = holding.position.book();
        BigDecimal filled = BigDecimal.valueOf(quantity, book.qtyDecimals());
        holding.notional =
                holding.notional.add(filled.multiply(BigDecimal.valueOf(Math.abs(price), book.priceDecimals())));
        BigDecimal fee = feePerContract(instrumentId);
        if (fee.signum() != 0) {
            holding.commission = holding.commission.add(fee.multiply(filled));
        }
    }

    void payFunding(int instrumentId, Recorded funding) {
        Holding holding = holdings.get(instrumentId);
        if (holding != null) {
            BigDecimal price =
                    funding.price() == null ? flow.valuation.priceOf(holding.position.book()) : funding.price();
            BigDecimal perUnit = price.multiply(funding.rate()).multiply(holding.multiplier);
            holding.funding = holding.funding.subtract(
                    perUnit.multiply(holding.position.quantity()).stripTrailingZeros());
        }
    }

    private Holding open(int instrumentId) {
        Holding holding = new Holding();
        ClearedInstrument cleared = feed.ledger().instrument(instrumentId);
        holding.position = feed.positions().of(id, instrumentId);
        holding.multiplier = flow.multiplierOf(instrumentId);
        holding.currency = currencyOf(instrumentId);
        holding.isCleared = cleared != null;
        if (cleared != null && !cleared.isDerivative()) {
            holding.base = cleared.base().symbol();
        }
        return holding;
    }

    /** The currency of an instrument's profit and fees; empty if it has none. */
    public String currencyOf(int instrumentId) {
        ClearedInstrument cleared = feed.ledger().instrument(instrumentId);
        InstrumentSpec spec = flow.listed(instrumentId);
        return cleared != null ? cleared.quote().symbol() : spec == null ? "" : spec.currency();
    }

    /** The fee of a fill: the exchange's, which may be null, plus that per contract. Null without either. */
    public BigDecimal withContractFee(int instrumentId, BigDecimal quantity, BigDecimal exchangeFee) {
        BigDecimal rate = feePerContract(instrumentId);
        return rate.signum() == 0
                ? exchangeFee
                : rate.multiply(quantity).add(exchangeFee == null ? BigDecimal.ZERO : exchangeFee);
    }

    private BigDecimal feePerContract(int instrumentId) {
        InstrumentSpec spec = flow.listed(instrumentId);
        return PaperFlow.valueOf(contractFees, spec == null ? "" : spec.symbol(), BigDecimal.ZERO);
    }

    /** The number of the account. */
    public int id() {
        return id;
    }

    /** How many of its orders the exchange has accepted. */
    public long orders() {
        return orders;
    }

    /** How many of them have had a fill. */
    public long filledOrders() {
        return filledOrders;
    }

    /** Its positions, by symbol. Their own profits are before multipliers and fees. */
    public List<AccountPosition> positions() {
        List<AccountPosition> positions = new ArrayList<>();
        holdings.values().forEach(holding -> positions.add(holding.position));
        positions.sort(Comparator.comparing(position -> position.book().symbol()));
        return positions;
    }

    /** Its balances, margins and liquidations. Empty without {@link PaperFlow#money}. */
    public PaperStatement statement() {
        return statements.statement(id);
    }

    /** The value of its purchases and sales in one currency, with multipliers. Busted fills and liquidations do not count. */
    public BigDecimal turnover(String currency) {
        return sum(currency, holding -> holding.notional.multiply(holding.multiplier));
    }

    private BigDecimal sum(String currency, Function<Holding, BigDecimal> amount) {
        BigDecimal sum = BigDecimal.ZERO;
        for (Holding holding : holdings.values()) {
            if (holding.countsIn(currency)) {
                sum = sum.add(amount.apply(holding));
            }
        }
        return sum;
    }

    /** The funding that it has received in one currency, less what it has paid. */
    public BigDecimal funding(String currency) {
        return funding(currency, statement());
    }

    /** The same for a caller that has the current statement. */
    @InternalApi
    public BigDecimal funding(String currency, PaperStatement statement) {
        for (PaperStatement.Funds funds : statement.funds()) {
            if (funds.balance().asset().symbol().equals(currency)) {
                return funds.funding();
            }
        }
        return sum(currency, holding -> holding.funding);
    }

    /** Profit and fees in one currency. An instrument without a currency counts in any. */
    public Earnings earnings(String currency) {
        return earnings(currency, statement());
    }

    /** The same for a caller that has the current statement. */
    @InternalApi
    public Earnings earnings(String currency, PaperStatement statement) {
        BigDecimal profit = BigDecimal.ZERO;
        BigDecimal fees = BigDecimal.ZERO;
        for (PaperStatement.Funds funds : statement.funds()) {
            if (funds.balance().asset().symbol().equals(currency)) {
                profit = profit.add(funds.change()).subtract(funds.balance().debt());
                fees = fees.add(funds.fees());
            }
        }
        for (Position position : statement.positions()) {
            if (position.asset().symbol().equals(currency)) {
                profit = profit.add(position.unsettled()).add(flow.valuation.gainSinceMark(position));
            }
        }
        for (Holding holding : holdings.values()) {
            if (holding.countsIn(currency)) {
                profit = profit.add(outsideLedger(holding)).add(holding.funding).subtract(holding.commission);
                fees = fees.add(holding.commission);
            } else if (currency.equals(holding.base)) {
                // What was bought counts in the currency that paid for it, and not a second time in its own.
                profit = profit.subtract(holding.position.quantity());
            }
        }
        return new Earnings(profit, fees);
    }

    private BigDecimal outsideLedger(Holding holding) {
        if (!holding.isCleared) {
            return holding.position
                    .profit()
                    .add(flow.gainSinceLastTrade(holding.position))
                    .multiply(holding.multiplier);
        }
        ReplicaBook book = holding.position.book();
        return holding.base == null
                ? BigDecimal.ZERO
                : holding.position.quantity().multiply(BigDecimal.valueOf(book.lastPrice(), book.priceDecimals()));
    }
}
