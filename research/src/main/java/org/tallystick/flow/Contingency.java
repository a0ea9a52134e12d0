package org.tallystick.flow;

import org.tallystick.codecs.types.ContingencyType;

/** How consecutive new orders of a flow are linked (FIX 1385). They go to the exchange as one message. */
public enum Contingency {
    /** One cancels the other. */
    OCO(2, null),
    /** Entry, take-profit and stop. A fill of one leg cancels the other. */
    BRACKET(3, null),
    /** One reduces the other. */
    ORO(2, ContingencyType.ONE_REDUCES_OTHER),
    /** Entry, take-profit and stop. A fill of one leg reduces the other. */
    BRACKET_ORO(3, ContingencyType.ONE_REDUCES_OTHER),
    /** One triggers the other: an entry with one leg. */
    OTO(2, ContingencyType.ONE_TRIGGERS_OTHER);

    public final int rows;

    /** What the first order states; null for the exchange's default, which all versions of the rules know. */
    public final ContingencyType link;

    Contingency(int rows, ContingencyType link) {
        this.rows = rows;
        this.link = link;
    }
}
