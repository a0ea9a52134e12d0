package org.tallystick.terminal.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tallystick.flow.fault.UpgradeTrial;
import org.tallystick.node.Threading;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally cluster upgrade-trial}: upgrades a cluster of its own under load, and looks whether anything was lost. */
@Command(
        name = "upgrade-trial",
        description = {
            "Starts a cluster of its own with an old build, and upgrades it to this build while a client trades.",
            "It replaces the build node by node, and then runs 'tally cluster upgrade'. On the way, an old node",
            "leads new ones, and a new node leads an old one. Each step prints the longest silence: the time in",
            "which the client got no report. Then it compares the acknowledged orders with the recorded ones, and",
            "the records of all nodes with each other. The last line is the verdict."
        },
        exitCodeList = {"0:nothing was lost, and all nodes agree", "1:a check failed", "2:usage error"},
        footer = "  tally cluster upgrade-trial --old ../tallystick-old --out target/upgrade")
final class UpgradeTrialCommand extends ClusterTrialCommands.Trial {
    @Option(
            names = "--old",
            paramLabel = "DIR",
            required = true,
            description = "The old build: an unpacked archive, or a checkout that is built.")
    private Path old;

    @Option(names = "--rate", paramLabel = "N", description = "Messages per second; default: ${DEFAULT-VALUE}.")
    private long rate = 1_000;

    @Option(
            names = "--threading",
            paramLabel = "PROFILE",
            defaultValue = "quiet",
            description = "How each node uses the cores: auto, local, quiet or dedicated; default: ${DEFAULT-VALUE}.")
    private Threading threading;

    @Override
    public Integer call() throws Exception {
        checkTerms(rate);
        Path jar = checked("--old: ", () -> UpgradeTrial.jarOf(old));
        UpgradeTrial trial = new UpgradeTrial(
                new UpgradeTrial.Terms(jar, commands().mainClass(), nodes, durability, threading, rate),
                out,
                step -> say(
                        "%-62s  longest silence %,5d ms",
                        step.what(), step.silence().toMillis()));
        UpgradeTrial.Outcome outcome = untilCtrlC(trial::stop, Duration.ofMinutes(5), trial::run);
        outcome.steps().stream()
                .max(Comparator.comparing(UpgradeTrial.Step::silence))
                .ifPresent(step -> say(
                        "longest silence of all: %,d ms (%s)", step.silence().toMillis(), step.what()));
        say(
                "%,d orders sent, %,d acknowledged, %,d recorded; %,d trades",
                outcome.sent(), outcome.acknowledged(), outcome.recorded(), outcome.trades());
        sayAll(ClusterViewCommands.Verify.lines(outcome.nodes()));
        List<String> doubts = new ArrayList<>(outcome.doubts());
        if (!isClean(trial.folders())) {
            doubts.add("the nodes' folders are not clean, see above");
        }
        doubts.forEach(doubt -> say("doubt: %s", doubt));
        say("verdict: %s", verdict(doubts));
        return doubts.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
    }
}
