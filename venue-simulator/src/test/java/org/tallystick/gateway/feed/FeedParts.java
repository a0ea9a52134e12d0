package org.tallystick.gateway.feed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderPrefixDecoder;
import org.tallystick.codecs.feed.ReaderRequestDecoder;

/** Wires a feed process's history and views as {@link ServedMarket} and {@link ReaderSession} do, without threads and sockets. */
public final class FeedParts {
    private static final int SEGMENT_LENGTH = 16 << 10;

    public final ReaderState state;

    private final MarketFeed feed;
    private final History history;
    private final Followers followers;

    /** The history in the folder begins with an event. */
    public FeedParts(ReaderState state, Path folder, long firstSeq) {
        this.state = state;
        feed = state.feed();
        history = new History(new FeedFolder.HistoryStart(folder, firstSeq, 1), feed.seq(), SEGMENT_LENGTH);
        followers = new Followers(state, history);
        feed.tap((seq, topic, templateId, buffer, offset, length) ->
                        history.ended.onEvent(feed, templateId, buffer, offset))
                .tap(followers);
        HistoryReports.follow(feed, history);
    }

    /** Writes the history, and returns the state that belongs to it. */
    public byte[] save() {
        history.flush(feed.seq()).run();
        history.release(id -> History.isAbsent(feed, id));
        return state.save();
    }

    public void handOver() {
        followers.handOver();
    }

    /** Serves a request for a view. Returns null if the history lacks what it wants. */
    public Link follow(ReaderRequestDecoder request, BiConsumer<ReaderFrame, byte[]> reader) throws IOException {
        int id = request.participantId();
        ServedMarket.Cut cut = new ServedMarket.Cut(
                state.saveViewOf(id),
                feed.seq(),
                History.isAbsent(feed, id)
                        ? ServedMarket.Cut.UNCOUNTED
                        : feed.dropCopy().lastReportSeq(id));
        HistorySearch search = request.fromSeq() > cut.seq() ? null : history.search(id);
        if (search != null && !search.covers(request, cut)) {
            return null;
        }
        reader.accept(ReaderFrame.STATE, cut.state());
        if (search != null) {
            search.readPast(
                    request, cut, records -> reader.accept(ReaderFrame.PAST, history.ended.prependTo(records, id)));
        }
        reader.accept(ReaderFrame.END, new byte[0]);
        Link link = new Link(id, reader);
        followers.add(link);
        return link;
    }

    /** A reader's connection. */
    public static final class Link implements Recipient {
        private final int participantId;
        private final BiConsumer<ReaderFrame, byte[]> reader;
        private boolean isClosed;

        Link(int participantId, BiConsumer<ReaderFrame, byte[]> reader) {
            this.participantId = participantId;
            this.reader = reader;
        }

        @Override
        public int participantId() {
            return participantId;
        }

        @Override
        public void queue(byte[] frames) {
            ReaderPrefixDecoder prefix = new ReaderPrefixDecoder();
            for (int at = 0; at < frames.length && !isClosed; at = prefix.limit() + prefix.length()) {
                prefix.wrap(new UnsafeBuffer(frames), at, ReaderPrefixDecoder.BLOCK_LENGTH, 0);
                reader.accept(
                        prefix.kind(), Arrays.copyOfRange(frames, prefix.limit(), prefix.limit() + prefix.length()));
            }
        }

        @Override
        public boolean isClosed() {
            return isClosed;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
