package org.tallystick.node.warmup;

import java.util.SplittableRandom;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestEncoder;
import org.tallystick.codecs.entry.OrderCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderReduceRequestEncoder;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/**
 * One participant's random orders and changes. They rest, trade and get rejected. The compiler leaves out a branch that it
 * has never seen taken, so variety counts for more than realism. About one command in twenty is from {@link
 * AdvancedOrders}, so the compiler still favors the plain path.
 */
final class SampleOrders {
    private static final long ABSENT = SampleMarket.ABSENT;
    private static final int SLOTS = 512;
    private static final int LEVELS = 200;
    private static final int LOTS = 100;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderSingleEncoder order = new NewOrderSingleEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();
    private final OrderReduceRequestEncoder reduce = new OrderReduceRequestEncoder();
    private final int participant;
    private final SplittableRandom random;

    /** The client order id in each slot, or 0. The slot decides side, account and instrument. */
    private final long[] ids = new long[SLOTS];

    private long lastId;

    SampleOrders(int participant) {
        this.participant = participant;
        this.random = new SplittableRandom(participant);
    }

    /** Writes the next command, but for its command header, and returns its length. */
    int next(MutableDirectBuffer buffer, long timeNs) {
        if (participant == SampleMarket.OPERATOR && oneIn(1_000)) {
            return SampleMarket.mark(SampleMarket.FUTURE, SampleMarket.PRICE + random.nextInt(LEVELS))
                    .encode(buffer, 0);
        }
        int slot = random.nextInt(SLOTS);
        int instrument = instrument(slot);
        if (instrument != SampleMarket.UNCLEARED) {
            int rarity = instrument == SampleMarket.ADVANCED ? 2 : 16;
            if (oneIn(ids[slot] == 0 ? rarity : 4 * rarity)) {
                return advanced(buffer, slot, timeNs);
            }
        }
        if (ids[slot] == 0) {
            return newOrder(buffer, slot);
        }
        return switch (random.nextInt(8)) {
            case 0 -> reduce(buffer, slot);
            case 1, 2 -> replace(buffer, slot);
            default -> cancel(buffer, slot);
        };
    }

    private int advanced(MutableDirectBuffer buffer, int slot, long timeNs) {
        AdvancedOrders orders =
                new AdvancedOrders(random, account(slot), instrument(slot), isBuy(slot) ? Side.BUY : Side.SELL);
        if (ids[slot] == 0) {
            ids[slot] = lastId + 2;
            lastId += AdvancedOrders.IDS;
            return orders.newOrder(buffer, ids[slot], timeNs);
        }
        return oneIn(6)
                ? orders.massCancel(buffer)
                : orders.changeByText(buffer, ids[slot], oneIn(2) ? ChangeKind.CANCEL : ChangeKind.REPLACE);
    }

    private int newOrder(MutableDirectBuffer buffer, int slot) {
        boolean isImmediate = oneIn(12);
        boolean isMarket = isImmediate && oneIn(4);
        TimeInForce resting = oneIn(2) ? TimeInForce.DAY : TimeInForce.GTC;
        lastId += 2;
        // Ids need not rise.
        long id = oneIn(20) ? lastId / 2 | 1 : lastId;
        order.wrapAndApplyHeader(buffer, 0, header)
                .accountId(account(slot))
                .clOrdId(id)
                .price(isMarket ? ABSENT : price(slot, isImmediate || oneIn(12)))
                .orderQty(oneIn(200) ? Integer.MAX_VALUE : 1 + random.nextInt(LOTS))
                .stopPx(ABSENT)
                .displayQty(ABSENT)
                .expireTime(ABSENT)
                .instrumentId(instrument(slot))
                .side(isBuy(slot) ? Side.BUY : Side.SELL)
                .ordType(isMarket ? OrdType.MARKET : OrdType.LIMIT)
                .timeInForce(isImmediate ? TimeInForce.IOC : resting)
                .flags()
                .clear()
                .postOnly(!isImmediate && oneIn(20));
        ids[slot] = isImmediate ? 0 : id;
        return order.limit();
    }

    private int cancel(MutableDirectBuffer buffer, int slot) {
        cancel.wrapAndApplyHeader(buffer, 0, header)
                .accountId(account(slot))
                .origClOrdId(ids[slot])
                .orderId(ABSENT)
                .instrumentId(instrument(slot));
        ids[slot] = 0;
        return cancel.limit();
    }

    private int replace(MutableDirectBuffer buffer, int slot) {
        return replace.wrapAndApplyHeader(buffer, 0, header)
                .accountId(account(slot))
                .origClOrdId(ids[slot])
                .orderId(ABSENT)
                .clOrdId(ABSENT)
                .price(price(slot, oneIn(20)))
                .orderQty(oneIn(2) ? ABSENT : 1 + random.nextInt(LOTS))
                .assumedCumQty(ABSENT)
                .instrumentId(instrument(slot))
                .quantityMeaning(QuantityMeaning.OPEN)
                .limit();
    }

    private int reduce(MutableDirectBuffer buffer, int slot) {
        return reduce.wrapAndApplyHeader(buffer, 0, header)
                .accountId(account(slot))
                .origClOrdId(ids[slot])
                .orderId(ABSENT)
                .reduceQty(1 + random.nextInt(LOTS / 4))
                .instrumentId(instrument(slot))
                .limit();
    }

    private long price(int slot, boolean crosses) {
        int away = crosses ? -random.nextInt(LEVELS / 4) : 1 + random.nextInt(oneIn(50) ? 50 * LEVELS : LEVELS);
        return SampleMarket.PRICE + (isBuy(slot) ? -away : away);
    }

    private static boolean isBuy(int slot) {
        return slot % 2 == 0;
    }

    private int account(int slot) {
        return 2 * participant - slot / 2 % 2;
    }

    private static int instrument(int slot) {
        return switch (slot / 4 % 16) {
            case 0 -> SampleMarket.SPOT;
            case 1 -> SampleMarket.FUTURE;
            case 2, 3 -> SampleMarket.ADVANCED;
            default -> SampleMarket.UNCLEARED;
        };
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }
}
