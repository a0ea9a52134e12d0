package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import java.io.File;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.access.ExchangeFullException;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.session.Participant;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.ExchangeNode;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.RunningFile;
import org.tallystick.node.Threading;
import org.tallystick.node.access.NodeCredentials;
import org.tallystick.node.capacity.ClientCapacity;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.status.StatusReader;
import org.tallystick.testing.Polling;

/** No number of clients stops a node or keeps others out. */
@Timeout(900)
@Tag("slow")
class FullNodeTest {
    private static final String ANY_PORT = "aeron:udp?endpoint=127.0.0.1:0";
    private static final int TRADER = Participant.TRADER;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private TestCluster cluster;
    private TestClient operator;
    private TestSession main;

    private void start(int nodes, String connectionTimeout) {
        cluster = clusters.start(
                nodes,
                how -> how.setting("sharedMemory", "80m")
                        .setting("maxConnections", "64")
                        .setting("connectionTimeout", connectionTimeout));
        openMarket();
        // A node that connects only after a test has filled the shared memory keeps a buffer on the disk.
        operator.await("the nodes are connected", () -> counter(NodeCounter.CONNECTIONS) == nodes + 1);
    }

    private void openMarket() {
        operator = cluster.client();
        main = operator.openMarket();
        operator.send("ALICE", () -> main.session().defineParticipant(2, "ALICE", TRADER));
        operator.send("BOB", () -> main.session().defineParticipant(3, "BOB", TRADER));
        operator.awaitAnswers(main);
    }

    private Path memory() {
        return RunningFile.read(cluster.folder(cluster.awaitLeader()))
                .orElseThrow()
                .aeronFolder();
    }

    private long counter(NodeCounter counter) {
        return StatusReader.of(cluster.awaitLeader(), memory()).counters().get(counter);
    }

    private String fill(String name, List<TestClient> clients) {
        return assertThrows(ExchangeFullException.class, () -> {
                    while (clients.size() < 300) {
                        clients.add(cluster.client(name));
                        clients.forEach(TestClient::pollQuickly);
                        operator.pollQuickly();
                    }
                })
                .getMessage();
    }

    private static AeronArchive archive(Aeron aeron, Member member) {
        return AeronArchive.connect(new AeronArchive.Context()
                .aeron(aeron)
                .idleStrategy(new SleepingMillisIdleStrategy(1))
                .messageTimeoutNs(Polling.TIMEOUT.toNanos())
                .controlRequestChannel("aeron:udp?endpoint=" + member.archive())
                .controlResponseChannel(ANY_PORT + "|term-length=1g"));
    }

    @Test
    void shouldRejectWithTheReasonAndStillServeOthers() {
        start(1, "5m");
        List<TestClient> alice = new ArrayList<>();
        String reason = fill("ALICE", alice);
        assertTrue(reason.contains("shared memory") && reason.contains("'ALICE' has " + alice.size()), reason);

        cluster.client("BOB").attach("main");
        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO)) {
            // These have the long term buffers of older releases.
            String told = assertThrows(
                            ClusterException.class,
                            () -> new PlainConnection(
                                    driver.folder(), cluster.members(), NodeCredentials.of("ALICE", null)))
                    .getMessage();
            assertTrue(told.contains("it needs 24968 KiB"), told);
            try (PlainConnection old = new PlainConnection(
                    driver.folder(), cluster.members(), NodeCredentials.of(TestClient.OPERATOR, null))) {
                old.roundTrip();
                operator.await("it has overflowed", () -> counter(NodeCounter.SHARED_MEMORY_OVERFLOW) > 0);
                assertTrue(ClientCapacity.shortage(StatusReader.of(0, memory()).counters())
                        .contains("80 MiB is short"));
            }
        }
        operator.bids(main, 1, 100);
        cluster.snapshot();
        assertEquals(100, cluster.events(operator.hash(main)).acceptedOrders().size());
        operator.await("both are counted", () -> counter(NodeCounter.NO_ROOM) == 2);
        long files = Stream.of("", "images", "publications")
                .flatMap(name -> Stream.of(memory().resolve(name).toFile().listFiles(File::isFile)))
                .mapToLong(File::length)
                .sum();
        assertTrue(files <= 80 << 20, files + " bytes");
    }

    @Test
    void shouldNotStartWithTooLittleSharedMemory() {
        NodeConfig config = NodeConfig.builder(clusters.folder())
                .buffers(new NodeConfig.Buffers(8192, 16 << 20, 1 << 20, 64 << 20, 100 << 20, 256 << 20))
                .build();
        String reason = assertThrows(IllegalStateException.class, new ExchangeNode(config)::onStart)
                .getMessage();
        assertTrue(reason.contains("sharedMemory allows 100 MiB, and this node needs at least"), reason);
    }

    @Test
    void shouldAdmitOthersBesideUnfinishedHandshakes() throws IOException {
        start(1, "5m");
        besideUnfinishedHandshakes(() -> cluster.client("BOB").attach("main"));
    }

    @Test
    void shouldFreeTheBuffersOfUnfinishedHandshakes() throws IOException {
        start(1, "10s");
        File images = memory().resolve("images").toFile();
        besideUnfinishedHandshakes(() -> {
            int before = images.list().length;
            operator.await("the answers are gone", () -> counter(NodeCounter.SHARED_MEMORY_OVERFLOW) == 0);
            operator.await("the stream is gone", () -> images.list().length < before);
            assertEquals(List.of(), operator.told());
        });
    }

    private void besideUnfinishedHandshakes(Runnable check) throws IOException {
        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO);
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.folder()));
                DatagramSocket deaf = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"))) {
            Publication ingress = aeron.addExclusivePublication(
                    "aeron:udp?term-length=64k|endpoint="
                            + cluster.members().get(0).ingress(),
                    AeronCluster.Configuration.ingressStreamId());
            UnsafeBuffer request = new UnsafeBuffer(new byte[256]);
            for (int stream = 0; stream < 400; stream++) {
                int length = new SessionConnectRequestEncoder()
                        .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
                        .responseStreamId(stream)
                        .version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
                        .responseChannel("aeron:udp?term-length=1g|sparse=false|linger=9999s|endpoint=127.0.0.1:"
                                + deaf.getLocalPort())
                        .putEncodedCredentials(new byte[0], 0, 0)
                        .clientInfo("")
                        .limit();
                operator.send("a request", () -> ingress.offer(request, 0, length));
            }
            operator.await(
                    "some are dropped",
                    () -> counter(NodeCounter.HANDSHAKES_DROPPED) > 0
                            && counter(NodeCounter.SHARED_MEMORY_OVERFLOW) > 0);
            check.run();
        }
    }

    @Test
    void shouldFreeTheReportsThatAClosedConnectionDoesNotRead() {
        start(1, "5s");
        File publications = memory().resolve("publications").toFile();
        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO);
                PlainConnection deaf = new PlainConnection(
                        driver.folder(), cluster.members(), NodeCredentials.of(TestClient.OPERATOR, null))) {
            int before = publications.list().length;
            for (int i = 0; i < 5_000; i++) {
                deaf.send(deaf.term(), deaf.id(), new byte[1]);
            }
            operator.await("its answers are gone", () -> publications.list().length < before);
        }
    }

    @Test
    void shouldElectAndCatchUpWhileFull() {
        start(3, "5m");
        List<TestClient> alice = new ArrayList<>();
        fill("ALICE", alice);
        int stopped = cluster.stopLeader();
        operator.await("all have the new leader", () -> {
            alice.forEach(TestClient::pollQuickly);
            return alice.stream().noneMatch(client -> client.told().isEmpty());
        });
        operator.bids(main, 1, 1_000);
        assertTrue(fill("ALICE", alice).contains("'ALICE' has "));
        cluster.client("BOB").attach("main");

        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO);
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.folder()));
                AeronArchive archive = archive(aeron, cluster.members().get(cluster.awaitLeader()))) {
            Subscription replays = aeron.addSubscription(ANY_PORT, 1);
            operator.await("a port", () -> replays.tryResolveChannelEndpointPort() != null);
            String reason = assertThrows(ArchiveException.class, () -> {
                        for (int i = 0; i <= 64; i++) {
                            archive.startReplay(
                                    0, 0, AeronArchive.NULL_LENGTH, replays.tryResolveChannelEndpointPort(), 1);
                            operator.pollQuickly();
                        }
                    })
                    .getMessage();
            assertTrue(reason.contains("max concurrent replays reached"), reason);
            cluster.restart(stopped);
        }
        cluster.awaitAllHave(operator.hash(main));
        cluster.assertSameRecords();
    }

    @Test
    @Tag("process")
    void shouldServeFortyClientsWithTheSharedMemoryOfTheChart() throws Exception {
        startAsTheChart();
        trade(Stream.generate(cluster::client).limit(40).toList(), 40, 1_000);
    }

    /** Needs an idle machine: a client whose media driver is starved for 5 s gives its connection up. */
    @Test
    @Tag("campaign")
    @Tag("process")
    void shouldTakeFiveMillionOrdersOfTwoHundredClients() throws Exception {
        startAsTheChart();
        List<TestClient> clients = new ArrayList<>();
        String reason = fill(TestClient.OPERATOR, clients);
        assertTrue(clients.size() >= 200 && reason.contains("shared memory"), reason);
        trade(clients, 200, 25_000);
    }

    private void startAsTheChart() throws Exception {
        String confine = "exec unshare -m sh -c 'mount -t tmpfs -o size=512m tmpfs /dev/shm && exec \"$@\"' sh \"$@\"";
        assumeTrue(
                new ProcessBuilder("sh", "-c", confine, "sh", "true").start().waitFor() == 0,
                "skipped, no file system may be mounted here: that needs root");
        cluster = clusters.ofProcesses(
                1,
                how -> how.setting("logTermLength", "16m")
                        .setting("termLength", "1m")
                        .setting("connectionTimeout", "60s"));
        cluster.process(0).launcher(List.of("sh", "-c", confine, "sh"));
        cluster.process(0).jvmFlags("-Xmx2g");
        cluster.node(0).start();
        openMarket();
    }

    private void trade(List<TestClient> connected, int traders, int ordersOfEach) {
        List<TestClient> clients = new ArrayList<>(connected);
        clients.add(operator);
        List<TestSession> sessions = IntStream.range(0, traders)
                .mapToObj(i -> clients.get(i).open(SessionConfig.of(TestClient.OPERATOR, "s" + i)))
                .toList();

        int[] sent = new int[sessions.size()];
        for (int goal = 100; goal <= ordersOfEach; goal += 100) {
            int each = goal;
            operator.await(each + " orders of each are answered", () -> {
                clients.forEach(TestClient::pollQuickly);
                for (int i = 0; i < sent.length; i++) {
                    while (sent[i] < each && order(sessions.get(i), i * 100_000L + sent[i] + 1)) {
                        sent[i]++;
                    }
                }
                return sessions.stream().allMatch(session -> session.accepted().size() == each);
            });
        }

        sessions.forEach(TestSession::check);
        assertEquals(
                List.of(),
                clients.stream().flatMap(client -> client.told().stream()).toList(),
                "lost connections");
        cluster.client("BOB").attach("main");
        assertTrue(cluster.node(0).isRunning());
    }

    private static boolean order(TestSession session, long id) {
        Side side = id % 2 == 0 ? Side.BUY : Side.SELL;
        return session.session()
                        .newOrder(
                                TestClient.ACCOUNT,
                                id,
                                TestClient.INSTRUMENT,
                                side,
                                OrdType.LIMIT,
                                TimeInForce.GTC,
                                TestClient.PRICE,
                                1,
                                0)
                > 0;
    }
}
