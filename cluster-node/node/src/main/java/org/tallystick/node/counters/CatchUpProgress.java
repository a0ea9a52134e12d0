package org.tallystick.node.counters;

import java.util.Locale;
import java.util.function.ObjLongConsumer;

/**
 * The progress of a member that catches up with its leader.
 *
 * @param behindBytes        log that the leader has committed, and the member has yet to copy or apply
 * @param gainBytesPerSecond how fast that shrinks; negative if it grows
 */
public record CatchUpProgress(long behindBytes, long gainBytesPerSecond) {
    /** Null unless the member catches up. */
    public static CatchUpProgress read(CounterValues counters) {
        long behind = counters.get(NodeCounter.CATCH_UP_BEHIND);
        return behind > 0 ? new CatchUpProgress(behind, counters.get(NodeCounter.CATCH_UP_GAIN)) : null;
    }

    /** Writes zeros for null. */
    public static void write(CatchUpProgress progress, ObjLongConsumer<NodeCounter> counters) {
        counters.accept(NodeCounter.CATCH_UP_GAIN, progress == null ? 0 : progress.gainBytesPerSecond);
        counters.accept(NodeCounter.CATCH_UP_BEHIND, progress == null ? 0 : progress.behindBytes);
    }

    public boolean isGaining() {
        return gainBytesPerSecond > 0;
    }

    /** One line for an operator. */
    public String describe() {
        String trend = isGaining()
                ? String.format(
                        Locale.ROOT,
                        "gaining %,d a second, about %,d s left",
                        gainBytesPerSecond,
                        behindBytes / gainBytesPerSecond + 1)
                : "not gaining";
        return String.format(Locale.ROOT, "catching up: %,d bytes behind, %s", behindBytes, trend);
    }
}
