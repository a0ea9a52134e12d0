package org.tallystick.archive.verify;

import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import java.util.function.IntPredicate;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.DebtCause;
import org.tallystick.codecs.types.LedgerAccount;

/** Derives the debts in one asset from unpaid losses and repayments, and checks how they are stated, collected and written off. */
final class DebtRules {
    private static final int COMMON_FUND = 0;
    private static final Debt NONE = new Debt(COMMON_FUND, 0);

    private final Cover cover;
    private final Names names;
    private final IntPredicate hasFund;
    private final Int2ObjectHashMap<Debt> byAccount = new Int2ObjectHashMap<>();

    /** What the next {@code DebtChanged} must state; null if none is due. */
    private Change unstated;

    private record Debt(int fund, long amount) {
        static Debt of(EventFields fields) {
            return new Debt(Math.max(COMMON_FUND, (int) fields.number("instrumentId")), fields.number("debt"));
        }
    }

    private record Change(int accountId, Debt debt, DebtCause cause) {}

    /** The predicate tells whether an id is that of a derivative that has not expired. */
    DebtRules(Cover cover, Names names, IntPredicate hasFund) {
        this.cover = cover;
        this.names = names;
        this.hasFund = hasFund;
    }

    void restore(EventFields debtRecord) {
        byAccount.put(debtRecord.accountId(), Debt.of(debtRecord));
    }

    boolean isDebtor(int accountId) {
        return byAccount.containsKey(accountId);
    }

    void onUnpaid(int accountId, int instrumentId, BigInteger unpaid) {
        Debt before = byAccount.getOrDefault(accountId, new Debt(instrumentId, 0));
        long amount =
                unpaid.add(valueOf(before.amount)).min(valueOf(Long.MAX_VALUE)).longValueExact();
        set(accountId, new Debt(before.fund == instrumentId ? instrumentId : COMMON_FUND, amount), DebtCause.UNPAID);
    }

    /** The ledger has booked it. */
    void onRepayment(TransferBookedDecoder transfer) {
        int accountId = transfer.fromAccountId();
        Debt debt = owedBy(accountId);
        BigInteger paid = valueOf(transfer.amount());
        BigInteger available = cover.available(accountId).add(paid).max(ZERO);
        Imbalance.expect(
                "the repayment of " + cover.owner(accountId),
                paid,
                available.min(valueOf(debt.amount)),
                cover.asset::amount);
        boolean isToCreditor = debt.fund == COMMON_FUND
                ? transfer.toLedger() == LedgerAccount.COMMON_POOL
                : transfer.toLedger() == LedgerAccount.POOL && transfer.instrumentId() == debt.fund;
        if (transfer.fromLedger() != LedgerAccount.CASH || !isToCreditor) {
            throw Imbalance.ofRule("a debt is repaid between other ledger accounts", "cash for " + creditor(debt));
        }
        set(accountId, new Debt(debt.fund, debt.amount - transfer.amount()), DebtCause.REPAID);
    }

    private Debt owedBy(int accountId) {
        Debt debt = byAccount.getOrDefault(accountId, NONE);
        return hasFund.test(debt.fund) ? debt : new Debt(COMMON_FUND, debt.amount);
    }

    private void set(int accountId, Debt debt, DebtCause cause) {
        checkStated();
        unstated = new Change(accountId, debt, cause);
        if (debt.amount == 0) {
            byAccount.remove(accountId);
        } else {
            byAccount.put(accountId, debt);
        }
    }

    void onChanged(EventFields event) {
        int accountId = event.accountId();
        Change stated = new Change(accountId, Debt.of(event), DebtCause.get((short) event.number("debtCause")));
        if (unstated == null) {
            if (!isDebtor(accountId) || !cover.hasNothing(accountId)) {
                throw Imbalance.ofRule(
                        "a debt changes to " + text(stated),
                        "an unpaid loss, a repayment, or a debtor with nothing left");
            }
            set(accountId, new Debt(owedBy(accountId).fund, 0), DebtCause.WRITTEN_OFF);
        }
        Imbalance.expect("the debt", stated, unstated, this::text);
        unstated = null;
    }

    void checkStated() {
        if (unstated != null) {
            throw Imbalance.ofRule("a change of a debt is missing", text(unstated));
        }
    }

    /** At the end of a transaction. */
    void checkCollected(int accountId) {
        BigInteger available = isDebtor(accountId) ? cover.available(accountId) : ZERO;
        if (available.signum() > 0) {
            throw Imbalance.ofRule(
                    cover.owner(accountId) + " keeps " + cover.asset.amount(available) + " available",
                    "that it repays its debt of " + cover.asset.amount(owedBy(accountId).amount));
        }
    }

    private String text(Change change) {
        return cover.asset.amount(change.debt.amount) + " from " + cover.owner(change.accountId) + " to "
                + creditor(change.debt) + " (" + change.cause + ")";
    }

    private String creditor(Debt debt) {
        return debt.fund == COMMON_FUND ? "the common fund" : "the fund of " + names.symbol(debt.fund);
    }
}
