package org.tallystick.client.market;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.collections.Int2ObjectHashMap;

/** The positions of all accounts, from all their trades, close-outs and expiries. A position that became flat stays, with its profit, until its instrument is delisted or its account closed. */
public final class Positions {
    private final Int2ObjectHashMap<Int2ObjectHashMap<AccountPosition>> byAccount = new Int2ObjectHashMap<>();

    Positions() {}

    AccountPosition open(int accountId, ReplicaBook book) {
        AccountPosition position = of(accountId, book.instrumentId);
        if (position == null) {
            position = new AccountPosition(accountId, book);
            byAccount
                    .computeIfAbsent(accountId, id -> new Int2ObjectHashMap<>())
                    .put(book.instrumentId, position);
        }
        return position;
    }

    void forgetInstrument(int instrumentId) {
        byAccount.values().forEach(own -> own.remove(instrumentId));
    }

    void forgetAccount(int accountId) {
        byAccount.remove(accountId);
    }

    /** Forgets the positions that a test refuses. */
    void retain(Predicate<AccountPosition> isKept) {
        byAccount.values().forEach(own -> own.values().removeIf(isKept.negate()));
    }

    /**
     * One position.
     *
     * @param accountId    number of the account
     * @param instrumentId number of the instrument
     * @return the position, null where the account never traded the instrument
     */
    public AccountPosition of(int accountId, int instrumentId) {
        Int2ObjectHashMap<AccountPosition> own = byAccount.get(accountId);
        return own == null ? null : own.get(instrumentId);
    }

    /**
     * The positions of an account.
     *
     * @param accountId number of the account
     * @return a new list, by symbol
     */
    public List<AccountPosition> of(int accountId) {
        Int2ObjectHashMap<AccountPosition> own = byAccount.get(accountId);
        return own == null
                ? List.of()
                : own.values().stream()
                        .sorted(Comparator.comparing(each -> each.book().symbol))
                        .toList();
    }

    /** {@return a new list of all positions, by account number and symbol} */
    public List<AccountPosition> all() {
        return byAccount.keySet().stream()
                .sorted()
                .flatMap(id -> of(id).stream())
                .toList();
    }
}
