package org.tallystick.engine.ledger;

import org.tallystick.engine.request.Step;

/** What the insurance funds may spend on the liquidation orders of a derivative in one UTC day, and what they have spent. */
public final class LiquidationBudget {
    private static final long DAY_NS = 86_400 * Step.SECOND_NS;

    public long amount;
    public long spent;
    /** The day of {@link #spent}, counted from the Unix epoch. */
    public long day;

    public long spentToday(long nowNs) {
        return nowNs / DAY_NS == day ? spent : 0;
    }

    long left(long nowNs) {
        return Math.max(0, amount - spentToday(nowNs));
    }

    void spend(long more, long nowNs) {
        if (more > left(nowNs)) {
            throw new IllegalStateException(
                    "the liquidation account has spent " + more + ", but its budget had " + left(nowNs));
        }
        spent = spentToday(nowNs) + more;
        day = nowNs / DAY_NS;
    }

    /** What was spent on a future day counts for today. */
    void setTimeBack(long nowNs) {
        day = Math.min(day, nowNs / DAY_NS);
    }
}
