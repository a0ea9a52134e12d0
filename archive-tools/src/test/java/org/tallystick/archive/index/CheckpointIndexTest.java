package org.tallystick.archive.index;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.index.CheckpointIndex.Spacing;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.PurgedNode;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.Seeded;

/** An index of a log: made, found again, extended, damaged, of another log. */
@Tag("slow")
class CheckpointIndexTest {
    private static final Spacing EVERY_100 = new Spacing(100, 0);

    @TempDir
    private Path temp;

    private Path folder;
    private Scenario node;
    private ScenarioClient client;
    private final Random random = new Random(Seeded.seed(7));

    @BeforeEach
    void market() {
        folder = temp.resolve("node.index");
        node = market(77);
        trade(1_000);
    }

    private Scenario market(long clusterId) {
        node = new Scenario(ClockMode.FLOW).open(genesis -> genesis.clusterId = clusterId);
        client = node.client(Scenario.OPERATOR, "main");
        client.defineAccount(1, 1, "house");
        client.instrument(1, "ABC");
        client.tradingPhase(1, TradingPhase.CONTINUOUS);
        return node;
    }

    private void trade(int orders) {
        for (int i = 0; i < orders; i++) {
            Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            client.limit(1, client.nextClientSeq(), 1, side, 1_000 + random.nextInt(20), 1 + random.nextInt(9));
        }
    }

    private CheckpointIndex open() {
        return open(EVERY_100);
    }

    private CheckpointIndex open(Spacing spacing) {
        return CheckpointIndex.open(node, folder, node.committed(), false, spacing);
    }

    private CheckpointIndex built() {
        CheckpointIndex index = open();
        assertTrue(index.build(JobProgress.NONE));
        return index;
    }

    private ExchangeEngine load(CheckpointIndex index, Checkpoint checkpoint) {
        return LogReplay.fromState(node, index.state(checkpoint), checkpoint.logPosition(), FrameHandler.NONE)
                .engine();
    }

    private static byte[] state(ExchangeEngine engine) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        engine.writeSnapshot((buffer, offset, length) -> {
            byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            bytes.writeBytes(message);
        });
        return bytes.toByteArray();
    }

    private Path file(Checkpoint checkpoint) {
        return folder.resolve(checkpoint.fileName());
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    private void assertGood(CheckpointIndex index) {
        try (LogReplay replay = LogReplay.fromBeginning(node, node.committed(), FrameHandler.NONE)) {
            for (Checkpoint each : index.checkpoints()) {
                while (replay.logPosition() < each.logPosition()) {
                    assertTrue(replay.next());
                }
                assertEquals(each.logPosition(), replay.logPosition());
                assertEquals(each.entries(), replay.entries());
                assertEquals(each.engineTimeNs(), replay.engine().engineTimeNs());
                assertEquals(each.logTimeNs(), replay.logTimeNs());
                assertEquals(each.eventPosition(), replay.eventPosition());
                assertEquals(each.eventSeq(), replay.engine().eventSeq());
                assertEquals(each.runningHash(), replay.engine().runningHash());
                assertArrayEquals(state(replay.engine()), state(load(index, each)));
            }
        }
    }

    @Test
    void shouldKeepTheStateOfEveryHundredthEntry() throws IOException {
        CheckpointIndex index = built();

        assertEquals(10, index.checkpoints().size());
        assertGood(index);
        assertEquals(node.committed(), index.builtTo());
        assertEquals(12, files().size(), () -> "a catalog, a lock and ten states");
    }

    @Test
    void shouldBeFoundAgain() {
        List<Checkpoint> made = built().checkpoints();

        CheckpointIndex found = open();

        assertEquals(made, found.checkpoints());
        assertEquals(List.of(), found.notes);
        assertEquals(node.committed(), found.builtTo());
    }

    @Test
    void shouldTakeNoMoreThanItsShareOfTheLogAndOneState() {
        CheckpointIndex index = open(new Spacing(1, 4));
        index.build(JobProgress.NONE);

        List<Checkpoint> kept = index.checkpoints();
        long last = kept.get(kept.size() - 1).storedBytes();
        assertTrue(kept.size() > 1, () -> kept.size() + " states");
        assertTrue(index.storedBytes() - last <= node.committed() / 4, () -> index.storedBytes() + " bytes");
    }

    @Test
    void shouldFindTheNearestStateBeforeAPlace() {
        CheckpointIndex index = built();
        Checkpoint third = index.checkpoints().get(2);
        Checkpoint fourth = index.checkpoints().get(3);

        assertEquals(third, index.last(each -> each.logPosition() <= third.logPosition()));
        assertEquals(third, index.last(each -> each.logPosition() <= fourth.logPosition() - 1));
        assertEquals(third, index.last(each -> each.engineTimeNs() <= third.engineTimeNs()));
        assertEquals(third, index.last(each -> each.engineTimeNs() <= fourth.engineTimeNs() - 1));
        assertEquals(third, index.last(each -> each.eventSeq() < third.eventSeq() + 1));
        assertEquals(third, index.last(each -> each.eventSeq() < fourth.eventSeq()));
        assertNull(index.last(
                each -> each.logPosition() <= index.checkpoints().get(0).logPosition() - 1));
    }

    @Test
    void shouldGoOnWhereTheLogHasGrown() {
        List<Checkpoint> before = built().checkpoints();
        trade(250);

        CheckpointIndex index = built();

        assertEquals(before, index.checkpoints().subList(0, before.size()));
        assertEquals(12, index.checkpoints().size());
        assertGood(index);
    }

    @Test
    void shouldBeMadeWholeAfterTheBuilderWasKilled() throws IOException {
        List<Checkpoint> made = built().checkpoints();
        // A builder that was killed leaves states that it had not listed, and one that it had not finished.
        IndexCatalog listed = IndexCatalog.read(folder);
        new IndexCatalog(77, made.get(3).logPosition(), made.get(3).entries(), made.subList(0, 4)).write(folder);
        Files.writeString(folder.resolve("state-0000000000000000001.bin.tmp"), "half a sta");
        Files.writeString(file(made.get(7)), "not listed, not whole");

        CheckpointIndex index = open();
        assertEquals(4, index.checkpoints().size());
        index.build(JobProgress.NONE);

        assertEquals(listed.checkpoints(), index.checkpoints());
        assertEquals(12, files().size(), () -> "nothing is left over");
        assertGood(index);
    }

    @Test
    void shouldBeUsableWhenItWasInterrupted() {
        IllegalStateException interrupt = new IllegalStateException("enough");
        CheckpointIndex index = CheckpointIndex.open(node, folder, node.committed(), false, new Spacing(50, 0));
        trade(10_000);
        CheckpointIndex longer = CheckpointIndex.open(node, folder, node.committed(), false, new Spacing(50, 0));
        assertEquals(
                interrupt,
                assertThrows(
                        IllegalStateException.class,
                        () -> longer.build((stage, unit, done, total) -> {
                            throw interrupt;
                        })));

        CheckpointIndex found = CheckpointIndex.open(node, folder, node.committed(), false, new Spacing(50, 0));
        assertTrue(found.build(JobProgress.NONE));

        assertEquals(List.of(), index.notes);
        assertEquals(220, found.checkpoints().size());
    }

    @Test
    void shouldLetOneProcessBuildAtATime() throws IOException {
        Files.createDirectories(folder);
        try (FileChannel channel =
                        FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.lock()) {
            assertNotNull(lock);
            assertFalse(open().build(JobProgress.NONE));
        }
        assertTrue(open().build(JobProgress.NONE));
    }

    @Test
    void shouldBeMadeAnewWhereTheCatalogIsDamaged() throws IOException {
        List<Checkpoint> made = built().checkpoints();
        byte[] catalog = Files.readAllBytes(folder.resolve("catalog.dat"));
        catalog[200] ^= 1;
        Files.write(folder.resolve("catalog.dat"), catalog);

        CheckpointIndex index = open();

        assertEquals(0, index.builtTo());
        assertTrue(index.notes.get(0).contains("catalog.dat is damaged: its hash is wrong"), index.notes::toString);
        assertTrue(index.build(JobProgress.NONE));
        assertEquals(made, index.checkpoints());
    }

    @Test
    void shouldBeMadeAnewWhereAnotherReleaseWroteIt() throws IOException {
        List<Checkpoint> made = built().checkpoints();
        byte[] catalog = Files.readAllBytes(folder.resolve("catalog.dat"));
        catalog[8]++;
        Files.write(folder.resolve("catalog.dat"), catalog);

        CheckpointIndex index = open();

        assertTrue(index.notes.get(0).contains("is of another release: format 2"), index.notes::toString);
        assertTrue(index.build(JobProgress.NONE));
        assertEquals(made, index.checkpoints());
    }

    @Test
    void shouldRefuseAStateThatIsDamaged() throws IOException {
        CheckpointIndex index = built();
        Checkpoint third = index.checkpoints().get(2);
        for (int at : new int[] {0, (int) third.storedBytes() / 2, (int) third.storedBytes() - 1}) {
            byte[] state = Files.readAllBytes(file(third));
            state[at] ^= 4;
            Files.write(file(third), state);

            String refusal = refusal(index, third);

            assertTrue(refusal.contains(third.fileName() + " is damaged: "), refusal);
            state[at] ^= 4;
            Files.write(file(third), state);
        }
        assertNotNull(load(index, third));
    }

    @Test
    void shouldRefuseAStateThatIsShortOrGoneOrOfAnotherPlace() throws IOException {
        CheckpointIndex index = built();
        Checkpoint second = index.checkpoints().get(1);
        Checkpoint third = index.checkpoints().get(2);
        Files.write(file(second), new byte[] {1, 2, 3});
        assertTrue(refusal(index, second).contains("it has 3 bytes, which do not match its checksum"));
        Files.delete(file(second));
        assertTrue(refusal(index, second).contains("it does not exist"));
        Files.copy(file(third), file(second));
        assertTrue(refusal(index, second).contains("is damaged: it"));
    }

    private String refusal(CheckpointIndex index, Checkpoint checkpoint) {
        return assertThrows(StorageException.class, () -> load(index, checkpoint))
                .getMessage();
    }

    @Test
    void shouldMendWhatACheckFindsDamaged() throws IOException {
        CheckpointIndex index = built();
        List<Checkpoint> made = index.checkpoints();
        assertNull(index.check(JobProgress.NONE));
        Files.write(file(made.get(4)), new byte[] {1, 2, 3});

        assertEquals(made.get(4), index.check(JobProgress.NONE));
        assertEquals(made.subList(0, 4), index.checkpoints());
        assertTrue(index.build(JobProgress.NONE));

        assertEquals(made, index.checkpoints());
        assertGood(index);
    }

    @Test
    void shouldMakeTheIndexOfAnotherClusterAnewBesideItsNode() {
        built();
        node = market(78);
        trade(300);

        CheckpointIndex index = open();

        assertEquals(0, index.builtTo());
        assertTrue(index.notes.get(0).contains("is the index of another log: of cluster 4d, this one is 4e"));
        assertTrue(index.build(JobProgress.NONE));
        assertGood(index);
    }

    @Test
    void shouldRefuseANamedIndexOfAnotherCluster() {
        built();
        node = market(78);

        String refusal = assertThrows(
                        StorageException.class,
                        () -> CheckpointIndex.open(node, folder, node.committed(), true, EVERY_100))
                .getMessage();

        assertTrue(refusal.contains("is the index of another log"), refusal);
        assertTrue(refusal.contains("Name another folder with --index, or remove this one"), refusal);
    }

    @Test
    void shouldNotTakeTheIndexOfAnotherHistoryOfTheSameCluster() {
        built();
        node = market(77);
        trade(1_200);

        CheckpointIndex index = open();

        assertTrue(index.notes.get(0).contains("are not those of its state at log position"));
        assertEquals(0, index.builtTo());
        assertTrue(index.build(JobProgress.NONE));
        assertGood(index);
    }

    @Test
    void shouldUseOfALongerIndexWhatTheNodeHas() {
        CheckpointIndex longer = built();
        long shorter = longer.checkpoints().get(5).logPosition();

        CheckpointIndex index = CheckpointIndex.open(node, folder, shorter, false, EVERY_100);

        assertEquals(longer.checkpoints().subList(0, 6), index.checkpoints());
        assertTrue(index.build(JobProgress.NONE));
        assertEquals(10, open().checkpoints().size());
    }

    @Test
    void shouldBeginWithASnapshotWhereTheLogWasPurged() {
        node.snapshot();
        long kept = node.committed();
        trade(500);
        CheckpointIndex whole = built();

        PurgedNode purged = new PurgedNode(node, kept, 0);
        CheckpointIndex index =
                CheckpointIndex.open(purged, temp.resolve("purged.index"), purged.committed(), false, EVERY_100);
        assertTrue(index.build(JobProgress.NONE));

        assertEquals(5, index.checkpoints().size());
        Checkpoint last = index.checkpoints().get(4);
        assertEquals(500, last.entries());
        ExchangeEngine reached = LogReplay.fromState(purged, index.state(last), last.logPosition(), FrameHandler.NONE)
                .engine();
        try (LogReplay replay = LogReplay.fromBeginning(node, last.logPosition(), FrameHandler.NONE)) {
            while (replay.next()) {
                // Up to there.
            }
            assertArrayEquals(state(replay.engine()), state(reached));
        }
        assertEquals(15, whole.checkpoints().size());
    }

    @Test
    void shouldEndWhereTheEventsEnd() {
        Checkpoint third = built().checkpoints().get(2);
        PurgedNode cut = new PurgedNode(node, 0, 0, third.eventPosition());

        CheckpointIndex index =
                CheckpointIndex.open(cut, temp.resolve("cut.index"), node.committed(), false, EVERY_100);
        assertTrue(index.build(JobProgress.NONE));

        assertEquals(3, index.checkpoints().size());
        assertEquals(
                3,
                CheckpointIndex.open(cut, folder, node.committed(), false, EVERY_100)
                        .checkpoints()
                        .size());
    }

    @Test
    void shouldRefuseAFolderThatHoldsSomethingElse() throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("thesis.txt"), "years of work");

        String refusal = assertThrows(StorageException.class, this::open).getMessage();

        assertTrue(refusal.contains("is not an index: it holds thesis.txt"), refusal);
    }

    @Test
    void shouldNotIndexALogThatGivesOtherEvents() {
        Scenario other = node;
        market(77);
        trade(1_000);
        StorageException refusal = assertThrows(
                StorageException.class,
                () -> CheckpointIndex.open(new CrossedRecords(other, node), folder, node.committed(), false, EVERY_100)
                        .build(JobProgress.NONE));

        assertTrue(refusal.getMessage().contains("gives different events than were recorded"), refusal.getMessage());
        assertTrue(refusal.getMessage().contains("tally log verify"), refusal.getMessage());
    }
}
