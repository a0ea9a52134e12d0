package org.tallystick.perf.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.HdrHistogram.Histogram;
import org.tallystick.node.machine.CpuSample;
import org.tallystick.node.machine.CpuSampler;

/** The times of several threads that ran one probe together, and the CPU time that the machine gave meanwhile. */
record Phase(Histogram times, CpuSample cpu) {
    private static final long MINUTE_NS = 60_000_000_000L;

    /** Runs the probe beside a number of spinners, whose own times do not count. */
    static Phase measure(Probe probe, int threads, int spinners, long lengthNs) throws IOException {
        List<Histogram> times = new ArrayList<>();
        CompletableFuture<?>[] running = new CompletableFuture<?>[threads + spinners];
        try (CpuSampler sampler = new CpuSampler()) {
            long endNs = System.nanoTime() + lengthNs;
            for (int i = 0; i < running.length; i++) {
                times.add(histogram());
                running[i] = start(i < threads ? probe : Probe.spinner(), endNs, times.get(i));
            }
            CompletableFuture.allOf(running).join();
            Phase phase = new Phase(histogram(), sampler.sample(System.nanoTime()));
            times.subList(0, threads).forEach(phase.times::add);
            return phase;
        } catch (CompletionException e) {
            throw new IOException("the measurement failed: " + e.getCause().getMessage(), e);
        }
    }

    private static Histogram histogram() {
        Histogram histogram = new Histogram(MINUTE_NS, 3);
        histogram.setAutoResize(true);
        return histogram;
    }

    private static CompletableFuture<Void> start(Probe probe, long endNs, Histogram times) {
        Runnable task = () -> {
            try {
                probe.run(endNs, times);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        return CompletableFuture.runAsync(task, each -> new Thread(each, "probe").start());
    }

    long p99Ns() {
        return times.getValueAtPercentile(99);
    }
}
