package org.tallystick.client.clearing;

/**
 * Is notified of what a transaction has changed in a {@link LedgerReplica}, once for each thing, when the transaction
 * has ended.
 */
@FunctionalInterface
public interface LedgerListener {
    /**
     * A balance, a debt or a position of an account may have changed.
     *
     * @param accountId 0 for the liquidation account
     */
    void onAccount(int accountId);

    /**
     * A cleared instrument is new, or has a new mark price, index price, insurance fund balance, parameters,
     * safeguards, settlement terms or next funding. An anchor that ages is no change.
     *
     * @param instrumentId of the instrument
     */
    default void onInstrument(int instrumentId) {}

    /**
     * An asset is new, or its fees or its common insurance fund have changed.
     *
     * @param assetId of the asset
     */
    default void onAsset(int assetId) {}

    /**
     * A position was liquidated or deleveraged, in whole or in part, or has expired. These calls come first,
     * in the order of their events.
     *
     * @param liquidation whose, how much, and what was left
     */
    default void onLiquidation(Liquidation liquidation) {}

    /**
     * A liquidated account got back part of its {@linkplain Liquidation#charge charge}, in the same transaction.
     *
     * @param accountId    of the account
     * @param instrumentId of the derivative
     * @param amount       in the smallest unit of its quote asset
     */
    default void onRefund(int accountId, int instrumentId, long amount) {}

    /**
     * A cleared instrument was delisted. The ledger no longer has it.
     *
     * @param instrumentId of the instrument, which is never reused
     */
    default void onDelisted(int instrumentId) {}

    /**
     * An account was closed. The ledger no longer has it.
     *
     * @param accountId of the account, which is never reused
     */
    default void onAccountClosed(int accountId) {}

    /**
     * Money was frozen or released. {@link LedgerReplica#isFrozen} combines the freezes of an account and its participant.
     *
     * @param participantId whose it is
     * @param accountId     0 for the whole participant
     * @param isFrozen      false for a release
     */
    default void onFreeze(int participantId, int accountId, boolean isFrozen) {}
}
