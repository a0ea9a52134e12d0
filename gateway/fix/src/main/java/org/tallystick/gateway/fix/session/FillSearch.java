package org.tallystick.gateway.fix.session;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.reader.OrderFills;
import org.tallystick.gateway.fix.reader.ParticipantViews;

/** Has the history supply the earlier fills that the AvgPx(6) of a report needs. A report is never withheld for want of them. */
final class FillSearch {
    /** Reports of one search. */
    private static final int BATCH = 1024;

    /** After a slow failure, so that a session waits for an unavailable history once, and not for every report. */
    private static final long PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private final FixServices services;
    private final int participantId;
    private final BiConsumer<String, String> onFailure;
    private List<ExchangeReport> batch = List.of();
    private CompletableFuture<String> search = CompletableFuture.completedFuture("");
    private long failedNs = System.nanoTime() - PAUSE_NS;
    private long toldNs = failedNs;

    // The report that waits, and since when.
    private ExchangeReport present;
    private long beganNs;

    /** {@code onFailure} receives what the client should know, once a minute at most. */
    FillSearch(FixServices services, int participantId, BiConsumer<String, String> onFailure) {
        this.services = services;
        this.participantId = participantId;
        this.onFailure = onFailure;
    }

    /**
     * Whether a report has all fills that can be found. Call it with the same report until it has.
     *
     * @param following the reports that will be asked for next
     * @param includedSeq the event that a listed report includes; else 0
     */
    boolean isDone(ExchangeReport report, Supplier<Stream<ExchangeReport>> following, long includedSeq) {
        if (!report.lacksFills()) {
            return true;
        }
        long nowNs = System.nanoTime();
        beganNs = report.equals(present) ? beganNs : nowNs;
        present = report;
        if (search.isDone() && !batch.contains(report)) {
            batch = Stream.concat(Stream.of(report), following.get())
                    .filter(ExchangeReport::lacksFills)
                    .limit(BATCH)
                    .toList();
            OrderFills fills = new OrderFills(participantId, batch, includedSeq);
            search = services.views().submit(participantId, () -> fills.read(services.views()));
        }
        boolean isOver = search.isDone() && batch.contains(report);
        if (!isOver && nowNs - failedNs >= PAUSE_NS && nowNs - beganNs < PATIENCE_NS) {
            return false;
        }
        if (report.lacksFills()) {
            giveUp(report, nowNs);
        }
        return true;
    }

    private void giveUp(ExchangeReport report, long nowNs) {
        failedNs = nowNs - beganNs >= PATIENCE_NS / 4 ? nowNs : failedNs;
        if (nowNs - toldNs >= PAUSE_NS) {
            toldNs = nowNs;
            String why = search.isCompletedExceptionally()
                    ? ParticipantViews.failureOf(search)
                    : search.getNow("the history is too slow");
            onFailure.accept(
                    "Average prices are missing",
                    "AvgPx(6) is 0 for OrderID(37) " + report.orderId() + ", and perhaps for others: " + why
                            + ". A status request tries again.");
        }
    }

    void cancel() {
        search.cancel(false);
    }
}
