package org.tallystick.engine.ledger;

import static org.tallystick.engine.ledger.Balances.AWAITED;
import static org.tallystick.engine.ledger.Balances.NOTED;
import static org.tallystick.engine.ledger.Balances.STRESSES;
import static org.tallystick.engine.ledger.ExactTable.NONE;

import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.risk.Quotas;

/**
 * Opens and closes the balances of accounts, within their capacity limit. At the end of a transaction it looks at those
 * that may have become empty or uncovered.
 */
final class AccountBalances {
    final Balances table = new Balances();

    private final Quotas quotas;
    private final IntUnaryOperator participants;
    private final IntConsumer onDebtor;
    private final IntArrayList noted = new IntArrayList();
    /** By asset id; looked up, and never walked through. */
    private final Int2ObjectHashMap<Asset> assets = new Int2ObjectHashMap<>();

    private int[] firstOfAccount = {};
    private int[] countOfParticipant = {};
    private int count;
    private boolean keepsCover;
    private boolean hasNoted;

    /** {@code onDebtor} receives each indebted balance that changes. */
    AccountBalances(Quotas quotas, IntUnaryOperator participants, IntConsumer onDebtor) {
        this.onDebtor = onDebtor;
        this.quotas = quotas;
        this.participants = participants;
    }

    void add(Asset asset) {
        assets.put(asset.id(), asset);
    }

    /** From now on, balances have quotas, end when they are empty, and must be covered. */
    void keepCover() {
        keepsCover = true;
        for (int first : firstOfAccount) {
            for (int each = first; each != NONE; each = table.next(each)) {
                note(each);
            }
        }
    }

    int count() {
        return count;
    }

    boolean hasRoom(int accountId, int more) {
        if (more == 0 || !keepsCover) {
            return count + more <= MessageLimits.MAX_BALANCES;
        }
        int owner = participants.applyAsInt(accountId);
        return quotas.allows(
                MessageLimits.MAX_BALANCES,
                count,
                owner < countOfParticipant.length ? countOfParticipant[owner] : 0,
                more);
    }

    int begin(Asset asset, int accountId) {
        int balance = table.begin(asset.id(), accountId, LedgerAccount.CASH);
        asset.balances().add(accountId, balance);
        if (accountId >= firstOfAccount.length) {
            firstOfAccount = Arrays.copyOf(firstOfAccount, 2 * accountId + 1);
        }
        table.link(balance, firstOfAccount[accountId]);
        firstOfAccount[accountId] = balance;
        changeCount(accountId, 1);
        note(balance);
        return balance;
    }

    private void changeCount(int accountId, int change) {
        int owner = participants.applyAsInt(accountId);
        if (owner >= countOfParticipant.length) {
            countOfParticipant = Arrays.copyOf(countOfParticipant, 2 * owner + 1);
        }
        countOfParticipant[owner] += change;
        count += change;
    }

    /** The first of an account's balances, or {@link ExactTable#NONE}. */
    int firstOf(int accountId) {
        return accountId < firstOfAccount.length ? firstOfAccount[accountId] : NONE;
    }

    /** A position or a transfer in flight has ended. */
    void release(int balance) {
        table.addUsers(balance, -1);
        changed(balance);
    }

    /** To be called whenever its cash has fallen, or its margin or hold has changed. */
    void changed(int balance) {
        // Only a balance with users has stresses, which often lie in another cache line.
        long stresses = table.hasUsers(balance) ? table.saturated(balance, STRESSES) : 0;
        if (table.cash(balance) <= stresses || table.is(balance, AWAITED | Balances.INDEBTED)) {
            note(balance);
            credited(balance);
        }
    }

    /** To be called whenever its cash has risen. */
    void credited(int balance) {
        if (table.is(balance, Balances.INDEBTED)) {
            onDebtor.accept(balance);
        }
    }

    Asset assetOf(int balance) {
        return assets.get(table.assetId(balance));
    }

    private void note(int balance) {
        if (keepsCover && !table.is(balance, NOTED) && table.accountId(balance) > 0) {
            table.flag(balance, NOTED, true);
            noted.pushInt(balance);
            hasNoted = true;
        }
    }

    void endTransaction() {
        if (hasNoted) {
            visitNoted();
        }
    }

    private void visitNoted() {
        hasNoted = false;
        while (!noted.isEmpty()) {
            int balance = noted.popInt();
            if (!table.isInUse(balance)) {
                // It has ended with another balance of its account.
                continue;
            }
            table.flag(balance, NOTED, false);
            if (!table.isCovered(balance)) {
                throw table.broken(balance, "does not cover its stress of " + table.operand(balance, STRESSES));
            }
            if (table.isEmpty(balance) || table.is(balance, AWAITED) && table.hold(balance) == 0) {
                table.flag(balance, AWAITED, false);
                endEmpty(table.accountId(balance));
            }
        }
    }

    /** A spot order needs the balance that its fill would pay into. Waiting for all holds to end saves counting its orders. */
    void endEmpty(int accountId) {
        boolean hasEmpty = false;
        int holder = NONE;
        for (int each = firstOfAccount[accountId]; each != NONE; each = table.next(each)) {
            hasEmpty |= table.isEmpty(each);
            holder = table.hold(each) > 0 ? each : holder;
        }
        if (holder != NONE) {
            table.flag(holder, AWAITED, hasEmpty);
            return;
        }
        int kept = NONE;
        int next = firstOfAccount[accountId];
        while (next != NONE) {
            int each = next;
            next = table.next(each);
            table.flag(each, AWAITED, false);
            if (table.isEmpty(each)) {
                assetOf(each).balances().remove(accountId);
                changeCount(accountId, -1);
                table.remove(each);
            } else {
                table.link(each, kept);
                kept = each;
            }
        }
        firstOfAccount[accountId] = kept;
    }
}
