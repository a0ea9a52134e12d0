package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;

/** Climbs a ladder of rates until one is not kept: how round trips grow on the way, and how far it goes. */
public record KneeBenchmark(RigTerms terms, List<Long> rates) implements Benchmark {
    public static final String GREATEST_RATE = ": greatest rate that was kept";
    public static final String END_OF_A_CLIMB =
            "each climb ends with the first rate of which less than 99.5 % was answered, or anything lost";

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (Contest contest = new Contest(terms, folder, notes, listener)) {
            contest.describeLoad();
            contest.addAll();
            contest.turns((entrant, round) ->
                    notes.figure(entrant.name + GREATEST_RATE, "1/s").add(climb(contest, entrant, round)));
            notes.remark(END_OF_A_CLIMB);
        }
    }

    /** Returns the last rate that was kept, 0 for none. */
    private long climb(Contest contest, Entrant entrant, int round) throws IOException {
        long kept = 0;
        for (long rate : rates) {
            boolean isKept = contest.measure(
                            entrant,
                            entrant.name,
                            round,
                            peer -> LoadDriver.atRate(
                                    peer, entrant.idle(), terms.round().rate(rate)))
                    .isGood();
            if (!isKept) {
                break;
            }
            kept = rate;
        }
        return kept;
    }
}
