package org.tallystick.node.driver;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.status.AtomicCounter;
import org.tallystick.base.Sleeper;
import org.tallystick.node.internal.DriverSockets;
import org.tallystick.node.internal.DriverStreams;

/**
 * Runs a media driver in response to events. Aeron's own duty cycle polls two selectors and visits every stream twice,
 * to move one datagram. The pump reads only the ready sockets, sends only the streams that have data, and leaves the
 * full cycle to {@link #maintain}. Not thread-safe: the caller must own the media driver.
 */
public final class DriverPump implements AutoCloseable {
    /** How often a thread that does not sleep polls the selector for ready sockets. */
    private static final long SELECT_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(25);

    private static final long MAINTENANCE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);

    /** Loss recovery and new streams take several steps, so maintenance runs in this many duty cycles in a row. */
    private static final int STEPS = 3;

    /** Half of the smallest flow-control window. Maintenance is due after this much, to advance the windows. */
    private static final int MAINTENANCE_BYTES = 16 << 10;

    /** How long windows count as possibly full after {@link #MAINTENANCE_BYTES} have made maintenance due. */
    private static final long BULK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The limit for one socket or stream in one call, so that the others get a turn. */
    private static final int MOST_DATAGRAMS = 64;

    /** The longest datagram that counts as a single message. A longer one is taken for a batch. */
    private static final int SINGLE_LENGTH = 512;

    /** After this many single reads in one duty cycle, the thread is behind, and reads the rest in bulk. */
    private static final int MOST_SINGLES = 32;

    private static final int CONSENSUS_STREAM_ID = ConsensusModule.Configuration.consensusStreamId();

    private static final int INGRESS_STREAM_ID = AeronCluster.Configuration.ingressStreamId();

    final DriverStreams streams;

    private final DriverSockets sockets;
    private final GapWatch gaps = new GapWatch();
    private final Predicate<NetworkPublication> maySend;
    private final ErrorHandler errors;
    private final CachedNanoClock receiverClock;
    private final CachedNanoClock senderClock;
    private final AtomicCounter bytesReceived;
    private final AtomicCounter bytesSent;
    private final List<SelectionKey> ready = new ArrayList<>();
    private final Consumer<SelectionKey> onReady = ready::add;

    private long selectedNs = System.nanoTime();
    private long maintainedNs = selectedNs;
    private long maintainedBytes;
    private int singles;
    private int steps;
    private long changes;
    private boolean isHolding;
    private boolean isSenderDue;
    private long bulkNs = selectedNs;

    /** The driver must have no thread, and must not have run yet. {@code maySend} can hold back a stream briefly. */
    public DriverPump(MediaDriver.Context driver, Predicate<NetworkPublication> maySend) {
        this.maySend = maySend;
        streams = new DriverStreams(driver);
        sockets = new DriverSockets(driver);
        errors = driver.countedErrorHandler();
        receiverClock = driver.receiverCachedNanoClock();
        senderClock = driver.senderCachedNanoClock();
        bytesReceived = driver.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
        bytesSent = driver.systemCounters().get(SystemCounterDescriptor.BYTES_SENT);
    }

    /** Sleeps until a datagram arrives or the thread is woken. Returns false on timeout. */
    public boolean await(long timeoutMs) {
        if (beforeSleep() > 0) {
            return true;
        }
        ready.clear();
        boolean isWoken =
                Sleeper.current().sleepIn(sockets.selector, onReady, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        if (!ready.isEmpty()) {
            selectedNs = System.nanoTime();
        }
        return isWoken;
    }

    /** Advances the windows under load, because a sender may be waiting for free space. Returns the work count. */
    public int beforeSleep() {
        return isUnderLoad() ? moveWindows() : 0;
    }

    /** Whether enough data has flowed recently to fill a flow-control window. */
    public boolean isUnderLoad() {
        return receiverClock.nanoTime() - bulkNs < BULK_NS;
    }

    /** Whether the last {@link #send} held data back. */
    public boolean isHolding() {
        return isHolding;
    }

    /** Finds the ready sockets without sleeping, and returns whether there are any. */
    public boolean select() {
        ready.clear();
        try {
            sockets.selector.selectNow(onReady);
        } catch (IOException e) {
            errors.onError(e);
        }
        selectedNs = System.nanoTime();
        return !ready.isEmpty();
    }

    /** Starts a duty cycle's reads, and returns the byte count. A node continues with {@link #receiveNext}. */
    public int receive() {
        long nowNs = System.nanoTime();
        receiverClock.update(nowNs);
        senderClock.update(nowNs);
        if (nowNs - selectedNs >= SELECT_INTERVAL_NS) {
            select();
        }
        singles = 0;
        return receiveNext();
    }

    /**
     * Reads each ready socket up to the next single message of a client. Aeron polls clients round-robin, so orders
     * keep their arrival order only if the caller polls the ingress after each call. Returns the byte count, which is 0
     * once this duty cycle has read enough.
     */
    public int receiveNext() {
        int bytes = 0;
        singles++;
        for (int i = ready.size() - 1; i >= 0; i--) {
            SelectionKey socket = ready.get(i);
            boolean isSingle = false;
            int length = 1;
            for (int count = 0; count < MOST_DATAGRAMS && length > 0 && !isSingle; count++) {
                length = sockets.read(socket);
                bytes += length;
                isSingle = length > 0 && onDatagram(socket, length) && singles <= MOST_SINGLES;
            }
            if (!isSingle) {
                ready.remove(i);
            }
        }
        return bytes;
    }

    /** Schedules any maintenance that a datagram needs. Returns whether the datagram is a client's single message. */
    private boolean onDatagram(SelectionKey socket, int length) {
        if (!DriverSockets.receivesData(socket)) {
            steps = Math.max(steps, 1);
            return false;
        }
        bytesReceived.getAndAddRelease(length);
        if (gaps.isIrregular(sockets.datagram, length)) {
            steps = STEPS;
        }
        return sockets.datagram.streamId() == INGRESS_STREAM_ID
                && length > DataHeaderFlyweight.HEADER_LENGTH
                && length <= SINGLE_LENGTH;
    }

    /** Sends unsent data, and returns the byte count. Consensus messages go last, so that reports leave sooner. */
    public int send() {
        isHolding = false;
        int bytes = send(false) + send(true);
        bytesSent.getAndAddRelease(bytes);
        return bytes;
    }

    private int send(boolean isConsensus) {
        int bytes = 0;
        for (NetworkPublication stream : streams.publications()) {
            if (isConsensus == (stream.streamId() == CONSENSUS_STREAM_ID) && hasUnsent(stream)) {
                if (maySend.test(stream)) {
                    bytes += send(stream);
                } else {
                    isHolding = true;
                }
            }
        }
        return bytes;
    }

    private int send(NetworkPublication stream) {
        int bytes = 0;
        int length = 1;
        try {
            for (int count = 0; count < MOST_DATAGRAMS && length > 0 && hasUnsent(stream); count++) {
                length = DriverStreams.send(stream, senderClock.nanoTime());
                bytes += length;
            }
        } catch (RuntimeException e) {
            errors.onError(e);
        }
        return bytes;
    }

    private static boolean hasUnsent(NetworkPublication stream) {
        return DriverStreams.written(stream) > DriverStreams.sent(stream);
    }

    /** Runs Aeron's own duty cycle if it is due: commands, windows, loss recovery, heartbeats and timeouts. */
    public int maintain() {
        long nowNs = receiverClock.nanoTime();
        long bytes = bytesReceived.getPlain() + bytesSent.getPlain() - maintainedBytes;
        int work = 0;
        if (streams.hasCommands()) {
            steps = STEPS;
        }
        if (steps > 0 || bytes >= MAINTENANCE_BYTES || nowNs - maintainedNs >= MAINTENANCE_INTERVAL_NS) {
            if (bytes >= MAINTENANCE_BYTES) {
                bulkNs = nowNs;
            }
            changes += Integer.signum(steps);
            steps = Math.max(0, steps - 1);
            maintainedNs = nowNs;
            maintainedBytes += bytes;
            work = steps + run(streams.conductor) + run(streams.receiver);
            isSenderDue = true;
        }
        // Aeron's sender would also send the data that is held back.
        if (isSenderDue && !isHolding) {
            isSenderDue = false;
            work += run(streams.sender);
        }
        return work;
    }

    /** Advances the flow-control windows at once, for a caller that may need free space. Returns the work count. */
    public int moveWindows() {
        int work = run(streams.conductor);
        return work == 0 ? 0 : work + run(streams.receiver);
    }

    private int run(Agent agent) {
        try {
            return agent.doWork();
        } catch (AgentTerminationException e) {
            throw e;
        } catch (Exception e) {
            errors.onError(e);
            return 0;
        }
    }

    /** A count that grows with events that stream positions do not show: a filled gap, a new stream, a command. */
    long changes() {
        return changes;
    }

    Selector selector() {
        return sockets.selector;
    }

    long bytesReceived() {
        return bytesReceived.getPlain();
    }

    /** Separates the driver's selectors again. Call before the driver closes. */
    @Override
    public void close() {
        sockets.close();
    }
}
