package org.tallystick.gateway.feed;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.tallystick.base.Daemons;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.Takeovers;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.gateway.common.KeyLookup;
import org.tallystick.gateway.common.LoginLimits;
import org.tallystick.gateway.common.StreamLag;
import org.tallystick.metrics.Metrics;

/**
 * The admitted connections of a feed process, and their capacity limits. Each has a thread, so that none delays another
 * or the public feed. For any thread.
 */
final class Readers implements AutoCloseable {
    static final int MOST_OF_PARTICIPANT = 32;
    private static final int MOST = 1024;

    /** Bytes of states that are being sent, beyond which no further one is made. */
    private static final long MOST_STATE_BYTES = 128 << 20;

    /** The same for one participant. */
    static final long MOST_OWN_STATE_BYTES = 16 << 20;

    /** Bytes that wait for slow readers, beyond which the slowest is closed. */
    private static final long MOST_QUEUED_BYTES = 128 << 20;

    private static final long WATCH_INTERVAL_MS = 100;

    final FeedConfig config;
    final Takeovers takeovers;

    /** Whether the process found a snapshot in its folder. */
    final boolean isRestarted;

    final LoginLimits limits = new LoginLimits(Clock.systemUTC(), Logins.MOST + 1);
    final StreamLag lag = new StreamLag(Clock.systemUTC());

    private final Set<ReaderSession> admitted = ConcurrentHashMap.newKeySet();
    private final Set<VerifyingKey> trusted;
    private final Map<Integer, ReentrantLock> searches = new ConcurrentHashMap<>();
    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("feed-watch"));

    private volatile ServedMarket market;

    Readers(FeedConfig config, boolean isRestarted) {
        this.config = config;
        takeovers = config.exchange().takeovers();
        this.isRestarted = isRestarted;
        trusted = new HashSet<>(config.bootstrapKeys());
        ClientKey own = config.exchange().eventStreamConfig().key();
        if (own != null) {
            trusted.add(own.publicKey());
        }
        watch.scheduleWithFixedDelay(this::closeSlow, WATCH_INTERVAL_MS, WATCH_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** The keys of the log, the bootstrap keys, and this process's own. */
    KeyLookup keysWith(KeyTable logged) {
        return new KeyLookup(logged, trusted, "");
    }

    String metrics() {
        long backlog = admitted.stream().mapToLong(ReaderSession::queuedBytes).sum();
        Metrics metrics = new Metrics("feed")
                .add("readers", "Authenticated TCP connections.", admitted.size())
                .add("backlog_bytes", "Bytes that wait to be sent to those readers.", backlog);
        lag.addTo(metrics);
        limits.addTo(metrics);
        return metrics.text();
    }

    /** Returns false where the holder of the key has too many connections, or all have. */
    synchronized boolean admit(ReaderSession session) {
        long own = admitted.stream()
                // A key with the role view may read for others, as a FIX gateway does.
                .filter(each ->
                        each.holderId() == session.holderId() && each.participantId() == session.participantId())
                .count();
        // The second half is for first connections, so that a few participants cannot keep the others out.
        return own < MOST_OF_PARTICIPANT && admitted.size() < (own == 0 ? MOST : MOST / 2) && admitted.add(session);
    }

    synchronized void remove(ReaderSession session) {
        admitted.remove(session);
        if (admitted.stream().noneMatch(each -> each.holderId() == session.holderId())) {
            searches.remove(session.holderId());
        }
    }

    /** Held while a connection reads the history. So a participant's searches use one core, however many there are. */
    ReentrantLock searchOf(int holderId) {
        return searches.computeIfAbsent(holderId, id -> new ReentrantLock(true));
    }

    private void closeSlow() {
        if (admitted.isEmpty()) {
            return;
        }
        long nowNs = System.nanoTime();
        admitted.stream().filter(session -> session.isOverdue(nowNs)).forEach(ReaderSession::close);
        List<ReaderSession> open = new ArrayList<>(admitted);
        while (open.stream().mapToLong(ReaderSession::queuedBytes).sum() > MOST_QUEUED_BYTES) {
            ReaderSession slowest = Collections.max(open, Comparator.comparingLong(ReaderSession::queuedBytes));
            open.remove(slowest);
            slowest.close();
        }
    }

    /** The participant with the most bytes in flight does not count, so that it cannot use up the others' capacity. */
    boolean hasRoomForState(int holderId) {
        Map<Integer, Long> held = admitted.stream()
                .collect(Collectors.groupingBy(
                        ReaderSession::holderId, Collectors.summingLong(ReaderSession::stateBytes)));
        LongSummaryStatistics all = held.values().stream().collect(Collectors.summarizingLong(Long::longValue));
        return held.getOrDefault(holderId, 0L) < MOST_OWN_STATE_BYTES
                && all.getSum() - Math.max(0, all.getMax()) < MOST_STATE_BYTES;
    }

    void closeRevoked(KeyLookup keys) {
        admitted.stream().filter(session -> session.isRevoked(keys)).forEach(ReaderSession::close);
    }

    /** Null while there is none. Readers of the market before it are closed. */
    void serve(ServedMarket next) {
        market = next;
        if (next == null) {
            admitted.forEach(ReaderSession::close);
        }
    }

    ServedMarket market() {
        return market;
    }

    @Override
    public void close() {
        watch.shutdownNow();
        admitted.forEach(ReaderSession::close);
    }
}
