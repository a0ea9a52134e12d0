package org.tallystick.flow.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.run.AttachedReader;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.NodeHost;

/** Three nodes and a client on links of 1,400 bytes, each in a network namespace. Needs root. */
@Timeout(600)
@Tag("process")
class NarrowLinkTest {
    private static final int NODES = 3;
    private static final int MESSAGES = 2_000;
    private static final Duration TIMEOUT = LocalCluster.TIMEOUT;

    private final SoakTrader trader = new SoakTrader();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "mtu={0}, IP fragments dropped: {1}")
    @CsvSource({"8192, false", "1344, true"})
    void shouldTradeElectAndCatchUp(int mtu, boolean areFragmentsDropped) throws IOException {
        try (VirtualNetwork network = network()) {
            network.narrow(1_400);
            if (areFragmentsDropped) {
                network.dropFragments();
            }
            List<NodeHost> hosts = IntStream.rangeClosed(0, NODES)
                    .mapToObj(id -> new NodeHost(
                            VirtualNetwork.address(id),
                            network.launcher(id),
                            id == NODES ? List.of("-Daeron.mtu.length=" + mtu) : List.of()))
                    .toList();
            try (LocalCluster cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                            .threading(Threading.QUIET)
                            .hosts(hosts.subList(0, NODES))
                            .setting("openNetwork", "true")
                            .setting("heartbeatTimeout", "3s")
                            .setting("mtu", Integer.toString(mtu))
                            .build());
                    ClientDriverProcess driver = ClientDriverProcess.start(hosts.get(NODES), folder);
                    RemoteExchange access = RemoteExchange.at(cluster)
                            .driver(driver.folder(), VirtualNetwork.address(NODES))
                            .timeout(TIMEOUT)
                            .open()) {
                long lastSeq = tradeThroughRestarts(cluster, access);

                try (AttachedReader reader = new AttachedReader(access::events)) {
                    if (areFragmentsDropped) {
                        assertFalse(reader.await(lastSeq, Duration.ofSeconds(5)), "a replay of events needs fragments");
                        network.heal();
                    }
                    assertTrue(reader.await(lastSeq, TIMEOUT), () -> "read up to " + reader.lastSeq());
                    assertEquals(trader.orders(), reader.count(OrderAcceptedDecoder.TEMPLATE_ID));
                }
            }
        }
    }

    private static VirtualNetwork network() {
        try {
            return VirtualNetwork.create("narrow" + ProcessHandle.current().pid(), NODES);
        } catch (SystemProgram.RefusedException e) {
            return abort("no network can be made here: " + e.getMessage());
        }
    }

    /** The follower misses the end of a term, which it copies from an archive, and the beginning of the next. */
    private long tradeThroughRestarts(LocalCluster cluster, RemoteExchange access) throws IOException {
        try (MarketClient client = new MarketClient(access.connectionConfig(MarketClient.PARTICIPANT))) {
            client.open("narrow", 1, trader);
            int leader = cluster.awaitLeader(TIMEOUT);
            int follower = (leader + 1) % NODES;
            trade(client);
            cluster.stop(follower);
            trade(client);
            cluster.restart(leader);
            trade(client);
            cluster.start(List.of(follower));
            client.await("the follower takes part", () -> cluster.glance().takesPart(follower));
            trade(client);
            client.send(client.session()::hash);
            client.await("the last event", () -> trader.lastEventSeq() > 0);
        }
        assertEquals(Optional.empty(), trader.doubt());
        assertEquals(trader.orders(), trader.acknowledged());
        return trader.lastEventSeq();
    }

    private void trade(MarketClient client) throws IOException {
        long due = trader.messages() + MESSAGES;
        client.await("all orders are answered", () -> {
            trader.sendUpTo(due, client);
            return trader.messages() >= due && client.session().unacknowledged() == 0;
        });
    }
}
