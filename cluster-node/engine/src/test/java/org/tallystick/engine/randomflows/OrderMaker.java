package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedLink;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/**
 * Makes the random orders of one flow. Each flow favours some kinds of orders, so that these meet each other often. A few
 * orders contradict themselves.
 */
final class OrderMaker {
    private static final List<OrdType> TYPES = List.of(
            OrdType.LIMIT,
            OrdType.MARKET,
            OrdType.MARKET_TO_LIMIT,
            OrdType.STOP,
            OrdType.STOP_LIMIT,
            OrdType.TRAILING_STOP,
            OrdType.PEGGED,
            OrdType.DARK,
            OrdType.DARK_ABOVE,
            OrdType.DARK_BELOW);
    private static final List<TimeInForce> TIMES = List.of(
            TimeInForce.DAY,
            TimeInForce.GTC,
            TimeInForce.IOC,
            TimeInForce.FOK,
            TimeInForce.GTD,
            TimeInForce.AT_THE_OPENING,
            TimeInForce.AT_THE_CLOSE);

    final boolean hugeQuantities;
    private final Dice dice;
    private final boolean wildPrices;

    /** Whether the flow has what version 3 of the rules has added. */
    private final boolean controlled;

    private final int highestTick;
    private final int greatestLots;
    private final int names;
    private final Set<OrderKind> favoured = EnumSet.noneOf(OrderKind.class);

    /** Whether the next request keeps to what version 1 of the rules has. */
    boolean plain;

    long nowNs;

    /** Where the usual prices of an outright instrument begin. */
    int lowestTick = 1;

    /** By instrument, its tick before any amendment, so that a new tick leaves the prices about where they were. */
    final Map<Integer, Long> firstTicks = new HashMap<>();
    /** Percent of the choices for the present order that ignore what goes together. */
    private int slips;

    OrderMaker(Dice dice, boolean controlled) {
        this.dice = dice;
        this.controlled = controlled;
        hugeQuantities = dice.percent(15);
        wildPrices = dice.percent(10);
        highestTick = dice.percent(20) ? 3 : dice.between(5, 15);
        greatestLots = dice.percent(40) ? dice.between(1, 3) : dice.between(8, 20);
        names = dice.percent(20) ? 20 : dice.between(100, 400);
        for (OrderKind kind : OrderKind.values()) {
            if (dice.percent(35)) {
                favoured.add(kind);
            }
        }
    }

    /** About the percentage of orders that are of a kind. */
    int share(OrderKind kind) {
        return plain ? 0 : favoured.contains(kind) ? 25 : 3;
    }

    private boolean slip() {
        return dice.percent(slips);
    }

    /** A single order, a pair or a bracket. */
    Request request(int session, int account, int instrument, MarketTerms.Listing listing) {
        int count = 1 + dice.weighted(90, share(OrderKind.PAIR), share(OrderKind.BRACKET));
        StatedLink link = link(count);
        List<Request.New> orders = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            slips = dice.percent(8) ? 15 : 0;
            boolean isBracket = count == 3 || link == StatedLink.ONE_TRIGGERS_OTHER;
            boolean closes = isBracket && i > 0;
            boolean leg = count == 2 && !isBracket || closes;
            OrdType type = type(leg);
            if (closes && !slip()) {
                type = closingType(count == 3 ? i == 1 : dice.percent(40), link);
            }
            boolean buy = closes && !slip() ? orders.get(0).side() == Side.SELL : dice.percent(50);
            long quantity = closes && !slip() ? orders.get(0).quantity() : quantity(listing);
            TimeInForce time = timeInForce(type, leg, closes);
            boolean forAuction = time == TimeInForce.AT_THE_OPENING || time == TimeInForce.AT_THE_CLOSE;
            boolean priced = type == OrdType.LIMIT
                    || type == OrdType.STOP_LIMIT
                    || type.name().startsWith("DARK") && dice.percent(20)
                    || (type == OrdType.PEGGED || type == OrdType.MARKET && !forAuction) && dice.percent(30);
            boolean passive = type == OrdType.LIMIT
                    && time != TimeInForce.IOC
                    && time != TimeInForce.FOK
                    && (!closes || dice.percent(15));
            Request.New order = new Request.New(
                    session,
                    account,
                    i > 0 && slip() ? dice.between(1, 3) : instrument,
                    name(),
                    buy ? Side.BUY : Side.SELL,
                    type,
                    time,
                    priced != slip() ? limit(listing, buy == passive) : null,
                    quantity,
                    flags(passive, buy),
                    StatedTerms.NONE);
            orders.add(plain ? order : order.with(terms(order, listing)));
        }
        if (controlled) {
            stateLink(orders, link, listing);
        }
        return count == 1 ? orders.get(0) : new Request.Linked(orders);
    }

    /** Null where none is stated. */
    private StatedLink link(int count) {
        if (!controlled || !dice.percent(count == 1 ? 1 : 75)) {
            return null;
        }
        return StatedLink.values()[dice.weighted(5, count == 2 ? 40 : 2, 55)];
    }

    private OrdType closingType(boolean takesProfit, StatedLink link) {
        if (takesProfit) {
            return OrdType.LIMIT;
        }
        if (link != null && dice.percent(40)) {
            return OrdType.TRAILING_STOP;
        }
        return dice.percent(50) ? OrdType.STOP : OrdType.STOP_LIMIT;
    }

    /** States the link, and mostly puts the legs of a bracket on the sides of its entry that the link asks for. */
    private void stateLink(List<Request.New> orders, StatedLink link, MarketTerms.Listing listing) {
        Request.New first = orders.get(0);
        boolean isBracket = orders.size() == 3 || link == StatedLink.ONE_TRIGGERS_OTHER;
        for (int i = 0; i < orders.size(); i++) {
            Request.New order = orders.get(i);
            if (i > 0
                    && isBracket
                    && first.price() != null
                    && Math.abs(first.price()) < Long.MAX_VALUE / 2
                    && dice.percent(90)) {
                long profit = dice.between(1, 3) * listing.tick() * (first.side() == Side.BUY ? 1 : -1);
                order = order.ordType() == OrdType.LIMIT
                        ? order.at(first.price() + profit)
                        : order.with(order.terms()
                                .with(
                                        StatedTerm.STOP_PRICE,
                                        order.terms().has(StatedTerm.STOP_PRICE) ? first.price() - profit : null));
            }
            StatedLink stated = i == 0 || dice.percent(10) ? link : dice.percent(2) ? link(2) : null;
            orders.set(
                    i,
                    order.with(
                            order.terms().with(StatedTerm.CONTINGENCY_TYPE, stated == null ? null : stated.value())));
        }
    }

    private OrdType type(boolean leg) {
        boolean rests = leg && !slip();
        return TYPES.get(dice.weighted(
                90,
                rests ? 0 : 5 + share(OrderKind.MARKET),
                rests ? 0 : share(OrderKind.MARKET_TO_LIMIT),
                share(OrderKind.STOP),
                share(OrderKind.STOP_LIMIT),
                share(OrderKind.TRAILING_STOP),
                share(OrderKind.PEGGED),
                share(OrderKind.DARK) / 3,
                share(OrderKind.DARK) / 3,
                share(OrderKind.DARK) / 3));
    }

    private TimeInForce timeInForce(OrdType type, boolean leg, boolean closes) {
        if (slip()) {
            return dice.oneOf(TIMES);
        }
        boolean rests = leg || type == OrdType.PEGGED;
        boolean auctions = !closes && (type == OrdType.LIMIT || type == OrdType.MARKET);
        return TIMES.get(dice.weighted(
                35,
                35,
                rests ? 0 : 6 + share(OrderKind.IOC),
                rests ? 0 : 6 + share(OrderKind.FOK),
                2 * share(OrderKind.GTD),
                auctions ? share(OrderKind.AT_THE_OPENING) / 2 : 0,
                auctions ? share(OrderKind.AT_THE_CLOSE) / 2 : 0));
    }

    private int flags(boolean passive, boolean buy) {
        if (slip()) {
            return dice.between(1, 7);
        }
        return (passive && dice.percent(share(OrderKind.POST_ONLY)) ? Request.New.POST_ONLY : 0)
                | (!buy && !plain && dice.percent(controlled ? 20 : 5) ? Request.New.SHORT : 0);
    }

    private StatedTerms terms(Request.New order, MarketTerms.Listing listing) {
        boolean trails = order.ordType() == OrdType.TRAILING_STOP;
        boolean pegged = order.ordType() == OrdType.PEGGED;
        boolean takesOffset = pegged || order.isDark() && order.price() == null;
        boolean iceberg = order.canRest() && dice.percent(2 * share(OrderKind.ICEBERG));
        boolean least = order.timeInForce() == TimeInForce.IOC && dice.percent(60);
        TrailUnit unit = dice.percent(60) ? TrailUnit.TICKS : TrailUnit.BASIS_POINTS;
        long offset = unit == TrailUnit.TICKS ? dice.between(1, highestTick / 2) : dice.between(1, 5_000);
        int ownTerms = 2 * share(OrderKind.SELF_TRADE_TERMS);
        return StatedTerms.NONE
                .named(text())
                .with(
                        StatedTerm.STOP_PRICE,
                        when(trails ? dice.percent(40) : order.isStop(), limit(listing, order.side() == Side.SELL)))
                .with(StatedTerm.DISPLAY_QTY, when(iceberg, part(order.quantity() / 2, listing)))
                .with(StatedTerm.MIN_QTY, when(least, part(order.quantity(), listing)))
                .with(
                        StatedTerm.EXPIRE_TIME,
                        when(
                                order.timeInForce() == TimeInForce.GTD,
                                nowNs + dice.between(0, 25) * (controlled ? ControlMaker.BEAT_NS : 1)))
                .with(StatedTerm.TRAIL_UNIT, when(trails, unit.value()))
                .with(StatedTerm.TRAIL_OFFSET, when(trails, orExtreme(offset)))
                .with(StatedTerm.PEG_TYPE, when(pegged, dice.between(1, 3)))
                .with(StatedTerm.PEG_OFFSET, when(takesOffset && dice.percent(60), orExtreme(dice.between(-2, 2))))
                .with(StatedTerm.SELF_TRADE_GROUP, when(dice.percent(ownTerms), dice.between(1, 2)))
                .with(
                        StatedTerm.SELF_TRADE_PREVENTION,
                        when(dice.percent(ownTerms), prevention().value()));
    }

    private Long when(boolean belongs, long value) {
        return belongs != dice.percent(slips / 2) ? value : null;
    }

    private long orExtreme(long offset) {
        return dice.percent(95) ? offset : dice.oneOf(List.of(0L, 9_999L, 10_000L, Long.MAX_VALUE, -Long.MAX_VALUE));
    }

    private long part(long quantity, MarketTerms.Listing listing) {
        if (dice.percent(8)) {
            return dice.percent(30) ? dice.between(-1, 3) : quantity(listing);
        }
        return dice.between(1, Math.max(1, quantity / listing.lot())) * listing.lot();
    }

    Request alert(int account, MarketTerms.Listing listing) {
        return new Request.Command(
                VenueAccess.sessionOf(account),
                Fields.of("NewAlert")
                        .with("accountId", account)
                        .with("instrumentId", listing.id())
                        .with("price", price(listing))
                        .with("condition", dice.percent(50) ? PriceCondition.AT_OR_ABOVE : PriceCondition.AT_OR_BELOW));
    }

    SelfTradePrevention prevention() {
        return dice.percent(25) ? SelfTradePrevention.DECREMENT : SelfTradePrevention.get((short) dice.between(1, 5));
    }

    long name() {
        return dice.between(1, names);
    }

    /** Mostly none. The long ones have all 36 characters, and differ in the last. */
    String text() {
        if (!dice.percent(2 * share(OrderKind.TEXT_ID))) {
            return "";
        }
        return switch (dice.weighted(70, 27, 3)) {
            case 0 -> "t" + dice.between(1, names / 4);
            case 1 -> " ~".repeat(17) + dice.between(10, 29);
            default -> dice.percent(50) ? "a\tb" : "a\177";
        };
    }

    /** Leans to one end of the range, so that books grow deep, stops sleep, and aggressors reach far. */
    private long limit(MarketTerms.Listing listing, boolean low) {
        long one = price(listing);
        long other = dice.percent(50) ? one : price(listing);
        return low ? Math.min(one, other) : Math.max(one, other);
    }

    long price(MarketTerms.Listing listing) {
        if (dice.between(1, 120) == 1) {
            return dice.between(-1, 0) * listing.tick();
        }
        if (wildPrices && dice.percent(10)) {
            long ticks = Long.MAX_VALUE / listing.tick();
            long price = listing.tick() * (dice.percent(50) ? dice.between(1, ticks) : ticks - dice.between(0, 3));
            return listing.kind() == InstrumentKind.SPREAD && dice.percent(50) ? -price : price;
        }
        long lowest = listing.kind() == InstrumentKind.SPREAD
                ? -highestTick / 2
                : Math.max(1, lowestTick * firstTicks.getOrDefault(listing.id(), listing.tick()) / listing.tick());
        return dice.between(lowest, lowest + highestTick - 1) * listing.tick() + (dice.percent(1) ? 1 : 0);
    }

    long quantity(MarketTerms.Listing listing) {
        long odd = dice.percent(1) ? 1 : 0;
        return switch (dice.weighted(1, 1, 97, hugeQuantities ? 30 : 0)) {
            case 0 -> dice.between(-1, 0) * listing.lot();
            case 1 -> 21 * listing.lot();
            case 2 -> dice.between(1, greatestLots) * listing.lot() + odd;
            default -> (Long.MAX_VALUE / listing.lot() - dice.between(0, 3)) * listing.lot();
        };
    }
}
