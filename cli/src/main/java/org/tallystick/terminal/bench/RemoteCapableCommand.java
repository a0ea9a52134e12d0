package org.tallystick.terminal.bench;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.tallystick.base.Failures;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.perf.remote.RemoteTarget;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.CommandFailure;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** A benchmark that starts a cluster of its own, unless the command line names a running exchange. */
abstract class RemoteCapableCommand extends BenchmarkCommand {
    static final String RUNNING_EXCHANGE =
            "With --cluster, --members, --gateway or --shard-file it measures that running"
                    + " exchange alone; a variable never selects one. See docs/operating/benchmarking.md.";

    private static final Set<String> TARGETS = Set.of("--cluster", "--members", "--gateway", "--shard-file");

    /** The options that apply with and without a running exchange. */
    private static final Set<String> COMMON = Set.of(
            "--out",
            "--json",
            "--rate",
            "--rates",
            "--rounds",
            "--seconds",
            "--warm-up",
            "--sessions",
            "--no-bundles",
            "--mix");

    @Mixin(name = "connection")
    private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--instrument",
            paramLabel = "SYMBOL",
            description = "The instrument of a running exchange; its symbol must begin with "
                    + RemoteTarget.SYMBOL_PREFIX + "; default: ${DEFAULT-VALUE}.")
    private String symbol = RemoteTarget.SYMBOL_PREFIX;

    private final AtomicBoolean isStopped = new AtomicBoolean();

    /** The benchmark that starts its own cluster. */
    abstract Benchmark local();

    abstract Benchmark remote(RemoteTarget target);

    @Override
    final Benchmark benchmark() {
        for (String name : givenOptions()) {
            boolean isOfTarget = "--instrument".equals(name)
                    || spec().mixins().get("connection").findOption(name) != null;
            check(
                    isRemote() || !isOfTarget,
                    name + " is for a running exchange: give --cluster, --members or --gateway");
            check(
                    !isRemote() || isOfTarget || COMMON.contains(name),
                    name + " is for a cluster that the benchmark starts, not for a running exchange");
        }
        if (!isRemote()) {
            return local();
        }
        RemoteExchange.Builder exchange = connection.builder();
        return remote(checked(
                "--instrument: ", () -> new RemoteTarget(exchange, connection::participant, symbol, isStopped::get)));
    }

    /** For a benchmark that chooses its own rates. */
    final void refuseRate() {
        check(!givenOptions().contains("--rate"), "--rate has no effect on 'bench " + bench() + "'");
    }

    @Override
    public final Integer call() throws Exception {
        if (!isRemote()) {
            return super.call();
        }
        return untilCtrlC(() -> isStopped.set(true), connection.timeout().multipliedBy(2), () -> {
            try {
                return super.call();
            } catch (IllegalStateException e) {
                // After Ctrl-C, the process ends as soon as this job returns.
                warn(Failures.messageOf(e));
                return isStopped.get() ? CommandFailure.INTERRUPTED : ExitCodes.FAILED;
            }
        });
    }

    private boolean isRemote() {
        return givenOptions().stream().anyMatch(TARGETS::contains);
    }

    private List<String> givenOptions() {
        return spec().commandLine().getParseResult().matchedOptions().stream()
                .map(OptionSpec::longestName)
                .toList();
    }
}
