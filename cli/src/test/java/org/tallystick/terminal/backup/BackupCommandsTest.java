package org.tallystick.terminal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.storage.Frames;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

/** The commands that make and read a backup, on the folder of an exchange that ran a small flow. */
@Timeout(120)
@Tag("slow")
final class BackupCommandsTest {
    private static final String FLOW = """
            time_ns,action,symbol,cl_ord_id,side,type,price,qty
            1,PHASE,ABC,,,CONTINUOUS,,
            2,NEW,ABC,1,B,,10.00,100
            3,NEW,ABC,2,S,,10.00,40
            """;

    @TempDir
    private static Path folder;

    private static Path node;
    private static Path backup;

    private record Answer(int exit, String out, String err) {}

    @BeforeAll
    static void backUp() throws IOException {
        Path flow = Files.writeString(folder.resolve("day.csv"), FLOW);
        Files.writeString(
                folder.resolve("day.instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.01,0,1\n");
        node = folder.resolve("node");
        backup = folder.resolve("backup");
        done("flow run " + flow + " --out " + folder.resolve("out") + " --mode embedded --dir " + node);
        assertTrue(done("backup create --dir " + node + " --to " + backup).startsWith("increment 1: "));
    }

    @Test
    void shouldListVerifyAndTellTheAge() {
        assertTrue(done("backup create --dir " + node + " --to " + backup).startsWith("Nothing is new"));
        assertTrue(done("backup verify --from " + backup).contains("is intact"));
        assertTrue(done("backup list --json --max-age 1d --from " + backup).contains("\"runCount\""));
        assertTrue(done("backup list --prometheus --from " + backup).contains("\ntallystick_backup_runs 1\n"));
        Answer old = run("backup list --max-age 1ms --from " + backup);
        assertEquals(ExitCodes.FAILED, old.exit);
        assertTrue(old.err.contains("is too old"), old.err);
        assertEquals(ExitCodes.FAILED, run("backup verify --from " + node).exit);
        assertEquals(ExitCodes.WRONG_USAGE, run("backup create --dir " + node + " --to " + node.resolve("in")).exit);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--merge", "--merge-after-upgrade"})
    void shouldMergeOnlyWhereAskedAndListTheSameIncrements(String option, @TempDir Path dir) throws IOException {
        Path to = dir.resolve("b");
        String create = "backup create --dir " + node + " --gateway " + dir + " --to " + to;
        Path tokens = Files.createDirectory(dir.resolve("revoked-tokens"));
        for (int i = 0; i < 13; i++) {
            Files.createFile(tokens.resolve("a" + i));
            done(create + (i % 2 == 0 ? "" : " --merge --merge-after-upgrade --no-merge"));
        }
        String before = done("backup list --json --from " + to);
        assertEquals(1, Backup.open(to).manifest().format());

        done(create + " " + option);
        assertEquals(2, Backup.open(to).manifest().format());
        assertTrue(done("backup merge --dir " + to).contains("in 13 increments"));

        assertTrue(Files.notExists(to.resolve("manifests/000/000")));
        assertTrue(done("backup list --json --from " + to).endsWith(before.substring(before.indexOf("\"runCount\""))));
        done("backup restore --nodes 1 --from " + to + " --cluster " + dir.resolve("c"));
        assertEquals(ExitCodes.FAILED, run("backup merge --dir " + dir.resolve("typo")).exit);
        assertTrue(Files.notExists(dir.resolve("typo")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"order 1", "explain 10", "book-at --seq 10", "session FLOW/flow"})
    void shouldAnswerAsOfTheNodeAndWriteNothingIntoTheBackup(String command) throws IOException {
        List<Path> before = files();

        String answer = done("log " + command + " --dir " + backup);

        assertEquals(done("log " + command + " --dir " + node), answer.replace(backup.toString(), node.toString()));
        assertEquals(before, files());
    }

    @Test
    void shouldDumpReplayCompareAndVerifyABackup() throws IOException {
        done("log replay --dir " + backup);
        done("log tail -n 0 --dir " + backup);
        done("log dump events --out " + folder.resolve("of-backup") + " --dir " + backup);
        done("log dump events --out " + folder.resolve("of-node") + " --dir " + node);
        assertEquals(Files.readString(folder.resolve("of-node")), Files.readString(folder.resolve("of-backup")));
        done("log diff --dir " + backup + " --dir " + node);
        assertTrue(done("log ls --check --dir " + backup).startsWith(backup + ": a backup"));
        assertTrue(done("log verify --dir " + backup + " --dir " + node).contains("verdict: clean ("));
    }

    @Test
    void shouldRequireKeysAndRestoreToNoWeakerSettings(@TempDir Path dir) throws IOException {
        String cluster = " --cluster " + dir.resolve("c");
        assertTrue(done("backup restore --nodes 1 --from " + backup + cluster).contains("every client needs a key"));
        Files.move(dir.resolve("c/node-0"), dir.resolve("strict"));
        Files.writeString(dir.resolve("strict/settings.txt"), "requireKeys=true\nmaxMessageRate=50");
        done("backup create --dir " + dir.resolve("strict") + " --to " + dir.resolve("b"));
        String restore = "backup restore --from " + dir.resolve("b");
        String single = " --node "
                + Files.writeString(dir.resolve("n.properties"), "durability=memory\nfolder=" + dir.resolve("n"));

        Typed.alone(restore + cluster).fails(1, "maxMessageRate is not set, and was 50");
        Typed.alone(restore + single).fails(1, "durability is memory");
        Typed.alone(restore + single + " --allow-weaker --shard 1").fails(1, "a backup of shard 0");
        assertFalse(Files.exists(dir.resolve("n")) || Files.exists(dir.resolve("c/node-0")));
        Typed.alone(restore + single + " --allow-weaker").fails(0, "weaker than before");
        long hash = lastLogFrame(dir.resolve("n"));
        Typed.alone(restore + single + " --allow-weaker --shard 0").says("tally shards reconcile");
        assertNotEquals(hash, lastLogFrame(dir.resolve("n")));
    }

    private static long lastLogFrame(Path restored) {
        NodeFolder source = NodeFolder.open(restored);
        long hash = 0;
        try (Frames frames = source.frames(source.log(), 0, Long.MAX_VALUE)) {
            while (frames.next()) {
                hash = Xxh64.hash(frames.buffer(), frames.dataOffset(), frames.dataLength(), 0);
            }
        }
        return hash;
    }

    @Test
    void shouldRejectTheSealOrDirectoryOfAnotherExchange(@TempDir Path dir) throws IOException {
        Path seal = Files.createDirectories(dir.resolve("c/seal"));
        String origin = "tallystick/00000000000000ab/1";
        Files.writeString(
                seal.resolve("checkpoint"),
                SignedCheckpoint.sign(origin, 1, new byte[32], SigningKey.generate())
                        .text());
        String restore = "backup restore --from " + backup + " --cluster " + dir.resolve("c");
        List<Path> before = files();

        Typed.alone("backup create --dir " + node + " --to " + backup + " --seal " + seal)
                .fails(1, origin);
        Typed.alone(restore).fails(1, origin);
        SettingsNote.writeClusterId(dir.resolve("c"), 171);
        Typed.alone(restore).fails(1, "it last ran cluster 171");

        assertEquals(before, files());
        assertEquals(
                Set.of("seal", "cluster.id"), Set.of(dir.resolve("c").toFile().list()));
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(backup)) {
            return all.sorted().toList();
        }
    }

    private static String done(String line) {
        Answer answer = run(line);
        assertEquals(ExitCodes.DONE, answer.exit, answer::toString);
        return answer.out;
    }

    private static Answer run(String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Typed.execute(out, err, line.split(" "));
        return new Answer(exit, out.toString(), err.toString());
    }
}
