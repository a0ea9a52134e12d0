package org.tallystick.terminal.log;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import org.agrona.CloseHelper;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.listing.ListingJson;
import org.tallystick.archive.listing.NodeLister;
import org.tallystick.archive.listing.NodeListing;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.EngineTime;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally log ls}: what nodes have recorded. */
@Command(
        name = "ls",
        description = {
            "Summarizes a node's record: health, log, event stream, terms, snapshots,",
            "positions, times, sizes and the high-water mark. Reads only the beginning and end",
            "of each recording, unless --check is given."
        },
        exitCodeList = {"0:nothing wrong was found", "1:something is wrong, or could not be read"},
        footer = {"  tally log ls --dir node-0", "  tally log ls --check --json --dir node-0 --dir node-1"})
final class LogLsCommand extends TallyCommand {
    @Mixin
    private LogSources sources;

    @Option(names = "--check", description = "Read everything, and count the log's entries.")
    private boolean isEverything;

    @Option(names = "--json", description = "Print one JSON object per line for each node.")
    private boolean isJson;

    @Override
    public Integer call() {
        List<NodeSource> nodes = sources.all();
        PrintWriter out = out();
        boolean isGood = true;
        try {
            for (NodeSource node : nodes) {
                NodeListing listing = list(node);
                isGood &= listing.isGood();
                if (isJson) {
                    out.println(ListingJson.of(listing));
                } else {
                    if (node != nodes.get(0)) {
                        out.println();
                    }
                    print(listing, node instanceof Backup);
                }
                out.flush();
            }
        } finally {
            CloseHelper.quietCloseAll(nodes);
        }
        return isGood ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private NodeListing list(NodeSource node) {
        try (Progress progress = Progress.on(err(), "reading " + node.name(), "bytes", 0)) {
            return NodeLister.list(node, isEverything, progress);
        }
    }

    private void print(NodeListing listing, boolean isBackup) {
        say("%s: %s", listing.name(), isBackup ? "a backup" : listing.isLive() ? "a node runs on it" : "stopped");
        say("health        %s", listing.health());
        if (!listing.isGood()) {
            listing.problems().stream().skip(1).forEach(problem -> say("              %s", problem));
        }
        if (listing.clusterId() != 0) {
            say(
                    "cluster       %016x%s",
                    listing.clusterId(),
                    listing.memberId() == NodeListing.UNKNOWN ? "" : ", member " + listing.memberId());
        }
        if (listing.diskBytes() != NodeListing.UNKNOWN) {
            say("on the disk   %,d bytes", listing.diskBytes());
        }
        if (listing.log() != null) {
            NodeListing.LogLine log = listing.log();
            say(
                    "log           %,d to %,d, committed up to %,d%s",
                    log.beginPosition(),
                    log.endPosition(),
                    log.committed(),
                    log.entries() == NodeListing.UNKNOWN
                            ? ""
                            : String.format(Locale.ROOT, ", %,d entries", log.entries()));
            say("log time      %s to %s", time(log.firstTimeNs()), time(log.lastTimeNs()));
        }
        if (listing.events() != null) {
            NodeListing.EventsLine events = listing.events();
            say(
                    "events        %,d, up to position %,d, of log position %,d, running hash %016x",
                    events.events(), events.endPosition(), events.logPosition(), events.runningHash());
            say("engine time   %s to %s", time(events.firstEngineTimeNs()), time(events.lastEngineTimeNs()));
        }
        if (listing.mark() != null) {
            say(
                    "high water    log %,d, events %,d at %,d, noted at %s%s",
                    listing.mark().logPosition(),
                    listing.mark().eventSeq(),
                    listing.mark().eventPosition(),
                    time(listing.mark().notedAtNs()),
                    listing.mark().isSynced() ? "" : ", not forced to the disk");
        }
        tables(listing);
    }

    private void tables(NodeListing listing) {
        TextTable recordings = new TextTable("recording", "holds", "begin", "end", "files", "bytes of files", "ended");
        for (NodeListing.RecordingLine line : listing.recordings()) {
            String ended = line.isStopped() ? "gracefully" : "open";
            recordings.row(
                    line.id(),
                    line.what(),
                    line.beginPosition(),
                    line.endPosition(),
                    line.files(),
                    line.fileBytes(),
                    ended);
        }
        print(recordings, "holds", "ended");
        TextTable terms = new TextTable("term", "leader", "begin", "end", "began at");
        listing.terms()
                .forEach(line -> terms.row(
                        line.id(), line.leader(), line.beginPosition(), line.endPosition(), time(line.timeNs())));
        print(terms, "began at");
        TextTable snapshots = new TextTable("snapshot at", "after event", "bytes", "state");
        listing.snapshots()
                .forEach(line -> snapshots.row(line.logPosition(), line.lastSeq(), line.bytes(), line.state()));
        print(snapshots, "state");
    }

    private void print(TextTable table, String... left) {
        if (!table.isEmpty()) {
            out().println();
            sayAll(table.lines(left));
        }
    }

    private static String time(long ns) {
        return ns == NodeListing.UNKNOWN ? "-" : EngineTime.text(ns);
    }
}
