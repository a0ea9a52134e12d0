package org.tallystick.gateway.feed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.feed.OwnTransactionEncoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderPrefixEncoder;

/** Gives each event to those who may see it: to the sessions that follow the market, and to its owner's history. */
final class Followers implements EventHandler {
    private static final int PREFIX = ReaderPrefixEncoder.BLOCK_LENGTH;
    private static final int HEAD = PREFIX + OwnTransactionEncoder.BLOCK_LENGTH;
    private static final int NONE = -1;

    /** What all followers together may get in one round beyond {@link Recipient#MOST_QUEUED_BYTES} each. */
    private static final long MOST_EXTRA_BYTES =
            Math.min(128 << 20, Runtime.getRuntime().maxMemory() / 8);

    private final ReaderState state;
    private final MarketFeed feed;
    private final History history;
    private final OwnEvent event;
    private final Records records = new Records();
    private final ReaderPrefixEncoder prefix = new ReaderPrefixEncoder();
    private final OwnTransactionEncoder transaction = new OwnTransactionEncoder();
    private final List<Follower> all = new ArrayList<>();

    /** Those who get finished reports in place of events. */
    private final List<Follower> dropCopies = new ArrayList<>();

    private long extraBytes;

    /** The frames that a session gets at the end of this round. */
    private static final class Follower {
        private final Recipient session;
        private final int participantId;
        private ExpandableArrayBuffer frames = new ExpandableArrayBuffer();
        private int end;

        /** Where the frame of the present transaction begins. */
        private int begin = NONE;

        private long toldSeq;

        /** A session that is too far behind is closed, and its reader resumes from a snapshot. */
        private boolean isOverrun;

        Follower(Recipient session, ReaderState state) {
            this.session = session;
            participantId = session.participantId();
            toldSeq = state.feed().seq();
        }

        void open() {
            if (begin == NONE) {
                begin = end;
                end += HEAD;
            }
        }
    }

    Followers(ReaderState state, History history) {
        this.state = state;
        this.history = history;
        feed = state.feed();
        event = new OwnEvent(feed.names());
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void add(Recipient session) {
        all.add(new Follower(session, state));
    }

    void addDropCopy(Recipient session) {
        dropCopies.add(new Follower(session, state));
    }

    void onReport(int participantId, DirectBuffer report) {
        for (int i = dropCopies.size() - 1; i >= 0; i--) {
            Follower each = dropCopies.get(i);
            if (each.participantId == participantId && !each.isOverrun) {
                int length = records.write(each.frames, each.end + PREFIX, feed.seq(), feed.timeNs(), 0, report);
                prefix.wrap(each.frames, each.end).length(length).kind(ReaderFrame.PAST);
                advance(each, PREFIX + length);
            }
        }
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (!all.isEmpty() || OwnEvent.isOfMoney(templateId)) {
            distribute(seq, topic, templateId, buffer, offset, length);
        }
    }

    private void distribute(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        event.wrap(templateId, buffer, offset, length);
        if (OwnEvent.isOfMoney(templateId)) {
            keep(event.owner(), topic);
            keep(event.otherOwner(), topic);
        }
        boolean isForAll = event.isForAll();
        for (Follower each : all) {
            if ((isForAll || each.participantId == event.owner() || each.participantId == event.otherOwner())
                    && !each.isOverrun) {
                each.open();
                advance(
                        each,
                        records.write(
                                each.frames, each.end, seq, feed.timeNs(), topic, event.bytesFor(each.participantId)));
            }
        }
    }

    /** Counts the next bytes of a follower. A sweep of the book can give one far more than it may otherwise have waiting. */
    private void advance(Follower each, int length) {
        each.end += length;
        int extra = Math.min(length, each.end - Recipient.MOST_QUEUED_BYTES);
        if (extra > 0 && extraBytes + extra > MOST_EXTRA_BYTES) {
            each.isOverrun = true;
        } else if (extra > 0) {
            extraBytes += extra;
        }
    }

    private void keep(int participantId, int topic) {
        if (participantId > 0) {
            history.append(participantId, feed.seq(), feed.timeNs(), topic, event.bytesFor(participantId));
        }
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        if (all.isEmpty()) {
            return;
        }
        int cause = feed.names().session(frame.causeSessionId()).participantId();
        DirectBuffer entries = state.changedEntries();
        for (Follower each : all) {
            if ((each.begin != NONE || entries.capacity() > 0) && !each.isOverrun) {
                finish(each, entries);
                if (cause == each.participantId) {
                    transaction.causeSessionId(frame.causeSessionId()).causeClientSeq(frame.causeClientSeq());
                }
            }
        }
    }

    /** The entries may be null. */
    private void finish(Follower each, DirectBuffer entries) {
        each.open();
        transaction
                .wrap(each.frames, each.begin + PREFIX)
                .recordsLength(each.end - each.begin - HEAD)
                .lastSeq(feed.seq())
                .logPosition(feed.logPosition())
                .engineTime(feed.timeNs())
                .causeSessionId(OwnTransactionEncoder.causeSessionIdNullValue())
                .causeClientSeq(OwnTransactionEncoder.causeClientSeqNullValue());
        if (entries != null) {
            int at = each.end;
            advance(each, entries.capacity());
            if (!each.isOverrun) {
                each.frames.putBytes(at, entries, 0, entries.capacity());
            }
        }
        prefix.wrap(each.frames, each.begin)
                .length(each.end - each.begin - PREFIX)
                .kind(ReaderFrame.TRANSACTION);
        each.begin = NONE;
        each.toldSeq = feed.seq();
    }

    /** Ends a round. A session that has seen nothing of the last transactions still learns how far the feed is. */
    void handOver() {
        for (int i = all.size() - 1; i >= 0; i--) {
            Follower each = all.get(i);
            if (each.toldSeq < feed.seq() && !each.isOverrun) {
                finish(each, null);
            }
        }
        handOver(all);
        handOver(dropCopies);
        extraBytes = 0;
    }

    private static void handOver(List<Follower> followers) {
        for (int i = followers.size() - 1; i >= 0; i--) {
            Follower each = followers.get(i);
            if (each.isOverrun) {
                each.session.close();
            } else if (each.end > 0) {
                each.session.queue(Arrays.copyOf(each.frames.byteArray(), each.end));
                each.frames = each.end > Recipient.MOST_QUEUED_BYTES ? new ExpandableArrayBuffer() : each.frames;
                each.end = 0;
            }
            if (each.session.isClosed()) {
                followers.remove(i);
            }
        }
    }
}
