package org.tallystick.terminal.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.flow.fault.ClusterTorture;
import org.tallystick.flow.fault.FaultKind;
import org.tallystick.flow.fault.SiteDrill;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code tally cluster site-drill}: takes each site away from a cluster of its own, and measures the effect. */
@Command(
        name = "site-drill",
        description = {
            "Runs five nodes of its own at three simulated sites, and fails each site in turn under load.",
            "The sites a, b and c have two, two and one nodes; a is preferred. Each step prints the pause, the",
            "round trips, and the time to rejoin. Then it compares the results as 'tally cluster torture' does.",
            "It needs Linux, root, ip, nft, and either netem or wirefilter. The last line is the verdict."
        },
        exitCodeList = {
            "0:nothing was lost or doubled, every node rejoined, and leadership returned to site a",
            "1:a check failed, or this machine cannot simulate the sites",
            "2:usage error"
        },
        footer = {
            "  tally cluster site-drill --out target/sites",
            "  tally cluster site-drill --delays 30 --sites a --outages kill --json --out target/far"
        })
final class SiteDrillCommand extends TallyCommand {
    private static final int PAIRS = 3;
    private static final int MAX_DELAY_MS = 1_000;
    private static final long MAX_RATE = 100_000;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Folder of the cluster and of the results; must hold no cluster yet.")
    private Path folder;

    @Option(
            names = "--delays",
            paramLabel = "MS",
            split = ",",
            defaultValue = "1,10,30",
            description = "One-way delays in milliseconds between a and b, a and c, and b and c; or one for all;"
                    + " default: ${DEFAULT-VALUE}.")
    private List<Integer> delays;

    @Option(
            names = "--sites",
            paramLabel = "SITE",
            split = ",",
            defaultValue = "a,b,c",
            description = "The sites that fail, in this order; default: ${DEFAULT-VALUE}.")
    private List<SiteDrill.Site> sites;

    @Option(
            names = "--outages",
            paramLabel = "KIND",
            split = ",",
            defaultValue = "cut,kill,both",
            description = "How each site fails before it is brought back: cut off, killed, or both in that order;"
                    + " default: ${DEFAULT-VALUE}.")
    private List<SiteDrill.Outage> outages;

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            defaultValue = "6s",
            description = "How long each state is measured; default: ${DEFAULT-VALUE}.")
    private Duration hold;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "200",
            description = "Orders, replaces and cancels per second; default: ${DEFAULT-VALUE}.")
    private long rate;

    @Option(
            names = "--durability",
            paramLabel = "LEVEL",
            defaultValue = "disk",
            description = "What an acknowledged command survives, disk or memory; default: ${DEFAULT-VALUE}.")
    private Durability durability;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting of all nodes, such as heartbeatTimeout=2s; can be repeated.")
    private final Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--json", description = "Print one JSON object at the end.")
    private boolean isJson;

    @Override
    public Integer call() throws IOException {
        checkUsage();
        SiteDrill drill = new SiteDrill(
                delays.size() == PAIRS ? delays : Collections.nCopies(PAIRS, delays.get(0)), sites, outages, hold);
        ClusterTorture.Terms terms = new ClusterTorture.Terms(
                Set.of(FaultKind.DELAY),
                0,
                false,
                SiteDrill.LAYOUT.size(),
                durability,
                rate,
                null,
                null,
                settings,
                ClockMode.LOG);
        SiteDrillReport report = new SiteDrillReport(out(), isJson);
        try (ClusterTorture torture = new ClusterTorture(terms, drill, folder, report)) {
            if (prepare(torture)) {
                report.begin(drill, terms);
                run(torture, report);
            }
        }
        return report.end() ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private void checkUsage() {
        check(delays.size() == 1 || delays.size() == PAIRS, "--delays takes one or three numbers but was " + delays);
        check(
                delays.stream().allMatch(ms -> ms >= 0 && ms <= MAX_DELAY_MS),
                "--delays must be 0 to " + MAX_DELAY_MS + " but was " + delays);
        check(!sites.isEmpty() && !outages.isEmpty(), "--sites and --outages each need at least one value");
        check(rate > 0 && rate <= MAX_RATE, "--rate must be 1 to " + MAX_RATE + " but was " + rate);
        check(hold.toSeconds() > 0 && hold.compareTo(Duration.ofHours(1)) <= 0, "--hold must be 1s to 1h");
        for (String key : SiteDrill.settings().keySet()) {
            check(!settings.containsKey(key), "--set: the drill sets " + key + " itself");
        }
    }

    private boolean prepare(ClusterTorture torture) throws IOException {
        try {
            return torture.prepare();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec().commandLine(), "--set: " + e.getMessage(), e);
        }
    }

    private void run(ClusterTorture torture, SiteDrillReport report) {
        try (Progress progress = progress("verifying", "bytes")) {
            report.onOutcome(torture.run());
            VerifyReport records = new RecordVerification(torture.folders(), false, progress).run();
            progress.clear();
            if (records.verdict() != VerifyReport.Verdict.CLEAN) {
                report.doubt("the nodes' folders are not clean:\n" + String.join("\n", ReportText.lines(records)));
            }
        } catch (IOException | LocalClusterException e) {
            report.doubt("the drill did not finish: " + e.getMessage());
        } catch (CompletionException e) {
            report.doubt("the drill did not finish: " + e.getCause().getMessage());
        }
    }
}
