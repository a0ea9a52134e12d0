package org.tallystick.perf.fix;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.PeerLostException;

/** The client of a {@link BareRelay}. A message is answered when as many bytes have come back. */
final class BareClient extends ChannelInboundHandlerAdapter implements Peer {
    static final int MESSAGE_LENGTH = 128;

    private final ManualIoEventLoop loop = new ManualIoEventLoop(Thread.currentThread(), NioIoHandler.newFactory());
    private final Channel channel;
    private Answers answers;
    private int unsent;
    private long receivedBytes;

    /** Without a certificate to trust, it speaks plain TCP. */
    BareClient(URI server, Path trusted) throws IOException {
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(this)
                .connect(server.getHost(), server.getPort());
        channel = connecting.channel();
        await(connecting);
        if (trusted != null) {
            SslHandler tls = SslContextBuilder.forClient()
                    .trustManager(trusted.toFile())
                    .build()
                    .newHandler(channel.alloc(), server.getHost(), server.getPort());
            channel.pipeline().addFirst(tls);
            await(tls.handshakeFuture());
        }
    }

    private void await(Future<?> step) throws IOException {
        while (!step.isDone()) {
            loop.run(TimeUnit.MILLISECONDS.toNanos(1));
        }
        if (!step.isSuccess()) {
            throw new IOException("cannot connect to the bare relay: " + step.cause(), step.cause());
        }
    }

    @Override
    public void begin(Answers next, long count) {
        answers = next;
        receivedBytes = 0;
    }

    @Override
    public boolean send(long number, long dueNs) {
        unsent += MESSAGE_LENGTH;
        return true;
    }

    @Override
    public int poll() {
        if (!channel.isOpen()) {
            throw new PeerLostException("the connection to the bare relay has ended");
        }
        if (unsent > 0) {
            channel.writeAndFlush(channel.alloc().buffer(unsent).writeZero(unsent));
            unsent = 0;
        }
        return loop.runNow();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        long first = receivedBytes / MESSAGE_LENGTH;
        receivedBytes += ((ByteBuf) message).readableBytes();
        ((ByteBuf) message).release();
        for (long number = first; number < receivedBytes / MESSAGE_LENGTH; number++) {
            answers.onAnswer(number, Answers.NOT_KNOWN);
        }
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        while (!loop.isTerminated()) {
            loop.runNow();
        }
    }
}
