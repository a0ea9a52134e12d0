package org.tallystick.terminal.flow;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.flow.imports.ImportTerms;
import org.tallystick.flow.paper.BacktestConfig;
import org.tallystick.flow.paper.Latency;
import picocli.CommandLine.Option;

/** What only a backtest has; a {@link picocli.CommandLine.Mixin}. */
final class BacktestOptions {
    @Option(
            names = "--backtest",
            description =
                    "Serve Python's Backtest on standard input and output. It runs the engine alone, unless --dir, --web or --port needs a cluster.")
    private boolean isOn;

    @Option(
            names = "--latency-ns",
            paramLabel = "FEED,ENTRY,RESPONSE",
            split = ",",
            hideParamSyntax = true,
            description = "With --backtest: three constant delays; default: 0,0,0.")
    private long[] latencyNs;

    @Option(names = "--latency-file", paramLabel = "FILE", description = "With --backtest: a table of delays by time.")
    private Path latencyFile;

    @Option(
            names = "--fee-per-contract",
            paramLabel = "[SYMBOL=]N",
            description = "With --backtest: a fee for each unit of filled quantity; may be repeated.")
    private List<String> fees = new ArrayList<>();

    @Option(
            names = "--end-as-recorded",
            description = "With --backtest: shrink and end recorded orders when the recording did.")
    private boolean endsAsRecorded;

    boolean isOn() {
        return isOn;
    }

    boolean hasTerms() {
        return latencyNs != null || latencyFile != null || !fees.isEmpty() || endsAsRecorded;
    }

    BacktestConfig config(Consumer<String> warnings) throws IOException {
        BacktestConfig config = BacktestConfig.DEFAULT
                .feePerContract(ImportTerms.bySymbol("--fee-per-contract", fees, BigDecimal::new))
                .endAsRecorded(endsAsRecorded);
        if (latencyNs == null) {
            return latencyFile == null ? config : config.latency(Latency.read(latencyFile, warnings));
        }
        if (latencyNs.length != 3 || latencyFile != null) {
            throw new IllegalArgumentException("--latency-ns takes three numbers, and excludes --latency-file");
        }
        return config.latency(Latency.of(
                Duration.ofNanos(latencyNs[0]), Duration.ofNanos(latencyNs[1]), Duration.ofNanos(latencyNs[2])));
    }
}
