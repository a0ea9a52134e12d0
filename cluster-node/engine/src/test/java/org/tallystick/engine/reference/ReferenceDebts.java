package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.codecs.types.DebtCause;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.ReferenceLedger.Cause;
import org.tallystick.engine.reference.ReferenceLedger.Place;

/** Unpaid losses and their collection: section 8 of {@code docs/reference/clearing.md}. */
final class ReferenceDebts {
    /** The creditor is null for the common fund. */
    private record Debt(BigInteger amount, ReferenceInstrument creditor) {
        Integer fundId() {
            return creditor == null || creditor.isExpired() ? null : creditor.id;
        }
    }

    private final ReferenceMarket market;

    /** By the cash that is liable. */
    private final Map<Place, Debt> debts =
            new TreeMap<>(Comparator.comparing(Place::assetId).thenComparing(Place::accountId));

    private final Set<Long> tradesBeforeDefault = new HashSet<>();

    ReferenceDebts(ReferenceMarket market) {
        this.market = market;
    }

    /** Null where the account owes nothing. */
    BigInteger of(int assetId, int accountId) {
        Debt debt = debts.get(Place.cash(assetId, accountId));
        return debt == null ? null : debt.amount;
    }

    /** Whether one of a trade's accounts has since left a loss unpaid in its derivative. */
    boolean followed(Event.Trade trade) {
        return tradesBeforeDefault.contains(trade.tradeId());
    }

    void add(ReferenceInstrument derivative, int accountId, BigInteger unpaid) {
        Place cash = Place.cash(derivative.contract.quoteAssetId, accountId);
        Debt old = debts.getOrDefault(cash, new Debt(ZERO, derivative));
        boolean isOfSeveral = market.noteIf(!derivative.equals(old.creditor), RareCase.DEBT_OF_SEVERAL_DERIVATIVES);
        change(
                cash,
                new Debt(old.amount.add(unpaid).min(ReferenceContract.GREATEST), isOfSeveral ? null : derivative),
                DebtCause.UNPAID);
        for (Event.Trade trade : market.recentTrades.values()) {
            if (trade.instrumentId() == derivative.id
                    && (trade.buy().accountId() == accountId || trade.sell().accountId() == accountId)) {
                tradesBeforeDefault.add(trade.tradeId());
            }
        }
    }

    void collect() {
        for (Place cash : List.copyOf(debts.keySet())) {
            Debt debt = debts.get(cash);
            ReferenceMargins margins = ReferenceMargins.of(market, cash.accountId(), cash.assetId());
            BigInteger paid = debt.amount.min(margins.available());
            if (paid.signum() > 0) {
                Place fund = market.noteIf(debt.fundId() == null, RareCase.DEBT_PAID_TO_COMMON_FUND)
                        ? Place.of(cash.assetId(), LedgerAccount.COMMON_POOL)
                        : Place.pool(debt.creditor);
                market.ledger.move(paid, cash, fund, new Cause(TransferKind.DEBT, debt.fundId(), null));
                change(cash, new Debt(debt.amount.subtract(paid), debt.creditor), DebtCause.REPAID);
            }
            if (debts.containsKey(cash) && margins.hasNothing()) {
                change(cash, new Debt(ZERO, debt.creditor), DebtCause.WRITTEN_OFF);
            }
        }
    }

    private void change(Place cash, Debt debt, DebtCause cause) {
        debts.compute(cash, (same, old) -> debt.amount.signum() == 0 ? null : debt);
        market.tell(Fields.of("DebtChanged")
                .with("assetId", cash.assetId())
                .with("accountId", cash.accountId())
                .with("instrumentId", debt.fundId())
                .with("debt", debt.amount)
                .with("debtCause", cause));
    }
}
