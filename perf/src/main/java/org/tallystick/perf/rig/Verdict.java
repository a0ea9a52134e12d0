package org.tallystick.perf.rig;

import java.util.Locale;

/** What the confidence interval of a figure says of its target. */
public enum Verdict {
    MET,
    MISSED,
    /** The interval has values on both sides of the target, or there is no interval. */
    UNDECIDED;

    /** As {@code met} in the file of a run has it, where null is undecided. */
    static Verdict of(Boolean isMet) {
        if (isMet == null) {
            return UNDECIDED;
        }
        return isMet ? MET : MISSED;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
