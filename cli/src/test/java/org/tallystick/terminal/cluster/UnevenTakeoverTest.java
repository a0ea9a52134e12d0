package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.terminal.console.ExitCodes.DONE;
import static org.tallystick.terminal.console.ExitCodes.FAILED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Durability;
import org.tallystick.node.ExitCode;
import org.tallystick.node.Member;
import org.tallystick.node.access.Fence.Verdict;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.testing.Polling;
import org.tallystick.testing.StoredNode;

/** Three members take over from copies of a backup that differ by one increment. */
@Timeout(600)
@Tag("process")
final class UnevenTakeoverTest {
    private static final String NODES_KEY = "nodes.key";

    @TempDir
    private Path dir;

    private final Process[] processes = new Process[3];
    private FolderOfNodes old;
    private FolderOfNodes site;

    @AfterEach
    void stop() throws InterruptedException {
        old.stopLaunched();
        site.stopLaunched();
    }

    @Test
    void shouldEndInOneOpenSiteWithTheNewerHistory() throws IOException, InterruptedException {
        prepareSites();
        Process oldNode = backUpTwice();
        restore(0, "newer");
        restore(1, "older");
        restore(2, "older");
        Member oldMember = old.cluster.members().get(0);
        Polling.until(() -> RemoteCluster.present(oldMember, mark()), Optional.of(Verdict.RETIRED)::equals);
        oldNode.destroy();
        assertEquals(0, oldNode.waitFor());
        assertFalse(Files.readString(dir.resolve("old.log")).contains("handover"), "a node that is alone just stops");

        // The member with more is the first, or the other two would run out of patience on a slow machine.
        start(0);
        Polling.until(() -> status(0).state(), NodeStatus.State.WAITING::equals);
        start(1, 2);
        assertRefused(1);
        assertRefused(2);
        assertTrue(Files.readString(node(0).log()).contains("This member has more"));
        assertNotEquals(NodeStatus.State.UP, status(0).state());

        restore(1, "newer");
        restore(2, "newer");
        start(1, 2);
        awaitAll();
        site.expect(
                FAILED, "backup restore --take-over --force --from @/newer --node " + node(1).settings(), "holds data");
        site.expect(DONE, "cluster open ALL ADMIN --timeout 60");
        site.expect(DONE, "participant add CAROL ALL ADMIN --timeout 60");
        site.expect(DONE, "order buy 1 ABC at 9 --as LATE ALL ADMIN --timeout 60");

        reseedBesideAMarkThatNeverRan();
        site.expect(DONE, "order sell 1 ABC at 10 ALL ADMIN --timeout 60");

        retireByAnotherSiteWithTheSameMark();
    }

    /** A second takeover from the same copy to the same addresses differs only in the mark of its first start. */
    private void retireByAnotherSiteWithTheSameMark() throws IOException, InterruptedException {
        TakeoverMark started = Polling.until(() -> newestMark(0), newest -> newest.id() > mark().id());
        assertEquals(Optional.of(Verdict.NOT_NEWER), RemoteCluster.present(node(2).member(), started));
        List<Path> folders =
                IntStream.range(0, 3).mapToObj(id -> node(id).folder()).toList();
        TakeoverMark restored = mark();

        stopAll();
        for (int id = 0; id < folders.size(); id++) {
            Files.move(folders.get(id), dir.resolve("first-" + id));
            restore(id, "newer");
        }
        assertEquals(restored.id(), mark().id());
        started.write(node(1).folder());
        start(0, 1, 2);
        awaitAll();
        site.expect(DONE, "cluster open ALL ADMIN --timeout 60");
        TakeoverMark later = Polling.until(() -> newestMark(0), newest -> newest.id() > started.id());

        stopAll();
        for (int id = 0; id < folders.size(); id++) {
            Files.move(folders.get(id), dir.resolve("second-" + id));
            Files.move(dir.resolve("first-" + id), folders.get(id));
        }
        start(0, 1, 2);
        awaitAll();
        Polling.until(() -> RemoteCluster.present(node(2).member(), later), Optional.of(Verdict.RETIRED)::equals);
    }

    private void stopAll() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    private TakeoverMark newestMark(int id) {
        return TakeoverMark.readAll(node(id).folder(), warning -> {}).values().stream()
                .max(Comparator.comparingLong(TakeoverMark::id))
                .orElseThrow();
    }

    private void prepareSites() throws IOException {
        old = new FolderOfNodes(dir, config().nodes(1));
        site = new FolderOfNodes(dir, config());
        for (String key : List.of(NODES_KEY, LocalCluster.DEVELOPMENT_KEY)) {
            Files.copy(
                    old.cluster.folder().resolve(key),
                    site.cluster.folder().resolve(key),
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        // The nodes' settings name the keys.
        LocalCluster.prepare(LocalClusterConfig.builder(site.cluster.folder()).build());
    }

    private LocalClusterConfig.Builder config() {
        return LocalClusterConfig.builder(TestPorts.clusterFolder(dir))
                .durability(Durability.MEMORY)
                .setting("warmUp", "off")
                .setting("heartbeatTimeout", "3s")
                .setting("logTermLength", "128k")
                .setting("segmentLength", "128k");
    }

    private Process backUpTwice() throws IOException {
        Process process = old.launch("node run " + old.cluster.nodes().get(0).settings(), dir.resolve("old.log"));
        old.cluster.awaitLeader(Polling.TIMEOUT);
        old.expect(DONE, "instrument add ABC ALL ADMIN --timeout 60");
        old.expect(DONE, "backup create ALL ADMIN --to @/newer");
        new StoredNode(dir.resolve("newer")).copyTo(dir.resolve("older"));
        old.expect(DONE, "participant add LATE ALL ADMIN --timeout 60");
        // A backup ends at what the node has recorded, which is a moment behind its responses.
        Polling.await(() -> {
            old.expect(DONE, "backup create ALL ADMIN --to @/newer");
            old.expect(DONE, "log dump events --dir @/newer --out @/events.txt");
            return read(dir.resolve("events.txt")).contains("LATE");
        });
        return process;
    }

    private void assertRefused(int id) throws InterruptedException {
        assertEquals(ExitCode.REFUSED.number(), processes[id].waitFor());
        String said = read(node(id).log());
        for (String part : List.of(
                "this member has event " + lastEvent("older") + " ",
                "has event " + lastEvent("newer") + " ",
                "Member 0 has more")) {
            assertTrue(said.contains(part), said);
        }
        assertFalse(said.contains("starting on"), said);
    }

    /** An earlier release left such a mark on a member that had a newer copy than the site. */
    private void reseedBesideAMarkThatNeverRan() throws IOException, InterruptedException {
        TakeoverMark stray = markWithId(mark().id() + 1);
        processes[2].destroy();
        processes[2].waitFor();
        stray.write(node(2).folder());
        site.expect(DONE, "node reseed " + node(2).settings());
        start(2);
        awaitAll();
        for (Member member : site.cluster.members()) {
            assertEquals(
                    Optional.of(Verdict.NOT_NEWER),
                    Polling.until(
                            () -> RemoteCluster.present(member, stray),
                            verdict -> verdict.filter(given -> given != Verdict.UNDECIDED)
                                    .isPresent()));
        }
    }

    private TakeoverMark mark() {
        return TakeoverMark.readAll(node(0).folder(), warning -> {}).values().stream()
                .min(Comparator.comparingLong(TakeoverMark::id))
                .orElseThrow();
    }

    private TakeoverMark markWithId(long id) {
        TakeoverMark own = mark();
        return new TakeoverMark(
                        own.clusterId(), id, own.restoredSeq() + 1, 1, own.oldMembers(), own.newMembers(), Map.of())
                .signedWith(List.of(nodesKey()));
    }

    private SigningKey nodesKey() {
        return SigningKey.read(site.cluster.folder().resolve(NODES_KEY));
    }

    private void restore(int id, String copy) {
        site.expect(DONE, "backup restore --take-over --force --from @/" + copy + " --node " + node(id).settings());
    }

    private void start(int... ids) throws IOException {
        for (int id : ids) {
            processes[id] = site.launch("node run " + node(id).settings(), node(id).log());
        }
    }

    private void awaitAll() {
        IntStream.range(0, processes.length)
                .forEach(id -> Polling.until(() -> status(id), status -> status.state() == NodeStatus.State.UP));
    }

    private NodeStatus status(int id) {
        return new RemoteCluster(site.cluster.members(), nodesKey())
                .look()
                .nodes()
                .get(id);
    }

    private long lastEvent(String copy) {
        return Backup.open(dir.resolve(copy)).manifest().eventSeq();
    }

    private LocalNode node(int id) {
        return site.cluster.nodes().get(id);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
