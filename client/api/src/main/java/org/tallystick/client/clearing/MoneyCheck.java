package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.RejectReason;

/** The check of one new order, as section 5 of {@code docs/reference/clearing.md} has it, on the figures that a trader sees. */
final class MoneyCheck {
    private final LedgerView ledger;
    private final ClearedInstrument instrument;
    private final Contract contract;
    private final boolean isBuy;
    private final long limitTicks;
    private final Asset asset;
    private final Balance balance;

    /** Whether the account may only reduce positions, as under version 5 of the rules. */
    private final boolean isWhollyLocked;

    private final BigDecimal locked;
    private final List<Position> positions;

    /** Null where the account has none in the instrument. */
    private final Position own;

    MoneyCheck(LedgerView ledger, int accountId, ClearedInstrument instrument, boolean isBuy, long limitTicks) {
        this.ledger = ledger;
        this.instrument = instrument;
        this.contract = instrument.contract();
        this.isBuy = isBuy;
        this.limitTicks = limitTicks;
        asset = isBuy || instrument.isDerivative() ? instrument.quote() : instrument.base();
        balance = ledger.balance(accountId, asset.id());
        isWhollyLocked = !ledger.measuresLocks() && ledger.isLocked(accountId, asset.id());
        locked = ledger.staleLock(accountId, asset.id());
        positions = ledger.positions(accountId);
        own = positions.stream()
                .filter(each -> each.instrumentId() == instrument.id())
                .findFirst()
                .orElse(null);
    }

    /** Whether stale prices lock money for a position, which may consist of orders alone. */
    static boolean canLock(LedgerView ledger, Position position) {
        return position.quantity().signum() != 0
                || ledger.follows(Rules.Feature.RISK_LOCKS)
                        && position.openBuys().add(position.openSells()).signum() > 0;
    }

    /** What a position locks from version 6 of the rules on; 0 unless its prices are stale. */
    static BigDecimal staleRisk(Position position, ClearedInstrument derivative) {
        Safeguards safeguards = derivative.safeguards();
        if (!safeguards.isStale()) {
            return position.asset().amount(0);
        }
        Contract contract = derivative.contract();
        long markTicks = derivative.ticks(derivative.mark());
        long rise = safeguards.heldPrice() == null ? 0 : derivative.ticks(safeguards.heldPrice()) - markTicks;
        BigDecimal mostShort = position.openSells().subtract(position.quantity());
        BigDecimal most = position.quantity().add(position.openBuys()).max(mostShort);
        return position.asset()
                .amount(contract.value(lots(contract, most), markTicks)
                        .atLeast(contract.value(lots(contract, mostShort), Math.max(0, rise))));
    }

    OrderCost of(long lots, boolean isReduceOnly) {
        if (!instrument.isDerivative()) {
            return isReduceOnly
                    ? refused(lots, RejectReason.UNSUPPORTED)
                    : judged(lots, asset.amount(hold(lots)), false, () -> false);
        }
        if (instrument.isExpired() || instrument.mark() == null) {
            return refused(lots, instrument.isExpired() ? RejectReason.EXPIRED : RejectReason.NO_REFERENCE_PRICE);
        }
        ExactNumber opposite = lotsOf(Position::quantity).multiply(isBuy ? -1 : 1);
        if (isReduceOnly && opposite.signum() <= 0) {
            return refused(lots, RejectReason.NOT_REDUCING);
        }
        return derivative(isReduceOnly ? Math.min(lots, opposite.saturated()) : lots, opposite, isReduceOnly);
    }

    private ExactNumber hold(long lots) {
        return ledger.follows(Rules.Feature.ORDER_FEES)
                ? contract.orderHold(number(lots), isBuy, limitTicks, 0)
                : contract.hold(number(lots), isBuy, limitTicks);
    }

    private OrderCost derivative(long lots, ExactNumber opposite, boolean isReduceOnly) {
        long markTicks = instrument.ticks(instrument.mark());
        ExactNumber buys = lotsOf(Position::openBuys).add(isBuy ? lots : 0);
        ExactNumber sells = lotsOf(Position::openSells).add(isBuy ? 0 : lots);
        ExactNumber loss = contract.orderLoss(number(lots), isBuy, limitTicks, markTicks);
        BigDecimal margin =
                asset.amount(ReplicaPosition.initial(contract, markTicks, lotsOf(Position::quantity), buys, sells)
                        .add(loss));
        boolean hasSafeguards = instrument.safeguards().isInForce();
        boolean fits = !opposite.isBelow(isBuy ? buys : sells) || hasSafeguards && isReduceOnly && hasOnlyReduceOnly();
        if (!fits && (isWhollyLocked || instrument.safeguards().isStale())) {
            return refused(lots, RejectReason.STALE_PRICE);
        }
        boolean reduces = fits
                && (loss.signum() == 0 || bearsClosing(opposite, markTicks))
                && (!hasSafeguards || staysCovered(lots));
        return judged(
                lots,
                own == null ? margin : margin.subtract(own.initial()),
                reduces,
                () -> fits && !exceedsShareOfCash(opposite, markTicks));
    }

    /** Whether closing the whole position at the limit would lose more than its share, by maintenance margin. */
    private boolean exceedsShareOfCash(ExactNumber whole, long markTicks) {
        BigDecimal cash = balance.cash();
        BigDecimal maintenance = BigDecimal.ZERO;
        for (Position each : positions) {
            if (each.asset().equals(asset)) {
                cash = cash.add(each.unsettled().min(BigDecimal.ZERO));
                maintenance = maintenance.add(each.maintenance());
            }
        }
        BigDecimal loss = asset.amount(contract.orderLoss(new ExactNumber().set(whole), isBuy, limitTicks, markTicks));
        return loss.multiply(maintenance).compareTo(cash.max(BigDecimal.ZERO).multiply(own.maintenance())) > 0;
    }

    /** Null where the figures come from the lists, which have only the sums of the orders. */
    private ReplicaPosition withOrders(Position position) {
        return ledger instanceof LedgerReplica replica
                ? replica.state.accounts.get(position.accountId()).positions.get(position.instrumentId())
                : null;
    }

    private boolean hasOnlyReduceOnly() {
        ReplicaPosition known = withOrders(own);
        return known == null || known.hasOnlyReduceOnly(isBuy);
    }

    private boolean staysCovered(long lots) {
        ExactNumber sum = stress(own).withOrder(lots, isBuy, limitTicks).amount();
        for (Position each : positions) {
            if (each.asset().equals(asset) && !each.equals(own)) {
                sum.add(stress(each).amount());
            }
        }
        return asset.amount(sum).compareTo(balance.cash()) <= 0;
    }

    private Stress stress(Position position) {
        ReplicaPosition known = withOrders(position);
        if (known != null) {
            return known.stress();
        }
        ClearedInstrument derivative = ledger.instrument(position.instrumentId());
        Contract.Units units = derivative.contract().units();
        return new Stress(
                derivative.contract(),
                derivative.ticks(position.mark()),
                Steps.wide(position.quantity(), units.qtyDecimals(), units.lotSize()),
                Steps.wide(position.unsettled(), asset.decimals(), 1));
    }

    private boolean bearsClosing(ExactNumber whole, long markTicks) {
        ExactNumber cost = Contract.fee(
                        contract.value(new ExactNumber().set(whole), limitTicks),
                        contract.terms().takerFeePpm())
                .add(contract.orderLoss(new ExactNumber().set(whole), isBuy, limitTicks, markTicks));
        BigDecimal left = balance.cash().add(own.maintenance());
        for (Position each : positions) {
            if (each.asset().equals(asset)) {
                left = left.add(each.unsettled().min(BigDecimal.ZERO))
                        .subtract(each.maintenance())
                        .subtract(each.orderLoss());
            }
        }
        return asset.amount(cost).compareTo(left) <= 0;
    }

    private OrderCost judged(long lots, BigDecimal needed, boolean reduces, BooleanSupplier maySpendLocked) {
        if (!reduces && balance.available().compareTo(needed) < 0) {
            return cost(lots, needed, RejectReason.INSUFFICIENT_FUNDS);
        }
        boolean spendsLocked = isWhollyLocked
                || locked.signum() > 0 && balance.available().subtract(needed).compareTo(locked) < 0;
        boolean breaksLock = spendsLocked && !maySpendLocked.getAsBoolean();
        return cost(lots, needed, breaksLock ? RejectReason.STALE_PRICE : RejectReason.NONE);
    }

    private OrderCost refused(long lots, RejectReason reason) {
        return cost(lots, asset.amount(0), reason);
    }

    private OrderCost cost(long lots, BigDecimal needed, RejectReason reason) {
        Asset quote = instrument.quote();
        return new OrderCost(
                instrument.quantity(number(lots).multiply(contract.units().lotSize())),
                quote,
                quote.amount(contract.value(number(lots), limitTicks)),
                quote.amount(fee(lots, instrument.takerFeePpm())),
                quote.amount(fee(lots, instrument.makerFeePpm())),
                asset,
                needed,
                balance.available().subtract(needed),
                reason);
    }

    private ExactNumber fee(long lots, int ratePpm) {
        return rounded(contract.value(number(lots), limitTicks).multiply(ratePpm));
    }

    /** Turns millionths of a unit into a fee, which is rounded up, or into a negative rebate, which is rounded toward 0. */
    static ExactNumber rounded(ExactNumber millionths) {
        return millionths.signum() < 0 ? millionths.divide(Contract.MILLION) : millionths.divideUp(Contract.MILLION);
    }

    private ExactNumber lotsOf(Function<Position, BigDecimal> figure) {
        return own == null ? new ExactNumber() : lots(contract, figure.apply(own));
    }

    private static ExactNumber lots(Contract contract, BigDecimal quantity) {
        return Steps.wide(
                quantity, contract.units().qtyDecimals(), contract.units().lotSize());
    }

    private static ExactNumber number(long value) {
        return new ExactNumber().set(value);
    }
}
