package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.codecs.gateway.GatewayService.ORDERS;
import static org.tallystick.codecs.gateway.GatewayService.OWN_VIEW;
import static org.tallystick.codecs.gateway.GatewayService.PUBLIC_FEED;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.HdrHistogram.SynchronizedHistogram;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.gateway.SnapshotBeginDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.ProcessUse;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.BinaryClient;
import org.tallystick.testing.Page;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;

/** One {@code tally binary} with a heap of 256 MB, before a real node and feed process, and clients on threads of their own. */
@Tag("process")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class BinaryCrowdTest {
    private static final int FIRMS = 10;

    /** Ten such sessions overflow the gateway's ring of updates and a reader's socket buffers. */
    private static final int ORDERS_A_SESSION = 25_000;

    private final List<ClientKey> keys =
            Stream.generate(ClientKey::generate).limit(FIRMS).toList();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> tasks = new ArrayList<>();
    private final int port = TestPorts.next();
    private final int metricsPort = TestPorts.next();
    private volatile boolean isOver;
    private LocalCluster cluster;
    private Process gateway;
    private SSLContext tls;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @BeforeEach
    void start() throws Exception {
        cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                .nodes(1)
                .durability(Durability.MEMORY)
                .heap("2g")
                .build());
        cluster.feed().want(null, null);
        cluster.feed().startMissing(Tally.class.getName());
        tls = BinaryClient.trusting(
                ServerCertificate.development(folder.resolve("gateway")).certificate());
        gateway = TestJvm.of(
                        List.of(
                                "-XX:+UseParallelGC",
                                "-XX:TieredStopAtLevel=4",
                                "-Xmx256m",
                                "-XX:+ExitOnOutOfMemoryError"),
                        Tally.class,
                        "binary",
                        "--cluster=" + folder,
                        "--port=" + port,
                        "--metrics=127.0.0.1:" + metricsPort)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("binary.log").toFile())
                .start();
        try (RemoteExchange exchange = RemoteExchange.at(cluster).open();
                MarketSetup market = MarketSetup.on(exchange);
                BlockingClient<IOException> operator = new BlockingClient<>(
                        exchange.connect("OPERATOR", new ConnectionListener() {}),
                        exchange.idleStrategy()::idle,
                        Polling.TIMEOUT,
                        IOException::new)) {
            market.instrument("ABC");
            ExchangeSession session = operator.attach(SessionConfig.of("OPERATOR", "keys"), new SessionListener() {});
            for (ClientKey key : keys) {
                String firm = "F" + keys.indexOf(key);
                market.participant(firm);
                operator.request(() -> session.registerKey(firm, "main", key.publicKey(), Set.of(KeyRole.TRADE)));
            }
        }
        Polling.await(() -> metric("clients_max") > 0);
    }

    @AfterEach
    void stop() {
        isOver = true;
        threads.shutdownNow();
        gateway.destroyForcibly().onExit().join();
        cluster.close();
    }

    /** -1 while there is none. */
    private long metric(String name) {
        try {
            Matcher line = Pattern.compile("(?m)^tallystick_binary_" + Pattern.quote(name) + " (\\d+)")
                    .matcher(Page.get(metricsPort, "/metrics").text());
            return line.find() ? Long.parseLong(line.group(1)) : -1;
        } catch (IOException | InterruptedException e) {
            return -1;
        }
    }

    private BinaryClient logOn(GatewayService service, int number) throws IOException {
        BinaryClient client =
                new BinaryClient(port, tls).logOn(service, service == PUBLIC_FEED ? null : keys.get(number % FIRMS));
        return service == ORDERS ? client.attach("F" + number % FIRMS, "s" + number) : client;
    }

    private static void trade(BinaryClient client, int number, int orders) throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int i = 0; i < orders; i++) {
            frames.writeBytes(client.bid(1 + number % FIRMS, 1 + i, TimeInForce.GTC));
        }
        client.send(frames.toByteArray());
        for (int i = 0; i < orders; i++) {
            assertEquals(
                    ExecType.NEW, client.await(new ExecutionReportDecoder()).execType());
        }
    }

    private static void rest(BinaryClient client, int number) throws IOException {
        for (int sent = 0; sent < ORDERS_A_SESSION; sent += 500) {
            trade(client, number, 500);
        }
    }

    private void repeat(BinaryClient client, long pauseMs, Callable<?> step) {
        tasks.add(threads.submit(() -> {
            try (client) {
                while (!isOver) {
                    step.call();
                    Thread.sleep(pauseMs);
                }
            }
            return null;
        }));
    }

    private void finish() throws Exception {
        ProcessUse use = ProcessUse.of(gateway.pid());
        isOver = true;
        for (Future<?> task : tasks) {
            task.get();
        }
        assertTrue(gateway.isAlive());
        System.out.printf("the gateway's own memory: %d MiB%n", use.ownBytes() >> 20);
        assertEquals(
                List.of(),
                Files.readAllLines(folder.resolve("binary.log")).stream()
                        .filter(line -> line.matches(".*(WARN|ERROR|Exception).*"))
                        .toList());
    }

    @Test
    void shouldServe50ClientsOfWhich2NeverRead() throws Exception {
        serve(48, 2, 0);
    }

    @Test
    @Tag("campaign")
    void shouldServe500ClientsOfWhich50NeverRead() throws Exception {
        serve(450, 40, 5);
    }

    private void serve(int readers, int deafTraders, int deafOfEachFeed) throws Exception {
        SynchronizedHistogram times = new SynchronizedHistogram(2);
        AtomicBoolean areAllIn = new AtomicBoolean();
        for (int i = 0; i < readers; i++) {
            int number = i;
            BinaryClient client = logOn(ORDERS, i);
            repeat(client, 500, () -> {
                long beganNs = System.nanoTime();
                trade(client, number, 1);
                times.recordValue(System.nanoTime() - beganNs);
                return null;
            });
        }
        int traders = readers + deafTraders;
        int deaf = deafTraders + 2 * deafOfEachFeed;
        for (int i = readers; i < readers + deaf; i++) {
            GatewayService service = i < traders ? ORDERS : i < traders + deafOfEachFeed ? PUBLIC_FEED : OWN_VIEW;
            neverRead(logOn(service, i), i, 1_600 / deafTraders, service == ORDERS ? areAllIn : new AtomicBoolean());
        }
        assertEquals(traders, metric("clients{service=\"orders\"}"));
        times.reset();
        areAllIn.set(true);

        assertTrue(Polling.within(
                Duration.ofMinutes(3),
                () -> metric("goodbyes_total{reason=\"slow_consumer\"}") == deaf,
                () -> LockSupport.parkNanos(500_000_000)));

        assertEquals(readers, metric("clients{service=\"orders\"}"));
        System.out.printf(
                "%d orders of the others meanwhile: p50 %.1f ms, p99 %.1f ms%n",
                times.getTotalCount(), times.getValueAtPercentile(50) / 1e6, times.getValueAtPercentile(99) / 1e6);
        finish();
        Polling.await(() -> metric("clients{service=\"orders\"}") == 0 && metric("pending_connections") == 0);
    }

    private void neverRead(BinaryClient client, int number, int burst, AtomicBoolean sendsOrders) {
        repeat(client, 200, () -> {
            try {
                client.heartbeat();
                for (int i = 0; i < burst && sendsOrders.get(); i++) {
                    client.send(client.bid(1 + number % FIRMS, 1, TimeInForce.IOC));
                }
                return null;
            } catch (IOException closedByTheGateway) {
                return closedByTheGateway;
            }
        });
    }

    @Test
    void shouldAdmitAndServeATraderDuringAShortFlood() throws Exception {
        flood(100);
    }

    @Test
    @Tag("campaign")
    void shouldAdmitAndServeATraderDuringAFloodOfWrongLogonsFromItsOwnAddress() throws Exception {
        flood(1_500);
    }

    private void flood(int wrongLogons) throws Exception {
        BinaryClient trader = logOn(ORDERS, 0);
        repeat(trader, 20, () -> {
            trade(trader, 0, 1);
            return null;
        });
        for (int i = 0; i < 50; i++) {
            boolean stalls = i % 2 == 0;
            repeat(
                    null,
                    0,
                    () -> new BinaryClient(port, tls)
                            .send(BinaryClient.hello(ORDERS, stalls ? keys.get(1) : ClientKey.generate(), to -> {}))
                            .goodbye());
        }
        // The first late trader has the key that the impostors name, and comes after them.
        Polling.await(() -> metric("goodbyes_total{reason=\"logon_rejected\"}") >= 50);

        for (int i = 1; metric("goodbyes_total{reason=\"logon_rejected\"}") < wrongLogons; i++) {
            try (BinaryClient late = logOn(ORDERS, i)) {
                trade(late, i, 1);
            }
        }

        finish();
    }

    @Test
    void shouldGiveANewSnapshotToAReaderThatFallsOutOfTheRing() throws Exception {
        BinaryClient reader = logOn(PUBLIC_FEED, 0);
        reader.await(new SnapshotBeginDecoder());
        long seq = reader.await(new FeedPacketDecoder()).packetSeq();
        repeat(reader, 500, () -> {
            reader.heartbeat();
            return null;
        });
        Future<?> orders = threads.submit(() -> {
            // Each session's orders end with it. On a busy machine, saving all at once would silence the feed for
            // seconds.
            for (int session = 1; session < 10; session++) {
                try (BinaryClient trader = logOn(ORDERS, session)) {
                    rest(trader, session);
                }
            }
            BinaryClient trader = logOn(ORDERS, 0);
            rest(trader, 0);
            repeat(trader, 100, () -> {
                trade(trader, 0, 1);
                return null;
            });
            return null;
        });

        int snapshots = 0;
        int laterUpdates = 0;
        FeedPacketDecoder packet = new FeedPacketDecoder();
        while (seq < 10 * ORDERS_A_SESSION || laterUpdates < 20) {
            UnsafeBuffer message = reader.next();
            if (BinaryClient.decodes(new SnapshotBeginDecoder(), message)) {
                snapshots++;
                laterUpdates = 0;
                int parts = 0;
                do {
                    assertEquals(parts, reader.await(packet).part());
                    parts++;
                } while (packet.last() == 0);
                assertTrue(packet.packetSeq() > seq);
                seq = packet.packetSeq();
            } else if (BinaryClient.decodes(packet, message)) {
                int updates = packet.limit() < message.capacity() ? 1 : 0;
                seq += updates;
                laterUpdates += updates;
                assertEquals(seq, packet.packetSeq());
                LockSupport.parkNanos(orders.isDone() ? 0 : 1_000_000);
            }
        }

        orders.get();
        assertTrue(snapshots > 0);
        finish();
    }
}
