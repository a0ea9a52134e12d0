package org.tallystick.terminal.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.tallystick.node.consensus.ClockRule;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.status.ClockText;
import org.tallystick.node.storage.ClockNotes;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally clock accept}: the operator's consent to a start after a long gap. */
@Command(
        name = "accept",
        description = {
            "Confirms the time to nodes that wait after a long gap.",
            "A node does not lead if its clock is more than maxClockGap beyond the log's last time. Its log and its",
            "status show this command. Check the time by another clock first: orders and schedules expire up to it.",
            "One node of a cluster is enough. The consent holds for this gap only, and can be repeated."
        },
        exitCodeList = {"0:accepted, or no node waits", "1:TIME fits the clock of no waiting node", "2:usage error"},
        footer = {"  tally clock accept 2027-03-01T08:00:00Z --dir target/c3"})
public final class ClockAcceptCommand extends TallyCommand {
    @Parameters(paramLabel = "TIME", description = "The present time to within a day, such as 2027-03-01T08:00:00Z.")
    private String time;

    @Option(
            names = {"--dir", "--cluster"},
            paramLabel = "DIR",
            description =
                    "Folder of a cluster, of shards or of a venue, or the data folder of one node; default: TALLY_CLUSTER.")
    private Path dir;

    @Mixin
    private LocalShardOption shard;

    @Override
    public Integer call() throws IOException {
        long timeNs = checked("", this::timeNs);
        Path named = dir == null ? ConnectionOptions.folderOfVariable() : dir;
        check(named != null, "Missing required option: '--dir=DIR', or the variable TALLY_CLUSTER");
        boolean isAnyWaiting = false;
        boolean isAnyAccepted = false;
        for (Path folder : nodeFolders(named)) {
            ClockNotes notes = new ClockNotes(folder);
            ClockNotes.Warning gap =
                    notes.warning().filter(ClockNotes.Warning::needsConsent).orElse(null);
            isAnyWaiting |= gap != null;
            if (gap != null && ClockRule.covers(timeNs, gap.clockNs(), gap.logTimeNs())) {
                notes.accept(timeNs);
                isAnyAccepted = true;
                say(
                        "%s: accepted the gap from %s to %s",
                        folder, ClockText.time(gap.logTimeNs()), ClockText.time(gap.clockNs()));
            } else if (gap != null) {
                warn(folder + ": not accepted, because this node's clock showed " + ClockText.time(gap.clockNs())
                        + ". If " + time + " is right, correct that clock");
            }
        }
        if (!isAnyWaiting) {
            say("no node in %s waits for consent; nothing was changed", named);
        } else if (isAnyAccepted) {
            say("Running nodes continue now. If 'tally venue up' or 'tally cluster start' has failed, repeat it.");
        }
        return isAnyWaiting && !isAnyAccepted ? ExitCodes.FAILED : ExitCodes.DONE;
    }

    private long timeNs() {
        try {
            return Duration.between(Instant.EPOCH, OffsetDateTime.parse(time).toInstant())
                    .toNanos();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(time + ": expected the present time, such as 2027-03-01T08:00:00Z", e);
        }
    }

    private List<Path> nodeFolders(Path named) {
        if (new LogEntries(named.resolve("cluster")).exist()) {
            return List.of(named);
        }
        return shard.clusters(named).stream()
                .flatMap(each -> LocalCluster.open(each.cluster()).nodesHere().stream())
                .map(LocalNode::folder)
                .toList();
    }
}
