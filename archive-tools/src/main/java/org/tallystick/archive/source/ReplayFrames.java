package org.tallystick.archive.source;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;

/**
 * Frames of a recording that a running node's archive replays. The archive checks their checksums, and ends the replay where it
 * finds damage, which is an exception.
 */
final class ReplayFrames extends Frames {
    private static final int STREAM_ID = 7133;
    private static final int ALIGNMENT = 32;
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private final NodeArchive node;
    private final Recording recording;
    private final long limit;
    private final ControlledFragmentHandler onFragment = this::onFragment;
    private final IdleStrategy idle = new BackoffIdleStrategy(100, 10, 1_000, 1_000_000);
    private final ExpandableArrayBuffer data = new ExpandableArrayBuffer();
    private Subscription subscription;
    private Image image;
    private long replayId;

    /** The replay begins when the first frame is asked for; the limit must be recorded already. */
    ReplayFrames(NodeArchive node, Recording recording, long from, long limit) {
        this.node = node;
        this.recording = recording;
        this.limit = limit;
        this.buffer = data;
        this.position = from;
        this.end = from;
    }

    @Override
    public boolean next() {
        if (end >= limit) {
            return false;
        }
        try {
            if (image == null) {
                begin();
            }
            return take();
        } catch (AeronException e) {
            throw lost(e.getMessage(), e);
        }
    }

    private void begin() {
        subscription = node.aeron.addSubscription(node.replyChannel, STREAM_ID);
        long deadlineNs = System.nanoTime() + node.archive.context().messageTimeoutNs();
        String channel;
        while ((channel = subscription.tryResolveChannelEndpointPort()) == null) {
            await(deadlineNs, "there is no port for its answer");
        }
        replayId = node.archive.startReplay(recording.id(), end, limit - end, channel, STREAM_ID);
        while ((image = subscription.imageBySessionId((int) replayId)) == null) {
            await(deadlineNs, "it agreed to a replay that did not begin");
        }
    }

    private void await(long deadlineNs, String failure) {
        if (System.nanoTime() - deadlineNs >= 0) {
            throw lost(failure, null);
        }
        idle.idle(0);
    }

    private boolean take() {
        long deadlineNs = System.nanoTime() + SILENCE_NS;
        while (true) {
            // Read before polling: a closed image may still have frames.
            boolean isOver = image.isClosed() || image.isEndOfStream();
            if (image.controlledPoll(onFragment, 1) > 0) {
                idle.reset();
                return true;
            }
            if (image.position() >= limit) {
                // Only padding was left.
                end = limit;
                return false;
            }
            if (isOver) {
                throw lost("the replay ended before " + limit, null);
            }
            await(deadlineNs, "it sent nothing for " + TimeUnit.NANOSECONDS.toSeconds(SILENCE_NS) + " s");
        }
    }

    private ControlledFragmentHandler.Action onFragment(DirectBuffer buffer, int offset, int bytes, Header header) {
        data.putBytes(0, buffer, offset, bytes);
        dataLength = bytes;
        flags = header.flags();
        end = header.position();
        position = end - BitUtil.align(bytes + DataHeaderFlyweight.HEADER_LENGTH, ALIGNMENT);
        return ControlledFragmentHandler.Action.BREAK;
    }

    private NodeLostException lost(String why, Throwable cause) {
        return new NodeLostException(
                "the connection to " + node.name() + " was lost at position " + end + " of recording " + recording.id()
                        + ": " + why + ". Everything before that was read correctly",
                cause);
    }

    @Override
    public void close() {
        try {
            if (image != null && !image.isClosed() && !image.isEndOfStream()) {
                node.archive.stopReplay(replayId);
            }
        } catch (RuntimeException e) {
            // It has ended by itself.
        }
        CloseHelper.quietClose(subscription);
    }
}
