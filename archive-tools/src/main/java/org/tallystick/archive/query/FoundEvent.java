package org.tallystick.archive.query;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.Scale;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;

/** A copy of one event of the stream, from its SBE header on. */
record FoundEvent(EventPlace at, WireMessage message, DirectBuffer bytes) {
    private static final Set<FieldKind> NAMED = Set.of(FieldKind.INSTRUMENT, FieldKind.ACCOUNT, FieldKind.SESSION);

    /** Copies an event whose SBE header begins at the offset. */
    static FoundEvent of(
            long seq,
            int templateId,
            FrameHeaderDecoder frame,
            Names names,
            DirectBuffer from,
            int offset,
            int length) {
        WireMessage message = WireSchema.events().message(templateId);
        byte[] bytes = new byte[length];
        from.getBytes(offset, bytes);
        return new FoundEvent(EventPlace.of(seq, message.name(), frame, names), message, new UnsafeBuffer(bytes));
    }

    String line(MessageLines lines) {
        return lines.line(message, bytes, 0);
    }

    /** A number; null where the event has no such field, or no value in it. */
    Long number(String name) {
        WireField field = message.field(name);
        if (field == null || !Scale.isThere(field, WireMessage.blockLength(bytes, 0))) {
            return null;
        }
        long value = field.number(bytes, MessageHeaderDecoder.ENCODED_LENGTH);
        return field.isAbsent(value) ? null : value;
    }

    BigInteger wide(String name) {
        return message.field(name).wide(bytes, MessageHeaderDecoder.ENCODED_LENGTH);
    }

    /** The name of an enumeration's value, or null. */
    String word(String name) {
        Long value = number(name);
        return value == null ? null : message.field(name).nameOf(value);
    }

    /** What a {@code MarkSet} asks of a long lot, with as many decimals beyond the asset's as its fraction needs. */
    String fundingPerLot(int decimals) {
        BigDecimal fraction =
                BigDecimal.valueOf(Objects.requireNonNullElse(number("fundingFraction"), 0L), decimals + 9);
        return new BigDecimal(wide("fundingPerLot"), decimals)
                .add(fraction.stripTrailingZeros())
                .toPlainString();
    }

    /** Whether all instruments, accounts and sessions of the event and its cause have a name. */
    boolean isNamedBy(Names names) {
        Integer cause = at.causeSessionId();
        return (cause == null || isKnown(names, FieldKind.SESSION, cause))
                && message.flatFields().stream()
                        .filter(field ->
                                NAMED.contains(field.kind()) && Scale.isThere(field, WireMessage.blockLength(bytes, 0)))
                        .allMatch(field -> isKnown(
                                names, field.kind(), (int) field.number(bytes, MessageHeaderDecoder.ENCODED_LENGTH)));
    }

    private static boolean isKnown(Names names, FieldKind kind, int id) {
        return id <= 0 || names.of(kind, id).text() != null;
    }

    Long instrumentId() {
        return number("instrumentId");
    }
}
