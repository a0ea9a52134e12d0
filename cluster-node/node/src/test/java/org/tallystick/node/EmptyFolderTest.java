package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.NodeStateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Reseed;
import org.tallystick.testing.Polling;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

/** Members that start with an empty folder, at the first start and after the loss of a disk. */
@Timeout(240)
@Tag("slow")
class EmptyFolderTest {
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofMillis(300);

    /** Two members that may elect need ten heartbeat timeouts for it. */
    private static final Duration LONG_ENOUGH = HEARTBEAT_TIMEOUT.multipliedBy(20);

    private static final int MEMBERS = 3;

    @TempDir
    Path folder;

    private final int firstPort = TestPorts.next();
    private final RunningNode[] nodes = new RunningNode[MEMBERS];

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
    }

    @Test
    void shouldElectNoMemberThatLacksWhatTheEmptyOneHadAcknowledged() {
        startAll();
        int leader = leader();
        int behind = (leader + 1) % MEMBERS;
        int emptied = (leader + 2) % MEMBERS;
        stop(behind);
        long acknowledged = StoredRecording.end(stored(behind).log()) + 1024;
        await(() -> marked(leader) >= acknowledged);
        stop(leader, emptied);
        long end = StoredRecording.end(stored(leader).log());
        long term = vote(behind);
        lose(emptied);

        start(behind, emptied);
        await(() -> vote(behind) > term + 1 && Reseed.hasStartedEmpty(stored(emptied).path) || isAnyReady());

        assertFalse(isAnyReady());
        assertEquals(-1, vote(emptied));
        assertTrue(waiting(emptied).contains("a working leader or for member " + leader), waiting(emptied));

        start(leader);
        awaitAllHave(end);

        assertNothingCutBefore(end, emptied);
    }

    @Test
    void shouldBeginNoSecondClusterAfterTheLossOfTwoDisks() {
        startAll();
        int kept = leader();
        stop(0, 1, 2);
        long end = StoredRecording.end(stored(kept).log());
        int[] lost = IntStream.range(0, MEMBERS).filter(id -> id != kept).toArray();
        lose(lost);

        start(lost);
        assertNoLeader();
        assertTrue(waiting(lost[0]).contains("only all members together"), waiting(lost[0]));
        stop(lost);
        start(kept);
        await(nodes[kept].node::isStarted);
        start(lost);

        awaitAllHave(end);
        assertNothingCutBefore(end, lost[0]);
    }

    @Test
    void shouldBeginNoClusterWhereAllHaveLostTheirDisks() {
        for (int id = 0; id < MEMBERS; id++) {
            nodes[id] = new RunningNode(config(id));
            nodes[id].node.forbidNewCluster("mount its disk");
            nodes[id].keepAfterFailure();
            nodes[id].launch();
        }

        Polling.await(() -> Arrays.stream(nodes).anyMatch(node -> node.node.failure() != null));

        assertTrue(Arrays.stream(nodes)
                .anyMatch(node -> String.valueOf(node.node.failure()).contains("mount its disk")));
        assertTrue(IntStream.range(0, MEMBERS).noneMatch(id -> Reseed.hasLog(stored(id).path)));
    }

    /** The test drives the node itself, so it sees the folder in the very duty cycle that makes the node ready. */
    @Test
    void shouldNotBeReadyWhileItsFolderSaysThatItLacksTheLog() {
        startAll();
        stop(2);
        lose(2);
        ExchangeNode late = new ExchangeNode(config(2));
        try {
            late.onStart();
            Polling.await(() -> Reseed.hasStartedEmpty(stored(2).path), late::doWork);
            Polling.await(late::isReady, late::doWork);

            assertFalse(Reseed.hasStartedEmpty(stored(2).path));
        } finally {
            late.onClose();
        }
    }

    @Test
    void shouldLetAnOperatorGiveUpAMemberThatIsLostForGood() {
        startAll();
        stop(0, 1, 2);
        lose(1);
        start(0, 1);
        await(() -> Reseed.hasStartedEmpty(stored(1).path));
        assertNoLeader();

        stop(1);
        Reseed.delete(stored(1).path, MEMBERS - 1);
        start(1);

        await(() -> nodes[0].node.isLeader() && nodes[1].node.isReady());
    }

    private void startAll() {
        start(0, 1, 2);
        awaitAllHave(1);
    }

    private void awaitAllHave(long position) {
        await(() -> IntStream.range(0, MEMBERS).allMatch(id -> nodes[id].node.isReady() && marked(id) >= position));
        for (int id = 0; id < MEMBERS; id++) {
            assertFalse(Reseed.hasStartedEmpty(stored(id).path));
        }
    }

    /** The first term after a restart begins where the longest log ended. */
    private void assertNothingCutBefore(long end, int id) {
        List<LogEntries.Entry> terms = new LogEntries(stored(id).path.resolve("cluster")).terms();
        assertTrue(terms.stream().anyMatch(term -> term.termBase() == end), end + " in " + terms);
    }

    private int leader() {
        int[] found = {-1};
        await(() -> {
            found[0] = IntStream.range(0, MEMBERS)
                    .filter(id -> nodes[id].node.isLeader())
                    .findAny()
                    .orElse(-1);
            return found[0] >= 0;
        });
        return found[0];
    }

    private void assertNoLeader() {
        long endNs = System.nanoTime() + LONG_ENOUGH.toNanos();
        await(() -> System.nanoTime() - endNs > 0 || isAnyReady());
        assertFalse(isAnyReady());
    }

    private boolean isAnyReady() {
        return Arrays.stream(nodes).filter(Objects::nonNull).anyMatch(node -> node.node.isReady());
    }

    private String waiting(int id) {
        await(() -> nodes[id].node.waiting() != null);
        return nodes[id].node.waiting();
    }

    private long vote(int id) {
        try (NodeStateFile state =
                new NodeStateFile(stored(id).path.resolve("cluster").toFile(), false, 0)) {
            return state.candidateTerm().candidateTermId();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long marked(int id) {
        return stored(id).mark() == null ? 0 : stored(id).mark().logPosition();
    }

    private void await(BooleanSupplier condition) {
        RunningNode.await(nodes, condition);
    }

    private void start(int... ids) {
        for (int id : ids) {
            nodes[id] = new RunningNode(config(id)).launch();
        }
    }

    private NodeConfig config(int memberId) {
        List<Member> members = IntStream.range(0, MEMBERS)
                .mapToObj(id -> new Member("127.0.0.1", firstPort + 10 * id))
                .toList();
        return NodeConfig.builder(stored(memberId).path)
                .durability(Durability.MEMORY)
                .buffers(new NodeConfig.Buffers(8192, 1 << 20, 1 << 18, 1 << 22, 0, 256 << 20))
                .heartbeatTimeout(HEARTBEAT_TIMEOUT)
                .member(memberId, members)
                .build();
    }

    private void stop(int... ids) {
        for (int id : ids) {
            nodes[id].close();
            nodes[id] = null;
        }
    }

    private void lose(int... ids) {
        for (int id : ids) {
            IoUtil.delete(stored(id).path.toFile(), false);
        }
    }

    private StoredNode stored(int id) {
        return new StoredNode(folder.resolve("node-" + id));
    }
}
