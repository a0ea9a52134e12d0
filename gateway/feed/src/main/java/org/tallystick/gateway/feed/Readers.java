package org.tallystick.gateway.feed;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.KeyTable;
import org.tallystick.codecs.keys.VerifyingKey;

/**
 * The TCP connections of a feed process, and their bounds. Each has a thread, so that none delays another or the public feed.
 * For any thread.
 */
final class Readers implements AutoCloseable {
    /** Connections that have not proved a key yet. A new one pushes the oldest out. */
    static final int MOST_STRANGERS = 64;

    static final int MOST_OF_PARTICIPANT = 32;
    private static final int MOST = 1024;

    /** Bytes of states that are being sent, beyond which no further one is made. */
    private static final long MOST_STATE_BYTES = 128 << 20;

    /** Bytes that wait for slow readers, beyond which the slowest is closed. */
    private static final long MOST_QUEUED_BYTES = 128 << 20;

    private static final long SIGNATURE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final long WATCH_INTERVAL_MS = 100;

    final FeedConfig config;

    private final Set<ReaderSession> strangers = new LinkedHashSet<>();
    private final Set<ReaderSession> admitted = ConcurrentHashMap.newKeySet();
    private final Set<VerifyingKey> trusted;
    private final ReentrantLock signatures = new ReentrantLock(true);
    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(task -> thread(task, "feed-watch"));
    private long verifiedNs = System.nanoTime();
    private volatile ServedMarket market;

    Readers(FeedConfig config) {
        this.config = config;
        trusted = new HashSet<>(config.bootstrapKeys());
        ClientKey own = config.exchange().eventStreamConfig().key();
        if (own != null) {
            trusted.add(own.publicKey());
        }
    }

    private static Thread thread(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    void acceptAt(ServerSocketChannel listener) {
        watch.scheduleWithFixedDelay(this::closeSlow, WATCH_INTERVAL_MS, WATCH_INTERVAL_MS, TimeUnit.MILLISECONDS);
        thread(() -> accept(listener), "feed-accept").start();
    }

    private void accept(ServerSocketChannel listener) {
        while (listener.isOpen()) {
            try {
                ReaderSession session = new ReaderSession(listener.accept(), this);
                add(session);
                thread(session, "feed-reader").start();
            } catch (IOException e) {
                // The listener was closed, or the process has no descriptor left for the moment.
                LockSupport.parkNanos(SIGNATURE_PAUSE_NS);
            }
        }
    }

    private synchronized void add(ReaderSession session) {
        if (strangers.size() == MOST_STRANGERS) {
            ReaderSession oldest = strangers.iterator().next();
            strangers.remove(oldest);
            oldest.close();
        }
        strangers.add(session);
    }

    /** Checks signatures one at a time, at most 250 a second. */
    boolean verify(ReaderSession session, BooleanSupplier check) {
        signatures.lock();
        try {
            if (session.isClosed()) {
                return false;
            }
            LockSupport.parkNanos(verifiedNs + SIGNATURE_PAUSE_NS - System.nanoTime());
            verifiedNs = System.nanoTime();
            return check.getAsBoolean();
        } finally {
            signatures.unlock();
        }
    }

    /** Whether a key that the exchange does not list is a bootstrap key, or this process's own. */
    boolean isTrusted(VerifyingKey key) {
        return trusted.contains(key);
    }

    /** Returns false where the holder of the key has too many connections, or all have. */
    synchronized boolean admit(ReaderSession session) {
        strangers.remove(session);
        long own = admitted.stream()
                .filter(each -> each.holderId() == session.holderId())
                .count();
        // The second half is for first connections, so that a few participants cannot keep the others out.
        return own < MOST_OF_PARTICIPANT && admitted.size() < (own == 0 ? MOST : MOST / 2) && admitted.add(session);
    }

    synchronized void remove(ReaderSession session) {
        strangers.remove(session);
        admitted.remove(session);
    }

    private synchronized List<ReaderSession> all() {
        return Stream.concat(strangers.stream(), admitted.stream()).toList();
    }

    private void closeSlow() {
        long nowNs = System.nanoTime();
        all().stream().filter(session -> session.isOverdue(nowNs)).forEach(ReaderSession::close);
        List<ReaderSession> open = new ArrayList<>(admitted);
        while (open.stream().mapToLong(ReaderSession::queuedBytes).sum() > MOST_QUEUED_BYTES) {
            ReaderSession slowest = Collections.max(open, Comparator.comparingLong(ReaderSession::queuedBytes));
            open.remove(slowest);
            slowest.close();
        }
    }

    boolean hasRoomForState() {
        return admitted.stream().mapToLong(ReaderSession::stateBytes).sum() < MOST_STATE_BYTES;
    }

    void closeRevoked(KeyTable keys) {
        admitted.stream().filter(session -> session.isRevoked(keys)).forEach(ReaderSession::close);
    }

    /** Null while there is none. Readers of the market before it are closed. */
    void serve(ServedMarket next) {
        market = next;
        if (next == null) {
            all().forEach(ReaderSession::close);
        }
    }

    ServedMarket market() {
        return market;
    }

    @Override
    public void close() {
        watch.shutdownNow();
        all().forEach(ReaderSession::close);
    }
}
