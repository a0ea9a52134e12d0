package org.tallystick.terminal.bench;

import java.time.Duration;
import org.tallystick.perf.cluster.DefaultsBenchmark;
import org.tallystick.perf.rig.Benchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally bench defaults}. */
@Command(
        name = "defaults",
        description = {
            "Measures throughput with default settings and eight traders.",
            "Three nodes force their logs to the disk, and a feed process reads their events. Eight participants",
            "trade the mix equity with each other, each on its own connection. An echo service with the same",
            "settings takes turns with the exchange, and so does the echo at its best threading. Prints the rate,",
            "how far the feed process lags, and the CPU time of each process."
        },
        footer = "  tally bench defaults --out target/defaults")
final class DefaultsBenchCommand extends BenchmarkCommand {
    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds of each; the median is reported; default: ${DEFAULT-VALUE}.")
    private int rounds = 6;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Length of a round without its warm-up; default: ${DEFAULT-VALUE}.")
    private int seconds = 3;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds of each round that are not measured, at its beginning; default: ${DEFAULT-VALUE}.")
    private int warmUp = 1;

    @Option(names = "--no-echo", description = "Leave out the echo, and with it the ratios.")
    private boolean isAlone;

    @Override
    Benchmark benchmark() {
        checkPositive("--rounds", rounds);
        checkPositive("--seconds", seconds);
        checkNotNegative("--warm-up", warmUp);
        return new DefaultsBenchmark(
                rounds,
                Duration.ofSeconds(warmUp),
                Duration.ofSeconds(seconds),
                !isAlone,
                commands().mainClass());
    }
}
