package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.terminal.console.ExitCodes.DONE;
import static org.tallystick.terminal.console.ExitCodes.FAILED;
import static picocli.CommandLine.ExitCode.USAGE;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeHost;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.storage.ClockNotes;
import org.tallystick.node.storage.WholeFile;
import org.tallystick.testing.Page;
import org.tallystick.testing.Polling;

/** Nodes as processes, whose system clocks libfaketime sets. */
@Timeout(600)
@Tag("process")
final class WrongClockTest {
    private static final String RIGHT = "+0";
    private static final String YEAR_AHEAD = "+365d";

    @TempDir
    private Path dir;

    private FolderOfNodes nodes;
    private LocalCluster cluster;

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.kill(cluster.nodes().stream().map(LocalNode::id).toList());
        }
    }

    @Test
    void shouldKeepAWrongClockFromLeadingAndFindTheWayBack() throws IOException {
        prepare(3);
        start(RIGHT, 0, 1);
        start(YEAR_AHEAD, 2);
        openMarket();
        awaitWarning(2, "365 days ahead of the majority's");

        // Only the wrong member has the whole log when the other one returns.
        int leader = cluster.awaitLeader(Polling.TIMEOUT);
        cluster.stop(1 - leader);
        run("order sell 1 ABC at 10.07");
        cluster.kill(leader);
        start(RIGHT, 1 - leader);
        assertEquals(1 - leader, cluster.awaitLeader(Polling.TIMEOUT));
        run("order open", "10.07");
        awaitStatus("in step with");

        // A majority with the wrong clock needs consent, and here it gets that.
        cluster.kill(1 - leader);
        start(YEAR_AHEAD, 1 - leader);
        nodes.expect(DONE, awaitCommand(), "accepted the gap");
        awaitEngineDaysAhead(365);

        cluster.kill(List.of(1 - leader, 2));
        start(RIGHT, 1 - leader, 2);
        awaitWarning(2, "engine time is 365 days ahead");
        assertTrue(Files.readString(cluster.nodes().get(2).log()).contains("tally clock reset"));
        awaitStatus("365 days ahead of the cluster's clock");
        stallAndReset();
    }

    /** Each step is far longer than the time after which Aeron takes a part of the node for dead. */
    @Test
    void shouldKeepItsTimeAndServeWhenTheSystemClockIsSet() throws IOException {
        prepare(1);
        start(RIGHT, 0);
        openMarket();

        for (String offset : List.of("+2d", "-2d", YEAR_AHEAD)) {
            setClock(offset, 0);
            awaitWarning(0, "was set while it ran");
            run("order sell 1 ABC at 10.07");
            awaitEngineDaysAhead(0);
            setClock(RIGHT, 0);
            awaitFine(0);
        }
    }

    private void stallAndReset() {
        run("instrument halt ABC");
        run("instrument resume ABC --auction-seconds 1", "reopening-auction");
        run("participant limit OPERATOR message-rate 1");
        String order = "order buy 1 ABC at 9.00 ALL ADMIN --timeout 60";
        nodes.expect(DONE, order);
        assertNotEquals(DONE, nodes.run(order, new StringWriter()));

        run("clock reset", "set back");
        Polling.await("the rate limit refills", () -> nodes.run(order, new StringWriter()) == DONE);
        Polling.until(() -> run("instrument list"), said -> said.contains("continuous") && !said.contains("reopening"));
        awaitStatus("in step with");
    }

    @Test
    void shouldHoldANodeThatIsAloneForEachLongGap() throws Exception {
        int port = TestPorts.free();
        prepare(1, "-Dtallystick.metrics=127.0.0.1:" + port);
        start(RIGHT, 0);
        openMarket();
        cluster.stop(0);
        start("+16d", 0);
        awaitEngineDaysAhead(16);
        cluster.snapshot(Polling.TIMEOUT);
        cluster.stop(0);

        Path folder = cluster.nodes().get(0).folder();
        long logEnd = NodeFolder.open(folder).log().stopPosition();
        start(YEAR_AHEAD, 0);
        String accept = awaitCommand();
        nodes.expect(FAILED, "cluster start --no-feed --dir " + cluster.folder(), accept);
        nodes.expect(FAILED, "cluster status ALL ADMIN", "waiting", accept);
        assertEquals(200, Page.get(port, "/health").status());
        assertTrue(Page.get(port, "/health").text().contains(accept));
        assertEquals(503, Page.get(port, "/ready").status());
        nodes.expect(USAGE, "clock accept tomorrow --dir " + folder, "expected the present time");
        nodes.expect(FAILED, "clock accept " + Instant.now() + " --dir " + folder, "not accepted");
        cluster.kill(0);
        assertEquals(logEnd, NodeFolder.open(folder).log().stopPosition());

        nodes.expect(DONE, accept);
        nodes.expect(DONE, accept);
        start(YEAR_AHEAD, 0);
        awaitEngineDaysAhead(365);
        nodes.expect(DONE, accept, "nothing was changed");

        cluster.stop(0);
        start(RIGHT, 0);
        run("clock reset", "set back");
        cluster.stop(0);
        start(YEAR_AHEAD, 0);
        awaitCommand();
        setClock(RIGHT, 0);
        awaitEngineDaysAhead(0);
    }

    @Test
    void shouldReplaceAnOutvotedLeaderAndTakeOverACorrectedClock() throws IOException {
        prepare(3);
        start("-2d", 0, 1, 2);
        cluster.awaitReady(Polling.TIMEOUT);
        cluster.kill(List.of(0, 1, 2));
        start("-2d", 0);
        start(RIGHT, 1);
        assertEquals(0, cluster.awaitLeader(Polling.TIMEOUT));
        start(RIGHT, 2);
        awaitWarning(0, "behind the majority's");
        Polling.until(() -> cluster.leader().orElse(0), leader -> leader != 0);
        openMarket();
        awaitEngineDaysAhead(0);

        setClock(RIGHT, 0);
        awaitFine(0);
        cluster.stop(0);
        start(YEAR_AHEAD, 0);
        awaitWarning(0, "ahead of the majority's");
        setClock(RIGHT, 0);
        awaitFine(0);
    }

    @Test
    void shouldNeedOneConsentAndNoneOfALateFollower() throws IOException {
        prepare(3);
        start(RIGHT, 0, 1, 2);
        openMarket();
        cluster.kill(List.of(0, 1, 2));
        start(YEAR_AHEAD, 0, 1);
        start(RIGHT, 2);
        assertEquals(2, Polling.until(cluster::leader, Optional::isPresent).orElseThrow());
        cluster.kill(2);
        nodes.expect(DONE, awaitCommand() + "/node-0");
        awaitEngineDaysAhead(365);
        start(YEAR_AHEAD, 2);
        cluster.awaitReady(Polling.TIMEOUT);
        awaitFine(2);
        awaitFine(1);
    }

    @ParameterizedTest
    @CsvSource({"FLOW, 4", "LOG, 3"})
    void shouldOnlyWarnOnAFlowClockOrTheFolderOfARelease(ClockMode mode, int rules) throws IOException {
        prepare(1);
        start(RIGHT, 0);
        cluster.awaitReady(Polling.TIMEOUT);
        try (RemoteExchange exchange = nodes.exchange();
                ExchangeConnection operator = exchange.connect("OPERATOR", new ConnectionListener() {})) {
            GenesisParameters genesis =
                    GenesisParameters.of(1, mode, "OPERATOR").rulesVersion(rules);
            Polling.await(() -> operator.sendGenesis(genesis) > 0, operator::poll);
            Polling.await(() -> cluster.glance().nodes().get(0).market().rulesVersion() == rules);
        }
        cluster.stop(0);
        LocalNode node = cluster.nodes().get(0);
        Files.deleteIfExists(node.folder().resolve("clock-guarded.txt"));

        start(YEAR_AHEAD, 0);
        cluster.awaitReady(Polling.TIMEOUT);
        assertTrue(Files.readString(node.log()).contains("needs no consent"));
        if (mode == ClockMode.LOG) {
            Polling.await(new ClockNotes(node.folder())::isGuarded);
            cluster.stop(0);
            start("+730d", 0);
            awaitCommand();
        }
    }

    private void prepare(int count, String... flags) throws IOException {

        LocalClusterConfig.Builder config = LocalClusterConfig.builder(TestPorts.clusterFolder(dir))
                .nodes(count)
                .durability(Durability.MEMORY)
                .jvmFlag("-XX:TieredStopAtLevel=1")
                .setting("warmUp", "off")
                .setting("heartbeatTimeout", "1s")
                .hosts(IntStream.range(0, count)
                        .mapToObj(id -> new NodeHost(
                                "127.0.0.1", FakeTime.following(dir.resolve("clock-" + id)), List.of(flags)))
                        .toList());
        nodes = new FolderOfNodes(dir, config);
        cluster = nodes.cluster;
    }

    private void start(String offset, Integer... ids) throws IOException {
        for (int id : ids) {
            setClock(offset, id);
        }
        cluster.start(List.of(ids));
    }

    private void setClock(String offset, int id) throws IOException {
        WholeFile.write(dir.resolve("clock-" + id), offset);
    }

    private void openMarket() {
        cluster.awaitReady(Polling.TIMEOUT);
        run("instrument add ABC");
    }

    private String run(String line, String... parts) {
        return nodes.expect(DONE, line + " ALL ADMIN --timeout 60", parts);
    }

    /** Returns the command that the waiting nodes ask for. */
    private String awaitCommand() {
        String said = assertThrows(LocalClusterException.class, () -> cluster.awaitLeader(Polling.TIMEOUT))
                .getMessage();
        assertTrue(said.contains("waits: its clock"), said);
        return said.substring(said.indexOf("clock accept"));
    }

    private void awaitWarning(int id, String part) {
        Polling.until(
                () -> cluster.glance().nodes().get(id),
                node -> String.valueOf(node.warning()).contains(part));
    }

    private void awaitFine(int id) {
        Polling.until(
                () -> cluster.glance().nodes().get(id),
                node -> node.state() == NodeStatus.State.UP
                        && !String.valueOf(node.warning()).contains("clock"));
    }

    private void awaitStatus(String part) {
        Polling.until(
                () -> {
                    StringWriter said = new StringWriter();
                    nodes.run("cluster status ALL ADMIN", said);
                    return said.toString();
                },
                said -> said.contains(part));
    }

    private void awaitEngineDaysAhead(long days) {
        Polling.until(
                cluster::glance,
                status -> status.leader()
                        .map(leader -> leader.clocks().engineTime())
                        .filter(time -> Duration.between(Instant.now(), time)
                                        .minusDays(days)
                                        .abs()
                                        .toHours()
                                == 0)
                        .isPresent());
    }
}
