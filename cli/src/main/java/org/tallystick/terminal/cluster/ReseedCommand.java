package org.tallystick.terminal.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.StorageException;
import org.tallystick.node.throttle.MessageRates;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally cluster reseed}: lets a node fetch its data again from the others. */
@Command(
        name = "reseed",
        description = {
            "Replaces a stopped node's data with a copy from the other nodes or a backup.",
            "For a node whose data is damaged or missing. Its vote stays; the old data moves to a dated folder",
            "in its own, and 'start' starts the node. Without a copy, the node replays the whole log from its",
            "leader. It refuses unless every other member has this node's log.",
            "With --members, run it where the node's --folder is, with a key of the",
            "role view. 'tally node reseed' takes all that from the node's settings."
        },
        exitCodeList = {
            "0:the folder is ready to be filled",
            "1:the node is running, another member lacks its log, or there is no source for its data"
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tally cluster reseed --node 2 --dir target/c3",
            "  tally cluster start --dir target/c3",
            "  tally cluster reseed --node 2 --members a:9000,b:9000,c:9000 --key view.key --folder /data/node"
        })
final class ReseedCommand extends ClusterCommands.MembersJob {
    @Option(names = "--node", paramLabel = "N", required = true, description = "The node.")
    private int node;

    @Option(names = "--folder", paramLabel = "NODE_DIR", description = "With --members: the node's own folder.")
    private Path folder;

    @Mixin
    private ReseedOptions options;

    @Override
    boolean needsOneShard() {
        return true;
    }

    @Override
    int run() throws IOException {
        if (dir() == null) {
            reseedByMembers(cluster().members());
        } else {
            check(folder == null, "--folder is for a cluster that is named by its members");
            reseedByFolder(open());
        }
        return ExitCodes.DONE;
    }

    private void reseedByMembers(List<Member> all) throws IOException {
        check(folder != null, "Where is the node's data? Give --folder, or use 'tally node reseed' with its settings");
        check(node >= 0 && node < all.size(), "--node " + node + ": the cluster has nodes 0 to " + (all.size() - 1));
        check(
                !Files.exists(folder.resolve("cluster.properties")),
                "--folder " + folder + " is that of a whole cluster: name it with --dir");
        HighWaterMark mark = HighWaterMarkFile.read(folder, false).mark();
        if (mark != null && mark.memberId() != node) {
            throw new IllegalStateException(folder + " is the folder of node " + mark.memberId() + ", not " + node);
        }
        List<NodeStatus> seen = members.open(cluster()).look().nodes();
        check(seen.size() == all.size(), "--members: the cluster has " + seen.size() + " members; name them all");
        if (seen.get(node).state() != NodeStatus.State.UNREACHABLE) {
            throw new IllegalStateException("node " + node + " is running: stop it first");
        }
        NodeConfig config = checked(
                "--members: ",
                () -> NodeConfig.builder(folder)
                        .member(node, all)
                        .access(new AccessConfig(null, List.of(), members.key(), MessageRates.DEFAULT))
                        .build());
        options.reseedOverNetwork(config, this::warn, text -> say(List.of(node), text));
    }

    private void reseedByFolder(LocalCluster cluster) throws IOException {
        int id = nodes(cluster, List.of(node)).get(0);
        if (cluster.status().nodes().get(id).isRunning()) {
            throw new IllegalStateException("node " + id + " is running: stop it first");
        }
        if (cluster.isSpread()) {
            LocalNode own = cluster.nodes().get(id);
            check(
                    cluster.nodesHere().contains(own),
                    "--node " + id + ": run this on its host, " + own.member().host());
            options.reseedOverNetwork(own.config(), this::warn, text -> say(List.of(id), text));
            return;
        }
        boolean hasSource =
                cluster.nodes().stream().anyMatch(other -> other.id() != id && Reseed.mayBeSource(other.folder()));
        if (!hasSource) {
            throw new IllegalStateException(
                    "node " + id + " is not emptied: every other node was emptied itself, or has"
                            + " no data; there is no source for its data");
        }
        NodeConfig config = cluster.nodes().get(id).config();
        List<String> unreadable = new ArrayList<>();
        peers(cluster, id, unreadable::add);
        options.checkOthersHaveLog(config, unreadable, () -> peers(cluster, id, this::warn), this::warn);
        List<NodeFolder> sources = peers(cluster, id, problem -> {}).stream()
                .filter(peer -> Reseed.mayBeSource(peer.path()))
                .toList();
        try (Progress progress = progress("reseeding", "bytes")) {
            options.reseed(config, sources, progress, text -> say(List.of(id), text));
        }
    }

    private static List<NodeFolder> peers(LocalCluster cluster, int id, Consumer<String> onUnreadable) {
        List<NodeFolder> peers = new ArrayList<>();
        for (LocalNode other : cluster.nodes()) {
            try {
                if (other.id() != id) {
                    peers.add(NodeFolder.open(other.folder()));
                }
            } catch (StorageException e) {
                onUnreadable.accept("node " + other.id() + " cannot be read: " + e.getMessage());
            }
        }
        return peers;
    }
}
