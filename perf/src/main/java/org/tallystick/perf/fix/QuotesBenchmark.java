package org.tallystick.perf.fix;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.perf.cluster.LoadTerms;
import org.tallystick.perf.cluster.Testbed;
import org.tallystick.perf.fix.GatewayContest.Participant;
import org.tallystick.perf.mix.MassQuotes;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;

/** Mass quotes of so many instruments through the binary gateway, in turns with the same sent directly. */
public record QuotesBenchmark(LoadTerms terms, int instruments) implements Benchmark {
    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Mix mix = new MassQuotes(instruments);
        try (Testbed bed = new Testbed(terms.cluster(), folder, mix, GatewayContest.USUAL_SESSIONS, notes)) {
            notes.remark("one session: %s", mix.describe());
            GatewayContest contest = new GatewayContest(terms, bed, notes, listener);
            List<Participant> both = List.of(
                    contest.ofExchange(GatewayContest.DIRECT, bed.direct, 1),
                    contest.byTls(contest.gateway("binary", 0)));
            for (Participant each : both) {
                contest.warm(each, terms.warmUp(), GatewayContest.WINDOW);
            }
            contest.atFullLoad(both);
            notes.series().stream()
                    .filter(BenchRun.Series::isGood)
                    .forEach(round -> notes.figure("two-sided quote updates a second, " + round.name(), "1/s")
                            .add(round.achievedPerSecond() * instruments));
            contest.stopNapping();
            contest.atRate(both);
        }
    }
}
