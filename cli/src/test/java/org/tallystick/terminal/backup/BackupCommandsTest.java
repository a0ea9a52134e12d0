package org.tallystick.terminal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine;

/** The commands that make and read a backup, on the folder of an exchange that ran a small flow. */
@Timeout(120)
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
        CommandLine tally =
                Tally.commandLine().setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        int exit = tally.execute(line.split(" "));
        return new Answer(exit, out.toString(), err.toString());
    }
}
