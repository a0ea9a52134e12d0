package org.tallystick.terminal.log;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.base.Failures;
import org.tallystick.embedded.ShardFile;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine.ParameterException;

/** Does a job for each shard that a command line names. A shard's failure is reported, and does not stop the others. */
final class ShardJobs {
    private final LogSources sources;
    private final PurgedEventsOption backup;
    private final Consumer<String> warn;

    /** Null where the command line names nodes. */
    private final ShardFile file;

    ShardJobs(LogSources sources, PurgedEventsOption backup, Consumer<String> warn) {
        this.backup = backup;
        this.sources = sources;
        this.warn = warn;
        file = sources.shardFile();
    }

    /** None for an exchange of one cluster. */
    List<Integer> numbers() {
        if (sources.shardNumber() != null) {
            return List.of(sources.shardNumber());
        }
        return file == null ? List.of() : file.numbers();
    }

    /** To be closed by the caller. */
    NodeSource node(int shard) {
        return backup.join(
                file == null ? sources.one() : sources.newest(file.entry(shard)), sources.cluster(), shard, warn);
    }

    /** The same for an exchange of one cluster. */
    NodeSource node() {
        return node(0);
    }

    /** Rejects a wrong backup before the store is created. */
    void verifyBackup(boolean isFollowing) {
        for (int shard : numbers().isEmpty() ? List.of(0) : numbers()) {
            if (isFollowing) {
                backup.verify(archives(shard), shard, warn);
            } else if (backup.isGiven()) {
                node(shard).close();
            }
        }
    }

    List<ArchiveAddress> archives(int shard) {
        return file == null ? sources.archives() : sources.archives(file.entry(shard));
    }

    /** One line of progress cannot show several jobs, so only their notices are printed. */
    JobProgress notices(int shard) {
        return new JobProgress() {
            @Override
            public void onProgress(String stage, String unit, long done, long total) {
                // Not shown.
            }

            @Override
            public void onNotice(String text) {
                warn.accept("shard " + shard + ": " + text);
            }
        };
    }

    /** Runs the jobs one after the other, and returns the greatest exit code. */
    int inTurn(IntUnaryOperator job) {
        return numbers().stream().mapToInt(shard -> run(job, shard, warn)).max().orElseThrow();
    }

    /** The same with a thread for each. The listener receives each failure. */
    int atOnce(Consumer<String> onFailure, IntUnaryOperator job) {
        Executor threads = task -> new Thread(task, "export-shard").start();
        List<CompletableFuture<Integer>> jobs = numbers().stream()
                .map(shard -> CompletableFuture.supplyAsync(() -> run(job, shard, warn.andThen(onFailure)), threads))
                .toList();
        CompletableFuture.allOf(jobs.toArray(CompletableFuture<?>[]::new)).join();
        return jobs.stream().mapToInt(CompletableFuture::join).max().orElseThrow();
    }

    @SuppressWarnings("PMD.AvoidCatchingGenericException") // Whatever is wrong with one shard, the others continue.
    private static int run(IntUnaryOperator job, int shard, Consumer<String> onFailure) {
        try {
            return job.applyAsInt(shard);
        } catch (ParameterException e) {
            throw e;
        } catch (RuntimeException e) {
            onFailure.accept("shard " + shard + ": " + Failures.messageOf(e));
            return ExitCodes.FAILED;
        }
    }
}
