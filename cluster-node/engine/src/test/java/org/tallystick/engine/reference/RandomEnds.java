package org.tallystick.engine.reference;

/** The hashes that draw the random end of an auction. The rules leave them open, so they are the engine's. */
final class RandomEnds {
    private static final long TIMER_INTERVAL_NS = 100_000_000L;

    private RandomEnds() {}

    /** In clock mode {@code FLOW}. */
    static long delayNs(int instrumentId, ReferenceStep step) {
        return Long.remainderUnsigned(mix(step.timeNs(), instrumentId), step.latestNs() - step.timeNs() + 1);
    }

    /** Whether a timer event ends the auction, in clock mode {@code LOG}. */
    static boolean endsNow(long runningHash, long nowNs, int instrumentId, ReferenceStep step) {
        long eventsLeft = (step.latestNs() - nowNs) / TIMER_INTERVAL_NS + 1;
        return Long.remainderUnsigned(mix(mix(runningHash, nowNs), instrumentId), eventsLeft) == 0;
    }

    private static long mix(long first, long second) {
        long bits = first + second * 0x9E37_79B9_7F4A_7C15L;
        bits = (bits ^ bits >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D0_49BB_1331_11EBL;
        return bits ^ bits >>> 31;
    }
}
