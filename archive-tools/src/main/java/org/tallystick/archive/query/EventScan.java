package org.tallystick.archive.query;

import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.Topic;
import org.tallystick.node.storage.StorageException;

/** Shows all recorded events of some topics to a visitor, which copies those that it wants to keep. */
final class EventScan implements EventHandler {
    private static final int MAX_FOUND = 2_000_000;
    private static final int FRAMES_A_LOOK = 1 << 10;
    private static final long DEFINITIONS =
            1L << Topic.INSTRUMENTS.value() | 1L << Topic.ACCOUNTS.value() | 1L << Topic.SESSIONS.value();

    final Names names = new Names();

    /** What ended the reading before the end of the stream; null where nothing did. */
    String damage;

    int templateId;
    DirectBuffer buffer;

    /** Of the event's SBE header. */
    int offset;

    private final Consumer<EventScan> visitor;
    private FrameHeaderDecoder header;
    private long seq;
    private int length;
    private int found;

    private EventScan(Consumer<EventScan> visitor) {
        this.visitor = visitor;
    }

    /** Reads events of topics, given as bits {@code 1 << topic}; the visitor is called for definitions, too. */
    static EventScan of(NodeSource node, long topics, Consumer<EventScan> visitor, JobProgress progress) {
        EventScan scan = new EventScan(visitor);
        try (EventReader reader = new EventReader(node, scan).topics(topics | DEFINITIONS)) {
            reader.seekEnd();
            long total = reader.nextSeq();
            reader.seekSeq(1);
            int frames = 0;
            while (reader.next()) {
                if (++frames % FRAMES_A_LOOK == 0) {
                    progress.onProgress("searching", "events", reader.nextSeq(), total);
                }
            }
            scan.damage = reader.damage();
        }
        return scan;
    }

    long logPosition() {
        return header.logPosition();
    }

    FoundEvent copy() {
        if (++found > MAX_FOUND) {
            throw new StorageException(Text.of("more than %,d events were found", MAX_FOUND));
        }
        return FoundEvent.of(seq, templateId, header, names, buffer, offset, length);
    }

    @Override
    public void onBegin(FrameHeaderDecoder begun) {
        header = begun;
    }

    @Override
    public void onEvent(long number, int topic, int template, DirectBuffer bytes, int at, int eventLength) {
        seq = number;
        templateId = template;
        buffer = bytes;
        offset = at;
        length = eventLength;
        names.learn(template, bytes, at);
        visitor.accept(this);
    }
}
