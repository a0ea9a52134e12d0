package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.terminal.console.ExitCodes.DONE;
import static org.tallystick.terminal.console.ExitCodes.FAILED;
import static org.tallystick.terminal.console.ExitCodes.WRONG_USAGE;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.ExitCode;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;

/** The manual's procedures for nodes on their own machines, and the mistakes that an operator can make in them. */
@Timeout(1500)
@Tag("process")
final class ChangingMembersTest {
    @TempDir
    private Path dir;

    private final Process[] processes = new Process[5];
    private FolderOfNodes nodes;
    private List<Member> addresses;

    @BeforeEach
    void prepare() {
        nodes = new FolderOfNodes(
                dir,
                LocalClusterConfig.builder(TestPorts.clusterFolder(dir))
                        .nodes(5)
                        .setting("heartbeatTimeout", "5s"));
        addresses = new ArrayList<>(nodes.cluster.members());
    }

    @AfterEach
    void stopAll() throws InterruptedException {
        nodes.stopLaunched();
    }

    @Test
    void shouldGrowToFiveAndShrinkToOne() throws Exception {
        start(1, 0);
        awaitAll(1);
        SteadyTrading trading = new SteadyTrading(nodes);
        trading.through("1 to 3", () -> {
            add(3, 1, 2);
            stop(0);
            start(3, 0);
            awaitAll(3);
        });
        // Member 2 lacks the last orders, and would have a majority with the new members.
        trading.through("a stopped follower", () -> stop(2));
        trading.through("3 to 5", () -> {
            add(5, 3, 4);
            start(5, 2);
            awaitLine(2, "runs with a list of 3");
            stop(0, 1);
            start(5, 0, 1);
            awaitAll(5);
        });
        trading.through("5 to 3", () -> {
            String receipts = retire(4) + "," + retire(3);
            awaitSnapshot();
            stop(0, 1, 2);
            assertRefused(3, 0, "belongs to a cluster of 5");
            shrink(FAILED, 0, receipts.split(",")[0], "needs the receipts of 2");
            for (int id = 0; id < 3; id++) {
                list(3, id);
                shrink(DONE, id, receipts);
            }
            start(3, 0, 1, 2);
            awaitAll(3);
        });
        shrinkToOneThatWasBehind(trading);
        trading.assertNothingLost();
        nodes.expect(DONE, "log verify --dir " + node(0).folder() + " --dir " + node(4).folder(), "verdict: clean");
    }

    private void shrinkToOneThatWasBehind(SteadyTrading trading) throws Exception {
        trading.through("a stopped follower", () -> stop(0));
        String receipt = retire(2);
        assertRefused(3, 2, "retired member");
        shrink(FAILED, 0, receipt, "still list member 2");
        list(1, 0);
        shrink(WRONG_USAGE, 0, "2", "is not a receipt");
        shrink(FAILED, 0, receipt, "may lack acknowledged orders");
        start(3, 0);
        trading.through("3 to 1", () -> {
            retire(1);
            stop(0);
            list(1, 0);
            shrink(DONE, 0, receipt);
            start(1, 0);
            awaitAll(1);
        });
    }

    @Test
    void shouldGiveAMemberANewAddress() throws Exception {
        start(3, 0, 1, 2);
        awaitAll(3);
        SteadyTrading trading = new SteadyTrading(nodes);
        trading.through("a new address", () -> {
            stop(2);
            addresses.set(2, new Member("127.0.0.2", addresses.get(4).basePort()));
            start(3, 2);
            awaitLine(2, "starting on");
            stop(0, 1);
            start(3, 0, 1);
            awaitAll(3);
        });
        trading.through("the moved member is needed", () -> stop(0));
        trading.assertNothingLost();
        nodes.expect(DONE, "log verify --dir " + node(1).folder() + " --dir " + node(2).folder(), "verdict: clean");

        IoUtil.delete(node(0).folder().toFile(), false);
        assertRefused(2, 0, "runs in a cluster of 3");
    }

    @Test
    void shouldNotJoinNewMembersThatBeganTheirOwnCluster() throws Exception {
        start(3, 0, 1, 2);
        awaitAll(3);
        stop(0, 1, 2);
        IoUtil.delete(node(0).folder().toFile(), false);
        start(1, 0);
        awaitAll(1);
        SteadyTrading trading = new SteadyTrading(nodes);
        start(3, 1, 2);
        awaitLine(1, "ready after");
        stop(0);
        start(3, 0);
        awaitLine(0, "does not wait for this cluster's log");
        stop(0, 1, 2);
        start(1, 0);

        trading.through("with empty folders", () -> {
            nodes.expect(FAILED, "node seed " + node(1).settings(), "holds data");
            for (int id = 1; id < 3; id++) {
                IoUtil.delete(node(id).folder().toFile(), false);
            }
            stop(0);
            start(3, 0, 1, 2);
            awaitAll(3);
        });
        trading.assertNothingLost();
    }

    private void add(int size, int... ids) throws IOException {
        awaitSnapshot();
        for (int id : ids) {
            list(size, id);
            nodes.expect(DONE, "node seed " + node(id).settings());
            start(size, id);
            awaitLine(id, "started empty");
        }
    }

    private String retire(int id) throws InterruptedException {
        nodes.expect(FAILED, "node retire " + node(id).settings(), "is running");
        stop(id);
        return nodes.expect(DONE, "node retire " + node(id).settings())
                .split("receipt ")[1]
                .strip();
    }

    private void shrink(int exitCode, int id, String receipts, String... parts) {
        nodes.expect(exitCode, "node shrink " + node(id).settings() + " --retired " + receipts, parts);
    }

    private void assertRefused(int size, int id, String reason) throws IOException, InterruptedException {
        start(size, id);
        Polling.await("the node ends", () -> !processes[id].isAlive());
        assertEquals(ExitCode.REFUSED.number(), processes[id].waitFor());
        assertTrue(log(id).contains(reason), log(id));
    }

    private void start(int size, int... ids) throws IOException {
        for (int id : ids) {
            list(size, id);
            processes[id] = nodes.launch("node run " + node(id).settings(), node(id).log());
        }
    }

    private void stop(int... ids) throws InterruptedException {
        for (int id : ids) {
            processes[id].destroy();
            processes[id].waitFor();
        }
    }

    private void list(int size, int id) throws IOException {
        String members = addresses.stream().limit(size).map(Member::toString).collect(Collectors.joining(","));
        Path settings = node(id).settings();
        Files.writeString(settings, Files.readString(settings).replaceFirst("(?m)^members=.*", "members=" + members));
    }

    private void awaitAll(int size) {
        nodes.use(addresses.subList(0, size));
        awaitDone("cluster status ALL ADMIN");
    }

    private void awaitSnapshot() {
        awaitDone("cluster snapshot ALL ADMIN");
    }

    /** Seldom, because each attempt makes every starting node check a signature. */
    private void awaitDone(String line) {
        boolean isDone = Polling.within(
                Polling.TIMEOUT.multipliedBy(3),
                () -> nodes.run(line, new StringWriter()) == DONE,
                () -> LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1)));
        assertTrue(isDone, () -> line + ": " + log(0) + log(2));
    }

    private void awaitLine(int id, String part) {
        Polling.until(() -> log(id), text -> text.contains(part));
    }

    private String log(int id) {
        return String.join("\n", nodes.cluster.lastLines(id, 50));
    }

    private LocalNode node(int id) {
        return nodes.cluster.nodes().get(id);
    }
}
