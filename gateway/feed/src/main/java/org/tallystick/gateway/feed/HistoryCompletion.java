package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.agrona.IoUtil;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;

/**
 * Completes a history that began with a peer's snapshot. It fills a second folder from backup and nodes on its own thread, while the
 * feed serves from the first. After a kill it continues from its last snapshot.
 */
final class HistoryCompletion implements AutoCloseable {
    private static final long EVENTS_A_SAVE = 5_000_000;

    private final FeedConfig config;
    private final Path path;
    private final CompletableFuture<Boolean> result;
    private volatile boolean isClosed;

    /** Begins if the folder's history is short, and there is a backup. */
    HistoryCompletion(FeedConfig config, FeedFolder served) {
        this.config = config;
        path = served.successor();
        result = config.backup() == null || !served.isShorterThan(config.keep())
                ? CompletableFuture.completedFuture(false)
                : WriteRetry.start("feed-completion", config, () -> isClosed, this::fill)
                        .thenApply(done -> !isClosed)
                        .exceptionally(failure -> {
                            config.log()
                                    .accept("the history stays incomplete: "
                                            + failure.getCause().getMessage());
                            IoUtil.delete(path.toFile(), true);
                            return false;
                        });
    }

    /** Whether the second folder has caught up. */
    boolean isDone() {
        return result.getNow(false);
    }

    private void fill() {
        try (FeedFolder folder = new FeedFolder(path, config.log())) {
            ReaderState state = folder.load();
            if (state == null) {
                state = new ReaderState();
                folder.clear();
                folder.beginHistory(1);
            }
            fill(folder, state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void fill(FeedFolder folder, ReaderState state) {
        MarketFeed feed = state.feed();
        History history = new History(folder.history(), feed.seq(), History.SEGMENT_LENGTH);
        feed.tap((seq, topic, templateId, buffer, offset, length) ->
                        history.ended.onEvent(feed, templateId, buffer, offset))
                .tap(new Followers(state, history));
        HistoryReports.follow(feed, history);
        boolean hasMore = true;
        while (hasMore && !isClosed) {
            long saveSeq = feed.seq() + EVENTS_A_SAVE;
            config.read(feed, 0, () -> isClosed || feed.seq() >= saveSeq);
            hasMore = feed.seq() >= saveSeq;
            folder.save(history.flush(feed.seq()), state::save, () -> {});
            folder.awaitSaved();
            history.release(id -> History.isAbsent(feed, id));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        result.join();
    }
}
