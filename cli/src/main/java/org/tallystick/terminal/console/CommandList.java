package org.tallystick.terminal.console;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the subcommands of a large command under headings, by task. The list has no empty line, like picocli's own. */
final class CommandList implements IHelpSectionRenderer {
    /** For each command, its headings in order, each followed by a colon and the names of its subcommands. */
    private static final Map<String, List<String>> TASKS = Map.of(
            "tally",
            List.of(
                    "Try it: demo paper flow",
                    "Trade: order book watch alert account mmp shell",
                    "Administer the market: instrument participant keys money calendar capacity clock",
                    "Operate: venue cluster node shards backup",
                    "Serve clients: gateway binary fix feed",
                    "Audit: log seal",
                    "Measure: bench"),
            "tally bench",
            List.of(
                    "Start here: venue rtt throughput knee report compare",
                    "Suites and machines: quick full defaults machine",
                    "Other loads: sessions soak idle shards",
                    "Pauses: failover cold snapshot recovery runs steps",
                    "Fairness: flood stall slow-client",
                    "Gateways and market data: binary quotes fix gateway feed age",
                    "Engine and tools: engine memory jmh replay seal start"));

    private static final int INDENT = 2;

    private final List<String> tasks;

    private CommandList(List<String> tasks) {
        this.tasks = tasks;
    }

    /** Groups the list in the help of this command, if the command has headings. */
    static void applyTo(CommandLine command) {
        List<String> tasks = TASKS.get(command.getCommandSpec().qualifiedName());
        if (tasks != null) {
            command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandList(tasks));
        }
    }

    @Override
    public String render(Help help) {
        Map<String, Help> unlisted = new LinkedHashMap<>(help.subcommands());
        int nameWidth = 0;
        for (String name : unlisted.keySet()) {
            nameWidth = Math.max(nameWidth, INDENT + name.length());
        }
        StringBuilder text = new StringBuilder();
        for (String task : tasks) {
            int colon = task.indexOf(':');
            List<String> names = List.of(task.substring(colon + 2).split(" "));
            append(text, task.substring(0, colon), table(help, names, nameWidth));
            names.forEach(unlisted::remove);
        }
        if (!unlisted.isEmpty()) {
            // A new row of the data dictionary may add a command.
            append(text, "Other", table(help, unlisted.keySet(), nameWidth));
        }
        return text.toString();
    }

    private static void append(StringBuilder text, String heading, TextTable commands) {
        text.append(' ')
                .append(heading)
                .append(':')
                .append(System.lineSeparator())
                .append(commands);
    }

    private static TextTable table(Help help, Iterable<String> names, int nameWidth) {
        int width = help.commandSpec().usageMessage().width();
        TextTable table = TextTable.forColumns(
                help.colorScheme(),
                new Column(nameWidth, INDENT, Column.Overflow.SPAN),
                new Column(width - nameWidth, INDENT, Column.Overflow.WRAP));
        for (String name : names) {
            Help command = help.subcommands().get(name);
            String summary = command.commandSpec().usageMessage().header()[0];
            table.addRowValues(
                    command.commandNamesText(", "), help.colorScheme().text(summary));
        }
        return table;
    }
}
