package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.List;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.LedgerAccount;

/**
 * Read access to assets, cleared instruments, balances and positions. A {@link LedgerReplica} follows the event stream,
 * and a {@link ListedLedger} is read once from the exchange's lists. No method asks the exchange. The returned records
 * never change, and lists omit balances and positions that are all zero.
 */
public interface LedgerView {
    /** {@return all assets, sorted by symbol} */
    List<Asset> assets();

    /**
     * {@return the asset with this id, or null if there is none}
     *
     * @param assetId the asset's id
     */
    Asset asset(int assetId);

    /**
     * {@return the asset with this symbol, or null if there is none}
     *
     * @param symbol case-sensitive
     */
    default Asset asset(String symbol) {
        return assets().stream()
                .filter(each -> each.symbol().equals(symbol))
                .findFirst()
                .orElse(null);
    }

    /** {@return all cleared instruments (those whose trades move money), sorted by symbol} */
    List<ClearedInstrument> instruments();

    /**
     * {@return the cleared instrument with this id; null if the instrument is unknown or not cleared}
     *
     * @param instrumentId the instrument's id
     */
    ClearedInstrument instrument(int instrumentId);

    /**
     * {@return the cleared instrument with this symbol; null if the instrument is unknown or not cleared}
     *
     * @param symbol case-sensitive
     */
    default ClearedInstrument instrument(String symbol) {
        return instruments().stream()
                .filter(each -> each.symbol().equals(symbol))
                .findFirst()
                .orElse(null);
    }

    /**
     * {@return a cleared instrument with the fee rates that an account pays; null if the instrument is unknown or not
     * cleared} A {@link ListedLedger} knows only the rates of the participant that read the lists, and returns those.
     *
     * @param accountId    the account's id
     * @param instrumentId the instrument's id
     */
    default ClearedInstrument instrumentFor(int accountId, int instrumentId) {
        return instrument(instrumentId);
    }

    /** {@return the balances of all accounts, sorted by account id, then the exchange's fees and insurance funds} */
    List<Balance> balances();

    /**
     * {@return the balances of an account, sorted by asset symbol; empty for an unknown account}
     *
     * @param accountId the account's id
     */
    List<Balance> balances(int accountId);

    /**
     * {@return an account's balance in one asset, all zero if the account has none; null if the asset is unknown}
     *
     * @param accountId the account's id
     * @param assetId   the asset's id
     */
    default Balance balance(int accountId, int assetId) {
        Asset asset = asset(assetId);
        return asset == null
                ? null
                : balances(accountId).stream()
                        .filter(each -> each.asset().id() == assetId)
                        .findFirst()
                        .orElseGet(() -> Balance.unheld(LedgerAccount.CASH, accountId, 0, asset, 0));
    }

    /** {@return all positions, sorted by account id and symbol} The liquidation account (id 0) comes first. */
    List<Position> positions();

    /**
     * {@return the positions of an account, sorted by symbol; empty for an unknown account}
     *
     * @param accountId the account's id, or 0 for the liquidation account
     */
    List<Position> positions(int accountId);

    /**
     * {@return an account's position in one derivative, or null if there is none}
     *
     * @param accountId    the account's id
     * @param instrumentId the derivative's id
     */
    default Position position(int accountId, int instrumentId) {
        return positions(accountId).stream()
                .filter(each -> each.instrumentId() == instrumentId)
                .findFirst()
                .orElse(null);
    }

    /**
     * {@return whether a position or an order in a derivative with {@linkplain Safeguards#isStale stale prices} locks
     * any of an account's money in an asset} {@link #staleLock} returns the amount. The ledgers of this package return
     * false before version 5 of the rules, and count orders without a position from version 7 on.
     *
     * @param accountId the account's id
     * @param assetId   the asset's id
     */
    default boolean isLocked(int accountId, int assetId) {
        return positions(accountId).stream()
                .anyMatch(each -> each.asset().id() == assetId
                        && MoneyCheck.canLock(this, each)
                        && instrument(each.instrumentId()).safeguards().isStale());
    }

    /**
     * {@return whether the exchange's rules have a feature of version 6 or later} The result for an older feature is
     * unspecified.
     *
     * @param feature such as {@link Rules.Feature#ORDER_FEES}
     */
    default boolean follows(Rules.Feature feature) {
        return false;
    }

    /**
     * {@return whether stale prices lock only the amount at risk, as from version 6 of the rules on} Under version 5
     * the whole available balance is locked, so the account can only reduce positions.
     */
    default boolean measuresLocks() {
        return follows(Rules.Feature.MEASURED_GUARDS);
    }

    /**
     * {@return how much of an account's available balance is locked by positions and orders with stale prices; 0
     * without a lock, and null if the asset is unknown} Payments, and orders that do not reduce a position, must leave this amount
     * available. If {@link #measuresLocks} is true, the amount may exceed the available balance; otherwise a lock takes
     * all that is available.
     *
     * <p>The exchange also locks the loss of a future at quotes beyond the band of the mark price. A ledger has no
     * order book, so the result leaves out that lock.
     *
     * @param accountId the account's id
     * @param assetId   the asset's id
     */
    default BigDecimal staleLock(int accountId, int assetId) {
        Asset asset = asset(assetId);
        if (asset == null) {
            return null;
        }
        if (!measuresLocks() && isLocked(accountId, assetId)) {
            return balance(accountId, assetId).available().max(asset.amount(0));
        }
        return positions(accountId).stream()
                .filter(each -> measuresLocks() && each.asset().id() == assetId && MoneyCheck.canLock(this, each))
                .map(each -> MoneyCheck.staleRisk(each, instrument(each.instrumentId())))
                .reduce(asset.amount(0), BigDecimal::add);
    }
}
