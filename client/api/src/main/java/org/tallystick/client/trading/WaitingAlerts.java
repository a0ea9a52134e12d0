package org.tallystick.client.trading;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.types.AlertStatus;

/** The alerts of one session that have not been triggered or cancelled. */
final class WaitingAlerts {
    private final Catalogue catalogue;
    private final Callbacks callbacks;
    private final Map<Long, CompletableFuture<PriceAlert>> futures;
    private final Map<Long, PriceAlert> waiting = new LinkedHashMap<>();
    private final Set<Long> unconfirmed = new LinkedHashSet<>();

    /** The futures are those of the trader, by the id of their request. */
    WaitingAlerts(Catalogue catalogue, Callbacks callbacks, Map<Long, CompletableFuture<PriceAlert>> futures) {
        this.catalogue = catalogue;
        this.callbacks = callbacks;
        this.futures = futures;
    }

    Collection<PriceAlert> all() {
        return waiting.values();
    }

    void beginRound() {
        unconfirmed.addAll(waiting.keySet());
    }

    void endRound() {
        for (Long alertId : unconfirmed) {
            PriceAlert gone = waiting.remove(alertId);
            callbacks.tell(listener -> listener.onAlertGone(gone));
        }
        unconfirmed.clear();
    }

    void onReport(AlertReportDecoder report, long requestId) {
        var state = report.alert();
        PriceAlert alert = new PriceAlert(
                state.alertId(),
                catalogue.symbol(state.instrumentId()),
                state.accountId(),
                state.condition(),
                state.price(),
                state.note(),
                report.status(),
                state.lastPx());
        unconfirmed.remove(alert.alertId());
        if (alert.status() == AlertStatus.TRIGGERED || alert.status() == AlertStatus.CANCELLED) {
            waiting.remove(alert.alertId());
        } else if (waiting.putIfAbsent(alert.alertId(), alert) != null) {
            return;
        }
        callbacks.tell(listener -> listener.onAlert(alert));
        if (futures.containsKey(requestId)) {
            futures.remove(requestId).complete(alert);
        }
    }

    void fail(long requestId, TradingException cause) {
        if (futures.containsKey(requestId)) {
            futures.remove(requestId).completeExceptionally(cause);
        } else {
            callbacks.tell(listener -> listener.onAlertFailed(requestId, cause));
        }
    }
}
