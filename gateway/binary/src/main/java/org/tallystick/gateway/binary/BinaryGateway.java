package org.tallystick.gateway.binary;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.tallystick.base.Pulse;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.common.Worker;
import org.tallystick.metrics.Metrics;

/**
 * Relays binary clients to an exchange, on one thread. It has no key of the exchange and no session state, so a client
 * continues at any other gateway. It is fastest where it alone drives the media driver.
 */
public final class BinaryGateway implements AutoCloseable {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long STALL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long FAREWELL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** One read of each socket in a round, so a busy client cannot starve the others. */
    private static final int READ_LENGTH = 16 << 10;

    private final BinaryConfig config;
    private final ManualIoEventLoop loop = new ManualIoEventLoop(null, NioIoHandler.newFactory());
    private final DriverWatch driver;
    private final List<Upstream> upstreams;
    private final Connections connections;
    private final CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Worker worker;
    private volatile long tickNs = System.nanoTime();

    private BinaryGateway(BinaryConfig config) {
        this.config = config;
        driver = new DriverWatch(loop, config.exchanges().get(0).idleStrategy());
        upstreams = config.exchanges().stream()
                .map(exchange -> new Upstream(
                        exchange, driver.forClients(), config.exchanges().size()))
                .toList();
        connections = new Connections(config, upstreams);
        worker = new Worker("binary-gateway", this::run, failure -> {
            bound.completeExceptionally(failure);
            ended.completeExceptionally(failure);
        });
    }

    /** Returns once it listens. The exchange need not be running. */
    public static BinaryGateway launch(BinaryConfig config) {
        BinaryGateway gateway = new BinaryGateway(config);
        gateway.worker.start();
        try {
            gateway.bound.join();
        } catch (CompletionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e);
        }
        return gateway;
    }

    private void run() {
        loop.setOwningThread(Thread.currentThread());
        try (Pulse pulse = Pulse.open()) {
            Channel listener = listen();
            int work = 0;
            while (!worker.isClosed()) {
                pulse.beat();
                work = round(work);
            }
            listener.close();
            long stoppedNs = System.nanoTime();
            while (!connections.shutDown() && System.nanoTime() - stoppedNs < FAREWELL_NS) {
                work = round(work);
            }
        } finally {
            connections.abortAll();
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            while (!loop.isTerminated()) {
                loop.runNow();
            }
            CloseHelper.quietCloseAll(upstreams);
        }
        ended.complete(null);
    }

    private Channel listen() {
        ChannelFuture binding = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_RCVBUF, Connection.SOCKET_BUFFER)
                .childOption(ChannelOption.SO_SNDBUF, Connection.SOCKET_BUFFER)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(READ_LENGTH).maxMessagesPerRead(1))
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(READ_LENGTH, 2 * READ_LENGTH))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        connections.accept(channel);
                    }
                })
                .bind(config.address());
        while (!binding.isDone()) {
            loop.runNow();
        }
        if (!binding.isSuccess()) {
            throw new IllegalStateException(
                    "cannot listen on " + config.address().getHostString() + ":"
                            + config.address().getPort() + ": "
                            + binding.cause().getMessage(),
                    binding.cause());
        }
        bound.complete((InetSocketAddress) binding.channel().localAddress());
        return binding.channel();
    }

    private int round(int lastWork) {
        driver.serveSockets(lastWork, System.nanoTime());
        driver.drive();
        long nowNs = System.nanoTime();
        int work = 0;
        for (Upstream upstream : upstreams) {
            work += upstream.poll(nowNs);
        }
        if (nowNs - tickNs >= TICK_NS) {
            tickNs = nowNs;
            // After a pause of this process, what the clients have sent meanwhile must count.
            loop.runNow();
            work++;
            connections.checkTimers(nowNs);
            driver.watchSockets();
        }
        return work + connections.poll(nowNs);
    }

    public InetSocketAddress address() {
        return bound.join();
    }

    /** What a client on this machine connects to. */
    public String url() {
        String host = config.address().getHostString();
        return (config.certificate() == null ? "tcp://" : "tls://") + (host.contains(":") ? "[" + host + "]" : host)
                + ":" + address().getPort();
    }

    /** Completes when it has stopped, or with what has stopped it. */
    public CompletableFuture<Void> ended() {
        return ended;
    }

    /** Why clients should go elsewhere, or null. Without a key, it learns of the cluster only from its clients' logons. */
    public String obstacle() {
        if (System.nanoTime() - tickNs > config.timeout().toNanos()) {
            return "the gateway's thread has stalled";
        }
        if (upstreams.stream().allMatch(each -> each.siteObstacle() != null)) {
            return upstreams.get(0).siteObstacle();
        }
        return upstreams.stream().allMatch(this::isLeaderMissing) ? "the last logon found no leader" : null;
    }

    /** Takes what a member has stated outside a logon. The index is that of its exchange in the configuration. For any thread. */
    public void onSite(int index, StatedSite site) {
        SiteCheck check = new SiteCheck(upstreams.get(index).takeovers);
        check.admits(site);
        upstreams.get(index).onSite(check);
    }

    private boolean isLeaderMissing(Upstream upstream) {
        return tickNs - upstream.missedNs < config.timeout().toNanos() && upstream.isLeaderMissing;
    }

    /** Why it should be restarted, or null. */
    public String stall() {
        return System.nanoTime() - tickNs > STALL_NS ? "the gateway's thread has stalled for a minute" : null;
    }

    /** In Prometheus' text format. For any thread. */
    public String metrics() {
        Metrics metrics = ServerCertificate.addTo(new Metrics("binary"), config.certificate());
        connections.addTo(metrics);
        Function<Upstream, List<String>> shard = upstream ->
                upstreams.size() == 1 ? List.of() : List.of("shard", Integer.toString(upstream.exchange.shard()));
        return metrics.addEach(
                        "messages_in_total",
                        "Messages and bundles relayed to the exchange.",
                        upstreams,
                        each -> each.messagesIn,
                        shard)
                .addEach(
                        "messages_out_total",
                        "Messages and bundles relayed from the exchange.",
                        upstreams,
                        each -> each.messagesOut,
                        shard)
                .addEach(
                        "snapshots_total",
                        "Snapshots sent to readers of the public feed.",
                        upstreams,
                        each -> each.feed.snapshotsSent,
                        shard)
                .addEach(
                        "leader_missing",
                        "1 if the last logon, within 10 s, found no leader.",
                        upstreams,
                        each -> isLeaderMissing(each) ? 1 : 0,
                        shard)
                .text();
    }

    /** Says Goodbye to all clients, and closes their connections to the cluster. */
    @Override
    public void close() {
        worker.close();
    }
}
