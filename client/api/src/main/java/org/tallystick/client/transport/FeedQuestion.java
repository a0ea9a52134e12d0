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

/** A request with a one-frame response, sent to each feed process in turn, once, until one responds. */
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

    /** Advances the request without blocking, and returns the work count. */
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

    /** Blocks until {@link #isDone} or an interrupt, and returns the {@link #answer}, which may be null. */
    public byte[] await() {
        while (!isDone() && !Thread.currentThread().isInterrupted()) {
            config.idle().idle(poll());
        }
        return answer;
    }

    public boolean isDone() {
        return answer != null || refusal != null || feed == routes.count();
    }

    /** Returns the response's payload, or null if no feed process has responded. */
    public byte[] answer() {
        return answer;
    }

    /** Returns the rejection of the client's key, or null if there was none. */
    public AccessRefusedException refusal() {
        return refusal;
    }

    /** Returns the oldest event number kept by any feed process whose history was too short; 0 if none was. */
    public long oldestSeq() {
        return oldestSeq;
    }

    /** Returns a message that says why each feed process gave no response. */
    public String failures() {
        return failures.toString();
    }

    @Override
    public void close() {
        CloseHelper.close(link);
        link = null;
    }
}
