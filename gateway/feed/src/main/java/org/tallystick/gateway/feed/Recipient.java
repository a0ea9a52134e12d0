package org.tallystick.gateway.feed;

/** Takes the transactions of one participant's view. */
interface Recipient {
    /**
     * A reader that is further behind is closed if it does not read, or memory is short. It resumes from a snapshot.
     */
    int MOST_QUEUED_BYTES = 8 << 20;

    int participantId();

    /** Takes frames of transactions from the feed's thread. */
    void queue(byte[] frames);

    boolean isClosed();

    void close();
}
