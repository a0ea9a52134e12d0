package org.tallystick.gateway.binary;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLEngine;
import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.gateway.common.LoginLimits;
import org.tallystick.gateway.common.ServerCertificate;

/** Sees a connection's bytes before TLS does. It starts TLS with the first, so that a silent connection costs no engine. */
final class TlsStart extends ChannelInboundHandlerAdapter {
    private static final byte HANDSHAKE_RECORD = 22;

    private final Connection connection;
    private final ServerCertificate certificate;
    private final LoginLimits handshakes;
    private boolean hasBegun;
    private CompletableFuture<Boolean> step = CompletableFuture.completedFuture(true);

    /** Without a certificate it only counts bytes. */
    TlsStart(Connection connection, ServerCertificate certificate, LoginLimits handshakes) {
        this.connection = connection;
        this.certificate = certificate;
        this.handshakes = handshakes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!hasBegun && certificate != null && !connection.isLeaving()) {
            hasBegun = true;
            if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD) {
                context.pipeline().addAfter(context.name(), null, newHandler());
            } else {
                connection.goodbye(GoodbyeReason.NOT_TLS, "this is a Tallystick binary gateway, which needs TLS 1.3");
            }
        }
        if (connection.allows(bytes.readableBytes())) {
            context.fireChannelRead(bytes);
        } else {
            bytes.release();
        }
    }

    /** TLS would ask for more, because it has decoded nothing. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (!connection.isLeaving()) {
            context.fireChannelReadComplete();
        }
    }

    private SslHandler newHandler() {
        SSLEngine engine = certificate.context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        SslHandler tls = new SslHandler(engine, this::runInTurn);
        tls.setHandshakeTimeoutMillis(0);
        return tls;
    }

    /** A key exchange takes milliseconds, for which no order must wait. */
    private void runInTurn(Runnable task) {
        step = handshakes.verifyInTurn(connection.origin, "", () -> {
            task.run();
            return true;
        });
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        step.cancel(false);
        context.fireChannelInactive();
    }
}
