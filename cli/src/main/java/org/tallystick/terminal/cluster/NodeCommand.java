package org.tallystick.terminal.cluster;

import java.io.IOException;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.restore.PeerCopier;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.NodeMain;
import org.tallystick.node.NodeSettings;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tally node}: one node by itself. */
@Command(
        name = "node",
        subcommands = {
            NodeCommand.Run.class,
            NodeCommand.ReseedNode.class,
            ResizeCommands.Seed.class,
            ResizeCommands.Retire.class,
            ResizeCommands.Shrink.class,
            NodeCommand.Settings.class
        },
        description = "Runs or reseeds one node, adds or retires one, and lists the settings of a node.")
public final class NodeCommand extends CommandGroup {

    /** {@code tally node run}: is a node until it is told to stop. */
    @Command(
            name = "run",
            description = {
                "Runs a node until Ctrl-C or SIGTERM.",
                "It writes its log to standard error. 'tally node settings' lists what the file can hold.",
                "A node that has lost its data copies it from another member."
            },
            exitCodeList = {
                "0:it shut down gracefully",
                "2:usage error, or the settings are wrong; nothing was touched",
                "3:it must not start; the last line says why",
                "4:a fatal error occurred",
                "5:its state differs from that of the majority"
            },
            footer = "  tally node run node.properties")
    static final class Run extends TallyCommand {
        @Parameters(paramLabel = "CONFIG", description = "File of the node's settings.")
        private String config;

        @Override
        public Integer call() {
            return NodeMain.runWithCopier(new String[] {config}, new PeerCopier(), System.err)
                    .number();
        }
    }

    /** {@code tally node reseed}: gives the node of this machine its data anew. */
    @Command(
            name = "reseed",
            description = {
                "Replaces a stopped node's data with a copy from the other members or a backup.",
                "As 'tally cluster reseed', for a node on its own machine. It reads the other members over the",
                "network, with the nodeKey of the settings."
            },
            exitCodeList = {
                "0:the node can be started",
                "1:the node is running, another member lacks its log, or there is no source for its data",
                "2:usage error"
            },
            footer = {"  tally node reseed node.properties", "  tally node reseed node.properties --from /mnt/backup"})
    static final class ReseedNode extends ResizeCommands.NodeJob {

        @Mixin
        private ReseedOptions options;

        @Override
        public Integer call() throws IOException {
            NodeConfig node = node();
            options.reseedOverNetwork(node, this::warn, text -> say("node %d %s", node.memberId(), text));
            return ExitCodes.DONE;
        }
    }

    /** {@code tally node settings}: what can be set. */
    @Command(
            name = "settings",
            description = {
                "Lists the settings of a node.",
                "A setting is read from the node's file; the environment overrides that (snapshotInterval is",
                "TALLYSTICK_SNAPSHOT_INTERVAL), and -J-Dtallystick.snapshotInterval=5m overrides both. Keys that begin",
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
