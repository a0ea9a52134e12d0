package org.tallystick.terminal.cluster;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Failures;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** Which shards of a folder a command about nodes is for; a mixin. */
final class LocalShardOption extends SharedOptions {
    @Option(
            names = "--shard",
            paramLabel = "N",
            description = "Only this shard of a folder with shards; default: TALLY_SHARD, else all.")
    private Integer shard;

    /** What a command does with the cluster in a folder; returns its exit code. */
    @FunctionalInterface
    interface Job<E extends Exception> {
        int run(Path cluster) throws E;
    }

    /** The shard that the user chose, or null. */
    Integer number() {
        String variable = System.getenv("TALLY_SHARD");
        return shard != null || variable == null || variable.isEmpty()
                ? shard
                : checked("TALLY_SHARD: ", () -> Integer.valueOf(variable));
    }

    /** The chosen shards that run on this machine; none where the folder is that of one cluster. */
    List<ShardFile.Entry> in(Path dir) {
        ShardFile file = checked("", () -> ShardFile.in(dir).orElse(null));
        if (file == null) {
            check(shard == null, "--shard " + shard + ": " + dir + " has no shards");
            return List.of();
        }
        List<ShardFile.Entry> local = (number() == null
                        ? file.entries()
                        : List.of(checked("--shard: ", () -> file.entry(number()))))
                .stream().filter(entry -> entry.cluster() != null).toList();
        check(!local.isEmpty(), file.path() + " names only members, and no cluster of this machine");
        return local;
    }

    /** Does a job with the folder's cluster, or with each chosen shard under a heading. One that fails stops no other. */
    <E extends Exception> int each(Path dir, PrintWriter out, PrintWriter err, Job<E> job) throws E {
        List<ShardFile.Entry> shards = in(dir);
        if (shards.size() < 2) {
            return job.run(shards.isEmpty() ? dir : shards.get(0).cluster());
        }
        int exitCode = ExitCodes.DONE;
        for (ShardFile.Entry entry : shards) {
            out.println("shard " + entry.number() + ":");
            out.flush();
            try {
                exitCode = Math.max(exitCode, job.run(entry.cluster()));
            } catch (LocalClusterException | IllegalStateException | UncheckedIOException e) {
                err.println("tally: shard " + entry.number() + ": " + Failures.messageOf(e));
                err.flush();
                exitCode = Math.max(exitCode, ExitCodes.FAILED);
            }
        }
        return exitCode;
    }
}
