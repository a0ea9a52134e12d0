package org.tallystick.gateway.fix.session;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.ReportLabels;
import org.tallystick.gateway.fix.reader.ExchangeLists;

/** Finds the labels of one report after another: in the lists, in a new reading of them, and at last in the history. */
final class LabelSearch {
    private static final int MOST_REMEMBERED = 256;

    /** After a failure, so that a resend waits for an unavailable history once, and not for every report. */
    private static final long PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final FixServices services;
    private final int participantId;
    private final Map<ExchangeReport.Subject, CompletableFuture<ReportLabels>> searches = new HashMap<>();
    private long failedNs = System.nanoTime() - PAUSE_NS;

    /** What the present report waits for; null before its first turn. */
    private BooleanSupplier isListed;

    LabelSearch(FixServices services, int participantId) {
        this.services = services;
        this.participantId = participantId;
    }

    /** Whether the report has all labels that can be found. Call it with the same report until it has. */
    boolean isDone(ExchangeReport report) {
        if (report.labels() == null && report.subject() != null && !find(report)) {
            return false;
        }
        isListed = null;
        return true;
    }

    private boolean find(ExchangeReport report) {
        ExchangeLists lists = services.lists();
        if (isListed == null) {
            long reading = lists.referenceReading.next();
            isListed = lists.reference.covers(report)
                            || report.isOfUnknownSubject()
                            || searches.containsKey(report.subject())
                    ? lists.whenCurrent()
                    : () -> lists.referenceReading.has(reading);
        }
        return isListed.getAsBoolean()
                && (lists.reference.label(report)
                        || report.isOfUnknownSubject()
                        || lists.reference.labelDelisted(report)
                        || findInHistory(report));
    }

    private boolean findInHistory(ExchangeReport report) {
        if (searches.size() > MOST_REMEMBERED) {
            searches.values().removeIf(CompletableFuture::isDone);
        }
        CompletableFuture<ReportLabels> search = searches.computeIfAbsent(
                report.subject(),
                subject -> System.nanoTime() - failedNs < PAUSE_NS
                        ? CompletableFuture.completedFuture(null)
                        : services.views()
                                .submit(participantId, () -> services.views().labels(participantId, report)));
        if (!search.isDone()) {
            return false;
        }
        if (search.isCompletedExceptionally()) {
            failedNs = System.nanoTime();
            services.metrics().count(FixMetrics.Counted.RECOVERIES_FAILED);
        } else {
            report.label(search.join());
        }
        return true;
    }

    void cancel() {
        searches.values().forEach(search -> search.cancel(false));
    }
}
