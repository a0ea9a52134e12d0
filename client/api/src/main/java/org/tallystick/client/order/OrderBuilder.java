package org.tallystick.client.order;

import java.nio.ByteOrder;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderBracketEncoder;
import org.tallystick.codecs.entry.NewOrderExtendedEncoder;
import org.tallystick.codecs.entry.NewOrderPairEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OrderEntryDecoder;
import org.tallystick.codecs.entry.OrderEntryEncoder;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.types.ContingencyType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;

/**
 * A new order, written as a trader would say it. Prices and quantities are in the smallest unit of the instrument's
 * decimals. The exchange judges whether the terms go together; {@code docs/reference/matching-rules.md} has its rules.
 *
 * <pre>{@code
 * session.order(ABC).sell(100).limit(10_05).postOnly().send();
 * session.order(ABC).sell(100).limit(11_00).or().stop(9_50).send();
 * session.order(ABC).buy(100).limit(10_00).takeProfit(11_00).stopLoss(9_50).send();
 * session.order(ABC).buy(100).limit(10_00).takeProfit(11_00).stopLoss(9_50).oneReducesOther().send();
 * session.order(ABC).buy(100).market().trailingStopLoss(25, TrailUnit.TICKS).send();
 * }</pre>
 *
 * <p>A session has one builder and allocates nothing for an order. Its next {@code order} begins anew.
 */
public final class OrderBuilder {
    /** For the library: marks a leg that is to be reduce-only in a derivative. The session replaces this flag, so the exchange never sees it. */
    public static final int REDUCES_BY_DEFAULT = 0x80;

    private static final long ABSENT = Long.MIN_VALUE;
    private static final int LENGTH = OrderEntryEncoder.ENCODED_LENGTH;
    private static final int PAIR = 2;
    private static final int BRACKET = 3;

    /** An id that the builder gives has the session in its high bits, then the clientSeq, then two bits for the leg. */
    private static final int SESSION_SHIFT = 42;

    private final MessageSender sender;

    /** The orders of the message, and behind them one without anything. */
    private final UnsafeBuffer orders = new UnsafeBuffer(new byte[(BRACKET + 1) * LENGTH]);

    private final OrderEntryEncoder order = new OrderEntryEncoder();
    private final OrderEntryDecoder view = new OrderEntryDecoder();
    private final CommandHeaderDecoder header = new CommandHeaderDecoder();
    private final NewOrderSingleEncoder single = new NewOrderSingleEncoder();
    private final NewOrderExtendedEncoder extended = new NewOrderExtendedEncoder();
    private final NewOrderPairEncoder pair = new NewOrderPairEncoder();
    private final NewOrderBracketEncoder bracket = new NewOrderBracketEncoder();
    private final long[] sentIds = new long[BRACKET];
    private final TaggedTerms[] tagged = {new TaggedTerms(), new TaggedTerms(), new TaggedTerms()};
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private int accountId;
    private int count;
    private boolean isBracket;
    private boolean hasStopLoss;

    /** A bit for each leg of a bracket that has not stated whether it is reduce-only. */
    private int unstatedLegs;

    // What the present leg has from the first order, and loses with a side or a time in force of its own.
    private boolean inheritsShortSale;
    private boolean inheritsExpiry;

    /** For the library; a program takes the builder of its session. */
    public OrderBuilder(MessageSender sender) {
        this.sender = sender;
        order.wrap(orders, BRACKET * LENGTH)
                .clOrdId(ABSENT)
                .price(ABSENT)
                .orderQty(ABSENT)
                .stopPx(ABSENT)
                .displayQty(ABSENT)
                .expireTime(ABSENT)
                .minQty(ABSENT)
                .trailOffset(ABSENT)
                .pegOffset(ABSENT)
                .selfTradeGroup(OrderEntryEncoder.selfTradeGroupNullValue())
                .side(Side.NULL_VAL)
                .ordType(OrdType.NULL_VAL)
                .timeInForce(TimeInForce.DAY)
                .trailUnit(TrailUnit.NULL_VAL)
                .pegType(PegType.NULL_VAL)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL);
    }

    /** Forgets everything, and begins a day order. */
    public OrderBuilder begin(int accountId, int instrumentId) {
        count = 0;
        isBracket = false;
        hasStopLoss = false;
        unstatedLegs = 0;
        return account(accountId).linkedOrder(instrumentId);
    }

    /** The account of all orders of the message, in place of the session's default. */
    public OrderBuilder account(int accountId) {
        this.accountId = accountId;
        return this;
    }

    /** The client order id, from 1. Without one, the builder gives one from 2^42 on that no other session gives. */
    public OrderBuilder id(long clOrdId) {
        order.clOrdId(clOrdId);
        return this;
    }

    /** The text id, up to 36 printable ASCII characters. A longer one is an {@link IllegalArgumentException}. */
    public OrderBuilder text(CharSequence text) {
        putText(orders, order.offset() + OrderEntryEncoder.clOrdTextEncodingOffset(), text);
        return this;
    }

    /** Buys this quantity. */
    public OrderBuilder buy(long quantity) {
        return side(Side.BUY, quantity);
    }

    /** Sells this quantity. */
    public OrderBuilder sell(long quantity) {
        return side(Side.SELL, quantity);
    }

    /** Sells this quantity, marked as a short sale. */
    public OrderBuilder sellShort(long quantity) {
        sell(quantity);
        order.flags().shortSale(true);
        return this;
    }

    private OrderBuilder side(Side side, long quantity) {
        if (inheritsShortSale) {
            inheritsShortSale = false;
            order.flags().shortSale(false);
        }
        order.side(side).orderQty(quantity);
        return this;
    }

    /** A limit order; or the limit of a stop or of a peg, or the worst price of a market order. */
    public OrderBuilder limit(long price) {
        order.price(price);
        OrdType type = present().ordType();
        return type(type == OrdType.NULL_VAL ? OrdType.LIMIT : type == OrdType.STOP ? OrdType.STOP_LIMIT : type);
    }

    /**
     * Only reduces a position in a derivative, and shrinks and ends with it. Of several orders, it is for the one said last. An
     * order that can rest needs version 4 of the rules.
     */
    public OrderBuilder reduceOnly() {
        return reduceOnly(true);
    }

    /** States whether the latest order is reduce-only. With false, a bracket's leg can open or increase a position. */
    public OrderBuilder reduceOnly(boolean isReduceOnly) {
        unstatedLegs &= ~(1 << count - 1);
        order.flags().reduceOnly(isReduceOnly);
        return this;
    }

    /** The mark of a derivative triggers this stop, in place of the last trade price. It needs version 4 of the rules. */
    public OrderBuilder onMark() {
        order.flags().onMark(true);
        return this;
    }

    /**
     * The account's market maker protection counts its fills, and cancels it. Of several orders, it applies to the latest. It needs
     * version 5 of the rules.
     */
    public OrderBuilder mmp() {
        order.flags().mmp(true);
        return this;
    }

    /**
     * Cancel-on-disconnect leaves it in place. Of several orders, it applies to the latest, so call it after {@link #stopLoss} to keep
     * that stop. It needs version 5 of the rules.
     */
    public OrderBuilder keepOnDisconnect() {
        order.flags().keepOnDisconnect(true);
        return this;
    }

    /** A market order. */
    public OrderBuilder market() {
        return type(OrdType.MARKET);
    }

    /** Trades at the best opposite price only, and rests there. */
    public OrderBuilder marketToLimit() {
        return type(OrdType.MARKET_TO_LIMIT);
    }

    /** A stop order, with a limit a stop-limit order; or the first stop price of a trailing stop. */
    public OrderBuilder stop(long stopPrice) {
        order.stopPx(stopPrice);
        OrdType type = present().ordType();
        boolean isMarket = type == OrdType.NULL_VAL || type == OrdType.MARKET;
        return type(isMarket ? OrdType.STOP : type == OrdType.LIMIT ? OrdType.STOP_LIMIT : type);
    }

    /** A stop that follows the best trade price at this distance. */
    public OrderBuilder trailingStop(long offset, TrailUnit unit) {
        order.trailOffset(offset).trailUnit(unit);
        return type(OrdType.TRAILING_STOP);
    }

    /** A dark order: it enters the book when the market reaches this price, from the side of the last trade price. */
    public OrderBuilder when(long triggerPrice) {
        return stop(triggerPrice).type(OrdType.DARK);
    }

    /** A dark order that waits for a last trade price at or above this one. */
    public OrderBuilder whenAtOrAbove(long triggerPrice) {
        return stop(triggerPrice).type(OrdType.DARK_ABOVE);
    }

    /** A dark order that waits for a last trade price at or below this one. */
    public OrderBuilder whenAtOrBelow(long triggerPrice) {
        return stop(triggerPrice).type(OrdType.DARK_BELOW);
    }

    /** The limit of a dark order is its trigger price plus so many ticks, which may be negative. Not with {@link #limit}. */
    public OrderBuilder offset(long ticks) {
        order.pegOffset(ticks);
        return this;
    }

    /** Follows the best bid, the best ask or their middle. */
    public OrderBuilder pegged(PegType to) {
        return pegged(to, ABSENT);
    }

    /** Follows that price, with so many ticks added; they may be negative. */
    public OrderBuilder pegged(PegType to, long offsetTicks) {
        order.pegType(to).pegOffset(offsetTicks);
        return type(OrdType.PEGGED);
    }

    /** States the order type, in place of what the calls before imply. */
    public OrderBuilder type(OrdType type) {
        order.ordType(type);
        return this;
    }

    /** An iceberg that shows so much at a time. */
    public OrderBuilder display(long quantity) {
        order.displayQty(quantity);
        return this;
    }

    /** Is refused where it would trade on arrival. */
    public OrderBuilder postOnly() {
        order.flags().postOnly(true);
        return this;
    }

    /** States all flags, as the bits of the schema's {@code OrderFlags}. So it also states whether a leg is reduce-only. */
    public OrderBuilder flags(int flags) {
        unstatedLegs &= ~(1 << count - 1);
        orders.putByte(order.flags().offset(), (byte) flags);
        return this;
    }

    /** States the time in force, in place of {@code DAY} or of what the calls before imply. */
    public OrderBuilder timeInForce(TimeInForce timeInForce) {
        if (inheritsExpiry && timeInForce != TimeInForce.GTD) {
            order.expireTime(ABSENT);
        }
        order.timeInForce(timeInForce);
        return this;
    }

    /** Stays over night. */
    public OrderBuilder goodTillCancel() {
        return timeInForce(TimeInForce.GTC);
    }

    /** Expires at this engine time, in nanoseconds since the epoch. */
    public OrderBuilder goodTill(long expireTimeNs) {
        inheritsExpiry = false;
        order.expireTime(expireTimeNs);
        return timeInForce(TimeInForce.GTD);
    }

    /** Trades what it can at once; the rest is cancelled. */
    public OrderBuilder immediateOrCancel() {
        return timeInForce(TimeInForce.IOC);
    }

    /** Immediate or cancel, and only if at least so much can trade. */
    public OrderBuilder atLeast(long minQuantity) {
        order.minQty(minQuantity);
        return immediateOrCancel();
    }

    /** Trades in full at once, or not at all. */
    public OrderBuilder fillOrKill() {
        return timeInForce(TimeInForce.FOK);
    }

    /** For the next opening auction only. */
    public OrderBuilder atTheOpening() {
        return timeInForce(TimeInForce.AT_THE_OPENING);
    }

    /** For the next closing auction only. */
    public OrderBuilder atTheClose() {
        return timeInForce(TimeInForce.AT_THE_CLOSE);
    }

    /** What happens when it meets an order of its own owner, in place of the participant's default. */
    public OrderBuilder selfTrade(SelfTradePrevention mode) {
        order.selfTradePrevention(mode);
        return this;
    }

    /** Its owner is this group of the participant, from 1, not its account. */
    public OrderBuilder selfTradeGroup(int group) {
        order.selfTradeGroup(group);
        return this;
    }

    /**
     * States a tagged term, such as {@code OrderField.ALGO_ID}; it needs version 3 of the rules. The value of an enumeration is
     * its {@code value()}. {@link Long#MIN_VALUE} removes the term.
     */
    public OrderBuilder term(OrderField tag, long value) {
        tagged[count - 1].set(tag, value);
        return this;
    }

    /**
     * States any field but the text id, and implies nothing else. {@link Long#MIN_VALUE} removes an optional one.
     *
     * @throws IllegalArgumentException for a text, a field that only the exchange sets, or a value that the field cannot hold
     */
    public OrderBuilder set(FieldDefinition field, long value) {
        WireField wire = field.wire();
        if (wire.kind() == FieldKind.TEXT || field.role() == FieldDefinition.Role.STATE) {
            throw new IllegalArgumentException(field.name() + " is not a number that an order states");
        }
        if (field.isTagged()) {
            return term(field.tag(), value);
        }
        wire.put(orders, order.offset(), value == ABSENT ? wire.absent() : value);
        return this;
    }

    /** Begins the other order of a pair, with the side, quantity and time in force of the first until others are said. */
    public OrderBuilder or() {
        require(count == 1, "a pair has two orders");
        return leg(false);
    }

    /**
     * Makes the order the entry of a bracket. Further calls are for the take-profit, until {@link #stopLoss}. A bracket with
     * only one of the two needs version 3 of the rules.
     *
     * <p>Unless a leg states otherwise, it is good till cancelled, and reduce-only in a derivative. An {@code ExchangeSession} first
     * has to ask whether the instrument is one: {@link #send} returns {@code BACK_PRESSURED} until the answer has come.
     */
    public OrderBuilder takeProfit(long limit) {
        require(count == 1, "takeProfit comes right after the entry");
        isBracket = true;
        return leg(true).limit(limit);
    }

    /** Completes a bracket, with or without a take-profit. Further calls are for its stop. */
    public OrderBuilder stopLoss(long stopPrice) {
        return stopLeg().stop(stopPrice);
    }

    /** As {@link #stopLoss}, with a stop that trails from the entry's first fill on. It implies {@link #oneReducesOther}. */
    public OrderBuilder trailingStopLoss(long offset, TrailUnit unit) {
        stopLeg().trailingStop(offset, unit);
        return tagged[0].get(OrderField.CONTINGENCY_TYPE) == ABSENT ? oneReducesOther() : this;
    }

    private OrderBuilder stopLeg() {
        require(count == (isBracket ? PAIR : 1), "stopLoss comes after the entry or after takeProfit");
        require(!hasStopLoss, "a bracket has one stopLoss");
        isBracket = true;
        hasStopLoss = true;
        return leg(true);
    }

    /** A fill of one order of the pair, or of one leg of the bracket, takes as much off the other, and does not cancel it. */
    public OrderBuilder oneReducesOther() {
        return link(ContingencyType.ONE_REDUCES_OTHER);
    }

    /** States how the orders of the pair or bracket are linked, before or after they are said. It needs version 3 of the rules. */
    public OrderBuilder link(ContingencyType type) {
        for (int leg = 0; leg < count; leg++) {
            tagged[leg].set(OrderField.CONTINGENCY_TYPE, type.value());
        }
        return this;
    }

    /** Begins a further day order that takes nothing from the first: two are a pair, three a bracket. */
    public OrderBuilder linkedOrder(int instrumentId) {
        require(count < BRACKET, "a message has three orders at most");
        inheritsShortSale = false;
        inheritsExpiry = false;
        orders.putBytes(count * LENGTH, orders, BRACKET * LENGTH, LENGTH);
        tagged[count].clear();
        order.wrap(orders, count++ * LENGTH).instrumentId(instrumentId);
        return this;
    }

    /** A leg has the owner and the self-trade prevention of the first order, and in a pair also its time in force. */
    private OrderBuilder leg(boolean closes) {
        OrderEntryDecoder first = view.wrap(orders, 0);
        linkedOrder(first.instrumentId());
        order.side((first.side() == Side.BUY) != closes ? Side.BUY : Side.SELL)
                .orderQty(first.orderQty())
                .selfTradeGroup(first.selfTradeGroup())
                .selfTradePrevention(first.selfTradePrevention());
        if (closes) {
            order.timeInForce(TimeInForce.GTC);
            unstatedLegs |= 1 << count - 1;
        } else {
            order.timeInForce(first.timeInForce()).expireTime(first.expireTime());
            inheritsExpiry = true;
        }
        inheritsShortSale = !closes && first.flags().shortSale();
        order.flags().shortSale(inheritsShortSale);
        if (!tagged[0].isEmpty()) {
            inheritTaggedTerms();
        }
        return this;
    }

    private void inheritTaggedTerms() {
        List<FieldDefinition> fields = DataDictionary.taggedFields();
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).role() == FieldDefinition.Role.INHERITED) {
                term(fields.get(i).tag(), tagged[0].get(fields.get(i).tag()));
            }
        }
    }

    /**
     * Sends the order. After a negative result nothing was sent, and the call can be repeated.
     *
     * @return clientSeq, with a {@code Trader} the id of the dialog; or a negative result
     * @throws IllegalStateException if an order has no side or no type, or a reduce-only entry has a leg that states nothing
     */
    public long send() {
        if (isBracket && count == PAIR) {
            require(
                    tagged[0].get(OrderField.CONTINGENCY_TYPE) != ContingencyType.ONE_CANCELS_OTHER.value(),
                    "a bracket in which one cancels the other needs takeProfit and stopLoss");
            link(ContingencyType.ONE_TRIGGERS_OTHER);
        }
        for (int i = count - 1; i >= 0; i--) {
            require(view.wrap(orders, i * LENGTH).side() != Side.NULL_VAL, "an order needs buy or sell");
            require(view.ordType() != OrdType.NULL_VAL, "an order needs a type: limit, market, stop, ...");
        }
        require(
                unstatedLegs == 0 || !view.flags().reduceOnly(),
                "the legs of a reduce-only entry would open the position again: call reduceOnly(false) for each, or leave them out");
        MessageEncoderFlyweight message =
                count == BRACKET ? bracket : count == PAIR ? pair : fitsSingle() ? single : extended;
        long result = sender.begin(message);
        if (result < 0) {
            return result;
        }
        header.wrap(message.buffer(), message.offset());
        long firstId = givenId(header.sessionId(), header.clientSeq());
        for (int i = count - 1; i >= 0; i--) {
            long stated = view.wrap(orders, i * LENGTH).clOrdId();
            sentIds[i] = stated == ABSENT ? firstId + i : stated;
        }
        if (message == single) {
            writeSingle();
        } else {
            writeEntries(message);
            writeTaggedTerms(message);
        }
        return sender.send(message);
    }

    /** {@return the client order id that a builder gives the first order of this message} */
    public static long givenId(int sessionId, long clientSeq) {
        return (long) sessionId << SESSION_SHIFT | clientSeq << 2 & (1L << SESSION_SHIFT) - 1;
    }

    /** {@return the client order id of the order that was sent last} */
    public long clOrdId() {
        return clOrdId(0);
    }

    /** {@return the client order id of an order of the pair or bracket that was sent last, counted from 0} */
    public long clOrdId(int index) {
        return sentIds[index];
    }

    /** The shorter message is known to exchanges of all versions. */
    private boolean fitsSingle() {
        return view.minQty() == ABSENT
                && view.trailOffset() == ABSENT
                && view.pegOffset() == ABSENT
                && view.selfTradeGroup() == OrderEntryEncoder.selfTradeGroupNullValue()
                && view.trailUnit() == TrailUnit.NULL_VAL
                && view.pegType() == PegType.NULL_VAL
                && view.selfTradePrevention() == SelfTradePrevention.NULL_VAL
                && view.clOrdText(0) == 0
                && tagged[0].isEmpty();
    }

    private void writeSingle() {
        single.accountId(accountId)
                .clOrdId(sentIds[0])
                .price(view.price())
                .orderQty(view.orderQty())
                .stopPx(view.stopPx())
                .displayQty(view.displayQty())
                .expireTime(view.expireTime())
                .instrumentId(view.instrumentId())
                .side(view.side())
                .ordType(view.ordType())
                .timeInForce(view.timeInForce());
        single.buffer().putByte(single.flags().offset(), (byte) view.flags().getRaw());
    }

    /** The three messages are alike: header, account, and their orders one behind the other. */
    private void writeEntries(MessageEncoderFlyweight message) {
        MutableDirectBuffer buffer = message.buffer();
        int first = extended.wrap(buffer, message.offset())
                .accountId(accountId)
                .order()
                .offset();
        buffer.putBytes(first, orders, 0, count * LENGTH);
        for (int i = 0; i < count; i++) {
            buffer.putLong(
                    first + i * LENGTH + OrderEntryEncoder.clOrdIdEncodingOffset(),
                    sentIds[i],
                    ByteOrder.LITTLE_ENDIAN);
            if ((unstatedLegs & 1 << i) != 0 && sender.knowsDerivatives()) {
                int flags = first + i * LENGTH + OrderEntryEncoder.flagsEncodingOffset();
                buffer.putByte(flags, (byte) (buffer.getByte(flags) | REDUCES_BY_DEFAULT));
            }
        }
    }

    /** Without any, the message stays one that exchanges of version 2 know. */
    private void writeTaggedTerms(MessageEncoderFlyweight message) {
        int terms = 0;
        for (int leg = 0; leg < count; leg++) {
            terms += tagged[leg].count();
        }
        if (terms == 0) {
            return;
        }
        MutableDirectBuffer buffer = message.buffer();
        messageHeader
                .wrap(buffer, message.offset() - MessageHeaderEncoder.ENCODED_LENGTH)
                .version(TaggedTerms.VERSION);
        int group = message.limit();
        TaggedTerms.beginGroup(buffer, group);
        for (int leg = 0; leg < count; leg++) {
            message.limit(tagged[leg].appendTo(buffer, group, leg));
        }
    }

    private OrderEntryDecoder present() {
        return view.wrap(orders, order.offset());
    }

    /** A character that the wire cannot carry becomes one that the exchange refuses, never another valid one. */
    static void putText(MutableDirectBuffer buffer, int offset, CharSequence text) {
        if (text.length() > MessageLimits.MAX_CL_ORD_TEXT_LENGTH) {
            throw new IllegalArgumentException(
                    "the text id '" + text + "' has more than " + MessageLimits.MAX_CL_ORD_TEXT_LENGTH + " characters");
        }
        buffer.setMemory(offset, MessageLimits.MAX_CL_ORD_TEXT_LENGTH, (byte) 0);
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            buffer.putByte(
                    offset + i, character == 0 || character > Byte.MAX_VALUE ? Byte.MAX_VALUE : (byte) character);
        }
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalStateException(rule);
        }
    }
}
