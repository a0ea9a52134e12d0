package org.tallystick.client.transport;

import io.aeron.Aeron;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FragmentHandler;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.tallystick.codecs.InternalApi;

/**
 * Subscribes to the updates and snapshots of one publisher of the public feed. Snapshots are subscribed to only while
 * needed, because building a snapshot costs the publisher time.
 */
@InternalApi
public final class PublisherLine implements AutoCloseable {
    public static final int UPDATE_STREAM_ID = 7140;
    public static final int SNAPSHOT_STREAM_ID = 7141;

    private static final int FRAGMENT_LIMIT = 64;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Aeron aeron;
    private final String channel;
    private final ControlledFragmentHandler onUpdate;
    private final Supplier<FragmentHandler> collectors;
    private long attemptNs = System.nanoTime();
    private Subscription updateStream;
    private Subscription snapshotStream;
    private FragmentHandler onSnapshot;

    /** Creates a line that takes a new handler from {@code collectors} for each subscription to snapshots. */
    public PublisherLine(
            Aeron aeron, String channel, ControlledFragmentHandler onUpdate, Supplier<FragmentHandler> collectors) {
        this.aeron = aeron;
        this.channel = channel;
        // A publisher with a small MTU sends a packet in two frames.
        this.onUpdate = new ControlledFragmentAssembler(onUpdate);
        this.collectors = collectors;
    }

    /** Null while the publisher's name does not resolve: the other publishers serve meanwhile. */
    private Subscription subscribe(int streamId) {
        if (System.nanoTime() - attemptNs < 0) {
            return null;
        }
        try {
            return aeron.addSubscription(channel, streamId);
        } catch (RegistrationException e) {
            if (!e.getMessage().contains(UnknownHostException.class.getSimpleName())) {
                throw e;
            }
            attemptNs = System.nanoTime() + RETRY_NS;
            return null;
        }
    }

    public int pollUpdates() {
        if (updateStream == null) {
            updateStream = subscribe(UPDATE_STREAM_ID);
            return updateStream == null ? 0 : 1;
        }
        return updateStream.controlledPoll(onUpdate, FRAGMENT_LIMIT);
    }

    public int pollSnapshots(boolean isNeeded) {
        if (!isNeeded && snapshotStream != null) {
            snapshotStream.close();
            snapshotStream = null;
            onSnapshot = null;
        } else if (isNeeded && snapshotStream == null && updateStream != null) {
            snapshotStream = subscribe(SNAPSHOT_STREAM_ID);
            onSnapshot = new FragmentAssembler(collectors.get());
        }
        return snapshotStream == null ? 0 : snapshotStream.poll(onSnapshot, FRAGMENT_LIMIT);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(updateStream, snapshotStream);
    }
}
