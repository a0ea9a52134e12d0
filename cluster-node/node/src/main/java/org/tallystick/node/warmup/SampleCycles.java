package org.tallystick.node.warmup;

import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/**
 * The operator's commands for crashes of futures. In each, a crowd opens positions, a mark price liquidates most longs,
 * and the final price leaves the others in debt. A real crash is rare and pauses the market, so nothing else would get
 * its code compiled in time. A command that the session loses only makes a crash smaller.
 */
final class SampleCycles {
    /** Enough for a transaction during which the node must give way to its other agents. */
    static final int PAIRS = 192;

    /** Enough for the optimizing compiler in a cluster of three. */
    static final int CRASHES = 18;

    private static final int FIRST_ACCOUNT = 2 * SampleMarket.PARTICIPANTS + 1;
    private static final int FIRST_FUTURE = SampleMarket.COIN + 1;
    private static final long PERCENT = SampleMarket.PRICE / 100;
    private static final long ABSENT = SampleMarket.ABSENT;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderSingleEncoder order = new NewOrderSingleEncoder();
    private List<byte[]> script = List.of();
    private int sent;
    private int begun;
    private int wanted = 1;
    private long lastId;

    /** The first crash needs no call. It comes early, so that the path of orders is compiled with its branches. */
    void playAll() {
        wanted = CRASHES;
    }

    boolean hasNext() {
        return sent < script.size() || begun < wanted;
    }

    /** Writes the next command, but for its command header, and returns its length. */
    int next(MutableDirectBuffer buffer) {
        if (sent == script.size()) {
            script = crash(FIRST_FUTURE + begun++);
            sent = 0;
        }
        byte[] command = script.get(sent++);
        buffer.putBytes(0, command);
        return command.length;
    }

    private List<byte[]> crash(int future) {
        SampleMarket market = new SampleMarket();
        market.defineFuture(future);
        market.open(future);
        market.add(SampleMarket.mark(future, SampleMarket.PRICE));
        for (int pair = 0; pair < PAIRS; pair++) {
            openPositions(market, future, pair);
        }
        market.add(SampleMarket.mark(future, 99 * PERCENT));
        market.add(SampleMarket.mark(future, 94 * PERCENT));
        market.expire(future, 70 * PERCENT);
        return market.commands();
    }

    private void openPositions(SampleMarket market, int future, int pair) {
        int buyer = FIRST_ACCOUNT + 2 * pair;
        int seller = buyer + 1;
        long lots = 10 + pair % 7;
        if (future == FIRST_FUTURE) {
            market.defineAccount(buyer, SampleMarket.OPERATOR);
            market.defineAccount(seller, SampleMarket.OPERATOR);
            market.deposit(SampleMarket.CASH, seller, SampleMarket.PRICE * 1_000);
        }
        // The initial margin is 10 %, and a fee comes on top. Every fourth long survives the mark price.
        market.deposit(SampleMarket.CASH, buyer, lots * (pair % 4 == 0 ? 15 * PERCENT : 10 * PERCENT + PERCENT / 10));
        addOrder(market, future, seller, Side.SELL, lots, SampleMarket.PRICE);
        addOrder(market, future, buyer, Side.BUY, lots, SampleMarket.PRICE);
        if (pair % 32 == 1) {
            // The liquidation cancels the first, and trades with the second.
            addOrder(market, future, buyer, Side.SELL, 1, 110 * PERCENT);
            addOrder(market, future, seller, Side.BUY, 1, 93 * PERCENT);
        }
    }

    private void addOrder(SampleMarket market, int future, int account, Side side, long lots, long price) {
        order.wrapAndApplyHeader(market.buffer, 0, header)
                .accountId(account)
                .clOrdId(++lastId)
                .price(price)
                .orderQty(lots)
                .stopPx(ABSENT)
                .displayQty(ABSENT)
                .expireTime(ABSENT)
                .instrumentId(future)
                .side(side)
                .ordType(OrdType.LIMIT)
                .timeInForce(TimeInForce.GTC);
        market.add(order);
    }
}
