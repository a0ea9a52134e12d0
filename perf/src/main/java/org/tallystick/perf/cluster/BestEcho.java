package org.tallystick.perf.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.tallystick.node.Threading;
import org.tallystick.perf.echo.EchoSizes;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Spread;

/** The echo at its fastest threading, so that a slow default threading cannot improve the exchange's ratio. */
final class BestEcho {
    static final String RATIO = "throughput with the feed keeping up, to the echo at its best threading";

    private static final List<Threading> THREADINGS = List.of(Threading.AUTO, Threading.LOCAL, Threading.QUIET);

    /** A trial is noisy, so the rounds decide about a threading that reaches this share of the default's rate. */
    private static final double CLOSE_SHARE = 0.9;

    private BestEcho() {}

    /** Adds the echo with the default threading, and the fastest other one unless its trial is clearly slower. */
    static void add(Contest contest, BenchNotes notes, ToDoubleFunction<Entrant> trial) throws IOException {
        List<Entrant> echoes = new ArrayList<>();
        Map<Entrant, Double> rates = new HashMap<>();
        for (Threading threading : THREADINGS) {
            Entrant echo = contest.addEcho(seriesOf(threading), threading, false, EchoSizes.Bundles.NONE);
            contest.tryOut(echo, (entrant, round) -> rates.put(entrant, trial.applyAsDouble(entrant)));
            notes.remark("trial of the echo with threading %s: %,.0f/s", nameOf(threading), rates.get(echo));
            echoes.add(echo);
        }
        double defaultRate = rates.get(echoes.remove(0));
        Entrant rival = Collections.max(echoes, Comparator.comparing(rates::get));
        if (rates.get(rival) >= CLOSE_SHARE * defaultRate) {
            echoes.remove(rival);
        }
        echoes.forEach(contest::remove);
    }

    /** Notes the ratio of the exchange's rates, by round, to those of the echo with the highest median. */
    static void noteRatio(BenchNotes notes, Map<Integer, Double> rates) {
        THREADINGS.stream()
                .filter(each -> !notes.goodRounds(seriesOf(each)).isEmpty())
                .max(Comparator.comparingDouble(each -> medianRate(notes.goodRounds(seriesOf(each)))))
                .ifPresent(best -> {
                    notes.remark("the echo's best threading: " + nameOf(best));
                    notes.details().put("best_echo_threading", nameOf(best));
                    for (BenchRun.Series echo : notes.goodRounds(seriesOf(best))) {
                        if (rates.containsKey(echo.round())) {
                            notes.gain(RATIO, "ratio").add(rates.get(echo.round()) / echo.achievedPerSecond());
                        }
                    }
                });
    }

    private static double medianRate(List<BenchRun.Series> rounds) {
        return Spread.of(rounds.stream().map(BenchRun.Series::achievedPerSecond).toList())
                .median();
    }

    private static String seriesOf(Threading threading) {
        return threading == Threading.AUTO ? Contest.ECHO : Contest.ECHO + "+" + nameOf(threading);
    }

    private static String nameOf(Threading threading) {
        return threading.name().toLowerCase(Locale.ROOT);
    }
}
