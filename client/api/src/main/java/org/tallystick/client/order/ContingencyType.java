package org.tallystick.client.order;

/** How the orders of a pair or bracket are linked (FIX 1385). It travels as a tagged term, for which SBE generates no type. */
public enum ContingencyType {
    /** A fill of one leg cancels the other; the default. */
    ONE_CANCELS_OTHER,
    /** A pair that is a bracket with one leg. */
    ONE_TRIGGERS_OTHER,
    /** A fill of one leg takes the same quantity off the other. */
    ONE_REDUCES_OTHER;

    /** {@return its value in the schema} */
    public long value() {
        return ordinal() + 1L;
    }
}
