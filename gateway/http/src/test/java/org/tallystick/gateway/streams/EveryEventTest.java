package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.FrameReader;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.CalendarSetEncoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.gateway.socket.SocketLimits;

/** Market and history of a gateway take every event of the schema. */
final class EveryEventTest {
    private static final WireSchema SCHEMA = WireSchema.events();
    private static final String KEY = ClientKey.generate().publicKey().hex();
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int EMPTY_GROUP = CalendarSetEncoder.StepsEncoder.HEADER_SIZE;
    private static final int EVENTS = HEADER + FrameHeaderEncoder.BLOCK_LENGTH;

    @Test
    void shouldReadPastEveryEvent(@TempDir Path folder) throws Exception {
        EngineDay day = new EngineDay(2_000, 3);
        day.run(2_000);
        day.openPositions(2);
        day.mark(80);
        day.changeVenue();
        Set<Integer> seen = new HashSet<>();
        FrameReader reader = new FrameReader((seq, topic, templateId, buffer, offset, length) -> seen.add(templateId));
        day.frames.forEach(frame -> reader.onFrame(new UnsafeBuffer(frame), 0, frame.length));
        for (WireMessage event : SCHEMA.messages()) {
            if (SCHEMA.topicOf(event) != null && !seen.contains(event.templateId())) {
                byte[] frame = frameOf(event, day.frames.get(day.frames.size() - 1), reader);
                reader.onFrame(new UnsafeBuffer(frame), 0, frame.length);
                day.frames.add(frame);
            }
        }

        try (StreamServer server = new StreamServer(day, 2, SocketLimits.DEFAULT).withHistory(folder)) {
            assertEquals(reader.nextSeq() - 1, server.market.seq());
            // The history answers once it has all that the market has.
            assertEquals(
                    5,
                    server.get("/assets/ELM/data/trades?limit=5").path("trades").size(),
                    server.log::toString);
            assertEquals(List.of(), server.log);
        }
    }

    /** A transaction of an event that the day does not have. Its numbers are 1, so it speaks of what is defined. */
    private static byte[] frameOf(WireMessage event, byte[] last, FrameReader reader) {
        int blockLength = event.flatFields().stream()
                .mapToInt(field -> field.offset() + field.length())
                .max()
                .orElse(0);
        int at = EVENTS + EventStreamFormat.EVENT_PREFIX_LENGTH;
        UnsafeBuffer frame = new UnsafeBuffer(new byte[at + HEADER + blockLength + EMPTY_GROUP]);
        frame.putBytes(0, last, 0, EVENTS + EventStreamFormat.EVENT_PREFIX_LENGTH + HEADER);
        int length = frame.capacity() - EVENTS;
        frame.putShort(EVENTS + EventStreamFormat.EVENT_LENGTH_OFFSET, (short) length, ByteOrder.LITTLE_ENDIAN);
        frame.putByte(EVENTS + EventStreamFormat.EVENT_TOPIC_OFFSET, (byte)
                SCHEMA.topicOf(event).value());
        new MessageHeaderEncoder().wrap(frame, at).blockLength(blockLength).templateId(event.templateId());
        for (WireField field : event.flatFields()) {
            int value = field.kind() == FieldKind.TEXT ? 'x' : 1;
            while (field.kind() == FieldKind.ENUM && field.nameOf(value) == null) {
                value++;
            }
            frame.putByte(at + HEADER + field.offset(), (byte) value);
            if ("publicKey".equals(field.name()) || "sha256".equals(field.name())) {
                frame.putStringWithoutLengthAscii(at + HEADER + field.offset(), KEY);
            }
        }
        FrameHeaderEncoder header = new FrameHeaderEncoder().wrap(frame, HEADER);
        header.firstSeq(reader.nextSeq()).count(1).runningHash(Xxh64.hash(frame, EVENTS, length, reader.runningHash()));
        header.flags().firstOfTransaction(true).lastOfTransaction(true);
        return frame.byteArray();
    }
}
