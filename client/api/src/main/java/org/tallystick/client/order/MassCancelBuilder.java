package org.tallystick.client.order;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.MassCancelRequestEncoder;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.Side;

/**
 * Cancels the live orders that meet all stated conditions; without any, all orders of the sender's participant. It
 * needs version 3 of the rules. The response is a {@code MassCancelReport} after the reports of the orders, or a
 * {@code BusinessMessageReject}.
 *
 * <pre>{@code
 * session.cancelWhere().instrument(ABC).side(Side.SELL).send();
 * session.cancelWhere().orderIds(17, 18, 23).send();
 * }</pre>
 *
 * <p>A session has one builder, which allocates nothing.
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

    /** For the library; a program takes the builder of its session. */
    public MassCancelBuilder(MessageSender sender) {
        this.sender = sender;
    }

    /** Forgets all conditions. The default account is only that of {@link #clOrdIds}. */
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

    /** What the report repeats, from 1. Without it, and always with a {@code Trader}, the library gives a unique id. */
    public MassCancelBuilder id(long massCancelId) {
        this.massCancelId = massCancelId;
        return this;
    }

    /** The orders of this participant. Only an operator may name another than its own. */
    public MassCancelBuilder participant(int participantId) {
        this.participantId = participantId;
        return this;
    }

    /** For an operator that names no participant, account or session: the orders of everybody. */
    public MassCancelBuilder allParticipants() {
        isForAll = true;
        return this;
    }

    /** Only the orders of this account. */
    public MassCancelBuilder account(int accountId) {
        this.accountId = accountId;
        return this;
    }

    /** Only the orders that this session entered. */
    public MassCancelBuilder session(int sessionId) {
        this.sessionId = sessionId;
        return this;
    }

    /** Only the orders in this instrument. */
    public MassCancelBuilder instrument(int instrumentId) {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Only the orders of this side; null for both. */
    public MassCancelBuilder side(Side side) {
        this.side = side == null ? Side.NULL_VAL : side;
        return this;
    }

    /** Only the orders with these ids of the exchange. More than 100 are an {@link IllegalArgumentException}. */
    public MassCancelBuilder orderIds(long... orderIds) {
        return list(OrderIdKind.ORDER_ID, orderIds);
    }

    /** As {@link #orderIds}, for client order ids of the stated account, or else of the session's default account. */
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
     * Sends the request. After a negative result nothing was sent, and the call can be repeated.
     *
     * @return clientSeq, with a {@code Trader} an id of the request; or a negative result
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
