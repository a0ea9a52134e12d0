package org.tallystick.client;

import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.client.order.AlertBuilder;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.Listing;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.client.order.MessageSender;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestEncoder;
import org.tallystick.codecs.entry.OrderCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderReduceRequestEncoder;
import org.tallystick.codecs.entry.OrderStatusRequestEncoder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/**
 * Writes every sequenced message that a client sends, as SBE. Every method that sends one returns its {@code clientSeq}, 1
 * or more, or a negative result; then nothing was sent. Prices and quantities are in the smallest unit of the
 * instrument's decimals.
 */
public abstract class ExchangeCommands extends AdminRequests {
    /** Order flag: rejected where it would trade on arrival (FIX 18=6). */
    public static final int POST_ONLY = 1;

    /** Order flag: may only reduce a position. */
    public static final int REDUCE_ONLY = 1 << 1;

    /** Order flag: sell short (FIX 54=5). */
    public static final int SHORT_SALE = 1 << 2;

    /** Order flag: the mark of a derivative triggers this stop. It needs version 4 of the rules. */
    public static final int ON_MARK = 1 << 4;

    /** Order flag: market maker protection counts its fills, and cancels it. It needs version 5 of the rules. */
    public static final int MMP = 1 << 5;

    /** Order flag: cancel-on-disconnect leaves it in place. It needs version 5 of the rules. */
    public static final int KEEP_ON_DISCONNECT = 1 << 6;

    private final NewOrderSingleEncoder newOrder = new NewOrderSingleEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();
    private final OrderReduceRequestEncoder reduce = new OrderReduceRequestEncoder();
    private final OrderMassCancelRequestEncoder massCancel = new OrderMassCancelRequestEncoder();
    private int defaultAccountId = 1;

    // Made when they are first asked for.
    private OrderBuilder orderBuilder;
    private ChangeBuilder changeBuilder;
    private AlertBuilder alertBuilder;
    private QuoteBuilder quoteBuilder;
    private MassCancelBuilder massCancelBuilder;

    /** Makes a writer whose messages carry no time. */
    protected ExchangeCommands() {}

    private final class Sender implements MessageSender {
        @Override
        public long begin(MessageEncoderFlyweight message) {
            return ExchangeCommands.this.begin(message) ? 0 : refusal();
        }

        @Override
        public long send(MessageEncoderFlyweight message) {
            return ExchangeCommands.this.send(message);
        }

        @Override
        public boolean knowsDerivatives() {
            return ExchangeCommands.this.knowsDerivatives();
        }
    }

    /** {@return whether the messages pass through a session, which settles {@link OrderBuilder#REDUCES_BY_DEFAULT}} */
    @InternalApi
    protected boolean knowsDerivatives() {
        return false;
    }

    /**
     * Sets the account of {@link #order} and {@link #change}; at first it is account 1.
     *
     * @param accountId an account of the session's participant
     */
    public void defaultAccount(int accountId) {
        defaultAccountId = accountId;
    }

    /**
     * Begins a new order of any type: {@code order(ABC).sell(100).limit(10_05).postOnly().send()}.
     *
     * @param instrumentId instrument
     * @return the same builder each time
     */
    public OrderBuilder order(int instrumentId) {
        if (orderBuilder == null) {
            orderBuilder = new OrderBuilder(new Sender());
        }
        return orderBuilder.begin(defaultAccountId, instrumentId);
    }

    /**
     * Begins a request about a live order: {@code change(ABC).text("hedge-7").stop(9_60).replace()}.
     *
     * @param instrumentId instrument of the order
     * @return the same builder each time
     */
    public ChangeBuilder change(int instrumentId) {
        if (changeBuilder == null) {
            changeBuilder = new ChangeBuilder(new Sender());
        }
        return changeBuilder.begin(defaultAccountId, instrumentId);
    }

    /**
     * Begins a mass quote: {@code quote(ABC).bid(100, 9_98).ask(100, 10_02).send()}.
     *
     * @param instrumentId its first instrument
     * @return the same builder each time
     */
    public QuoteBuilder quote(int instrumentId) {
        if (quoteBuilder == null) {
            quoteBuilder = new QuoteBuilder(new Sender());
        }
        return quoteBuilder.begin(defaultAccountId, instrumentId);
    }

    /** {@return the session's builder of mass cancels by conditions, begun anew} */
    public MassCancelBuilder cancelWhere() {
        if (massCancelBuilder == null) {
            massCancelBuilder = new MassCancelBuilder(new Sender());
        }
        return massCancelBuilder.begin(defaultAccountId);
    }

    /** {@return the session's builder of alerts, begun anew} */
    public AlertBuilder alert() {
        if (alertBuilder == null) {
            alertBuilder = new AlertBuilder(new Sender());
        }
        return alertBuilder.begin(defaultAccountId);
    }

    /** {@return a new walk through one of the exchange's lists} */
    public Listing listing() {
        return new Listing(new Sender());
    }

    /**
     * Enters an order (FIX D).
     *
     * @param accountId    account
     * @param clOrdId      client order id, unique among the account's live orders
     * @param instrumentId instrument
     * @param side         buy or sell
     * @param ordType      order type
     * @param timeInForce  time in force
     * @param price        limit, {@link #ABSENT} on market orders
     * @param orderQty     total quantity
     * @param flags        {@link #POST_ONLY}, {@link #REDUCE_ONLY}, {@link #SHORT_SALE}, or 0
     * @return clientSeq or a negative result
     */
    public long newOrder(
            int accountId,
            long clOrdId,
            int instrumentId,
            Side side,
            OrdType ordType,
            TimeInForce timeInForce,
            long price,
            long orderQty,
            int flags) {
        return newOrder(
                accountId,
                clOrdId,
                instrumentId,
                side,
                ordType,
                timeInForce,
                price,
                orderQty,
                flags,
                ABSENT,
                ABSENT,
                ABSENT);
    }

    /**
     * Enters an order with stop price, display quantity or expiry time (FIX D).
     *
     * @param accountId    account
     * @param clOrdId      client order id, unique among the account's live orders
     * @param instrumentId instrument
     * @param side         buy or sell
     * @param ordType      order type
     * @param timeInForce  time in force
     * @param price        limit, {@link #ABSENT} on market orders
     * @param orderQty     total quantity
     * @param flags        {@link #POST_ONLY}, {@link #REDUCE_ONLY}, {@link #SHORT_SALE}, {@link #ON_MARK}, or 0
     * @param stopPx       stop price or {@link #ABSENT}
     * @param displayQty   displayed quantity or {@link #ABSENT}
     * @param expireTimeNs end of a good-till-date order or {@link #ABSENT}
     * @return clientSeq or a negative result
     */
    public long newOrder(
            int accountId,
            long clOrdId,
            int instrumentId,
            Side side,
            OrdType ordType,
            TimeInForce timeInForce,
            long price,
            long orderQty,
            int flags,
            long stopPx,
            long displayQty,
            long expireTimeNs) {
        if (!begin(newOrder)) {
            return refusal();
        }
        newOrder.accountId(accountId)
                .clOrdId(clOrdId)
                .price(price)
                .orderQty(orderQty)
                .stopPx(stopPx)
                .displayQty(displayQty)
                .expireTime(expireTimeNs)
                .instrumentId(instrumentId)
                .side(side)
                .ordType(ordType)
                .timeInForce(timeInForce);
        buffer().putByte(newOrder.flags().offset(), (byte) flags);
        return send(newOrder);
    }

    /**
     * Cancels an order (FIX F), named by its client order id or else by its order id.
     *
     * @param accountId    account
     * @param origClOrdId  client order id or {@link #ABSENT}
     * @param orderId      order id or {@link #ABSENT}
     * @param instrumentId instrument
     * @return clientSeq or a negative result
     */
    public long cancel(int accountId, long origClOrdId, long orderId, int instrumentId) {
        if (!begin(cancel)) {
            return refusal();
        }
        cancel.accountId(accountId).origClOrdId(origClOrdId).orderId(orderId).instrumentId(instrumentId);
        return send(cancel);
    }

    /**
     * Changes price, quantity or name of an order (FIX G).
     *
     * @param accountId     account
     * @param origClOrdId   client order id or {@link #ABSENT}
     * @param orderId       order id or {@link #ABSENT}
     * @param clOrdId       new client order id, {@link #ABSENT}: it stays
     * @param instrumentId  instrument
     * @param price         new price, {@link #ABSENT}: it stays
     * @param orderQty      new quantity, {@link #ABSENT}: it stays
     * @param meaning       what the quantity states
     * @param assumedCumQty with OPEN the filled quantity that the client assumes, or {@link #ABSENT}
     * @return clientSeq or a negative result
     */
    public long replace(
            int accountId,
            long origClOrdId,
            long orderId,
            long clOrdId,
            int instrumentId,
            long price,
            long orderQty,
            QuantityMeaning meaning,
            long assumedCumQty) {
        if (!begin(replace)) {
            return refusal();
        }
        replace.accountId(accountId)
                .origClOrdId(origClOrdId)
                .orderId(orderId)
                .clOrdId(clOrdId)
                .price(price)
                .orderQty(orderQty)
                .assumedCumQty(assumedCumQty)
                .instrumentId(instrumentId)
                .quantityMeaning(meaning);
        return send(replace);
    }

    /**
     * Takes a quantity off an order, which keeps its priority.
     *
     * @param accountId    account
     * @param origClOrdId  client order id or {@link #ABSENT}
     * @param orderId      order id or {@link #ABSENT}
     * @param instrumentId instrument
     * @param reduceQty    quantity to take off
     * @return clientSeq or a negative result
     */
    public long reduce(int accountId, long origClOrdId, long orderId, int instrumentId, long reduceQty) {
        if (!begin(reduce)) {
            return refusal();
        }
        reduce.accountId(accountId)
                .origClOrdId(origClOrdId)
                .orderId(orderId)
                .reduceQty(reduceQty)
                .instrumentId(instrumentId);
        return send(reduce);
    }

    /**
     * Cancels all live orders of an account that match (FIX q).
     *
     * @param accountId    account
     * @param massCancelId echoed in the report, or {@link #ABSENT}
     * @param instrumentId instrument, {@link #NO_ID} for all
     * @param side         side, null for both
     * @return clientSeq or a negative result
     */
    public long massCancel(int accountId, long massCancelId, int instrumentId, Side side) {
        if (!begin(massCancel)) {
            return refusal();
        }
        massCancel
                .accountId(accountId)
                .massCancelId(massCancelId)
                .instrumentId(instrumentId)
                .side(side == null ? Side.NULL_VAL : side);
        return send(massCancel);
    }

    /**
     * Asks for the state of a live order (FIX H).
     *
     * @param accountId    account
     * @param origClOrdId  client order id or {@link #ABSENT}
     * @param orderId      order id or {@link #ABSENT}
     * @param instrumentId instrument
     * @return clientSeq or a negative result
     */
    public long status(int accountId, long origClOrdId, long orderId, int instrumentId) {
        return send(
                new OrderStatusRequestEncoder(),
                message -> message.accountId(accountId)
                        .origClOrdId(origClOrdId)
                        .orderId(orderId)
                        .instrumentId(instrumentId));
    }
}
