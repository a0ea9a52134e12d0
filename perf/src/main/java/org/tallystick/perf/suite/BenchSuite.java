package org.tallystick.perf.suite;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.agrona.IoUtil;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.report.BenchReport;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;

/** Runs benchmarks one after the other, each into a folder of its own; complete ones are not repeated. */
public final class BenchSuite {
    private final List<Step> steps;
    private final Step.Runner runner;
    private final PrintWriter progress;

    /** Numbers of steps that were run or were complete before, that failed, and that were complete before. */
    public record Outcome(int done, int failed, int skipped) {}

    /** Prepares steps of different names; {@code progress} gets a line when one begins or ends. */
    public BenchSuite(List<Step> steps, Step.Runner runner, PrintWriter progress) {
        if (steps.stream().map(Step::name).distinct().count() < steps.size()) {
            throw new IllegalArgumentException("two steps of the same name");
        }
        this.steps = List.copyOf(steps);
        this.runner = runner;
        this.progress = progress;
    }

    /** Runs the steps, all or those that are not complete, and writes the report to the folder. */
    public Outcome run(Path folder, boolean isAgain) throws IOException {
        Files.createDirectories(folder.resolve("logs"));
        List<Step> left = steps.stream()
                .filter(step -> isAgain || !isComplete(folder.resolve(step.name()), step))
                .toList();
        int failed = 0;
        for (int i = 0; i < left.size(); i++) {
            Step step = left.get(i);
            int leftSeconds = left.subList(i, left.size()).stream()
                    .mapToInt(Step::plannedSeconds)
                    .sum();
            print(
                    "[%d/%d] %s, about %s; all of it in about %s",
                    steps.indexOf(step) + 1, steps.size(), step.name(), time(step.plannedSeconds()), time(leftSeconds));
            long beganNs = System.nanoTime();
            String failure = run(step, folder);
            long seconds = Math.round((System.nanoTime() - beganNs) / 1e9);
            print("      %s after %s", failure.isEmpty() ? "done" : "FAIL, " + failure + ",", time(seconds));
            failed += failure.isEmpty() ? 0 : 1;
        }
        BenchReport.read(folder).writeTo(folder);
        return new Outcome(steps.size() - failed, failed, steps.size() - left.size());
    }

    private void print(String format, Object... values) {
        progress.println(String.format(Locale.ROOT, format, values));
        progress.flush();
    }

    private static String time(long seconds) {
        return seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
    }

    /** Whether the folder has a run of the same command. */
    private static boolean isComplete(Path out, Step step) {
        try {
            BenchRun.read(out);
            return Files.readString(out.resolve(BenchReport.COMMAND)).strip().equals(step.typed());
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs a step and returns why it failed, empty where it did not. */
    private String run(Step step, Path folder) throws IOException {
        Path out = folder.resolve(step.name());
        Path log = folder.resolve("logs").resolve(step.name() + ".log");
        IoUtil.delete(out.toFile(), true);
        String failure;
        try {
            int code = runner.run(step, out, log, step.limit());
            failure = code == 0 ? "" : "ended with " + code + lastLine(log);
            if (Files.exists(out.resolve(BenchRun.FILE))) {
                BenchRun.read(out);
                Files.writeString(out.resolve(BenchReport.COMMAND), step.typed() + "\n");
                return failure;
            }
            failure = failure.isEmpty() ? "wrote no " + BenchRun.FILE : failure;
        } catch (IOException e) {
            failure = e.getMessage() == null ? e.toString() : e.getMessage();
        }
        IoUtil.delete(out.toFile(), true);
        writeFailure(step, out, failure);
        return failure;
    }

    /** Writes a run with the reason why there are no figures. */
    private static void writeFailure(Step step, Path out, String failure) throws IOException {
        BenchNotes notes = BenchNotes.begin(step.arguments().get(1).replace("slow-client", "slow-consumer"), out);
        if (step.arguments().contains("--nodes")) {
            String durability = step.option("--durability", "memory").split(",")[0];
            notes.nodes(
                    step.option("--nodes", ""),
                    Durability.valueOf(durability.toUpperCase(Locale.ROOT)),
                    Threading.AUTO);
        }
        notes.fail(Long.parseLong(step.option("--rate", "0")), List.of(failure));
        notes.finish();
    }

    private static String lastLine(Path log) throws IOException {
        if (!Files.exists(log)) {
            return "";
        }
        List<String> lines =
                Files.readAllLines(log).stream().filter(line -> !line.isBlank()).toList();
        return lines.isEmpty() ? "" : ": " + lines.get(lines.size() - 1).strip();
    }
}
