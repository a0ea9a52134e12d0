package org.tallystick.client;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.schema.OperatorCommand;

/**
 * Frames the sequenced messages of a client. A subclass says where they go. Every method that sends one returns its {@code
 * clientSeq}, 1 or more, or a negative result; then nothing was sent.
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
    final long send(MessageEncoderFlyweight message, Runnable fields) {
        if (!begin(message)) {
            return refusal();
        }
        fields.run();
        return send(message);
    }

    final long send(MessageEncoderFlyweight message) {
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

    /**
     * Sends any operator command of the data dictionary. The response is an {@code AdminReport}.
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
