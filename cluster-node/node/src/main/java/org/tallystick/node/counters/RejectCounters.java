package org.tallystick.node.counters;

import io.aeron.Aeron;
import io.aeron.Counter;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.types.RejectReason;

/** Counters of rejects, allocated when a reason first occurs. A new one shows its value with a later call. */
final class RejectCounters {
    static final RejectReason[] REASONS = RejectReason.values();

    private final Aeron aeron;
    private final int memberId;
    private final Counter[] counters = new Counter[REASONS.length];
    private final long[] requested = new long[REASONS.length];

    RejectCounters(Aeron aeron, int memberId) {
        this.aeron = aeron;
        this.memberId = memberId;
    }

    void publish(ToLongFunction<RejectReason> counts) {
        for (int i = 0; i < REASONS.length; i++) {
            long rejects = counts.applyAsLong(REASONS[i]);
            if (rejects > 0 && counters[i] == null) {
                counters[i] = allocated(i);
            }
            if (rejects > 0 && counters[i] != null) {
                counters[i].setRelease(rejects);
            }
        }
    }

    private Counter allocated(int index) {
        if (requested[index] == 0) {
            UnsafeBuffer key = NodeCounter.key(memberId, REASONS[index].value());
            UnsafeBuffer label = NodeCounter.REJECTS.label(memberId, REASONS[index].name());
            requested[index] = aeron.asyncAddCounter(
                    NodeCounter.REJECTS.typeId, key, 0, key.capacity(), label, 0, label.capacity());
        }
        return aeron.getCounter(requested[index]);
    }
}
