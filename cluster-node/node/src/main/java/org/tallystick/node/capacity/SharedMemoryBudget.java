package org.tallystick.node.capacity;

import io.aeron.driver.Configuration;
import io.aeron.logbuffer.LogBufferDescriptor;
import org.agrona.BitUtil;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.internal.ClientTerms;

/**
 * How a node divides its shared memory. All buffers count at their full length.
 *
 * @param capacity   bytes that the node may take
 * @param termLength of its streams other than log and events
 */
public record SharedMemoryBudget(long capacity, int members, int logTermLength, int termLength, int maxConnections) {
    /** Term length of a connection's reports once the first connections have taken the long ones. */
    public static final int SHORT_TERM_LENGTH = 128 << 10;

    /** What a client of this release takes with such terms. */
    static final long ORDINARY_CONNECTION = bufferLength(ClientTerms.INGRESS_LENGTH) + bufferLength(SHORT_TERM_LENGTH);

    /** Beside the counters: command queues, error log and loss report. */
    private static final long OTHER_FILES = 7 << 20;

    private static final long LEAST_FOR_CLIENTS = 8 << 20;
    private static final int READERS_PART = 8;
    private static final int PAGE = 4096;

    /** Handshakes and streams beyond {@code maxConnections} that any source may have. */
    private static final int SPARE_CLAIMS = 256;

    private static final int OWN_COUNTERS = 2048;
    private static final int COUNTERS_OF_IMAGE = 4;

    /** With those of its socket and its session. */
    private static final int COUNTERS_OF_PUBLICATION = 9;

    public static long bufferLength(int termLength) {
        return LogBufferDescriptor.computeLogLength(termLength, PAGE);
    }

    /** What no client gets. It has the log twice, since an election or a catch-up needs a second buffer. */
    long forNode() {
        return files()
                + 2 * bufferLength(logTermLength)
                + bufferLength(EventStreamFormat.TERM_LENGTH)
                + 2L * (members + 1) * bufferLength(termLength);
    }

    /** What open connections may take. The rest is for readers, handshakes, and buffers that linger. */
    long forConnections() {
        long forClients = capacity - forNode();
        return forClients - forClients / READERS_PART;
    }

    /** The least capacity with which the node starts. */
    public long least() {
        return forNode() + LEAST_FOR_CLIENTS;
    }

    long files() {
        return OTHER_FILES
                + (long) countersLength() * (1 + CountersReader.METADATA_LENGTH / CountersReader.COUNTER_LENGTH);
    }

    int commonClaims() {
        return maxConnections + SPARE_CLAIMS;
    }

    /** Enough for all that clients can claim: a node without a free counter could take no snapshot. */
    int countersLength() {
        int claims = commonClaims() + 2 * SourceQuota.RESERVE;
        int counters = OWN_COUNTERS + claims * COUNTERS_OF_IMAGE + (claims + maxConnections) * COUNTERS_OF_PUBLICATION;
        int least = Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN;
        return members == 0 ? least : Math.max(least, BitUtil.align(counters * CountersReader.COUNTER_LENGTH, PAGE));
    }
}
