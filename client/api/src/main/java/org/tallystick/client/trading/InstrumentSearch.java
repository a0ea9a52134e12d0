package org.tallystick.client.trading;

import java.util.concurrent.TimeUnit;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;

/**
 * Lists the instruments of a venue again. Unlike a refresh, it holds no request. A mere sign of a change first costs one request
 * for the revision, so that a program that keeps sending bad prices does not keep the exchange listing.
 */
final class InstrumentSearch {
    private static final long UNKNOWN = -1;
    private static final long SEEK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Listing listing;
    private final Catalogue catalogue;

    /** The list that is being read; null for none. */
    private ListKind list;

    private boolean isPageDue;
    private boolean isCheckDue;
    private boolean isListDue;
    private boolean hasChanges;
    private long revision = UNKNOWN;
    private long soughtNs = System.nanoTime() - SEEK_INTERVAL_NS;

    InstrumentSearch(Listing listing, Catalogue catalogue) {
        this.listing = listing;
        this.catalogue = catalogue;
    }

    boolean isRunning() {
        return list != null || isCheckDue || isListDue;
    }

    void begin() {
        isListDue = true;
    }

    /** As {@link #begin}, if the rules let instruments change. */
    void update() {
        isListDue |= hasChanges;
    }

    /** Lists the instruments if any was amended, renamed or delisted. */
    void check() {
        isCheckDue |= hasChanges;
    }

    /** The catalogue. If it lacks the symbol, a later call may find it. */
    Catalogue catalogueFor(String symbol) {
        if (catalogue.instruments.get(symbol) == null && System.nanoTime() - soughtNs >= SEEK_INTERVAL_NS) {
            soughtNs = System.nanoTime();
            update();
        }
        return catalogue;
    }

    void onRejected(RejectReason reason) {
        switch (reason) {
            case PRICE_OFF_TICK, QUANTITY_OFF_LOT, QUANTITY_BELOW_MINIMUM, QUANTITY_ABOVE_MAXIMUM, UNKNOWN_INSTRUMENT ->
                check();
            default -> {
                // Newer instrument parameters would not have helped.
            }
        }
    }

    void onReport(ExecutionReportDecoder report) {
        if (report.execType() == ExecType.REJECTED) {
            onRejected(report.rejectReason());
        } else if (report.execType() == ExecType.CANCELED) {
            onCancelled(report.cancelReason());
        } else if (report.execType() == ExecType.RESTATED
                && report.restateReasonRaw() == RestateReason.AMENDED.value()) {
            check();
        }
    }

    private void onCancelled(CancelReason reason) {
        if (reason == CancelReason.AMENDED || reason == CancelReason.DELISTED) {
            isCheckDue = true;
        }
    }

    int poll(boolean maySend) {
        if (maySend && list == null && isRunning()) {
            list = isListDue ? ListKind.INSTRUMENTS : ListKind.DIRECTORY;
            listing.begin(list);
            catalogue.beginList(list);
            isListDue = false;
            isCheckDue = false;
            isPageDue = true;
        }
        if (isPageDue && maySend && listing.requestPage() > 0) {
            isPageDue = false;
            return 1;
        }
        return 0;
    }

    void onRules(int version) {
        hasChanges = new Rules(version).has(Rules.Feature.CHANGES);
    }

    void onRevision(long present) {
        isListDue |= present != revision;
        revision = present;
    }

    void onListEnd(ListEndDecoder end) {
        onRules(end.rulesVersion());
        if (list != null && listing.advance(end)) {
            isPageDue = !listing.isComplete();
            if (!isPageDue) {
                catalogue.endList(list, 0);
                list = null;
            }
        }
    }

    /** A comparison begins, after which the response to the last page may never come. */
    void onLoss() {
        isListDue |= list != null;
        list = null;
        isPageDue = false;
        revision = UNKNOWN;
    }
}
