package org.tallystick.client.clearing;

/** Hears what a transaction has changed in a {@link LedgerReplica}, once for each thing, when the transaction has ended. */
@FunctionalInterface
public interface LedgerListener {
    /**
     * A balance or a position of an account may have changed.
     *
     * @param accountId 0 for the house
     */
    void onAccount(int accountId);

    /**
     * A cleared instrument is new, or has a new mark, index or pool.
     *
     * @param instrumentId of the instrument
     */
    default void onInstrument(int instrumentId) {}

    /**
     * An asset is new, or its fees or its common pool have changed.
     *
     * @param assetId of the asset
     */
    default void onAsset(int assetId) {}
}
