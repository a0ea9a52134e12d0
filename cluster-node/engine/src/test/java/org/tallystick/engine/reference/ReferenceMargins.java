package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigInteger;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.engine.reference.ReferenceLedger.Place;

/**
 * What one account needs in one asset, recomputed for each query: sections 4 and 9 of {@code docs/reference/clearing.md}.
 *
 * @param orders its orders that count, as they are or as they would be
 */
record ReferenceMargins(ReferenceMarket market, int accountId, int assetId, List<ReferenceOrder> orders) {
    /** With the orders that are live. */
    static ReferenceMargins of(ReferenceMarket market, int accountId, int assetId) {
        return new ReferenceMargins(market, accountId, assetId, market.funds.countedOrders(accountId));
    }

    private Stream<ReferenceInstrument> derivatives() {
        return market.instruments.values().stream()
                .filter(each ->
                        each.isDerivative() && each.contract.quoteAssetId == assetId && each.contract.mark != null);
    }

    BigInteger overDerivatives(Function<ReferenceInstrument, BigInteger> figure) {
        return derivatives().map(figure).reduce(ZERO, BigInteger::add);
    }

    private static BigInteger overOrders(List<ReferenceOrder> some, Function<ReferenceOrder, BigInteger> figure) {
        return some.stream().map(figure).reduce(ZERO, BigInteger::add);
    }

    List<ReferenceOrder> ordersIn(ReferenceInstrument instrument) {
        return those(orders, order -> order.request.instrumentId() == instrument.id);
    }

    BigInteger quantity(ReferenceInstrument derivative) {
        return derivative.contract.position(accountId).quantity();
    }

    BigInteger open(ReferenceInstrument derivative, boolean buys) {
        return ReferenceInstrument.sum(those(ordersIn(derivative), order -> order.isBuy() == buys));
    }

    BigInteger hold() {
        return overOrders(
                those(
                        orders,
                        order -> !market.instrumentOf(order).isDerivative() && market.funds.assetOf(order) == assetId),
                market.funds::holdOf);
    }

    /** Cash and hold together. */
    BigInteger balance() {
        return market.ledger
                .balance(Place.cash(assetId, accountId))
                .add(market.ledger.balance(Place.hold(assetId, accountId)));
    }

    BigInteger cash() {
        return balance().subtract(hold());
    }

    BigInteger maintenance(ReferenceInstrument derivative) {
        ReferenceContract contract = derivative.contract;
        return contract.maintenance(contract.value(quantity(derivative).abs(), contract.mark));
    }

    BigInteger initial(ReferenceInstrument derivative) {
        ReferenceContract contract = derivative.contract;
        return contract.initial(contract.value(exposure(derivative), contract.mark));
    }

    /** The greatest position that the orders can lead to. */
    BigInteger exposure(ReferenceInstrument derivative) {
        BigInteger longest = quantity(derivative).add(open(derivative, true));
        BigInteger shortest = open(derivative, false).subtract(quantity(derivative));
        return longest.max(shortest);
    }

    /** What a quantity would lose against the mark price at the limit of an order. */
    private BigInteger loss(ReferenceOrder order, BigInteger quantity) {
        ReferenceContract contract = market.instrumentOf(order).contract;
        BigInteger dearer = contract.value(quantity, order.limit()).subtract(contract.value(quantity, contract.mark));
        return (order.isBuy() ? dearer : dearer.negate()).max(ZERO);
    }

    BigInteger orderLoss(ReferenceInstrument derivative) {
        return overOrders(ordersIn(derivative), order -> loss(order, big(order.open)));
    }

    private BigInteger unsettledLoss(ReferenceInstrument derivative) {
        return derivative
                .contract
                .unsettled(accountId, derivative.contract.mark)
                .negate()
                .max(ZERO);
    }

    BigInteger unsettledLosses() {
        return overDerivatives(this::unsettledLoss);
    }

    BigInteger margin() {
        return overDerivatives(this::initial)
                .add(overDerivatives(this::orderLoss))
                .add(unsettledLosses());
    }

    BigInteger available() {
        return cash().subtract(margin());
    }

    BigInteger backing(ReferenceInstrument derivative) {
        return cash().subtract(unsettledLosses())
                .subtract(overDerivatives(this::maintenance))
                .add(maintenance(derivative));
    }

    private BigInteger lossAt(ReferenceInstrument derivative, BigInteger price) {
        ReferenceContract contract = derivative.contract;
        BigInteger loss = contract.position(accountId)
                .settledValue()
                .subtract(contract.value(quantity(derivative).multiply(price), 1));
        for (ReferenceOrder order : ordersIn(derivative)) {
            BigInteger bought = big(order.isBuy() ? order.open : -order.open);
            loss = loss.add(contract.value(bought.multiply(big(order.limit()).subtract(price)), 1)
                    .max(ZERO));
        }
        return loss;
    }

    private BigInteger stress(ReferenceInstrument derivative) {
        BigInteger mark = big(derivative.contract.mark);
        BigInteger step = big(derivative.contract.safeguards.step());
        return lossAt(derivative, mark.subtract(step))
                .max(lossAt(derivative, mark.add(step)))
                .max(ZERO);
    }

    BigInteger cashLessStresses() {
        return cash().subtract(overDerivatives(this::stress));
    }

    boolean isCovered() {
        return cashLessStresses().signum() >= 0;
    }

    BigInteger spare(ReferenceInstrument derivative) {
        return cash().subtract(overDerivatives(each -> each.id == derivative.id ? ZERO : stress(each)));
    }

    boolean hasNothing() {
        return balance().signum() == 0
                && derivatives().noneMatch(each -> market.funds.accountsIn(each).contains(accountId));
    }

    /** Whether the available balance is less than doubtful prices lock. Version 5 locks all of it or nothing. */
    boolean isLocked() {
        if (market.isFirm()) {
            BigInteger locked = new ReferenceLocks(of(market, accountId, assetId)).all();
            return locked.signum() > 0
                    && !market.noteIf(available().compareTo(locked) >= 0, RareCase.LOCK_LEAVES_ENOUGH);
        }
        return market.isFair()
                && derivatives()
                        .anyMatch(
                                each -> quantity(each).signum() != 0 && each.contract.safeguards.isStale(market.nowNs));
    }

    /** Whether the account is locked, and an order does not fit, or closing the position at its limit would cost more than its share. */
    boolean spendsLockedCash(ReferenceOrder order) {
        ReferenceInstrument instrument = market.instrumentOf(order);
        if (!instrument.isDerivative() || !isLocked()) {
            return false;
        }
        if (market.noteIf(!fits(order), RareCase.LOCKED_ORDER_DOES_NOT_FIT)) {
            return true;
        }
        BigInteger share = cash().subtract(unsettledLosses())
                .max(ZERO)
                .multiply(maintenance(instrument))
                .divide(overDerivatives(this::maintenance));
        return loss(order, quantity(instrument).abs()).compareTo(share) > 0;
    }

    /** The most that doubtful prices let it withdraw or transfer. */
    BigInteger withdrawable() {
        if (market.isFirm()) {
            return available().subtract(new ReferenceLocks(this).all()).max(ZERO);
        }
        return isLocked()
                ? ZERO
                : available().subtract(overDerivatives(this::lossAtQuote)).max(ZERO);
    }

    private BigInteger lossAtQuote(ReferenceInstrument derivative) {
        ReferenceContract contract = derivative.contract;
        BigInteger quantity = quantity(derivative);
        ReferenceOrder quote = derivative.bestAgainst(quantity.signum() > 0);
        if (contract.kind == ClearingKind.PERPETUAL
                || derivative.isCall()
                || quote == null
                || contract.safeguards.limitedToBand(quote.price) == quote.price) {
            return ZERO;
        }
        BigInteger most = contract.value(quantity.abs(), contract.safeguards.inWholeTicks(contract.mark, 1, 10));
        return contract.value(quantity, contract.mark - quote.price).max(ZERO).min(most);
    }

    /** Whether one of the orders fits the position: step 6 of section 5. */
    boolean fits(ReferenceOrder order) {
        List<ReferenceOrder> side =
                those(ordersIn(market.instrumentOf(order)), other -> other.isBuy() == order.isBuy());
        BigInteger opposed = market.reduceOnly.opposed(order);
        return ReferenceInstrument.sum(side).compareTo(opposed) <= 0
                || market.noteIf(
                        market.keepsCover()
                                && opposed.signum() > 0
                                && side.stream().allMatch(ReferenceOrder::isReduceOnly),
                        RareCase.FITS_AS_REDUCE_ONLY);
    }

    /** Whether one of the orders reduces: step 10 of section 5. */
    boolean reduces(ReferenceOrder order) {
        ReferenceInstrument instrument = market.instrumentOf(order);
        if (!instrument.isDerivative() || !fits(order)) {
            return false;
        }
        BigInteger opposed = market.reduceOnly.opposed(order);
        BigInteger ownLoss = loss(order, big(order.open));
        BigInteger closing = loss(order, opposed)
                .add(instrument.contract.takerFee(instrument.contract.value(opposed, order.limit())));
        BigInteger otherLosses = overDerivatives(this::orderLoss).subtract(ownLoss);
        return ownLoss.signum() == 0 || closing.compareTo(backing(instrument).subtract(otherLosses)) <= 0;
    }

    /** Null where there is none. */
    Long liquidationPrice(ReferenceInstrument derivative) {
        BigInteger quantity = quantity(derivative);
        ReferenceContract contract = derivative.contract;
        BigInteger backing = backing(derivative).add(unsettledLoss(derivative));
        BigInteger besides = market.keepsCover() ? backing.min(spare(derivative)) : backing;
        LongPredicate closesOut = mark -> besides.add(contract.unsettled(accountId, mark))
                        .compareTo(contract.maintenance(contract.value(quantity.abs(), mark)))
                < 0;
        return quantity.signum() == 0 ? null : derivative.furthestPrice(quantity.signum() > 0, closesOut);
    }
}
