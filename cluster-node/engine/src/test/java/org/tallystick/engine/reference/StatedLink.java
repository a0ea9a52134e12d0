package org.tallystick.engine.reference;

/** The values of the tagged attribute {@code contingencyType}, in the order of the schema. */
public enum StatedLink {
    ONE_CANCELS_OTHER,
    ONE_TRIGGERS_OTHER,
    ONE_REDUCES_OTHER;

    public int value() {
        return ordinal() + 1;
    }
}
