package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.internal.CommandHandler;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.GroupSizeEncodingEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TaggedTermEncoder;
import org.tallystick.engine.session.Participant;

/** The dictionary and the engine agree on who serves each command. */
class CommandRoutingTest {
    private static final Path SOURCES =
            Path.of(System.getProperty("basedir", ""), "src/main/java/org/tallystick/engine");
    private static final Pattern CASE_LABEL =
            Pattern.compile("(\\w+)Decoder\\.TEMPLATE_ID(?=(,\\s+\\w+\\.TEMPLATE_ID)* ->)");
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    /** Names a participant and a derivative, so that no handler rejects a sample before it looks at the template. */
    private static final int ENTITY = 2;

    @Test
    void shouldHaveAHandlerForEveryCommandAndForNoOtherTemplate() {
        for (int id = -1; id <= 0xFFFF; id++) {
            assertEquals(
                    DataDictionary.command(id) == null, CommandHandler.of(id) == CommandHandler.NONE, "template " + id);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SESSION, SessionCommands",
        "CLUSTER, ClusterCommands",
        "TRADING, CommandDispatcher",
        "NOTES, SessionNotes",
        "TOKENS, session/TokenCommands",
        "ADMIN, AdminCommands",
        "CONTROLS, ControlCommands",
        "CLEARING, ClearingCommands",
        "CHANGES, ChangeCommands"
    })
    void shouldHaveCasesForItsOwnCommandsOnly(CommandHandler handler, String source) throws IOException {
        Set<String> assigned = new TreeSet<>();
        for (CommandDefinition command : DataDictionary.commands()) {
            if (CommandHandler.of(command.message().templateId()) == handler) {
                assigned.add(command.message().name());
            }
        }
        Set<String> cases = new TreeSet<>();
        CASE_LABEL
                .matcher(Files.readString(SOURCES.resolve(source + ".java")))
                .results()
                .forEach(label -> cases.add(label.group(1)));

        assertEquals(assigned, cases);
    }

    @Test
    void shouldServeEveryCommand() {
        for (CommandDefinition command : DataDictionary.commands()) {
            String name = command.message().name();
            EngineScenario scenario = new EngineScenario(ClockMode.LOG);
            EngineFixture log = scenario.log;
            log.rulesVersion = Rules.NEWEST.version();
            log.open().asset(10, "USD").cleared(ENTITY, "PERP", ClearingTest.PERPETUAL);
            log.participant(ENTITY, "ANN", Participant.TRADER);
            scenario.skip();
            byte[] sample = sample(command.message(), log.operator);
            CommandValidator validator = new CommandValidator();
            assertEquals(RejectReason.NONE, validator.validateFrame(new UnsafeBuffer(sample), 0, sample.length), name);
            assertEquals(RejectReason.NONE, validator.validateFields(), () -> name + "." + validator.badField());

            log.raw(EngineFixture.CONNECTION, sample);
            scenario.apply();

            assertEquals(0, scenario.engine.counts().rejects(RejectReason.UNKNOWN_TEMPLATE), name);
            if (validator.isSequenced()) {
                assertNotEquals(List.of(), scenario.reports(log.operator.sessionId), name);
            }
        }
    }

    /** The sender's next message, with valid fields and an empty group. */
    static byte[] sample(WireMessage message, EngineFixture.Sender sender) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
        int blockLength = endOf(message.fields());
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(blockLength)
                .templateId(message.templateId())
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(Rules.NEWEST.schemaVersion());
        int length = BODY + blockLength;
        message.fields().forEach(field -> fill(buffer, field, sender));
        if (message.group() != null || message.hasTaggedTerms()) {
            int entryLength = message.hasTaggedTerms()
                    ? TaggedTermEncoder.ENCODED_LENGTH
                    : message.group().length();
            new GroupSizeEncodingEncoder().wrap(buffer, length).blockLength(entryLength);
            length += WireMessage.GROUP_HEADER_LENGTH;
        }
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    private static int endOf(List<WireField> fields) {
        return fields.stream()
                .filter(field -> field.kind() != FieldKind.GROUP)
                .mapToInt(field -> field.offset() + field.length())
                .max()
                .orElseThrow();
    }

    private static void fill(UnsafeBuffer buffer, WireField field, EngineFixture.Sender sender) {
        switch (field.kind()) {
            case GROUP, SET, WIDE_AMOUNT, WIDE_QUANTITY -> {
                // Zeros are valid.
            }
            case COMPOSITE -> field.parts().forEach(part -> fill(buffer, part, sender));
            case TEXT -> buffer.putByte(BODY + field.offset(), (byte) 'A');
            case ENUM ->
                field.put(
                        buffer,
                        BODY,
                        WireSchema.orderEntry()
                                .valuesIn(field.typeName().replace("Optional", ""), Rules.NEWEST.schemaVersion())
                                .nextSetBit(0));
            case TOKEN -> field.put(buffer, BODY, sender.token);
            case INSTRUMENT, PARTICIPANT -> field.put(buffer, BODY, ENTITY);
            default -> field.put(buffer, BODY, field.name().equals("clientSeq") ? sender.clientSeq + 1 : 1);
        }
    }
}
