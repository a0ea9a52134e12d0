package org.tallystick.gateway.market;

import java.util.concurrent.TimeUnit;

/**
 * The last time that the exchange was found to have another history. It gives the same numbers to other events and orders
 * then, so what a client knows from before is not continued.
 *
 * @param timeMs  when it was noticed, which clients know as {@code history}; 0 for never
 * @param lastSeq numbers up to this one may be those of lost events
 */
public record HistoryLoss(long timeMs, long lastSeq) {
    public static final HistoryLoss NONE = new HistoryLoss(0, 0);

    /** The header that has {@link #timeMs}, in answers and in requests. */
    public static final String HEADER = "Tally-History";

    private static final long DOUBT_MS = TimeUnit.DAYS.toMillis(1);

    /** {@return whether a client that does not name its history may have an event from before the loss} */
    public boolean mayHaveLost(long seq, long newestSeq) {
        return Math.min(seq, newestSeq) <= lastSeq && System.currentTimeMillis() - timeMs < DOUBT_MS;
    }
}
