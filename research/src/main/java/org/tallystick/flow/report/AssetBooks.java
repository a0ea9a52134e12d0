package org.tallystick.flow.report;

import java.math.BigInteger;
import java.util.EnumMap;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;

/**
 * The ledger of one asset. Balances are those that the transfers state, and what came in is added up from their
 * amounts. So the two agree only if no transfer has made or lost money.
 */
final class AssetBooks {
    final int assetId;

    /** What the accounts have paid, by id. */
    final Map<Integer, Payments> payments = new Int2ObjectHashMap<>();

    final Series commonPool = new Series();
    final ExactNumber cameIn = new ExactNumber();
    final ExactNumber wentOut = new ExactNumber();

    /** For each kind of ledger account, the balances by account or instrument. */
    private final Map<LedgerAccount, Long2LongHashMap> balances = new EnumMap<>(LedgerAccount.class);

    /** What derivatives have cost one account. */
    static final class Payments {
        /** Losses less gains of settlement cycles, with funding and repaid debts. */
        final ExactNumber lost = new ExactNumber();

        final ExactNumber forfeited = new ExactNumber();
        final ExactNumber haircuts = new ExactNumber();
        long closeOuts;

        BigInteger paid() {
            return lost.toBigInteger().add(forfeited.toBigInteger());
        }
    }

    AssetBooks(int assetId) {
        this.assetId = assetId;
    }

    Payments paymentsOf(int accountId) {
        return payments.computeIfAbsent(accountId, id -> new Payments());
    }

    void onTransfer(TransferBookedDecoder transfer, long timeNs) {
        LedgerAccount from = transfer.fromLedger();
        LedgerAccount to = transfer.toLedger();
        long amount = transfer.amount();
        set(
                from,
                from == LedgerAccount.POOL ? transfer.instrumentId() : transfer.fromAccountId(),
                transfer.fromBalance(),
                timeNs);
        set(
                to,
                to == LedgerAccount.POOL ? transfer.instrumentId() : transfer.toAccountId(),
                transfer.toBalance(),
                timeNs);
        if (from == LedgerAccount.OUTSIDE) {
            cameIn.add(amount);
        } else if (to == LedgerAccount.OUTSIDE) {
            wentOut.add(amount);
        } else if (transfer.transferKind() == TransferKind.CLOSE_OUT) {
            paymentsOf(transfer.fromAccountId()).forfeited.add(amount);
        } else if (transfer.transferKind() == TransferKind.REFUND) {
            paymentsOf(transfer.toAccountId()).forfeited.add(-amount);
        } else if (from == LedgerAccount.CASH && to == LedgerAccount.SETTLEMENT
                || transfer.transferKind() == TransferKind.DEBT) {
            paymentsOf(transfer.fromAccountId()).lost.add(amount);
        } else if (from == LedgerAccount.SETTLEMENT && to == LedgerAccount.CASH) {
            paymentsOf(transfer.toAccountId()).lost.add(-amount);
        }
    }

    private void set(LedgerAccount ledger, int ownerId, long balance, long timeNs) {
        balances.computeIfAbsent(ledger, kind -> new Long2LongHashMap(Long.MIN_VALUE))
                .put(ownerId, balance);
        if (ledger == LedgerAccount.COMMON_POOL) {
            commonPool.add(timeNs, balance);
        }
    }

    /** The sum of all balances of one kind. */
    BigInteger total(LedgerAccount ledger) {
        ExactNumber sum = new ExactNumber();
        if (balances.containsKey(ledger)) {
            balances.get(ledger).values().forEach(sum::add);
        }
        return sum.toBigInteger();
    }
}
