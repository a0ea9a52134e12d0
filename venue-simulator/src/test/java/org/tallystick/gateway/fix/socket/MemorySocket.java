package org.tallystick.gateway.fix.socket;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.apache.mina.core.buffer.IoBuffer;
import org.apache.mina.core.future.DefaultWriteFuture;
import org.apache.mina.core.future.WriteFuture;
import org.apache.mina.core.session.DummySession;
import org.tallystick.gateway.fix.message.FixFrames;

/** The client's end of a {@link FixSocket}, without TCP. */
public final class MemorySocket {
    public final FixSocket server = new FixSocket(new Wire());

    private final FixFrames written = new FixFrames();

    public void send(byte[] message) {
        server.onReceived(IoBuffer.wrap(message));
    }

    /** {@return the gateway's next message, or null} */
    public String receive() {
        try {
            return written.next();
        } catch (FixFrames.GarbledException e) {
            throw new IllegalStateException(e);
        }
    }

    private final class Wire extends DummySession {
        @Override
        public SocketAddress getRemoteAddress() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }

        @Override
        public WriteFuture write(Object message) {
            IoBuffer buffer = (IoBuffer) message;
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            written.add(bytes);
            server.onSent();
            return DefaultWriteFuture.newWrittenFuture(this);
        }
    }
}
