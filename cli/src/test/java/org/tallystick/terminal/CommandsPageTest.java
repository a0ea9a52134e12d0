package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Golden;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Generates docs/reference/commands.md from the help texts. {@code -Dtallystick.golden.update=true} rewrites the page. */
final class CommandsPageTest {
    private static final Path ROOT = Path.of(System.getProperty("tallystick.root"));
    private static final String CONNECTION = "as|cluster|feed|gateway|key|members|shard|shard-file|timeout|tls-ca";

    /** Options, and words that Markdown would take for markup. */
    private static final Pattern CODE =
            Pattern.compile("<!--.*?-->|(?<![\\w-])--[a-z][\\w-]*|[\\w/.-]*[<*~$][\\w<>*~/.?=-]*[\\w>*]");

    private static final String INTRODUCTION = """
            # Command reference

            <!-- Generated from the help texts by CommandsPageTest. Do not edit. -->

            Every command of `tally`, with its options and their defaults. `tally COMMAND --help` prints the same, with examples. In a checkout, the launcher is
            `scripts/tally`. [The terminal](../trading/terminal.md) is the guide to trading and administration.

            [Shared options](#shared-options) are listed once, at the end.
            Unless a command has its own [exit codes](../trading/terminal.md#exit-codes-and-json), 0 means success and 1 failure. 2 always means a usage error.

            | command | subcommands |
            |---|---|
            """;

    /** Options that many commands have, as table rows by name, and the exit codes that go with them. */
    private record OptionSet(String title, Map<String, String> rows, String exitCodes) {
        /** A command may differ in some rows, usually by their defaults. It then lists those itself. */
        boolean isPartOf(Map<String, String> options) {
            return options.keySet().containsAll(rows.keySet())
                    && rows.values().stream().filter(options::containsValue).count() * 2 >= rows.size();
        }
    }

    private final CommandSpec tally = Tally.commandLine().getCommandSpec();
    private final List<OptionSet> shared = List.of(
            optionSet("Terminal", "account list", CONNECTION + "|json", true),
            optionSet("Connection", "account list", CONNECTION, false),
            optionSet("Order", "order buy", "(?!(" + CONNECTION + "|json)$).*", false),
            optionSet("Record", "log dump", "connect|dir|key|last-complete", false),
            optionSet("Benchmark", "bench rtt", "json|out", true),
            optionSet("Test cluster", "bench rtt", "durability|heartbeat|nodes|rounds", false),
            optionSet("Load", "bench rtt", "mix|no-bundles|no-echo|profile|recorder|seconds|sessions|warm-up", false));
    private final StringBuilder page = new StringBuilder(INTRODUCTION);

    @Test
    void shouldDescribeEveryCommand() throws IOException {
        children(tally).forEach(this::addIndexRow);
        descendants(tally).forEach(this::addCommand);
        page.append("\n## Shared options\n\nIf a command lists one of these options, or exit codes, its own"
                + " entry applies.\n");
        for (OptionSet set : shared) {
            page.append("\n### " + set.title() + "\n" + table(set.rows().values().stream()) + set.exitCodes());
        }

        assertFalse(page.toString().contains(ROOT.normalize() + "/"), "a default depends on the checkout's location");
        Golden.check(ROOT.resolve("docs/reference/commands.md"), page.toString());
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

    /** The options of one typical command whose names match. */
    private OptionSet optionSet(String title, String typical, String names, boolean hasExitCodes) {
        CommandSpec command = descendants(tally)
                .filter(each -> each.qualifiedName().equals("tally " + typical))
                .findFirst()
                .orElseThrow();
        Map<String, String> rows = rows(command);
        rows.keySet().removeIf(name -> !name.matches("--(" + names + ")"));
        return new OptionSet(title + " options", rows, hasExitCodes ? exitCodes(command) : "");
    }

    private static Map<String, String> rows(CommandSpec command) {
        Map<String, String> rows = new LinkedHashMap<>();
        options(command).forEach(option -> rows.put(option.names()[0], row(option)));
        return rows;
    }

    /** In the order of their declaration, which texts such as "Or the nodes of any cluster" rely on. */
    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp());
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

        Map<String, String> own = rows(command);
        String exitCodes = exitCodes(command);
        List<String> links = new ArrayList<>();
        for (OptionSet set : shared) {
            if (set.isPartOf(own)) {
                own.values().removeAll(set.rows().values());
                boolean sharesCodes = !exitCodes.isEmpty() && exitCodes.equals(set.exitCodes());
                links.add(link(
                        set.title().toLowerCase(Locale.ROOT) + (sharesCodes ? " and exit codes" : ""), set.title()));
                exitCodes = sharesCodes ? "" : exitCodes;
            }
        }
        page.append(links.isEmpty() ? "" : "Shared: " + String.join(", ", links) + ".\n")
                .append(table(Stream.concat(parameters(command).map(CommandsPageTest::row), own.values().stream())))
                .append(exitCodes);
    }

    private static Stream<PositionalParamSpec> parameters(CommandSpec command) {
        return command.positionalParameters().stream().filter(each -> !each.hidden());
    }

    private static String table(Stream<String> rows) {
        String body = rows.collect(Collectors.joining());
        return body.isEmpty() ? "" : "\n| argument | meaning |\n|---|---|\n" + body;
    }

    private String exitCodes(CommandSpec command) {
        String codes = command.usageMessage().exitCodeList().entrySet().stream()
                .filter(code -> !tally.usageMessage().exitCodeList().entrySet().contains(code))
                .map(code -> "**" + code.getKey().strip() + "** " + text(code.getValue()))
                .collect(Collectors.joining("; "));
        return codes.isEmpty() ? "" : "\nExit codes: " + codes + ".\n";
    }

    private static String synopsis(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        parameters(command).forEach(each -> {
            String label = each.paramLabel() + (each.isMultiValue() ? "..." : "");
            words.add(each.arity().min() > 0 ? label : "[" + label + "]");
        });
        options(command)
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> words.add(option.names()[0] + " " + option.paramLabel()));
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
        String text =
                String.join(" ", lines).replace("%n", " ").replace("%%", "%").replaceAll("\\s+", " ");
        return CODE.matcher(text.strip()).replaceAll("`$0`");
    }

    private static String link(String text, String heading) {
        return "[" + text + "](#" + ManualLinksTest.anchor(heading) + ")";
    }
}
