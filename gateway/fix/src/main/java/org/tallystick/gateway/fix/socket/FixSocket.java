package org.tallystick.gateway.fix.socket;

import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.mina.core.buffer.IoBuffer;
import org.apache.mina.core.filterchain.IoFilter;
import org.apache.mina.core.filterchain.IoFilterAdapter;
import org.apache.mina.core.session.IoSession;
import org.apache.mina.core.write.DefaultWriteRequest;
import org.apache.mina.core.write.WriteRequest;
import org.apache.mina.transport.socket.nio.NioSession;
import org.tallystick.gateway.common.LoginLimits;
import org.tallystick.gateway.fix.message.FixFrames;

/** One connection, between MINA's thread and the gateway's. What waits in either direction is bounded. */
public final class FixSocket {
    /** While so much input waits, the socket is not read, and TCP holds the client back. */
    private static final int MOST_INPUT_BYTES = 64 << 10;

    private static final int MOST_OUTPUT_BYTES = 128 << 10;
    private static final int FIRST_OUTPUT_BYTES = 512;
    private static final String RESUMING = "resuming";
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(2);

    private final IoSession io;
    private final IoFilter.NextFilter belowTls;
    private final long openedNs = System.nanoTime();
    private final InetSocketAddress remote;
    private final Queue<byte[]> input = new ConcurrentLinkedQueue<>();
    private final AtomicInteger inputBytes = new AtomicInteger();
    private final AtomicLong outputBytes = new AtomicLong();
    private final FixFrames frames = new FixFrames();

    /** The length of each write that MINA has not finished. */
    private final Queue<Integer> writes = new ConcurrentLinkedQueue<>();

    private volatile boolean isClosed;
    private volatile String endReason = "the client has disconnected";
    private volatile boolean isDiscarding;
    private volatile long readNs = openedNs;
    private IoBuffer output;
    private boolean isLingering;
    private long lingersSinceNs;

    FixSocket(IoSession io) {
        this.io = io;
        remote = (InetSocketAddress) io.getRemoteAddress();
        io.getFilterChain().addFirst(RESUMING, new Resuming());
        belowTls = io.getFilterChain().getNextFilter(RESUMING);
    }

    /** Takes the empty writes of {@link #resume} out before TLS, whose filter fails on them. */
    private final class Resuming extends IoFilterAdapter {
        @Override
        public void messageSent(NextFilter next, IoSession session, WriteRequest request) {
            if (request instanceof EmptyWrite) {
                resumeIfRoom();
            } else {
                next.messageSent(session, request);
            }
        }
    }

    private static final class EmptyWrite extends DefaultWriteRequest {
        EmptyWrite() {
            super(IoBuffer.allocate(0));
        }
    }

    void onReceived(IoBuffer buffer) {
        readNs = System.nanoTime();
        if (!isDiscarding) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            // Before the gateway can take the bytes, or it might miss that reading must be resumed.
            if (inputBytes.addAndGet(bytes.length) >= MOST_INPUT_BYTES) {
                io.suspendRead();
            }
            input.add(bytes);
        }
    }

    void onSent() {
        // A closed session has lost its filters, so MINA's report of a late empty write arrives here.
        if (isClosed && writes.isEmpty()) {
            return;
        }
        outputBytes.addAndGet(-writes.remove());
        resumeIfRoom();
    }

    private void resumeIfRoom() {
        if (io.isReadSuspended() && (isDiscarding || inputBytes.get() < MOST_INPUT_BYTES)) {
            io.resumeRead();
        }
    }

    void onFailure(Throwable failure) {
        endReason = "the connection has failed: "
                + (failure.getCause() == null ? failure : failure.getCause()).getMessage();
    }

    /** Why it has closed by itself. */
    public String endReason() {
        return endReason;
    }

    void onClosed() {
        isClosed = true;
    }

    /** The next message; null where none has arrived. */
    public String read() throws FixFrames.GarbledException {
        String message = frames.next();
        while (message == null && !input.isEmpty()) {
            byte[] bytes = input.remove();
            frames.add(bytes);
            int left = inputBytes.addAndGet(-bytes.length);
            if (left < MOST_INPUT_BYTES && left + bytes.length >= MOST_INPUT_BYTES) {
                resume();
            }
            message = frames.next();
        }
        return message;
    }

    /** MINA changes a socket's interests safely only on its own thread, which a write wakes. */
    private void resume() {
        if (!isClosed) {
            belowTls.filterWrite(io, new EmptyWrite());
        }
    }

    private void send(IoBuffer bytes) {
        if (!isClosed) {
            outputBytes.addAndGet(bytes.remaining());
            writes.add(bytes.remaining());
            io.write(bytes);
        }
    }

    public boolean hasRoom() {
        return outputBytes.get() + (output == null ? 0 : output.position()) < MOST_OUTPUT_BYTES;
    }

    /** Collects a message until {@link #flush}. */
    public void write(byte[] message) {
        if (output == null) {
            output = IoBuffer.allocate(Math.max(FIRST_OUTPUT_BYTES, message.length))
                    .setAutoExpand(true);
        }
        output.put(message);
    }

    public void flush() {
        if (output != null) {
            send(output.flip());
            output = null;
        }
    }

    /** After {@link #discardInput}: closes once the kernel has all output and the client sends no more, or after a while. */
    public void closeWhenQuiet(long nowNs) {
        if (!isLingering) {
            isLingering = true;
            lingersSinceNs = nowNs;
        }
        if (outputBytes.get() == 0 && nowNs - readNs >= QUIET_NS || nowNs - lingersSinceNs >= LINGER_NS) {
            close();
        }
    }

    /** Grows while the client reads. */
    public long writtenBytes() {
        return io.getWrittenBytes();
    }

    /** Drops all input from now on. A socket that is closed with unread bytes would be reset, and lose its last output. */
    public void discardInput() {
        isDiscarding = true;
        input.clear();
        resume();
    }

    public long openedNs() {
        return openedNs;
    }

    /** Whether the client has gone, or {@link #close} was called. Input may still wait. */
    public boolean isClosed() {
        return isClosed;
    }

    public void close() {
        isClosed = true;
        io.closeNow();
        // TLS would wait forever to write its last record to a client that does not read.
        if (outputBytes.get() > 0 && io instanceof NioSession session) {
            session.getProcessor().remove(session);
        }
    }

    /** Its host; an IPv6 /64 counts as one. */
    public String origin() {
        return LoginLimits.origin(remote);
    }

    @Override
    public String toString() {
        return remote == null ? "unknown" : remote.getAddress().getHostAddress() + ":" + remote.getPort();
    }
}
