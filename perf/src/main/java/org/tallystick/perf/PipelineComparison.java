package org.tallystick.perf;

import com.fasterxml.jackson.databind.node.ObjectNode;
import exchange.core2.core.common.CoreWaitStrategy;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.tallystick.perf.report.Units;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Spread;
import org.tallystick.perf.rig.Turns;

/**
 * Our engine with clearing, in one thread, beside exchange-core's whole pipeline, in all its threads. The ratio is of wall time.
 * They alternate by whole rounds, and the pipeline ends after each, because its waiting threads would slow our engine down.
 */
final class PipelineComparison {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int TRIALS = 2;

    private final int instruments;
    private final int accounts;
    private final BookOperations operations;
    private final Supplier<BenchedBook> engines;

    /** What an operation took in one round: wall time, and CPU time of all threads. */
    private record Turn(double wallNs, double cpuNs) {}

    PipelineComparison(BookOperations operations, BookTerms terms, IsolatedBooks books) {
        this.operations = operations;
        instruments = terms.instruments();
        accounts = terms.accounts();
        engines = books.factory(Contender.CLEARED_ENGINE, operations, terms);
    }

    /** Measures, notes the figures, and adds them to the details of a {@link BookComparison} on the same operations. */
    void run(String name, int rounds, BenchNotes notes, ObjectNode details) {
        // Service times came last, and their single commands made the compilers discard code.
        for (int i = 0; i < Math.min(TRIALS, rounds - 1); i++) {
            measure(engines.get());
        }
        CoreWaitStrategy waiting = fasterWaiting(details);
        List<Turn> ours = new ArrayList<>();
        List<Turn> theirs = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            Turns.<Runnable>order(
                            List.of(
                                    () -> ours.add(measure(engines.get())),
                                    () -> theirs.add(measurePipeline(waiting, details))),
                            round + 1)
                    .forEach(Runnable::run);
            ratios.add(theirs.get(round).wallNs() / ours.get(round).wallNs());
        }
        ratios.forEach(notes.gain("the cleared engine to exchange-core's pipeline, " + name, "ratio")::add);
        ours.forEach(turn -> notes.figure("wall time of an operation, cleared engine, " + name, "ns")
                .add(turn.wallNs()));
        for (Turn turn : theirs) {
            notes.figure("wall time of an operation, exchange-core's pipeline, " + name, "ns")
                    .add(turn.wallNs());
            notes.figure("an operation of exchange-core's pipeline, all threads, " + name, "ns")
                    .add(turn.cpuNs());
        }
        String wait = waiting.name().toLowerCase(Locale.ROOT);
        notes.remark("%s: exchange-core's pipeline was faster with the %s wait", name, wait);
        notes.row("%s|pipeline|%.1f" + ("|" + Units.UNKNOWN).repeat(5), name, median(theirs, Turn::cpuNs));
        details.put("pipeline_ratio", EngineBenchmark.decimal(Spread.of(ratios).median()))
                .putObject("pipeline")
                .put("wait", wait)
                .put("ns_per_operation", EngineBenchmark.decimal(median(theirs, Turn::cpuNs)))
                .put("wall_ns_per_operation", EngineBenchmark.decimal(median(theirs, Turn::wallNs)));
    }

    private static double median(List<Turn> turns, ToDoubleFunction<Turn> time) {
        return Spread.of(turns.stream().map(time::applyAsDouble).toList()).median();
    }

    /** Which wait is better depends on the machine. The trials also warm the pipeline's code up. */
    private CoreWaitStrategy fasterWaiting(ObjectNode details) {
        double blockingNs = Double.MAX_VALUE;
        double yieldingNs = Double.MAX_VALUE;
        for (int i = 0; i < TRIALS; i++) {
            blockingNs = Math.min(
                    blockingNs,
                    measurePipeline(CoreWaitStrategy.BLOCKING, details).wallNs());
            yieldingNs = Math.min(
                    yieldingNs,
                    measurePipeline(CoreWaitStrategy.YIELDING, details).wallNs());
        }
        return blockingNs < yieldingNs ? CoreWaitStrategy.BLOCKING : CoreWaitStrategy.YIELDING;
    }

    private Turn measurePipeline(CoreWaitStrategy waiting, ObjectNode details) {
        try (ExchangeCorePipeline pipeline = new ExchangeCorePipeline(instruments, accounts, operations, waiting)) {
            Turn turn = measure(pipeline);
            if (!Long.toHexString(pipeline.trades().value())
                    .equals(details.path("digest").asText())) {
                details.put("same_trades", false);
            }
            return turn;
        }
    }

    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly") // Neither may pay for the garbage of the other.
    private Turn measure(BenchedBook book) {
        book.apply(operations, 0, operations.buildCount());
        System.gc();
        long cpuBefore = cpuNs(book);
        long began = System.nanoTime();
        book.apply(operations, operations.buildCount(), operations.count());
        long wallNs = System.nanoTime() - began;
        double count = operations.count() - operations.buildCount();
        return new Turn(wallNs / count, (cpuNs(book) - cpuBefore) / count);
    }

    private static long cpuNs(BenchedBook book) {
        return THREADS.getCurrentThreadCpuTime() + book.otherThreadsCpuNs();
    }
}
