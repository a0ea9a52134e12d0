package org.tallystick.codecs.internal;

import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/** What the engine and its readers must agree on when engine time is set back. */
public final class ClockResetRules {
    /** Engine time counts as ahead if it leads the clock by more than this. */
    public static final long MIN_LEAD_NS = TimeUnit.SECONDS.toNanos(1);

    /** How far the leader's clock may be from the operator's, who may have typed the time. */
    public static final long MAX_DISAGREEMENT_NS = TimeUnit.MINUTES.toNanos(1);

    /** Frames count the resets modulo this. */
    public static final int COUNT_MODULUS = 64;

    /** The lowest bit of that count in a frame's flags. */
    public static final int COUNT_SHIFT = 2;

    private ClockResetRules() {}

    /** The resets up to a frame's transaction. Engine time never falls while this stays the same. */
    public static int countOf(FrameHeaderDecoder frame) {
        return (frame.flags().getRaw() & 0xFF) >>> COUNT_SHIFT;
    }

    /** Whether a log time shows that its event came after another. One in the future is from a wrong clock, and shows nothing. */
    public static boolean isLater(long logTimeNs, long thanNs, long nowMs) {
        return logTimeNs > thanNs && logTimeNs - MAX_DISAGREEMENT_NS <= TimeUnit.MILLISECONDS.toNanos(nowMs);
    }
}
