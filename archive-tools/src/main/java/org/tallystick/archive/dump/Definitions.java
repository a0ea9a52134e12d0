package org.tallystick.archive.dump;

import org.agrona.DirectBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.EventSkim;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.SnapshotFooterDecoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.codecs.types.Topic;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.RecordedMessages;
import org.tallystick.node.storage.Recording;

/** Finds what was defined before an event, from the nearest snapshot before it and the events between. */
public final class Definitions {
    /** Bits {@code 1 << topic} of the topics that definitions belong to. */
    static final long TOPICS = 1L << Topic.ACCOUNTS.value()
            | 1L << Topic.SESSIONS.value()
            | 1L << Topic.INSTRUMENTS.value()
            | 1L << Topic.CONTROLS.value();

    private static final int FRAMES_BETWEEN = 4096;
    private static final long DAMAGED = Long.MAX_VALUE;

    private Definitions() {}

    static void before(NodeSource node, long seq, Names names, JobProgress progress) {
        if (seq <= 1 && !isPurged(node)) {
            return;
        }
        long next = fromSnapshot(node, seq, names);
        EventHandler handler = (eventSeq, topic, templateId, buffer, offset, length) -> {
            if (eventSeq >= next && eventSeq < seq && hasDefinitions(topic)) {
                learn(names, WireSchema.events().message(templateId), buffer, offset, length);
            }
        };
        long from = EventReader.atSeq(node, next).position();
        try (EventSkim skim = new EventSkim(
                node, from, Long.MAX_VALUE, (topic, templateId, buffer, offset) -> hasDefinitions(topic), handler)) {
            int frames = 0;
            while (skim.nextSeq() < seq && skim.next()) {
                if (++frames % FRAMES_BETWEEN == 0) {
                    progress.onProgress("reading definitions", "events", skim.nextSeq() - next, seq - next);
                }
            }
        }
    }

    private static boolean hasDefinitions(int topic) {
        return (TOPICS & 1L << topic) != 0;
    }

    /**
     * Learns the names of the nearest sound snapshot before an event. Returns the number of the first event after that snapshot; 1
     * if there is none.
     */
    public static long fromSnapshot(NodeSource node, long seq, Names names) {
        Names oldest = null;
        for (LogEntries.Snapshot snapshot : node.snapshots()) {
            Recording recording = node.recording(snapshot.serviceRecordingId());
            Names found = new Names();
            long last = recording == null ? DAMAGED : read(node, recording, found);
            if (last < seq) {
                names.add(found);
                return last + 1;
            }
            oldest = last == DAMAGED ? oldest : found;
        }
        if (oldest != null && isPurged(node)) {
            // The definitions' own events are gone, but a later snapshot still has them.
            names.add(oldest);
        }
        return 1;
    }

    private static boolean isPurged(NodeSource node) {
        return node.events() != null && node.events().startPosition() > 0;
    }

    /** Number of the last event before a snapshot; {@link #DAMAGED} where it cannot be read to its end. */
    private static long read(NodeSource node, Recording recording, Names names) {
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        long lastSeq = DAMAGED;
        try (RecordedMessages messages = new RecordedMessages(node.frames(recording))) {
            while (messages.next()) {
                DirectBuffer buffer = messages.buffer();
                int offset = messages.offset();
                boolean isOurs = messages.length() >= MessageHeaderDecoder.ENCODED_LENGTH
                        && header.wrap(buffer, offset).schemaId() == MessageHeaderDecoder.SCHEMA_ID;
                if (isOurs && header.templateId() == SnapshotFooterDecoder.TEMPLATE_ID) {
                    return lastSeq;
                }
                if (isOurs && header.templateId() == SnapshotHeaderDecoder.TEMPLATE_ID) {
                    lastSeq = new SnapshotHeaderDecoder()
                            .wrapAndApplyHeader(buffer, offset, header)
                            .eventSeq();
                }
                if (isOurs) {
                    learn(names, WireSchema.snapshot().message(header.templateId()), buffer, offset, messages.length());
                }
            }
        } catch (IndexOutOfBoundsException e) {
            return DAMAGED;
        }
        return DAMAGED;
    }

    private static void learn(Names names, WireMessage message, DirectBuffer buffer, int offset, int length) {
        if (message != null && message.fits(buffer, offset, length)) {
            names.learn(message, buffer, offset);
        }
    }
}
