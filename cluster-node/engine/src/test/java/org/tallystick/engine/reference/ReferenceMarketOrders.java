package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;

/** The worst prices of market orders: the collar, and what those that have yet to be funded can pay. See "Market orders in an auction" in section 5 of {@code docs/reference/clearing.md}. */
final class ReferenceMarketOrders {
    /** The worst price is null if the order can pay none. The reason is what it fails with beyond that price. */
    private record Means(long quantity, Long worstPrice, RejectReason reason) {}

    private final ReferenceMarket market;

    /** The buys and then the sells, in order of time. */
    private final Map<ReferenceOrder, Means> means = new LinkedHashMap<>();

    ReferenceMarketOrders(ReferenceMarket market, ReferenceInstrument book) {
        this.market = market;
        if (market.isFirm() && book.needsUncross()) {
            for (boolean buy : List.of(true, false)) {
                assess(those(book.queue(Standing.IN_AUCTION, buy), this::isUnfunded));
                Long collar = market.isVersion7() ? book.protection.collar(buy) : null;
                if (collar != null) {
                    book.queue(Standing.IN_AUCTION, buy).forEach(order -> limitToCollar(order, collar));
                }
            }
        }
    }

    private boolean isUnfunded(ReferenceOrder order) {
        return market.instrumentOf(order).contract != null && !market.funds.counts(order);
    }

    private void limitToCollar(ReferenceOrder order, long collar) {
        if (!isUnfunded(order) || pays(order, collar)) {
            means.put(
                    order,
                    new Means(isUnfunded(order) ? quantity(order) : order.open, collar, RejectReason.PRICE_COLLAR));
        }
    }

    private void assess(List<ReferenceOrder> side) {
        List<ReferenceOrder> cut = new ArrayList<>();
        for (ReferenceOrder order : side) {
            ReferenceOrder copy = order.copy();
            BigInteger most = order.isReduceOnly() ? market.reduceOnly.opposed(order) : ReferenceContract.GREATEST;
            BigInteger left = most.min(ReferenceContract.GREATEST).subtract(ReferenceInstrument.sum(own(cut, order)));
            copy.open = left.max(BigInteger.ZERO).min(big(order.open)).longValueExact();
            copy.open -= copy.open % market.instrumentOf(order).lot;
            cut.add(copy);
        }
        for (int i = 0; i < side.size(); i++) {
            long quantity = cut.get(i).open;
            means.put(
                    side.get(i),
                    quantity == 0
                            ? new Means(0, null, RejectReason.NOT_REDUCING)
                            : checkTogether(quantity, own(cut, side.get(i))));
        }
    }

    private static List<ReferenceOrder> own(List<ReferenceOrder> orders, ReferenceOrder order) {
        return those(orders, each -> each.open > 0 && each.request.accountId() == order.request.accountId());
    }

    private Means checkTogether(long quantity, List<ReferenceOrder> orders) {
        market.noteIf(orders.size() > 1, RareCase.MARKET_ORDERS_CHECKED_TOGETHER);
        ReferenceOrder all = orders.stream()
                .filter(each -> !each.isReduceOnly())
                .findFirst()
                .orElse(orders.get(0))
                .copy();
        all.standing = Standing.ACTIVE;
        all.prepaid = BigDecimal.ZERO;
        all.holdsPerLot = false;
        all.open = ReferenceInstrument.sum(orders).longValueExact();
        try {
            return new Means(quantity, market.funds.worstPrice(all), RejectReason.INSUFFICIENT_FUNDS);
        } catch (ReferenceChecks.FailedCheck failed) {
            return new Means(quantity, null, failed.reason);
        }
    }

    List<ReferenceOrder> all() {
        return List.copyOf(means.keySet());
    }

    /** The quantity after the cut. */
    long quantity(ReferenceOrder order) {
        return means.get(order).quantity;
    }

    Long worstPrice(ReferenceOrder order) {
        return means.get(order).worstPrice;
    }

    boolean pays(ReferenceOrder order, long price) {
        Long worst = worstPrice(order);
        return worst != null && (order.isBuy() ? price <= worst : price >= worst);
    }

    /** Gives the auction price as their limit to the orders that stay. The others leave the auction. */
    void fund(long price, Predicate<ReferenceOrder> stays) {
        means.forEach((order, own) -> {
            if (order.open == 0) {
                return;
            }
            order.worstPrice = market.isVersion7() ? own.worstPrice : null;
            if (stays.test(order) && !isUnfunded(order)) {
                return;
            }
            if (stays.test(order)) {
                market.note(own.quantity < order.open ? RareCase.MARKET_ORDER_CUT : RareCase.MARKET_ORDER_FUNDED);
                order.open = own.quantity;
                order.price(price);
                market.tell(order, new Event.Restated(order.state(), RestateReason.ACTIVATED));
            } else {
                market.note(own.quantity == 0 ? RareCase.MARKET_ORDER_CUT_TO_NOTHING : RareCase.MARKET_ORDER_LEFT_OUT);
                market.noteIf(own.reason == RejectReason.PRICE_COLLAR, RareCase.MARKET_ORDER_BEYOND_COLLAR_IN_AUCTION);
                market.funds.fail(order, own.reason);
            }
        });
    }
}
