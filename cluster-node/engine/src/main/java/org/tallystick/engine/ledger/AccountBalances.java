package org.tallystick.engine.ledger;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.IntUnaryOperator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.risk.Shares;

/**
 * Begins and ends the balances of accounts, within their bound. At the end of a transaction it looks at those that may have
 * become empty or uncovered.
 */
final class AccountBalances {
    private final Shares shares;
    private final IntUnaryOperator participants;
    private final Deque<Balance> unused = new ArrayDeque<>();
    private final Deque<Balance> noted = new ArrayDeque<>();
    /** By asset id. */
    private final ByAccount<Asset> assets = new ByAccount<>();

    private Balance[] firstOfAccount = {};
    private int[] countOfParticipant = {};
    private int count;
    private boolean keepsCover;
    private boolean hasNoted;

    AccountBalances(Shares shares, IntUnaryOperator participants) {
        this.shares = shares;
        this.participants = participants;
    }

    void add(Asset asset) {
        assets.add(asset.id(), asset);
    }

    /** From now on, balances have quotas, end when they are empty, and must be covered. */
    void keepCover() {
        keepsCover = true;
        for (Balance first : firstOfAccount) {
            for (Balance each = first; each != null; each = each.next) {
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
        return shares.allows(
                MessageLimits.MAX_BALANCES,
                count,
                owner < countOfParticipant.length ? countOfParticipant[owner] : 0,
                more);
    }

    Balance begin(Asset asset, int accountId) {
        Balance balance = unused.isEmpty() ? new Balance(asset.id(), LedgerAccount.CASH) : unused.pop();
        balance.assign(asset.id(), accountId);
        asset.balances().add(accountId, balance);
        if (accountId >= firstOfAccount.length) {
            firstOfAccount = Arrays.copyOf(firstOfAccount, 2 * accountId + 1);
        }
        balance.next = firstOfAccount[accountId];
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

    /** A position or a transfer in flight has ended. */
    void release(Balance balance) {
        balance.users--;
        changed(balance);
    }

    /** To be called whenever its cash has fallen, its stress has risen, or its hold has changed. */
    void changed(Balance balance) {
        if (balance.cash <= balance.stress || balance.isAwaited) {
            note(balance);
        }
    }

    private void note(Balance balance) {
        if (keepsCover && !balance.isNoted && balance.kind() == LedgerAccount.CASH) {
            balance.isNoted = true;
            noted.push(balance);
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
            Balance balance = noted.pop();
            balance.isNoted = false;
            if (!balance.isCovered()) {
                throw Ledger.broken(balance, "does not cover its stress of " + balance.needs().stresses);
            }
            if (balance.isEmpty() || balance.isAwaited && balance.hold == 0) {
                balance.isAwaited = false;
                endEmpty(balance.accountId());
            }
        }
    }

    /** A spot order needs the balance that its fill would pay into. Waiting for all holds to end saves counting its orders. */
    private void endEmpty(int accountId) {
        boolean hasEmpty = false;
        Balance holder = null;
        for (Balance each = firstOfAccount[accountId]; each != null; each = each.next) {
            hasEmpty |= each.isEmpty();
            holder = each.hold > 0 ? each : holder;
        }
        if (holder != null) {
            holder.isAwaited = hasEmpty;
            return;
        }
        Balance kept = null;
        Balance next = firstOfAccount[accountId];
        while (next != null) {
            Balance each = next;
            next = each.next;
            each.isAwaited = false;
            if (each.isEmpty()) {
                assets.get(each.assetId()).balances().remove(accountId);
                changeCount(accountId, -1);
                unused.push(each);
            } else {
                each.next = kept;
                kept = each;
            }
        }
        firstOfAccount[accountId] = kept;
    }
}
