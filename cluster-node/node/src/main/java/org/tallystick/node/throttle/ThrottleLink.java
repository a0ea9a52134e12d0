package org.tallystick.node.throttle;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.market.WorkBudget;
import org.tallystick.engine.risk.Limits;
import org.tallystick.engine.session.Participant;

/**
 * Joins the service and the {@link Throttle}, which may run on different threads. The service reports the senders,
 * their limits, and how far it has applied the log. The throttle publishes its counts here.
 */
public final class ThrottleLink {
    private static final int CHARGES_LENGTH = 64 << 10;

    final AtomicLong delayed = new AtomicLong();
    final AtomicLong shed = new AtomicLong();
    final AtomicLong waiting = new AtomicLong();
    final AtomicLong window = new AtomicLong();
    final Queue<Long> rateLimited = new ConcurrentLinkedQueue<>();

    /** Whether held messages have entered the log since {@link #takeWork}. */
    boolean hasReleased;

    /** Null unless the log's growth is limited. */
    LogPace pace;

    private final Queue<Consumer<Senders>> changes = new ConcurrentLinkedQueue<>();
    private final AtomicLong appliedPosition = new AtomicLong();

    /**
     * Participant id and units of the work that the engine has charged. A charge is dropped if the ring is full. Null
     * until the first charge: a node is constructed before it has checked the flags that Agrona needs.
     */
    private volatile RingBuffer charges;

    private final WorkBudget.Charges onCharge = this::onCharge;
    private long limitChanges;
    private int chargedId;
    private long chargedUnits;

    public void onRules(Genesis genesis) {
        tell(senders -> senders.onClockMode(genesis.clockMode()));
        tell(senders -> senders.onRules(genesis.rules()));
    }

    /** A connection was opened, or restored from a snapshot. */
    public void onConnection(ExchangeEngine engine, long connectionId) {
        int participantId = participantOf(engine, connectionId);
        tell(senders -> senders.onConnection(connectionId, participantId));
    }

    private static int participantOf(ExchangeEngine engine, long connectionId) {
        if (!engine.connections().isKnown(connectionId)) {
            return Senders.STRANGERS;
        }
        String name = engine.connections().principal(connectionId);
        if (NodePrincipal.isReserved(name)) {
            return Senders.NODES;
        }
        Participant participant = engine.venue().participants().byName(name);
        return participant == null ? Senders.STRANGERS : participant.id();
    }

    public void onClosed(long connectionId) {
        tell(senders -> senders.onClosed(connectionId));
    }

    public void onParticipantClosed(int participantId) {
        tell(senders -> senders.onParticipantClosed(participantId));
    }

    public void onAttached(ExchangeEngine engine, int sessionId, long connectionId) {
        engine.venue().exchange().budget().reportTo(onCharge);
        // The connection's participant may have been defined after it opened.
        onConnection(engine, connectionId);
        int participantId = engine.venue().sessions().get(sessionId).participantId();
        tell(senders -> senders.onAttached(sessionId, connectionId, participantId));
        if (engine.venue().sessions().get(sessionId).name().startsWith(MessageLimits.BENCHMARK_SESSION)) {
            tell(senders -> senders.onBenchmark(connectionId));
        }
    }

    /** The next connection of a benchmark whose orders a rate limit has delayed, or null. */
    public Long pollRateLimited() {
        return rateLimited.poll();
    }

    public void onDetached(int sessionId) {
        tell(senders -> senders.onDetached(sessionId));
    }

    /** Hands over the participants' {@code MESSAGE_RATE}s, if any limit has changed since the last call. */
    public void followLimits(ExchangeEngine engine) {
        Limits limits = engine.venue().exchange().limits();
        if (limits.changes() == limitChanges) {
            return;
        }
        limitChanges = limits.changes();
        Map<Integer, Long> rates = new HashMap<>();
        for (int id = engine.venue().participants().next(0);
                id != 0;
                id = engine.venue().participants().next(id)) {
            if (limits.messageRate(id) > 0) {
                rates.put(id, limits.messageRate(id));
            }
        }
        tell(senders -> senders.onLimits(rates));
    }

    /** The service has applied the log up to this position. */
    public void onApplied(long logPosition) {
        if (chargedUnits > 0) {
            publishCharge();
        }
        appliedPosition.setRelease(logPosition);
    }

    /** A participant's orders have caused work beyond the cost of its messages. Consecutive charges are added up. */
    void onCharge(int participantId, long units) {
        if (participantId != chargedId && chargedUnits > 0) {
            publishCharge();
        }
        chargedId = participantId;
        chargedUnits += units;
    }

    private void publishCharge() {
        if (charges == null) {
            charges = new OneToOneRingBuffer(
                    new UnsafeBuffer(ByteBuffer.allocateDirect(CHARGES_LENGTH + RingBufferDescriptor.TRAILER_LENGTH)));
        }
        int index = chargedId > 0 ? charges.tryClaim(chargedId, Long.BYTES) : -1;
        if (index > 0) {
            charges.buffer().putLong(index, chargedUnits);
            charges.commit(index);
        }
        chargedUnits = 0;
    }

    /** On the throttle's thread. The type of each message is a participant's id, and its content a long. */
    void readCharges(MessageHandler handler) {
        RingBuffer ring = charges;
        if (ring != null) {
            ring.read(handler);
        }
    }

    /** Messages that had to wait before the log, since the start. */
    public long delayed() {
        return delayed.get();
    }

    /** Messages that were dropped before the log, since the start. */
    public long shed() {
        return shed.get();
    }

    /** Messages that wait before the log now. */
    public long waiting() {
        return waiting.get();
    }

    /** The cost that busy participants may have in the log ahead of the service now. */
    public long window() {
        return window.get();
    }

    /**
     * The throttle's work count, which Aeron's leaves out. Without it a node would sleep on what it has just appended.
     * On the throttle's thread.
     */
    public int takeWork() {
        int work = hasReleased ? 1 : 0;
        hasReleased = false;
        return work;
    }

    void tell(Consumer<Senders> change) {
        changes.add(change);
    }

    long appliedPosition() {
        return appliedPosition.getAcquire();
    }

    /** On the throttle's thread. */
    void update(Senders senders) {
        for (Consumer<Senders> change = changes.poll(); change != null; change = changes.poll()) {
            change.accept(senders);
        }
    }

    /** Holds busy participants while the log grows faster than this; 0 ends that. On the consensus module's thread. */
    public void limitLog(long bytesPerSecond) {
        pace = bytesPerSecond == 0 ? null : new LogPace(bytesPerSecond);
    }
}
