package org.tallystick.client.order;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.MassCancelRequestEncoder;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.Side;

/**
 * Builds a mass cancel of the live orders that meet all stated conditions. Without a condition, all orders of the
 * sender's participant are cancelled. Needs version 3 of the exchange's rules. The response is a
 * {@code MassCancelReport} after the orders' execution reports, or a {@code BusinessMessageReject}.
 *
 * <pre>{@code
 * session.cancelWhere().instrument(ABC).side(Side.SELL).send();
 * session.cancelWhere().orderIds(17, 18, 23).send();
 * }</pre>
 *
 * <p>A session reuses one builder, which allocates nothing. Send one request before you begin the next.
 */
public final class MassCancelBuilder {
    private static final long ABSENT = Long.MIN_VALUE;
    private static final int NO_ID = Integer.MIN_VALUE;

    private final MessageSender sender;
    private final MassCancelRequestEncoder message = new MassCancelRequestEncoder();
    private final CommandHeaderDecoder header = new CommandHeaderDecoder();
    private final long[] ids = new long[MessageLimits.MAX_GROUP_ENTRIES];

    private int defaultAccountId;
    private long massCancelId;
    private int participantId;
    private int accountId;
    private int sessionId;
    private int instrumentId;
    private Side side;
    private boolean isForAll;
    private OrderIdKind idKind;
    private int idCount;

    /** Creates a builder, for the library. Programs call {@code cancelWhere()} on a session or a trader. */
    public MassCancelBuilder(MessageSender sender) {
        this.sender = sender;
    }

    /** Clears all conditions. The default account applies only to {@link #clOrdIds}. */
    public MassCancelBuilder begin(int defaultAccountId) {
        this.defaultAccountId = defaultAccountId;
        massCancelId = ABSENT;
        participantId = NO_ID;
        accountId = NO_ID;
        sessionId = NO_ID;
        instrumentId = NO_ID;
        side = Side.NULL_VAL;
        isForAll = false;
        idKind = OrderIdKind.NULL_VAL;
        idCount = 0;
        return this;
    }

    /**
     * Sets the id, 1 or more, that the {@code MassCancelReport} echoes. By default, and always with a {@code Trader},
     * the library assigns a unique id.
     */
    public MassCancelBuilder id(long massCancelId) {
        this.massCancelId = massCancelId;
        return this;
    }

    /** Selects only the orders of this participant. Only an operator may name another participant. */
    public MassCancelBuilder participant(int participantId) {
        this.participantId = participantId;
        return this;
    }

    /** Selects the orders of all participants, unless a participant, account or session is set. For operators. */
    public MassCancelBuilder allParticipants() {
        isForAll = true;
        return this;
    }

    /** Selects only the orders of this account. */
    public MassCancelBuilder account(int accountId) {
        this.accountId = accountId;
        return this;
    }

    /** Selects only the orders that this session entered. */
    public MassCancelBuilder session(int sessionId) {
        this.sessionId = sessionId;
        return this;
    }

    /** Selects only the orders in this instrument. */
    public MassCancelBuilder instrument(int instrumentId) {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Selects only the orders of this side; null selects both sides. */
    public MassCancelBuilder side(Side side) {
        this.side = side == null ? Side.NULL_VAL : side;
        return this;
    }

    /**
     * Selects only the orders with these exchange-assigned order ids. Replaces any earlier list of ids.
     *
     * @throws IllegalArgumentException for more than 100 ids
     */
    public MassCancelBuilder orderIds(long... orderIds) {
        return list(OrderIdKind.ORDER_ID, orderIds);
    }

    /**
     * Selects only the orders with these client order ids, in the {@link #account} or else the default account.
     * Replaces any earlier list of ids.
     *
     * @throws IllegalArgumentException for more than 100 ids
     */
    public MassCancelBuilder clOrdIds(long... clOrdIds) {
        return list(OrderIdKind.CL_ORD_ID, clOrdIds);
    }

    private MassCancelBuilder list(OrderIdKind kind, long... listed) {
        if (listed.length > ids.length) {
            throw new IllegalArgumentException(
                    "a mass cancel lists " + ids.length + " ids at most, not " + listed.length);
        }
        System.arraycopy(listed, 0, ids, 0, listed.length);
        idCount = listed.length;
        idKind = kind;
        return this;
    }

    /**
     * Sends the mass cancel, without blocking.
     *
     * @return the message's sequence number, or with a {@code Trader} an id of the request. After a negative result of
     *     {@link org.tallystick.client.ExchangeSession}, nothing was sent, and the call can be repeated
     */
    public long send() {
        long result = sender.begin(message);
        if (result < 0) {
            return result;
        }
        header.wrap(message.buffer(), message.offset());
        message.massCancelId(
                        massCancelId == ABSENT
                                ? OrderBuilder.givenId(header.sessionId(), header.clientSeq())
                                : massCancelId)
                .participantId(participantId)
                .accountId(accountId == NO_ID && idKind == OrderIdKind.CL_ORD_ID ? defaultAccountId : accountId)
                .targetSessionId(sessionId)
                .instrumentId(instrumentId)
                .side(side)
                .allParticipants((short) (isForAll ? 1 : 0))
                .idKind(idKind);
        MassCancelRequestEncoder.IdsEncoder listed = message.idsCount(idCount);
        for (int i = 0; i < idCount; i++) {
            listed.next().listedId(ids[i]);
        }
        return sender.send(message);
    }
}
