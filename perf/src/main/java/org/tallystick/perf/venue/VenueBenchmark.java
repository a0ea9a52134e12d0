package org.tallystick.perf.venue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.ThisMachine;
import org.tallystick.perf.rig.Turns;

/**
 * Measures a whole venue, in turns with its nodes and feed processes alone, and with the venue of another build. Only one
 * venue runs at a time, because an idle one still commits and syncs, which would lengthen the other's tail.
 */
public final class VenueBenchmark implements Benchmark {
    /** The keys of the venue file that switch a part off. */
    public static final List<String> OPTIONAL_PARTS = List.of("http", "fix", "binary", "backup", "seal", "export");

    private static final long STOP_SECONDS = 120;

    private final VenueTerms terms;
    private final List<Entrant> entrants = new ArrayList<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile boolean isStopped;

    private record Entrant(String name, Path launcher) {
        boolean isBare() {
            return VenueFigures.BARE.equals(name);
        }
    }

    /** The launchers are the {@code tally} scripts of this build, and of another build or null. */
    public VenueBenchmark(VenueTerms terms, Path launcher, Path baselineLauncher) {
        this.terms = terms;
        entrants.add(new Entrant(BenchRun.EXCHANGE, launcher));
        if (terms.hasBare()) {
            entrants.add(new Entrant(VenueFigures.BARE, launcher));
        }
        if (baselineLauncher != null) {
            entrants.add(new Entrant(VenueFigures.BASELINE, baselineLauncher));
        }
    }

    /** Whether the table of parts shows this figure. */
    public static boolean isOfPart(String figure) {
        return figure.contains(VenueFigures.OF_PART);
    }

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try {
            describe(notes);
            VenueFigures figures = new VenueFigures(notes, terms);
            for (int start = 1; start <= terms.starts(); start++) {
                for (Entrant entrant : Turns.order(entrants, start)) {
                    checkNotStopped();
                    listener.onProgress(entrant.name + ": start " + start + " of " + terms.starts(), "", 0, 0);
                    try (RunningVenue venue =
                                    new RunningVenue(entrant.launcher, folder.resolve("turn"), this::checkNotStopped);
                            Traders traders = new Traders(this::checkNotStopped)) {
                        venue.start(settings(entrant));
                        if (start == 1 && entrant.equals(entrants.get(0))) {
                            describe(notes, venue);
                        }
                        take(new VenueTurn(entrant.name, venue, traders, terms, figures, listener), entrant, start);
                    }
                }
            }
            figures.finish();
        } finally {
            end.complete(null);
        }
    }

    private void take(VenueTurn turn, Entrant entrant, int start) throws IOException {
        turn.warmUp();
        turn.steady(terms.firstRound(start), terms.firstRound(start + 1));
        if (start == terms.starts() && !entrant.isBare()) {
            turn.climb();
            turn.burst();
        }
    }

    private Map<String, String> settings(Entrant entrant) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("nodes", Integer.toString(terms.nodes()));
        settings.put("instruments", "off");
        settings.put("node.maxMessageRate", Long.toString(TradingPlan.MESSAGE_RATE));
        settings.putAll(terms.settings());
        if (entrant.isBare()) {
            OPTIONAL_PARTS.forEach(part -> settings.put(part, "off"));
        }
        return settings;
    }

    private void describe(BenchNotes notes) {
        notes.remark(TradingPlan.describe());
        notes.remark(
                "firms connect to the nodes. Makers connect over TLS, or to the nodes if there is no binary gateway");
        notes.remark(
                "starts of each venue: %d, with a warm-up of %d s; rounds of %d s at each rate: %d",
                terms.starts(),
                terms.warmUp().length().toSeconds(),
                terms.steady().length().toSeconds(),
                terms.rounds());
        notes.remark("CPU time is for one command, from the start of a round until every part has caught up");
        entrants.stream()
                .filter(entrant -> VenueFigures.BASELINE.equals(entrant.name))
                .forEach(entrant -> notes.remark(
                        "baseline: %s, commit %s", entrant.launcher, ThisMachine.commitOf(entrant.launcher)));
    }

    /** The settings are known to be valid once a venue has started with them. */
    private void describe(BenchNotes notes, RunningVenue venue) {
        notes.nodes(
                        Integer.toString(terms.nodes()),
                        Durability.valueOf(setting("durability", Durability.DISK)),
                        Threading.valueOf(setting("threading", Threading.AUTO)))
                .flags(ThisMachine.flagsOf(venue.parts.get(0).process().pid()).stream()
                        .filter(flag -> !flag.startsWith(RunningVenue.PART_FLAG))
                        .toList())
                .remark("parts: "
                        + String.join(", ", venue.parts.stream().map(Part::name).toList()));
    }

    private String setting(String key, Enum<?> usual) {
        return terms.settings().getOrDefault(key, usual.name()).toUpperCase(Locale.ROOT);
    }

    private void checkNotStopped() {
        if (isStopped) {
            throw new IllegalStateException("The benchmark was interrupted.");
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        end.completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS).join();
    }
}
