package org.tallystick.node.warmup;

import static org.tallystick.node.warmup.SampleMarket.ABSENT;
import static org.tallystick.node.warmup.SampleMarket.PRICE;

import java.util.SplittableRandom;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.entry.MassCancelRequestEncoder;
import org.tallystick.codecs.entry.MassQuoteEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderBracketEncoder;
import org.tallystick.codecs.entry.NewOrderExtendedEncoder;
import org.tallystick.codecs.entry.NewOrderPairEncoder;
import org.tallystick.codecs.entry.OrderChangeRequestEncoder;
import org.tallystick.codecs.entry.OrderEntryEncoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestEncoder;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;

/** Writes random orders of the less common types, at prices where they soon trade or trigger, and mass cancels. */
final class AdvancedOrders {
    /** A command takes at most this many consecutive client order ids. */
    static final int IDS = 4;

    private static final int TICKS = 40;
    private static final int LIFETIME_NS = 20_000_000;
    private static final PegType[] PEGS = {PegType.BID, PegType.ASK, PegType.MID};
    private static final SelfTradePrevention[] PREVENTIONS = {
        SelfTradePrevention.CANCEL_AGGRESSOR,
        SelfTradePrevention.CANCEL_RESTING,
        SelfTradePrevention.CANCEL_BOTH,
        SelfTradePrevention.DECREMENT
    };

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SplittableRandom random;
    private final int account;
    private final int instrument;
    private final Side side;

    AdvancedOrders(SplittableRandom random, int account, int instrument, Side side) {
        this.random = random;
        this.account = account;
        this.instrument = instrument;
        this.side = side;
    }

    /** Writes a command, but for its command header, and returns its length. Its first order gets {@code id}. */
    int newOrder(MutableDirectBuffer buffer, long id, long timeNs) {
        int quantity = random.nextInt(10, 100);
        return switch (random.nextInt(10)) {
            case 0 -> pair(buffer, id, quantity);
            case 1, 2 -> bracket(buffer, id, quantity);
            case 3 -> quote(buffer, id, quantity);
            default -> single(buffer, id, quantity, timeNs);
        };
    }

    int massCancel(MutableDirectBuffer buffer) {
        Side sides = random.nextBoolean() ? side : Side.NULL_VAL;
        if (random.nextBoolean()) {
            return new OrderMassCancelRequestEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .accountId(account)
                    .massCancelId(ABSENT)
                    .instrumentId(instrument)
                    .side(sides)
                    .limit();
        }
        MassCancelRequestEncoder message = new MassCancelRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .massCancelId(ABSENT)
                .participantId(MassCancelRequestEncoder.participantIdNullValue())
                .accountId(account)
                .targetSessionId(MassCancelRequestEncoder.targetSessionIdNullValue())
                .instrumentId(instrument)
                .side(sides)
                .allParticipants((short) 0)
                .idKind(OrderIdKind.NULL_VAL);
        message.idsCount(0);
        return message.limit();
    }

    /** Cancels or replaces an order by its text id, as FIX clients do. */
    int changeByText(MutableDirectBuffer buffer, long id, ChangeKind kind) {
        return new OrderChangeRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account)
                .origClOrdId(ABSENT)
                .orderId(ABSENT)
                .clOrdId(ABSENT)
                .price(ABSENT)
                .stopPx(ABSENT)
                .orderQty(random.nextInt(10, 100))
                .assumedCumQty(ABSENT)
                .instrumentId(instrument)
                .kind(kind)
                .quantityMeaning(QuantityMeaning.OPEN)
                .origClOrdText(textOf(id))
                .clOrdText("")
                .limit();
    }

    private int single(MutableDirectBuffer buffer, long id, int quantity, long timeNs) {
        NewOrderExtendedEncoder message = new NewOrderExtendedEncoder().wrapAndApplyHeader(buffer, 0, header);
        OrderEntryEncoder order = limit(message.accountId(account).order(), id, side, quantity);
        switch (random.nextInt(14)) {
            case 0, 1 -> order.displayQty(random.nextInt(1, 5));
            case 2, 3 -> stop(order, side);
            case 4, 5 ->
                order.ordType(OrdType.TRAILING_STOP)
                        .price(ABSENT)
                        .trailOffset(random.nextInt(1, TICKS))
                        .trailUnit(random.nextBoolean() ? TrailUnit.TICKS : TrailUnit.BASIS_POINTS);
            case 6, 7 ->
                order.ordType(OrdType.PEGGED)
                        .price(random.nextBoolean() ? ABSENT : PRICE)
                        .pegType(PEGS[random.nextInt(PEGS.length)])
                        .pegOffset(random.nextInt(-2, 3));
            case 8 -> order.ordType(OrdType.DARK).stopPx(passivePrice(side));
            case 9 -> order.ordType(OrdType.MARKET_TO_LIMIT).price(ABSENT);
            case 10 -> order.timeInForce(TimeInForce.GTD).expireTime(timeNs + LIFETIME_NS);
            case 11 -> order.price(aggressivePrice(side)).timeInForce(TimeInForce.FOK);
            case 12 ->
                order.price(aggressivePrice(side)).timeInForce(TimeInForce.IOC).minQty(quantity / 2);
            default ->
                order.price(aggressivePrice(side)).selfTradePrevention(PREVENTIONS[random.nextInt(PREVENTIONS.length)]);
        }
        return message.limit();
    }

    private int pair(MutableDirectBuffer buffer, long id, int quantity) {
        NewOrderPairEncoder message = new NewOrderPairEncoder().wrapAndApplyHeader(buffer, 0, header);
        limit(message.first(), id, side, quantity);
        stop(limit(message.second(), id + 1, side, quantity), side);
        return message.accountId(account).limit();
    }

    private int bracket(MutableDirectBuffer buffer, long id, int quantity) {
        NewOrderBracketEncoder message = new NewOrderBracketEncoder().wrapAndApplyHeader(buffer, 0, header);
        Side exit = side == Side.BUY ? Side.SELL : Side.BUY;
        limit(message.parent(), id, side, quantity).price(PRICE + random.nextInt(-TICKS, TICKS));
        limit(message.takeProfit(), id + 1, exit, quantity);
        stop(limit(message.stopLoss(), id + 2, exit, quantity), exit);
        return message.accountId(account).limit();
    }

    private int quote(MutableDirectBuffer buffer, long id, int quantity) {
        MassQuoteEncoder message = new MassQuoteEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.accountId(account).quoteId(id).flags().clear();
        message.quotesCount(1)
                .next()
                .instrumentId(instrument)
                // A side whose price stays may keep its order.
                .bidPx(PRICE - TICKS)
                .bidQty(quantity)
                .askPx(passivePrice(Side.SELL))
                .askQty(quantity);
        return message.limit();
    }

    private OrderEntryEncoder limit(OrderEntryEncoder order, long id, Side orderSide, int quantity) {
        order.flags().clear();
        return order.clOrdId(id)
                .price(passivePrice(orderSide))
                .orderQty(quantity)
                .stopPx(ABSENT)
                .displayQty(ABSENT)
                .expireTime(ABSENT)
                .minQty(ABSENT)
                .trailOffset(OrderEntryEncoder.trailOffsetNullValue())
                .pegOffset(OrderEntryEncoder.pegOffsetNullValue())
                .selfTradeGroup(OrderEntryEncoder.selfTradeGroupNullValue())
                .instrumentId(instrument)
                .side(orderSide)
                .ordType(OrdType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .trailUnit(TrailUnit.NULL_VAL)
                .pegType(PegType.NULL_VAL)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL)
                .clOrdText(random.nextBoolean() ? textOf(id) : "");
    }

    private void stop(OrderEntryEncoder order, Side orderSide) {
        boolean hasLimit = random.nextBoolean();
        order.ordType(hasLimit ? OrdType.STOP_LIMIT : OrdType.STOP)
                .price(hasLimit ? aggressivePrice(orderSide) : ABSENT)
                .stopPx(aggressivePrice(orderSide));
    }

    private long passivePrice(Side orderSide) {
        return PRICE + (orderSide == Side.BUY ? -1 : 1) * random.nextInt(1, TICKS);
    }

    private long aggressivePrice(Side orderSide) {
        return 2 * PRICE - passivePrice(orderSide);
    }

    private static String textOf(long id) {
        return "order-" + id;
    }
}
