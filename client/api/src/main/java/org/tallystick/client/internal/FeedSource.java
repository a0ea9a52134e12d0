package org.tallystick.client.internal;

/** A source of transactions for one thread: the event stream, a participant's view, or the public feed. */
public interface FeedSource extends AutoCloseable {
    /**
     * {@return how much the source has read; 0 if the caller may idle}
     *
     * @param untilSeq the source stops after the frame or transaction with this number, and may wait a moment for it
     */
    int poll(long untilSeq);

    /** {@return whether the source has read all that it had when it began} */
    boolean isCaughtUp();

    /** {@return why the source has nothing to read from; null if it has something, or does not know} */
    default String obstacle() {
        return null;
    }

    @Override
    void close();
}
