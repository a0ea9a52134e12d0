package org.tallystick.perf.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.tallystick.node.driver.PinnedThreads;
import org.tallystick.node.machine.CpuSample;
import org.tallystick.perf.report.Units;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.RoundResult;

/**
 * Measures sync times, scheduling pauses and withheld CPU time, and advises a threading.
 *
 * @param dir on the disk to measure; null for the benchmark's own folder
 * @param nodes that are to share the machine
 * @param length of all phases together
 */
public record MachineBenchmark(Path dir, int nodes, Duration length) implements Benchmark {
    private static final int PHASES = 6;
    private static final long PACE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Path disk = dir == null ? folder : dir;
        describeDisk(disk, notes);
        Probe paced = Probe.writer(disk, PACE_NS);
        Probe unpaced = Probe.writer(disk, 0);
        Phases phases = new Phases(notes, listener, length.toNanos() / PHASES);
        // Compiles the probes' shared code, and fails early on a disk that cannot be written.
        Phase.measure(paced, 1, 1, phases.lengthNs / 10);

        // The gentle phases come first, because a host may keep throttling after a burst.
        notes.row("CPU time, of one core|idle|stolen|throttled");
        Phase sleeper = phases.run("wake-up delay", Probe.sleeper(), 1, 0);
        CpuSample cpu = sleeper.cpu();
        int spinners = cpu.usableCores() >= Advice.dedicatedCores(nodes)
                ? nodes * PinnedThreads.COUNT
                : Math.min(cpu.cpus(), nodes + 1);
        phases.run("sync paced", paced, nodes, 0);
        Phase syncs = phases.run("sync back to back", unpaced, nodes, 0);
        Phase spinner = phases.run("spinner gaps", Probe.spinner(), spinners, 0);
        phases.run("sync paced with spinners", paced, nodes, spinners);
        Phase spunSyncs = phases.run("sync back to back with spinners", unpaced, nodes, spinners);

        Double quota = Double.isFinite(cpu.quotaCores()) ? cpu.quotaCores() : null;
        Advice advice = Advice.of(nodes, sleeper, spinner, syncs, spunSyncs);
        String threading = advice.threading().name().toLowerCase(Locale.ROOT);
        notes.remark(
                        "writers: %d, paced to one sync in %s each; spinners: %d",
                        nodes, Units.value(PACE_NS, "ns"), spinners)
                .remark(
                        "usable cores: %d; allowed CPUs: %d; CPU quota: %s",
                        cpu.usableCores(), cpu.cpus(), quota == null ? "none" : Units.value(quota, "cores"))
                .remark("advice: threading=%s: %s", threading, advice.reason());
        notes.details()
                .put("nodes", nodes)
                .put("spinners", spinners)
                .put("cpus", cpu.cpus())
                .put("quota_cores", quota)
                .put("usable_cores", cpu.usableCores())
                .put("threading", threading)
                .put("reason", advice.reason());
    }

    private static void describeDisk(Path disk, BenchNotes notes) {
        String type;
        try {
            type = Files.getFileStore(disk).type();
        } catch (IOException noMountTable) {
            type = "unknown";
        }
        String scheduler = DiskScheduler.of(disk);
        notes.details().put("file_system", type).put("io_scheduler", scheduler);
        notes.remark("syncs in %s, file system %s", disk, type);
        notes.remark(
                "I/O scheduler: %s%s",
                scheduler, "bfq".equals(scheduler) ? "" : "; backup, sealer and export yield the disk only under bfq");
        if (List.of("tmpfs", "ramfs").contains(type)) {
            notes.remark(
                    "warning: %s is memory, where a sync makes nothing durable: name the data disk with --dir", type);
        }
    }

    /** Runs phases, and notes each as a series of the run. */
    private record Phases(BenchNotes notes, Listener listener, long lengthNs) {
        Phase run(String name, Probe probe, int threads, int spinners) throws IOException {
            listener.onProgress("measuring", "phases", notes.series().size(), PHASES);
            Phase phase = Phase.measure(probe, threads, spinners, lengthNs);
            CpuSample cpu = phase.cpu();
            RoundResult result = RoundResult.ofTimes(0, cpu.elapsedNs(), phase.times());
            Double idle = cpu.known() ? cpu.idleCores() : null;
            Double stolen = cpu.known() ? (double) cpu.stolenNs() / cpu.elapsedNs() : null;
            double throttled = (double) cpu.throttledNs() / cpu.elapsedNs();
            notes.sample();
            notes.round(name, 1, result);
            notes.row("%s|%s|%s|%s", name, share(idle), share(stolen), share(throttled));
            notes.details()
                    .putObject(name.replaceAll("\\W", "_"))
                    .put("per_second", result.achievedPerSecond())
                    .put("p50_ns", phase.times().getValueAtPercentile(50))
                    .put("p99_ns", phase.p99Ns())
                    .put("max_ns", phase.times().getMaxValue())
                    .put("idle_cores", idle)
                    .put("stolen_cores", stolen)
                    .put("throttled_cores", throttled);
            if (cpu.known()) {
                noteWorst("stolen", stolen);
            }
            noteWorst("throttled", throttled);
            return phase;
        }

        private void noteWorst(String kind, double cores) {
            BenchNotes.Readings worst = notes.figure(kind + " time in the worst phase", "share");
            worst.set(worst.readings().stream().reduce(cores, Math::max));
        }

        private static String share(Double cores) {
            return cores == null ? Units.UNKNOWN : Units.value(cores, "share");
        }
    }
}
