package org.tallystick.node.access;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.logbuffer.LogBufferDescriptor;
import org.agrona.SystemUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.capacity.DriverGuard;

/** The channel in a client's request, for which the node is to create a publication. The node decides what that may cost. */
final class ResponseChannel {
    private final UnsafeBuffer request;
    private final int offset;
    private final ChannelUri uri;

    /** The field is at {@code offset}. Throws a runtime exception where it is no channel. */
    ResponseChannel(UnsafeBuffer request, int offset) {
        this.request = request;
        this.offset = offset;
        this.uri = ChannelUri.parse(request.getStringAscii(offset, LITTLE_ENDIAN));
        uri.put(CommonContext.SPARSE_PARAM_NAME, "true");
        if (!"0".equals(uri.get(CommonContext.LINGER_PARAM_NAME))) {
            uri.remove(CommonContext.LINGER_PARAM_NAME);
        }
        // With a tag as its session id, it would have the terms of another publication.
        if (ChannelUri.isTagged(uri.get(CommonContext.SESSION_ID_PARAM_NAME, ""))) {
            uri.remove(CommonContext.SESSION_ID_PARAM_NAME);
        }
    }

    String endpoint() {
        return uri.get(CommonContext.ENDPOINT_PARAM_NAME);
    }

    int termLength(int otherwise) {
        return termLength(uri, otherwise);
    }

    /** The nearest valid length to the one that a channel states. */
    static int termLength(ChannelUri channel, int otherwise) {
        String stated = channel.get(CommonContext.TERM_LENGTH_PARAM_NAME);
        if (stated == null) {
            return otherwise;
        }
        long length = Long.highestOneBit(SystemUtil.parseSize(CommonContext.TERM_LENGTH_PARAM_NAME, stated));
        return (int) Math.max(LogBufferDescriptor.TERM_MIN_LENGTH, Math.min(length, DriverGuard.MAX_TERM_LENGTH));
    }

    ResponseChannel withTermLength(int length) {
        if (length != termLength(0)) {
            // Aeron rejects a window longer than half a term.
            uri.remove(CommonContext.PUBLICATION_WINDOW_LENGTH_PARAM_NAME);
        }
        uri.put(CommonContext.TERM_LENGTH_PARAM_NAME, Integer.toString(length));
        return this;
    }

    /** Makes the request a copy of itself with this channel. */
    void write() {
        String text = uri.toString();
        int rest = offset + Integer.BYTES + request.getInt(offset, LITTLE_ENDIAN);
        int newRest = offset + Integer.BYTES + text.length();
        byte[] copy = new byte[newRest + request.capacity() - rest];
        request.getBytes(0, copy, 0, offset);
        request.getBytes(rest, copy, newRest, copy.length - newRest);
        request.wrap(copy);
        request.putStringAscii(offset, text, LITTLE_ENDIAN);
    }
}
