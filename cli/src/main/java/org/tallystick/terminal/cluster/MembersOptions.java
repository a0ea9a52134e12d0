package org.tallystick.terminal.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.NamedMembers;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** Lets a command about nodes name a cluster of other machines; a mixin beside {@code --dir} and {@code --shard}. */
final class MembersOptions extends SharedOptions {
    @Option(
            names = "--members",
            paramLabel = "HOST:PORT,...",
            description = "Instead of --dir: the nodes of any cluster, as in their setting 'members'.")
    private String members;

    @Option(
            names = "--shard-file",
            paramLabel = "FILE",
            description = "Or the file that names several clusters as shards; default: TALLY_SHARD_FILE.")
    private Path shardFile;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Your private key, where the nodes require one; default: TALLY_KEY.")
    private Path keyFile;

    /** The clusters that the command line names; {@code dir} is its {@code --dir}, or null. */
    List<ShardFile.Entry> clusters(Path dir, LocalShardOption shard) {
        check(dir == null || members == null, "--dir and --members: give only one of them");
        check(
                shardFile == null || dir == null && members == null,
                "--shard-file names the clusters: leave out --dir and --members");
        Integer number = shard.number();
        if (members != null) {
            return List.of(new ShardFile.Entry(
                    number == null ? ExchangeEndpoint.ANY_SHARD : number,
                    checked("--members: ", () -> Member.parse(members)),
                    null,
                    null));
        }
        Path named = dir == null ? ConnectionOptions.shardFileOf(shardFile) : null;
        Path folder = dir == null ? ConnectionOptions.folderOfVariable() : dir;
        check(
                named != null || folder != null,
                "Which cluster? Give --dir DIR, --members or --shard-file, or set TALLY_CLUSTER");
        ShardFile file = checked("", () -> named == null ? ShardFile.in(folder).orElse(null) : ShardFile.read(named));
        if (file == null) {
            return shard.clusters(folder);
        }
        return number == null ? file.entries() : List.of(checked("--shard: ", () -> file.entry(number)));
    }

    /** The options with which a terminal command reaches one of the {@link #clusters}, with the same key. */
    List<String> words(ShardFile.Entry cluster) {
        List<String> words = new ArrayList<>();
        if (members != null) {
            words.add("--members=" + members);
        } else if (cluster.cluster() != null) {
            words.add("--cluster=" + cluster.cluster());
        } else {
            words.add("--shard-file=" + ConnectionOptions.shardFileOf(shardFile));
        }
        if (cluster.cluster() == null && cluster.number() != ExchangeEndpoint.ANY_SHARD) {
            words.add("--shard=" + cluster.number());
        }
        if (keyFile != null) {
            words.add("--key=" + keyFile);
        }
        return words;
    }

    /** Null for none. */
    ClientKey key() {
        return ConnectionOptions.keyOf(keyFile);
    }

    /** The way to a cluster that is named by its members. */
    NamedMembers open(ShardFile.Entry cluster) {
        return new NamedMembers(cluster.members(), cluster.number(), key());
    }
}
