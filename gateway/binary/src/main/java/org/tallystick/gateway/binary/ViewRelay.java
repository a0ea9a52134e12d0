package org.tallystick.gateway.binary;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.transport.HostLookup;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderPrefixDecoder;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.codecs.types.RejectReason;

/**
 * One request to a feed process. After the logon, the response's bytes pass unread, as fast as the client takes them.
 */
final class ViewRelay implements Service {
    private static final int PREFIX = ReaderPrefixDecoder.BLOCK_LENGTH;
    private static final int MAX_LOGON_FRAME = 400;

    /** A feed process gives a sign of life twice a second, unless it is building a snapshot. */
    private static final long GREETING_NS = TimeUnit.SECONDS.toNanos(2);

    private final Connection connection;
    private final List<String> feeds;
    private final Proof proof;
    private final ReaderTurns.Turn turn;
    private int attempts;
    private CompletableFuture<InetSocketAddress> address;
    private Channel feed;
    private ByteBuf received = Unpooled.EMPTY_BUFFER;
    private Goodbye failure;
    private long heardNs;
    private boolean hasResponded;
    private boolean isStreaming;

    ViewRelay(Connection connection, ExchangeEndpoint exchange, Proof proof, ReaderTurns turns) {
        this.connection = connection;
        feeds = exchange.eventStreamConfig().feeds();
        this.proof = proof;
        turn = turns.of(connection, this::write);
        failure = feeds.isEmpty() || !exchange.hasHistory()
                ? new Goodbye(GoodbyeReason.UNAVAILABLE, RejectReason.HISTORY_LOST, "this exchange has no feed process")
                : new Goodbye(GoodbyeReason.UNAVAILABLE, "no feed process answers");
        tryNext();
    }

    private void tryNext() {
        disconnect();
        if (attempts == feeds.size() || proof.isChallenged()) {
            connection.goodbye(failure);
            return;
        }
        address = HostLookup.of(feeds.get((connection.hello().feedIndex() + attempts) % feeds.size()));
        heardNs = System.nanoTime();
        attempts++;
    }

    @Override
    public int poll(long nowNs) {
        if (isStreaming) {
            pollStream(nowNs);
            return 0;
        }
        if (takeLogonFrame()) {
            return 1;
        }
        boolean isLost = feed == null ? address.isDone() && address.join().isUnresolved() : !feed.isOpen();
        if (isLost || !proof.isChallenged() && nowNs - heardNs > GREETING_NS) {
            tryNext();
        } else if (feed == null && address.isDone() && !address.join().isUnresolved()) {
            connect();
        } else if (!hasResponded && proof.verified() != null) {
            hasResponded = true;
            send(feed, ReaderFrame.RESPONSE, proof.verified());
        }
        return 0;
    }

    private void pollStream(long nowNs) {
        if (received.isReadable()) {
            heardNs = nowNs;
            turn.request();
        } else if (!feed.isOpen() && connection.hello().isEndless()) {
            connection.goodbye(
                    GoodbyeReason.UNAVAILABLE,
                    "the feed process ended the view: it stopped, the reader was slow, or the key was revoked");
        } else if (!feed.isOpen()) {
            connection.goodbye(GoodbyeReason.FINISHED, "the feed process ended its answer");
        } else if (nowNs - heardNs > connection.timeoutNs) {
            connection.goodbye(GoodbyeReason.UNAVAILABLE, "the feed process is silent");
        }
    }

    private void connect() {
        feed = new Bootstrap()
                .group(connection.channel.eventLoop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.ALLOCATOR, connection.channel.alloc())
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        connection.channel.config().getRecvByteBufAllocator())
                .option(ChannelOption.SO_RCVBUF, Connection.SOCKET_BUFFER)
                .handler(new FromFeed())
                .connect(address.join())
                .channel();
    }

    private static void send(Channel to, ReaderFrame kind, byte[] content) {
        to.writeAndFlush(Unpooled.wrappedBuffer(ReaderLink.frame(kind, content).array()));
    }

    private boolean takeLogonFrame() {
        if (received.readableBytes() < PREFIX) {
            return false;
        }
        int length = received.getIntLE(received.readerIndex());
        ReaderFrame kind = ReaderFrame.decode(received.getUnsignedByte(received.readerIndex() + Integer.BYTES));
        boolean isOfLogon =
                kind == ReaderFrame.WAIT || kind == ReaderFrame.CHALLENGE || kind == ReaderFrame.UNAVAILABLE;
        if (!isOfLogon && hasResponded) {
            isStreaming = true;
            connection.logOn(connection.hello().key().hex(), 0, feeds.size());
        } else if (!isOfLogon || length < 0 || length > MAX_LOGON_FRAME) {
            tryNext();
        } else if (received.readableBytes() < PREFIX + length) {
            return false;
        } else {
            byte[] content = ByteBufUtil.getBytes(received.skipBytes(PREFIX).readSlice(length));
            if (kind == ReaderFrame.CHALLENGE) {
                proof.onChallenge(content);
            } else if (kind == ReaderFrame.UNAVAILABLE) {
                failure = new Goodbye(
                        GoodbyeReason.UNAVAILABLE,
                        "the feed process cannot answer: " + new String(content, StandardCharsets.US_ASCII));
                tryNext();
            }
        }
        return true;
    }

    @Override
    public boolean onResponse(byte[] response) {
        return proof.onResponse(response);
    }

    private void write() {
        connection.out.viewData(received);
        if (!received.isReadable()) {
            releaseReceived();
            feed.config().setAutoRead(true);
        }
    }

    private void releaseReceived() {
        received.release();
        received = Unpooled.EMPTY_BUFFER;
    }

    private void disconnect() {
        if (feed != null) {
            feed.close();
            feed = null;
        }
        releaseReceived();
    }

    @Override
    public void close() {
        turn.cancel();
        proof.close();
        disconnect();
    }

    private final class FromFeed extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            Hello hello = connection.hello();
            new ReaderRequestEncoder()
                    .wrap(new UnsafeBuffer(hello.request()), 0)
                    .publicKey(hello.key().hex());
            send(context.channel(), ReaderFrame.RELAYED_REQUEST, hello.request());
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            heardNs = System.nanoTime();
            received = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), received, (ByteBuf) bytes);
            context.channel().config().setAutoRead(received.writerIndex() < FrameWriter.BATCH_LENGTH);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
