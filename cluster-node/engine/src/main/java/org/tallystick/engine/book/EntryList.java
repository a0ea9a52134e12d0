package org.tallystick.engine.book;

/** Orders with terms, in order of entry. An order is in one such list at most. */
public class EntryList {
    private final OrderTerms terms;
    private int first = Orders.NONE;
    private int last = Orders.NONE;
    private int size;

    public EntryList(OrderTerms terms) {
        this.terms = terms;
    }

    public void add(int order) {
        join(last, order);
        join(order, Orders.NONE);
        size++;
    }

    /** Adds an order that may be older than some in the list. */
    public void insert(int order, Orders orders) {
        int before = last;
        int after = Orders.NONE;
        while (before != Orders.NONE && orders.orderId(before) > orders.orderId(order)) {
            after = before;
            before = (int) terms.cell(before, OrderTerms.PREVIOUS);
        }
        join(before, order);
        join(order, after);
        size++;
    }

    public void remove(int order) {
        join((int) terms.cell(order, OrderTerms.PREVIOUS), next(order));
        size--;
    }

    private void join(int before, int after) {
        if (before == Orders.NONE) {
            first = after;
        } else {
            terms.cell(before, OrderTerms.NEXT, after);
        }
        if (after == Orders.NONE) {
            last = before;
        } else {
            terms.cell(after, OrderTerms.PREVIOUS, before);
        }
    }

    /** The oldest, or {@link Orders#NONE}. */
    public int first() {
        return first;
    }

    public int next(int order) {
        return (int) terms.cell(order, OrderTerms.NEXT);
    }

    public int size() {
        return size;
    }
}
