package org.tallystick.engine.collusion;

import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;

/**
 * The part of the {@link Oracle} for {@code docs/operating/changes.md}. Frozen money stays, nothing is left in what is removed, and a
 * change makes nobody richer or poorer at the prices that follow it. Only the coalition is ever frozen or closed.
 */
final class ChangeOracle {
    private static final Set<TransferKind> PAYMENTS =
            EnumSet.of(TransferKind.DEPOSIT, TransferKind.WITHDRAWAL, TransferKind.TRANSFER);

    private final Books books;
    private final List<String> breaches;
    private final BitSet frozen = new BitSet();
    private final BitSet closed = new BitSet();

    // By account, the sum over both assets.
    private final long[] owned = new long[Market.ACCOUNTS + 1];
    private final long[] held = new long[Market.ACCOUNTS + 1];

    /** Money and positions before the present transaction. */
    private final Books before = new Books();

    private boolean isCoalitionFrozen;
    private boolean isCoalitionClosed;
    private boolean hasChanged;
    private boolean isExcused;

    ChangeOracle(Books books, List<String> breaches) {
        this.books = books;
        this.breaches = breaches;
    }

    boolean isCoalitionClosed() {
        return isCoalitionClosed;
    }

    private void require(boolean holds, String breach) {
        if (!holds) {
            breaches.add(breach);
        }
    }

    private boolean isFrozen(int account) {
        return frozen.get(account) || isCoalitionFrozen && Market.COALITION.contains(account);
    }

    void onChange() {
        hasChanged = true;
    }

    /** The transaction has a trade, a liquidation, funding or a real gap, which the promises of clearing judge. */
    void excuse() {
        isExcused = true;
    }

    /** An account that is not positive stands for the whole coalition. */
    void onFreeze(int account, boolean isFrozen) {
        onChange();
        if (account > 0) {
            frozen.set(account, isFrozen);
        } else {
            isCoalitionFrozen = isFrozen;
        }
    }

    private boolean hasNoOrder(Predicate<Books.Order> which) {
        return books.orders.values().stream().noneMatch(which);
    }

    /** An order was accepted or filled. */
    void onOrder(int account) {
        require(!isFrozen(account) && !closed.get(account), "order of a frozen or closed account");
    }

    /** One end of a transfer in any asset. */
    void onTransfer(TransferKind kind, LedgerAccount ledger, int account, long amount) {
        if (account > 0) {
            require(!(isFrozen(account) && PAYMENTS.contains(kind)), "payment of a frozen account");
            owned[account] += amount;
            before.earned[account] += kind == TransferKind.DEBT ? amount : 0;
            held[account] += ledger == LedgerAccount.HOLD ? amount : 0;
        }
    }

    void onAmended(Derivative of) {
        onChange();
        require(Arrays.stream(of.lots).allMatch(each -> each % of.lot == 0), "position off the lot");
    }

    private boolean isOffTickOrLot(Books.Order order) {
        Derivative of = books.derivative(order.instrument());
        return order.open() % of.lot != 0 || of.onTick(order.limit()) != order.limit();
    }

    void onDelisted(Derivative of) {
        onChange();
        require(
                of.pool == 0
                        && of.openInterest() == 0
                        && Arrays.stream(of.id == Market.SPOT ? held : of.settled)
                                .allMatch(each -> each == 0)
                        && hasNoOrder(order -> order.instrument() == of.id),
                "something is left in a delisted instrument");
    }

    void onClosed(int account) {
        onChange();
        closed.set(account);
    }

    void onCoalitionClosed() {
        isCoalitionClosed = true;
        Market.COALITION.forEach(this::onClosed);
    }

    void endTransaction() {
        require(hasNoOrder(this::isOffTickOrLot), "order off the tick or lot");
        require(hasNoOrder(order -> isFrozen(order.account())), "an order has survived a freeze");
        for (int account = 1; account <= Market.ACCOUNTS; account++) {
            require(!closed.get(account) || isEmpty(account), "a closed account has or owes something");
            require(
                    !hasChanged || isExcused || worth(books, account) == worth(before, account),
                    "a change has made an account richer or poorer");
            before.earned[account] = books.earned[account];
            for (Derivative each : books.derivatives) {
                before.derivative(each.id).multiplier = each.multiplier;
                before.derivative(each.id).lots[account] = each.lots[account];
                before.derivative(each.id).settled[account] = each.settled[account];
            }
        }
        hasChanged = false;
        isExcused = false;
    }

    private boolean isEmpty(int account) {
        return owned[account] == 0
                && hasNoOrder(order -> order.account() == account)
                && books.derivatives.stream().allMatch(each -> each.lots[account] == 0 && each.settled[account] == 0);
    }

    private long worth(Books in, int account) {
        return in.earned[account]
                + books.derivatives.stream()
                        .mapToLong(each -> in.derivative(each.id).gainAt(account, each.mark))
                        .sum();
    }
}
