package org.tallystick.client.market;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.FrameReader;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.internal.FeedSource;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * Chooses how a feed reads by what its key may see. With the role {@code view} it reads the event stream, from a
 * snapshot if a feed process has one. Otherwise, and through a gateway, it follows its participant's view at a feed
 * process.
 */
final class KeyedSource implements FeedSource {
    private static final Duration MOMENT = Duration.ofMillis(5);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final FeedState state;
    private final EventStreamConfig config;
    private final EventStreamListener nodes;
    private EventStreamReader reader;
    private FeedQuestion question;
    private OwnStream own;
    private boolean hasBegun;
    private EventsPurgedException purged;
    private RuntimeException failure;

    /** Why the last request for a required snapshot got no response; otherwise null. */
    private String unanswered;

    private long askNs = System.nanoTime();

    KeyedSource(FeedState state, EventStreamConfig config, EventStreamListener nodes) {
        this.state = state;
        this.config = config;
        this.nodes = nodes;
        if (!config.isThroughGateway()) {
            read(state.checkpoint());
        }
    }

    private void read(Checkpoint place) {
        CloseHelper.close(reader);
        reader = new EventStreamReader(config.checkpoint(place).fromSeq(1).topics(FrameReader.ALL_TOPICS), state, nodes)
                .takeovers(state.site.seen());
    }

    @Override
    public int poll(long seq) {
        if (failure != null) {
            throw failure;
        }
        long greatestSeq = Math.min(seq, state.firstWantedSeq()) - 1;
        if (!hasBegun) {
            begin(greatestSeq);
            hasBegun = true;
        }
        if (own != null) {
            return own.poll(seq);
        }
        return question == null ? readEvents(seq, greatestSeq) : awaitState(greatestSeq);
    }

    private void begin(long greatestSeq) {
        if (state.viewer != FeedState.WHOLE_MARKET || config.isThroughGateway()) {
            own = new OwnStream(state, config, nodes);
        } else if (state.seq == 0 && (greatestSeq > 0 || config.key() != null)) {
            // Even if no snapshot is usable, the response shows what the key may see.
            ask(greatestSeq);
        }
    }

    private void ask(long greatestSeq) {
        if (!config.feeds().isEmpty()) {
            question = new FeedQuestion(
                    config,
                    ReaderLink.request(ReaderRequestKind.MARKET_STATE).greatestSeq(greatestSeq),
                    state.site.seen());
        }
    }

    private int awaitState(long greatestSeq) {
        if (System.nanoTime() - askNs < 0) {
            return 0;
        }
        int work = question.poll();
        if (question.refusal() != null && question.refusal().reason() == RejectReason.MISSING_ROLE) {
            question = null;
            own = new OwnStream(state, config, nodes);
        } else if (isToAskAgain(greatestSeq)) {
            unanswered = question.failures();
            askNs = System.nanoTime() + RETRY_NS;
            ask(Long.MAX_VALUE);
        } else if (question.isDone()) {
            unanswered = null;
            // After any other rejection the archive decides: a feed process need not know the nodes' bootstrap keys.
            Checkpoint place = SavedFeed.checkpointOf(question.answer());
            if (place != null && place.nextSeq() - 1 <= greatestSeq && place.nextSeq() > state.seq) {
                state.offer(question.answer(), place.nextSeq() - 1);
                read(place);
            } else if (purged != null) {
                failure = place == null ? purged : purged.withNearestState(question.answer(), place.nextSeq() - 1);
                throw failure;
            }
            question = null;
        }
        return work;
    }

    /** A feed that any state would do for waits until a feed process is back. */
    private boolean isToAskAgain(long greatestSeq) {
        return purged != null
                && greatestSeq == Long.MAX_VALUE - 1
                && question.isDone()
                && question.answer() == null
                && question.refusal() == null;
    }

    @Override
    public String obstacle() {
        if (own != null) {
            return own.obstacle();
        }
        return unanswered == null
                ? null
                : purged.getMessage() + ", and no feed process provides a snapshot (" + unanswered + ")";
    }

    OutdatedSiteException outdatedSite() {
        return own == null && reader != null ? reader.outdatedSite() : state.site.refusal();
    }

    private int readEvents(long seq, long greatestSeq) {
        if (state.offeredSeq() > greatestSeq) {
            return dropOffer();
        }
        try {
            int work = 1;
            if (seq == Long.MAX_VALUE) {
                work = reader.poll();
            } else {
                reader.pollUntil(seq, MOMENT);
            }
            if (reader.isCaughtUp()) {
                state.acceptOffer();
            }
            return work;
        } catch (AccessRefusedException e) {
            if (e.reason() != RejectReason.MISSING_ROLE || config.feeds().isEmpty()) {
                throw e;
            }
            state.offer(null, 0);
            own = new OwnStream(state, config, nodes);
            return 1;
        } catch (EventStreamException e) {
            return onFailure(e);
        }
    }

    private int onFailure(EventStreamException cause) {
        if (state.offeredSeq() > 0) {
            // The node's running hash is not that of the state.
            return dropOffer();
        }
        if (!(cause instanceof EventsPurgedException gone) || config.feeds().isEmpty() || isSame(gone)) {
            throw cause;
        }
        purged = gone;
        ask(Long.MAX_VALUE);
        return 1;
    }

    private boolean isSame(EventsPurgedException gone) {
        return purged != null && purged.getMessage().equals(gone.getMessage());
    }

    private int dropOffer() {
        state.offer(null, 0);
        read(state.checkpoint());
        return 1;
    }

    @Override
    public boolean isCaughtUp() {
        return own == null ? question == null && reader != null && reader.isCaughtUp() : own.isCaughtUp();
    }

    @Override
    public void close() {
        state.offer(null, 0);
        CloseHelper.closeAll(question, own, reader);
    }
}
