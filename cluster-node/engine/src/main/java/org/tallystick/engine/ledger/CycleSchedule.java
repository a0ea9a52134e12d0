package org.tallystick.engine.ledger;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.request.EngineClock;

/** When timed mark prices and scheduled fundings are due, and whose funding forecast a transaction may have changed. */
final class CycleSchedule {
    // Of instrument ids.
    final DueHeap marks = new DueHeap(new DueHeap.Places());
    final DueHeap fundings = new DueHeap(new DueHeap.Places());

    private final Queue<Funding> changed = new PriorityQueue<>(
            Comparator.comparingInt(each -> each.instrument().id()));
    private final EngineClock clock;
    private final Runnable onChange;

    CycleSchedule(EngineClock clock, Runnable onChange) {
        this.clock = clock;
        this.onChange = onChange;
    }

    /** A time that is absent or has overflowed never comes. */
    void set(DueHeap due, int instrumentId, long dueNs) {
        due.remove(instrumentId);
        if (dueNs >= 0) {
            due.add(instrumentId, dueNs, instrumentId);
        }
        clock.firstMarkNs = Math.min(marks.firstTimeNs(), fundings.firstTimeNs());
    }

    void changed(Funding funding) {
        if (!funding.isChanged) {
            funding.isChanged = true;
            changed.add(funding);
            onChange.run();
        }
    }

    void publishForecasts(LedgerEvents events) {
        while (!changed.isEmpty()) {
            Funding funding = changed.remove();
            funding.isChanged = false;
            if (funding.updateForecast()) {
                events.fundingForecast(funding.instrument());
            }
        }
    }
}
