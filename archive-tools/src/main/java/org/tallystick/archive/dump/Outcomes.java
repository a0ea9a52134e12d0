package org.tallystick.archive.dump;

import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CauseKind;
import org.tallystick.codecs.types.RejectReason;

/** Finds for each entry of the log, in order, the events that it caused; and learns what they define. */
final class Outcomes implements EventHandler, AutoCloseable {
    /** Number of the first event that the entry caused. */
    long firstSeq;

    long events;

    /** The first refusal among the events that has a reason of its own, that of {@code NONE} where there is none. */
    int reason;

    boolean namesOrder;

    final EventReader reader;
    long lastEngineTimeNs = Long.MIN_VALUE;
    private final WireSchema schema = WireSchema.events();
    private final NodeSource node;
    private final Names names;
    private final Matcher matcher;

    /** They wait for the next transaction, so that a command shows the symbol that it was sent for. */
    private final Map<Integer, String> renames = new HashMap<>();

    private long logPosition;
    private boolean isNewTerm;
    private long engineTimeNs;
    private boolean isWhole;
    private boolean isOver;
    private long knownPosition = EventReader.UNKNOWN;

    Outcomes(NodeSource node, DumpFilter filter, Names names) {
        this.node = node;
        this.names = names;
        this.matcher = new Matcher(filter, schema, names);
        this.reader = new EventReader(node, this);
    }

    /** Goes to the events of the entries behind a position of the log, and learns what was defined before. */
    void seek(long position, JobProgress progress) {
        reader.seekLogPosition(position);
        knownPosition = reader.logPositionBefore();
        Definitions.before(node, reader.nextSeq(), names, progress);
    }

    /** Goes to the events of an entry; false if there are none. A new term has the position of the entry before. */
    boolean find(long position, boolean isTerm) {
        while (fetch() && (logPosition < position || logPosition == position && isTerm && !isNewTerm)) {
            isWhole = false;
            lastEngineTimeNs = engineTimeNs;
        }
        boolean isFound = isWhole && logPosition == position && isNewTerm == isTerm;
        if (isFound) {
            lastEngineTimeNs = engineTimeNs;
        }
        return isFound;
    }

    /** Whether events are recorded so far that what an entry led to is known. */
    boolean isKnown(long position) {
        return position <= knownPosition;
    }

    private boolean fetch() {
        while (!isWhole && !isOver) {
            isOver = !reader.next();
            if (isOver) {
                takeMark();
            }
        }
        return isWhole;
    }

    /** The high-water mark says with how much of the event stream a position of the log was reached. */
    private void takeMark() {
        HighWaterMark mark = node.mark();
        if (mark != null && reader.damage() == null && reader.position() >= mark.eventPosition()) {
            knownPosition = Math.max(knownPosition, mark.logPosition());
        }
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        renames.forEach(names::rename);
        renames.clear();
        logPosition = header.logPosition();
        isNewTerm = header.causeKindRaw() == CauseKind.LEADERSHIP.value();
        engineTimeNs = header.engineTime();
        firstSeq = header.firstSeq();
        events = 0;
        reason = RejectReason.NONE.value();
        namesOrder = false;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        events++;
        WireMessage message = schema.message(templateId);
        if (message == null || !message.fits(buffer, offset, length)) {
            return;
        }
        if (templateId == InstrumentAmendedDecoder.TEMPLATE_ID) {
            InstrumentAmendedDecoder amended =
                    new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            renames.put(amended.instrumentId(), amended.symbol());
        } else {
            names.learn(templateId, buffer, offset);
        }
        int stated = matcher.reason(message, buffer, offset);
        boolean isOpen = reason == RejectReason.NONE.value() || reason == RejectReason.LINKED_ORDER_REJECTED.value();
        if (isOpen && stated != RejectReason.NONE.value()) {
            reason = stated;
        }
        namesOrder = namesOrder || matcher.namesOrder(message, buffer, offset);
    }

    @Override
    public void onCommit(FrameHeaderDecoder header) {
        isWhole = true;
        knownPosition = header.logPosition();
    }

    @Override
    public void close() {
        reader.close();
    }
}
