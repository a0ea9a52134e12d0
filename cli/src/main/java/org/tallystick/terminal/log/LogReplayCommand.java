package org.tallystick.terminal.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.replay.ReplayPlan.Start;
import org.tallystick.archive.replay.ReplayRuns;
import org.tallystick.archive.replay.live.LivePlay;
import org.tallystick.archive.replay.live.PlayResult;
import org.tallystick.archive.replay.live.Speed;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.EngineTime;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally log replay}: runs logs through an engine again, and holds what comes of them against the record. */
@Command(
        name = "replay",
        description = {
            "Runs a node's log through an engine, from its oldest entry or a snapshot, and",
            "compares the events with the recorded ones, byte for byte. Stops at the first",
            "difference and shows it. Ends at the last entry known to be committed. Several",
            "nodes are replayed in parallel.",
            "",
            "With --speed, client sessions send the commands to a new exchange of one node at",
            "their original pace; then trades and market are compared. Not replayed:",
            "connections and their losses, cancel-on-disconnect, timer events, and messages",
            "that were not applied. In clock mode FLOW the market must be the same; in LOG,",
            "results that depend on time may differ. Sessions of different participants wait",
            "for each other's answers."
        },
        exitCodeList = {"0:done, no difference", "1:a difference, a log or record that ends early, or a failed replay"},
        footer = {
            "  tally log replay --dir c3/node-0 --dir c3/node-1 --dir c3/node-2",
            "  tally log replay --dir node-0 --to 2023-02-07T02:30:00Z --out half-past-ten",
            "  tally log replay --dir node-0 --from-snapshot latest --events --out later",
            "  tally log replay --dir node-0 --speed 10x --into fresh"
        })
final class LogReplayCommand extends TallyCommand {
    @Mixin
    private LogSources sources;

    @Option(
            names = "--from-snapshot",
            paramLabel = "latest|POSITION",
            description = "Begin with the newest snapshot, or with the one at that position of the log.")
    private String fromSnapshot;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description = "End after the last transaction up to this engine time, ISO-8601 with a zone.")
    private String toTime;

    @Option(
            names = "--to-position",
            paramLabel = "POSITION",
            description = "End at this position of the log; entries that end after it are not applied.")
    private Long toPosition;

    @Option(
            names = "--uncommitted",
            description = "Continue past what is known to be committed. A later leader may have discarded that part.")
    private boolean isUncommitted;

    @Option(names = "--no-compare", description = "Do not compare with the recorded events.")
    private boolean isNotCompared;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write trades.csv, book.csv and summary.json there; of several nodes each in a folder of its"
                    + " name.")
    private Path out;

    @Option(names = "--events", description = "With --out: also write events.txt, one line per event.")
    private boolean hasEvents;

    @Option(
            names = "--speed",
            paramLabel = "SPEED",
            description =
                    "Play into an exchange: 1x at the original pace, 10x ten times as fast, max as fast as possible.")
    private Speed speed;

    @Option(
            names = "--into",
            paramLabel = "DIR",
            description = "With --speed: folder of that exchange's data, which is kept; default: a temporary one.")
    private Path into;

    @Override
    public Integer call() throws IOException, InterruptedException {
        check(speed != null || into == null, "--into is for --speed");
        check(!hasEvents || out != null, "--events needs --out DIR");
        check(toPosition == null || toPosition >= 0, "--to-position must be 0 or more but was " + toPosition);
        ReplayPlan plan = plan();
        if (speed != null) {
            return play(plan);
        }
        List<NodeSource> nodes = sources.all();
        List<ReplayRuns.Outcome> outcomes;
        try (Progress progress = Progress.on(err(), "replaying", "bytes", 0)) {
            long names =
                    nodes.stream().map(LogReplayCommand::folderName).distinct().count();
            check(out == null || names == nodes.size(), "--out needs nodes whose folders have different names");
            outcomes = ReplayRuns.run(nodes, node -> planOf(plan, node, nodes.size()), progress);
        } finally {
            nodes.forEach(NodeSource::close);
        }
        outcomes.forEach(this::print);
        out().flush();
        return outcomes.stream().allMatch(ReplayRuns.Outcome::isGood) ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private int play(ReplayPlan plan) throws IOException {
        check(
                fromSnapshot == null && out == null && !isNotCompared,
                "--speed starts at the beginning and writes no files: leave out --from-snapshot, --out, --no-compare");
        PlayResult result;
        try (NodeSource node = sources.one();
                Progress progress = Progress.on(err(), "playing", "bytes", 0)) {
            result = new LivePlay(node, plan, speed, into, progress).run();
        }
        new ReplayText(out()).print(result);
        out().flush();
        return result.isSame() ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private ReplayPlan plan() {
        boolean isLatest = "latest".equals(fromSnapshot);
        boolean isNamed = fromSnapshot != null && !isLatest;
        check(
                !isNamed || fromSnapshot.matches("[0-9]{1,18}"),
                "--from-snapshot must be 'latest' or a position of the log but was '" + fromSnapshot + "'");
        return new ReplayPlan(
                isNamed ? Start.SNAPSHOT_AT : isLatest ? Start.LATEST_SNAPSHOT : Start.OLDEST,
                isNamed ? Long.parseLong(fromSnapshot) : 0,
                toPosition == null ? ReplayPlan.TO_THE_END : toPosition,
                toTime == null ? ReplayPlan.TO_THE_END : checked("--to: ", () -> EngineTime.parse(toTime)),
                isUncommitted,
                !isNotCompared,
                null,
                false);
    }

    private ReplayPlan planOf(ReplayPlan plan, NodeSource node, int nodes) {
        return out == null ? plan : plan.writing(nodes == 1 ? out : out.resolve(folderName(node)), hasEvents);
    }

    private static String folderName(NodeSource node) {
        return Path.of(node.name()).toAbsolutePath().normalize().getFileName().toString();
    }

    private void print(ReplayRuns.Outcome outcome) {
        if (outcome.failure() == null) {
            new ReplayText(out()).print(outcome.result());
        } else {
            sayAll(List.of(outcome.node(), "  " + outcome.failure(), "verdict: could not be replayed"));
        }
    }
}
