package org.tallystick.client.transport;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.codecs.InternalApi;

/** One replay of a recording, on a subscription of its own: a slow reader holds up nothing else. */
@InternalApi
public final class ArchiveReplay implements AutoCloseable {
    private final AeronArchive archive;
    private final Subscription subscription;
    private final long replaySessionId;
    private final long imageDeadlineNs;
    private Image image;

    /** Asks for the replay, and waits until the archive has agreed; throws where it does not. */
    public ArchiveReplay(
            Aeron aeron, AeronArchive archive, EventStreamConfig config, long recordingId, long position, long length) {
        this.archive = archive;
        long deadlineNs = System.nanoTime() + config.timeout().toNanos();
        imageDeadlineNs = deadlineNs;
        subscription = aeron.addSubscription(config.replayChannel(), config.replayStreamId());
        try {
            String channel = resolvedChannel(aeron, config.idle(), deadlineNs);
            replaySessionId = archive.startReplay(recordingId, position, length, channel, config.replayStreamId());
        } catch (Throwable e) {
            CloseHelper.quietClose(subscription);
            throw e;
        }
    }

    /** Any free port becomes a certain one with the subscription. */
    private String resolvedChannel(Aeron aeron, IdleStrategy idle, long deadlineNs) {
        String channel;
        while ((channel = subscription.tryResolveChannelEndpointPort()) == null) {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new TimeoutException("no port for the replay channel " + subscription.channel());
            }
            idle.idle(aeron.conductorAgentInvoker().invoke());
        }
        return channel;
    }

    /** Reads what has arrived; answers the number of fragments. Throws where the replay did not begin in time. */
    public int poll(ControlledFragmentHandler handler, int limit, long nowNs) {
        if (image == null) {
            image = subscription.imageBySessionId((int) replaySessionId);
            if (image == null) {
                if (nowNs - imageDeadlineNs >= 0) {
                    throw new TimeoutException("the replay was agreed to and did not begin");
                }
                return 0;
            }
        }
        return image.controlledPoll(handler, limit);
    }

    /** Whether nothing will come any more. */
    public boolean isOver() {
        return image != null && (image.isClosed() || image.isEndOfStream());
    }

    /** Lets the archive end the replay, where it can still be told; else it ends for want of a reader. */
    public void stop() {
        try {
            if (archive.controlResponsePoller().subscription().isConnected() && !isOver()) {
                archive.stopReplay(replaySessionId);
            }
        } catch (AeronException e) {
            // It has ended by itself.
        }
        close();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(subscription);
    }
}
