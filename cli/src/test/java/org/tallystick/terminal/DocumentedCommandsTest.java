package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Every command that the README, the pages and the help show has the options that they name. */
final class DocumentedCommandsTest {
    private static final Path ROOT = Path.of(System.getProperty("tallystick.root"));
    /** One for all: it takes longer to make than to ask. */
    private static final CommandLine TALLY = Tally.commandLine();

    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    @Test
    void shouldShowCommandsThatAreUnderstood() throws IOException {
        List<String> commands = new ArrayList<>();
        try (Stream<Path> pages =
                Stream.concat(Stream.of(ROOT.resolve("README.md")), Files.walk(ROOT.resolve("docs")))) {
            for (Path page :
                    pages.filter(file -> file.toString().endsWith(".md")).toList()) {
                commands.addAll(commandsIn(Files.readString(page)));
            }
        }
        commands.addAll(examples(TALLY));

        assertTrue(commands.size() > 100, () -> "found only " + commands.size());
        assertAll(commands.stream().map(command -> () -> assertUnderstood(command)));
    }

    /** The lines of code blocks that call the launcher, each with those that go on with it. */
    private static List<String> commandsIn(String page) {
        List<String> commands = new ArrayList<>();
        String[] parts = page.split("(?m)^```.*$");
        for (int i = 1; i < parts.length; i += 2) {
            parts[i].replace("\\\n", " ")
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("scripts/tally "))
                    .forEach(commands::add);
        }
        return commands;
    }

    private static List<String> examples(CommandLine command) {
        List<String> examples = new ArrayList<>();
        for (String line : command.getCommandSpec().usageMessage().footer()) {
            if (line.matches(" +(scripts/)?tally .*")) {
                examples.add(line.strip());
            }
        }
        command.getSubcommands().values().forEach(below -> examples.addAll(examples(below)));
        return examples;
    }

    private static void assertUnderstood(String command) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(command.replace("$seq", "1").replaceFirst(" +[#>|] .*", ""));
        while (word.find()) {
            words.add(word.group(1) != null ? word.group(1) : word.group(2) != null ? word.group(2) : word.group());
        }
        words.removeIf(each -> each.startsWith("-J"));
        String[] arguments = words.subList(1, words.size()).toArray(String[]::new);
        assertDoesNotThrow(() -> TALLY.parseArgs(arguments), command);
    }
}
