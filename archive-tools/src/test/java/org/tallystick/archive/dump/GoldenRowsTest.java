package org.tallystick.archive.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.codecs.events.AccountDefinedEncoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.InstrumentDefinedEncoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.ParticipantDefinedEncoder;
import org.tallystick.codecs.events.SessionCreatedEncoder;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CauseKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.testing.Golden;

/** Every event and every command in every format, as it stands in the golden files. */
final class GoldenRowsTest {
    private static final int FIRST_EVENT = 10;
    private static final int EVENTS_SCHEMA = 711;
    private static final int ENTRY_SCHEMA = 710;
    private static final long TIME_NS = 1_675_733_400_123_456_789L;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @ParameterizedTest
    @EnumSource(DumpFormat.class)
    void shouldWriteEveryEvent(DumpFormat format) throws IOException {
        EventRowWriter writer = EventRowWriter.of(new DumpFilter(), format);
        List<String> names = new ArrayList<>();
        try (RowOutput output = RowOutput.to(new PrintStream(bytes))) {
            writer.begin(output, Long.MAX_VALUE);
            define(writer.names);
            writer.onBegin(cause());
            for (WireMessage message : WireSchema.events().messages()) {
                if (message.templateId() >= FIRST_EVENT) {
                    UnsafeBuffer event = new UnsafeBuffer(SampleRows.of(message, EVENTS_SCHEMA));
                    names.add(message.name());
                    writer.onEvent(100 + names.size(), 1, message.templateId(), event, 0, event.capacity());
                }
            }
            writer.onEvent(999, 1, 77, new UnsafeBuffer(new byte[] {1, 0, 77, 0, 2, 3, 0, 0, 9}), 0, 9);
            assertEquals(names.size() + 1, output.rows());
        }
        assertGolden("events", format);
        if (format != DumpFormat.TEXT) {
            names.forEach(
                    name -> assertTrue(bytes.toString(StandardCharsets.UTF_8).contains(name), name));
        }
    }

    @ParameterizedTest
    @EnumSource(DumpFormat.class)
    void shouldWriteEveryCommandAndMaskItsToken(DumpFormat format) throws IOException {
        Names known = new Names();
        define(known);
        CommandRowWriter writer = CommandRowWriter.of(
                format, new CommandRowWriter.Wanted(new DumpFilter(), known, null, Long.MIN_VALUE, Long.MAX_VALUE));
        LogEntry entry = new LogEntry();
        int commands = 0;
        try (RowOutput output = RowOutput.to(new PrintStream(bytes))) {
            writer.begin(output);
            long position = 64;
            for (WireMessage message : WireSchema.orderEntry().messages()) {
                if (WireSchema.orderEntry().topicOf(message) != null) {
                    UnsafeBuffer command = new UnsafeBuffer(SampleRows.of(message, ENTRY_SCHEMA));
                    entry.set(LogEntry.Kind.MESSAGE, position += 64, TIME_NS, 9);
                    entry.bytes().wrap(command);
                    writer.take(entry);
                    commands++;
                }
            }
            UnsafeBuffer principal = new UnsafeBuffer("FIRM".getBytes(StandardCharsets.US_ASCII));
            entry.set(LogEntry.Kind.CONNECTION_OPENED, position += 64, TIME_NS, 9);
            entry.bytes().wrap(principal);
            writer.take(entry);
            entry.set(LogEntry.Kind.CONNECTION_CLOSED, position += 64, TIME_NS, 9);
            writer.take(entry);
            entry.set(LogEntry.Kind.TIMER, position += 64, TIME_NS, 0);
            writer.take(entry);
            entry.setTerm(position += 64, TIME_NS, 2, 1);
            writer.take(entry);
            entry.setAction(position += 64, TIME_NS, "SNAPSHOT");
            writer.take(entry);
            entry.set(LogEntry.Kind.MESSAGE, position += 64, TIME_NS, 9);
            entry.bytes().wrap(new byte[] {1, 2, 3});
            writer.take(entry);
            assertEquals(commands + 6, output.rows());
        }
        assertGolden("commands", format);
        assertEquals(DataDictionary.commands().size(), commands);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertFalse(text.contains("efcdab8967452301"), text);
        assertFalse(text.contains(Long.toString(SampleRows.TOKEN)), text);
        assertFalse(text.contains(Long.toHexString(SampleRows.TOKEN)), text);
    }

    private void define(Names names) {
        InstrumentDefinedEncoder instrument = new InstrumentDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
        instrument.instrumentId(SampleRows.INSTRUMENT).symbol("ABC").kind(InstrumentKind.SPOT);
        instrument.priceDecimals((short) 2).qtyDecimals((short) 1);
        names.learn(InstrumentDefinedEncoder.TEMPLATE_ID, buffer, 0);
        AccountDefinedEncoder account = new AccountDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
        account.accountId(SampleRows.ACCOUNT)
                .participantId(SampleRows.PARTICIPANT)
                .name("house");
        names.learn(AccountDefinedEncoder.TEMPLATE_ID, buffer, 0);
        SessionCreatedEncoder session = new SessionCreatedEncoder().wrapAndApplyHeader(buffer, 0, header);
        session.sessionId(SampleRows.SESSION)
                .participantId(SampleRows.PARTICIPANT)
                .name("desk");
        names.learn(SessionCreatedEncoder.TEMPLATE_ID, buffer, 0);
        ParticipantDefinedEncoder participant = new ParticipantDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
        participant.participantId(SampleRows.PARTICIPANT).name("FIRM").representsCount(0);
        names.learn(ParticipantDefinedEncoder.TEMPLATE_ID, buffer, 0);
    }

    private static FrameHeaderDecoder cause() {
        UnsafeBuffer frame = new UnsafeBuffer(new byte[FrameHeaderEncoder.BLOCK_LENGTH]);
        new FrameHeaderEncoder()
                .wrap(frame, 0)
                .firstSeq(101)
                .logPosition(4096)
                .logTime(TIME_NS + 1)
                .engineTime(TIME_NS)
                .causeSessionId(SampleRows.SESSION)
                .causeClientSeq(17)
                .causeKind(CauseKind.COMMAND);
        return new FrameHeaderDecoder()
                .wrap(frame, 0, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION);
    }

    private void assertGolden(String what, DumpFormat format) throws IOException {
        String file =
                "org/tallystick/archive/dump/" + what + "." + format.name().toLowerCase(Locale.ROOT);
        Golden.check(file, bytes.toString(StandardCharsets.UTF_8));
    }
}
