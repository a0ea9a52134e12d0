package org.tallystick.perf;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.tallystick.perf.report.Units;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Spread;
import org.tallystick.perf.rig.Turns;

/**
 * Books that take turns on the same operations in one thread. In every round each begins empty and is built untimed.
 * Collectors that work for the peer in threads of their own are not charged to it.
 */
final class BookComparison {
    private static final int MOST_WARM_UP_ROUNDS = 10;

    /** The compilers rest if they work for less than this share of a round. */
    private static final double RESTING_SHARE = 0.1;

    /** Operations of a turn: so few that all meet the machine at one speed, so many that filling the caches costs little. */
    private static final int TURN = 100_000;

    private static final int SERVICE_TIME_ROUNDS = 2;
    private static final long HIGHEST_SERVICE_TIME_NS = 10_000_000_000L;
    private static final String[] KIND_NAMES = {"buy", "sell", "IOC buy", "IOC sell", "cancel", "move", "reduce"};

    private final String name;
    private final Purpose purpose;
    private final BookOperations operations;
    private final int count;
    private final int rounds;
    private final BookTerms terms;

    private final List<Subject> subjects;

    /** What is done with the result of a comparison. */
    enum Purpose {
        /** Reports the ratios of market and engine. */
        PROFILE,
        /** A step of a series that gets all rounds, and reports the market's ratio. */
        JUDGED_STEP,
        /** A step of a series that only shows how times grow. */
        STEP,
        /** Shows what clearing costs. */
        CLEARING,
        /** Compares the newest rules with version 3 on a perpetual. */
        PERPETUAL
    }

    /** A contender and its measurements. */
    private static final class Subject {
        private final Contender contender;
        private final Supplier<BenchedBook> factory;
        private final ThreadCost cost = new ThreadCost();
        private final Histogram serviceTime = new Histogram(HIGHEST_SERVICE_TIME_NS, 3);
        private final ObjectNode details = JsonNodeFactory.instance.objectNode();
        private TradeDigest trades;

        Subject(Contender contender, Supplier<BenchedBook> factory) {
            this.contender = contender;
            this.factory = factory;
        }

        boolean isSameTrades(Subject other) {
            return trades.value() == other.trades.value() && trades.count() == other.trades.count();
        }
    }

    /** Compares on a stream of this name. */
    BookComparison(
            String name,
            Purpose purpose,
            BookOperations operations,
            int rounds,
            List<Contender> contenders,
            BookTerms terms,
            IsolatedBooks books) {
        this.terms = terms;

        this.name = name;
        this.purpose = purpose;
        this.operations = operations;
        this.rounds = rounds;
        count = operations.count() - operations.buildCount();
        subjects = contenders.stream()
                .map(each -> new Subject(each, books.factory(each, operations, terms)))
                .toList();
    }

    /** Measures, notes the figures, and returns them with whether all made the same trades in the same order. */
    ObjectNode run(BenchNotes notes) {
        int warmUpRounds = warmUp();
        for (int i = 0; i < rounds; i++) {
            measure(Turns.order(subjects, i + 1), i);
        }
        for (int i = 0; i < SERVICE_TIME_ROUNDS; i++) {
            Turns.order(subjects, rounds + 1).forEach(this::time);
        }
        Subject first = subjects.get(0);
        ObjectNode details = JsonNodeFactory.instance
                .objectNode()
                .put("same_trades", subjects.stream().allMatch(first::isSameTrades))
                .put("trades", first.trades.count())
                .put("digest", Long.toHexString(first.trades.value()))
                .put("warm_up_rounds", warmUpRounds)
                .put("resting", resting())
                .put("mix", mix());
        for (Subject subject : subjects) {
            note(notes, subject, details);
            if (subject.contender == Contender.ENGINE) {
                noteCostOfLimits(notes, ratios(subject, Contender.PLAIN_ENGINE), details);
            }
        }
        if (details.has("market_ratio")) {
            // Readers of earlier releases know these keys. The market is the only book that the exchange runs.
            details.set("book", details.get("market"));
            details.set("book_ratio", details.get("market_ratio"));
        }
        if (isOnProfile()) {
            notes.remark("profile %s: %s", name, mix());
        }
        return details;
    }

    /** Runs rounds until the compilers rest, and returns their number. A short run has a short warm-up. */
    private int warmUp() {
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        int most = compilers == null ? 0 : Math.min(MOST_WARM_UP_ROUNDS, 2 * rounds - 1);
        for (int done = 1; done <= most; done++) {
            long beganNs = System.nanoTime();
            long compiledMs = compilers.getTotalCompilationTime();
            measure(subjects, -1);
            double compilingNs = 1e6 * (compilers.getTotalCompilationTime() - compiledMs);
            if (compilingNs < RESTING_SHARE * (System.nanoTime() - beganNs)) {
                return done;
            }
        }
        return most;
    }

    private boolean isOnProfile() {
        return purpose == Purpose.PROFILE;
    }

    private void note(BenchNotes notes, Subject subject, ObjectNode details) {
        String title = subject.contender.title;
        String label = subject.contender.label;
        ThreadCost cost = subject.cost;
        Histogram times = subject.serviceTime;
        List<Double> ratios = ratios(subject, subject.contender.base());
        double ratio = Spread.of(ratios).median();
        if (!ratios.isEmpty() && subject.contender != Contender.PEER) {
            details.put(label.replace('-', '_') + "_ratio", EngineBenchmark.decimal(ratio));
        }
        if (purpose == Purpose.JUDGED_STEP && subject.contender == Contender.MARKET) {
            ratios.forEach(notes.gain(title + " to exchange-core's, " + name, "ratio")::add);
        }
        if (isOnProfile()) {
            if (subject.contender != Contender.PEER && subject.contender.base() == Contender.PEER) {
                ratios.forEach(notes.gain(title + " to exchange-core's, " + name, "ratio")::add);
            }
            if (subject.contender == Contender.ENGINE) {
                cost.cpuNs.forEach(ns -> notes.figure("commands a second, whole engine, " + name, "1/s")
                        .add(1e9 / ns));
                // To a tenth, as for a cluster: a table that still grows with the book takes less.
                notes.figure("heap that a command takes, whole engine, " + name, "bytes")
                        .add(Math.round(10 * cost.bytes()) / 10.0);
            }
        }
        if (subject.contender.base() != Contender.PEER) {
            String base = purpose == Purpose.PERPETUAL ? " to version 3, " : " to the same without, ";
            ratios.forEach(notes.gain(title + base + name, "ratio")::add);
        }
        cost.cpuNs.forEach(notes.figure("an operation of " + title + ", " + name, "ns")::add);
        subject.details
                .put("ns_per_operation", EngineBenchmark.decimal(cost.medianNs()))
                .put("wall_ns_per_operation", EngineBenchmark.decimal(cost.medianWallNs()))
                .put("bytes_per_operation", EngineBenchmark.decimal(cost.bytes()));
        for (double percentile : new double[] {50, 99, 99.9}) {
            String digits = String.valueOf(percentile).replace(".0", "");
            subject.details.put("service_p" + digits + "_ns", times.getValueAtPercentile(percentile));
        }
        if (subject.contender == Contender.ENGINE) {
            subject.details
                    .put("commands_per_second", Math.round(1e9 / cost.medianNs()))
                    .put("wall_commands_per_second", Math.round(1e9 / cost.medianWallNs()))
                    .put("bytes_per_command", EngineBenchmark.decimal(cost.bytes()));
        }
        details.set(label.replace('-', '_'), subject.details);
        notes.row(
                "%s|%s|%.1f|%s|%.2f|%d|%d|%d",
                name,
                label,
                cost.medianNs(),
                ratios.isEmpty() ? Units.UNKNOWN : String.format(Locale.ROOT, "%.2f", ratio),
                cost.bytes(),
                times.getValueAtPercentile(50),
                times.getValueAtPercentile(99),
                times.getValueAtPercentile(99.9));
    }

    /** There are no ratios unless the engine has limits. */
    private void noteCostOfLimits(BenchNotes notes, List<Double> ratios, ObjectNode details) {
        if (!ratios.isEmpty()) {
            double ratio = Spread.of(ratios).median();
            details.put("protected_ratio", EngineBenchmark.decimal(ratio));
            ratios.forEach(notes.figure("the whole engine with limits to the same without, " + name, "ratio")::add);
            notes.remark("%s: with limits, the whole engine has %.2f times the speed of plain-engine", name, ratio);
        }
    }

    /** How many times as fast as a base a subject was in each round; empty without the base. */
    private List<Double> ratios(Subject subject, Contender base) {
        return subjects.stream()
                .filter(peer -> peer.contender == base)
                .flatMap(peer -> Turns.ratios(peer.cost.cpuNs, subject.cost.cpuNs).stream())
                .toList();
    }

    private BenchedBook built(Subject subject) {
        BenchedBook built = subject.factory.get();
        built.apply(operations, 0, operations.buildCount());
        return built;
    }

    private void measure(List<Subject> order, int round) {
        Map<Subject, BenchedBook> books = new LinkedHashMap<>();
        order.forEach(subject -> books.put(subject, built(subject)));
        System.gc();
        for (int next = operations.buildCount(); next < operations.count(); next += TURN) {
            int from = next;
            int to = Math.min(from + TURN, operations.count());
            books.forEach((subject, book) -> subject.cost.measure(() -> book.apply(operations, from, to)));
        }
        books.forEach((subject, book) -> {
            subject.cost.endRound(count, round < 0);
            if (round == rounds - 1) {
                subject.trades = book.trades();
                book.describe(subject.details);
            }
        });
    }

    private void time(Subject subject) {
        BenchedBook built = built(subject);
        System.gc();
        subject.serviceTime.reset();
        for (int i = operations.buildCount(); i < operations.count(); i++) {
            long began = System.nanoTime();
            built.applyAlone(operations, i);
            subject.serviceTime.recordValue(System.nanoTime() - began);
        }
    }

    private int resting() {
        MarketBook last = new MarketBook(
                terms.instruments(), terms.tickSize(), terms.lotSize(), new BenchFunding(terms.accounts(), false));
        last.apply(operations, 0, operations.count());
        return last.exchange.openOrders();
    }

    private String mix() {
        List<String> shares = new ArrayList<>();
        for (byte kind = 0; kind < BookOperations.KINDS; kind++) {
            shares.add(String.format(Locale.ROOT, "%s %.1f %%", KIND_NAMES[kind], operations.share(kind) * 100));
        }
        return String.join(", ", shares);
    }

    /** Median time of reading the clock twice, which is part of every service time. */
    static long clockNs() {
        Histogram readings = new Histogram(HIGHEST_SERVICE_TIME_NS, 3);
        for (int i = 0; i < 1_000_000; i++) {
            long began = System.nanoTime();
            readings.recordValue(System.nanoTime() - began);
        }
        return readings.getValueAtPercentile(50);
    }
}
