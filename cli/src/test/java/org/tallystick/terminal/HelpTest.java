package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What {@code --help} shows, of every command there is. */
final class HelpTest {
    private static final int WIDTH = 80;

    private static Stream<CommandLine> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(HelpTest::all));
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName();
    }

    private static List<String> help(CommandLine command) {
        return command.getUsageMessage(CommandLine.Help.Ansi.OFF).lines().toList();
    }

    @Test
    void shouldListEveryCommandWithTheWholeSentenceThatItsOwnHelpBeginsWith() {
        assertAll(all(Tally.commandLine())
                .flatMap(group -> group.getSubcommands().entrySet().stream()
                        .filter(entry -> entry.getKey().equals(entry.getValue().getCommandName()))
                        .map(entry -> () -> {
                            String listed = listed(
                                    help(group),
                                    String.join(
                                            ", ",
                                            entry.getValue().getCommandSpec().names()));
                            String own = description(entry.getValue());
                            assertTrue(listed.endsWith("."), () -> name(entry.getValue()) + ": " + listed);
                            assertTrue(
                                    own.startsWith(listed.substring(0, listed.length() - 1)),
                                    () -> name(entry.getValue()) + ": " + listed + " / " + own);
                        })));
    }

    @Test
    void shouldListEveryCommandUnderOneTaskAndBeginWithTheDemo() {
        CommandLine tally = Tally.commandLine();
        for (CommandLine group : List.of(tally, tally.getSubcommands().get("bench"))) {
            List<String> list = commandList(group);

            assertTrue(list.get(0).matches(" [A-Z].*:"), list::toString);
            assertFalse(list.contains(" Other:"), list::toString);
            assertEquals(
                    group.getSubcommands().keySet().stream().sorted().toList(),
                    list.stream()
                            .filter(line -> line.matches("  \\w.*"))
                            .map(line -> line.strip().split(" ")[0])
                            .sorted()
                            .toList());
        }
        assertTrue(commandList(tally).get(1).startsWith("  demo "));
    }

    @Test
    void shouldBeginTheBenchmarksWithThoseThatMostUsersNeed() {
        List<String> names = commandList(Tally.commandLine().getSubcommands().get("bench")).stream()
                .skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .filter(line -> line.matches("  \\w.*"))
                .map(line -> line.strip().split(" ")[0])
                .toList();

        assertEquals(List.of("venue", "rtt", "throughput", "knee", "report", "compare"), names);
    }

    private static List<String> commandList(CommandLine group) {
        return help(group).stream()
                .dropWhile(line -> !"Commands:".equals(line))
                .skip(1)
                .takeWhile(line -> !line.isEmpty())
                .toList();
    }

    /** The line of a command in the list, and those that go on with it. */
    private static String listed(List<String> help, String command) {
        int at = help.indexOf("Commands:") + 1;
        while (!help.get(at).startsWith("  " + command + " ")) {
            at++;
        }
        StringBuilder text = new StringBuilder(help.get(at).substring(2 + command.length()));
        while (++at < help.size() && help.get(at).startsWith("    ")) {
            text.append(' ').append(help.get(at).strip());
        }
        return text.toString().strip();
    }

    /** The text between the synopsis and the options, without its line breaks. */
    private static String description(CommandLine command) {
        return String.join(" ", descriptionLines(command));
    }

    private static List<String> descriptionLines(CommandLine command) {
        return help(command).stream()
                .dropWhile(line -> line.startsWith("Usage:") || line.startsWith("   "))
                .takeWhile(line -> !line.startsWith("  "))
                .toList();
    }

    @Test
    void shouldFillTheLinesOfEveryDescription() {
        assertAll(all(Tally.commandLine()).map(command -> () -> {
            List<String> lines = descriptionLines(command);
            for (int i = 0; i + 1 < lines.size(); i++) {
                String line = lines.get(i);
                String next = lines.get(i + 1).split(" ")[0];
                assertTrue(line.length() < WIDTH, () -> name(command) + ": " + line);
                assertTrue(
                        line.isEmpty() || next.isEmpty() || line.length() + 1 + next.length() >= WIDTH,
                        () -> name(command) + " breaks a line early: " + line);
            }
        }));
    }

    @Test
    void shouldShowExamplesAsTheyAreToBeTyped() {
        List<String> examples = new ArrayList<>();
        assertAll(all(Tally.commandLine()).map(command -> () -> {
            List<String> help = help(command);
            for (String example :
                    Arrays.asList(command.getCommandSpec().usageMessage().footer())) {
                assertTrue(help.contains(example), () -> name(command) + ": " + example);
                examples.add(example);
            }
        }));
        assertTrue(examples.size() > 50, examples::toString);
    }
}
