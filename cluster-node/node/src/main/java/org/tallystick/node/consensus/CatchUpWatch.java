package org.tallystick.node.consensus;

import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.tallystick.node.counters.CatchUpProgress;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.log.NodeLog;

/** Connects a member's view of catch-ups, its own and its followers', to the node's log file, counters and throttle. */
public final class CatchUpWatch {
    final CatchUpMeter meter;
    final IntakeLimit intake;

    private volatile long limit;

    /** {@code throttle} takes the bytes of log a second, or 0 for no limit, on the consensus module's thread. */
    public CatchUpWatch(int logTermLength, long heartbeatTimeoutNs, NodeLog log, LongConsumer throttle) {
        meter = new CatchUpMeter(heartbeatTimeoutNs, log::info, log::warn);
        intake = new IntakeLimit(
                logTermLength,
                heartbeatTimeoutNs,
                throttle.andThen(rate -> {
                    limit = rate;
                }),
                log::warn);
    }

    /** For the node's thread. The service's timer would not do, because it stops with a catch-up that stalls. */
    public void publish(ObjLongConsumer<NodeCounter> counters) {
        CatchUpProgress.write(meter.progress(), counters);
        counters.accept(NodeCounter.CATCH_UP_INTAKE_LIMIT, limit);
    }
}
