package org.tallystick.archive.verify;

import java.util.EnumSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.TransferKind;

/** The payment references that the exchange must not book again. Like the engine, it keeps them as ranges, to bound its memory. */
final class BookedReferences {
    private static final Set<TransferKind> PAYMENTS = EnumSet.of(
            TransferKind.DEPOSIT,
            TransferKind.WITHDRAWAL,
            TransferKind.TRANSFER,
            TransferKind.INSURANCE,
            TransferKind.PAYOUT,
            TransferKind.TO_SHARD);

    private final Names names;
    private final Int2IntHashMap participantsOfSessions = new Int2IntHashMap(-1);

    /** For each participant, the last reference of each range by its first. */
    private final Int2ObjectHashMap<NavigableMap<Long, Long>> ranges = new Int2ObjectHashMap<>();

    private long reconciledPosition = -1;

    BookedReferences(Names names) {
        this.names = names;
    }

    void onSessionCreated(EventFields event) {
        participantsOfSessions.put((int) event.number("sessionId"), (int) event.number("participantId"));
    }

    void onSessionRemoved(EventFields event) {
        participantsOfSessions.remove((int) event.number("sessionId"));
    }

    /** A transaction that books a lost transfer repeats the reference of another session's command. */
    void onDifference(long logPosition) {
        reconciledPosition = logPosition;
    }

    /** A reference belongs to the participant whose session sent the command. */
    void onTransfer(TransferBookedDecoder event, FrameHeaderDecoder frame) {
        long reference = event.causeId();
        if (reference == TransferBookedDecoder.causeIdNullValue()
                || !PAYMENTS.contains(event.transferKind())
                || frame.logPosition() == reconciledPosition) {
            return;
        }
        int participantId = participantsOfSessions.get(frame.causeSessionId());
        Map.Entry<Long, Long> below = of(participantId).floorEntry(reference);
        if (below != null && below.getValue() >= reference) {
            throw Imbalance.ofRule(
                    "the reference " + reference + " of " + names.participantName(participantId) + " is booked again",
                    "that the repeat is rejected");
        }
        add(participantId, reference, reference);
    }

    void add(int participantId, long first, long last) {
        forget(participantId, first, last);
        NavigableMap<Long, Long> known = of(participantId);
        Map.Entry<Long, Long> below = known.lowerEntry(first);
        Long above = known.remove(last + 1);
        known.put(
                below != null && below.getValue() == first - 1 ? below.getKey() : first, above == null ? last : above);
    }

    void forget(int participantId, long first, long last) {
        NavigableMap<Long, Long> known = of(participantId);
        Map.Entry<Long, Long> highest = known.floorEntry(last);
        if (highest != null && highest.getValue() > last) {
            known.put(last + 1, highest.getValue());
        }
        known.subMap(first, true, last, true).clear();
        Map.Entry<Long, Long> below = known.lowerEntry(first);
        if (below != null && below.getValue() >= first) {
            known.put(below.getKey(), first - 1);
        }
    }

    void forgetAll(int participantId) {
        ranges.remove(participantId);
    }

    private NavigableMap<Long, Long> of(int participantId) {
        return ranges.computeIfAbsent(participantId, id -> new TreeMap<>());
    }
}
