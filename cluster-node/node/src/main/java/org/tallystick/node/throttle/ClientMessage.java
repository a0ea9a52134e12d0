package org.tallystick.node.throttle;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.cluster.client.AeronCluster;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.internal.RowReader;
import org.tallystick.codecs.bundle.internal.RowWriter;
import org.tallystick.codecs.entry.AuctionIndicativeRequestDecoder;
import org.tallystick.codecs.entry.BlockHashDecoder;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.CommandRowsDecoder;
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
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestDecoder;
import org.tallystick.codecs.entry.RetransmitRequestDecoder;
import org.tallystick.codecs.entry.RowKind;
import org.tallystick.codecs.entry.RulesUpgradeDecoder;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.entry.SequenceFillDecoder;
import org.tallystick.codecs.entry.TerminateDecoder;
import org.tallystick.codecs.internal.Urgency;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ListKind;

/**
 * What the throttle reads of a message that nobody has validated yet. The bytes begin with Aeron's session header. Of
 * {@code CommandRows}, it shows a range of rows: at first all.
 */
final class ClientMessage {
    /** No session has this number. */
    static final int NO_SESSION = 0;

    /** The cost of a message that may make the engine visit thousands of orders or reports. An order costs 1. */
    static final int COST_OF_A_SEARCH = 16;

    private static final int BYTES_PER_COST = 128;
    private static final int HEADER = AeronCluster.SESSION_HEADER_LENGTH;
    private static final int BODY = HEADER + MessageHeaderDecoder.ENCODED_LENGTH;

    private final RowReader rows = new RowReader();
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private int templateId;
    private MessageKind kind;

    /** Whether it holds undamaged rows, whatever the rules are. */
    private boolean isRows;

    private int firstRow;
    private int count;
    private boolean areRowsKnown;
    private boolean isAttached;

    ClientMessage wrap(DirectBuffer bytes, int first, int size) {
        buffer = bytes;
        offset = first;
        length = size;
        templateId = size < BODY
                ? 0
                : bytes.getShort(first + HEADER + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
        isRows = claimsRows() && rows.readAsSent(bytes, first + HEADER, size - HEADER);
        firstRow = 0;
        count = isRows ? rows.count() : 1;
        kind = kindOfTemplate();
        return this;
    }

    /** Adds what the bytes do not say: whether its session is attached to its connection, and the rules know rows. */
    void inContext(boolean hasAttachment, boolean takesRows, boolean takesMarkedRows) {
        isAttached = hasAttachment;
        areRowsKnown = rows.hasMarks() ? takesMarkedRows : takesRows;
    }

    /** Whether it has the template of rows; they may be damaged. */
    boolean claimsRows() {
        return templateId == CommandRowsDecoder.TEMPLATE_ID;
    }

    /** Whether the engine will take each row as a command. Otherwise it rejects the whole as one message. */
    boolean hasRowCommands() {
        return isRows && areRowsKnown;
    }

    /** Its rows, or 1. An upgrade of the rules does not change this while it waits. */
    int count() {
        return count;
    }

    int commands() {
        return hasRowCommands() ? count : 1;
    }

    void skipRows(int skipped) {
        firstRow += skipped;
        count -= skipped;
    }

    void keepCommands(int kept) {
        count = hasRowCommands() ? kept : count;
    }

    /** Whether the log needs {@link #copyRows} in place of the bytes: for a part of the rows, or for a lower version. */
    boolean needsCopy() {
        return isRows && (count != rows.count() || rows.overstatesVersion());
    }

    boolean reachesEnd() {
        return !isRows || firstRow + count == rows.count();
    }

    /** The range as a message of its own, without a session header. */
    DirectBuffer copyRows(RowWriter to) {
        to.clear();
        for (int i = 0; i < count; i++) {
            to.add(rows, firstRow + i);
        }
        return to.asRows();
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

    /** The engine rejects such a message, whatever it contains. */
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
            case CommandRowsDecoder.TEMPLATE_ID -> CommandRowsDecoder.sessionIdEncodingOffset();
            default -> CommandHeaderDecoder.sessionIdEncodingOffset();
        };
        return BODY + field + Integer.BYTES > length ? NO_SESSION : buffer.getInt(offset + BODY + field, LITTLE_ENDIAN);
    }

    /** The kind of one of its {@link #commands}. */
    MessageKind kind(int command) {
        if (!hasRowCommands()) {
            return kind;
        }
        return isCancelRow(command) ? MessageKind.CANCEL : MessageKind.ORDER;
    }

    /** How many of its {@link #count} cancel or reduce an order. */
    int cancels() {
        int cancels = kind == MessageKind.CANCEL ? 1 : 0;
        for (int i = 0; isRows && i < count; i++) {
            cancels += isCancelRow(i) ? 1 : 0;
        }
        return cancels;
    }

    boolean isStop() {
        return kind == MessageKind.STOP;
    }

    boolean isTrading() {
        return isAttached && (hasRowCommands() || kind == MessageKind.ORDER || kind == MessageKind.CANCEL);
    }

    private boolean isCancelRow(int index) {
        RowKind ofRow = rows.shape(firstRow + index).kind();
        return ofRow == RowKind.CANCEL || ofRow == RowKind.REDUCE;
    }

    private MessageKind kindOfTemplate() {
        return switch (templateId) {
            case NewOrderSingleDecoder.TEMPLATE_ID,
                    NewOrderExtendedDecoder.TEMPLATE_ID,
                    NewOrderPairDecoder.TEMPLATE_ID,
                    NewOrderBracketDecoder.TEMPLATE_ID,
                    OrderCancelReplaceRequestDecoder.TEMPLATE_ID,
                    MassQuoteDecoder.TEMPLATE_ID -> MessageKind.ORDER;
            default ->
                switch (Urgency.of(buffer, offset + HEADER, length - HEADER)) {
                    case CANCEL -> MessageKind.CANCEL;
                    case STOP -> MessageKind.STOP;
                    case NONE -> isReplacingChange() ? MessageKind.ORDER : MessageKind.OTHER;
                };
        };
    }

    private boolean isReplacingChange() {
        int field = BODY + OrderChangeRequestDecoder.kindEncodingOffset();
        return templateId == OrderChangeRequestDecoder.TEMPLATE_ID
                && field < length
                && buffer.getByte(offset + field) == ChangeKind.REPLACE.value();
    }

    /** How many plain orders it weighs, in the engine's time or in the log's bytes. */
    int cost() {
        if (isRows) {
            return count;
        }
        int ofLength = Math.max(1, (length - HEADER) / BYTES_PER_COST);
        return isSearch() ? Math.max(COST_OF_A_SEARCH, ofLength) : ofLength;
    }

    /** Whether it gets no spare capacity: a search may take far longer than its cost, and no trade needs the others. */
    boolean isCostly() {
        return !isAttached || isSearch();
    }

    /** How many messages each of its commands counts as under a rate limit. */
    int tokensOfCommand() {
        return 1 + (length - HEADER - 1) / MessageLimits.MAX_CLIENT_MESSAGE_LENGTH;
    }

    private boolean isSearch() {
        return switch (templateId) {
            case OrderMassCancelRequestDecoder.TEMPLATE_ID,
                    MassCancelRequestDecoder.TEMPLATE_ID,
                    KillRequestDecoder.TEMPLATE_ID,
                    RetransmitRequestDecoder.TEMPLATE_ID,
                    KeyListRequestDecoder.TEMPLATE_ID -> true;
            default -> isQuery();
        };
    }

    /** Whether it is a search that can take milliseconds, and that the engine's work budget does not limit. */
    boolean isQuery() {
        return switch (templateId) {
            case AuctionIndicativeRequestDecoder.TEMPLATE_ID, HashRequestDecoder.TEMPLATE_ID -> true;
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
