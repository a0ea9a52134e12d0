package org.tallystick.archive.verify;

import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.Standing;

/** The position and the live orders of one account in one derivative, and what they lose if the mark moves by a step. */
final class Exposure {
    final int accountId;
    final Valuation valuation;
    final Map<Long, LiveOrder> orders = new HashMap<>();

    /** The reduce-only orders that must follow the position, by order id. */
    final Map<Long, LiveOrder> following = new TreeMap<>();

    BigInteger lots = ZERO;
    BigInteger settledValue = ZERO;

    /** A step below and a step above the mark; null until they are needed at this mark. */
    private List<Shock> shocks;

    /** Its lots are negative for a sell, and its limit may be {@link Valuation#NONE}. */
    record LiveOrder(BigInteger lots, long limit, Standing standing, boolean isReduceOnly) {
        boolean isCounted() {
            return counts(standing) && limit != Valuation.NONE;
        }

        /** Whether it is a reduce-only order against a position. */
        boolean protects(BigInteger position) {
            return isReduceOnly && lots.signum() == -position.signum();
        }
    }

    /** What the counted orders lose against one price. It is kept as a sum, since an account may have very many. */
    private final class Shock {
        private final BigInteger price;
        private BigInteger orderLoss = ZERO;

        Shock(BigInteger move) {
            price = valueOf(valuation.mark).add(move);
            orders.values().forEach(order -> replace(null, order));
        }

        void replace(LiveOrder before, LiveOrder now) {
            orderLoss = orderLoss.subtract(lossOf(before)).add(lossOf(now));
        }

        private BigInteger lossOf(LiveOrder order) {
            return order == null || !order.isCounted()
                    ? ZERO
                    : valuation
                            .value(order.lots, valueOf(order.limit).subtract(price))
                            .max(ZERO);
        }

        BigInteger loss() {
            return settledValue.subtract(valuation.value(lots, price)).add(orderLoss);
        }
    }

    Exposure(int accountId, Valuation valuation) {
        this.accountId = accountId;
        this.valuation = valuation;
    }

    /** Whether an order in this working state needs funds. */
    static boolean counts(Standing standing) {
        return standing != Standing.SLEEPING
                && standing != Standing.ELECTED
                && standing != Standing.HELD
                && standing != Standing.AT_BAND;
    }

    /** Records an order's working state. One without lots has ended. */
    void put(long orderId, LiveOrder order) {
        boolean isLive = order.lots.signum() != 0;
        LiveOrder before = isLive ? orders.put(orderId, order) : orders.remove(orderId);
        if (isLive && order.isReduceOnly && order.standing != Standing.HELD) {
            following.put(orderId, order);
        } else {
            following.remove(orderId);
        }
        if (shocks != null) {
            shocks.forEach(shock -> shock.replace(before, order));
        }
    }

    /** Converts its ticks and lots to those that the valuation now has. */
    void convert(Contract.Units old, TicksAndLots sizes) {
        BigInteger position = lots.multiply(valueOf(old.lotSize()));
        lots = valuation.lots(position);
        if (position.mod(valueOf(valuation.units.lotSize())).signum() != 0) {
            throw Imbalance.ofTerms(
                    "the position of account " + accountId + " is off the new lot of " + valuation.symbol,
                    "a rejection");
        }
        shocks = null;
        new TreeMap<>(orders).forEach((orderId, order) -> {
            long price = order.limit * old.tickSize();
            long quantity = order.lots.longValueExact() * old.lotSize();
            sizes.checkKept(orderId, valuation.instrumentId, price, Math.abs(quantity));
            put(
                    orderId,
                    new LiveOrder(
                            valuation.lots(valueOf(quantity)),
                            valuation.ticks(price),
                            order.standing,
                            order.isReduceOnly));
        });
    }

    /** The mark price or the margin parameters have changed, and a settlement cycle has settled the position. */
    void settle() {
        settledValue = valuation.valueAtMark(lots);
        shocks = null;
    }

    /** Negative for a gain. */
    BigInteger unsettledLoss() {
        return settledValue.subtract(valuation.valueAtMark(lots));
    }

    BigInteger stress() {
        if (shocks == null) {
            BigInteger step = valuation.step();
            shocks = List.of(new Shock(step.negate()), new Shock(step));
        }
        return shocks.get(0).loss().max(shocks.get(1).loss()).max(ZERO);
    }

    /** The position if all counted buys (1) or sells (-1) filled. */
    BigInteger withOrders(int direction) {
        return orders.values().stream()
                .filter(order -> order.isCounted() && order.lots.signum() == direction)
                .map(LiveOrder::lots)
                .reduce(lots, BigInteger::add);
    }

    private BigInteger mostLots() {
        return withOrders(1).max(withOrders(-1).negate());
    }

    /** What the position locks while its prices are stale. The held price may be {@link Valuation#NONE}. */
    BigInteger staleRisk(long held) {
        BigInteger rise = valueOf(Math.max(0, held - valuation.mark));
        return valuation
                .valueAtMark(mostLots())
                .max(valuation.value(withOrders(-1).negate(), rise));
    }

    /** Initial margin, order losses and unsettled loss. It visits every order. */
    BigInteger margin() {
        return valuation
                .initialMargin(mostLots())
                .add(new Shock(ZERO).orderLoss)
                .add(unsettledLoss().max(ZERO));
    }

    /** Whether so many signed lots oppose the position, and do not exceed it. */
    boolean isReducedBy(BigInteger change) {
        return change.signum() == -lots.signum() && change.abs().compareTo(lots.abs()) <= 0;
    }

    boolean isEmpty() {
        return lots.signum() == 0 && settledValue.signum() == 0 && orders.isEmpty();
    }
}
