package org.tallystick.terminal.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.tallystick.base.Phrases;
import org.tallystick.flow.fault.ClusterTorture;
import org.tallystick.flow.fault.FaultKind;
import org.tallystick.flow.fault.FaultResult;
import org.tallystick.flow.fault.SiteDrill;
import org.tallystick.flow.fault.SiteDrill.Step;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.terminal.console.Figures;

/** Prints a site drill: a line for each step as it ends, or one JSON object after the last. */
final class SiteDrillReport implements ClusterTorture.Listener {
    private static final String ROW = "%-17s  %-6s  %9s  %8s  %10s  %10s  %s";

    private final PrintWriter out;
    private final boolean isJson;
    private final ObjectNode json = JsonNodeFactory.instance.objectNode();
    private final ArrayNode steps = json.arrayNode();
    private final List<String> doubts = new ArrayList<>();
    private boolean isSkipped;

    SiteDrillReport(PrintWriter out, boolean isJson) {
        this.out = out;
        this.isJson = isJson;
    }

    synchronized void begin(SiteDrill drill, ClusterTorture.Terms terms) {
        List<Integer> ms = drill.oneWayMs();
        json.putObject("oneWayMs").put("a-b", ms.get(0)).put("a-c", ms.get(1)).put("b-c", ms.get(2));
        json.put("rate", terms.ratePerSecond()).put("durability", Phrases.word(terms.durability()));
        say(
                "nodes at %s; one way a-b %d ms, a-c %d ms, b-c %d ms; %,d orders a second; durability %s",
                SiteDrill.LAYOUT,
                ms.get(0),
                ms.get(1),
                ms.get(2),
                terms.ratePerSecond(),
                Phrases.word(terms.durability()));
        say(ROW, "state", "leader", "new terms", "pause", "median", "p99", "");
    }

    @Override
    public synchronized void onStep(Step step) {
        Histogram ns = step.roundTripsNs();
        SiteDrill.Site leaderSite = SiteDrill.LAYOUT.get(step.leader());
        ObjectNode rejoined = steps.addObject()
                .put("state", Phrases.word(step.state()))
                .put("site", Objects.toString(step.site(), null))
                .put("leader", step.leader())
                .put("leaderSite", leaderSite.toString())
                .put("newTerms", step.terms())
                .put("reachedNs", step.reached().toNanos())
                .put("pauseNs", step.pause().toNanos())
                .put("orders", ns.getTotalCount())
                .put("medianNs", ns.getValueAtPercentile(50))
                .put("p99Ns", ns.getValueAtPercentile(99))
                .putObject("rejoinedNs");
        step.rejoined().forEach((node, time) -> rejoined.put(node.toString(), time.toNanos()));
        say(
                ROW,
                title(step),
                step.leader() + " at " + leaderSite,
                step.terms(),
                Figures.seconds(step.pause()),
                percentile(ns, 50),
                percentile(ns, 99),
                note(step));
    }

    private static String title(Step step) {
        return switch (step.state()) {
            case ALL_UP -> "all sites up";
            case CUT_OFF -> "site " + step.site() + " cut off";
            case KILLED -> "site " + step.site() + " killed";
            case REJOINING -> "site " + step.site() + " rejoining";
            case HANDED_OVER -> "handed over to " + SiteDrill.PREFERRED;
        };
    }

    private static String note(Step step) {
        if (step.state() == SiteDrill.State.HANDED_OVER) {
            return Figures.seconds(step.reached()) + " after the site's return";
        }
        return step.rejoined().entrySet().stream()
                .map(node -> "node " + node.getKey() + " in " + Figures.seconds(node.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String percentile(Histogram ns, double percentile) {
        return Figures.hasPercentile(ns.getTotalCount(), percentile)
                ? String.format(Locale.ROOT, "%,.1f ms", ns.getValueAtPercentile(percentile) / 1e6)
                : "-";
    }

    @Override
    public void onProgress(String stage, long done, long total) {}

    @Override
    public synchronized void onSkipped(FaultKind kind, String why) {
        isSkipped = true;
        json.put("skipped", why);
        say("skipped: %s", why);
    }

    @Override
    public void onFault(FaultResult result) {
        result.doubts().forEach(this::doubt);
    }

    synchronized void onOutcome(ClusterTorture.Outcome outcome) {
        RunSummary run = outcome.cluster();
        json.put("rows", run.rows()).put("trades", run.trades()).put("events", run.lastEventSeq());
        say("%,d rows, %,d trades, %,d events", run.rows(), run.trades(), run.lastEventSeq());
        ClusterViewCommands.Verify.lines(outcome.nodes()).forEach(line -> say("%s", line));
        say(
                "market hash %s, the engine alone has %s",
                run.marketHash(), outcome.engine().marketHash());
        outcome.doubts().forEach(this::doubt);
    }

    synchronized void doubt(String doubt) {
        doubts.add(doubt);
        say("doubt: %s", doubt);
    }

    /** Prints the verdict, and returns whether the drill passed. */
    synchronized boolean end() {
        boolean hasPassed = doubts.isEmpty() && !isSkipped;
        say(
                "verdict: %s",
                isSkipped
                        ? "nothing was tried, this machine cannot simulate the sites"
                        : ClusterTrialCommands.Trial.verdict(doubts));
        if (isJson) {
            json.set("steps", steps);
            doubts.forEach(json.putArray("doubts")::add);
            out.println(json.put("passed", hasPassed).toPrettyString());
            out.flush();
        }
        return hasPassed;
    }

    private void say(String format, Object... values) {
        if (!isJson) {
            out.println(String.format(Locale.ROOT, format, values).stripTrailing());
            out.flush();
        }
    }
}
