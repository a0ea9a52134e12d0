package org.tallystick.archive.verify;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.base.Daemons;
import org.tallystick.node.storage.StorageException;

/**
 * Checks what nodes recorded, each by itself and all against each other. It reads only, and can do that while the nodes run.
 * Memory does not grow with the records: files are mapped one at a time, and each thread holds one engine at most.
 *
 * <p>After damage the check continues: with the next whole frame, and with the replay at the next snapshot.
 */
public final class RecordVerification {
    private static final int MAX_THREADS = 4;
    private static final long PROGRESS_INTERVAL_MS = 100;

    private final List<Path> folders;
    private final boolean isQuick;
    private final JobProgress progress;
    private final Work work = new Work();
    private boolean takesLastComplete;
    private SealEvidence evidence = SealEvidence.NONE;

    /** Prepares to verify the folders of nodes or backups, one or more; a quick verification does not replay the log. */
    public RecordVerification(List<Path> folders, boolean isQuick, JobProgress progress) {
        if (folders.isEmpty()) {
            throw new IllegalArgumentException("no folder is named");
        }
        this.folders = List.copyOf(folders);
        this.isQuick = isQuick;
        this.progress = progress;
    }

    /** Whether to check only the runs of a backup before the first with a missing or damaged file. */
    public RecordVerification lastComplete(boolean takesLast) {
        takesLastComplete = takesLast;
        return this;
    }

    /** Compares each record with an auditor's seal, key or checkpoints. A backup's own seal needs none of them. */
    public RecordVerification against(SealEvidence kept) {
        evidence = kept;
        return this;
    }

    /** Checks everything. A {@link StorageException} names a folder that is none of a node. */
    public VerifyReport run() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the verification was interrupted");
        }
        long beganNs = System.nanoTime();
        int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        ExecutorService executor = Executors.newFixedThreadPool(threads, Daemons.named("verification"));
        try (SealExamination seals = new SealExamination()) {
            List<NodeExamination> nodes = folders.stream()
                    .map(folder -> new NodeExamination(open(folder), work))
                    .toList();
            runAll(nodes.stream().flatMap(node -> node.summing().stream()).toList(), executor);
            runAll(nodes.stream().flatMap(node -> node.reading().stream()).toList(), executor);
            List<Runnable> tasks = seals.plan(evidence, nodes, work);
            nodes.forEach(node -> tasks.addAll(node.replaying(isQuick)));
            List<CheckRun> across = nodes.size() > 1 ? new NodesComparison().run(nodes, work, tasks) : List.of();
            runAll(tasks, executor);
            progress.onProgress("verifying", "bytes", work.planned(), work.planned());
            nodes.forEach(NodeExamination::finish);
            seals.finish();
            return report(nodes, across, System.nanoTime() - beganNs);
        } finally {
            work.cancel();
            executor.shutdownNow();
        }
    }

    private NodeView open(Path folder) {
        return Backup.isOne(folder)
                ? new NodeView(Backup.open(folder, takesLastComplete, progress))
                : NodeView.open(folder);
    }

    private void runAll(List<Runnable> tasks, ExecutorService executor) {
        List<Future<?>> futures = new ArrayList<>();
        tasks.forEach(task -> futures.add(executor.submit(task)));
        futures.forEach(this::await);
    }

    private void await(Future<?> future) {
        while (true) {
            try {
                future.get(PROGRESS_INTERVAL_MS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                long planned = work.planned();
                progress.onProgress("verifying", "bytes", Math.min(work.done(), planned), planned);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("the verification was interrupted");
            } catch (ExecutionException e) {
                throw failed(e.getCause());
            }
        }
    }

    /** Files are mapped: where the disk cannot give a block of one, Java throws an error instead of an exception. */
    private static RuntimeException failed(Throwable cause) {
        if (cause instanceof InternalError) {
            return new StorageException("a file could not be read, the disk gave an error (" + cause.getMessage()
                    + "). Copy the folder with a tool that continues after such errors, and verify the copy");
        }
        return cause instanceof RuntimeException failure ? failure : new IllegalStateException(cause);
    }

    private VerifyReport report(List<NodeExamination> nodes, List<CheckRun> across, long tookNs) {
        List<Finding> findings = new ArrayList<>();
        nodes.forEach(node -> node.results.forEach(run -> findings.addAll(run.findings())));
        across.forEach(run -> findings.addAll(run.findings()));
        return new VerifyReport(
                nodes,
                across,
                RootCauses.of(findings).stream()
                        .sorted(Comparator.comparing(Finding::severity))
                        .toList(),
                isQuick,
                work.done(),
                tookNs);
    }
}
