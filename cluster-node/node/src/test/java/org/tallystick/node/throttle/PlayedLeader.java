package org.tallystick.node.throttle;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.AeronCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.bundle.internal.BundledRows;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.CommandRowsEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.RowKind;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.types.ClockMode;

/** A throttle with a clock, a log and a service that the test moves. Participant n has connection n and session n. */
final class PlayedLeader {
    static final int FLOODER = 2;
    static final int OTHER = 3;
    static final long MILLISECOND_NS = 1_000_000;

    private static final long OF_A_BUNDLE = -7;
    private static final int HEADER = AeronCluster.SESSION_HEADER_LENGTH;
    private static final int BODY = HEADER + MessageHeaderDecoder.ENCODED_LENGTH;

    final ThrottleLink link = new ThrottleLink();
    final List<String> warnings = new ArrayList<>();
    final List<Entry> log = new ArrayList<>();
    final Throttle throttle;
    boolean isApplying = true;
    boolean isLogFull;
    /** Entries of the log; a bundle is one. */
    int entries;

    /** The bytes of the last entry, with its session header. */
    UnsafeBuffer lastEntry;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4096]);
    private final BundleReader appended = new BundleReader();
    /** By connection, the bundle that got back pressure. */
    private final Map<Long, UnsafeBuffer> refused = new HashMap<>();

    private long lastNumber;

    /** A message in the log; {@code number} rises with each that was offered. */
    record Entry(long connectionId, int templateId, long number) {}

    PlayedLeader(MessageRates rates, ClockMode mode) {
        throttle = new Throttle(rates, link, this::append, warnings::add);
        link.tell(senders -> senders.onClockMode(mode));
        link.tell(senders -> senders.onRules(Rules.NEWEST));
        join(FLOODER, FLOODER);
    }

    private long append(long connectionId, DirectBuffer bytes, int offset, int length) {
        if (isLogFull) {
            return -1;
        }
        entries++;
        lastEntry = new UnsafeBuffer(new byte[length]);
        lastEntry.putBytes(0, bytes, offset, length);
        if (appended.read(bytes, offset + HEADER, length - HEADER)) {
            for (int i = 0; i < appended.count(); i++) {
                logBundled(connectionId, appended.buffer(), appended.offset(i));
            }
        } else if (bytes.getLong(offset) == OF_A_BUNDLE) {
            logBundled(connectionId, bytes, offset + HEADER);
        } else {
            int templateId = length < BODY ? 0 : bytes.getShort(offset + HEADER + 2, LITTLE_ENDIAN);
            log.add(new Entry(connectionId, templateId, bytes.getLong(offset)));
        }
        return log.size();
    }

    /** The messages of a bundle share a session header, so each has its number as its {@code clientSeq}. */
    private void logBundled(long connectionId, DirectBuffer bytes, int offset) {
        long number =
                new CommandHeaderDecoder().wrap(bytes, offset + BODY - HEADER).clientSeq();
        log.add(new Entry(connectionId, bytes.getShort(offset + 2, LITTLE_ENDIAN), number));
    }

    /** Offers a bundle with an order of each of these sessions. After back pressure it offers the same again, as Aeron does. */
    boolean bundle(long connectionId, int... sessionIds) {
        UnsafeBuffer entry = refused.computeIfAbsent(connectionId, id -> pack(sessionIds));
        boolean isTaken = throttle.offer(connectionId, entry, entry.capacity());
        if (isTaken) {
            refused.remove(connectionId);
        }
        return isTaken;
    }

    private UnsafeBuffer pack(int... sessionIds) {
        BundleWriter writer = new BundleWriter();
        for (int sessionId : sessionIds) {
            UnsafeBuffer order = orderOf(sessionId);
            order.putLong(BODY + CommandHeaderDecoder.clientSeqEncodingOffset(), ++lastNumber, LITTLE_ENDIAN);
            assertTrue(writer.add(order, HEADER, order.capacity() - HEADER));
        }
        return entryOf(writer.message());
    }

    /** Rows with an order for each {@code o} of the text, and a cancel for each other letter. */
    UnsafeBuffer rowsOf(int sessionId, String kinds) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
        CommandRowsEncoder encoder = new CommandRowsEncoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderEncoder());
        new MessageHeaderEncoder().wrap(bytes, 0).version(BundledRows.VERSION);
        CommandRowsEncoder.RowsEncoder rows =
                encoder.sessionId(sessionId).firstClientSeq(lastNumber + 1).rowsCount(kinds.length());
        for (char kind : kinds.toCharArray()) {
            long value = kind == 'o' ? 1 : Long.MIN_VALUE;
            rows.next()
                    .rowKind(kind == 'o' ? RowKind.BUY : RowKind.CANCEL)
                    .id(++lastNumber)
                    .price(value)
                    .quantity(value);
        }
        return entryOf(new UnsafeBuffer(bytes, 0, encoder.limit()));
    }

    boolean rows(int id, String kinds) {
        return offer(id, rowsOf(id, kinds));
    }

    boolean offer(long connectionId, DirectBuffer entry) {
        return throttle.offer(connectionId, entry, entry.capacity());
    }

    static UnsafeBuffer entryOf(DirectBuffer packed) {
        UnsafeBuffer entry = new UnsafeBuffer(new byte[HEADER + packed.capacity()]);
        entry.putLong(0, OF_A_BUNDLE);
        entry.putBytes(HEADER, packed, 0, packed.capacity());
        return entry;
    }

    /** Opens a connection of a participant, with a session of the same number. */
    void join(int id, int participantId) {
        link.tell(senders -> senders.onConnection(id, participantId));
        attach(id, id, participantId);
    }

    void attach(int sessionId, long connectionId, int participantId) {
        link.tell(senders -> senders.onAttached(sessionId, connectionId, participantId));
        throttle.onRound(0);
    }

    void limit(int participantId, long perSecond) {
        link.tell(senders -> senders.onLimits(Map.of(participantId, perSecond)));
        throttle.onRound(0);
    }

    boolean order(int id) {
        return send(id, id, NewOrderSingleDecoder.TEMPLATE_ID);
    }

    boolean send(long connectionId, int sessionId, int templateId) {
        boolean isHeartbeat = templateId == SequenceDecoder.TEMPLATE_ID;
        int field = isHeartbeat
                ? SequenceDecoder.sessionIdEncodingOffset()
                : CommandHeaderDecoder.sessionIdEncodingOffset();
        buffer.setMemory(0, 128, (byte) 0);
        buffer.putShort(HEADER + 2, (short) templateId, LITTLE_ENDIAN);
        buffer.putInt(BODY + field, sessionId, LITTLE_ENDIAN);
        return offer(connectionId, BODY + (isHeartbeat ? SequenceDecoder.BLOCK_LENGTH : 64));
    }

    static UnsafeBuffer orderOf(int sessionId) {
        UnsafeBuffer order = new UnsafeBuffer(new byte[BODY + 64]);
        order.putShort(HEADER + 2, (short) NewOrderSingleDecoder.TEMPLATE_ID, LITTLE_ENDIAN);
        order.putInt(BODY + CommandHeaderDecoder.sessionIdEncodingOffset(), sessionId, LITTLE_ENDIAN);
        return order;
    }

    boolean sendNonsense(long connectionId, int length) {
        buffer.setMemory(0, buffer.capacity(), (byte) -1);
        return offer(connectionId, HEADER + length);
    }

    private boolean offer(long connectionId, int length) {
        buffer.putLong(0, ++lastNumber);
        return throttle.offer(connectionId, new UnsafeBuffer(buffer, 0, length), length);
    }

    /** Sends a message so many times, or until it gets back pressure; returns how many were taken. */
    static int repeat(int times, BooleanSupplier send) {
        int taken = 0;
        while (taken < times && send.getAsBoolean()) {
            taken++;
        }
        return taken;
    }

    /** Runs a round each millisecond; the service applies what the round before has appended. */
    void run(int milliseconds, Runnable clients) {
        for (int i = 0; i < milliseconds; i++) {
            if (isApplying) {
                link.onApplied(log.size());
            }
            throttle.onRound(MILLISECOND_NS);
            throttle.appendHeld();
            clients.run();
        }
        throttle.onRound(0);
    }

    void run(int milliseconds) {
        run(milliseconds, () -> {});
    }

    long countOf(long connectionId) {
        return log.stream().filter(entry -> entry.connectionId == connectionId).count();
    }

    boolean hasLogged(int templateId) {
        return log.stream().anyMatch(entry -> entry.templateId == templateId);
    }

    /** Whether the message that was offered last is the last in the log. */
    boolean hasJustLogged() {
        return !log.isEmpty() && log.get(log.size() - 1).number == lastNumber;
    }

    boolean isInOrder(long connectionId) {
        List<Long> numbers = log.stream()
                .filter(entry -> entry.connectionId == connectionId)
                .map(Entry::number)
                .toList();
        return numbers.equals(numbers.stream().sorted().distinct().toList());
    }
}
