package org.tallystick.engine.ledger;

import java.util.function.IntFunction;

/** An index by account id that also makes views of its rows, for lists and tools. Each view is a new object. */
public final class ByAccount<T> extends RowIndex {
    private final IntFunction<T> views;

    ByAccount(IntFunction<T> views) {
        this.views = views;
    }

    /** Null where the account has none. */
    public T get(int accountId) {
        return has(accountId) ? views.apply(row(accountId)) : null;
    }

    /** That of the next greater account id that has one, or null. */
    public T after(int accountId) {
        return get(nextId(accountId));
    }
}
