package org.tallystick.client.transport;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.StringJoiner;
import org.agrona.CloseHelper;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestEncoder;

/** A request whose response is one frame. It asks the feed processes in turn until one responds, each once. */
@InternalApi
public final class FeedQuestion implements AutoCloseable {
    private final EventStreamConfig config;
    private final FeedRoutes routes;
    private final ReaderRequestEncoder request;
    private final StringJoiner failures = new StringJoiner("; ").setEmptyValue("none is configured");
    private int feed;
    private ReaderLink link;
    private byte[] answer;
    private AccessRefusedException refusal;
    private long oldestSeq;

    public FeedQuestion(EventStreamConfig config, ReaderRequestEncoder request) {
        this(config, request, new Takeovers());
    }

    public FeedQuestion(EventStreamConfig config, ReaderRequestEncoder request, Takeovers seen) {
        this.config = config;
        this.request = request;
        routes = new FeedRoutes(config, new SiteCheck(seen));
    }

    /** Returns how much was done. */
    public int poll() {
        if (isDone()) {
            return 0;
        }
        try {
            link = link == null ? routes.open(request) : link;
            ReaderFrame kind = link.poll();
            if (kind == null) {
                return link.isReceiving() ? 1 : 0;
            }
            if (kind == ReaderFrame.GONE) {
                long firstKept = link.payload().getLong(0, ByteOrder.LITTLE_ENDIAN);
                oldestSeq = oldestSeq == 0 ? firstKept : Math.min(oldestSeq, firstKept);
                onFailure(new IOException("its history begins with event " + firstKept));
            } else {
                answer = link.copy();
            }
        } catch (AccessRefusedException e) {
            refusal = e;
        } catch (IOException e) {
            onFailure(e);
        }
        close();
        feed++;
        return 1;
    }

    private void onFailure(IOException cause) {
        failures.add(routes.current() + ": " + cause.getMessage());
        if (routes.onFailure(cause) instanceof AccessRefusedException refused) {
            refusal = refused;
        }
    }

    /** Polls until it is done, and returns the {@link #answer}. */
    public byte[] await() {
        while (!isDone() && !Thread.currentThread().isInterrupted()) {
            config.idle().idle(poll());
        }
        return answer;
    }

    public boolean isDone() {
        return answer != null || refusal != null || feed == routes.count();
    }

    /** Null if no feed process has responded. */
    public byte[] answer() {
        return answer;
    }

    /** Null unless a feed process has rejected the key. */
    public AccessRefusedException refusal() {
        return refusal;
    }

    /** Where the longest history begins, among the feeds that have too little of it; else 0. */
    public long oldestSeq() {
        return oldestSeq;
    }

    /** Why each feed gave no response. */
    public String failures() {
        return failures.toString();
    }

    @Override
    public void close() {
        CloseHelper.close(link);
        link = null;
    }
}
