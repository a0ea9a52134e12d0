package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.lang.reflect.Member;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Golden;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates docs/commands.md from the help texts. {@code -Dtallystick.golden.update=true} rewrites the page. */
final class CommandsPageTest {
    private static final Path ROOT = Path.of(System.getProperty("tallystick.root"));
    private static final String OPTIONS_HEAD = "\n| option | meaning |\n|---|---|\n";

    /** Options are listed once if that saves at least this many rows. */
    private static final int MIN_SAVED_ROWS = 6;

    /** Options, and words that Markdown would take for markup. */
    private static final Pattern CODE = Pattern.compile("(?<![\\w-])--[a-z][\\w-]*|[\\w/.-]*[<*~$][\\w<>*~/.-]*[\\w>*]");

    private static final String INTRODUCTION = """
            # Command reference

            <!-- Generated from the help texts by CommandsPageTest. Do not edit. -->

            Every command of `tally`, with its options and their defaults. `tally COMMAND --help` prints the same, with examples. In a checkout, the launcher is
            `scripts/tally`. [The terminal](terminal.md) is the guide to trading and administration.

            Unless a command lists its own [exit codes](terminal.md#exit-codes-and-json), 0 means success and 1 failure. 2 always means a usage error.

            | command | subcommands |
            |---|---|
            """;

    /** The options that one class declares, as table rows. */
    private record OptionSet(String source, List<String> names, List<String> rows) {
        String title() {
            String words = source.replaceFirst("(Options?|Command)$", "").replaceAll("(?<=.)(?=[A-Z])", " ");
            return words.charAt(0) + words.substring(1).toLowerCase(Locale.ROOT) + " options";
        }
    }

    private final CommandSpec tally = Tally.commandLine().getCommandSpec();
    private final List<OptionSet> shared = sharedOptions(tally);
    private final StringBuilder page = new StringBuilder(INTRODUCTION);

    @Test
    void shouldDescribeEveryCommand() throws IOException {
        children(tally).forEach(this::addIndexRow);
        descendants(tally).forEach(this::addCommand);
        page.append("\n## Shared options\n");
        shared.forEach(set -> page.append("\n### " + set.title() + "\n" + OPTIONS_HEAD + String.join("", set.rows())));

        assertFalse(page.toString().contains(ROOT.normalize() + "/"), "a default depends on the checkout's location");
        Golden.check(ROOT.resolve("docs/commands.md"), page.toString());
    }

    private static Stream<CommandSpec> children(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .filter(child -> !child.usageMessage().hidden())
                .sorted(Comparator.comparing(CommandSpec::name));
    }

    private static Stream<CommandSpec> descendants(CommandSpec command) {
        return children(command).flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    private static List<OptionSet> sharedOptions(CommandSpec root) {
        Map<OptionSet, Long> uses = descendants(root)
                .flatMap(command -> optionSets(command).stream())
                .collect(Collectors.groupingBy(set -> set, LinkedHashMap::new, Collectors.counting()));
        return uses.keySet().stream()
                .filter(set -> !set.source().isEmpty()
                        && (uses.get(set) - 1) * set.rows().size() >= MIN_SAVED_ROWS)
                .sorted(Comparator.comparing(OptionSet::title))
                .toList();
    }

    private static Collection<OptionSet> optionSets(CommandSpec command) {
        Map<String, OptionSet> sets = new LinkedHashMap<>();
        options(command).forEach(option -> {
            String source = option.userObject() instanceof Member member
                    ? member.getDeclaringClass().getSimpleName()
                    : "";
            OptionSet set =
                    sets.computeIfAbsent(source, name -> new OptionSet(name, new ArrayList<>(), new ArrayList<>()));
            set.names().add(option.longestName());
            set.rows().add(row(option));
        });
        return sets.values();
    }

    /** Sorted, because reflection finds annotated methods in no fixed order. */
    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .sorted(Comparator.comparing(OptionSpec::longestName));
    }

    private void addIndexRow(CommandSpec command) {
        String below = descendants(command)
                .map(each -> link(each.qualifiedName().split(" ", 3)[2], each.qualifiedName()))
                .collect(Collectors.joining(", "));
        page.append("| " + link(command.name(), command.qualifiedName()) + " | " + below + " |\n");
    }

    private void addCommand(CommandSpec command) {
        page.append((tally.equals(command.parent()) ? "\n## " : "\n### ") + command.qualifiedName() + "\n\n");
        if (command.subcommands().isEmpty() || options(command).findAny().isPresent()) {
            page.append("`" + synopsis(command) + "`\n\n");
        }
        page.append(text(command.usageMessage().description()));
        Stream.of(command.aliases()).forEach(alias -> page.append(" Alias: `" + alias + "`."));
        page.append('\n');

        List<OptionSet> sets =
                shared.stream().filter(optionSets(command)::contains).toList();
        Stream<OptionSpec> own = options(command)
                .filter(option -> sets.stream().noneMatch(set -> set.names().contains(option.longestName())));
        String rows = Stream.concat(command.positionalParameters().stream().filter(each -> !each.hidden()), own)
                .map(CommandsPageTest::row)
                .collect(Collectors.joining());
        page.append(rows.isEmpty() ? "" : OPTIONS_HEAD + rows);
        addList("Also takes: ", ", ", sets.stream().map(set -> link(set.title().toLowerCase(Locale.ROOT), set.title())));
        addList(
                "Exit codes: ",
                "; ",
                command.usageMessage().exitCodeList().entrySet().stream()
                        .filter(code -> !tally.usageMessage().exitCodeList().entrySet().contains(code))
                        .map(code -> "**" + code.getKey().strip() + "** " + text(code.getValue())));
    }

    private void addList(String label, String separator, Stream<String> items) {
        String list = items.collect(Collectors.joining(separator));
        page.append(list.isEmpty() ? "" : "\n" + label + list + ".\n");
    }

    private static String synopsis(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        command.positionalParameters().stream().filter(each -> !each.hidden()).forEach(each -> {
            String label = each.paramLabel() + (each.isMultiValue() ? "..." : "");
            words.add(each.arity().min() > 0 ? label : "[" + label + "]");
        });
        options(command)
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> words.add(usage(option)));
        return String.join(" ", words) + (options(command).allMatch(ArgSpec::required) ? "" : " [OPTIONS]");
    }

    private static String usage(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel();
        }
        String names = String.join(", ", option.names()).replace("--", option.negatable() ? "--[no-]" : "--");
        String label = option.paramLabel() + (option.splitRegex().isEmpty() ? "" : ",...");
        return names + (option.arity().max() == 0 ? "" : option.arity().min() == 0 ? " [" + label + "]" : " " + label);
    }

    private static String row(ArgSpec argument) {
        return "| `" + usage(argument).replace("|", "\\|") + "` | "
                + text(argument.description()).replace("|", "\\|") + " |\n";
    }

    private static String text(String... lines) {
        String text = String.join(" ", lines).replace("%n", " ").replace("%%", "%").replaceAll("\\s+", " ");
        return CODE.matcher(text.strip()).replaceAll(code -> Matcher.quoteReplacement("`" + code.group() + "`"));
    }

    private static String link(String text, String heading) {
        return "[" + text + "](#" + ManualLinksTest.anchor(heading) + ")";
    }
}
