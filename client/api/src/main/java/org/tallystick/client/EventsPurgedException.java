package org.tallystick.client;

/** The event that a reader wants next is not held any more: the oldest part of the recording was purged, or a feed process lacks it. */
public final class EventsPurgedException extends EventStreamException {
    private static final long serialVersionUID = 1L;

    /** The first event that is held. */
    private final long oldestSeq;

    /** A saved feed, or null. */
    private final byte[] nearestState;

    /**
     * Describes the loss.
     *
     * @param wantedSeq number of the event that the reader needs
     * @param oldestSeq number of the oldest that is held
     */
    public EventsPurgedException(long wantedSeq, long oldestSeq) {
        this("event " + wantedSeq + " was purged; the oldest event held is " + oldestSeq, oldestSeq, null);
    }

    private EventsPurgedException(String message, long oldestSeq, byte[] nearestState) {
        super(message);
        this.oldestSeq = oldestSeq;
        this.nearestState = nearestState;
    }

    /**
     * {@return the failure of a reader whose past is older than the history of the feed processes}
     *
     * @param wantedSeq number of the event that the reader needs
     * @param oldestSeq number of the event with which the history begins
     */
    public static EventsPurgedException ofHistory(long wantedSeq, long oldestSeq) {
        return new EventsPurgedException(
                "the feed process keeps reports and money from event " + oldestSeq + " on, and not from event "
                        + wantedSeq,
                oldestSeq,
                null);
    }

    /**
     * {@return the same failure, with a state from which the reader can go on}
     *
     * @param saved a saved feed
     * @param seq   number of its last event
     */
    public EventsPurgedException withNearestState(byte[] saved, long seq) {
        return new EventsPurgedException(
                getMessage() + "; a reader can continue from the snapshot at event " + seq, oldestSeq, saved.clone());
    }

    /** {@return bytes for {@code MarketFeed.restore}, from after the loss; null where no feed process gave any} */
    public byte[] nearestState() {
        return nearestState == null ? null : nearestState.clone();
    }

    /** {@return the number of the oldest event that can be read} */
    public long oldestSeq() {
        return oldestSeq;
    }

    /**
     * {@return the same failure, with the reason why nothing else has the events}
     *
     * @param reason a sentence
     * @param cause  may be null
     */
    public EventsPurgedException because(String reason, Exception cause) {
        EventsPurgedException explained =
                new EventsPurgedException(getMessage() + ". " + reason, oldestSeq, nearestState);
        explained.initCause(cause);
        return explained;
    }
}
