package org.tallystick.perf.fix;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.tallystick.gateway.common.ServerCertificate;

/** A TCP echo, or a TLS relay in front of one. It has one Netty thread, and does not look at the bytes. */
public final class BareRelay extends ChannelInboundHandlerAdapter {
    private final Channel to;

    private BareRelay(Channel to) {
        this.to = to;
    }

    /** The argument is its port. A relay also takes the echo's port, and the directory of a development certificate. */
    @SuppressWarnings("PMD.SystemPrintln") // The benchmark reads the address there.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        SSLContext tls = arguments.length == 1
                ? null
                : ServerCertificate.development(Path.of(arguments[2])).context();
        Channel listener = new ServerBootstrap()
                .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                        Channel next = tls == null ? client : relay(client, tls, Integer.parseInt(arguments[1]));
                        client.pipeline().addLast(new BareRelay(next));
                    }
                })
                .bind("127.0.0.1", Integer.parseInt(arguments[0]))
                .sync()
                .channel();
        System.out.println((tls == null ? "tcp" : "tls") + "://127.0.0.1:"
                + ((InetSocketAddress) listener.localAddress()).getPort());
    }

    private static Channel relay(Channel client, SSLContext tls, int echoPort) {
        SSLEngine engine = tls.createSSLEngine();
        engine.setUseClientMode(false);
        client.pipeline().addLast(new SslHandler(engine));
        return new Bootstrap()
                .group(client.eventLoop())
                .channel(NioSocketChannel.class)
                .handler(new BareRelay(client))
                .connect("127.0.0.1", echoPort)
                .channel();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        to.writeAndFlush(bytes);
    }
}
