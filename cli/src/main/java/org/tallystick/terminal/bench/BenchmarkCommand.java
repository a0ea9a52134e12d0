package org.tallystick.terminal.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.node.storage.WholeFile;
import org.tallystick.perf.report.RunTables;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a benchmark, prints its conditions, figures and verdict, and keeps the run where a folder is named. */
@Command(
        exitCodeList = {
            "0:done, and every round counts",
            "1:a round failed, a guarantee was broken, or the benchmark failed"
        },
        footerHeading = "%nExamples:%n")
abstract class BenchmarkCommand extends TallyCommand {
    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Empty folder for the results, which stays; default: nothing is kept.")
    private Path out;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the figures to this file.")
    private Path json;

    /** The benchmark that the options ask for, which are checked. */
    abstract Benchmark benchmark();

    /** Name of the benchmark in its run. */
    String bench() {
        return spec().name().substring(spec().name().lastIndexOf(' ') + 1);
    }

    boolean isGood(BenchRun run) {
        return run.isGood();
    }

    Benchmark.Listener listener(Progress progress) {
        return progress::onProgress;
    }

    /** False for a figure that the benchmark's own table shows already. */
    boolean isPrinted(String figure) {
        return true;
    }

    @Override
    public Integer call() throws Exception {
        Benchmark benchmark = benchmark();
        BenchNotes notes = BenchNotes.begin(bench(), out);
        boolean isGood = run(benchmark, notes, out);
        write(notes.details());
        return isGood ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    /** Runs a benchmark that is kept in {@code folder}, or null, and prints it; returns whether it was good. */
    final boolean run(Benchmark benchmark, BenchNotes notes, Path folder) throws IOException {
        notes.remark("scripts/" + spec().qualifiedName() + " "
                + String.join(" ", spec().commandLine().getParseResult().originalArgs()));
        try (BenchFolder data = BenchFolder.scratch(folder, benchmark::stop);
                Progress progress = progress("starting", "")) {
            benchmark.run(data.path(), notes, listener(progress));
        }
        BenchRun run = notes.finish();
        boolean isGood = isGood(run);
        sayAll(describe(run));
        sayAll(table(notes.table()));
        sayAll(figures(run, this::isPrinted));
        say(isGood ? "verdict: ok" : "verdict: FAIL; failed rounds do not count above");
        return isGood;
    }

    /** The tables of a run's rounds and of the chosen figures, and its failed rounds. */
    static List<String> figures(BenchRun run, Predicate<String> isPrinted) {
        List<String> lines = table(RunTables.series(run));
        lines.addAll(table(RunTables.figures(run).stream()
                .filter(row -> isPrinted.test(row.get(0)))
                .toList()));
        lines.add("");
        lines.addAll(run.failures());
        return lines;
    }

    /** An empty line and the table; nothing if the table has only headings. */
    private static List<String> table(List<List<String>> rows) {
        List<String> lines = new ArrayList<>();
        if (rows.size() > 1) {
            lines.add("");
            lines.addAll(TextTable.lines(rows, rows.get(0).subList(0, 1)));
        }
        return lines;
    }

    private static List<String> describe(BenchRun run) {
        String nodes = run.topology().isEmpty()
                ? ""
                : "nodes " + run.topology() + ", durability " + run.durability() + ", profile " + run.profile() + "; ";
        List<String> lines = new ArrayList<>();
        lines.add(run.bench() + "; " + nodes + "commit " + run.commit() + (run.isDirty() ? " with changes" : ""));
        lines.add(run.describeMachine());
        lines.add("JVM flags: " + String.join(" ", run.java().flags()));
        lines.add(String.format(
                Locale.ROOT,
                "load average %.1f before, %.1f after",
                run.load().before(),
                run.load().after()));
        lines.addAll(run.conditions());
        return lines;
    }

    final void write(ObjectNode figures) throws IOException {
        if (json != null) {
            WholeFile.write(json, figures.toPrettyString() + "\n");
        }
    }

    final Path folder() {
        return out;
    }

    final void checkPositive(String option, long value) {
        check(value > 0, option + " must be 1 or more but was " + value);
    }

    final void checkNotNegative(String option, long value) {
        check(value >= 0, option + " must be 0 or more but was " + value);
    }

    final void checkRange(String option, long value, long least, long most) {
        check(value >= least && value <= most, option + " must be " + least + " to " + most + " but was " + value);
    }

    final void checkRising(String option, List<Long> values) {
        for (int i = 0; i < values.size(); i++) {
            check(
                    values.get(i) > (i == 0 ? 0 : values.get(i - 1)),
                    option + " must be ascending, starting at 1 or more");
        }
    }

    /**
     * A folder for the clusters of a benchmark, which is removed in the end. Nodes outlive the process that starts them; those of
     * an interrupted benchmark are stopped.
     */
    static final class BenchFolder implements AutoCloseable {
        private final Path folder;
        private final Thread stop;

        private BenchFolder(Path folder, Runnable stopRun) {
            this.folder = folder;
            stop = new Thread(() -> breakOff(stopRun), "stop of a benchmark");
            Runtime.getRuntime().addShutdownHook(stop);
        }

        /** Makes it within a folder, or among the temporary ones for null. */
        static BenchFolder scratch(Path within, Runnable stopRun) throws IOException {
            return new BenchFolder(
                    within == null
                            ? Files.createTempDirectory("tally-bench")
                            : Files.createDirectory(within.resolve("clusters")),
                    stopRun);
        }

        Path path() {
            return folder;
        }

        private void breakOff(Runnable stopRun) {
            stopRun.run();
            stopClustersIn(folder.toFile());
            IoUtil.delete(folder.toFile(), true);
        }

        private static void stopClustersIn(File parent) {
            File[] sharded = parent.listFiles(file -> new File(file, LocalCluster.SHARD_FILE).exists());
            Stream.of(sharded == null ? new File[0] : sharded).forEach(BenchFolder::stopClustersIn);
            File[] clusters = parent.listFiles(file -> new File(file, "cluster.properties").exists());
            for (File cluster : clusters == null ? new File[0] : clusters) {
                try {
                    LocalCluster.open(cluster.toPath()).close();
                } catch (LocalClusterException e) {
                    System.err.println("tally: " + cluster + ": " + e.getMessage());
                }
            }
        }

        @Override
        public void close() {
            Runtime.getRuntime().removeShutdownHook(stop);
            IoUtil.delete(folder.toFile(), true);
        }
    }
}
