package org.tallystick.client.market;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.AuctionIndicativeChangedDecoder;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.KeyRegisteredDecoder;
import org.tallystick.codecs.events.KeyRevokedDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.NextPhaseSetDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.ScheduleSetDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireSchema;

/**
 * The past events that still say how things are: definitions, keys, and the last of each setting. A reader that starts from a
 * state gets them as they were, with their numbers and times. Their count follows the live state.
 */
public final class KeptEvents {
    private static final int FRAME = FrameHeaderDecoder.BLOCK_LENGTH;

    /** An event is replaced by the next one with its key. */
    private record Key(int templateId, long id) {}

    /** The bytes are the block of the frame's header, then the event. */
    private record Kept(long seq, int topic, byte[] bytes) {}

    private final Map<Key, Kept> byKey = new LinkedHashMap<>();

    KeptEvents() {
        // Only a state of this package keeps events.
    }

    static int idOf(String field, int templateId, DirectBuffer buffer, int offset) {
        return (int) WireSchema.events()
                .message(templateId)
                .field(field)
                .number(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
    }

    /** Null for an event that is not kept. */
    private static Key keyOf(long seq, int templateId, DirectBuffer buffer, int offset) {
        return switch (templateId) {
            case PhaseChangedDecoder.TEMPLATE_ID,
                    AuctionIndicativeChangedDecoder.TEMPLATE_ID,
                    AuctionUncrossedDecoder.TEMPLATE_ID,
                    ProtectionSetDecoder.TEMPLATE_ID,
                    NextPhaseSetDecoder.TEMPLATE_ID,
                    ScheduleSetDecoder.TEMPLATE_ID,
                    MarkSetDecoder.TEMPLATE_ID,
                    IndexSetDecoder.TEMPLATE_ID ->
                new Key(templateId, idOf("instrumentId", templateId, buffer, offset));
            case SessionCreatedDecoder.TEMPLATE_ID ->
                new Key(templateId, idOf("sessionId", templateId, buffer, offset));
            case KeyRegisteredDecoder.TEMPLATE_ID, KeyRevokedDecoder.TEMPLATE_ID, RulesUpgradedDecoder.TEMPLATE_ID ->
                new Key(templateId, seq);
            default -> Names.isDefinition(templateId) ? new Key(templateId, seq) : null;
        };
    }

    void onEvent(
            FrameHeaderDecoder frame,
            long seq,
            int topic,
            int templateId,
            DirectBuffer buffer,
            int offset,
            int length) {
        if (templateId == SessionRemovedDecoder.TEMPLATE_ID) {
            byKey.remove(new Key(SessionCreatedDecoder.TEMPLATE_ID, idOf("sessionId", templateId, buffer, offset)));
        }
        Key key = keyOf(seq, templateId, buffer, offset);
        if (key != null) {
            byte[] bytes = new byte[FRAME + length];
            frame.buffer().getBytes(frame.offset(), bytes, 0, FRAME);
            buffer.getBytes(offset, bytes, FRAME, length);
            // The map keeps the order of the events' numbers.
            byKey.remove(key);
            byKey.put(key, new Kept(seq, topic, bytes));
        }
    }

    /**
     * Tells the events, the oldest first. Each comes behind an {@code onBegin} with the header of its transaction.
     *
     * @param handler takes them; it hears no commit
     */
    public void replay(EventHandler handler) {
        FrameHeaderDecoder frame = new FrameHeaderDecoder();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (Kept event : byKey.values()) {
            DirectBuffer bytes = new UnsafeBuffer(event.bytes);
            handler.onBegin(frame.wrap(bytes, 0, FRAME, FrameHeaderDecoder.SCHEMA_VERSION));
            int templateId = header.wrap(bytes, FRAME).templateId();
            handler.onEvent(event.seq, event.topic, templateId, bytes, FRAME, bytes.capacity() - FRAME);
        }
    }

    void write(DataOutput out) throws IOException {
        out.writeInt(byKey.size());
        for (Map.Entry<Key, Kept> each : byKey.entrySet()) {
            out.writeInt(each.getKey().templateId);
            out.writeLong(each.getKey().id);
            out.writeLong(each.getValue().seq);
            out.writeByte(each.getValue().topic);
            out.writeInt(each.getValue().bytes.length);
            out.write(each.getValue().bytes);
        }
    }

    void read(ByteBuffer in) {
        for (int left = in.getInt(); left > 0; left--) {
            Key key = new Key(in.getInt(), in.getLong());
            Kept event = new Kept(in.getLong(), in.get(), new byte[in.getInt()]);
            in.get(event.bytes);
            byKey.put(key, event);
        }
    }
}
