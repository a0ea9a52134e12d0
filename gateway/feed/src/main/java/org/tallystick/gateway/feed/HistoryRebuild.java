package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.agrona.IoUtil;
import org.tallystick.base.OwnerOnly;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;

/**
 * Fills the gaps that damage has left in a history. It reads the events from the first one, on a thread of its own,
 * while the feed process keeps serving.
 */
final class HistoryRebuild implements AutoCloseable {
    private final FeedConfig config;
    private final History history;
    private final Path folder;
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private volatile boolean isClosed;

    /** The events from one number up to another, which is not included. */
    record Gap(long fromSeq, long untilSeq) {
        boolean has(long seq) {
            return seq >= fromSeq && seq < untilSeq;
        }
    }

    HistoryRebuild(FeedConfig config, History history) {
        this.config = config;
        this.history = history;
        folder = history.start.folder().resolve("rebuilt");
    }

    /** Begins with the new gaps, unless it is still at earlier ones. */
    void poll() {
        if (history.hasNewGaps() && running.isDone()) {
            Map<Integer, Gap> gaps = history.takeGaps();
            running = WriteRetry.start("feed-rebuild", config, () -> isClosed, () -> run(gaps))
                    .exceptionally(failure -> {
                        config.log()
                                .accept("the history of the participants " + gaps.keySet() + " stays shorter: "
                                        + failure.getCause().getMessage() + ". A start with --backup tries again");
                        return null;
                    });
        }
    }

    private void run(Map<Integer, Gap> gaps) {
        IoUtil.delete(folder.toFile(), true);
        try {
            History rebuilt = new History(
                    new FeedFolder.HistoryStart(OwnerOnly.createDirectory(folder), 1, history.start.salt()),
                    0,
                    History.SEGMENT_LENGTH,
                    (participantId, seq) -> gaps.containsKey(participantId)
                            && gaps.get(participantId).has(seq));
            long lastSeq = gaps.values().stream().mapToLong(Gap::untilSeq).max().orElse(1) - 1;
            if (read(rebuilt, lastSeq)) {
                rebuilt.flush(lastSeq).run();
                for (Map.Entry<Integer, Gap> each : gaps.entrySet()) {
                    history.of(each.getKey()).fill(each.getValue(), Segment.in(rebuilt.folderOf(each.getKey())));
                }
                config.log().accept("the history of the participants " + gaps.keySet() + " is rebuilt");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** Returns false where it was closed first. */
    private boolean read(History rebuilt, long lastSeq) {
        ReaderState state = new ReaderState();
        state.kept().takeOrders();
        try (MarketFeed feed = state.feed()) {
            HistoryReports.follow(feed.tap(new Followers(state, rebuilt)), rebuilt);
            config.read(feed, lastSeq, () -> isClosed || feed.seq() >= lastSeq);
        }
        return !isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        running.join();
    }
}
