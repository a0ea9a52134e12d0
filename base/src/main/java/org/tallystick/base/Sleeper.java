package org.tallystick.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * The sleep of one thread, which other threads and sockets can end. A wake-up that finds the thread awake costs no
 * system call, and cancels its next sleep. So a thread that polls between two sleeps misses nothing.
 */
public final class Sleeper {
    private static final int AWAKE = 0;
    private static final int ASLEEP = 1;
    private static final int WOKEN = 2;

    /** A thread that sleeps more often than once in this time takes naps that nobody ends, so its work is batched. */
    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private static final long BURST_NS = 64 * NAP_NS;
    private static final ThreadLocal<Sleeper> OF_THREAD = ThreadLocal.withInitial(Sleeper::new);

    final Thread thread = Thread.currentThread();

    private final AtomicInteger state = new AtomicInteger(AWAKE);
    /** Of the watched sockets; null without any. */
    private volatile Selector sockets;
    /** Null where the thread is parked. */
    private volatile Selector blockedIn;

    private long paidUntilNs = System.nanoTime();

    private long sleeps;

    private Sleeper() {}

    /** {@return that of the calling thread} */
    public static Sleeper current() {
        return OF_THREAD.get();
    }

    /**
     * Makes the timed sleeps of the calling thread end on time. Linux otherwise adds up to 50 µs to each.
     *
     * @return false where the system has no such setting
     */
    public static boolean sharpenTimers() {
        try {
            Path threadId = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
            Files.writeString(Path.of("/proc").resolve(threadId).resolve("timerslack_ns"), "1");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Ends the present sleep, or cancels the next. For any thread. */
    public void wake() {
        if (state.getAndSet(WOKEN) == ASLEEP) {
            Selector selector = blockedIn;
            if (selector == null) {
                LockSupport.unpark(thread);
            } else {
                selector.wakeup();
            }
        }
    }

    /**
     * Sleeps until it is woken, or a watched socket has bytes. It may return early. For its own thread.
     *
     * @param timeoutNs the longest sleep; whole milliseconds, and at least one, while a socket is watched
     * @return whether anything but time has ended it
     */
    public boolean sleep(long timeoutNs) {
        // A socket that its owner has stopped reading must not end every sleep.
        return sleep(sockets, key -> key.interestOps(0), timeoutNs);
    }

    /**
     * Sleeps in the caller's selector, and leaves its keys as they are. For its own thread.
     *
     * @param selector  whose ready channels end the sleep, in place of the watched sockets
     * @param timeoutNs the longest sleep; whole milliseconds, and at least one
     * @return whether anything but time has ended it
     */
    public boolean sleepIn(Selector selector, long timeoutNs) {
        return sleep(selector, key -> {}, timeoutNs);
    }

    /**
     * The same for a caller that wants to know which channels are ready. An early return may report none.
     *
     * @param selector  whose ready channels end the sleep
     * @param onReady   gets their keys
     * @param timeoutNs the longest sleep; whole milliseconds, and at least one
     * @return whether anything but time has ended it
     */
    public boolean sleepIn(Selector selector, Consumer<SelectionKey> onReady, long timeoutNs) {
        return sleep(selector, onReady, timeoutNs);
    }

    /** {@return how often the thread has gone to sleep here} For its own thread. */
    public long sleeps() {
        return sleeps;
    }

    private boolean sleep(Selector selector, Consumer<SelectionKey> onReady, long timeoutNs) {
        boolean isReady = false;
        sleeps++;
        blockedIn = selector;
        if (state.get() == AWAKE && !payForSleep()) {
            LockSupport.parkNanos(NAP_NS);
        } else if (state.compareAndSet(AWAKE, ASLEEP)) {
            if (selector == null) {
                LockSupport.parkNanos(timeoutNs);
            } else {
                isReady = select(selector, onReady, timeoutNs);
            }
        }
        return state.getAndSet(AWAKE) == WOKEN || isReady;
    }

    private boolean payForSleep() {
        long nowNs = System.nanoTime();
        long owedNs = Math.max(0, paidUntilNs - nowNs);
        paidUntilNs = nowNs + owedNs + NAP_NS;
        return owedNs < BURST_NS;
    }

    private static boolean select(Selector selector, Consumer<SelectionKey> onReady, long timeoutNs) {
        try {
            return selector.select(onReady, Math.max(1, TimeUnit.NANOSECONDS.toMillis(timeoutNs))) > 0;
        } catch (ClosedSelectorException | CancelledKeyException e) {
            // Another thread has taken over a socket, or closed it.
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Lets a socket's next bytes end a sleep. Call it whenever the socket has nothing to read. For its own thread.
     *
     * @param socket one that does not block
     * @throws IOException where it is closed, or there is no selector to be had
     */
    public synchronized void watch(SelectableChannel socket) throws IOException {
        if (sockets == null) {
            sockets = Selector.open();
        }
        socket.register(sockets, SelectionKey.OP_READ);
    }

    /**
     * Lets go of all watched sockets, because one does not close while a selector has it. The thread is woken, so it
     * polls and watches the others again. For any thread.
     */
    public synchronized void releaseSockets() {
        CloseHelper.quietClose(sockets);
        sockets = null;
        wake();
    }
}
