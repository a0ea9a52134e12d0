package org.tallystick.terminal.console;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import picocli.CommandLine.Option;

/** Which shard a command means that reads the record of one cluster; a mixin. */
public final class ShardOptions extends SharedOptions {
    @Option(
            names = "--shard-file",
            paramLabel = "FILE",
            description = "Or the file that names several clusters as shards; default: TALLY_SHARD_FILE.")
    private Path shardFile;

    @Option(names = "--shard", paramLabel = "N", description = "One of those shards; default: TALLY_SHARD.")
    private Integer shard;

    /** Whether the command line names a shard file. */
    public boolean hasFile() {
        return shardFile != null;
    }

    /**
     * The file that the option names, or that one of some folders has; null for none. The environment counts only where the
     * command line names no source.
     */
    public ShardFile file(List<Path> folders, boolean isSourceNamed) {
        check(shardFile == null || !isSourceNamed, "--shard-file names the clusters: leave out the other sources");
        Path named = isSourceNamed ? null : ConnectionOptions.shardFileOf(shardFile);
        Stream<Path> places =
                isSourceNamed ? folders.stream() : Stream.ofNullable(ConnectionOptions.folderOfVariable());
        return checked(
                "",
                () -> named == null
                        ? places.map(ShardFile::in)
                                .flatMap(Optional::stream)
                                .findFirst()
                                .orElse(null)
                        : ShardFile.read(named));
    }

    /** The shard that the user chose, or null. The environment counts only with a file. */
    public Integer number(ShardFile file) {
        Integer number = file == null ? shard : checked("TALLY_SHARD: ", () -> ConnectionOptions.shardOf(shard));
        check(
                number == null || number >= 0 && number <= MessageLimits.MAX_SHARD,
                "--shard " + number + ": expected 0 to " + MessageLimits.MAX_SHARD);
        return number == null || file == null
                ? number
                : Integer.valueOf(checked("--shard: ", () -> file.entry(number)).number());
    }

    /** The chosen shard, or the only one. */
    public ShardFile.Entry one(ShardFile file) {
        Integer number = number(file);
        check(
                number != null || file.entries().size() == 1,
                "Which shard? This command works on one: give --shard, one of " + file.numbers());
        return number == null ? file.entries().get(0) : file.entry(number);
    }

    /** The folders of a shard's nodes; none unless it is of this machine. */
    public static List<Path> folders(ShardFile.Entry shard) {
        return shard.cluster() == null
                ? List.of()
                : LocalCluster.open(shard.cluster()).nodesHere().stream()
                        .map(LocalNode::folder)
                        .toList();
    }

    /** A shard's members as {@code --members} takes them; null if it is of this machine. */
    public static String members(ShardFile.Entry shard) {
        return shard.members() == null
                ? null
                : shard.members().stream().map(Member::toString).collect(Collectors.joining(","));
    }
}
