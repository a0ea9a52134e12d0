package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.terminal.console.ExitCodes.DONE;
import static org.tallystick.terminal.console.ExitCodes.FAILED;
import static org.tallystick.terminal.console.ExitCodes.WRONG_USAGE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.access.ClientKey;
import org.tallystick.node.ExchangeNode;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.node.storage.Reseed;
import org.tallystick.testing.NodeThread;
import org.tallystick.testing.Polling;

/** The operator's commands on a cluster that requires keys, and of which they know only the members. */
@Timeout(300)
final class MembersCommandsTest {
    @TempDir
    private Path dir;

    private final NodeThread[] running = new NodeThread[3];
    private FolderOfNodes nodes;

    @BeforeEach
    void prepare() {
        nodes = new FolderOfNodes(dir);
    }

    @AfterEach
    void stop() {
        Arrays.stream(running).filter(Objects::nonNull).forEach(NodeThread::stop);
    }

    @Test
    @Tag("process")
    void shouldOperateARunningCluster() throws IOException {
        startWithKeys();

        JsonNode status = new ObjectMapper().readTree(settled("cluster status ALL --key @/view.key --json"));
        JsonNode follower = status.at("/nodes/" + (status.get("leader").asInt() + 1) % 3);
        assertEquals("follower", follower.get("role").asText());
        assertEquals(1, follower.get("books").asInt());
        assertTrue(follower.get("diskBytes").asLong() > 0 && follower.has("uptimeMs"), follower::toString);
        nodes.expect(FAILED, "cluster status ALL", "KEY_REQUIRED");
        nodes.expect(FAILED, "cluster status ALL --key @/trade.key", "MISSING_ROLE");
        nodes.expect(FAILED, "cluster snapshot ALL --key @/view.key", "MISSING_ROLE", "role admin");
        nodes.expect(DONE, "cluster snapshot ALL ADMIN", "nodes 0, 1, 2 took a snapshot at log position ");
        nodes.expect(DONE, "cluster upgrade ALL ADMIN", "already");
        nodes.expect(DONE, "cluster verify ALL --key @/view.key", "node-2", "the nodes have the same record");
        nodes.expect(FAILED, "cluster reseed ALL ADMIN --node 1 --folder @/elsewhere", "node 1 is running");

        Files.writeString(dir.resolve("right"), "shard.0.members=" + nodes.members());
        Files.writeString(dir.resolve("wrong"), "shard.7.members=" + nodes.members());
        nodes.expect(DONE, "backup create --shard-file @/right --shard 0 ADMIN --to @/b", "increment 1");
        for (String command :
                new String[] {"cluster status", "cluster snapshot", "cluster verify", "backup create --to @/c"}) {
            nodes.expect(FAILED, command + " --shard-file @/wrong --shard 7 ADMIN", "WRONG_SHARD");
        }
    }

    @Test
    @Tag("process")
    void shouldOperateAClusterThatHasLostMembers() {
        startWithKeys();
        running[2].stop();
        Path lost = nodes.cluster.nodes().get(2).folder();
        Polling.await("a leader", () -> running[0].isLeader() || running[1].isLeader());

        nodes.expect(FAILED, "cluster status ALL ADMIN", "unreachable", "node 2: no answer by TCP");
        nodes.expect(DONE, "cluster snapshot ALL ADMIN", "node 2: no answer", "nodes 0, 1 took");
        nodes.expect(FAILED, "cluster verify ALL ADMIN", "node 2 gave no answer");
        nodes.expect(FAILED, "cluster reseed ALL ADMIN --node 1 --folder " + lost, "folder of node 2");
        nodes.expect(DONE, "cluster reseed ALL --key @/view.key --node 2 --from-peer --folder " + lost, "has a copy");
        start(2);
        settled("cluster status ALL ADMIN");

        running[1].stop();
        running[2].stop();
        nodes.expect(FAILED, "cluster reseed ALL ADMIN --node 2 --folder " + lost, "does not answer", "--force");
        assertTrue(Reseed.hasLog(lost));
        nodes.expect(DONE, "cluster reseed ALL ADMIN --node 2 --force --folder " + lost, "does not answer", "emptied");
        IoUtil.delete(lost.toFile(), false);
        start(2);
        String waiting = Polling.until(
                () -> nodes.expect(FAILED, "cluster status ALL ADMIN"),
                said -> said.contains("election") && said.contains("or for member 1."));
        assertTrue(waiting.contains(" waiting "), waiting);
        nodes.expect(FAILED, "cluster status ALL --key @/view.key", " waiting ", "node 2: reveals no more");
        nodes.expect(FAILED, "cluster snapshot ALL ADMIN", "there is no leader");
    }

    @Test
    void shouldSayThatNobodyAnswersOrWhatIsMissing() {
        nodes.expect(FAILED, "cluster status ALL --json", "\"state\" : \"unreachable\"");
        nodes.expect(FAILED, "cluster snapshot ALL", "there is no leader");
        nodes.expect(WRONG_USAGE, "cluster status ALL --dir @", "only one of them");
        nodes.expect(WRONG_USAGE, "cluster verify --members nowhere", "is not host:port");
        nodes.expect(WRONG_USAGE, "cluster reseed ALL --node 1", "--folder");
        nodes.expect(WRONG_USAGE, "cluster reseed ALL --node 3 --folder @/n", "nodes 0 to 2");
        assertFalse(Files.exists(dir.resolve("n")));
    }

    private void startWithKeys() {
        for (int id = 0; id < running.length; id++) {
            start(id);
        }
        settled("cluster status ALL ADMIN");
        nodes.expect(DONE, "instrument add ABC ALL ADMIN");
        for (String role : new String[] {"view", "trade"}) {
            nodes.expect(DONE, "keys new @/" + role + ".key --participant OPERATOR");
            nodes.expect(DONE, "keys register @/" + role + ".key ALL ADMIN --client " + role + " --roles " + role);
        }
        // The last key that was registered is the last that a follower learns of.
        RemoteCluster asTrader = new RemoteCluster(nodes.cluster.members(), ClientKey.read(dir.resolve("trade.key")));
        Polling.await(
                "all know the keys",
                () -> asTrader.look().nodes().stream()
                        .allMatch(node -> node.warning().contains("MISSING_ROLE")));
    }

    private void start(int id) {
        running[id] = NodeThread.ofMember(
                        () -> new ExchangeNode(nodes.cluster.nodes().get(id).config()))
                .start();
    }

    /** Repeats a command until every node takes part. */
    private String settled(String line) {
        StringWriter said = new StringWriter();
        Polling.await(
                said::toString,
                () -> {
                    said.getBuffer().setLength(0);
                    return nodes.run(line, said) == DONE;
                },
                Polling::pause);
        return said.toString();
    }
}
