package org.tallystick.perf.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Spread;

/** Compares the figures of two runs or suites, A and B. Figures of failed rounds are left out. */
public final class BenchComparison {
    /** When a change counts. */
    public static final String RULE =
            "beyond the noise: the ranges of the rounds do not overlap, and the median moved by"
                    + " more than half of the greater range";

    private final List<String> conditions = new ArrayList<>();
    private final List<String> onlyInOne = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private int lacking;
    private int unread;

    /** What became of a figure. */
    public enum Verdict {
        WORSE,
        BETTER,
        /** Beyond the noise, of a figure that has no better or worse. */
        OTHER,
        WITHIN_NOISE,
        /** One round tells nothing of noise. */
        NOISE_UNKNOWN,
        /** All rounds of one of the two failed. */
        FAIL;

        @Override
        public String toString() {
            return this == FAIL ? name() : name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** A figure; less is better where {@code relation} is {@code <=}, more where it is {@code >=}. */
    private record Figure(Spread spread, String unit, String relation) {}

    private record Change(String name, String unit, Spread before, Spread after, Verdict verdict) {
        boolean lacksRounds() {
            return before.isKnown() && !after.isKnown() || before.isRange() && !after.isRange();
        }

        /** NaN where it is not known. */
        double ratio() {
            return before.median() == 0 ? Double.NaN : after.median() / before.median();
        }
    }

    private BenchComparison() {}

    public static BenchComparison of(Path before, Path after) throws IOException {
        Suite a = Suite.read(before);
        Suite b = Suite.read(after);
        BenchComparison comparison = new BenchComparison();
        comparison.unread = a.unread().size() + b.unread().size();
        comparison.compareConditions(a, b);
        Map<String, Figure> ofA = figures(a);
        Map<String, Figure> ofB = figures(b);
        ofA.forEach((name, figure) -> {
            Figure other = ofB.remove(name);
            if (other == null) {
                comparison.onlyInOne.add("only in A: " + name);
                comparison.lacking += figure.spread.isKnown() ? 1 : 0;
            } else {
                Verdict verdict = verdict(figure.spread, other.spread, figure.relation);
                comparison.changes.add(new Change(name, figure.unit, figure.spread, other.spread, verdict));
            }
        });
        ofB.keySet().forEach(name -> comparison.onlyInOne.add("only in B: " + name));
        return comparison;
    }

    private void compareConditions(Suite a, Suite b) {
        List<String> ofA = conditions(a);
        List<String> ofB = conditions(b);
        ofA.stream().filter(line -> !ofB.contains(line)).forEach(line -> conditions.add("A: " + line));
        ofB.stream().filter(line -> !ofA.contains(line)).forEach(line -> conditions.add("B: " + line));
    }

    private static List<String> conditions(Suite suite) {
        List<String> lines = new ArrayList<>(suite.unread());
        for (Suite.Measured each : suite.runs()) {
            BenchRun run = each.run();
            lines.add(run.describeMachine());
            lines.add("JVM flags " + String.join(" ", run.java().flags()));
            lines.add("commit " + run.commit() + (run.isDirty() ? " with changes" : ""));
            lines.add("message bytes " + run.messageBytes());
            lines.add(String.format(Locale.ROOT, "load before %.1f", run.load().before()));
        }
        return lines.stream().distinct().toList();
    }

    /** The figures of a suite by their names, which do not depend on its folders. */
    private static Map<String, Figure> figures(Suite suite) {
        Map<String, Figure> figures = new LinkedHashMap<>();
        for (Suite.Measured measured : suite.runs()) {
            BenchRun run = measured.run();
            String of = run.bench() + (measured.where().isEmpty() ? "" : ", " + measured.where()) + ": ";
            for (Rounds rounds : Rounds.of(run)) {
                for (String percentile : RunTables.PERCENTILES) {
                    if (rounds.all().stream()
                            .anyMatch(each -> each.percentilesNs().containsKey(percentile))) {
                        Figure figure = new Figure(rounds.percentileNs(percentile), "ns", "<=");
                        add(figures, of + rounds.label() + ", p" + percentile, figure);
                    }
                }
                if (run.bench().equals(BenchRun.THROUGHPUT)) {
                    add(figures, of + rounds.label(), new Figure(rounds.achievedPerSecond(), "1/s", ">="));
                }
            }
            for (BenchRun.Value value : run.figures()) {
                add(figures, of + value.name(), new Figure(value.spread(), value.unit(), better(value)));
            }
        }
        return figures;
    }

    /** Another figure of the same name is told apart by its place. */
    private static void add(Map<String, Figure> figures, String name, Figure figure) {
        String unique = name;
        for (int i = 2; figures.containsKey(unique); i++) {
            unique = name + " (" + i + ")";
        }
        figures.put(unique, figure);
    }

    private static String better(BenchRun.Value value) {
        if (value.relation() != null) {
            return value.relation();
        } else if (Units.isTime(value.unit()) || value.unit().equals("bytes")) {
            return "<=";
        }
        return value.unit().equals("1/s") ? ">=" : "";
    }

    static Verdict verdict(Spread before, Spread after, String relation) {
        if (!before.isKnown() || !after.isKnown()) {
            return Verdict.FAIL;
        } else if (!before.isRange() || !after.isRange()) {
            return Verdict.NOISE_UNKNOWN;
        }
        boolean isApart = after.min() > before.max() || after.max() < before.min();
        double half = Math.max(before.max() - before.min(), after.max() - after.min()) / 2;
        double moved = after.median() - before.median();
        if (!isApart || Math.abs(moved) <= half) {
            return Verdict.WITHIN_NOISE;
        } else if (relation.isEmpty()) {
            return Verdict.OTHER;
        }
        return moved > 0 == relation.equals(">=") ? Verdict.BETTER : Verdict.WORSE;
    }

    /** Differences of the conditions, and the load of the machine. */
    public List<String> conditions() {
        return conditions;
    }

    public List<String> onlyInOne() {
        return onlyInOne;
    }

    public long count(Verdict verdict) {
        return changes.stream().filter(change -> change.verdict == verdict).count();
    }

    /** Whether any figure is known in both. */
    public boolean hasCompared() {
        return changes.size() > count(Verdict.FAIL);
    }

    /** Why B cannot be said to be as good as A; empty if it can. */
    public List<String> objections() {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("figures that are worse", count(Verdict.WORSE));
        counts.put(
                "figures of A for which too few rounds of B succeeded",
                changes.stream().filter(Change::lacksRounds).count());
        counts.put("figures of A that B lacks", (long) lacking);
        counts.put("runs that could not be read", (long) unread);
        if (count(Verdict.NOISE_UNKNOWN) + count(Verdict.FAIL) == changes.size()) {
            counts.put("figures of one round, whose noise is unknown", count(Verdict.NOISE_UNKNOWN));
        }
        return counts.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList();
    }

    /** Headings, then a row for each figure. */
    public List<List<String>> table() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("figure", "A", "range", "B", "range", "B / A", "change"));
        for (Change change : changes) {
            rows.add(List.of(
                    change.name,
                    Units.value(change.before.median(), change.unit),
                    Units.range(change.before, change.unit),
                    Units.value(change.after.median(), change.unit),
                    Units.range(change.after, change.unit),
                    Double.isNaN(change.ratio()) ? Units.UNKNOWN : String.format(Locale.ROOT, "%.2f", change.ratio()),
                    change.verdict.toString()));
        }
        return rows;
    }

    /** All of it, with numbers in the unit beside them. */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("rule", RULE);
        conditions.forEach(json.putArray("conditions")::add);
        for (Verdict verdict : Verdict.values()) {
            json.put(verdict.name().toLowerCase(Locale.ROOT), count(verdict));
        }
        ArrayNode figures = json.putArray("figures");
        for (Change change : changes) {
            ObjectNode figure = figures.addObject().put("name", change.name).put("unit", change.unit);
            putSpread(figure, "a", change.before);
            putSpread(figure, "b", change.after);
            if (Double.isFinite(change.ratio())) {
                figure.put("ratio", change.ratio());
            }
            figure.put("change", change.verdict.name().toLowerCase(Locale.ROOT));
        }
        onlyInOne.forEach(json.putArray("onlyInOne")::add);
        return json;
    }

    private static void putSpread(ObjectNode figure, String name, Spread spread) {
        if (spread.isKnown()) {
            figure.putObject(name)
                    .put("median", spread.median())
                    .put("min", spread.min())
                    .put("max", spread.max());
        }
    }
}
