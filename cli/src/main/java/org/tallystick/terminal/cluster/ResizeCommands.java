package org.tallystick.terminal.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.tallystick.archive.restore.NewMember;
import org.tallystick.archive.source.MemberArchives;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.node.Membership;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.ClusterResize;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.storage.Reseed;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that add and remove members: one for a local cluster, and its steps for nodes on their own machines. */
@SuppressWarnings("PMD.MissingStaticMethodInNonInstantiatableClass") // It holds nested commands only.
final class ResizeCommands {
    private ResizeCommands() {}

    /** {@code tally cluster resize}. */
    @Command(
            name = "resize",
            description = {
                "Changes the number of nodes.",
                "New nodes copy the record while the market is open. Trading then pauses while the old nodes restart.",
                "The command starts stopped nodes, and ends when every node has the whole log. If it is interrupted,",
                "repeat it. It restarts the feed process; restart gateways, backup, sealer and exports yourself."
            },
            exitCodeList = {
                "0:every node takes part, and has the whole log",
                "1:a step failed; nothing acknowledged is lost",
                "2:usage error; nothing was changed"
            },
            footer = "  tally cluster resize --nodes 3 --dir target/c1")
    static final class Resize extends ClusterCommands.WaitingJob {
        @Option(names = "--nodes", paramLabel = "N", required = true, description = "1, 3 or 5.")
        private int nodes;

        @Override
        int run() throws IOException {
            checked(
                    "--nodes: ",
                    () -> LocalClusterConfig.builder(dir()).nodes(nodes).build());
            LocalCluster before = open();
            boolean isChange = before.nodes().size() != nodes
                    || ClusterResize.unfinished(dir()).isPresent();
            LocalCluster cluster = new ClusterResize(before, limit(), this::seed, line -> say("%s", line)).to(nodes);
            startFeed(cluster);
            say(nodes(cluster, null), (nodes == 1 ? "has" : "have") + " the whole log");
            say("ingress %s", cluster.ingressEndpoints());
            awaitFeed(cluster.feed());
            if (isChange) {
                say("running gateways, backups, sealers, exports and clients know only the old nodes: restart them");
            }
            return ExitCodes.DONE;
        }

        private void seed(NodeConfig node, List<Path> sources) throws IOException {
            List<NodeFolder> peers = sources.stream()
                    .filter(Reseed::mayBeSource)
                    .map(NodeFolder::open)
                    .toList();
            long bytes;
            try (Progress progress = progress("copying", "bytes")) {
                bytes = NewMember.seed(node, peers, progress);
            }
            say("node %d has a copy of the record, %s", node.memberId(), Figures.bytes(bytes));
        }
    }

    /** A command about the stopped node of this machine. */
    @Command
    abstract static class NodeJob extends TallyCommand {
        @Parameters(paramLabel = "CONFIG", description = "File of the node's settings.")
        private Path config;

        final NodeConfig node() {
            return checked("", () -> NodeSettings.read(config, System.getenv(), new Properties()));
        }
    }

    /** {@code tally node seed}. */
    @Command(
            name = "seed",
            description = {
                "Copies the record to a new member, while its cluster trades.",
                "The settings have the new, longer member list. Once started, the node waits until the old members",
                "have restarted with that list. See docs/operating/members.md."
            },
            exitCodeList = {
                "0:the node can be started",
                "1:its folder holds data, or no member answers",
                "2:usage error"
            },
            footer = "  tally node seed node.properties")
    static final class Seed extends NodeJob {
        @Override
        public Integer call() throws IOException {
            NodeConfig node = node();
            long bytes;
            try (MemberArchives peers = MemberArchives.ofPeers(node);
                    Progress progress = progress("copying", "bytes")) {
                bytes = NewMember.seed(node, peers.answering(), progress);
            }
            say("node %d has a copy of the record, %s. Start it", node.memberId(), Figures.bytes(bytes));
            return ExitCodes.DONE;
        }
    }

    /** {@code tally node retire}. */
    @Command(
            name = "retire",
            description = {
                "Keeps a stopped node from ever starting on its folder again.",
                "The data stays. Prints a receipt for 'tally node shrink'. See docs/operating/members.md."
            },
            exitCodeList = {"0:retired", "1:the node is running, or its log is incomplete", "2:usage error"},
            footer = "  tally node retire node.properties")
    static final class Retire extends NodeJob {
        @Override
        public Integer call() {
            Membership.LogEnd receipt = new Membership(node()).retire();
            say("node %d is retired, receipt %s", receipt.memberId(), receipt);
            return ExitCodes.DONE;
        }
    }

    /** {@code tally node shrink}. */
    @Command(
            name = "shrink",
            description = {
                "Lets a stopped node start with fewer members.",
                "The settings have the new, shorter member list. The receipts must show that this node has every",
                "acknowledged command. See docs/operating/members.md."
            },
            exitCodeList = {
                "0:the node can be started",
                "1:it is running or behind, or a receipt is missing",
                "2:usage error"
            },
            footer = "  tally node shrink node.properties --retired 3:7:81920,4:7:82048")
    static final class Shrink extends NodeJob {
        @Option(
                names = "--retired",
                paramLabel = "RECEIPT",
                split = ",",
                required = true,
                description = "What 'tally node retire' printed for the members that leave.")
        private List<String> retired;

        @Override
        public Integer call() {
            NodeConfig node = node();
            new Membership(node)
                    .shrink(checked(
                            "--retired: ",
                            () -> retired.stream().map(Membership.LogEnd::parse).toList()));
            say("node %d can start with the members %s", node.memberId(), node.members());
            return ExitCodes.DONE;
        }
    }
}
