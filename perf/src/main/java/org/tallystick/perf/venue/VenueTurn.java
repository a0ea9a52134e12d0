package org.tallystick.perf.venue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.ThisMachine;

/** The measurements on one venue, between its start and its stop. They end early if the venue breaks down. */
final class VenueTurn {
    /** Lets the parts reach their steady state after the pause between two rounds. */
    private static final int LEAD_IN_SHARE = 10;

    private final String name;
    private final RunningVenue venue;
    private final Traders traders;
    private final VenueTerms terms;
    private final VenueFigures figures;
    private final Benchmark.Listener listener;
    private String token;
    private boolean isBroken;

    VenueTurn(
            String name,
            RunningVenue venue,
            Traders traders,
            VenueTerms terms,
            VenueFigures figures,
            Benchmark.Listener listener) {
        this.name = name;
        this.venue = venue;
        this.traders = traders;
        this.terms = terms;
        this.figures = figures;
        this.listener = listener;
    }

    /** Sets up the market, and lets the compilers of all parts see the load. */
    void warmUp() throws IOException {
        listener.onProgress(name + ": onboarding the traders", "", 0, 0);
        token = venue.first("http").isPresent() ? venue.addCustomer(TradingPlan.CUSTOMER) : null;
        traders.enter(venue, token == null ? List.of() : List.of(TradingPlan.CUSTOMER));
        for (long rate : terms.warmUp().rates()) {
            try (HttpCustomer customer = customer()) {
                VenueRound round =
                        play("warm-up", rate, Duration.ZERO, terms.warmUp().length(), customer);
                figures.breakdown(name + " warm-up", round);
            }
        }
    }

    void steady(int firstRound, int endRound) throws IOException {
        for (int number = firstRound; number < endRound; number++) {
            for (long rate : terms.steady().rates()) {
                if (!isBroken) {
                    String stage = "round " + number + " of " + terms.rounds();
                    figures.steady(
                            name, number, hold(stage, rate, terms.steady().length()));
                }
            }
        }
    }

    /** Raises the rate until a part or the round trips fall behind. */
    void climb() throws IOException {
        if (isBroken || terms.climb().rates().isEmpty()) {
            return;
        }
        long kept = 0;
        for (long rate : terms.climb().rates()) {
            VenueRound round = hold("climb", rate, terms.climb().length());
            RoundResult result = round.judged(terms.tolerance());
            if (isBroken) {
                figures.breakdown(name + " climb", round);
                return;
            } else if (!result.isGood()) {
                figures.climb(name, kept, result);
                return;
            }
            kept = rate;
        }
        figures.climb(name, kept, null);
    }

    void burst() throws IOException {
        for (long rate : isBroken ? List.<Long>of() : terms.burst().rates()) {
            try (HttpCustomer customer = customer()) {
                figures.burst(
                        name, play("burst", rate, Duration.ZERO, terms.burst().length(), customer), customer);
            }
        }
    }

    /** Null without an HTTP gateway. */
    private HttpCustomer customer() {
        return venue.first("http").map(part -> new HttpCustomer(part, token)).orElse(null);
    }

    private VenueRound hold(String stage, long rate, Duration length) throws IOException {
        return play(stage, rate, length.dividedBy(LEAD_IN_SHARE), length, null);
    }

    private VenueRound play(String stage, long rate, Duration leadIn, Duration length, HttpCustomer customer)
            throws IOException {
        String where = name + ": " + stage + VenueFigures.at(rate);
        listener.onProgress(where, "", 0, 0);
        int failovers = traders.failovers;
        try (PartWatch watch = new PartWatch(venue, leadIn.plus(length), terms.catchUp())) {
            long cpuBeforeNs = ThisMachine.ownProcessorNs();
            RoundResult result = LoadDriver.atRate(
                    traders, traders.pauseAt(rate), new Round(rate, leadIn, length, Round.GRACE, traders.sessions()));
            long cpuNs = ThisMachine.ownProcessorNs() - cpuBeforeNs;
            traders.end();
            if (customer != null) {
                customer.close();
            }
            String problem = drain();
            watch.onLoadEnd();
            listener.onProgress(where + ", catching up", "", 0, 0);
            JsonNode status = venue.status(traders::pause);
            while (!watch.isDone() || customer != null && !customer.isDone()) {
                traders.pause();
            }
            if (traders.failovers > failovers) {
                figures.remark(where + " includes a change of the leader");
            }
            VenueRound round =
                    new VenueRound(result, traders.sent(), traders.fills(), cpuNs, watch.readings(status), problem);
            isBroken = !round.breakdowns().isEmpty();
            return round;
        }
    }

    /** Waits for the commands that an overloaded round has left in flight. Returns what went wrong, or null. */
    private String drain() {
        long beganNs = System.nanoTime();
        while (!traders.isAnswered()) {
            if (traders.isLost()
                    || System.nanoTime() - beganNs > terms.catchUp().toNanos()
                    || !venue.isIntact()) {
                return "commands were never answered";
            }
            traders.pause();
        }
        return traders.rejection() == null ? null : "a command was rejected with " + traders.rejection();
    }
}
