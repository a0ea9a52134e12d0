package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine;
import picocli.CommandLine.Command;

final class TallyTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CommandLine tally =
            Tally.commandLine().setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));

    @Test
    void shouldExplainItselfOnStandardOutputWhenAskedForHelp() {
        assertEquals(ExitCodes.DONE, tally.execute("--help"));
        assertTrue(out.toString().startsWith("Usage: tally"), out::toString);
    }

    @Test
    void shouldExplainEveryCommandAloneAsAmongTheOthers() {
        assertEquals(
                tally.getUsageMessage(),
                Tally.COMMANDS.build(Tally.class, "tally").getUsageMessage());
        assertTrue(explainedAsAlone(tally) > 40);
    }

    private static int explainedAsAlone(CommandLine command) {
        int count = 0;
        for (CommandLine below : command.getSubcommands().values()) {
            String name = below.getCommandSpec().qualifiedName();
            List<String> words = new ArrayList<>(List.of(name.split(" ")));
            words.remove(0);
            assertEquals(below.getUsageMessage(), Tally.COMMANDS.take(words).getUsageMessage());
            count += 1 + explainedAsAlone(below);
        }
        return count;
    }

    @Test
    void shouldSayTheSameWithoutBuildingTheCommands() {
        StringWriter said = new StringWriter();
        CommandLine outline = Tally.COMMANDS.outline().setErr(new PrintWriter(said, true));

        assertEquals(tally.getUsageMessage(), outline.getUsageMessage());
        assertEquals(tally.execute(), outline.execute());
        assertEquals(err.toString(), said.toString());
    }

    @Test
    void shouldNameItsVersion() {
        assertEquals(ExitCodes.DONE, tally.execute("--version"));
        assertTrue(out.toString().startsWith("tally "), out::toString);
    }

    @Test
    void shouldNameAnUnknownOptionAndTheNearestOne() {
        assertWrongUsage("--no-such-option", "Unknown option: '--no-such-option'", "See 'tally --help'.");
        assertWrongUsage(
                "flow run day.csv --ot x",
                "Unknown option: '--ot'",
                "Did you mean --out? See 'tally flow run --help'.");
        assertWrongUsage(
                "cluster kill --laeder --dir x",
                "Unknown option: '--laeder'",
                "Did you mean --leader? See 'tally cluster kill --help'.");
    }

    @Test
    void shouldNameTheCommandThatHasAnOption() {
        assertWrongUsage(
                "cluster restart --dir x --set heartbeatTimeout=1s",
                "Unknown option: '--set'",
                "'tally cluster start' has it. See 'tally cluster restart --help'.");
    }

    @Test
    void shouldNameAnUnknownCommandAndTheNearestOne() {
        assertWrongUsage("flwo", "Unknown command: 'flwo'", "Did you mean flow? See 'tally --help'.");
        assertWrongUsage("log tial --dir x", "Unknown command: 'tial'", "Did you mean tail? See 'tally log --help'.");
    }

    @Test
    void shouldSayWhatIsMissing() {
        assertWrongUsage("flow run day.csv", "Missing required option: '--out=DIR'", "See 'tally flow run --help'.");
    }

    private void assertWrongUsage(String line, String... said) {
        err.getBuffer().setLength(0);
        assertEquals(ExitCodes.WRONG_USAGE, tally.execute(line.split(" ")));
        assertEquals(List.of(said), err.toString().lines().toList());
    }

    @Test
    void shouldListTheCommandsWhereNoneIsNamed() {
        assertEquals(ExitCodes.WRONG_USAGE, tally.execute());
        assertTrue(err.toString().startsWith("Missing command"), err::toString);
        assertTrue(err.toString().contains("  flow "), err::toString);
    }

    @Test
    void shouldReportAFailedJobInOneLine() {
        tally.addSubcommand(new CommandLine(new Failing()).setErr(tally.getErr()));

        assertEquals(ExitCodes.FAILED, tally.execute("fail"));
        assertEquals("tally: disk is full", err.toString().strip());
    }

    @Command(name = "fail")
    private static final class Failing implements Callable<Integer> {
        @Override
        public Integer call() {
            throw new IllegalStateException("disk is full");
        }
    }
}
