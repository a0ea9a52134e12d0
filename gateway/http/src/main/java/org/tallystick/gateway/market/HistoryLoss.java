package org.tallystick.gateway.market;

import java.util.concurrent.TimeUnit;

/**
 * The last time that the exchange was found to have another history. It gives the same numbers to other events
 * then, so what a client knows from before is not continued.
 *
 * @param timeMs  what clients know as {@code history}: the generation, or when a loss was noticed that the log does not show; 0 for never
 * @param lastSeq numbers up to this one may be those of lost events
 */
public record HistoryLoss(long timeMs, long lastSeq) {
    public static final HistoryLoss NONE = new HistoryLoss(0, 0);

    /** The header that has {@link #timeMs}, in answers and in requests. */
    public static final String HEADER = "Tally-History";

    private static final long DOUBT_MS = TimeUnit.DAYS.toMillis(1);

    /**
     * {@return the history to serve, given that this one is noted in the folder} It never falls.
     *
     * @param generation of the exchange
     * @param lost the history and the last event that were served and are gone; null if nothing is
     * @param nowMs names a loss that has raised no generation, as when nodes start from copies of their folders
     */
    public HistoryLoss next(long generation, HistoryLoss lost, long nowMs) {
        if (lost == null) {
            return generation > timeMs ? new HistoryLoss(generation, Long.MAX_VALUE) : this;
        }
        long known = Math.max(timeMs, generation);
        if (known <= lost.timeMs) {
            return new HistoryLoss(Math.max(nowMs, lost.timeMs + 1), lost.lastSeq);
        }
        return new HistoryLoss(known, known == timeMs ? Math.max(lastSeq, lost.lastSeq) : lost.lastSeq);
    }

    /** {@return whether a client that does not name its history may have an event from before the loss} */
    public boolean mayHaveLost(long seq, long newestSeq) {
        return Math.min(seq, newestSeq) <= lastSeq && System.currentTimeMillis() - timeMs < DOUBT_MS;
    }
}
