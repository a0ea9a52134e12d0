package org.tallystick.terminal.cluster;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.base.Failures;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** Which shards of a folder a command about nodes is for; a mixin. */
final class LocalShardOption extends SharedOptions {
    @Option(
            names = "--shard",
            paramLabel = "N",
            description = "Only this one of several shards; default: TALLY_SHARD, else all.")
    private Integer shard;

    /** What a command does with a cluster; returns its exit code. */
    @FunctionalInterface
    interface Job<E extends Exception> {
        int run(ShardFile.Entry cluster) throws E;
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
        check(!local.isEmpty(), file.path() + " names only members, and no cluster on this machine");
        return local;
    }

    /** Those shards, or the folder's one cluster. */
    List<ShardFile.Entry> clusters(Path dir) {
        List<ShardFile.Entry> shards = in(dir);
        return shards.isEmpty() ? List.of(new ShardFile.Entry(ExchangeEndpoint.ANY_SHARD, null, dir, null)) : shards;
    }

    /** Does a job with one cluster, or with each shard under a heading. One that fails stops no other. */
    static <E extends Exception> int each(List<ShardFile.Entry> shards, PrintWriter out, PrintWriter err, Job<E> job)
            throws E {
        if (shards.size() < 2) {
            return job.run(shards.get(0));
        }
        int exitCode = ExitCodes.DONE;
        for (ShardFile.Entry entry : shards) {
            out.println("shard " + entry.number() + ":");
            out.flush();
            try {
                exitCode = Math.max(exitCode, job.run(entry));
            } catch (LocalClusterException | IllegalStateException | UncheckedIOException | AccessRefusedException e) {
                err.println("tally: shard " + entry.number() + ": " + Failures.messageOf(e));
                err.flush();
                exitCode = Math.max(exitCode, ExitCodes.FAILED);
            }
        }
        return exitCode;
    }
}
