package org.tallystick.codecs.schema;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.entry.BundleDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.types.RejectReason;

/** A message of a client, whatever its bytes are; they are checked as an exchange checks them. For one thread. */
public final class CommandView {
    private static final int MAX_BYTES = 256;
    private static final int LINE_LENGTH = 256;

    /** A session's token may stand behind the header, or behind a number there. */
    private static final int TOKEN_BEGIN = MessageHeaderDecoder.ENCODED_LENGTH;

    private static final int TOKEN_END = TOKEN_BEGIN + 2 * Long.BYTES;

    private final CommandValidator validator = new CommandValidator();
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageLines lines;
    private boolean isMessage;
    private RejectReason refused = RejectReason.NONE;

    public CommandView(Names names) {
        lines = new MessageLines(WireSchema.orderEntry(), names);
    }

    public CommandView wrap(DirectBuffer message) {
        bytes.wrap(message);
        refused = validator.validateFrame(bytes, 0, bytes.capacity());
        isMessage = refused == RejectReason.NONE;
        refused = isMessage ? validator.validateFields() : refused;
        return this;
    }

    /** Whether the header and the lengths are right, so that all fields can be read. */
    public boolean isMessage() {
        return isMessage;
    }

    /** What the header calls it; null where the schema has no such message. */
    public WireMessage message() {
        return WireSchema.orderEntry().message(validator.templateId());
    }

    /** Why the exchange refuses the bytes, before it looks at its state; {@code NONE} where it does not. */
    public RejectReason refused() {
        return refused;
    }

    /** The session, number and token that the message states. */
    public CommandValidator sender() {
        return validator;
    }

    /** Appends the message as a line; what is refused is shown as bytes. */
    public void append(ByteText out) {
        if (refused == RejectReason.NONE) {
            lines.append(out, message(), bytes, 0);
            int trailer = Math.max(validator.requestKeyOffset(), validator.requestNumberOffset());
            if (trailer > 0) {
                int templateId = header.wrap(bytes, trailer).templateId();
                lines.append(out.put(' '), WireSchema.orderEntry().message(templateId), bytes, trailer);
            }
            return;
        }
        out.put("REFUSED ").put(refused.name());
        out.put(message() == null ? "" : ' ' + message().name());
        appendBytes(out.put(" length=").number(bytes.capacity()).put(" bytes="));
    }

    /** Appends the first bytes in hexadecimal digits, with asterisks for those that may be a session's token. */
    public void appendBytes(ByteText out) {
        int length = Math.min(bytes.capacity(), MAX_BYTES);
        out.hex(bytes, 0, Math.min(length, TOKEN_BEGIN));
        // A bundle, also a malformed one, may hold tokens anywhere.
        boolean isBundle = length >= TOKEN_BEGIN && header.wrap(bytes, 0).templateId() == BundleDecoder.TEMPLATE_ID;
        int hiddenEnd = isBundle ? length : TOKEN_END;
        out.put("**".repeat(Math.max(0, Math.min(length, hiddenEnd) - TOKEN_BEGIN)));
        out.hex(bytes, hiddenEnd, Math.max(0, length - hiddenEnd));
    }

    @Override
    public String toString() {
        ByteText line = new ByteText(LINE_LENGTH);
        append(line);
        return line.toString();
    }
}
