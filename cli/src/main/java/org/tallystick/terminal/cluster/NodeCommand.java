package org.tallystick.terminal.cluster;

import org.tallystick.node.NodeMain;
import org.tallystick.node.NodeSettings;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.console.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tally node}: one node by itself. */
@Command(
        name = "node",
        subcommands = {NodeCommand.Run.class, NodeCommand.Settings.class},
        description = "Runs one node in this process, and lists the settings of a node.")
public final class NodeCommand extends CommandGroup {

    /** {@code tally node run}: is a node until it is told to stop. */
    @Command(
            name = "run",
            description = {
                "Runs a node until Ctrl-C or SIGTERM.",
                "It writes its log to standard error. 'tally node settings' lists what the file can hold."
            },
            exitCodeList = {
                "0:it was told to stop",
                "2:wrong usage, or the settings are wrong; nothing was touched",
                "3:it must not start; the last line says why",
                "4:something failed that must not",
                "5:its state differs from that of the majority"
            },
            footer = "  tally node run node.properties")
    static final class Run extends TallyCommand {
        @Parameters(paramLabel = "CONFIG", description = "File of the node's settings.")
        private String config;

        @Override
        public Integer call() {
            return NodeMain.run(new String[] {config}, System.err).number();
        }
    }

    /** {@code tally node settings}: what can be set. */
    @Command(
            name = "settings",
            description = {
                "Lists the settings of a node.",
                "A setting is read from the node's file; the environment goes before that (snapshotInterval is",
                "TALLYSTICK_SNAPSHOT_INTERVAL), and -J-Dtallystick.snapshotInterval=5m before both. Keys that begin",
                "with 'aeron.' go to Aeron as they are."
            })
    static final class Settings extends TallyCommand {
        @Override
        public Integer call() {
            String[] headings = {"key", "unit", "default", "range", "sets"};
            TextTable table = new TextTable(headings);
            for (NodeSettings.Key key : NodeSettings.Key.values()) {
                table.row(key.text, key.unit, key.defaultValue, key.range, key.meaning);
            }
            sayAll(table.lines(headings));
            return ExitCodes.DONE;
        }
    }
}
