package org.tallystick.engine.book;

import org.tallystick.codecs.TaggedTerms;

/** The terms of one order on their way into or out of the market. Absent numbers are {@link #ABSENT}. */
public final class SpecialTerms {
    public static final long ABSENT = Long.MIN_VALUE;

    public final OrderText text = new OrderText();

    public final TaggedTerms tagged = new TaggedTerms();
    private final long[] values = new long[Term.ALL.length];

    /** A bit for each term that is there. */
    private int present;

    public void clear() {
        present = 0;
        text.clear();
        tagged.clear();
    }

    public boolean areAbsent() {
        return present == 0 && text.isEmpty() && tagged.isEmpty();
    }

    public boolean has(Term term) {
        return (present >>> term.ordinal() & 1) != 0;
    }

    public long get(Term term) {
        return has(term) ? values[term.ordinal()] : ABSENT;
    }

    public SpecialTerms set(Term term, long value) {
        int bit = 1 << term.ordinal();
        values[term.ordinal()] = value;
        present = value == ABSENT ? present & ~bit : present | bit;
        return this;
    }
}
