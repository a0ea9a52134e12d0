package org.tallystick.terminal.log;

import java.util.Locale;
import org.tallystick.archive.index.Checkpoint;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally log index}: makes or extends the checkpoint index of a log. */
@Command(
        name = "index",
        description = {
            "Builds the checkpoint index of a node's log, or extends it to the last committed entry. The index",
            "holds snapshots of the engine, from which book-at, order, session and explain start."
                    + " These commands also",
            "build it when they need it. It takes at most a quarter of the log's size, plus one snapshot. You can",
            "interrupt the command, and the next one continues. You can delete the index at any time."
        },
        exitCodeList = {"0:the index is complete", "1:it could not be built, or --check found damage and repaired it"},
        footer = {
            "  tally log index --dir target/c3/node-0",
            "  tally log index --dir /backup/node-0 --index /tmp/node-0.index --check"
        })
final class LogIndexCommand extends TallyCommand {
    @Mixin
    private LogSources sources;

    @Mixin
    private LogQueryCommands.IndexOptions indexOptions;

    @Option(names = "--rebuild", description = "Discard all snapshots and rebuild them.")
    private boolean isToRebuild;

    @Option(names = "--check", description = "Read all snapshots first, and rebuild damaged ones.")
    private boolean isToCheck;

    @Override
    public Integer call() {
        try (NodeSource node = sources.one()) {
            CheckpointIndex index = indexOptions.past(node, err()).index();
            check(index != null, "Name a folder for the index: --index DIR");
            if (isToRebuild) {
                index.clear();
            }
            boolean isSound;
            try (Progress job = progress("starting", "bytes").estimating("building the index " + index.folder)) {
                isSound = !isToCheck || isSound(index, job);
                int before = index.notes.size();
                if (!index.build(job)) {
                    throw new IllegalStateException(index.folder + " is being built by another process");
                }
                index.notes.subList(before, index.notes.size()).forEach(this::warn);
            }
            say(
                    "%s: %,d snapshots, %,d bytes, of %,d entries up to log position %,d",
                    index.folder,
                    index.checkpoints().size(),
                    index.storedBytes(),
                    index.builtEntries(),
                    index.builtTo());
            return isSound ? ExitCodes.DONE : ExitCodes.FAILED;
        }
    }

    private boolean isSound(CheckpointIndex index, Progress job) {
        Checkpoint damaged = index.check(job);
        if (damaged != null) {
            warn(String.format(
                    Locale.ROOT,
                    "the snapshot at log position %,d is damaged: it and the later ones are rebuilt",
                    damaged.logPosition()));
        }
        return damaged == null;
    }
}
