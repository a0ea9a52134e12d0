package org.tallystick.client.market;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.RandomAccess;

/** A read-only list of books by symbol. It sorts when it is read, so that listing many instruments takes linear time. */
final class BooksBySymbol extends AbstractList<ReplicaBook> implements RandomAccess {
    private static final Comparator<ReplicaBook> BY_SYMBOL = Comparator.comparing(each -> each.symbol);

    private final List<ReplicaBook> books = new ArrayList<>();
    private boolean isSorted = true;

    void list(ReplicaBook book) {
        books.add(book);
        isSorted = false;
        modCount++;
    }

    void onRename() {
        isSorted = false;
    }

    void delist(ReplicaBook book) {
        books.remove(book);
        modCount++;
    }

    @Override
    public ReplicaBook get(int index) {
        if (!isSorted) {
            books.sort(BY_SYMBOL);
            isSorted = true;
        }
        return books.get(index);
    }

    @Override
    public int size() {
        return books.size();
    }
}
