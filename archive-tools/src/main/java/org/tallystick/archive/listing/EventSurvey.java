package org.tallystick.archive.listing;

import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.tallystick.archive.listing.NodeListing.EventsLine;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/** Looks at the event stream: its first and its last event, or all of it. */
final class EventSurvey implements EventHandler {
    private static final int STEP = 8192;

    /** Null where there are no events. */
    EventsLine line;

    long end;
    private long logPosition;
    private long engineTimeNs = NodeListing.UNKNOWN;

    EventSurvey(NodeSource node, boolean isEverything, LongConsumer progress, List<String> problems) {
        if (node.events() == null) {
            problems.add("there is no event stream: nothing was recorded yet");
            return;
        }
        try (EventReader reader = new EventReader(node, this)) {
            boolean hasEvents = reader.next();
            long first = engineTimeNs;
            if (hasEvents && !isEverything) {
                reader.seekEnd();
                reader.seekSeq(reader.nextSeq() - 1);
            }
            long seen = 0;
            for (int count = 1; reader.next(); count++) {
                if (isEverything && count % STEP == 0) {
                    progress.accept(reader.position() - seen);
                    seen = reader.position();
                }
            }
            end = reader.position();
            progress.accept(isEverything ? end - seen : 0);
            if (reader.damage() != null) {
                problems.add("the event stream is damaged after " + end + ": " + reader.damage());
            }
            if (hasEvents) {
                long events = reader.nextSeq() - 1;
                line = new EventsLine(end, events, logPosition, first, engineTimeNs, reader.runningHash());
            }
        }
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        logPosition = header.logPosition();
        engineTimeNs = header.engineTime();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        // Only the headers of frames count here.
    }
}
