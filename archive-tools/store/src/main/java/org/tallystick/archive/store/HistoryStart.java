package org.tallystick.archive.store;

/**
 * Where a history begins.
 *
 * @param afterSeq the last event that it lacks; 0 for none
 * @param afterNs  the engine time of that event
 */
public record HistoryStart(long afterSeq, long afterNs) {
    public static final HistoryStart WHOLE = new HistoryStart(0, Long.MIN_VALUE);

    public boolean isWhole() {
        return afterSeq == 0;
    }

    /** Where an result begins that needs both histories. */
    public HistoryStart orLater(HistoryStart other) {
        return other.afterSeq > afterSeq ? other : this;
    }
}
