package org.tallystick.archive.verify;

import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.snapshot.SafeguardsRecordDecoder;

/** What the insurance fund may spend on the liquidation orders of one derivative, and what it has spent. */
final class DailyBudget {
    private long amount;
    private long day;
    private long spent;
    private long today;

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
        today = TimeUnit.NANOSECONDS.toDays(nowNs);
        return Math.max(0, amount - (today == day ? spent : 0));
    }

    /** Returns the sum of the present day. */
    long spend(long more) {
        spent = Math.addExact(today == day ? spent : 0, more);
        day = today;
        return spent;
    }

    void onClockReset(long toNs) {
        day = Math.min(day, TimeUnit.NANOSECONDS.toDays(toNs));
    }
}
