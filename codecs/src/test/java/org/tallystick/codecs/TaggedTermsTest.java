package org.tallystick.codecs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.NewOrderPairEncoder;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.OrderField;

class TaggedTermsTest {
    private static final int GROUP = MessageHeaderEncoder.ENCODED_LENGTH + NewOrderPairEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final TaggedTerms terms = new TaggedTerms();

    @Test
    void shouldReplaceAndRemoveATerm() {
        terms.set(OrderField.ALGO_ID, 1).set(OrderField.PRICE, 2).set(OrderField.ALGO_ID, 3);
        assertEquals(List.of(2L, 3L), List.of(terms.get(OrderField.PRICE), terms.get(OrderField.ALGO_ID)));

        terms.set(OrderField.PRICE, TaggedTerms.ABSENT).set(OrderField.SIDE, TaggedTerms.ABSENT);
        assertEquals(1, terms.count());
        assertEquals(TaggedTerms.ABSENT, terms.get(OrderField.PRICE));
    }

    @Test
    void shouldWriteWhatTheGeneratedDecoderReadsByLegAndTag() {
        pairOfVersion(TaggedTerms.VERSION);
        TaggedTerms.beginGroup(buffer, GROUP);
        terms.set(OrderField.ALGO_ID, 7).set(OrderField.PRICE, -1).appendTo(buffer, GROUP, 0);
        int end = terms.clear().set(OrderField.ALGO_ID, 8).appendTo(buffer, GROUP, 1);

        NewOrderPairDecoder pair = new NewOrderPairDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        List<String> entries = new ArrayList<>();
        pair.taggedTerms()
                .forEach(each -> entries.add(each.term().leg() + " "
                        + each.term().tag() + " " + each.term().value()));
        assertEquals(List.of("0 PRICE -1", "0 ALGO_ID 7", "1 ALGO_ID 8"), entries);
        assertEquals(end, pair.limit());
        assertEquals(7, terms.read(buffer, 0, 0).get(OrderField.ALGO_ID));
        assertEquals(8, terms.read(buffer, 0, 1).get(OrderField.ALGO_ID));

        WireMessage message = WireSchema.orderEntry().message(NewOrderPairDecoder.TEMPLATE_ID);
        String line = new MessageLines(WireSchema.orderEntry(), new Names()).line(message, buffer, 0);
        assertTrue(line.endsWith(" first.algo_id=7 second.algo_id=8"), line);
        assertTrue(message.fits(buffer, 0, end));
        assertFalse(message.fits(buffer, 0, end - 1));
    }

    @Test
    void shouldReadNothingBehindAMessageOfAnOlderVersion() {
        pairOfVersion(1);
        terms.set(OrderField.ALGO_ID, 7).write(buffer, GROUP);

        assertTrue(terms.read(buffer, 0, 0).isEmpty());
    }

    @Test
    void shouldKeepATagOfALaterRelease() {
        terms.set(OrderField.ALGO_ID, 7).write(buffer, 0);
        buffer.putByte(terms.length() - TaggedTerms.ENTRY_LENGTH + TaggedTerms.TAG, (byte) 200);
        UnsafeBuffer again = new UnsafeBuffer(new byte[buffer.capacity()]);

        new TaggedTerms().copy(terms.readGroup(buffer, 0, 0)).write(again, 0);

        assertEquals(buffer, again);
    }

    @Test
    void shouldHaveRoomForEveryTermOfTheDictionary() {
        assertTrue(DataDictionary.taggedFields().size() <= MessageLimits.MAX_TAGGED_TERMS);
    }

    /** The schema tells other languages when a tag or a message came, and the dictionary tells the validator. */
    @Test
    void shouldAgreeWithTheSchemaOnVersions() {
        for (FieldDefinition field : DataDictionary.taggedFields()) {
            int version = new Rules(field.rules()).schemaVersion();
            assertTrue(
                    WireSchema.orderEntry()
                            .valuesIn("OrderField", version)
                            .get(field.tag().value()),
                    field.name());
            assertFalse(
                    WireSchema.orderEntry()
                            .valuesIn("OrderField", version - 1)
                            .get(field.tag().value()),
                    field.name());
        }
        for (CommandDefinition command : DataDictionary.commands()) {
            WireMessage message = command.message();
            assertEquals(
                    message.since(message.fields().get(0)), new Rules(command.rules()).schemaVersion(), message.name());
        }
    }

    private void pairOfVersion(int version) {
        MessageHeaderEncoder header = new MessageHeaderEncoder();
        new NewOrderPairEncoder().wrapAndApplyHeader(buffer, 0, header);
        header.version(version);
    }
}
