package org.tallystick.client.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntConsumer;

/** The bytes of a feed process's response, out of the frames in which a gateway passes them on. */
final class RelayedView implements AutoCloseable {
    final GatewayConnection connection;

    private final IntConsumer feedCounts;
    private boolean isLoggedOn;
    /** Of the last frame. */
    private int unreadLength;

    private IOException end;

    /** The consumer receives the number of feed processes that the gateway knows. */
    RelayedView(GatewayConnection connection, IntConsumer feedCounts) {
        this.connection = connection;
        this.feedCounts = feedCounts;
    }

    boolean isLoggedOn() {
        return isLoggedOn;
    }

    /** Returns the number of bytes. It throws only after all that came before the end was read. */
    int read(ByteBuffer into) throws IOException {
        int first = into.position();
        try {
            boolean hasMore = end == null && (unreadLength > 0 || take(connection.poll(System.nanoTime())));
            while (hasMore) {
                copyTo(into);
                hasMore = into.hasRemaining() && take(connection.next());
            }
        } catch (IOException e) {
            end = e;
        }
        if (end != null && into.position() == first) {
            throw end;
        }
        return into.position() - first;
    }

    private boolean take(GatewayConnection.Event event) throws IOException {
        if (event == GatewayConnection.Event.CONNECTED) {
            isLoggedOn = true;
            feedCounts.accept(connection.connected().feedCount());
        } else if (event == GatewayConnection.Event.VIEW_DATA) {
            unreadLength = connection.in.dataLength();
        } else if (event != null) {
            throw new IOException("it has sent a message of another service");
        }
        return event != null;
    }

    private void copyTo(ByteBuffer into) {
        int length = Math.min(unreadLength, into.remaining());
        if (length > 0) {
            GatewayFrameReader frame = connection.in;
            frame.message.getBytes(frame.dataOffset() + frame.dataLength() - unreadLength, into, length);
            unreadLength -= length;
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
