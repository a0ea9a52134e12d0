package org.tallystick.client.market;

import org.tallystick.client.internal.EventRecord;

/** Where a {@link MarketFeed} gets its changes. */
interface FeedSource extends AutoCloseable {
    /** Returns how much was done. It applies nothing after the transaction with this number, and may wait a moment for that. */
    int pollUntil(long seq);

    boolean isCaughtUp();

    /** Why it has nothing to read from; null while it has, or does not know. */
    default String obstacle() {
        return null;
    }

    @Override
    void close();

    static FeedSource of(EventRecord.Cursor cursor) {
        return new FeedSource() {
            @Override
            public int pollUntil(long seq) {
                return cursor.poll(seq);
            }

            @Override
            public boolean isCaughtUp() {
                return cursor.isCaughtUp();
            }

            @Override
            public void close() {
                cursor.close();
            }
        };
    }
}
