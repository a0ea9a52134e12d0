package org.tallystick.gateway.socket;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.websocket.core.CloseStatus;
import org.eclipse.jetty.websocket.core.CoreSession;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.FrameHandler;
import org.eclipse.jetty.websocket.core.OpCode;
import org.tallystick.base.Doorbell;

/** The frames of one socket. Jetty's threads bring requests; the hub's thread takes them, writes and closes. Only the answers to orders are written by the thread that has them. */
final class SocketLink implements FrameHandler {
    private static final long REQUEST_COST_NS = TimeUnit.SECONDS.toNanos(1) / SocketLimits.REQUESTS_A_SECOND;
    private static final long PING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);

    private final SocketLimits limits;
    private final Consumer<SocketLink> onOpen;
    private final SocketOrders orders;
    private final Doorbell hub;
    /** Completes when the hello is written, which no answer may overtake. */
    private final CompletableFuture<Void> greeted = new CompletableFuture<>();

    private int ordersUnderWay;
    private boolean isPaused;
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();
    private final Queue<byte[]> requests = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unanswered = new AtomicInteger();
    private long paidUntilNs = System.nanoTime();
    private volatile long heardNs = System.nanoTime();
    private volatile long pendingBytes;
    private volatile CloseCode fault;
    private volatile boolean isGone;

    private final Callback written =
            Callback.from(Invocable.InvocationType.NON_BLOCKING, () -> pendingBytes = 0, failure -> abort());
    private CoreSession session;
    private long wroteNs;
    private long pingedNs = System.nanoTime();
    private boolean isClosing;
    private long closedNs;

    SocketLink(SocketLimits limits, SocketOrders orders, Doorbell hub, Consumer<SocketLink> onOpen) {
        this.hub = hub;
        this.orders = orders;
        this.limits = limits;
        this.onOpen = onOpen;
    }

    @Override
    public void onOpen(CoreSession opened, Callback callback) {
        session = opened;
        session.setIdleTimeout(Duration.ZERO);
        callback.succeeded();
        onOpen.accept(this);
        hub.ring();
        session.demand();
    }

    @Override
    public void onFrame(Frame frame, Callback callback) {
        heardNs = System.nanoTime();
        paidUntilNs = (paidUntilNs - heardNs < 0 ? heardNs : paidUntilNs) + REQUEST_COST_NS;
        byte kind = frame.getOpCode();
        boolean isLast = frame.isFin();
        byte[] payload =
                frame.hasPayload() && kind != OpCode.CLOSE ? BufferUtil.toArray(frame.getPayload()) : new byte[0];
        callback.succeeded();
        if (kind == OpCode.CLOSE) {
            return;
        }
        if (paidUntilNs - heardNs > SocketLimits.REQUEST_BURST * REQUEST_COST_NS) {
            fail(CloseCode.RATE_LIMITED);
        } else if (kind == OpCode.PING) {
            // Reads on only once the pong is written, so that pongs cannot pile up.
            session.sendFrame(new Frame(OpCode.PONG, ByteBuffer.wrap(payload)), Callback.from(this::readOn), false);
            return;
        } else if (kind == OpCode.BINARY) {
            fail(CloseCode.TEXT_ONLY);
        } else if (kind != OpCode.PONG && fault == null) {
            onText(payload, isLast);
        }
        readOn();
    }

    /** After a fault it still looks for the client's close frame, but not through a flood. */
    private void readOn() {
        if (paidUntilNs - heardNs < 10 * SocketLimits.REQUEST_BURST * REQUEST_COST_NS && !pauses()) {
            session.demand();
        }
    }

    private synchronized boolean pauses() {
        isPaused = ordersUnderWay >= SocketLimits.ORDERS_UNDER_WAY;
        return isPaused;
    }

    private void onOrder(SocketOrders.Answer answer) {
        synchronized (this) {
            ordersUnderWay++;
        }
        if (answer.isAdmitted()) {
            paidUntilNs -= REQUEST_COST_NS;
        }
        answer.message()
                .thenAcceptBoth(
                        greeted,
                        (bytes, hello) -> session.sendFrame(text(bytes), Callback.from(this::onAnswered), false));
    }

    private static Frame text(byte[] json) {
        return new Frame(OpCode.TEXT, ByteBuffer.wrap(json));
    }

    private void onAnswered() {
        boolean wasPaused;
        synchronized (this) {
            ordersUnderWay--;
            wasPaused = isPaused;
            isPaused = false;
        }
        if (wasPaused && !isGone) {
            session.demand();
        }
    }

    private void onText(byte[] part, boolean isLast) {
        if (message.size() + part.length > SocketLimits.REQUEST_BYTES) {
            fail(CloseCode.MESSAGE_TOO_LARGE);
            return;
        }
        message.writeBytes(part);
        if (!isLast) {
            return;
        }
        byte[] request = message.toByteArray();
        message.reset();
        SocketOrders.Answer answer = orders.take(request);
        if (answer != null) {
            onOrder(answer);
            return;
        }
        if (unanswered.addAndGet(request.length) > SocketLimits.UNANSWERED_BYTES) {
            fail(CloseCode.RATE_LIMITED);
        }
        requests.add(request);
        hub.ring();
    }

    @Override
    public void onError(Throwable cause, Callback callback) {
        // A client that went away is no news; onClosed follows.
        callback.succeeded();
    }

    @Override
    public void onClosed(CloseStatus status, Callback callback) {
        isGone = true;
        hub.ring();
        callback.succeeded();
    }

    /** The next request; null where there is none. */
    byte[] request() {
        byte[] next = requests.poll();
        if (next != null) {
            unanswered.addAndGet(-next.length);
        }
        return next;
    }

    /** Writes messages, which other sockets may share, with one system call where they are small. */
    void write(List<byte[]> messages, long bytes, long nowNs) {
        pendingBytes = bytes;
        wroteNs = nowNs;
        for (int i = 0, last = messages.size() - 1; i <= last; i++) {
            session.sendFrame(text(messages.get(i)), i == last ? written : Callback.NOOP, i < last);
        }
        greeted.complete(null);
    }

    /** Has the next {@link #watch} close the socket, behind what was written. The first reason counts. */
    void fail(CloseCode code) {
        if (fault == null) {
            fault = code;
            hub.ring();
        }
    }

    /** Pings and closes when that is due. The close frame gets the time of a silent client to reach it. */
    void watch(long nowNs) {
        long pongTimeoutNs = limits.pongTimeout().toNanos();
        if (blockedNs(nowNs) > limits.writeTimeout().toNanos()) {
            fail(CloseCode.SLOW_READER);
        } else if (nowNs - heardNs > pongTimeoutNs) {
            fail(pendingBytes > 0 ? CloseCode.SLOW_READER : CloseCode.PONG_TIMEOUT);
        }
        if (isClosing) {
            if (nowNs - closedNs > pongTimeoutNs) {
                abort();
            }
        } else if (fault != null) {
            isClosing = true;
            closedNs = nowNs;
            session.close(fault.number, fault.name(), Callback.NOOP);
        } else if (pendingBytes == 0 && nowNs - pingedNs > Math.min(PING_INTERVAL_NS, pongTimeoutNs / 4)) {
            pingedNs = nowNs;
            session.sendFrame(new Frame(OpCode.PING), Callback.NOOP, false);
        }
    }

    void abort() {
        isGone = true;
        session.abort();
    }

    /** For how long the present write has been under way; 0 without one. */
    long blockedNs(long nowNs) {
        return pendingBytes > 0 ? nowNs - wroteNs : 0;
    }

    long pendingBytes() {
        return pendingBytes;
    }

    boolean isWritable() {
        return pendingBytes == 0 && isOpen();
    }

    boolean isOpen() {
        return fault == null && !isGone;
    }

    boolean isGone() {
        return isGone;
    }
}
