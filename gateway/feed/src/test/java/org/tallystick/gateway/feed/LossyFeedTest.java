package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.ext.DebugReceiveChannelEndpoint;
import io.aeron.driver.ext.RandomLossGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.TestJvm;

/** Three nodes and two feed processes, of which a reader loses a tenth of all datagrams. */
@Tag("process")
class LossyFeedTest {
    private static final double LOSS = 0.1;
    private static final int ROUNDS = Integer.getInteger("tallystick.feed.rounds", 8);

    private final Map<Long, String> expected = new HashMap<>();
    private final Map<Long, String> seen = new HashMap<>();
    private final List<Process> feeds = new ArrayList<>();

    @TempDir
    private Path folder;

    /** A feed process: the cluster's folder, its own, and its address. */
    public static void main(String... arguments) {
        try (RemoteExchange exchange = RemoteExchange.at(LocalCluster.open(Path.of(arguments[0])))
                        .open();
                FeedServer server = FeedServer.launch(FeedConfig.of(exchange, Path.of(arguments[1]), arguments[2])
                        .build())) {
            server.ended().join();
        }
    }

    private Process startFeed(LocalCluster cluster, int line) throws IOException {
        Process process = TestJvm.of(
                        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                        LossyFeedTest.class,
                        cluster.folder().toString(),
                        folder.resolve("feed-" + line).toString(),
                        cluster.members().get(line).feed())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("feed-" + feeds.size() + ".log").toFile())
                .start();
        feeds.add(process);
        return process;
    }

    private static MediaDriver lossyDriver(Path aeron) {
        return MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(aeron.toString())
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(Threading.QUIET.newIdleStrategy())
                .receiveChannelEndpointSupplier(
                        (channel, dispatcher, status, context) -> new DebugReceiveChannelEndpoint(
                                channel,
                                dispatcher,
                                status,
                                context,
                                new RandomLossGenerator(LOSS, 1),
                                new RandomLossGenerator(LOSS, 2))));
    }

    private static MarketListener atCommit(Runnable task) {
        return new MarketListener() {
            @Override
            public void onCommit(long seq, long timeNs) {
                task.run();
            }
        };
    }

    @Test
    void shouldHaveTheEnginesBookAtEveryNumberThroughLossAndKills() throws IOException {
        LocalClusterConfig config = LocalClusterConfig.builder(folder.resolve("cluster"))
                .durability(Durability.MEMORY)
                .threading(Threading.QUIET)
                .heap("512m")
                .jvmFlag("-XX:TieredStopAtLevel=1")
                .setting("heartbeatTimeout", "2s")
                .build();
        try (LocalCluster cluster = LocalCluster.start(config);
                RemoteExchange exchange =
                        RemoteExchange.at(cluster).timeout(Venue.TIMEOUT).open();
                MediaDriver lossy = lossyDriver(folder.resolve("aeron"))) {
            startFeed(cluster, 0);
            startFeed(cluster, 1);
            PublicFeedConfig lines = exchange.publicFeedConfig();
            ReaderState whole = new ReaderState();
            try (Venue venue = new Venue(exchange, Seeded.seed(1));
                    MarketFeed events = whole.feed().connect(exchange.eventStreamConfig());
                    MarketFeed reader = new MarketFeed()
                            .connect(
                                    new PublicFeedConfig(lossy.aeronDirectoryName(), lines.channels(), lines.idle()))) {
                events.subscribe(
                        atCommit(() -> expected.computeIfAbsent(whole.packetSeq(), seq -> Displayed.of(events))));
                reader.subscribe(atCommit(() -> seen.put(reader.seq(), Displayed.of(reader))));
                Runnable trade = () -> tradeAndRead(venue, whole, reader);

                trade.run();
                feeds.get(0).destroyForcibly().onExit().join();
                trade.run();
                cluster.kill(cluster.awaitLeader(Venue.TIMEOUT));
                trade.run();
                // Now no publisher is left, and the one that comes back has missed packets.
                feeds.get(1).destroyForcibly().onExit().join();
                venue.trade(50);
                startFeed(cluster, 0);
                trade.run();

                long hash = venue.operator
                        .request(venue.operator.session()::hash)
                        .first(HashReportDecoder::new)
                        .marketHash();
                assertEquals(hash, events.market().marketHash());
            }
        } finally {
            feeds.forEach(process -> process.destroyForcibly().onExit().join());
        }
        assertTrue(seen.size() > 10 * ROUNDS, "numbers checked: " + seen.size());
        seen.forEach((seq, books) -> assertEquals(expected.get(seq), books, "after packet " + seq));
    }

    private static void tradeAndRead(Venue venue, ReaderState whole, MarketFeed reader) {
        for (int round = 0; round < ROUNDS; round++) {
            venue.trade(15);
            long seq = venue.eventSeq();
            Polling.await(
                    () -> "the reader at packet " + reader.seq() + " of " + whole.packetSeq(),
                    () -> whole.feed().seq() >= seq && reader.isCaughtUp() && reader.seq() >= whole.packetSeq(),
                    () -> {
                        venue.poll();
                        if (whole.feed().poll() + reader.poll() == 0) {
                            Polling.pause();
                        }
                    });
        }
    }
}
