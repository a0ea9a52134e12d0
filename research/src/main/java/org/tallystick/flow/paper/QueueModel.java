package org.tallystick.flow.paper;

import java.util.Locale;

/**
 * Where the cancels of a price level come from. In every model, added quantity joins the back of the queue, and trades
 * take from its front.
 */
public enum QueueModel {
    /** From behind a paper order, as long as anything is there. */
    CAUTIOUS,
    /** From ahead and from behind, in proportion to their quantities. */
    PROPORTIONAL,
    /** From ahead of it, as long as anything is there. */
    OPTIMISTIC;

    /**
     * How many of a level's cancelled lots were ahead of a paper order.
     *
     * @param rounding from 0 to 1, is added before a share is rounded down
     */
    long cancelledAhead(long cancelled, long ahead, long total, double rounding) {
        long least = Math.max(0, cancelled - (total - ahead));
        long most = Math.min(cancelled, ahead);
        return switch (this) {
            case CAUTIOUS -> least;
            case PROPORTIONAL ->
                Math.max(least, Math.min(most, (long) ((double) cancelled * ahead / total + rounding)));
            case OPTIMISTIC -> most;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
