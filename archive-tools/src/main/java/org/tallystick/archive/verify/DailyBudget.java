package org.tallystick.archive.verify;

import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.snapshot.SafeguardsRecordDecoder;

/** What the insurance fund may spend on the liquidation orders of one derivative, and what it has spent. */
final class DailyBudget {
    private long amount;
    private long day;
    private long spent;

    void set(long perDay) {
        amount = perDay;
    }

    void restore(SafeguardsRecordDecoder saved) {
        amount = Math.max(0, saved.budget());
        day = saved.spentDay();
        spent = saved.spent();
    }

    /** What is left on the UTC day of this time, which becomes the present day. */
    long leftAt(long nowNs) {
        long today = TimeUnit.NANOSECONDS.toDays(nowNs);
        spent = today == day ? spent : 0;
        day = today;
        return Math.max(0, amount - spent);
    }

    /** Returns the sum of the present day. */
    long spend(long more) {
        spent = Math.addExact(spent, more);
        return spent;
    }
}
