package org.tallystick.engine.event;

import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.WireSchema;

/** Events, reports and replies as text, read back with the generated decoders: name, then every field; "-" is an absent number. */
public final class DecodedText {
    private DecodedText() {}

    /** The message behind the SBE header at {@code offset}, which is that of all schemas. */
    public static String of(DirectBuffer buffer, int offset) {
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        boolean isEvent = header.schemaId() == MessageHeaderDecoder.SCHEMA_ID;
        String name = (isEvent ? WireSchema.events() : WireSchema.orderEntry()).nameOf(header.templateId());
        MessageDecoderFlyweight decoder = decoder((isEvent ? "events." : "entry.") + name);
        decoder.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        String text = decoder.toString();
        String fields = text.substring(text.indexOf("):") + 2);
        if (header.version() == 0) {
            fields = fields.replaceFirst("\\|(terms=null|buyClOrdText=|origClOrdText=).*", "");
        }
        if (header.version() < TaggedTerms.VERSION) {
            fields = fields.replaceFirst("\\|(refusal=null|badField=.*|triggerPrice=.*)", "");
        }
        return name + ' ' + fields.replace("=" + Long.MIN_VALUE, "=-").replace("=" + Integer.MIN_VALUE, "=-");
    }

    private static MessageDecoderFlyweight decoder(String name) {
        try {
            return (MessageDecoderFlyweight) Class.forName("org.tallystick.codecs." + name + "Decoder")
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(name, e);
        }
    }
}
