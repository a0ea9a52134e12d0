package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.AuthConnectRequestEncoder;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.security.CredentialsSupplier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.entry.BlockHashEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Durability;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.RunningFile;
import org.tallystick.node.Threading;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.access.NodeCredentials;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.throttle.MessageRates;
import org.tallystick.testing.Polling;

/** A message counts only from its sender: in another's name it has no effect, and is counted. */
@Tag("slow")
final class SendersTest {
    private static final String ANY_PORT = "aeron:udp?endpoint=localhost:0";
    private static final int REPLAY_STREAM_ID = 9_000;
    private static final long FORGED = 666_666;
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private final ClientDriver driver = ClientDriver.launch(Threading.AUTO);
    private final List<AutoCloseable> opened = new ArrayList<>(List.of(driver));
    private final SigningKey key = SigningKey.generate();

    private enum Alone {
        SHARED_MEMORY,
        NETWORK,
        THREADS
    }

    /** The five threads of a node that has them spin, so only the long variant starts one. */
    static Stream<Alone> onTheNetwork() {
        return TestClusters.IS_LONG ? Stream.of(Alone.NETWORK, Alone.THREADS) : Stream.of(Alone.NETWORK);
    }

    static Stream<Alone> allWays() {
        return Stream.concat(Stream.of(Alone.SHARED_MEMORY), onTheNetwork());
    }

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(opened);
    }

    @Test
    void shouldDropWhatAReaderOfTheLogSendsInOthersNamesBeforeAndAfterAFailover() {
        TestCluster cluster = clusters.start(3, how -> how.setting("connectionTimeout", "60s"));
        TestClient trader = cluster.client();
        TestSession session = trader.openMarket();
        trader.bids(session, 1, 1);
        PlainConnection reader = connect(driver.folder(), cluster.members(), NodeCredentials.of("reader", null));
        int first = cluster.awaitLeader();
        Log[] log = {null};
        trader.await("all nodes have connected", () -> {
            log[0] = new Log(cluster.members().get(first));
            return log[0].nodes.size() == cluster.size();
        });
        int survivor = (first + 1) % cluster.size();

        int sent = forge(reader, log[0].term, log[0], survivor);
        awaitDropped(cluster.folder(first), first, sent);
        assertTrue(cluster.node(first).said().contains("it is not the sender of connection " + log[0].trader));
        trader.bids(session, 2, 1);

        // The trader does not poll, so the new leader hears its name from the reader first.
        cluster.stopNode(first);
        Polling.await("the reader hears of the new leader", () -> {
            reader.poll();
            return reader.leader() != first;
        });
        reader.roundTrip();
        int second = reader.leader();
        Log after = new Log(cluster.members().get(second));
        sent = forge(reader, after.term, after, survivor) + forge(reader, reader.term(), after, survivor);
        awaitDropped(cluster.folder(second), second, sent);

        trader.bids(session, 3, 1);
        Log proven = new Log(cluster.members().get(second));
        sent += forge(reader, proven.term, proven, survivor);
        awaitDropped(cluster.folder(second), second, sent);
        trader.bids(session, 4, 1);

        assertEquals(List.of(1L, 2L, 3L, 4L), session.accepted());
        assertEquals(List.of("leader " + second), trader.told(), "the trader kept its connection");
        Log last = new Log(cluster.members().get(second));
        assertFalse(last.values.contains(FORGED), "a forged message is in the log");
        assertFalse(last.values.contains(reader.term()), "a ticket is in the log");
        assertFalse(last.closed.contains(last.trader) || last.closed.contains(after.nodes.get(survivor)));
        assertEquals(-1, Snapshots.newest(cluster.folder(second)), "no snapshot was taken");

        // The nodes' own connections have no token, and have come through the failover, too.
        int follower = cluster.follower();
        trader.await("a follower asks for a snapshot", cluster.node(follower)::requestSnapshot);
        trader.await("the snapshot", () -> Snapshots.newest(cluster.folder(second)) > 0);
    }

    /** Answers how many messages it sent. */
    private static int forge(PlainConnection reader, long term, Log log, int memberId) {
        UnsafeBuffer order = new UnsafeBuffer(log.lastOrder.clone());
        long nextSeq = new NewOrderSingleDecoder()
                        .wrap(order, BODY, NewOrderSingleDecoder.BLOCK_LENGTH, 0)
                        .header()
                        .clientSeq()
                + 1;
        new NewOrderSingleEncoder().wrap(order, BODY).clOrdId(FORGED).header().clientSeq(nextSeq);
        reader.send(term, log.trader, order.byteArray());
        reader.sendKeepAlive(term, log.trader);
        reader.sendClose(term, log.trader);

        UnsafeBuffer hash = new UnsafeBuffer(new byte[BODY + BlockHashEncoder.BLOCK_LENGTH]);
        new BlockHashEncoder()
                .wrapAndApplyHeader(hash, 0, new MessageHeaderEncoder())
                .block(1)
                .hash(FORGED)
                .memberId(memberId)
                .memberCount(3);
        long node = log.nodes.get(memberId);
        reader.send(term, node, hash.byteArray());
        reader.sendSnapshotRequest(term, node);
        reader.sendClose(term, node);
        reader.roundTrip();
        return 6;
    }

    @ParameterizedTest
    @MethodSource("allWays")
    void shouldGuardANodeThatIsAlone(Alone how) {
        List<Member> members = startAlone(how);
        String folder = members.isEmpty() ? aeronFolder(clusters.folder()).toString() : driver.folder();
        NodeCredentials credentials = NodeCredentials.of("operator", key);
        PlainConnection other = connect(folder, members, credentials);

        PlainConnection owner = connect(folder, members, new CredentialsSupplier() {
            @Override
            public byte[] encodedCredentials() {
                return credentials.encodedCredentials();
            }

            /** The node's own connection may have taken the next id. */
            @Override
            public byte[] onChallenge(byte[] challenge) {
                other.sendChallengeResponse(other.id() + 1);
                other.sendChallengeResponse(other.id() + 2);
                other.roundTrip();
                return credentials.onChallenge(challenge);
            }
        });
        other.send(other.term(), owner.id(), new byte[12_000]);
        other.sendCutShort(AeronCluster.SESSION_HEADER_LENGTH);
        other.sendClose(other.term(), owner.id());
        other.roundTrip();

        owner.roundTrip();
        Polling.await(
                "the response, the long message and the close are counted", () -> dropped(clusters.folder(), 0) >= 3);
    }

    @ParameterizedTest
    @MethodSource("onTheNetwork")
    void shouldKeepAClientOfTheArchiveFromActingAsAnother(Alone how) {
        Member member = startAlone(how).get(0);
        try (AeronArchive owner = archive(member, NodeCredentials.of("", key));
                AeronArchive other = archive(member, NodeCredentials.of("", key));
                Subscription replays = owner.context().aeron().addSubscription(ANY_PORT, REPLAY_STREAM_ID)) {
            long log = logOf(owner);
            String channel = channelOf(replays);
            long replay = owner.startReplay(log, 0, AeronArchive.NULL_LENGTH, channel, REPLAY_STREAM_ID);
            Image image = imageOf(replays, replay);

            // The node's own sessions, which may truncate and purge, have the numbers before the first client's.
            long ownerId = owner.controlSessionId();
            for (long id = ownerId - 10; id < ownerId; id++) {
                assertTrue(other.archiveProxy().stopRecordingByIdentity(log, 1, id));
                assertTrue(other.archiveProxy().closeSession(id));
            }
            other.getStartPosition(log);
            long ofNode = awaitSettled();
            assertTrue(ofNode >= 2, "the node's sessions were among them");

            assertTrue(other.archiveProxy().closeSession(ownerId));
            assertTrue(other.archiveProxy().replay(log, 0, 1024, channel, REPLAY_STREAM_ID, 2, ownerId));
            assertTrue(other.archiveProxy().stopReplay(replay, 3, other.controlSessionId()));
            int toService = ClusteredServiceContainer.Configuration.serviceStreamId();
            assertTrue(other.archiveProxy().replay(log, 0, 1024, "aeron:ipc", toService, 4, other.controlSessionId()));
            assertTrue(other.archiveProxy().connect("aeron:ipc", toService, 5));
            awaitDropped(clusters.folder(), 0, ofNode + 5);

            long position = owner.getRecordingPosition(log);
            Polling.await("the recording and the replay go on", () -> {
                image.poll((buffer, offset, length, header) -> {}, 100);
                return position > 0 && image.position() > position;
            });
            owner.stopReplay(replay);
            Polling.await("its owner can stop the replay", () -> {
                image.poll((buffer, offset, length, header) -> {}, 100);
                return image.isEndOfStream() || image.isClosed();
            });
        }
    }

    /** No JVM makes an array of this length, so an unchecked request ends the node whatever its heap. */
    @Test
    void shouldOutliveRequestsThatStateAHugeLength() {
        List<Member> members = startAlone(Alone.NETWORK);
        PlainConnection client = connect(driver.folder(), members, NodeCredentials.of("operator", key));
        client.sendConnectWithCredentialsOf(Integer.MAX_VALUE);
        client.roundTrip();

        try (AeronArchive reader = archive(members.get(0), NodeCredentials.of("", key))) {
            UnsafeBuffer request = new UnsafeBuffer(new byte[128]);
            int length = BODY
                    + new AuthConnectRequestEncoder()
                            .wrapAndApplyHeader(request, 0, new io.aeron.archive.codecs.MessageHeaderEncoder())
                            .responseStreamId(REPLAY_STREAM_ID)
                            .responseChannel(ANY_PORT)
                            .putEncodedCredentials(new byte[0], 0, 0)
                            .encodedLength();
            request.putInt(length - Integer.BYTES, Integer.MAX_VALUE);
            Polling.await(
                    "the request is taken",
                    () -> reader.archiveProxy().publication().offer(request, 0, length) > 0);

            assertTrue(logOf(reader) >= 0);
        }
        client.roundTrip();
    }

    /** The count of the node that is alone, as a later firing of its timer has published it. */
    private long awaitSettled() {
        for (int firing = 0; firing < 2; firing++) {
            long fired = counters(clusters.folder(), 0).get(NodeCounter.TIMER_FIRED);
            Polling.await(
                    "the timer fires", () -> counters(clusters.folder(), 0).get(NodeCounter.TIMER_FIRED) != fired);
        }
        return dropped(clusters.folder(), 0);
    }

    /** Starts a node that requires keys; answers its members, none for shared memory. */
    private List<Member> startAlone(Alone how) {
        List<Member> members = how == Alone.SHARED_MEMORY ? List.of() : Member.parse("localhost:" + TestPorts.next());
        NodeConfig.Builder config = NodeConfig.builder(clusters.folder())
                .durability(Durability.MEMORY)
                .connectionTimeout(Polling.TIMEOUT)
                .access(new AccessConfig(true, List.of(key.publicKey()), SigningKey.generate(), MessageRates.DEFAULT));
        if (how == Alone.THREADS) {
            config.threading(Threading.DEDICATED, List.of(0, 0, 0, 1, 1));
        }
        if (!members.isEmpty()) {
            config.member(0, members);
        }
        NodeLines lines = new NodeLines();
        ThreadNode node = new ThreadNode(0, config::build, lines);
        opened.add(0, lines);
        opened.add(0, node::stop);
        node.start();
        Polling.await("the node leads", () -> node.isLeader() || !node.isRunning());
        assertEquals("", node.end());
        return members;
    }

    private PlainConnection connect(String aeronFolder, List<Member> members, CredentialsSupplier credentials) {
        PlainConnection connection = new PlainConnection(aeronFolder, members, credentials);
        opened.add(0, connection);
        return connection;
    }

    private static Path aeronFolder(Path nodeFolder) {
        return RunningFile.read(nodeFolder).orElseThrow().aeronFolder();
    }

    private static CounterValues counters(Path nodeFolder, int memberId) {
        return CountersFile.read(aeronFolder(nodeFolder), all -> CounterValues.read(all, memberId))
                .orElseThrow();
    }

    private static long dropped(Path nodeFolder, int memberId) {
        return counters(nodeFolder, memberId).get(NodeCounter.FOREIGN_MESSAGES);
    }

    private static void awaitDropped(Path nodeFolder, int memberId, long count) {
        Polling.await(
                () -> count + " messages are counted, not " + dropped(nodeFolder, memberId),
                () -> dropped(nodeFolder, memberId) == count,
                () -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20)));
    }

    private AeronArchive archive(Member member, CredentialsSupplier credentials) {
        return AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(driver.folder())
                .controlRequestChannel("aeron:udp?endpoint=" + member.archive())
                .controlResponseChannel(ANY_PORT)
                .credentialsSupplier(credentials)
                .idleStrategy(new SleepingMillisIdleStrategy(1))
                .messageTimeoutNs(Polling.TIMEOUT.toNanos()));
    }

    private static long logOf(AeronArchive archive) {
        long[] id = {Aeron.NULL_VALUE};
        archive.listRecordingsForUri(
                0,
                1,
                "",
                ConsensusModule.Configuration.logStreamId(),
                (a, b, recordingId, c, d, e, f, g, h, i, j, k, l, m, n, o) -> id[0] = recordingId);
        return id[0];
    }

    private static String channelOf(Subscription subscription) {
        Polling.await("a port", () -> subscription.tryResolveChannelEndpointPort() != null);
        return subscription.tryResolveChannelEndpointPort();
    }

    private static Image imageOf(Subscription replays, long replayId) {
        Polling.await("the replay begins", () -> replays.imageBySessionId((int) replayId) != null);
        return replays.imageBySessionId((int) replayId);
    }

    /** What a reader of a node's archive learns from the Raft log. */
    private final class Log {
        private final Map<Integer, Long> nodes = new HashMap<>();
        private final Set<Long> closed = new HashSet<>();

        /** Every eight bytes of it. */
        private final Set<Long> values = new HashSet<>();

        private long term;
        private long trader;

        /** With its token. */
        private byte[] lastOrder;

        Log(Member member) {
            try (AeronArchive archive = archive(member, NodeCredentials.of("", null));
                    Subscription replays = archive.context().aeron().addSubscription(ANY_PORT, REPLAY_STREAM_ID)) {
                long id = logOf(archive);
                long end = archive.getMaxRecordedPosition(id);
                long replay =
                        archive.startReplay(id, 0, AeronArchive.NULL_LENGTH, channelOf(replays), REPLAY_STREAM_ID);
                Image image = imageOf(replays, replay);
                Polling.await("the log is read", () -> {
                    image.poll((buffer, offset, length, header) -> onEntry(buffer, offset, length), 10_000);
                    return image.position() >= end;
                });
                archive.stopReplay(replay);
            }
        }

        private void onEntry(DirectBuffer buffer, int offset, int length) {
            for (int at = 0; at + Long.BYTES <= length; at++) {
                values.add(buffer.getLong(offset + at));
            }
            MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
            switch (header.templateId()) {
                case NewLeadershipTermEventDecoder.TEMPLATE_ID ->
                    term = new NewLeadershipTermEventDecoder()
                            .wrapAndApplyHeader(buffer, offset, header)
                            .leadershipTermId();
                case SessionCloseEventDecoder.TEMPLATE_ID ->
                    closed.add(new SessionCloseEventDecoder()
                            .wrapAndApplyHeader(buffer, offset, header)
                            .clusterSessionId());
                case SessionOpenEventDecoder.TEMPLATE_ID ->
                    onOpen(new SessionOpenEventDecoder().wrapAndApplyHeader(buffer, offset, header));
                case SessionMessageHeaderDecoder.TEMPLATE_ID -> {
                    byte[] message = new byte[length - AeronCluster.SESSION_HEADER_LENGTH];
                    buffer.getBytes(offset + AeronCluster.SESSION_HEADER_LENGTH, message);
                    onMessage(
                            new SessionMessageHeaderDecoder()
                                    .wrapAndApplyHeader(buffer, offset, header)
                                    .clusterSessionId(),
                            message);
                }
                default -> {
                    // Timers and actions name no connection.
                }
            }
        }

        private void onOpen(SessionOpenEventDecoder open) {
            open.skipResponseChannel();
            byte[] principal = new byte[open.encodedPrincipalLength()];
            open.getEncodedPrincipal(principal, 0, principal.length);
            int memberId = NodePrincipal.memberIdOf(new String(principal, StandardCharsets.US_ASCII));
            if (memberId != NodePrincipal.NOT_A_NODE) {
                nodes.put(memberId, open.clusterSessionId());
            }
        }

        private void onMessage(long connectionId, byte[] message) {
            if (message.length > BODY
                    && new MessageHeaderDecoder()
                                    .wrap(new UnsafeBuffer(message), 0)
                                    .templateId()
                            == NewOrderSingleDecoder.TEMPLATE_ID) {
                trader = connectionId;
                lastOrder = message;
            }
        }
    }
}
