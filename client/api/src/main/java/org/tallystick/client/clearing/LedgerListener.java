package org.tallystick.client.clearing;

/**
 * Receives what a transaction has changed in a {@link LedgerReplica}. The calls come after the transaction has ended,
 * on the thread that applies the events, so the ledger already has the new figures. Each changed account, instrument
 * and asset is reported once per transaction.
 */
@FunctionalInterface
public interface LedgerListener {
    /**
     * Reports that a balance, debt or position of an account may have changed. A mark price changes every account that
     * has a position in the derivative.
     *
     * @param accountId the account, or 0 for the liquidation account
     */
    void onAccount(int accountId);

    /**
     * Reports that a cleared instrument is new, or has a new mark price, index price, insurance fund balance,
     * parameters, safeguards, settlement terms or next funding. Not called when prices become stale merely by age.
     *
     * @param instrumentId the id to pass to {@link LedgerView#instrument(int)}
     */
    default void onInstrument(int instrumentId) {}

    /**
     * Reports that an asset is new, or that the exchange's fee balance or common insurance fund in the asset changed.
     *
     * @param assetId the id to pass to {@link LedgerView#asset(int)}
     */
    default void onAsset(int assetId) {}

    /**
     * Reports that a position was liquidated or deleveraged, in whole or in part, or has expired. These calls precede
     * the transaction's other callbacks, and come in the order of the events.
     *
     * @param liquidation the account, the quantity closed and the position left
     */
    default void onLiquidation(Liquidation liquidation) {}

    /**
     * Reports that a liquidated account got back part of its {@linkplain Liquidation#charge charge}, in the transaction
     * of the liquidation.
     *
     * @param accountId    the liquidated account
     * @param instrumentId the derivative
     * @param amount       the refund, in the smallest unit of the derivative's quote asset
     */
    default void onRefund(int accountId, int instrumentId, long amount) {}

    /**
     * Reports that a cleared instrument was delisted and removed from the ledger.
     *
     * @param instrumentId the instrument's id, which is never reused
     */
    default void onDelisted(int instrumentId) {}

    /**
     * Reports that an account was closed and removed from the ledger.
     *
     * @param accountId the account's id, which is never reused
     */
    default void onAccountClosed(int accountId) {}

    /**
     * Reports that the money of an account or a participant was frozen or unfrozen. {@link LedgerReplica#isFrozen}
     * combines both kinds of freeze.
     *
     * @param participantId the owner of the money
     * @param accountId     the account, or 0 for the whole participant
     * @param isFrozen      true if the freeze began, false if it ended
     */
    default void onFreeze(int participantId, int accountId, boolean isFrozen) {}
}
