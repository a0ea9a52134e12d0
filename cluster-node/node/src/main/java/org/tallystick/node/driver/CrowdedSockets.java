package org.tallystick.node.driver;

import io.aeron.driver.DutyCycleTracker;
import io.aeron.driver.FeedbackDelayGenerator;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.agrona.concurrent.status.AtomicCounter;
import org.tallystick.node.internal.PollerInternals;

/**
 * Lets a media driver with many streams read more datagrams in a duty cycle. Aeron reads one datagram from each socket,
 * and then visits every stream. With hundreds of streams on one socket, heartbeats alone can then arrive faster than
 * the driver reads. The extra reads run on the thread of the receiver or sender.
 */
public final class CrowdedSockets extends DutyCycleTracker {
    /** With fewer streams, a duty cycle is short and needs no extra reads. */
    private static final int CROWD = 32;

    private static final int READS_A_STREAM = 2;
    private static final int COUNT_EVERY = 256;
    private static final long NAK_RETRY_NS_A_STREAM = 200_000;

    private final PollerInternals agent;
    private final DutyCycleTracker next;

    /** A counter that changes when Aeron's own read finds a datagram. */
    private final AtomicCounter received;

    private final IntConsumer onBytes;
    private long lastReceived;
    private long rounds;
    private int reads;

    private CrowdedSockets(PollerInternals agent, AtomicCounter received, IntConsumer onBytes) {
        this.agent = agent;
        this.received = received;
        this.onBytes = onBytes;
        next = agent.tracker.get();
    }

    /** Adds the extra reads to the receiver, for data, and to the sender, for status messages. */
    public static void install(MediaDriver driver) {
        AtomicCounter bytes = driver.context().systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
        new CrowdedSockets(PollerInternals.ofReceiver(driver.context()), bytes, bytes::getAndAddRelease).install();
        AtomicCounter messages =
                driver.context().systemCounters().get(SystemCounterDescriptor.STATUS_MESSAGES_RECEIVED);
        new CrowdedSockets(PollerInternals.ofSender(driver.context()), messages, read -> {}).install();
    }

    /**
     * Returns NAK delays whose retry grows with the number of streams. Aeron repeats a NAK after 0.1 ms, which would
     * swamp all senders after a crowded socket has overflowed.
     */
    public static FeedbackDelayGenerator nakDelays(MediaDriver.Context driver, IntSupplier streams) {
        return new FeedbackDelayGenerator() {
            @Override
            public long generateDelayNs() {
                return driver.nakUnicastDelayNs();
            }

            @Override
            public long retryDelayNs() {
                int count = streams.getAsInt();
                return Math.max(
                        generateDelayNs() * driver.nakUnicastRetryDelayRatio(),
                        count < CROWD ? 0 : count * NAK_RETRY_NS_A_STREAM);
            }
        };
    }

    private void install() {
        agent.tracker.set(this);
    }

    @Override
    public void reportMeasurement(long durationNs) {
        // The first measurement has no start time, so report 0.
        next.reportMeasurement(rounds == 0 ? 0 : durationNs);
        rounds++;
        if (rounds % COUNT_EVERY == 0) {
            int count = agent.streamCount();
            reads = count < CROWD ? 0 : count * READS_A_STREAM;
        }
        if (reads > 0 && received.getPlain() != lastReceived) {
            int bytes = 1;
            for (int i = 0; i < reads && bytes > 0; i++) {
                bytes = agent.poller.pollTransports();
                onBytes.accept(bytes);
            }
            lastReceived = received.getPlain();
        }
    }
}
