package org.tallystick.archive.query;

import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.EventSkim;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.storage.StorageException;

/** Shows recorded events to a visitor, which copies those that it wants to keep. Learns the names that they define. */
final class EventScan implements EventHandler {
    private static final int MAX_FOUND = 2_000_000;
    private static final int FRAMES_A_LOOK = 1 << 10;

    final Names names;

    /** What ended the reading before the end of the stream; null where nothing did. */
    String damage;

    /** The number of the first event after those that were read. */
    long nextSeq;

    int templateId;
    DirectBuffer buffer;

    /** Of the event's SBE header. */
    int offset;

    private final EventSkim.Filter filter;
    private final Consumer<EventScan> visitor;
    private FrameHeaderDecoder header;
    private long seq;
    private int length;
    private int found;
    private long total;

    /** The visitor gets the events that pass the filter. It may change what the filter lets pass after them. */
    EventScan(Names names, EventSkim.Filter filter, Consumer<EventScan> visitor) {
        this.names = names;
        this.filter = filter;
        this.visitor = visitor;
    }

    /** Reads all events of some topics, given as bits {@code 1 << topic}. */
    static EventScan of(NodeSource node, long topics, Consumer<EventScan> visitor, JobProgress progress) {
        return new EventScan(new Names(), (topic, template, bytes, at) -> (topics & 1L << topic) != 0, visitor)
                .read(node, EventSkim.eventsOf(node).startPosition(), Long.MAX_VALUE, progress);
    }

    /** Reads from the begin of a frame up to a position, {@link Long#MAX_VALUE} for the end. */
    EventScan read(NodeSource node, long from, long limit, JobProgress progress) {
        try (EventSkim skim = new EventSkim(node, from, limit, this::mayNeed, this)) {
            total = total > 0 ? total : EventReader.end(node).nextSeq();
            int frames = 0;
            while (skim.next()) {
                if (++frames % FRAMES_A_LOOK == 0) {
                    progress.onProgress("searching", "events", skim.nextSeq(), total);
                }
            }
            damage = skim.damage();
            nextSeq = skim.nextSeq();
        }
        return this;
    }

    private boolean mayNeed(int topic, int template, DirectBuffer bytes, int at) {
        return filter.mayNeed(topic, template, bytes, at) || Names.isDefinition(template) || Names.isChange(template);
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
        if (filter.mayNeed(topic, template, bytes, at)) {
            visitor.accept(this);
        }
    }
}
