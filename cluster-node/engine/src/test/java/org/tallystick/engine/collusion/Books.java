package org.tallystick.engine.collusion;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.reference.VenueAccess;

/**
 * Money, positions and orders, added up from the amounts and quantities of events. It uses no balance, position or margin
 * that the engine states, and none of the engine's arithmetic.
 */
final class Books {
    final List<Derivative> derivatives = IntStream.rangeClosed(1, Market.DERIVATIVES)
            .mapToObj(Derivative::new)
            .toList();
    final long[] cash = new long[Market.ACCOUNTS + 1];
    final long[] holds = new long[Market.ACCOUNTS + 1];
    final Derivative spot = new Derivative(Market.SPOT);
    final NavigableMap<Long, Order> orders = new TreeMap<>();
    final List<Trade> trades = new ArrayList<>();

    /** What each account has received from others, less what it paid them. */
    final long[] earned = new long[Market.ACCOUNTS + 1];

    /** The same for all insurance funds together. */
    long poolsEarned;

    long nowNs;
    long lastTradeId;

    /** The funding that each account has received, less what it paid. */
    final long[] funding = new long[Market.ACCOUNTS + 1];

    Rules rules;

    /** Whether version 5 of the rules applies. */
    boolean isFair;

    /** Whether version 6 applies. */
    boolean isFirm;

    /** The ids of the orders that this transaction has accepted or moved. They may have yet to enter the book. */
    final Set<Long> entering = new HashSet<>();

    /** Whether the present command confirms a price. */
    boolean isConfirming;

    /** Whether the present command gives a reference price. */
    boolean isGivingReference;

    private final Map<Long, Result> results = new HashMap<>();

    /** What an order has traded, paid and held so far. Values are before the multiplier. */
    static final class Result {
        long filled;
        long filledValue;

        // The part of these that the order traded as an aggressor, or in an auction.
        long taken;
        long takenValue;

        /** Negative for a rebate. */
        long fee;

        /** In the quote asset. */
        long hold;

        void add(long quantity, long price, long paid, boolean isMaker) {
            filled += quantity;
            filledValue += quantity * price;
            taken += isMaker ? 0 : quantity;
            takenValue += isMaker ? 0 : quantity * price;
            fee += paid;
        }

        List<Long> fills() {
            return List.of(filled, filledValue, taken, takenValue);
        }
    }

    /** What an order is, besides its figures. */
    enum Feature {
        REDUCE_ONLY,
        /** A market order, or a stop that executes as one. */
        MARKET,
        LINKED,
        DATED
    }

    /** What a peg follows. The offset is in ticks. */
    record Peg(PegType type, long offset) {}

    /** A peg's price differs from its limit. Neither is positive if it is absent. */
    record Order(
            long id,
            int account,
            int instrument,
            Side side,
            long limit,
            long price,
            long open,
            Standing standing,
            Set<Feature> features,
            Peg peg) {
        private static final Set<Standing> UNCOUNTED =
                EnumSet.of(Standing.SLEEPING, Standing.ELECTED, Standing.HELD, Standing.AT_BAND);

        Order withOpen(long quantity) {
            return new Order(id, account, instrument, side, limit, price, quantity, standing, features, peg);
        }

        Order withoutId() {
            return new Order(0, account, instrument, side, limit, price, open, standing, features, peg);
        }

        Order restingAt(long other) {
            return new Order(id, account, instrument, side, limit, other, open, Standing.ACTIVE, features, peg);
        }

        boolean counts() {
            return limit > 0 && !UNCOUNTED.contains(standing);
        }

        boolean isReduceOnly() {
            return features.contains(Feature.REDUCE_ONLY);
        }

        boolean isMarket() {
            return features.contains(Feature.MARKET);
        }

        boolean isLinked() {
            return features.contains(Feature.LINKED);
        }

        boolean isPegged() {
            return peg != null;
        }

        boolean isDated() {
            return features.contains(Feature.DATED);
        }

        /** Whether the order would trade at a price. */
        boolean reaches(long other) {
            return price <= 0 || (side == Side.BUY ? other <= price : other >= price);
        }

        boolean risksMoreThan(Order old) {
            return counts() && (old == null || !old.counts() || open > old.open || lossAt(old.limit) > 0);
        }

        /** Before the multiplier. */
        long lossAt(long other) {
            return counts() ? open * Math.max(0, side == Side.BUY ? limit - other : other - limit) : 0;
        }
    }

    record Trade(long id, int instrument) {}

    /** Whether a price is worse than another for an order of this side. */
    static boolean isWorse(Side side, long price, long other) {
        return side == Side.BUY ? price > other : price < other;
    }

    void follow(Rules newer) {
        rules = newer;
        isFair = rules.has(Rules.Feature.FAIR_CLEARING);
        isFirm = rules.has(Rules.Feature.FIRM_AUCTIONS);
    }

    Result resultOf(long orderId) {
        return results.computeIfAbsent(orderId, id -> new Result());
    }

    /** The spot market has only a tick, a lot, a phase and its protection. */
    Derivative derivative(int id) {
        return id == Market.SPOT ? spot : derivatives.get(id - 1);
    }

    void put(Order order) {
        orders.compute(order.id, (id, old) -> order.open == 0 ? null : order);
    }

    /** The newest first. */
    List<Order> ordersOf(int account, int instrument) {
        return orders.descendingMap().values().stream()
                .filter(order -> order.account == account && order.instrument == instrument)
                .toList();
    }

    /** 0 if that side is empty. */
    long best(int instrument, Side side) {
        return resting(instrument, side).stream()
                .mapToLong(Order::price)
                .filter(price -> price > 0)
                .findFirst()
                .orElse(0);
    }

    /** One side of a book, the best price first. */
    List<Order> resting(int instrument, Side side) {
        return resting(instrument, side, UnaryOperator.identity());
    }

    /** The same for another view of each order. */
    List<Order> resting(int instrument, Side side, UnaryOperator<Order> view) {
        return orders.values().stream()
                .filter(order -> order.instrument == instrument && order.side == side)
                .map(view)
                .filter(order -> order.standing == Standing.ACTIVE || order.standing == Standing.IN_AUCTION)
                .sorted(Comparator.comparingLong(order -> side == Side.BUY ? -order.price : order.price))
                .toList();
    }

    /** A parked peg as it would rest in continuous trading, if it would have a price. Any other order is returned as it is. */
    Order unparked(Order order) {
        if (order.standing != Standing.PARKED) {
            return order;
        }
        long tick = derivative(order.instrument).tick;
        long bid = bestUnpegged(order.instrument, Side.BUY) / tick;
        long ask = bestUnpegged(order.instrument, Side.SELL) / tick;
        long followed = switch (order.peg.type) {
            case BID -> bid;
            case ASK -> ask;
            default -> bid == 0 || ask == 0 ? 0 : (bid + ask + (order.side == Side.BUY ? 0 : 1)) / 2;
        };
        long price = (followed + order.peg.offset) * tick;
        if (followed == 0 || price <= 0) {
            return order;
        }
        return order.restingAt(order.limit > 0 && isWorse(order.side, price, order.limit) ? order.limit : price);
    }

    private long bestUnpegged(int instrument, Side side) {
        return resting(instrument, side).stream()
                .filter(order -> !order.isPegged() && !order.isMarket())
                .mapToLong(Order::price)
                .findFirst()
                .orElse(0);
    }

    /** The long or short position that an account would have if its counted orders of a side filled. */
    long exposure(int account, Derivative of, Side side) {
        long sum = side == Side.BUY ? of.lots[account] : -of.lots[account];
        for (Order order : orders.values()) {
            sum += order.account == account && order.instrument == of.id && order.side == side && order.counts()
                    ? order.open
                    : 0;
        }
        return sum;
    }

    /** The position that an order would close; negative if it would add to one. */
    long opposed(Order order) {
        return derivative(order.instrument).lots[order.account] * (order.side == Side.BUY ? -1 : 1);
    }

    /** The cash less initial margins, order losses and unsettled losses. */
    long available(int account) {
        long left = cash[account];
        for (Derivative each : derivatives) {
            long withBuys = exposure(account, each, Side.BUY);
            long withSells = exposure(account, each, Side.SELL);
            for (Order order : ordersOf(account, each.id)) {
                left -= each.multiplier * order.lossAt(each.mark);
            }
            left -= each.margin(Math.max(withBuys, withSells), Derivative.Tier::initialPpm);
            left += Math.min(0, each.gainAt(account, each.mark));
        }
        return left;
    }

    boolean hasNothing(int account) {
        return cash[account] == 0
                && holds[account] == 0
                && available(account) == 0
                && derivatives.stream().allMatch(each -> each.settled[account] == 0);
    }

    /** One end of a transfer. */
    void book(LedgerAccount ledger, int account, long amount, boolean isEarned) {
        if (ledger == LedgerAccount.CASH) {
            cash[account] += amount;
        } else if (ledger == LedgerAccount.HOLD) {
            holds[account] += amount;
        }
        if (isEarned && (ledger == LedgerAccount.CASH || ledger == LedgerAccount.HOLD)) {
            earned[account] += amount;
        } else if (isEarned && (ledger == LedgerAccount.POOL || ledger == LedgerAccount.COMMON_POOL)) {
            poolsEarned += amount;
        }
    }

    /** What the insurance funds have earned, including the liquidation account's unsettled amounts. */
    long fund() {
        long sum = poolsEarned;
        for (Derivative each : derivatives) {
            sum += each.gainAt(VenueAccess.HOUSE, each.mark);
        }
        return sum;
    }

    /** What an account has earned, with its positions at the anchors. */
    long equity(int account) {
        long sum = earned[account];
        for (Derivative each : derivatives) {
            sum += each.gainAt(account, each.anchor);
        }
        return sum;
    }

    /** The cash less all stresses. */
    long cover(int account) {
        long left = cash[account];
        for (Derivative each : derivatives) {
            left -= stress(account, each);
        }
        return left;
    }

    long stress(int account, Derivative of) {
        return Math.max(0, Math.max(loss(account, of, of.mark - of.step()), loss(account, of, of.mark + of.step())));
    }

    private long loss(int account, Derivative of, long price) {
        long sum = -of.gainAt(account, price);
        for (Order order : orders.values()) {
            sum += order.account == account && order.instrument == of.id ? of.multiplier * order.lossAt(price) : 0;
        }
        return sum;
    }
}
