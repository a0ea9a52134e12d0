package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;

/** Where all money is: section 3 of {@code docs/reference/clearing.md}. */
final class ReferenceLedger {
    /** One ledger account. Its owner is an account for cash and hold, a derivative for its insurance fund, and otherwise null. */
    record Place(int assetId, LedgerAccount kind, Integer ownerId) {
        static Place of(int assetId, LedgerAccount kind) {
            return new Place(assetId, kind, null);
        }

        static Place cash(int assetId, int accountId) {
            return new Place(assetId, LedgerAccount.CASH, accountId);
        }

        static Place hold(int assetId, int accountId) {
            return new Place(assetId, LedgerAccount.HOLD, accountId);
        }

        static Place pool(ReferenceInstrument derivative) {
            return new Place(derivative.contract.quoteAssetId, LedgerAccount.POOL, derivative.id);
        }

        Integer accountId() {
            return kind == LedgerAccount.POOL ? null : ownerId;
        }
    }

    /** Why money moves; instrument and id may be null. */
    record Cause(TransferKind kind, Integer instrumentId, Long id) {
        Cause as(TransferKind other) {
            return new Cause(other, instrumentId, id);
        }
    }

    final Map<Place, BigInteger> balances = new HashMap<>();
    private final ReferenceMarket market;

    ReferenceLedger(ReferenceMarket market) {
        this.market = market;
    }

    BigInteger balance(Place place) {
        return balances.getOrDefault(place, ZERO);
    }

    void move(BigInteger amount, Place from, Place to, Cause cause) {
        if (amount.signum() == 0 || from.equals(to)) {
            return;
        }
        balances.put(from, balance(from).subtract(amount));
        balances.put(to, balance(to).add(amount));
        market.tell(Fields.of("TransferBooked")
                .with("amount", amount)
                .with("fromBalance", balance(from))
                .with("toBalance", balance(to))
                .with("causeId", cause.id)
                .with("assetId", from.assetId)
                .with("fromAccountId", from.accountId())
                .with("toAccountId", to.accountId())
                .with("instrumentId", cause.instrumentId)
                .with("fromLedger", from.kind)
                .with("toLedger", to.kind)
                .with("transferKind", cause.kind));
    }
}
