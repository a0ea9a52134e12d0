package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.List;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ExactNumber;

/**
 * A what-if calculation: an account's position in a derivative as it would be after further fills and fees. A
 * projection never changes the ledger, and is valid only until the ledger applies the next event. Not thread-safe.
 */
public final class ProjectedPosition {
    private final ClearedInstrument instrument;
    private final boolean hasSafeguards;
    private final ReplicaAccount account;
    private final ReplicaPosition position = new ReplicaPosition();

    /** What the other positions in the asset keep from fees. */
    private final ExactNumber keptByOthers = new ExactNumber();

    private final boolean roundsOnce;

    // The exact sums of the fills so far, in millionths of a unit. Rebates are negative.
    private final ExactNumber fees = new ExactNumber();
    private final ExactNumber rebates = new ExactNumber();

    /**
     * Creates a projection that starts from the account's current cash, positions and orders.
     *
     * @param ledger       the ledger that has the account
     * @param accountId    the account's id
     * @param instrumentId the derivative's id
     * @param mark         the mark price to assume at the time of the fills
     * @throws IllegalArgumentException if the instrument is not a derivative, or the price is off the tick
     */
    public ProjectedPosition(LedgerReplica ledger, int accountId, int instrumentId, BigDecimal mark) {
        instrument = ledger.instrumentFor(accountId, instrumentId);
        if (instrument == null || !instrument.isDerivative()) {
            throw new IllegalArgumentException("instrument " + instrumentId + " is not a derivative");
        }
        hasSafeguards = ledger.hasSafeguards();
        roundsOnce = ledger.follows(Rules.Feature.ORDER_FEES);
        account = new ReplicaAccount(accountId);
        position.account = account;
        position.instrument = new ReplicaInstrument(
                instrumentId, instrument.symbol(), instrument.contract(), instrument.quote(), null);
        position.instrument.mark = instrument.ticks(mark) * position.instrument.tickSize();
        account.positions.put(instrumentId, position);
        ReplicaAccount present = ledger.state.accounts.get(accountId);
        if (present != null) {
            copy(present);
        }
    }

    private void copy(ReplicaAccount present) {
        account.amounts.putAll(present.amounts);
        for (ReplicaPosition each : present.positions.values()) {
            if (each.instrument.id == instrument.id()) {
                position.lots.set(each.lots);
                position.settledValue.set(each.settledValue);
                position.firstOrder = each.firstOrder;
            } else if (each.instrument.quote.equals(instrument.quote())) {
                account.positions.put(each.instrument.id, each);
                keptByOthers.add(keptFromFees(each));
            }
        }
    }

    private ExactNumber keptFromFees(ReplicaPosition each) {
        return hasSafeguards ? each.stress().amount() : each.unsettledLoss();
    }

    /**
     * Adds a hypothetical fill, and books the fee. The fee is capped at what the account can pay. All fills count as
     * those of one order, whose fees are rounded once from version 7 of the rules on.
     *
     * @param lots   the quantity in {@linkplain ClearedInstrument#lots lots}, negative for a sale
     * @param ticks  the price in {@linkplain ClearedInstrument#ticks ticks}
     * @param feePpm the account's fee rate in parts per million; negative for a rebate
     */
    public void fill(long lots, long ticks, int feePpm) {
        ExactNumber value = instrument.contract().value(new ExactNumber().set(lots), ticks);
        position.lots.add(lots);
        position.settledValue.add(value);
        int assetId = instrument.quote().id();
        ExactNumber cash = new ExactNumber().set(account.amounts.get(assetId));
        ExactNumber payable = new ExactNumber()
                .set(cash)
                .subtract(keptByOthers)
                .subtract(keptFromFees(position))
                .atLeastZero();
        cash.subtract(feeOn(value.abs(), feePpm).atMost(payable));
        ReplicaAccount.put(account.amounts, assetId, cash.saturated());
    }

    private ExactNumber feeOn(ExactNumber value, int feePpm) {
        ExactNumber sum = feePpm < 0 ? rebates : fees;
        if (!roundsOnce) {
            sum.set(0);
        }
        ExactNumber paid = MoneyCheck.rounded(new ExactNumber().set(sum));
        return MoneyCheck.rounded(value.set(sum.add(value.multiply(feePpm)))).subtract(paid);
    }

    /** {@return the projected position as a decimal quantity, negative for a short} */
    public BigDecimal quantity() {
        return position.instrument.quantity(position.lots);
    }

    /**
     * {@return the highest mark price that would liquidate a projected long, or the lowest for a short; null if none}
     */
    public BigDecimal liquidationPrice() {
        List<Position> found = account.positions(position::equals, hasSafeguards);
        return found.isEmpty() ? null : found.get(0).liquidationPrice();
    }

    /**
     * {@return the projected equity, leverage and margin ratio of the whole account in the derivative's quote asset}
     */
    public AccountRisk risk() {
        return account.risk(instrument.quote());
    }
}
