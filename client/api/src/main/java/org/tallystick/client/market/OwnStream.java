package org.tallystick.client.market;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;

/**
 * Follows the market as one participant may see it, at a feed process. Each connection brings a state, then the reports that
 * the listeners have missed, then every transaction. Where a feed process is lost, the next one is asked, for as
 * long as it takes.
 */
final class OwnStream implements FeedSource {
    private static final int FRAMES_A_POLL = 64;
    private static final String LAGS = "it is behind this reader";
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final FeedState state;
    private final ViewUpdates updates;
    private final EventStreamConfig config;
    private final EventStreamListener nodes;

    private ReaderLink link;
    private int feed;
    private long attemptNs = System.nanoTime();
    private int goneInARow;

    /** Why each feed process was lost, since the last state. */
    private final Map<String, String> losses = new LinkedHashMap<>();

    private long oldestSeq = Long.MAX_VALUE;
    private boolean hasState;
    private boolean isCaughtUp;
    private RuntimeException failure;

    OwnStream(FeedState state, EventStreamConfig config, EventStreamListener nodes) {
        if (state.viewer == FeedState.PUBLIC || config.feeds().isEmpty()) {
            throw new IllegalStateException(
                    state.viewer == FeedState.PUBLIC
                            ? "this snapshot is of the public feed: connect it with a PublicFeedConfig"
                            : "this snapshot is of a participant's view, and the configuration names no feed process");
        }
        this.state = state;
        this.config = config;
        this.nodes = nodes;
        updates = new ViewUpdates(state);
    }

    @Override
    public int pollUntil(long seq) {
        if (failure != null) {
            throw failure;
        }
        if (link == null && System.nanoTime() - attemptNs < 0) {
            return 0;
        }
        try {
            link = link == null ? new ReaderLink(config.feeds().get(feed), config, request()) : link;
            int frames = 0;
            ReaderFrame kind;
            while (frames < FRAMES_A_POLL && state.seq < seq && (kind = link.poll()) != null) {
                take(kind);
                frames++;
            }
            return frames;
        } catch (IOException e) {
            lose(e.getMessage());
            return 1;
        } catch (AccessRefusedException | EventStreamException e) {
            throw fail(e);
        }
    }

    private ReaderRequestEncoder request() {
        // After a restore a feed process may not reach this number for hours, and only its snapshot shows why.
        boolean waits = losses.getOrDefault(config.feeds().get(feed), LAGS).endsWith(LAGS);
        ReaderRequestEncoder request = ReaderLink.request(ReaderRequestKind.FOLLOW)
                .participantId(state.viewer)
                .leastSeq(waits ? state.seq : 0);
        long fromSeq = state.seq == 0 ? state.startSeq : state.seq + 1;
        if (!state.taps.isEmpty()) {
            return request.fromSeq(fromSeq);
        }
        long fromReportSeq = state.dropCopy.firstWantedReportSeq();
        return fromReportSeq == Long.MAX_VALUE
                ? request
                : request.fromSeq(fromSeq).fromReportSeq(fromReportSeq);
    }

    private void take(ReaderFrame kind) throws IOException {
        switch (kind) {
            case STATE -> {
                if (!updates.load(link.copy())) {
                    throw new IOException(LAGS);
                }
                hasState = true;
                losses.clear();
                oldestSeq = Long.MAX_VALUE;
                goneInARow = 0;
                nodes.onNode(config.feeds().get(feed), 0);
            }
            case PAST -> updates.tellPast(link.payload());
            case END -> {
                updates.endPast();
                isCaughtUp = true;
            }
            case TRANSACTION -> updates.applyOwn(link.payload());
            case GONE -> onGone(link.payload().getLong(0, ByteOrder.LITTLE_ENDIAN));
            default -> throw new IOException("it has sent a frame " + kind);
        }
    }

    private void onGone(long firstKept) throws IOException {
        goneInARow++;
        oldestSeq = Math.min(oldestSeq, firstKept);
        if (goneInARow >= config.feeds().size()) {
            throw EventsPurgedException.ofHistory(state.seq == 0 ? state.startSeq : state.seq + 1, oldestSeq);
        }
        throw new IOException("its history begins with event " + firstKept);
    }

    private void lose(String why) {
        String lost = config.feeds().get(feed);
        close();
        feed = (feed + 1) % config.feeds().size();
        attemptNs = System.nanoTime() + (feed == 0 ? RETRY_NS : 0);
        nodes.onNodeLost(lost, why);
        losses.put(lost, lost + ": " + why);
    }

    @Override
    public String obstacle() {
        if (hasState) {
            return null;
        }
        return losses.isEmpty()
                ? "the feed process " + config.feeds().get(feed) + " has provided no snapshot yet"
                : "no feed process answers (" + String.join("; ", losses.values()) + ")";
    }

    private RuntimeException fail(RuntimeException cause) {
        close();
        failure = cause;
        return cause;
    }

    @Override
    public boolean isCaughtUp() {
        return isCaughtUp;
    }

    @Override
    public void close() {
        CloseHelper.close(link);
        link = null;
        hasState = false;
        isCaughtUp = false;
    }
}
