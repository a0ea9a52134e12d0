package org.tallystick.terminal.bench;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.perf.BenchLibraries;
import org.tallystick.perf.EngineBenchmark;
import org.tallystick.perf.LongWorkBenchmark;
import org.tallystick.perf.MemoryBenchmark;
import org.tallystick.perf.cluster.ReplayBenchmark;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The benchmarks without a cluster. */
final class EngineCommands {
    private EngineCommands() {}

    @Command(
            name = "engine",
            description = {
                "Measures the engine beside exchange-core.",
                "Our market with all its rules, the whole engine from command bytes to event frames, and",
                "exchange-core's book run the same operations in turn, in one thread, and must make the same trades.",
                "Two series show how times grow: with the orders in a book, and with instruments of 1,000 orders each.",
                "Times are CPU times of the thread; the JSON has wall times, too. docs/reference/benchmark-methods.md describes the",
                "method."
            },
            footer = "  tally bench engine --profile equity,deep --rounds 5")
    static final class Engine extends BenchmarkCommand {
        // The bounds that an exchange has unless its genesis says otherwise.
        private static final int MOST_CLEARED_ACCOUNTS = 8192;
        private static final long MOST_RESTING = 10_000_000;
        private static final long MOST_INSTRUMENTS = 1_000;

        @Option(
                names = "--profile",
                paramLabel = "NAME",
                split = ",",
                defaultValue = "reprice,equity,deep,random-ids,crash",
                description =
                        "Profiles of the operations. 'perpetual' trades those of equity in a perpetual, beside version 3 of the rules; default: ${DEFAULT-VALUE}.")
        private List<String> profiles;

        @Option(
                names = "--resting",
                paramLabel = "N",
                split = ",",
                defaultValue = "1000,10000,100000,1000000",
                description =
                        "Resting orders of the books in the first series, 0: no series; default: ${DEFAULT-VALUE}.")
        private List<Long> resting;

        @Option(
                names = "--instruments",
                paramLabel = "N",
                split = ",",
                defaultValue = "1,10,100,1000",
                description = "Instruments in the second series, 0: no series; default: ${DEFAULT-VALUE}.")
        private List<Long> instruments;

        @Option(
                names = "--rounds",
                paramLabel = "N",
                description =
                        "Measured rounds of each, at most 3 in a series but with 1,000 instruments; default: ${DEFAULT-VALUE}.")
        private int rounds = 9;

        @Option(names = "--count", paramLabel = "N", description = "Operations of a round; default: ${DEFAULT-VALUE}.")
        private int count = 1_000_000;

        @Option(
                names = "--seed",
                paramLabel = "N",
                description = "Of the streams, any 64-bit number; default: ${DEFAULT-VALUE}.")
        private long seed = 1;

        @Option(
                names = "--protect",
                description =
                        "Gives the whole engine every limit on participant, account and session, and collar, bands and a schedule."
                                + " Also runs it without them, and reports the ratio.")
        private boolean isProtected;

        @Option(
                names = "--clear",
                paramLabel = "ACCOUNTS",
                arity = "0..1",
                fallbackValue = "1024",
                description = "Also compares market and whole engine with and without cleared spot, and the"
                        + " cleared engine with exchange-core's whole pipeline. The orders are of this many"
                        + " accounts, a power of two; default: 1024.")
        private Integer clearedAccounts;

        @Option(
                names = "--accounts",
                paramLabel = "N",
                description =
                        "Named accounts of the orders, with self-trade prevention, an even number; 1: the anonymous account; default: ${DEFAULT-VALUE}.")
        private int accounts = EngineBenchmark.ACCOUNTS;

        @Option(
                names = "--mmp",
                description = "Also runs each profile with market maker protection on every account and every order.")
        private boolean hasMmp;

        @Option(
                names = "--bundle",
                paramLabel = "N",
                description =
                        "Most commands that the whole engine gets in one bundle; 1: single messages; default: ${DEFAULT-VALUE}.")
        private int bundleSize = MessageLimits.MAX_BUNDLE_COUNT;

        @Override
        Benchmark benchmark() {
            checkPositive("--rounds", rounds);
            checkPositive("--count", count);
            List<FlowProfile> plain = profiles.stream()
                    .filter(name -> !EngineBenchmark.PERPETUAL.equalsIgnoreCase(name))
                    .map(this::plainProfile)
                    .toList();
            check(
                    clearedAccounts == null
                            || Integer.bitCount(clearedAccounts) == 1
                                    && clearedAccounts > 1
                                    && clearedAccounts <= MOST_CLEARED_ACCOUNTS,
                    "--clear: expected a power of two from 2 to " + MOST_CLEARED_ACCOUNTS);
            check(
                    accounts == 1 || accounts > 0 && accounts % 2 == 0 && accounts <= MOST_CLEARED_ACCOUNTS,
                    "--accounts: expected 1, or an even number up to " + MOST_CLEARED_ACCOUNTS);
            check(
                    bundleSize >= 1 && bundleSize <= MessageLimits.MAX_BUNDLE_COUNT,
                    "--bundle: expected 1 to " + MessageLimits.MAX_BUNDLE_COUNT);
            check(
                    !hasMmp || accounts <= MessageLimits.MAX_MMP_ENTRIES_PER_PARTICIPANT,
                    "--mmp: expected at most " + MessageLimits.MAX_MMP_ENTRIES_PER_PARTICIPANT + " accounts");
            return BenchLibraries.withPeer(new EngineBenchmark(
                    plain,
                    series("--resting", resting, MOST_RESTING),
                    series("--instruments", instruments, MOST_INSTRUMENTS),
                    count,
                    rounds,
                    seed,
                    isProtected,
                    clearedAccounts == null ? 0 : clearedAccounts,
                    accounts,
                    bundleSize,
                    plain.size() < profiles.size(),
                    hasMmp));
        }

        private FlowProfile plainProfile(String name) {
            FlowProfile profile = Stream.of(FlowProfile.values())
                    .filter(each -> each.label().equalsIgnoreCase(name.replace('_', '-')))
                    .findFirst()
                    .orElse(null);
            check(
                    profile != null,
                    "--profile: expected reprice, equity, deep, random-ids, crash or perpetual, not '" + name + "'");
            check(profile.isPlainBook(), profile + " is not for a book in continuous trading");
            return profile;
        }

        private List<Long> series(String option, List<Long> sizes, long most) {
            if (sizes.equals(List.of(0L))) {
                return List.of();
            }
            checkRising(option, sizes);
            check(sizes.get(sizes.size() - 1) <= most, option + " must be at most " + most);
            return sizes;
        }
    }

    @Command(
            name = "memory",
            description = {
                "Measures the memory that resting orders take.",
                "Fills a market with orders and reads its memory at every power of ten. Ten million orders need a",
                "heap of 4 GB: -J-Xmx4g."
            },
            footer = "  tally -J-Xmx4g bench memory --orders 10000000")
    static final class Memory extends BenchmarkCommand {
        @Option(
                names = "--orders",
                paramLabel = "N",
                description = "Resting orders in the end; default: ${DEFAULT-VALUE}.")
        private int orders = 1_000_000;

        @Override
        Benchmark benchmark() {
            checkPositive("--orders", orders);
            return new MemoryBenchmark(orders);
        }
    }

    @Command(
            name = "steps",
            description = {
                "Measures the longest step of a stop cascade, a close, a mass cancel and a kill.",
                "The engine does such work in steps from its timer. Half-way, a second engine starts from a snapshot",
                "and must reach the same final state."
            },
            footer = "  tally bench steps --stops 100000 --orders 1000000")
    static final class Steps extends BenchmarkCommand {
        @Option(names = "--stops", paramLabel = "N", description = "Stops of the cascade; default: ${DEFAULT-VALUE}.")
        private int stops = 100_000;

        @Option(
                names = "--orders",
                paramLabel = "N",
                description =
                        "Orders of the close, half DAY and half GTD, of the mass cancel and of the kill; default: ${DEFAULT-VALUE}.")
        private int orders = 1_000_000;

        @Option(names = "--rounds", paramLabel = "N", description = "Rounds; default: ${DEFAULT-VALUE}.")
        private int rounds = 3;

        @Override
        Benchmark benchmark() {
            checkPositive("--stops", stops);
            checkPositive("--orders", orders);
            checkPositive("--rounds", rounds);
            return new LongWorkBenchmark(stops, orders, rounds);
        }
    }

    @Command(
            name = "replay",
            description = {
                "Measures how fast a log is replayed.",
                "A node in this process writes the log of a generated flow and stops. The log is then replayed from",
                "its files several times, like 'tally log replay' without comparing events, and must give the same",
                "state each time. It takes about 350 bytes a command, in the temporary folder or in --out, and is",
                "removed in the end."
            },
            footer = "  tally bench replay --commands 10000000 --out target/replay")
    static final class Replay extends BenchmarkCommand {
        @Option(names = "--commands", paramLabel = "N", description = "Commands of the log; default: ${DEFAULT-VALUE}.")
        private long commands = 1_000_000;

        @Option(
                names = "--mix",
                paramLabel = "NAME",
                defaultValue = "equity",
                description = "What they are, as for 'bench rtt'; default: ${DEFAULT-VALUE}.")
        private MixChoice mix;

        @Option(
                names = "--rounds",
                paramLabel = "N",
                description = "Replays; the median is reported; default: ${DEFAULT-VALUE}.")
        private int rounds = 5;

        @Override
        Benchmark benchmark() {
            checkPositive("--commands", commands);
            checkPositive("--rounds", rounds);
            return new ReplayBenchmark(mix, commands, rounds);
        }
    }

    @Command(
            name = "jmh",
            description = {
                "Measures single operations of the market with JMH.",
                "They are insert, cancel, replace, matchOne and sweepTenLevels."
            })
    static final class Jmh extends TallyCommand {
        @Parameters(
                paramLabel = "PATTERN",
                arity = "0..1",
                defaultValue = ".*",
                description = "Operations to measure, a regular expression; default: all.")
        private String pattern;

        @Override
        public Integer call() throws IOException {
            BenchLibraries.runJmh(pattern);
            return ExitCodes.DONE;
        }
    }
}
