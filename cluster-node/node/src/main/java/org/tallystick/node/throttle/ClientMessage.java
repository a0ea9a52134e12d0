package org.tallystick.node.throttle;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.cluster.client.AeronCluster;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.AuctionIndicativeRequestDecoder;
import org.tallystick.codecs.entry.BlockHashDecoder;
import org.tallystick.codecs.entry.BlockRequestDecoder;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.EstablishDecoder;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.entry.HashRequestDecoder;
import org.tallystick.codecs.entry.KeyListRequestDecoder;
import org.tallystick.codecs.entry.KillRequestDecoder;
import org.tallystick.codecs.entry.ListRequestDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.MassQuoteDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NegotiateDecoder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderReduceRequestDecoder;
import org.tallystick.codecs.entry.RetransmitRequestDecoder;
import org.tallystick.codecs.entry.RulesUpgradeDecoder;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.entry.SequenceFillDecoder;
import org.tallystick.codecs.entry.TerminateDecoder;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ListKind;

/** What the throttle reads of a message that nobody has validated yet. The bytes begin with Aeron's session header. */
final class ClientMessage {
    /** No session has this number. */
    static final int NO_SESSION = 0;

    /** The cost of a message that may make the engine visit thousands of orders or reports. An order costs 1. */
    static final int COST_OF_A_SEARCH = 16;

    private static final int BYTES_PER_COST = 128;
    private static final int HEADER = AeronCluster.SESSION_HEADER_LENGTH;
    private static final int BODY = HEADER + MessageHeaderDecoder.ENCODED_LENGTH;

    private DirectBuffer buffer;
    private int offset;
    private int length;
    private int templateId;

    ClientMessage wrap(DirectBuffer bytes, int first, int count) {
        buffer = bytes;
        offset = first;
        length = count;
        templateId = count < BODY
                ? 0
                : bytes.getShort(first + HEADER + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
        return this;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int offset() {
        return offset;
    }

    int length() {
        return length;
    }

    /** The engine refuses such a message, whatever it holds. */
    boolean isTooLong() {
        return length - HEADER > MessageLimits.MAX_CLIENT_MESSAGE_LENGTH;
    }

    /** Whether it is what an idle session sends once a second. */
    boolean isHeartbeat() {
        return templateId == SequenceDecoder.TEMPLATE_ID && length == BODY + SequenceDecoder.BLOCK_LENGTH;
    }

    /** The session that it claims to be of. */
    int sessionId() {
        int field = switch (templateId) {
            case NegotiateDecoder.TEMPLATE_ID,
                    GenesisDecoder.TEMPLATE_ID,
                    BlockHashDecoder.TEMPLATE_ID,
                    RulesUpgradeDecoder.TEMPLATE_ID -> length;
            case EstablishDecoder.TEMPLATE_ID -> EstablishDecoder.sessionIdEncodingOffset();
            case SequenceDecoder.TEMPLATE_ID -> SequenceDecoder.sessionIdEncodingOffset();
            case SequenceFillDecoder.TEMPLATE_ID -> SequenceFillDecoder.sessionIdEncodingOffset();
            case RetransmitRequestDecoder.TEMPLATE_ID -> RetransmitRequestDecoder.sessionIdEncodingOffset();
            case TerminateDecoder.TEMPLATE_ID -> TerminateDecoder.sessionIdEncodingOffset();
            default -> CommandHeaderDecoder.sessionIdEncodingOffset();
        };
        return BODY + field + Integer.BYTES > length ? NO_SESSION : buffer.getInt(offset + BODY + field, LITTLE_ENDIAN);
    }

    MessageKind kind() {
        return switch (templateId) {
            case NewOrderSingleDecoder.TEMPLATE_ID,
                    NewOrderExtendedDecoder.TEMPLATE_ID,
                    NewOrderPairDecoder.TEMPLATE_ID,
                    NewOrderBracketDecoder.TEMPLATE_ID,
                    OrderCancelReplaceRequestDecoder.TEMPLATE_ID,
                    MassQuoteDecoder.TEMPLATE_ID -> MessageKind.ORDER;
            case OrderCancelRequestDecoder.TEMPLATE_ID, OrderReduceRequestDecoder.TEMPLATE_ID -> MessageKind.CANCEL;
            case OrderChangeRequestDecoder.TEMPLATE_ID -> kindOfChange();
            case OrderMassCancelRequestDecoder.TEMPLATE_ID,
                    MassCancelRequestDecoder.TEMPLATE_ID,
                    BlockRequestDecoder.TEMPLATE_ID,
                    KillRequestDecoder.TEMPLATE_ID,
                    TerminateDecoder.TEMPLATE_ID -> MessageKind.STOP;
            default -> MessageKind.OTHER;
        };
    }

    private MessageKind kindOfChange() {
        int field = BODY + OrderChangeRequestDecoder.kindEncodingOffset();
        int kind = field < length ? buffer.getByte(offset + field) : 0;
        if (kind == ChangeKind.CANCEL.value() || kind == ChangeKind.REDUCE.value()) {
            return MessageKind.CANCEL;
        }
        return kind == ChangeKind.REPLACE.value() ? MessageKind.ORDER : MessageKind.OTHER;
    }

    /** How many plain orders it weighs, in the engine's time or in the log's bytes. */
    int cost() {
        int ofLength = Math.max(1, (length - HEADER) / BYTES_PER_COST);
        return isSearch() ? Math.max(COST_OF_A_SEARCH, ofLength) : ofLength;
    }

    /** How many messages it counts as under a rate limit. */
    int count() {
        return 1 + (length - HEADER - 1) / MessageLimits.MAX_CLIENT_MESSAGE_LENGTH;
    }

    private boolean isSearch() {
        return switch (templateId) {
            case OrderMassCancelRequestDecoder.TEMPLATE_ID,
                    MassCancelRequestDecoder.TEMPLATE_ID,
                    KillRequestDecoder.TEMPLATE_ID,
                    RetransmitRequestDecoder.TEMPLATE_ID,
                    KeyListRequestDecoder.TEMPLATE_ID,
                    AuctionIndicativeRequestDecoder.TEMPLATE_ID,
                    HashRequestDecoder.TEMPLATE_ID -> true;
            case ListRequestDecoder.TEMPLATE_ID -> !isEmptyList();
            default -> false;
        };
    }

    /** A gateway asks for the empty list with every read. */
    private boolean isEmptyList() {
        int field = BODY + ListRequestDecoder.listEncodingOffset();
        return field < length && buffer.getByte(offset + field) == ListKind.NOTHING.value();
    }
}
