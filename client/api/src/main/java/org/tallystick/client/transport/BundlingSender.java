package org.tallystick.client.transport;

import org.agrona.DirectBuffer;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.internal.CommandBundler;

/**
 * Sends a connection's messages in order, and packs the commands between {@link #begin} and {@link #end} into bundles.
 */
@InternalApi
public final class BundlingSender {
    /** So many messages in a row without a word from the exchange mean that it is behind, and that more would only queue. */
    private static final int MOST_UNHEARD = 8;
    /** After so many, a single command leaves as a bundle. That allows the exchange to pack commands and reports. */
    private static final int BURST = 64;

    /** With so many commands in flight, the next of that session would only queue. */
    private static final int BACKLOG = 256;

    private static final long LONGEST_HOLD_NS = 1_000_000;

    private final ClusterLink link;
    private final CommandBundler bundle = new CommandBundler();
    private final BundleWriter wrapper = new BundleWriter();

    private int unheard;

    /** At least so many commands are in flight ahead of the last that was collected. */
    private long ahead;

    private boolean isHolding;
    private long holdsSinceNs;
    private boolean isTaken;
    private boolean isCollecting;
    /** While there is no leader, each command is offered at once, so that its sender finds out. */
    private boolean isLeaderMissing;

    public BundlingSender(ClusterLink link) {
        this.link = link;
    }

    /**
     * Sets whether the exchange accepts bundles, bundles in the compact row encoding, and rows of orders that are flagged
     * {@code mmp} or {@code keepOnDisconnect}.
     */
    public void areTaken(boolean takesBundles, boolean takesRows, boolean takesMarks) {
        isTaken = takesBundles;
        bundle.rows(takesRows);
        bundle.markedRows(takesMarks);
    }

    /** Starts collecting commands into a bundle. Returns false if collecting had already started. */
    public boolean begin() {
        boolean isFirst = !isCollecting;
        isCollecting = true;
        link.beginBatch();
        return isFirst;
    }

    /** Stops collecting, and sends the bundle. A back-pressured bundle is kept, and sent before any later message. */
    public void end() {
        isCollecting = false;
        flush();
        link.endBatch();
    }

    /**
     * Stops collecting like {@link #end}, for a caller that will poll again. While the exchange is behind, the bundle
     * is held until the exchange's next message, for at most a millisecond. So bundles grow with the load, and the
     * exchange catches up.
     */
    public void endInPoll(long nowNs) {
        isCollecting = false;
        boolean isBehind = ahead >= BACKLOG || unheard >= MOST_UNHEARD;
        if (isBehind && bundle.count() > 0 && !isHolding) {
            isHolding = true;
            holdsSinceNs = nowNs;
        }
        if (!isBehind || nowNs - holdsSinceNs >= LONGEST_HOLD_NS) {
            flush();
        }
        link.endBatch();
    }

    /**
     * Notes how many commands the next command's session has in flight. A bundle is held for that reason only if every
     * command in the bundle would queue.
     */
    public void onInFlight(long commands) {
        ahead = ahead >= BACKLOG || bundle.count() == 0 ? commands : 0;
    }

    /** Notes that a message from the exchange has arrived. */
    public void onHeard() {
        unheard = 0;
        ahead -= MessageLimits.MAX_BUNDLE_COUNT;
    }

    /** Sends or collects a sequenced message. Returns a positive number, or a negative {@link ExchangeSession} code. */
    public long offerCommand(DirectBuffer buffer, int offset, int length) {
        if (!isTaken || isLeaderMissing) {
            return offer(buffer, offset, length);
        }
        if (!isCollecting) {
            return unheard == BURST ? offerWrapped(buffer, offset, length) : offer(buffer, offset, length);
        }
        if (bundle.add(buffer, offset, length)) {
            return 1;
        }
        long result = flush();
        return result < 0 || bundle.add(buffer, offset, length) ? result : offer(buffer, offset, length);
    }

    private long offerWrapped(DirectBuffer buffer, int offset, int length) {
        wrapper.clear();
        if (!wrapper.add(buffer, offset, length)) {
            return offer(buffer, offset, length);
        }
        DirectBuffer wrapped = wrapper.asBundle();
        return offer(wrapped, 0, wrapped.capacity());
    }

    /** Sends a message unbundled, after any collected commands. Returns a result like {@link #offerCommand}. */
    public long offer(DirectBuffer buffer, int offset, int length) {
        long result = flush();
        return result < 0 ? result : send(buffer, offset, length);
    }

    /** Drops the collected commands as if lost in transit. Sessions resend each command that is not too old. */
    public void discard() {
        isHolding = false;
        bundle.clear();
    }

    private long flush() {
        if (bundle.count() == 0) {
            return 1;
        }
        DirectBuffer message = bundle.message();
        long result = send(message, 0, message.capacity());
        if (result != ExchangeSession.BACK_PRESSURED) {
            discard();
        }
        return result;
    }

    private long send(DirectBuffer buffer, int offset, int length) {
        long result = link.offer(buffer, offset, length);
        unheard = result < 0 ? unheard : Math.min(unheard + 1, BURST + 1);
        isLeaderMissing = result < 0 && result != ExchangeSession.BACK_PRESSURED;
        return result;
    }
}
