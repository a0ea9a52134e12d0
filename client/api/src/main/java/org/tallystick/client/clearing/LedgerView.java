package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.List;
import org.tallystick.codecs.types.LedgerAccount;

/**
 * Assets, cleared instruments, balances and positions. A {@link LedgerReplica} has them from the events, and a {@link
 * ListedLedger} from the exchange's lists. Records never change, and lists leave out rows of zeros.
 */
public interface LedgerView {
    /** {@return all assets, by symbol} */
    List<Asset> assets();

    /**
     * {@return the asset with this id, or null}
     *
     * @param assetId number of the asset
     */
    Asset asset(int assetId);

    /**
     * {@return the asset with this symbol, or null}
     *
     * @param symbol as it was defined
     */
    default Asset asset(String symbol) {
        return assets().stream()
                .filter(each -> each.symbol().equals(symbol))
                .findFirst()
                .orElse(null);
    }

    /** {@return all cleared instruments, by symbol} */
    List<ClearedInstrument> instruments();

    /**
     * {@return the cleared instrument with this id, or null}
     *
     * @param instrumentId number of the instrument
     */
    ClearedInstrument instrument(int instrumentId);

    /**
     * {@return the cleared instrument with this symbol, or null}
     *
     * @param symbol as it was defined
     */
    default ClearedInstrument instrument(String symbol) {
        return instruments().stream()
                .filter(each -> each.symbol().equals(symbol))
                .findFirst()
                .orElse(null);
    }

    /**
     * {@return a cleared instrument with the fee rates of an account, as far as they are known; or null}
     *
     * @param accountId    number of the account
     * @param instrumentId number of the instrument
     */
    default ClearedInstrument instrumentFor(int accountId, int instrumentId) {
        return instrument(instrumentId);
    }

    /** {@return the balances of all accounts by id, and then those of the exchange} */
    List<Balance> balances();

    /**
     * {@return the balances of an account, by the asset's symbol}
     *
     * @param accountId number of the account
     */
    List<Balance> balances(int accountId);

    /**
     * {@return one balance, which has zeros where the account has nothing; null where there is no such asset}
     *
     * @param accountId number of the account
     * @param assetId   number of the asset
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

    /** {@return all positions by account id and symbol, so those of the house first} */
    List<Position> positions();

    /**
     * {@return the positions of an account, or of the house, by symbol}
     *
     * @param accountId number of the account
     */
    List<Position> positions(int accountId);

    /**
     * {@return one position, or null}
     *
     * @param accountId    number of the account
     * @param instrumentId number of the instrument
     */
    default Position position(int accountId, int instrumentId) {
        return positions(accountId).stream()
                .filter(each -> each.instrumentId() == instrumentId)
                .findFirst()
                .orElse(null);
    }

    /**
     * {@return whether a position in a stale derivative locks any of an account's money} {@link #staleLock} has the amount. The
     * ledgers of this package return false before version 5 of the rules.
     *
     * @param accountId number of the account
     * @param assetId   number of the asset
     */
    default boolean isLocked(int accountId, int assetId) {
        return positions(accountId).stream()
                .anyMatch(each -> each.asset().id() == assetId
                        && each.quantity().signum() != 0
                        && instrument(each.instrumentId()).safeguards().isStale());
    }

    /**
     * {@return whether a lock is as large as the risk, as from version 6 of the rules on} Under version 5, a locked account can
     * only reduce positions.
     */
    default boolean measuresLocks() {
        return false;
    }

    /**
     * {@return how much of an account's available balance its stale positions lock; null if there is no such asset} Payments
     * and orders that do not reduce a position must leave this amount available. It is 0 without a lock. Where the ledger
     * {@linkplain #measuresLocks measures locks}, it may exceed the available balance; otherwise it is all that is available.
     *
     * <p>The exchange also locks the loss of a future at quotes beyond its band. That depends on the order book, which a ledger
     * does not have, so it is not included.
     *
     * @param accountId number of the account
     * @param assetId   number of the asset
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
                .filter(each -> measuresLocks() && each.asset().id() == assetId)
                .map(each -> MoneyCheck.staleRisk(each, instrument(each.instrumentId())))
                .reduce(asset.amount(0), BigDecimal::add);
    }
}
