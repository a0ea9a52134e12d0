package org.tallystick.gateway.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteOrder;
import java.security.cert.Certificate;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.tallystick.codecs.entry.NegotiateDecoder;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.gateway.GoodbyeDecoder;
import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.codecs.gateway.HeartbeatDecoder;
import org.tallystick.codecs.gateway.HelloDecoder;
import org.tallystick.codecs.gateway.MessageHeaderDecoder;
import org.tallystick.codecs.gateway.ResponseDecoder;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.gateway.common.LoginLimits;

/** One client's TCP connection: its frames, its timers, and its end. For the gateway's thread. */
final class Connection extends ChannelInboundHandlerAdapter {
    static final int SOCKET_BUFFER = 128 << 10;

    /** Bytes that a client may send for its whole logon, and a reader in a second. */
    private static final int READER_ALLOWANCE = 16 << 10;

    /** Bytes between two order entry messages, within a second; and after a Goodbye. */
    private static final int TRADER_ALLOWANCE = 128 << 10;

    private static final int LAST_EXACT_VERSION = 3;
    private static final int MESSAGE = GatewayFrames.HEADER_LENGTH;
    private static final int BLOCK = MESSAGE + MessageHeaderDecoder.ENCODED_LENGTH;

    /** Decides what becomes of connections. */
    interface Owner {
        /** Returns null after a Goodbye. */
        Service onHello(Connection connection, Hello hello);

        /** Returns false after a Goodbye. */
        boolean onLogon(Connection connection, String holder);

        void onGoodbye(Connection connection, Goodbye why);
    }

    final SocketChannel channel;
    final FrameWriter out;
    final String origin;
    final long timeoutNs;
    private final Owner owner;
    private final FrameDecoder in = new FrameDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final long beganNs = System.nanoTime();
    private Hello hello;
    private Service service;
    private boolean isLoggedOn;
    private boolean isLeaving;
    private boolean isInputShut;

    /** The service has not taken the next frame, so the socket is not read. */
    private boolean isHeld;

    /** When the last frame was taken, or the Goodbye was sent. */
    private long heardNs = beganNs;

    private long writableNs = beganNs;
    private long allowanceNs = beganNs;
    private int strayBytes;

    Connection(SocketChannel channel, Owner owner, long timeoutNs) {
        this.channel = channel;
        this.owner = owner;
        this.timeoutNs = timeoutNs;
        out = new FrameWriter(channel);
        origin = LoginLimits.origin(channel.remoteAddress());
    }

    /** Null before it has come. */
    Hello hello() {
        return hello;
    }

    boolean isLeaving() {
        return isLeaving;
    }

    /** The certificate that this client was shown; null without TLS. */
    Certificate certificate() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? null : tls.engine().getSession().getLocalCertificates()[0];
    }

    /** Counts bytes from the socket, and returns whether they may be decrypted. This bounds all that TLS buffers. */
    boolean allows(int length) {
        boolean isWithin = strayBytes <= (isLeaving || takesOrders() ? TRADER_ALLOWANCE : READER_ALLOWANCE);
        strayBytes += length;
        if (!isWithin && isLeaving) {
            channel.config().setAutoRead(false);
        } else if (!isWithin) {
            goodbye(GoodbyeReason.FLOOD, "too many bytes without an order entry message");
        }
        return !isLeaving;
    }

    private boolean takesOrders() {
        return isLoggedOn && hello.service() == GatewayService.ORDERS;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        in.add((ByteBuf) bytes);
        takeFrames(System.nanoTime());
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        writableNs = System.nanoTime();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        isInputShut |= event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        isInputShut = true;
    }

    /** A reset or a failure of TLS. Neither leaves a way to send a Goodbye. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        boolean isPeers = cause instanceof IOException || cause.getCause() instanceof IOException;
        LoggerFactory.getLogger(Connection.class)
                .atLevel(isPeers ? Level.DEBUG : Level.WARN)
                .setCause(cause)
                .log("the connection from {} failed", origin);
        abort();
    }

    private int takeFrames(long nowNs) {
        int taken = 0;
        int length = in.peek();
        while (length > 0 && !isLeaving && take(in.frame(), length)) {
            in.skip(length);
            heardNs = nowNs;
            taken++;
            length = in.peek();
        }
        if (length == GatewayFrames.TOO_LONG) {
            goodbye(
                    GoodbyeReason.FRAME_TOO_LONG,
                    "a frame may have " + GatewayFrames.MAX_CLIENT_LENGTH + " bytes, header included");
        } else if (length == GatewayFrames.GARBLED) {
            goodbye(GoodbyeReason.BAD_FRAME, "expected a big-endian length of 14 or more, then EB 50");
        }
        if (isLeaving) {
            in.clear();
        }
        isHeld = length > 0 && !isLeaving;
        channel.config().setAutoRead(!isHeld);
        return taken;
    }

    private boolean take(DirectBuffer frame, int length) {
        int schemaId = header.wrap(frame, MESSAGE).schemaId();
        if (schemaId == NegotiateDecoder.SCHEMA_ID && takesOrders()) {
            boolean isTaken = service.offer(frame, MESSAGE, length - MESSAGE);
            strayBytes = isTaken ? 0 : strayBytes;
            return isTaken;
        }
        if (schemaId == HelloDecoder.SCHEMA_ID) {
            takeControl(frame, length);
        } else if (schemaId == NegotiateDecoder.SCHEMA_ID) {
            goodbye(
                    GoodbyeReason.UNEXPECTED_MESSAGE,
                    "order entry messages must follow Connected, on the service ORDERS");
        } else {
            goodbye(GoodbyeReason.BAD_FRAME, "schema " + schemaId + " is neither the gateway's nor order entry");
        }
        return true;
    }

    private void takeControl(DirectBuffer frame, int length) {
        int templateId = header.templateId();
        if (!isWellFormed(frame, length)) {
            goodbye(GoodbyeReason.BAD_FRAME, "the lengths in template " + templateId + " do not fit its frame");
        } else if (templateId == HelloDecoder.TEMPLATE_ID && hello == null) {
            hello = Hello.of(new HelloDecoder().wrapAndApplyHeader(frame, MESSAGE, header));
            service = owner.onHello(this, hello);
        } else if (templateId == GoodbyeDecoder.TEMPLATE_ID) {
            goodbye(GoodbyeReason.FINISHED, "logged out");
        } else if (templateId != HeartbeatDecoder.TEMPLATE_ID
                && !(templateId == ResponseDecoder.TEMPLATE_ID && takeResponse(frame))) {
            goodbye(
                    GoodbyeReason.UNEXPECTED_MESSAGE,
                    "template " + templateId + " of the gateway's schema is not expected now");
        }
    }

    private boolean isWellFormed(DirectBuffer frame, int length) {
        int end = BLOCK + header.blockLength();
        int request = end + HelloDecoder.requestHeaderLength();
        return switch (header.templateId()) {
            case HelloDecoder.TEMPLATE_ID ->
                request <= length
                        && fits(header.blockLength(), HelloDecoder.BLOCK_LENGTH)
                        && fits(length, request + frame.getChar(end, ByteOrder.LITTLE_ENDIAN));
            case ResponseDecoder.TEMPLATE_ID ->
                fits(header.blockLength(), ResponseDecoder.BLOCK_LENGTH) && fits(length, end);
            default -> end <= length;
        };
    }

    /** A version that no earlier release has had may append fields and data, which are skipped. */
    private boolean fits(int length, int knownLength) {
        return length == knownLength || length > knownLength && header.version() > LAST_EXACT_VERSION;
    }

    private boolean takeResponse(DirectBuffer frame) {
        byte[] response = new byte[ResponseDecoder.BLOCK_LENGTH];
        frame.getBytes(BLOCK, response);
        return service != null && service.onResponse(response);
    }

    /** Completes the logon, if there is capacity for one more connection of this holder. */
    void logOn(String holder, long connectionId, int feedCount) {
        if (!isLeaving && owner.onLogon(this, holder)) {
            isLoggedOn = true;
            strayBytes = 0;
            heardNs = System.nanoTime();
            out.connected(connectionId, feedCount);
        }
    }

    int poll(long nowNs) {
        int work = isHeld ? takeFrames(nowNs) : 0;
        if (isInputShut && !isHeld) {
            // What came before the end was relayed, so a client may cancel and close at once.
            if (!in.isEmpty()) {
                goodbye(GoodbyeReason.FRAME_CUT_OFF, "the stream ended inside a frame");
            }
            isLeaving = true;
            abort();
        }
        if (service != null && isLeaving) {
            // Not within goodbye(), which the service's own callbacks call.
            Service ended = service;
            service = null;
            ended.close();
            work++;
        } else if (service != null) {
            work += service.poll(nowNs);
        }
        out.flush(nowNs);
        return work;
    }

    void checkTimers(long nowNs) {
        if (isLeaving) {
            if (nowNs - heardNs > timeoutNs) {
                abort();
            }
        } else if (!channel.isWritable() && nowNs - writableNs > timeoutNs) {
            goodbye(GoodbyeReason.SLOW_CONSUMER, "the client stopped reading");
        } else if (nowNs - (isLoggedOn ? heardNs : beganNs) > timeoutNs) {
            goodbye(timedOut());
        } else if (hello != null) {
            out.heartbeatIfDue(nowNs);
            if (isLoggedOn
                    && nowNs - allowanceNs >= GatewayFrames.HEARTBEAT_NS
                    && heardNs - allowanceNs > 0
                    && channel.isWritable()) {
                allowanceNs = nowNs;
                strayBytes = 0;
            }
        }
    }

    private Goodbye timedOut() {
        String time = " within " + TimeUnit.NANOSECONDS.toMillis(timeoutNs) + " ms";
        if (isHeld) {
            return new Goodbye(GoodbyeReason.UNAVAILABLE, "the exchange took no message" + time);
        }
        if (!in.isEmpty()) {
            return new Goodbye(GoodbyeReason.FRAME_CUT_OFF, "the rest of a frame did not come" + time);
        }
        if (isLoggedOn) {
            return new Goodbye(GoodbyeReason.HEARTBEAT_TIMEOUT, "no message or Heartbeat" + time);
        }
        return hello == null
                ? new Goodbye(GoodbyeReason.LOGON_TIMEOUT, "no Hello" + time)
                : new Goodbye(GoodbyeReason.UNAVAILABLE, "the logon was not served" + time);
    }

    void goodbye(GoodbyeReason reason, String text) {
        goodbye(new Goodbye(reason, text));
    }

    /** Ends only the sending direction: closing a socket with unread bytes resets it, which can destroy the Goodbye. */
    void goodbye(Goodbye why) {
        if (isLeaving) {
            return;
        }
        isLeaving = true;
        strayBytes = 0;
        heardNs = System.nanoTime();
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (channel.isActive() && (tls == null || tls.handshakeFuture().isSuccess())) {
            // The kernel takes the rest, so a slow client finds the reason when it reads again.
            channel.config().setSendBufferSize(2 * SOCKET_BUFFER);
            out.goodbye(why);
            out.flush(heardNs);
            (tls == null ? channel.writeAndFlush(Unpooled.EMPTY_BUFFER) : tls.closeOutbound())
                    .addListener(sent -> channel.shutdownOutput());
        } else {
            abort();
        }
        owner.onGoodbye(this, why);
    }

    /** Closes the socket without waiting for TLS to end. */
    void abort() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            first.close();
        }
    }

    /** Frees its buffer and returns true, once socket and service are closed. */
    boolean reap() {
        boolean isOver = !channel.isOpen() && service == null;
        if (isOver) {
            isLeaving = true;
            in.clear();
        }
        return isOver;
    }
}
