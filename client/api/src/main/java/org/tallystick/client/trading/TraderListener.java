package org.tallystick.client.trading;

import org.tallystick.client.clearing.Liquidation;

/**
 * Hears a {@link Trader}: all its orders, and its venues. The name of a venue is empty, except at a {@link Router}. A
 * listener may send, change and cancel orders. It must not poll or wait. What it throws, {@link Trader#poll} throws
 * after it has finished its work.
 */
public interface TraderListener extends DialogListener {
    /** An instrument that is new to this client. It comes before any of its orders. */
    default void onInstrument(Tradable instrument) {}

    /** An instrument has another symbol, name, tick size, lot size or quantity limit. Calls take only its new symbol from now on. */
    default void onAmended(Tradable previous, Tradable instrument) {}

    /** An instrument was delisted. If its symbol is listed again, {@link #onInstrument} follows with another id. */
    default void onDelisted(Tradable instrument) {}

    /** Instruments and live orders agree with the exchange: after connecting, reconnecting, and a loss of reports. */
    default void onReady(String venue) {}

    /** The exchange contradicts the client. The calls that correct the dialog follow. By default, this is logged. */
    default void onDiscrepancy(Discrepancy discrepancy) {
        Callbacks.warn(discrepancy.toString());
    }

    /**
     * The session's reports from the first number up to, but not including, the second are lost: neither the exchange nor a history
     * has them. They may include fills, so take positions and cash from the exchange. By default, this is logged.
     */
    default void onFillsMayBeLost(String venue, long fromReportSeq, long nextReportSeq) {
        Callbacks.warn("no history has the reports " + fromReportSeq + " to " + (nextReportSeq - 1)
                + (venue.isEmpty() ? "" : " of " + venue) + ", which may include fills");
    }

    /** Another node leads. Nothing is lost. */
    default void onNewLeader(String venue, int memberId) {}

    /** The connection is lost. New orders are refused until it is back; cancels are held. */
    default void onDisconnected(String venue, String detail) {}

    /** The session was refused or has ended for good, not by {@link Trader#close}. By default, this is logged. */
    default void onStopped(String venue, TradingException cause) {
        Callbacks.warn(cause.getMessage());
    }

    /** An alert was set, found at the exchange ({@code LISTED}), triggered or cancelled. */
    default void onAlert(PriceAlert alert) {}

    /** An alert has been triggered or cancelled, and no report says which. */
    default void onAlertGone(PriceAlert alert) {}

    /** A request for an alert has failed, and has no future. The id is the one that its call returned. By default, this is logged. */
    default void onAlertFailed(long requestId, TradingException cause) {
        Callbacks.warn(cause.getMessage());
    }

    /** A mass cancel without a future, or a quote without any side, has failed. By default, this is logged. */
    default void onRequestFailed(long requestId, TradingException cause) {
        Callbacks.warn(cause.getMessage());
    }

    /** An operator has busted a trade of one of the session's orders, which may have ended. By default, this is logged. */
    default void onBust(Bust bust) {
        Callbacks.warn("a trade was busted: " + bust);
    }

    /** A fill of this session has triggered a market maker protection. The ends of its orders follow. By default, this is logged. */
    default void onMmpTriggered(MmpTrigger trigger) {
        Callbacks.warn("market maker protection has cancelled the protected orders: " + trigger);
    }

    /** The exchange has liquidated, deleveraged or expired a position in which this session traded last. By default, this is logged. */
    default void onLiquidation(Liquidation liquidation) {
        Callbacks.warn("the exchange reduced a position: " + liquidation);
    }

    /**
     * A cancel or change did nothing: its order has ended, is being cancelled, or is unknown (null). The only call that
     * comes from the request itself, not from a poll. By default it is logged, which allocates.
     */
    default void onIgnored(long dialogId, Dialog order) {
        Callbacks.warn("ignored a cancel or change of "
                + (order == null
                        ? "the unknown order (dialog) " + dialogId
                                + ": it is forgotten, or not an id that send() returned"
                        : order));
    }
}
