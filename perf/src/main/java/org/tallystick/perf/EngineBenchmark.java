package org.tallystick.perf;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.perf.BookComparison.Purpose;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;

/**
 * Our market and the whole engine beside exchange-core's book, with so many operations in each round: on each
 * profile, then with ever more orders in one book, then with ever more instruments of a thousand orders each. With
 * cleared accounts, a power of two, market and engine are also compared with and without cleared spot, and the cleared engine
 * with exchange-core's whole pipeline. With a perpetual, they are compared with themselves under version 3 of the rules.
 */
public record EngineBenchmark(
        List<FlowProfile> profiles,
        List<Long> resting,
        List<Long> instruments,
        int operations,
        int rounds,
        long seed,
        boolean isProtected,
        int clearedAccounts,
        int accounts,
        int bundleSize,
        boolean hasPerpetual,
        boolean hasMmp)
        implements Benchmark {
    /** Named accounts, unless others are asked for. */
    public static final int ACCOUNTS = 1_000;
    /** The name of the profile that trades the operations of {@code equity} in a perpetual. */
    public static final String PERPETUAL = "perpetual";

    /** The step of the second series that gets all rounds. */
    private static final int JUDGED_INSTRUMENTS = 1_000;
    /** With it, both series have as many orders in all: one in a single book, the other in many. */
    private static final int RESTING_IN_EACH = 1_000;
    /** The other steps of a series only show how times grow. */
    private static final int ROUNDS_OF_SERIES = 3;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) {
        notes.remark("%,d operations a round, %d rounds; figures are of the thread's CPU time", operations, rounds);
        notes.remark("service times include %d ns for reading the clock", BookComparison.clockNs());
        notes.remark(
                "accounts: %,d; the whole engine gets up to %d commands at once, and single ones for service times",
                accounts, bundleSize);
        notes.remark("each row has its own compiled code; market and exchange-core get one operation at a time");
        if (isProtected) {
            notes.remark("the whole engine has every limit, collar, bands and a schedule set; plain-engine has none");
        }
        if (hasMmp) {
            notes.remark("mmp-engine protects every account and order; its ratio is to the row above it");
        }
        notes.row("profile|book|ns/op|ratio|B/op|p50 ns|p99 ns|p99.9 ns");
        ObjectNode details = notes.details()
                .put("operations", operations)
                .put("rounds", rounds)
                .put("seed", seed)
                .put("protected", isProtected)
                .put("accounts", accounts)
                .put("bundle", bundleSize)
                .put("java", Runtime.version().toString());
        Comparisons all = new Comparisons(notes);
        ObjectNode byProfile = details.putObject("profiles");
        for (FlowProfile profile : profiles) {
            listener.onProgress("comparing books", "profiles", byProfile.size(), profiles.size());
            byProfile.set(
                    profile.label(),
                    all.ofProfile(profile.label(), profile, Purpose.PROFILE, hasMmp ? Contender.MMP : Contender.ALL));
        }
        if (!profiles.isEmpty()) {
            FlowProfile first = profiles.contains(FlowProfile.EQUITY) ? FlowProfile.EQUITY : profiles.get(0);
            ObjectNode engine = byProfile.path(first.label()).path("engine").deepCopy();
            details.set("engine", engine.put("profile", first.label()));
        }
        ObjectNode byResting = details.putObject("by_resting");
        for (long size : resting) {
            listener.onProgress("filling a book", "sizes", byResting.size(), resting.size());
            byResting.set("" + size, all.ofSize("%,d resting orders", size, 1, size, Contender.BOOKS));
        }
        ObjectNode byInstruments = details.putObject("by_instruments");
        for (long size : instruments) {
            listener.onProgress("adding instruments", "sizes", byInstruments.size(), instruments.size());
            String name = size == 1 ? "%d instrument" : "%,d instruments";
            byInstruments.set("" + size, all.ofSize(name, size, size, RESTING_IN_EACH, Contender.ALL));
        }
        ObjectNode cleared = details.putObject("cleared");
        if (clearedAccounts > 0) {
            notes.remark(
                    "a cleared row's ratio is to the row above it; the pipeline's time is that of all its threads");
            for (FlowProfile profile : profiles) {
                listener.onProgress("clearing", "profiles", cleared.size(), profiles.size());
                String name = String.format(Locale.ROOT, "%s, %,d accounts", profile.label(), clearedAccounts);
                cleared.set(profile.label(), all.ofProfile(name, profile, Purpose.CLEARING, Contender.CLEARING));
            }
        }
        if (hasPerpetual) {
            listener.onProgress("trading a perpetual", "profiles", 0, 1);
            notes.remark("a perpetual's ratio is to the row above it");
            byProfile.set(
                    PERPETUAL, all.ofProfile(PERPETUAL, FlowProfile.EQUITY, Purpose.PERPETUAL, Contender.PERPETUAL));
        }
        List<String> doubts = new ArrayList<>();
        for (ObjectNode group : List.of(byProfile, byResting, byInstruments, cleared)) {
            group.properties().stream()
                    .filter(each -> !each.getValue().path("same_trades").asBoolean())
                    .forEach(each -> doubts.add(each.getKey() + ": the books made different trades"));
        }
        details.put("same_trades", doubts.isEmpty());
        notes.doubt(doubts);
    }

    /** The comparisons of one run, in which each contender keeps its compiled code. */
    private final class Comparisons {
        private final IsolatedBooks books = new IsolatedBooks();
        private final BenchNotes notes;

        Comparisons(BenchNotes notes) {
            this.notes = notes;
        }

        ObjectNode ofProfile(String name, FlowProfile profile, Purpose purpose, List<Contender> contenders) {
            return compare(
                    name,
                    new FlowGenerator(profile, Long.MAX_VALUE, seed),
                    StreamMaker.resting(profile),
                    purpose,
                    contenders);
        }

        ObjectNode ofSize(String name, long size, long markets, long restingInEach, List<Contender> contenders) {
            FlowGenerator flow = FlowGenerator.ofMarkets((int) markets, (int) restingInEach, seed);
            // Books keep about their size; not all have reached it at the same moment.
            long wanted = markets * restingInEach * 19 / 20;
            Purpose purpose = markets == JUDGED_INSTRUMENTS ? Purpose.JUDGED_STEP : Purpose.STEP;
            return compare(String.format(Locale.ROOT, name, size), flow, wanted, purpose, contenders);
        }

        private ObjectNode compare(
                String name, FlowGenerator flow, long wanted, Purpose purpose, List<Contender> contenders) {
            notes.sample();
            BookOperations stream = StreamMaker.make(flow, wanted, operations);
            int owners = purpose == Purpose.CLEARING ? clearedAccounts : accounts;
            if (owners > 1) {
                stream.spreadOver(owners);
            }
            int times = purpose == Purpose.STEP ? Math.min(rounds, ROUNDS_OF_SERIES) : rounds;
            InstrumentSpec each = flow.instruments().get(0);
            BookTerms terms = new BookTerms(
                    flow.instruments().count(),
                    each.priceDecimals(),
                    each.tickSize(),
                    each.qtyDecimals(),
                    each.lotSize(),
                    owners,
                    isProtected,
                    bundleSize);
            List<Contender> all = new ArrayList<>(contenders);
            if (isProtected && purpose != Purpose.CLEARING && all.contains(Contender.ENGINE)) {
                all.add(all.indexOf(Contender.ENGINE), Contender.PLAIN_ENGINE);
            }
            ObjectNode details = new BookComparison(name, purpose, stream, times, all, terms, books).run(notes);
            if (purpose == Purpose.CLEARING) {
                new PipelineComparison(stream, terms, books).run(name, rounds, notes, details);
            }
            return details;
        }
    }

    static BigDecimal decimal(double value) {
        return BigDecimal.valueOf(value).setScale(3, RoundingMode.HALF_UP);
    }
}
