package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.types.ClearingKind;

/** What doubtful prices lock of an account's available balance from version 6 on: "Locks" in section 7 of {@code docs/reference/clearing.md}. */
record ReferenceLocks(ReferenceMargins margins) {
    private static final int MOST_LEVELS = 256;

    BigInteger all() {
        return margins.overDerivatives(each -> isStale(each) ? atRisk(each) : lossAtQuotes(each));
    }

    BigInteger ofStalePrices() {
        return margins.overDerivatives(each -> isStale(each) ? atRisk(each) : ZERO);
    }

    private boolean isStale(ReferenceInstrument derivative) {
        return derivative.contract.safeguards.isStale(margins.market().nowNs);
    }

    private BigInteger atRisk(ReferenceInstrument derivative) {
        ReferenceContract contract = derivative.contract;
        if (margins.quantity(derivative).signum() == 0) {
            return ZERO;
        }
        BigInteger value = contract.value(margins.exposure(derivative), contract.mark);
        Long held = contract.safeguards.heldPrice;
        if (held == null || held - contract.mark <= contract.mark) {
            return value;
        }
        BigInteger shortest = margins.open(derivative, false).subtract(margins.quantity(derivative));
        BigInteger loss = contract.value(shortest, held - contract.mark);
        margins.market().noteIf(loss.compareTo(value) > 0, RareCase.LOCK_AT_HELD_PRICE);
        return value.max(loss);
    }

    private BigInteger lossAtQuotes(ReferenceInstrument derivative) {
        ReferenceContract contract = derivative.contract;
        if (contract.kind == ClearingKind.PERPETUAL || derivative.isCall()) {
            return ZERO;
        }
        boolean isShort = margins.quantity(derivative).signum() < 0;
        BigInteger left = margins.quantity(derivative).abs();
        long most = contract.safeguards.inWholeTicks(contract.mark, 1, 10);
        BigInteger loss = ZERO;
        int levels = 0;
        for (Map.Entry<Long, List<ReferenceOrder>> level : (isShort ? derivative.buys : derivative.sells).entrySet()) {
            long price = level.getKey();
            long edge = contract.safeguards.limitedToBand(price);
            if (left.signum() == 0 || (isShort ? price <= edge : price >= edge)) {
                break;
            }
            levels++;
            BigInteger quantity = levels > MOST_LEVELS
                    ? left
                    : ReferenceInstrument.sum(level.getValue()).min(left);
            long distance = isShort ? price - contract.mark : contract.mark - price;
            loss = loss.add(contract.value(quantity, Math.max(0, Math.min(most, distance))));
            left = left.subtract(quantity);
        }
        margins.market().noteIf(levels > 1, RareCase.LOCK_OVER_SEVERAL_LEVELS);
        margins.market().noteIf(levels > 0 && left.signum() > 0, RareCase.LOCK_LIMITED_BY_QUOTED_SIZE);
        return levels > MOST_LEVELS ? loss.min(orderLosses(derivative, isShort)) : loss;
    }

    private BigInteger orderLosses(ReferenceInstrument derivative, boolean ofBuys) {
        List<ReferenceOrder> side = margins.market().live.values().stream()
                .map(order -> order.request.accountId())
                .distinct()
                .flatMap(account -> margins.market().funds.countedOrders(account).stream())
                .filter(order -> order.isBuy() == ofBuys)
                .toList();
        return new ReferenceMargins(margins.market(), margins.accountId(), margins.assetId(), side)
                .orderLoss(derivative);
    }
}
