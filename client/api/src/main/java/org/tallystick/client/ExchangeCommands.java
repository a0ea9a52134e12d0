package org.tallystick.client;

import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.client.order.AlertBuilder;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.Listing;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.client.order.MessageSender;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.entry.AccountDefinitionEncoder;
import org.tallystick.codecs.entry.AuctionIndicativeRequestEncoder;
import org.tallystick.codecs.entry.CalendarRequestEncoder;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.HashRequestEncoder;
import org.tallystick.codecs.entry.InstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.KeyListRequestEncoder;
import org.tallystick.codecs.entry.KeyRegistrationEncoder;
import org.tallystick.codecs.entry.KeyRevocationEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestEncoder;
import org.tallystick.codecs.entry.OrderCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderReduceRequestEncoder;
import org.tallystick.codecs.entry.OrderStatusRequestEncoder;
import org.tallystick.codecs.entry.ParticipantDefinitionEncoder;
import org.tallystick.codecs.entry.SelfTradeDefaultRequestEncoder;
import org.tallystick.codecs.entry.TradingPhaseRequestEncoder;
import org.tallystick.codecs.entry.UncrossRequestEncoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Writes every sequenced message that a client sends, as SBE. Every method that sends one returns its {@code clientSeq}, 1
 * or more, or a negative result; then nothing was sent. Prices and quantities are in the smallest unit of the
 * instrument's decimals.
 */
public abstract class ExchangeCommands {
    /** Value of an optional number that is not given. */
    public static final long ABSENT = Long.MIN_VALUE;

    /** Value of an optional id that is not given. */
    public static final int NO_ID = Integer.MIN_VALUE;

    /** Order flag: rejected where it would trade on arrival (FIX 18=6). */
    public static final int POST_ONLY = 1;

    /** Order flag: may only reduce a position. */
    public static final int REDUCE_ONLY = 1 << 1;

    /** Order flag: sell short (FIX 54=5). */
    public static final int SHORT_SALE = 1 << 2;

    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandHeaderEncoder command = new CommandHeaderEncoder();
    private final NewOrderSingleEncoder newOrder = new NewOrderSingleEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();
    private final OrderReduceRequestEncoder reduce = new OrderReduceRequestEncoder();
    private final OrderMassCancelRequestEncoder massCancel = new OrderMassCancelRequestEncoder();
    private final OrderStatusRequestEncoder status = new OrderStatusRequestEncoder();
    private final ParticipantDefinitionEncoder participant = new ParticipantDefinitionEncoder();
    private final AccountDefinitionEncoder account = new AccountDefinitionEncoder();
    private final InstrumentDefinitionEncoder instrument = new InstrumentDefinitionEncoder();
    private final TradingPhaseRequestEncoder phaseRequest = new TradingPhaseRequestEncoder();
    private final UncrossRequestEncoder uncrossRequest = new UncrossRequestEncoder();
    private final AuctionIndicativeRequestEncoder indicativeRequest = new AuctionIndicativeRequestEncoder();
    private final HashRequestEncoder hashRequest = new HashRequestEncoder();
    private final SelfTradeDefaultRequestEncoder selfTradeDefault = new SelfTradeDefaultRequestEncoder();
    private long transactTimeNs = ABSENT;
    private int defaultAccountId = 1;

    // Made when they are first asked for.
    private OrderBuilder orderBuilder;
    private ChangeBuilder changeBuilder;
    private AlertBuilder alertBuilder;
    private QuoteBuilder quoteBuilder;
    private MassCancelBuilder massCancelBuilder;

    /** Makes a writer whose messages carry no time. */
    protected ExchangeCommands() {}

    /** {@return where there is room for one message in {@link #buffer}, negative where there is none now} */
    protected abstract int claim();

    /** {@return the buffer that messages are written to} */
    protected abstract MutableDirectBuffer buffer();

    /**
     * Fills the header of the message that is being written, all but its time.
     *
     * @param command the header
     */
    protected abstract void begin(CommandHeaderEncoder command);

    /**
     * Sends the message that was written.
     *
     * @param offset that {@link #claim} returned
     * @param length of the message in bytes, SBE header included
     * @return clientSeq or a negative result
     */
    protected abstract long send(int offset, int length);

    /** {@return why there was no room, a negative result} */
    protected abstract long refusal();

    /** {@return the clientSeq that the next message will have} */
    public abstract long nextClientSeq();

    /** Makes room for a message and fills its headers; false where there is none. All begin with the command header. */
    private boolean begin(MessageEncoderFlyweight message) {
        int offset = claim();
        if (offset < 0) {
            return false;
        }
        header.wrap(buffer(), offset)
                .blockLength(message.sbeBlockLength())
                .templateId(message.sbeTemplateId())
                .schemaId(message.sbeSchemaId())
                .version(message.sbeSchemaVersion());
        message.wrap(buffer(), offset + HEADER_LENGTH);
        begin(command.wrap(buffer(), offset + HEADER_LENGTH));
        command.transactTime(transactTimeNs);
        return true;
    }

    /** Writes and sends a message that is not sent often. */
    private long send(MessageEncoderFlyweight message, Runnable fields) {
        if (!begin(message)) {
            return refusal();
        }
        fields.run();
        return send(message);
    }

    private long send(MessageEncoderFlyweight message) {
        return send(message.offset() - HEADER_LENGTH, HEADER_LENGTH + message.encodedLength());
    }

    /**
     * Sets the time that the messages from now on carry; in clock mode FLOW it becomes engine time.
     *
     * @param timeNs nanoseconds since the epoch, or {@link #ABSENT}
     */
    public void transactTimeNs(long timeNs) {
        transactTimeNs = timeNs;
    }

    private final class Sender implements MessageSender {
        @Override
        public long begin(MessageEncoderFlyweight message) {
            return ExchangeCommands.this.begin(message) ? 0 : refusal();
        }

        @Override
        public long send(MessageEncoderFlyweight message) {
            return ExchangeCommands.this.send(message);
        }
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

    /**
     * Replaces the steps of a calendar from an instant on; role operator. An {@code AdminReport} answers it.
     *
     * @param name       of the calendar, which its first message creates
     * @param fromTimeNs steps at or after it are removed; {@link #ABSENT}: all
     * @param steps      up to 64, in the order of their times
     * @return clientSeq or a negative result
     */
    public long calendar(String name, long fromTimeNs, List<ScheduledStep> steps) {
        CalendarRequestEncoder message = new CalendarRequestEncoder();
        return send(
                message, () -> ScheduledStep.write(steps, message.calendar(name).fromTime(fromTimeNs)));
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
     * Sends any operator command of the data dictionary. An {@code AdminReport} answers it.
     *
     * @param operatorCommand with its values
     * @return clientSeq or a negative result
     * @throws IllegalArgumentException where a required value is left out; nothing was sent
     */
    public long command(OperatorCommand operatorCommand) {
        MutableDirectBuffer message = new ExpandableArrayBuffer();
        int length = operatorCommand.encode(message, 0);
        command.wrap(message, HEADER_LENGTH).transactTime(transactTimeNs);
        return sendAgain(message, 0, length);
    }

    /**
     * Sets the self-trade prevention of a participant's orders that state none; role operator, or the participant itself.
     *
     * @param participantId participant
     * @param mode          from now on
     * @return clientSeq or a negative result
     */
    public long selfTradeDefault(int participantId, SelfTradePrevention mode) {
        return send(
                selfTradeDefault,
                () -> selfTradeDefault.participantId(participantId).selfTradePrevention(mode));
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
     * @param flags        {@link #POST_ONLY}, {@link #REDUCE_ONLY}, {@link #SHORT_SALE}, or 0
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
                status,
                () -> status.accountId(accountId)
                        .origClOrdId(origClOrdId)
                        .orderId(orderId)
                        .instrumentId(instrumentId));
    }

    /**
     * Defines a participant; role operator.
     *
     * @param participantId chosen by the operator, from 1
     * @param name          of the participant
     * @param roles         bits of the roles, as in the schema's {@code Roles}
     * @param represents    with role gateway, the participants whose sessions it may attach; at most 100
     * @return clientSeq or a negative result
     */
    public long defineParticipant(int participantId, String name, int roles, int... represents) {
        if (!begin(participant)) {
            return refusal();
        }
        participant.participantId(participantId).name(name);
        participant.roles().clear();
        buffer().putShort(participant.roles().offset(), (short) roles, ByteOrder.LITTLE_ENDIAN);
        ParticipantDefinitionEncoder.RepresentsEncoder group = participant.representsCount(represents.length);
        for (int represented : represents) {
            group.next().participantId(represented);
        }
        return send(participant);
    }

    /**
     * Defines an account; role operator.
     *
     * @param accountId     chosen by the operator, from 1
     * @param participantId owner
     * @param name          unique among the participant's accounts; empty for the anonymous one
     * @return clientSeq or a negative result
     */
    public long defineAccount(int accountId, int participantId, String name) {
        return send(
                account,
                () -> account.accountId(accountId).participantId(participantId).name(name));
    }

    /**
     * Defines an instrument, which begins CLOSED; role operator.
     *
     * @param instrumentId  chosen by the operator, from 1
     * @param symbol        at most 24 characters
     * @param description   at most 40 characters, may be empty
     * @param kind          of the instrument
     * @param priceDecimals 0 to 18
     * @param tickSize      in the smallest unit of the price
     * @param qtyDecimals   0 to 18
     * @param lotSize       in the smallest unit of the quantity
     * @param minQty        least quantity of an order
     * @param maxQty        greatest quantity of an order
     * @return clientSeq or a negative result
     */
    public long defineInstrument(
            int instrumentId,
            String symbol,
            String description,
            InstrumentKind kind,
            int priceDecimals,
            long tickSize,
            int qtyDecimals,
            long lotSize,
            long minQty,
            long maxQty) {
        return send(
                instrument,
                () -> instrument
                        .instrumentId(instrumentId)
                        .tickSize(tickSize)
                        .lotSize(lotSize)
                        .minQty(minQty)
                        .maxQty(maxQty)
                        .priceDecimals((short) priceDecimals)
                        .qtyDecimals((short) qtyDecimals)
                        .kind(kind)
                        .symbol(symbol)
                        .description(description));
    }

    /**
     * Sets the trading phase of an instrument; role operator.
     *
     * @param instrumentId instrument
     * @param phase        from now on
     * @return clientSeq or a negative result
     */
    public long tradingPhase(int instrumentId, TradingPhase phase) {
        return send(phaseRequest, () -> phaseRequest.instrumentId(instrumentId).phase(phase));
    }

    /**
     * Uncrosses an instrument's book; role operator.
     *
     * @param instrumentId instrument
     * @param price        auction price, {@link #ABSENT}: computed
     * @return clientSeq or a negative result
     */
    public long uncross(int instrumentId, long price) {
        return send(
                uncrossRequest, () -> uncrossRequest.instrumentId(instrumentId).price(price));
    }

    /**
     * Asks what an uncross would do now.
     *
     * @param instrumentId instrument
     * @return clientSeq or a negative result
     */
    public long indicative(int instrumentId) {
        return send(indicativeRequest, () -> indicativeRequest.instrumentId(instrumentId));
    }

    /**
     * Asks for the market hash and the state hash; role operator or auditor.
     *
     * @return clientSeq or a negative result
     */
    public long hash() {
        return send(hashRequest, () -> {});
    }

    /**
     * Registers a public key; needs a key with role admin. The {@code AdminReport} has its number.
     *
     * @param participant name of its participant
     * @param client      which of the participant's clients has it; each may have two live keys
     * @param key         the public half
     * @param roles       one or more
     * @return clientSeq or a negative result
     */
    public long registerKey(String participant, String client, VerifyingKey key, Set<KeyRole> roles) {
        KeyRegistrationEncoder message = new KeyRegistrationEncoder();
        return send(
                message,
                () -> KeyRole.encode(
                        KeyRole.bits(roles),
                        message.participant(participant)
                                .client(client)
                                .publicKey(key.hex())
                                .roles()));
    }

    /**
     * Revokes a key for ever, and cuts its connections; needs a key with role admin.
     *
     * @param key the public half
     * @return clientSeq or a negative result
     */
    public long revokeKey(VerifyingKey key) {
        KeyRevocationEncoder message = new KeyRevocationEncoder();
        return send(message, () -> message.publicKey(key.hex()));
    }

    /**
     * Asks for up to 16 keys. An {@code AdminReport} follows them; its entity, if it has one, is the number to go on with.
     *
     * @param fromKeyId 1 for the first
     * @return clientSeq or a negative result
     */
    public long listKeys(int fromKeyId) {
        KeyListRequestEncoder message = new KeyListRequestEncoder();
        return send(message, () -> message.fromKeyId(fromKeyId));
    }

    /**
     * Sends a sequenced message that was encoded earlier, with its own transact time. Only token, {@code clientSeq} and
     * session number become those of this session.
     *
     * @param message holding it
     * @param offset  of its SBE header
     * @param length  in bytes, header included
     * @return clientSeq or a negative result
     */
    public long sendAgain(DirectBuffer message, int offset, int length) {
        int at = claim();
        if (at < 0) {
            return refusal();
        }
        buffer().putBytes(at, message, offset, length);
        begin(command.wrap(buffer(), at + MessageHeaderEncoder.ENCODED_LENGTH));
        return send(at, length);
    }
}
