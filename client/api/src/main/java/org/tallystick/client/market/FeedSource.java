package org.tallystick.client.market;

/** Where a {@link MarketFeed} gets its changes. */
interface FeedSource extends AutoCloseable {
    /** Returns how much was done. It applies nothing after the transaction with this number, and may wait a moment for that. */
    int pollUntil(long seq);

    boolean isCaughtUp();

    @Override
    void close();
}
