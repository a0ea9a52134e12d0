package org.tallystick.client.market;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.CloseHelper;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.internal.FeedSource;
import org.tallystick.client.transport.FeedRoutes;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * Follows the market as one participant may see it, at a feed process. Each connection brings a snapshot, then the
 * reports that the listeners have missed, then every transaction. Where a feed process is lost, the next one is asked,
 * for as long as it takes.
 */
final class OwnStream implements FeedSource {
    private static final int FRAMES_A_POLL = 64;
    private static final String LAGS = "it is behind this reader";

    private final FeedState state;
    private final ViewUpdates updates;
    private final FeedRoutes routes;
    private final EventStreamListener nodes;

    private ReaderLink link;

    /** Whose view a new feed asks for first; 0 for that of its key. */
    private int preferredViewer;

    private int goneInARow;

    /** Why each feed process was lost, since the last snapshot. */
    private final Map<String, String> losses = new LinkedHashMap<>();

    private long oldestSeq = Long.MAX_VALUE;
    private boolean hasState;
    private boolean isCaughtUp;
    private RuntimeException failure;

    OwnStream(FeedState state, EventStreamConfig config, EventStreamListener nodes) {
        routes = new FeedRoutes(config, state.site);
        if (state.viewer == FeedState.PUBLIC || routes.count() == 0) {
            throw new IllegalStateException(
                    state.viewer == FeedState.PUBLIC
                            ? "this snapshot is of the public feed: connect it with a PublicFeedConfig"
                            : "this snapshot is of a participant's view, and the configuration names no feed process");
        }
        if (config.isThroughGateway() && state.viewer == FeedState.WHOLE_MARKET) {
            if (state.seq > 0) {
                throw new IllegalStateException(
                        "this feed has the whole market, and a binary gateway serves only a participant's view: use a new feed");
            }
            preferredViewer = state.preferredViewer;
        }
        this.state = state;
        this.nodes = nodes;
        updates = new ViewUpdates(state);
    }

    @Override
    public int poll(long seq) {
        if (failure != null) {
            throw failure;
        }
        if (link == null && !routes.isDue()) {
            return 0;
        }
        try {
            link = link == null ? routes.open(request()) : link;
            if (hasState && state.site.isOvertaken()) {
                throw state.site.failure();
            }
            int frames = 0;
            ReaderFrame kind;
            while (frames < FRAMES_A_POLL && state.seq < seq && (kind = link.poll()) != null) {
                take(kind);
                frames++;
            }
            return frames;
        } catch (IOException e) {
            lose(e);
            return 1;
        } catch (AccessRefusedException | EventStreamException e) {
            throw fail(e);
        }
    }

    private ReaderRequestEncoder request() {
        // After a restore a feed process may not reach this number for hours, and only its snapshot shows why.
        boolean waits = losses.getOrDefault(routes.current(), LAGS).endsWith(LAGS);
        ReaderRequestEncoder request = ReaderLink.request(ReaderRequestKind.FOLLOW)
                .participantId(state.viewer == FeedState.WHOLE_MARKET ? preferredViewer : state.viewer)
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
                byte[] saved = link.copy();
                routes.onState(() -> updates.clusterIdOf(saved));
                if (!updates.admitsSite(saved)) {
                    throw state.site.failure();
                }
                if (!updates.load(saved)) {
                    throw new IOException(LAGS);
                }
                hasState = true;
                losses.clear();
                oldestSeq = Long.MAX_VALUE;
                goneInARow = 0;
                nodes.onNode(routes.current(), 0);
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
        if (goneInARow >= routes.count()) {
            throw EventsPurgedException.ofHistory(state.seq == 0 ? state.startSeq : state.seq + 1, oldestSeq);
        }
        throw new IOException("its history begins with event " + firstKept);
    }

    private void lose(IOException cause) {
        String why = cause.getMessage();
        String lost = routes.current();
        close();
        RuntimeException verdict = routes.onFailure(cause);
        if (preferredViewer != 0
                && verdict instanceof AccessRefusedException refusal
                && refusal.reason() == RejectReason.NOT_AUTHORIZED) {
            preferredViewer = 0;
            return;
        }
        if (verdict != null) {
            throw fail(verdict);
        }
        nodes.onNodeLost(lost, why);
        losses.put(lost, lost + ": " + why);
    }

    @Override
    public String obstacle() {
        if (hasState) {
            return null;
        }
        return losses.isEmpty()
                ? "the feed process " + routes.current() + " has provided no snapshot yet"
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
