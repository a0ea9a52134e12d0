package org.tallystick.simulator;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.function.LongConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Receives one session of the log: the leader's live stream, its catch-up replay, or a replay of the member's own disk. */
final class LogSubscription extends Subscription {
    /** A follower adds the live stream when its catch-up is within a quarter of this from the end. */
    private static final int TERM_LENGTH = 16 * Log.ENTRY_LENGTH;

    final int sessionId;
    boolean hearsLive;
    boolean hearsCatchUp;
    boolean hasReceivedLive;

    /** What has arrived; null before the stream was joined. */
    Log received;

    private final LongConsumer onRead;
    private final Image image = new ReceivedImage();
    private long position;
    private long endOfStream = Long.MAX_VALUE;

    /** {@code onRead} hears the term of each entry that the consensus module has read. */
    LogSubscription(String channel, int sessionId, LongConsumer onRead) {
        super(channel);
        this.onRead = onRead;
        this.sessionId = sessionId;
    }

    /** Joins at a position unless it has joined. Takes up to so many entries that the source has before the limit. */
    void receive(Log source, long joinPosition, long limit, int most) {
        if (received == null) {
            received = new Log(joinPosition);
            position = joinPosition;
        }
        if (!received.isEnded && received.end() >= source.start) {
            received.copy(source, limit, most);
        }
    }

    /** The sender has closed the stream in order, or the stream has broken off. */
    void end(boolean isInOrder) {
        if (received != null && !received.isEnded) {
            received.isEnded = true;
            endOfStream = isInOrder ? received.end() : Long.MAX_VALUE;
        }
    }

    @Override
    public Image imageBySessionId(int id) {
        return received != null && id == sessionId && !image.isClosed() ? image : null;
    }

    @Override
    public void addDestination(String destination) {
        hearsCatchUp |= destination.contains(Member.CATCH_UP_HOST);
        hearsLive |= !destination.contains(Member.CATCH_UP_HOST);
    }

    @Override
    public long asyncRemoveDestination(String destination) {
        hearsCatchUp &= !destination.contains(Member.CATCH_UP_HOST);
        hearsLive &= destination.contains(Member.CATCH_UP_HOST);
        return 0;
    }

    private final class ReceivedImage extends Image {
        private final Header header = new Header(0, 0);

        @Override
        public int boundedControlledPoll(ControlledFragmentHandler handler, long limitPosition, int limit) {
            int count = 0;
            while (count < limit && position < Math.min(limitPosition, received.end())) {
                UnsafeBuffer entry = received.at(position);
                position += Log.ENTRY_LENGTH;
                count++;
                int offset = DataHeaderFlyweight.HEADER_LENGTH;
                handler.onFragment(entry, offset, entry.capacity() - offset, header.buffer(entry));
                onRead.accept(Log.termOf(entry));
            }
            return count;
        }

        /** One that broke off closes at once. One that ended in order waits for its reader. */
        @Override
        public boolean isClosed() {
            return received.isEnded && (endOfStream == Long.MAX_VALUE || position >= endOfStream);
        }

        @Override
        public Subscription subscription() {
            return LogSubscription.this;
        }

        @Override
        public int sessionId() {
            return sessionId;
        }

        @Override
        public long joinPosition() {
            return received.start;
        }

        @Override
        public long position() {
            return position;
        }

        @Override
        public long endOfStreamPosition() {
            return endOfStream;
        }

        @Override
        public int activeTransportCount() {
            return (hearsCatchUp ? 1 : 0) + (hasReceivedLive ? 1 : 0);
        }

        @Override
        public int termBufferLength() {
            return TERM_LENGTH;
        }
    }
}
