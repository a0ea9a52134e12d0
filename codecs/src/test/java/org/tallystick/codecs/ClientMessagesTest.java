package org.tallystick.codecs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.entry.RequestKeyDecoder;
import org.tallystick.codecs.entry.SessionNoteEncoder;
import org.tallystick.codecs.types.CapacityKind;

/** The layouts say what the schema says. */
final class ClientMessagesTest {
    private static final SchemaReader SCHEMA = new SchemaReader("/sbe/order-entry.xml");

    /** Texts that may be empty, although the schema knows no optional texts. */
    private static final Set<String> MAY_BE_EMPTY = Set.of(
            "AmendRequest.description",
            "ShardDelivery.accountName",
            "ShardReceipt.accountName",
            "AccountDefinition.name",
            "InstrumentDefinition.description",
            "ClearedInstrumentDefinition.description",
            "NewAlert.note",
            "CalendarZoneRequest.zone",
            "MmpRequest.mmpGroup",
            "MmpGroupRequest.mmpGroup",
            "MmpResetRequest.mmpGroup",
            "ScheduleRequest.calendar");

    private static List<SchemaReader.Message> messagesOfTheSchema() {
        return SCHEMA.clientMessages();
    }

    private static Map<Integer, MessageLayout> layouts() {
        Map<Integer, MessageLayout> layouts = new TreeMap<>();
        for (MessageLayout layout : ClientMessages.of(Rules.NEWEST)) {
            assertNull(layouts.put(layout.templateId, layout), layout.name);
        }
        return layouts;
    }

    @Test
    void shouldHaveExactlyTheMessagesThatClientsSend() {
        Map<Integer, String> expected = new TreeMap<>();
        messagesOfTheSchema().forEach(message -> expected.put(message.templateId(), message.name()));
        Map<Integer, String> actual = new TreeMap<>();
        layouts().forEach((id, layout) -> actual.put(id, layout.name));

        assertEquals(expected, actual);
    }

    @ParameterizedTest
    @MethodSource("messagesOfTheSchema")
    void shouldHaveEveryFieldWhereTheSchemaHasIt(SchemaReader.Message message) {
        MessageLayout layout = layouts().get(message.templateId());

        assertEquals(message.sequenced(), layout.isSequenced());
        assertEquals(message.blockLength(), layout.blockLength(Rules.NEWEST.schemaVersion()));
        assertSameFields(message.name(), message.fields(), layout);
        assertEquals(message.entry().isEmpty(), layout.group == null);
        if (layout.group != null && !layout.group.name.equals("taggedTerms")) {
            assertSameFields(message.name(), message.entry(), layout.group);
        }
    }

    private static void assertSameFields(String message, List<SchemaReader.Field> expected, MessageLayout layout) {
        assertEquals(
                expected.stream().map(SchemaReader.Field::name).toList(),
                layout.fields.stream().map(rule -> rule.name).toList());
        for (int i = 0; i < expected.size(); i++) {
            SchemaReader.Field field = expected.get(i);
            FieldRule rule = layout.fields.get(i);
            String name = message + "." + field.name();

            assertEquals(field.offset(), rule.offset, name);
            assertEquals(field.length(), rule.length, name);
            assertEquals(field.since(), rule.sinceVersion, name);
            assertEquals(
                    field.optional()
                            || MAY_BE_EMPTY.contains(name)
                            // The engine judges it, so that a bad entry rejects only itself.
                            || name.equals("MassQuote.instrumentId")
                            || List.of("part", "label").contains(field.name()),
                    rule.optional,
                    name);
            assertEquals(kind(field), rule.kind, name);
        }
    }

    private static FieldRule.Kind kind(SchemaReader.Field field) {
        return switch (field.type()) {
            case "int64" -> FieldRule.Kind.INT64;
            case "int32" -> FieldRule.Kind.INT32;
            case "uint8" -> FieldRule.Kind.UINT8;
            case "ENUM" -> FieldRule.Kind.ENUM;
            case "SET" -> field.length() == 1 ? FieldRule.Kind.SET8 : FieldRule.Kind.SET16;
            case "TEXT" -> FieldRule.Kind.TEXT;
            default -> throw new AssertionError("no rule for " + field);
        };
    }

    @Test
    void shouldKeepEveryMessageWithinTheLimit() {
        for (MessageLayout layout : ClientMessages.of(Rules.NEWEST)) {
            int length = 8 + layout.blockLength(Rules.NEWEST.schemaVersion());
            if (layout.group != null) {
                int entries = switch (layout.group.name) {
                    case "taggedTerms" -> 3 * MessageLimits.MAX_TAGGED_TERMS;
                    case "quotes" -> MessageLimits.MAX_QUOTES;
                    case "parts" -> MessageLimits.MAX_NOTE_LENGTH / SessionNoteEncoder.PartsEncoder.partLength();
                    case "capacities" -> CapacityKind.NULL_VAL.ordinal();
                    case "tiers" -> MessageLimits.MAX_TIERS;
                    case "steps" -> MessageLimits.MAX_STEPS_PER_MESSAGE;
                    default -> MessageLimits.MAX_GROUP_ENTRIES;
                };
                length += 4 + entries * layout.group.blockLength(Rules.NEWEST.schemaVersion());
            }
            length += 8 + RequestKeyDecoder.BLOCK_LENGTH;
            assertTrue(length <= MessageLimits.MAX_CLIENT_MESSAGE_LENGTH, layout.name);
        }
    }

    /** A change of the schema or the dictionary must not change how the logs of a released version replay. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldAcceptUnderReleasedRulesWhatTheyAlwaysAccepted(int version) throws IOException {
        List<String> lines = new ArrayList<>();
        for (MessageLayout layout : ClientMessages.of(new Rules(version))) {
            lines.add(layout.templateId + " " + layout.name);
            layout.fields.forEach(field -> lines.add("  " + field));
            if (layout.group != null) {
                layout.group.fields.forEach(field -> lines.add("  " + layout.group.name + "." + field));
            }
        }

        assertIterableEquals(
                Files.readAllLines(Path.of("src/test/resources/accepted/rules-" + version + ".txt")), lines);
    }
}
