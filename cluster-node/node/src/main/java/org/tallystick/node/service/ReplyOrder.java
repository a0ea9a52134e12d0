package org.tallystick.node.service;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.entry.AlreadyAppliedDecoder;
import org.tallystick.codecs.entry.EstablishmentAckDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.NegotiationResponseDecoder;
import org.tallystick.codecs.entry.NotAppliedDecoder;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.entry.TerminateDecoder;

/**
 * The place of a reply among the reports of its session. Those that announce reports, such as {@code Retransmission}, go ahead
 * of them. Those that sum up earlier commands follow their reports: a {@code Sequence} that came first would look like a gap.
 */
final class ReplyOrder {
    /** No session has this id. */
    private static final int NONE = 0;

    private ReplyOrder() {}

    /** The session whose earlier reports this reply must follow, or 0. */
    static int sessionReported(DirectBuffer reply) {
        return switch (templateId(reply)) {
            case SequenceDecoder.TEMPLATE_ID -> sessionAt(reply, SequenceDecoder.sessionIdEncodingOffset());
            case NotAppliedDecoder.TEMPLATE_ID -> sessionAt(reply, NotAppliedDecoder.sessionIdEncodingOffset());
            case AlreadyAppliedDecoder.TEMPLATE_ID -> sessionAt(reply, AlreadyAppliedDecoder.sessionIdEncodingOffset());
            case MessageRejectDecoder.TEMPLATE_ID -> sessionAt(reply, MessageRejectDecoder.sessionIdEncodingOffset());
            case TerminateDecoder.TEMPLATE_ID -> sessionAt(reply, TerminateDecoder.sessionIdEncodingOffset());
            default -> NONE;
        };
    }

    /** The session that this reply attaches, or 0. Nothing of its earlier attachment may follow on this connection. */
    static int sessionAttaching(DirectBuffer reply) {
        return switch (templateId(reply)) {
            case NegotiationResponseDecoder.TEMPLATE_ID ->
                sessionAt(reply, NegotiationResponseDecoder.sessionIdEncodingOffset());
            case EstablishmentAckDecoder.TEMPLATE_ID ->
                sessionAt(reply, EstablishmentAckDecoder.sessionIdEncodingOffset());
            default -> NONE;
        };
    }

    private static int templateId(DirectBuffer reply) {
        return Short.toUnsignedInt(reply.getShort(MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN));
    }

    private static int sessionAt(DirectBuffer reply, int fieldOffset) {
        return reply.getInt(MessageHeaderDecoder.ENCODED_LENGTH + fieldOffset, LITTLE_ENDIAN);
    }
}
