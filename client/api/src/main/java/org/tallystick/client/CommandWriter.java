package org.tallystick.client;

import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.schema.OperatorCommand;

/**
 * The base class that encodes a client's sequenced messages; a subclass supplies the buffer and the transport. Every
 * method that sends a message returns the message's sequence number ({@code clientSeq}), 1 or more. A negative result,
 * such as {@link ExchangeSession#BACK_PRESSURED}, means that nothing was sent.
 */
public abstract class CommandWriter {
    /** Value of an optional number that is not given. */
    public static final long ABSENT = Long.MIN_VALUE;

    /** Value of an optional id that is not given. */
    public static final int NO_ID = Integer.MIN_VALUE;

    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandHeaderEncoder command = new CommandHeaderEncoder();
    private long transactTimeNs = ABSENT;

    CommandWriter() {
        // Programs extend ExchangeCommands.
    }

    /**
     * Claims space for one message.
     *
     * @return the offset of the space in {@link #buffer}; negative if there is no space now
     */
    protected abstract int claim();

    /** {@return the buffer that messages are written to} */
    protected abstract MutableDirectBuffer buffer();

    /**
     * Fills the command header of the message that is being written, except for the transact time.
     *
     * @param command the header to fill
     */
    protected abstract void begin(CommandHeaderEncoder command);

    /**
     * Sends the message that was written to {@link #buffer}.
     *
     * @param offset the offset that {@link #claim} returned
     * @param length the message's length in bytes, SBE header included
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    protected abstract long send(int offset, int length);

    /** {@return the negative result that says why {@link #claim} found no space} */
    protected abstract long refusal();

    /** {@return the sequence number ({@code clientSeq}) that the next message will have} */
    public abstract long nextClientSeq();

    /** Claims space for a message and fills its headers; false if there is none. All begin with the command header. */
    final boolean begin(MessageEncoderFlyweight message) {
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
    final <E extends MessageEncoderFlyweight> long send(E message, Consumer<E> fields) {
        if (!begin(message)) {
            return refusal();
        }
        fields.accept(message);
        return send(message);
    }

    final long send(MessageEncoderFlyweight message) {
        return send(message.offset() - HEADER_LENGTH, HEADER_LENGTH + message.encodedLength());
    }

    /**
     * Sets the transact time of all following messages. An exchange in clock mode {@code FLOW} takes engine time from
     * these timestamps.
     *
     * @param timeNs nanoseconds since the epoch, or {@link #ABSENT}
     */
    public void transactTimeNs(long timeNs) {
        transactTimeNs = timeNs;
    }

    /**
     * Sends any operator command that the message schema defines. The response is an {@code AdminReport}.
     *
     * @param operatorCommand the command, with the fields set
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     * @throws IllegalArgumentException if a required field is missing; nothing was sent
     */
    public long command(OperatorCommand operatorCommand) {
        MutableDirectBuffer message = new ExpandableArrayBuffer();
        int length = operatorCommand.encode(message, 0);
        command.wrap(message, HEADER_LENGTH).transactTime(transactTimeNs);
        return sendAgain(message, 0, length);
    }

    /**
     * Sends a copy of an encoded sequenced message, as a new message of this session. The copy keeps the transact time,
     * and gets this session's token, session id and next {@code clientSeq}.
     *
     * @param message the buffer that holds the message
     * @param offset  the offset of the message's SBE header
     * @param length  the message's length in bytes, SBE header included
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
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
