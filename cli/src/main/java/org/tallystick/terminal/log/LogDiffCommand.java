package org.tallystick.terminal.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.tallystick.archive.diff.EngineDiff;
import org.tallystick.archive.diff.FolderDiff;
import org.tallystick.archive.diff.FolderDiffResult;
import org.tallystick.archive.diff.PlaceDiff;
import org.tallystick.archive.diff.RunDiff;
import org.tallystick.archive.diff.RunDiffResult;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.EngineTime;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally log diff}: what is different between two records, two places, two runs, or with another engine. */
@Command(
        name = "diff",
        description = {
            "Compares two nodes, two runs, two points in a log, or two builds of the engine.",
            "Two nodes of a cluster: logs, event streams, snapshots and high-water marks, byte for byte.",
            "Two nodes and --by-cause: two runs of the same commands, matched by session and message",
            "number. Shows which commands had different results, and for whom.",
            "One node and two --at: what changed between two points in its log.",
            "One node and --engine-classpath: another build of the engine runs the log in a separate",
            "process; its events are compared with the recorded ones."
        },
        exitCodeList = {
            "0:no difference",
            "1:a difference, nothing to compare, or the job failed; between two points: only if it failed"
        },
        footer = {
            "  tally log diff --dir c3/node-0 --dir c3/node-1",
            "  tally log diff --dir node-0 --at 2023-02-07T02:00:00Z --at 2023-02-07T02:05:00Z",
            "  tally log diff --dir before/node-0 --dir after/node-0 --by-cause --limit 5",
            "  tally log diff --dir node-0 --engine-classpath /opt/tally-next"
        })
final class LogDiffCommand extends TallyCommand {
    @Mixin
    private LogSources sources;

    @Option(
            names = "--at",
            paramLabel = "PLACE",
            description =
                    "A point in the log, twice: a position, or an engine time in ISO-8601 with a zone, which means"
                            + " after the last transaction up to it.")
    private List<String> places = new ArrayList<>();

    @Option(names = "--by-cause", description = "Match two runs by the commands that caused their events.")
    private boolean isByCause;

    @Option(
            names = "--engine-classpath",
            paramLabel = "PATH",
            description =
                    "Classes of another build, to go in front of this one's: jars, folders of classes, or folders of"
                            + " jars; separate several with the system's path separator.")
    private String engineClassPath;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Commands or orders shown of each kind; default: ${DEFAULT-VALUE}.")
    private int limit = 10;

    @Override
    public Integer call() throws IOException {
        check(limit >= 0, "--limit must be 0 or more but was " + limit);
        check(places.isEmpty() || places.size() == 2, "--at needs two points: give it twice");
        int forms = (places.isEmpty() ? 0 : 1) + (isByCause ? 1 : 0) + (engineClassPath == null ? 0 : 1);
        check(forms <= 1, "--at, --by-cause and --engine-classpath are mutually exclusive");
        try (Progress progress = Progress.on(err(), "comparing", "bytes", 0)) {
            if (!places.isEmpty()) {
                return places(progress);
            }
            return engineClassPath == null ? nodes(progress) : engine(progress);
        }
    }

    private int nodes(JobProgress progress) {
        List<NodeSource> nodes = sources.all();
        try {
            check(
                    nodes.size() == 2,
                    "Name two nodes: --dir NODE_DIR --dir NODE_DIR, or one with --at or --engine-classpath");
            if (isByCause) {
                RunDiffResult runs = RunDiff.compare(nodes.get(0), nodes.get(1), limit, progress);
                return print(
                        runs.lines(),
                        runs.isSame(),
                        runs.same() > 0,
                        "both runs gave the same results for the same commands");
            }
            FolderDiffResult folders = FolderDiff.compare(nodes.get(0), nodes.get(1), progress);
            return print(folders.lines(), folders.isSame(), folders.hasCommonPart(), "their common part is the same");
        } finally {
            nodes.forEach(NodeSource::close);
        }
    }

    private int places(JobProgress progress) {
        try (NodeSource node = sources.one()) {
            PlaceDiff.Result result =
                    PlaceDiff.compare(node, place(node, places.get(0)), place(node, places.get(1)), limit, progress);
            sayAll(result.lines());
            say(result.isSame() ? "the market is the same" : "the market differs");
            return ExitCodes.DONE;
        }
    }

    private int engine(JobProgress progress) throws IOException {
        try (NodeSource node = sources.one()) {
            check(node.path() != null, "--engine-classpath needs a node's folder: --dir NODE_DIR");
            EngineDiff.Result result = EngineDiff.compare(node, engineClassPath, limit, progress);
            List<String> lines = new ArrayList<>(result.diff().lines());
            lines.add(0, "engine: " + result.engine() + ", after the classes of " + engineClassPath);
            if (result.behind() > 0) {
                lines.add(String.format(
                        Locale.ROOT,
                        "after the end of the record the other engine gives events to %,d causes, not compared",
                        result.behind()));
            }
            return print(
                    lines, result.diff().isSame(), result.diff().same() > 0, "the other engine gives the same events");
        }
    }

    private int print(List<String> lines, boolean isSame, boolean hasCompared, String same) {
        sayAll(lines);
        say("verdict: %s", !isSame ? "different" : hasCompared ? same : "nothing could be compared");
        return isSame && hasCompared ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private long place(NodeSource node, String place) {
        if (place.matches("[0-9]{1,18}")) {
            return Long.parseLong(place);
        }
        return checked("--at: ", () -> ReplayPlan.positionAt(node, EngineTime.parse(place)));
    }
}
