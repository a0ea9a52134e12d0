package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Wide;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.codecs.clearing.ExactNumber;

/** The positions and the money of one account. An event only notes what changed; figures are computed for a reader. */
final class Holdings {
    private static final String ACCOUNT_ID = "accountID";

    /** {@link #position} reads it, which needs the account. */
    private static final Format<AccountPosition> POSITION =
            new Format<>((out, position) -> out.one(position.save(), Format.NUMBERS), null);

    private static final Format<Margined> MARGINED = new Format<>(
            (out, each) -> out.one(each.asset, Format.ASSET)
                    .one(each.cost, Format.WIDE)
                    .text(each.realized.toString()),
            in -> new Margined(in.one(Format.ASSET), in.one(Format.WIDE), new BigDecimal(in.text())));

    private static final Format<Currency> CURRENCY = Format.shared(
            Currency.class,
            (out, currency) -> out.numbers(currency.id())
                    .one(currency.symbol(), Format.TEXT)
                    .number(currency.decimals()),
            in -> new Currency(in.integer(), in.text(), in.integer()));

    /** A position outside derivatives, made of fills. {@code settled} has only those that can no longer be busted. */
    private record Traded(Asset asset, AccountPosition position, AccountPosition settled, long seq) {}

    /** A position in a derivative as the exchange last stated it, and the profit of what was closed. */
    private record Margined(Asset asset, BigInteger cost, BigDecimal realized, PositionPayments payments) {
        Margined(Asset asset, BigInteger cost, BigDecimal realized) {
            this(asset, cost, realized, new PositionPayments(asset.id()));
        }

        /** The trading profit less what is unsettled. The position is null where all its figures are 0. */
        BigInteger settledProfit(Position position) {
            BigDecimal profit = position == null
                    ? realized
                    : realized.add(position.unrealised()).subtract(position.unsettled());
            return profit.movePointRight(asset.currency().decimals()).toBigIntegerExact();
        }
    }

    /** The last transaction that changed its money, its margin or a mark of its positions. */
    long moneySeq;

    final Span transfers = new Span();
    final Span marginEvents = new Span();

    private final int accountId;
    private final Accounts all;
    private final MarketReplica replica;
    private final NavigableMap<Integer, Traded> traded = new TreeMap<>();
    private final NavigableMap<Integer, Margined> margined = new TreeMap<>();

    /** All that it ever had, so that a reader learns of a balance that became 0. */
    private final NavigableMap<String, Currency> currencies = new TreeMap<>();

    private Currency lastCurrency;
    private PositionPayments lastPayments;
    private long tradedSeq;
    private long marginedSeq;
    private boolean hasDerivatives;

    Holdings(int accountId, Accounts all, MarketReplica replica) {
        this.all = all;
        this.accountId = accountId;
        this.replica = replica;
    }

    /** How many of its rows are computed from the ledger. */
    int computedRows() {
        return currencies.size() + margined.size();
    }

    long positionsSeq() {
        return Math.max(tradedSeq, marginedSeq);
    }

    /** The transaction that ended with this event has changed the account in the ledger. */
    void onCommit(long seq) {
        moneySeq = seq;
        all.balancesSeq = seq;
        if (hasDerivatives) {
            marginedSeq = seq;
            all.positionsSeq = seq;
        }
    }

    /** Returns whether it had a position in an instrument, and drops that if the instrument was delisted. */
    boolean redefine(Asset asset) {
        Map<Integer, ?> positions = asset.isDerivative() ? margined : traded;
        boolean isHeld = positions.containsKey(asset.id());
        if (isHeld && asset.isDelisted()) {
            positions.remove(asset.id());
            all.computedRows -= asset.isDerivative() ? 1 : 0;
            hasDerivatives = !margined.isEmpty();
        }
        return isHeld;
    }

    void onMarginEvent(long seq) {
        marginEvents.add(seq);
        all.marginEvents.add(seq);
    }

    void onFill(OwnFill fill) {
        Traded before = traded.get(fill.asset().id());
        AccountPosition position = before == null ? flat(fill.asset()) : before.position;
        fill.addTo(position);
        put(new Traded(
                fill.asset(),
                position,
                before == null ? flat(fill.asset()) : before.settled,
                fill.trade().seq()));
    }

    private AccountPosition flat(Asset asset) {
        return new AccountPosition(accountId, replica.book(asset.id()));
    }

    private void put(Traded position) {
        traded.put(position.asset.id(), position);
        tradedSeq = position.seq;
        all.positionsSeq = position.seq;
    }

    void onFinal(OwnFill fill) {
        fill.addTo(traded.get(fill.asset().id()).settled);
    }

    /** Makes the position what it would be without a fill, from the instrument's recent trades that were not busted. */
    void onBust(EventRow bust, Asset asset, List<EventRow> standing) {
        AccountPosition settled = traded.get(asset.id()).settled;
        AccountPosition position = settled.copy();
        standing.stream()
                .flatMap(trade -> OwnFill.of(asset, trade).stream())
                .filter(fill -> fill.accountId() == accountId)
                .forEach(fill -> fill.addTo(position));
        put(new Traded(asset, position, settled, bust.seq()));
    }

    /** Takes out a fill from before the market's history, of which only the bust is known. */
    void onBustOfSettled(OwnFill bust) {
        long quantity = bust.trade().get(Numeric.QTY);
        traded.get(bust.asset().id())
                .settled
                .bust(bust.trade().get(Numeric.PRICE), bust.isBuy() ? quantity : -quantity);
    }

    /** Begins with a position of a feed's snapshot. */
    void beginWith(Asset asset, AccountPosition position, long seq) {
        if (!asset.isDerivative()) {
            put(new Traded(asset, position.copy(), position.copy(), seq));
            return;
        }
        Position open = replica.ledger().position(accountId, asset.id());
        BigDecimal cost = open == null ? BigDecimal.ZERO : open.cost();
        BigDecimal realized =
                cost.add(position.cash().multiply(asset.clearing().terms().multiplier()));
        margined.put(
                asset.id(),
                new Margined(
                        asset, cost.movePointRight(asset.currency().decimals()).toBigIntegerExact(), realized));
        all.computedRows++;
        hasDerivatives = true;
    }

    void onTransfer(Currency currency, long seq) {
        // A settlement cycle calls this for every position, and the map is rarely in the CPU cache.
        if (!currency.equals(lastCurrency)) {
            lastCurrency = currency;
            all.computedRows += currencies.put(currency.symbol(), currency) == null ? 1 : 0;
        }
        transfers.add(seq);
        all.transfers.add(seq);
    }

    /** A change that only enlarges a position adds its value to the cost. Any other difference is realized. */
    void onPosition(Asset asset, EventRow change) {
        Margined before = open(asset);
        BigInteger cost = change.get(Wide.COST);
        BigDecimal value = new BigDecimal(change.get(Wide.CHANGE), asset.qtyDecimals())
                .multiply(BigDecimal.valueOf(change.get(Numeric.PRICE), asset.priceDecimals()))
                .multiply(asset.clearing().terms().multiplier());
        BigDecimal added =
                new BigDecimal(cost.subtract(before.cost), asset.currency().decimals());
        margined.put(
                asset.id(), new Margined(asset, cost, before.realized.add(added).subtract(value), before.payments));
    }

    private Margined open(Asset asset) {
        hasDerivatives = true;
        return margined.computeIfAbsent(asset.id(), id -> {
            all.computedRows++;
            return new Margined(asset, BigInteger.ZERO, BigDecimal.ZERO);
        });
    }

    /** An account's trade with itself pays fees without changing a position, so this may add a flat one. */
    PositionPayments payments(Asset asset) {
        if (lastPayments == null || lastPayments.instrumentId != asset.id()) {
            lastPayments = open(asset).payments;
        }
        return lastPayments;
    }

    /** An account has one debt in a currency. Its positions repay their parts by instrument id. */
    void onRepayment(int currencyId, long amount) {
        long left = amount;
        for (PositionPayments each : paymentsIn(currencyId)) {
            left = each.repay(left);
        }
    }

    void onDebt(int currencyId, long debt) {
        if (debt == 0) {
            paymentsIn(currencyId).forEach(PositionPayments::endDebt);
        }
    }

    private List<PositionPayments> paymentsIn(int currencyId) {
        return margined.values().stream()
                .filter(each -> each.asset.currency().id() == currencyId)
                .map(Margined::payments)
                .toList();
    }

    void beginPaymentsAt(long timeNs) {
        margined.forEach((id, each) -> each.payments.beginAt(
                timeNs, each.settledProfit(replica.ledger().position(accountId, id))));
    }

    void savePayments(Capture out) {
        margined.values().forEach(each -> each.payments.save(out));
    }

    void loadPayments(StateInput in) {
        margined.values().forEach(each -> each.payments.load(in));
    }

    void putBalances(ArrayNode array) {
        Map<Integer, Balance> balances = new HashMap<>();
        replica.ledger()
                .balances(accountId)
                .forEach(balance -> balances.put(balance.asset().id(), balance));
        for (Currency currency : currencies.values()) {
            Balance balance = balances.get(currency.id());
            array.addObject()
                    .put(ACCOUNT_ID, accountId)
                    .put("currency", currency.symbol())
                    .put("balance", amount(currency, balance, Balance::balance))
                    .put("hold", amount(currency, balance, Balance::hold))
                    .put("margin", amount(currency, balance, Balance::margin))
                    .put("available", amount(currency, balance, Balance::available))
                    .put("debt", amount(currency, balance, Balance::debt))
                    .setAll(Currency.json(replica.ledger().risk(accountId, currency.id())));
        }
    }

    /** The ledger has no row where all figures are 0. */
    private static <T> String amount(Currency currency, T row, Function<T, BigDecimal> figure) {
        return row == null ? currency.amount(0) : figure.apply(row).toPlainString();
    }

    /** Adds those that changed after an event, by instrument id. */
    void putPositions(ArrayNode array, long afterSeq) {
        Map<Integer, ObjectNode> rows = new TreeMap<>();
        traded.values().stream()
                .filter(each -> each.seq > afterSeq)
                .forEach(each -> rows.put(each.asset.id(), json(each)));
        if (hasDerivatives && marginedSeq > afterSeq) {
            Map<Integer, Position> positions = new HashMap<>();
            replica.ledger().positions(accountId).forEach(position -> positions.put(position.instrumentId(), position));
            margined.forEach((id, each) -> rows.put(id, json(each, positions.get(id))));
        }
        array.addAll(rows.values());
    }

    private ObjectNode json(Traded held) {
        return held.asset
                .named()
                .put(ACCOUNT_ID, accountId)
                .put("qty", held.position.quantity().toPlainString())
                .put("averagePrice", Sparse.decimal(held.position.averagePrice()))
                .put("realizedProfit", held.position.realizedProfit().toPlainString());
    }

    private ObjectNode json(Margined held, Position position) {
        Asset asset = held.asset;
        Currency currency = asset.currency();
        boolean isFlat = position == null || position.quantity().signum() == 0;
        return asset.named()
                .put(ACCOUNT_ID, accountId)
                .put("qty", isFlat ? asset.quantity(0) : position.quantity().toPlainString())
                .put(
                        "averagePrice",
                        isFlat
                                ? null
                                : asset.average(
                                        position.cost(),
                                        position.quantity()
                                                .multiply(
                                                        asset.clearing().terms().multiplier())))
                .put(
                        "realizedProfit",
                        held.realized
                                .setScale(currency.decimals(), RoundingMode.UNNECESSARY)
                                .toPlainString())
                .put("currency", currency.symbol())
                // Later marks do not count as changes of an account that has nothing in the derivative.
                .put("mark", position == null ? null : Sparse.decimal(position.mark()))
                .put("unrealizedProfit", amount(currency, position, Position::unrealised))
                .put("unsettled", amount(currency, position, Position::unsettled))
                .put("initialMargin", amount(currency, position, Position::initial))
                .put("maintenanceMargin", amount(currency, position, Position::maintenance))
                .put("liquidationPrice", isFlat ? null : Sparse.decimal(position.liquidationPrice()))
                .put("returnPercent", isFlat ? null : returnPercent(position))
                .setAll(held.payments.json(
                        currency,
                        held.settledProfit(position),
                        position == null
                                ? BigInteger.ZERO
                                : position.unsettled().unscaledValue()));
    }

    /** On the initial margin of its cost, which neither the mark price nor open orders change. */
    private String returnPercent(Position position) {
        ExactNumber cost =
                new ExactNumber().set(position.cost().unscaledValue()).abs();
        BigDecimal margin = position.asset()
                .amount(replica.ledger()
                        .instrument(position.instrumentId())
                        .contract()
                        .initialMargin(cost));
        return margin.signum() == 0
                ? null
                : position.unrealised()
                        .movePointRight(2)
                        .divide(margin, 2, RoundingMode.HALF_UP)
                        .toPlainString();
    }

    /** The highest of its currencies; 0 without a position in a derivative. */
    BigDecimal marginRatio() {
        return margined.values().stream()
                .map(each -> each.asset.currency().id())
                .distinct()
                .map(id -> replica.ledger().risk(accountId, id).marginRatio())
                .filter(Objects::nonNull)
                .reduce(BigDecimal.ZERO, BigDecimal::max);
    }

    void save(Capture out) {
        out.numbers(moneySeq, tradedSeq, marginedSeq, traded.size(), margined.size());
        for (Traded each : traded.values()) {
            out.one(each.asset, Format.ASSET)
                    .one(each.position.copy(), POSITION)
                    .one(each.settled.copy(), POSITION)
                    .numbers(each.seq);
        }
        margined.values().forEach(each -> out.one(each, MARGINED));
        out.all(currencies.values(), CURRENCY);
        transfers.save(out);
        marginEvents.save(out);
    }

    void load(StateInput in) {
        moneySeq = in.number();
        tradedSeq = in.number();
        marginedSeq = in.number();
        int tradedCount = in.integer();
        int marginedCount = in.integer();
        while (traded.size() < tradedCount) {
            Asset asset = in.one(Format.ASSET);
            traded.put(asset.id(), new Traded(asset, position(in, asset), position(in, asset), in.number()));
        }
        while (margined.size() < marginedCount) {
            Margined each = in.one(MARGINED);
            margined.put(each.asset.id(), each);
        }
        hasDerivatives = marginedCount > 0;
        in.all(CURRENCY).forEach(currency -> currencies.put(currency.symbol(), currency));
        transfers.load(in);
        marginEvents.load(in);
    }

    private AccountPosition position(StateInput in, Asset asset) {
        AccountPosition position = flat(asset);
        position.restore(in.one(Format.NUMBERS));
        return position;
    }
}
