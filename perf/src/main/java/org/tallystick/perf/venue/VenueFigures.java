package org.tallystick.perf.venue;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.tallystick.perf.report.Units;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.Spread;

/** Turns the rounds of all venues into the figures of a run. A round that fails adds only its reasons. */
final class VenueFigures {
    static final String BARE = "nodes and feeds";
    static final String BASELINE = "baseline";

    /** In the name of every figure of a single part. */
    static final String OF_PART = ", part ";

    private static final String RATIO = "ratio";
    private static final String OTHERS = "CPU time of all parts but the nodes";
    private static final String NODES = "CPU time of the nodes";
    private static final List<Column> COLUMNS = List.of(
            new Column("CPU time a command", "ns", (round, part) -> round.perCommand(part.cpuNs())),
            new Column("greatest lag", "s", (round, part) -> part.greatestLagSeconds()),
            new Column("catch-up", "s", (round, part) -> part.catchUpSeconds()),
            new Column("memory", "bytes", (round, part) -> part.residentBytes()));

    private final BenchNotes notes;
    private final VenueTerms terms;
    private final Map<Key, VenueRound> goodRounds = new LinkedHashMap<>();
    private final Set<String> partRows = new LinkedHashSet<>();

    private record Key(String venue, int round, long rate) {}

    private record Column(String name, String unit, ToDoubleBiFunction<VenueRound, PartReading> reading) {}

    VenueFigures(BenchNotes notes, VenueTerms terms) {
        this.notes = notes;
        this.terms = terms;
    }

    static String at(long rate) {
        return " at " + Units.value(rate, "1/s");
    }

    void remark(String text) {
        notes.remark(text);
    }

    void steady(String venue, int number, VenueRound round) throws IOException {
        RoundResult result = round.judged(terms.tolerance());
        notes.sample();
        notes.round(venue, number, result, result.isGood() ? round.cpuNs(true) + round.cpuNs(false) : null);
        if (result.isGood()) {
            goodRounds.put(new Key(venue, number, result.ratePerSecond()), round);
            String load = venue + at(result.ratePerSecond());
            notes.figure(load + ": " + NODES, "ns").add(round.cpuNs(true));
            notes.figure(load + ": " + OTHERS, "ns").add(round.cpuNs(false));
            notes.figure(load + ": CPU time of the load generator", "ns").add(round.perCommand(round.clientCpuNs()));
            notes.figure(load + ": trades to commands", "share").add(round.perCommand(round.fills()) / 2);
            addParts(load, round);
        }
    }

    private void addParts(String load, VenueRound round) {
        for (PartReading part : round.parts()) {
            String row = load + OF_PART + part.name();
            partRows.add(row);
            COLUMNS.forEach(column -> figure(row, column).add(column.reading.applyAsDouble(round, part)));
        }
    }

    private BenchNotes.Readings figure(String row, Column column) {
        return notes.figure(row + ": " + column.name, column.unit);
    }

    /** Records a failed round if the venue has broken down, and returns whether it has. */
    boolean breakdown(String series, VenueRound round) throws IOException {
        List<String> reasons = round.breakdowns();
        if (!reasons.isEmpty()) {
            notes.round(series, 1, round.result().spoiledBy(String.join(", ", reasons)));
        }
        return !reasons.isEmpty();
    }

    /** {@code failed} is the step that ended the climb, or null if the venue kept up with every rate. */
    void climb(String venue, long keptRate, RoundResult failed) {
        notes.figure(venue + ": highest rate at which every part keeps up", "1/s")
                .add(keptRate);
        remark(
                failed == null
                        ? venue + " kept up with every rate of the climb, so its limit is higher"
                        : venue + ": the climb ended" + at(failed.ratePerSecond()) + ": "
                                + failed.verdict().replace("FAIL: ", ""));
    }

    /** {@code customer} is null without an HTTP gateway. */
    void burst(String venue, VenueRound round, HttpCustomer customer) throws IOException {
        if (breakdown(venue + " burst", round)) {
            return;
        }
        RoundResult result = round.result();
        String burst = venue + " burst";
        long offered = result.ratePerSecond() * terms.burst().length().toSeconds();
        remark(String.format(
                Locale.ROOT,
                "%s%s: %,d of %,d commands answered",
                burst,
                at(result.ratePerSecond()),
                result.answered(),
                offered));
        notes.cost(burst + ": unanswered", "commands").add(offered - result.answered());
        notes.figure(burst + ": answered", "1/s").add(result.achievedPerSecond());
        for (int percentile : List.of(50, 99)) {
            notes.figure(burst + ": p" + percentile, "ns").add(result.times().getValueAtPercentile(percentile));
        }
        if (customer != null) {
            notes.cost(burst + ": HTTP gateway not ready", "probes").add(customer.unready);
            notes.cost(burst + ": HTTP orders that failed", "orders").add(customer.failedOrders);
            notes.figure(burst + ": slowest HTTP order", "ns").add(customer.slowestOrderNs);
            remark(burst + ": " + customer.attempts + " probes and orders by HTTP"
                    + (customer.firstFailure == null ? "" : "; the first failure was " + customer.firstFailure));
        }
        notes.figure(burst + ": catch-up of all parts", "s")
                .add(round.parts().stream()
                        .mapToDouble(PartReading::catchUpSeconds)
                        .max()
                        .orElseThrow());
        addParts(burst, round);
    }

    /** Adds the ratios of rounds with the same number and rate, and the table of parts. */
    void finish() {
        for (long rate : terms.steady().rates()) {
            for (String other : List.of(BARE, BASELINE)) {
                for (String percentile : List.of("50", "99", "99.9")) {
                    double share = Double.parseDouble(percentile);
                    ratio(
                            "p" + percentile,
                            other,
                            rate,
                            round -> round.result().times().getValueAtPercentile(share));
                }
            }
            ratio(NODES, BASELINE, rate, round -> round.cpuNs(true));
            ratio(OTHERS, BASELINE, rate, round -> round.cpuNs(false));
        }
        notes.row(
                "median of the rounds, or the greatest|%s",
                COLUMNS.stream().map(Column::name).collect(Collectors.joining("|")));
        for (String row : partRows) {
            notes.row(
                    "%s|%s",
                    row,
                    COLUMNS.stream()
                            .map(column -> Units.value(summary(row, column), column.unit))
                            .collect(Collectors.joining("|")));
        }
        notes.details().putPOJO("series", notes.series()).putPOJO("values", notes.values());
    }

    private double summary(String row, Column column) {
        Spread rounds = figure(row, column).spread();
        return column.name.startsWith("greatest") ? rounds.max() : rounds.median();
    }

    private void ratio(String what, String other, long rate, ToDoubleFunction<VenueRound> figure) {
        for (int number = 1; number <= terms.rounds(); number++) {
            VenueRound ours = goodRounds.get(new Key(BenchRun.EXCHANGE, number, rate));
            VenueRound theirs = goodRounds.get(new Key(other, number, rate));
            if (ours != null && theirs != null) {
                notes.cost(what + ", " + BenchRun.EXCHANGE + " to " + other + at(rate), RATIO)
                        .add(figure.applyAsDouble(ours) / figure.applyAsDouble(theirs));
            }
        }
    }
}
