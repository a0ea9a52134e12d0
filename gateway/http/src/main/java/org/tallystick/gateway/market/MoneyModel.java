package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayQueue;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.ExportColumn.Wide;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListener;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.Positions;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.PositionCause;

/** Takes the events about money to the markets and portfolios that they concern. The ledger itself is the replica's. */
final class MoneyModel implements LedgerListener {
    final NavigableMap<String, Currency> bySymbol = new TreeMap<>();
    final Int2ObjectHashMap<Currency> byId = new Int2ObjectHashMap<>();
    final LedgerReplica ledger;

    /** Changes with the definition of any instrument, and with the {@link MarkChannel.State#terms} of any derivative. */
    long termsSeq;

    /** Whether it stems from a saved market without payments and expiries, which only the past events have. */
    boolean lacksPayments;

    /** The margin events and refunds of the current transaction. A liquidation is published with its refund. */
    private final List<EventRow> marginRows = new ArrayList<>();

    private final MarketModel model;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private final IntArrayQueue changedAccounts = new IntArrayQueue();
    private final IntArrayQueue changedAssets = new IntArrayQueue();
    private final IntArrayQueue tradedAssets = new IntArrayQueue();
    private final Int2ObjectHashMap<Portfolio> owners = new Int2ObjectHashMap<>();

    /** By currency: what came in, less what went out. */
    private final Map<Integer, Long> totals = new HashMap<>();

    /** By account id, since a settlement cycle looks up the account of every position. */
    private Holdings[] known = {};

    /** No derivative's prices become stale up to this time. No event says when they do. */
    private long freshUntilNs = Long.MAX_VALUE;

    MoneyModel(MarketModel model, LedgerReplica ledger) {
        this.model = model;
        this.ledger = ledger;
    }

    void onCurrency(EventRow row) {
        Currency currency = new Currency(row.get(Id.ASSET_ID), row.get(Text.SYMBOL), row.get(Id.DECIMALS));
        bySymbol.put(currency.symbol(), currency);
        byId.put(currency.id(), currency);
    }

    void onOwner(int accountId, Portfolio owner) {
        owners.put(accountId, owner);
    }

    Portfolio ownerOf(int accountId) {
        return owners.get(accountId);
    }

    void onClosed(int accountId) {
        owners.remove(accountId).closeAccount(accountId, model.seq);
        if (accountId < known.length) {
            known[accountId] = null;
        }
    }

    private Holdings holdings(int accountId) {
        if (accountId >= known.length) {
            known = Arrays.copyOf(known, 2 * accountId);
        }
        if (known[accountId] == null) {
            known[accountId] = owners.get(accountId).holdings.of(accountId);
        }
        return known[accountId];
    }

    Clearing clearing(int assetId) {
        ClearingTerms terms = ledger.instrument(assetId).terms();
        return new Clearing(terms, byId.get(terms.quoteAssetId()), byId.get(terms.baseAssetId()));
    }

    /** Takes a row of one of the tables about accounts, except for a transfer. */
    void onRow(EventRow row) {
        int accountId = row.get(Id.ACCOUNT_ID);
        if (accountId == Contract.HOUSE) {
            return;
        }
        switch (row.table()) {
            case POSITION_CHANGES -> {
                holdings(accountId).onPosition(model.assetOf(row), row);
                tradedAssets.addInt(row.get(Id.INSTRUMENT_ID));
                if (PositionCause.EXPIRY.name().equals(row.get(Text.KIND))) {
                    marginRows.add(row);
                }
            }
            case EXPIRIES -> {
                // The position change reports it, under all versions of the rules.
            }
            case DEBTS -> holdings(accountId).onDebt(row.get(Id.ASSET_ID), row.get(Numeric.DEBT));
            case HAIRCUTS, UNPAID_LOSSES -> onShortfall(holdings(accountId), row);
            default -> marginRows.add(row);
        }
    }

    private void onShortfall(Holdings account, EventRow row) {
        BigInteger missing = row.get(Wide.DUE).subtract(BigInteger.valueOf(row.get(Numeric.PAID)));
        boolean isLoss = row.table() == ExportTable.UNPAID_LOSSES;
        account.payments(model.assetOf(row))
                .onShortfall(
                        isLoss ? missing : missing.negate(),
                        isLoss && new Rules(model.rulesVersion).has(Rules.Feature.FAIR_CLEARING));
        marginRows.add(row);
    }

    private void publishMarginEvents() {
        Map<Long, EventRow> refunds = MarginEvent.refunds(marginRows);
        for (EventRow row : marginRows) {
            if (row.table() != ExportTable.TRANSFERS) {
                int accountId = row.get(Id.ACCOUNT_ID);
                owners.get(accountId)
                        .marginEvents
                        .items
                        .add(new MarginEvent(model.assetOf(row), row, refunds.get(row.seq())));
                holdings(accountId).onMarginEvent(row.seq());
            }
        }
        marginRows.clear();
    }

    /** Most events of a cleared market are transfers, so only a refund has a row. */
    void onTransfer(PendingEvent event) {
        transfer.wrapAndApplyHeader(event.buffer, event.offset, header);
        onEnd(event, transfer.fromLedger(), transfer.fromAccountId(), -transfer.amount(), transfer.fromBalance());
        onEnd(event, transfer.toLedger(), transfer.toAccountId(), transfer.amount(), transfer.toBalance());
    }

    private void onEnd(PendingEvent event, LedgerAccount kind, int accountId, long change, long balance) {
        if (kind == LedgerAccount.CASH) {
            Holdings account = holdings(accountId);
            account.onTransfer(byId.get(transfer.assetId()), event.seq);
            onPayment(account, event.row, change);
        } else if (kind == LedgerAccount.OUTSIDE) {
            totals.put(transfer.assetId(), -balance);
        }
    }

    private void onPayment(Holdings account, EventRow refund, long received) {
        switch (transfer.transferKind()) {
            case SETTLEMENT, FUNDING ->
                account.payments(model.assetOf(transfer.instrumentId())).onSettlement(received);
            case FEE, REBATE, BUST, CLOSE_OUT, REFUND -> {
                Asset asset = model.assetOf(transfer.instrumentId());
                if (asset.isDerivative()) {
                    account.payments(asset).onFee(-received);
                }
                if (refund != null) {
                    marginRows.add(refund);
                }
            }
            case DEBT -> account.onRepayment(transfer.assetId(), -received);
            default -> {
                // It belongs to no position in a derivative.
            }
        }
    }

    @Override
    public void onAccount(int accountId) {
        if (accountId != Contract.HOUSE) {
            changedAccounts.addInt(accountId);
        }
    }

    @Override
    public void onInstrument(int instrumentId) {
        changedAssets.addInt(instrumentId);
    }

    /** The ledger may report a transaction before the model has its definitions, so the changes wait until here. */
    void onCommit() {
        if (!marginRows.isEmpty()) {
            publishMarginEvents();
        }
        while (!changedAssets.isEmpty()) {
            refresh(model.assets.get(changedAssets.pollInt()));
        }
        while (!tradedAssets.isEmpty()) {
            AssetMarket market = model.assets.get(tradedAssets.pollInt());
            if (market != null) {
                market.marks.onOpenInterest(ledger.openInterest(market.asset.id()), model.seq);
            }
        }
        if (model.timeNs > freshUntilNs) {
            freshUntilNs = Long.MAX_VALUE;
            for (AssetMarket market : model.assets.values()) {
                if (model.timeNs > market.marks.freshUntilNs()) {
                    refresh(market);
                }
                freshUntilNs = Math.min(freshUntilNs, market.marks.freshUntilNs());
            }
        }
        while (!changedAccounts.isEmpty()) {
            holdings(changedAccounts.pollInt()).onCommit(model.seq);
        }
    }

    private void refresh(AssetMarket market) {
        if (market == null) {
            return;
        }
        if (ledger.instrument(market.asset.id()) == null) {
            // This transaction has delisted it.
            market.marks.onPool(0, model.seq);
            return;
        }
        market.marks.onPool(
                ledger.instrument(market.asset.id()).pool().unscaledValue().longValueExact(), model.seq);
        follow(market);
        // A recorded day knows all definitions in advance, and lists an instrument only from its event on.
        if (model.tickers.get(market.asset.id()) != null) {
            model.touch(market);
        }
    }

    /** Gives a derivative its current parameters and safeguards. */
    void follow(AssetMarket market) {
        int id = market.asset.id();
        if (market.asset.isDerivative()
                && market.marks.follow(ledger.instrument(id), ledger.openInterest(id), model.timeNs)) {
            termsSeq = model.seq;
        }
        freshUntilNs = Math.min(freshUntilNs, market.marks.freshUntilNs());
    }

    /** Begins with the money and the positions of a feed's snapshot. */
    void beginWith(Positions positions) {
        for (AccountPosition position : positions.all()) {
            if (position.accountId() != Contract.HOUSE) {
                holdings(position.accountId())
                        .beginWith(model.assets.get(position.book().instrumentId()).asset, position, model.seq);
                onAccount(position.accountId());
            }
        }
        for (Balance balance : ledger.balances()) {
            Currency currency = byId.get(balance.asset().id());
            totals.merge(currency.id(), balance.balance().unscaledValue().longValueExact(), Long::sum);
            if (balance.kind() == LedgerAccount.CASH && balance.accountId() != Contract.HOUSE) {
                holdings(balance.accountId()).onTransfer(currency, model.seq);
                onAccount(balance.accountId());
            }
        }
        model.assets.values().stream()
                .filter(market -> market.asset.isDerivative())
                .forEach(market -> onInstrument(market.asset.id()));
        allHoldings().forEach(each -> each.beginPaymentsAt(model.timeNs));
    }

    private Stream<Holdings> allHoldings() {
        return model.portfolios.values().stream().flatMap(portfolio -> portfolio.holdings.all());
    }

    void savePayments(Capture out) {
        out.numbers(lacksPayments ? 1 : 0);
        allHoldings().forEach(each -> each.savePayments(out));
    }

    /** Files from before version 5 of the rules end before this part. */
    void loadPayments(StateInput in) {
        if (in.hasMore()) {
            lacksPayments = in.flag();
            allHoldings().forEach(each -> each.loadPayments(in));
        } else {
            lacksPayments = Stream.concat(
                            model.assets.values().stream().map(market -> market.asset),
                            model.changes.delisted.values().stream())
                    .anyMatch(Asset::isDerivative);
            allHoldings().forEach(each -> each.beginPaymentsAt(model.timeNs));
        }
    }

    void save(Capture out) {
        bySymbol.values().forEach(currency -> out.numbers(totals.getOrDefault(currency.id(), 0L)));
    }

    void load(StateInput in) {
        bySymbol.values().forEach(currency -> totals.put(currency.id(), in.number()));
    }

    /** The exchange's own money and the positions of the liquidation account. */
    ObjectNode books() {
        ObjectNode json = Sparse.object().put("seq", model.seq);
        Map<Integer, List<Balance>> own = ledger.exchangeBalances().stream()
                .collect(Collectors.groupingBy(each -> each.asset().id()));
        ArrayNode currencies = json.putArray("currencies");
        for (Currency currency : bySymbol.values()) {
            List<Balance> kept = own.getOrDefault(currency.id(), List.of());
            long total = totals.getOrDefault(currency.id(), 0L);
            long fees = sum(kept, LedgerAccount.FEES);
            long commonPool = sum(kept, LedgerAccount.COMMON_POOL);
            long pools = sum(kept, LedgerAccount.POOL);
            currencies
                    .addObject()
                    .put("currency", currency.symbol())
                    .put("total", currency.amount(total))
                    .put("accounts", currency.amount(total - fees - commonPool - pools))
                    .put("fees", currency.amount(fees))
                    .put("commonPool", currency.amount(commonPool))
                    .put("pools", currency.amount(pools));
        }
        Map<Integer, String> house = new HashMap<>();
        ledger.positions(Contract.HOUSE)
                .forEach(each -> house.put(each.instrumentId(), each.quantity().toPlainString()));
        ArrayNode derivatives = json.putArray("derivatives");
        for (AssetMarket market : model.assets.values()) {
            Asset asset = market.asset;
            if (asset.isDerivative()) {
                ClearedInstrument cleared = ledger.instrument(asset.id());
                derivatives.add(asset.named()
                        .put("currency", asset.currency().symbol())
                        .put(
                                "pool",
                                asset.currency().amount(market.marks.state().pool()))
                        .put("houseQty", house.getOrDefault(asset.id(), asset.quantity(0)))
                        .put("unprotected", cleared.isUnprotected())
                        .put("budget", Sparse.decimal(cleared.safeguards().budget()))
                        .put("spentToday", Sparse.decimal(cleared.safeguards().spentToday())));
            }
        }
        return json;
    }

    private static long sum(List<Balance> balances, LedgerAccount kind) {
        return balances.stream()
                .filter(each -> each.kind() == kind)
                .mapToLong(each -> each.balance().unscaledValue().longValueExact())
                .sum();
    }
}
