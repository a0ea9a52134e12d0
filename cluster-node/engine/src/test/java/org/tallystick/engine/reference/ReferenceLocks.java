package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;

/** What doubtful prices lock of an account's available balance from version 6 on: "Locks" in section 7 of {@code docs/reference/clearing.md}. */
record ReferenceLocks(ReferenceMargins margins) {
    private static final int MOST_LEVELS = 256;
    private static final int MOST_ORDERS = 1024;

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
        boolean isFlat = margins.quantity(derivative).signum() == 0;
        if (isFlat && !margins.market().isVersion7()
                || margins.exposure(derivative).signum() == 0) {
            return ZERO;
        }
        margins.market().noteIf(isFlat, RareCase.LOCK_WITHOUT_POSITION);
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
        boolean byOrders = margins.market().isVersion7();
        if (contract.kind == ClearingKind.PERPETUAL || derivative.isCall() && !byOrders) {
            return ZERO;
        }
        boolean isShort = margins.quantity(derivative).signum() < 0;
        BigInteger left = margins.quantity(derivative).abs();
        long most = contract.safeguards.inWholeTicks(contract.mark, 1, 10);
        BigInteger loss = ZERO;
        int levels = 0;
        int sized = byOrders ? MOST_ORDERS : MOST_LEVELS;
        TreeMap<Long, List<ReferenceOrder>> side = isShort ? derivative.buys : derivative.sells;
        Map<Integer, BigInteger> reducible = new HashMap<>();
        Collection<List<ReferenceOrder>> quotes = byOrders
                ? withParkedPegs(derivative, side, isShort).stream()
                        .map(List::of)
                        .toList()
                : side.values();
        for (List<ReferenceOrder> quote : quotes) {
            long price = quote.get(0).price;
            long edge = contract.safeguards.limitedToBand(price);
            if (left.signum() == 0 || (isShort ? price <= edge : price >= edge)) {
                break;
            }
            levels++;
            margins.market().noteIf(quote.get(0).standing == Standing.PARKED, RareCase.LOCK_BY_PARKED_PEG);
            BigInteger size = byOrders ? tradable(quote.get(0), reducible) : ReferenceInstrument.sum(quote);
            BigInteger quantity = levels > sized ? left : size.min(left);
            long distance = isShort ? price - contract.mark : contract.mark - price;
            loss = loss.add(contract.value(quantity, Math.max(0, Math.min(most, distance))));
            left = left.subtract(quantity);
        }
        margins.market().noteIf(levels > 1, RareCase.LOCK_OVER_SEVERAL_LEVELS);
        margins.market().noteIf(levels > 0 && left.signum() > 0, RareCase.LOCK_LIMITED_BY_QUOTED_SIZE);
        margins.market().noteIf(levels > 0 && derivative.isCall(), RareCase.LOCK_IN_CALL_PHASE);
        return levels > sized ? loss.min(orderLosses(derivative, isShort)) : loss;
    }

    /** The orders of one side, best first. They include parked pegs at the prices that they would have. */
    private List<ReferenceOrder> withParkedPegs(
            ReferenceInstrument derivative, TreeMap<Long, List<ReferenceOrder>> side, boolean buy) {
        List<ReferenceOrder> quotes = ReferenceInstrument.inOrder(side);
        derivative.ofType(OrdType.PEGGED).stream()
                .limit(MOST_ORDERS)
                .filter(peg -> peg.isBuy() == buy && peg.price == null)
                .forEach(peg -> {
                    ReferenceOrder priced = peg.copy();
                    priced.price = ReferencePegs.inAnyPhase(derivative).priceOf(peg);
                    quotes.add(priced);
                });
        quotes.removeIf(quote -> quote.price == null);
        quotes.sort(Comparator.comparing(quote -> buy ? -quote.price : quote.price));
        return quotes;
    }

    /** {@code reducible} has, by account, the position that its better reduce-only quotes have left. */
    private BigInteger tradable(ReferenceOrder quote, Map<Integer, BigInteger> reducible) {
        BigInteger open = BigInteger.valueOf(quote.open);
        if (!quote.isReduceOnly()) {
            return open;
        }
        BigInteger position = reducible.getOrDefault(
                quote.request.accountId(),
                margins.market().reduceOnly.opposed(quote).max(ZERO));
        margins.market().noteIf(position.compareTo(open) < 0, RareCase.REDUCE_ONLY_QUOTE_BEYOND_POSITION);
        reducible.put(quote.request.accountId(), position.subtract(open).max(ZERO));
        return open.min(position);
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
