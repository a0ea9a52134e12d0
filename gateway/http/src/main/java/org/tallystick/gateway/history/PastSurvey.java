package org.tallystick.gateway.history;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;

/**
 * Reads ahead for a store that cannot begin with the first event, and takes its names from a later snapshot. It finds where that
 * store can begin, and the owners that the snapshot has forgotten.
 */
final class PastSurvey implements EventHandler {
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BiFunction<Checkpoint, EventHandler, EventSource> events;
    private final BooleanSupplier isStopped;
    private final Names names;
    private final long lastSeq;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    /** The events that defined the listed instruments, by id. */
    private final Map<Integer, Long> listed = new HashMap<>();

    private long readSeq;
    private long logPosition;
    private long timeNs;

    /** Null if the store must begin after the present transaction. */
    private ExportCheckpoint first;

    /** The names are those of the snapshot after an event, and get the forgotten owners. */
    PastSurvey(
            BiFunction<Checkpoint, EventHandler, EventSource> events,
            BooleanSupplier isStopped,
            Names names,
            long lastSeq) {
        this.events = events;
        this.isStopped = isStopped;
        this.names = names;
        this.lastSeq = lastSeq;
    }

    /** The earliest place from which all events up to the snapshot can be read; null unless that is before an event. */
    ExportCheckpoint earliestBefore(long seq, Consumer<String> log) {
        long fromSeq = 1;
        while (fromSeq <= seq) {
            first = fromSeq == 1 ? ExportCheckpoint.START : null;
            try {
                read(EventRecord.before(fromSeq), seq);
                return first != null && first.lastSeq() < seq ? first : null;
            } catch (EventsPurgedException e) {
                log.accept("the history is incomplete: " + e.getMessage());
                fromSeq = Math.max(fromSeq + 1, e.oldestSeq());
            }
        }
        return null;
    }

    void learnOwners(Checkpoint from) {
        if (from.nextSeq() <= lastSeq) {
            read(from, Long.MAX_VALUE);
        }
    }

    private void read(Checkpoint from, long uselessSeq) {
        listed.clear();
        readSeq = from.nextSeq() - 1;
        try (EventSource source = events.apply(from, this)) {
            while (readSeq < lastSeq && (first == null || first.lastSeq() < uselessSeq)) {
                if (isStopped.getAsBoolean()) {
                    throw new CancellationException("the gateway stops");
                }
                LockSupport.parkNanos(source.poll().getAsInt() > 0 ? 0 : PARK_NS);
            }
        }
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (seq > lastSeq) {
            return;
        }
        switch (templateId) {
            case InstrumentDefinedDecoder.TEMPLATE_ID ->
                listed.put(
                        new InstrumentDefinedDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .instrumentId(),
                        seq);
            case InstrumentDelistedDecoder.TEMPLATE_ID -> {
                // Without its definition, nothing has the decimals of its prices.
                Long definedSeq = listed.remove(new InstrumentDelistedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .instrumentId());
                if (definedSeq == null || first == null || definedSeq <= first.lastSeq()) {
                    first = null;
                }
            }
            case AccountClosedDecoder.TEMPLATE_ID -> {
                var event = new AccountClosedDecoder().wrapAndApplyHeader(buffer, offset, header);
                own(FieldKind.ACCOUNT, event.accountId(), event.participantId());
            }
            case SessionRemovedDecoder.TEMPLATE_ID -> {
                var event = new SessionRemovedDecoder().wrapAndApplyHeader(buffer, offset, header);
                own(FieldKind.SESSION, event.sessionId(), event.participantId());
            }
            default -> {
                // The snapshot has all other names.
            }
        }
    }

    private void own(FieldKind kind, int id, int participantId) {
        if (!ExportCheckpoint.START.equals(first)) {
            names.own(kind, id, participantId);
        }
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        readSeq = frame.firstSeq() + frame.count() - 1;
        logPosition = frame.logPosition();
        timeNs = frame.engineTime();
    }

    @Override
    public void onCheckpoint(Checkpoint place) {
        if (first == null && place.nextSeq() - 1 == readSeq) {
            first = new ExportCheckpoint(names.clusterId(), place, logPosition, timeNs);
        }
    }
}
