package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.RoundResult;

/** Climbs a ladder of rates until one is not kept: how round trips grow on the way, and how far it goes. */
public record KneeBenchmark(RigTerms terms, List<Long> rates) implements Benchmark {

    public static final String END_OF_A_CLIMB =
            "each climb ends with the first rate of which less than 99.5 % was answered, or anything lost";

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (Contest contest = new Contest(terms, folder, notes, listener)) {
            contest.describeLoad();
            contest.addAll();
            contest.turns((entrant, round) -> climb(
                    entrant.name,
                    rates,
                    notes,
                    rate -> contest.measure(
                            entrant,
                            entrant.name,
                            round,
                            peer -> LoadDriver.atRate(
                                    peer, entrant.idle(), terms.round().rate(rate)))));
            notes.remark(END_OF_A_CLIMB);
        }
    }

    /** Measures a round at one rate of a climb. */
    @FunctionalInterface
    public interface Rung {
        RoundResult measure(long rate) throws IOException;
    }

    /** Notes the last rate that was kept, 0 for none. */
    public static void climb(String name, List<Long> rates, BenchNotes notes, Rung rung) throws IOException {
        long kept = 0;
        for (long rate : rates) {
            if (!rung.measure(rate).isGood()) {
                break;
            }
            kept = rate;
        }
        notes.figure(name + ": greatest rate that was kept", "1/s").add(kept);
    }
}
