package org.tallystick.terminal.backup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.Manifest;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Member;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** What the restores of a cluster and of a venue have in common; a mixin. */
public final class RestoreOptions extends SharedOptions {
    @Option(
            names = "--keys",
            paramLabel = "DIR",
            description =
                    "The private keys that you kept: a venue's 'keys' directory, or one with development.key, nodes.key and signing.key. Missing keys are created.")
    public Path keys;

    @Option(names = "--to-event", paramLabel = "N", description = "Restore no event after this one.")
    public Long toEvent;

    @Option(
            names = "--to-time",
            paramLabel = "TIME",
            converter = EngineTimeConverter.class,
            description = "Restore nothing after this engine time, ISO 8601 with a zone.")
    private Long toTimeNs;

    @Option(
            names = "--keep",
            paramLabel = "SIZE|AGE",
            description = "Copy only the newest part of the record, such as 200G or 30d; default: all.")
    private KeptPart keep;

    @Option(
            names = "--later",
            paramLabel = "FOLDER",
            description = "A node's old folder or another backup, which shows what is lost; can be repeated.")
    public List<Path> later = List.of();

    @Option(
            names = "--allow-weaker",
            description = "Accept settings that ask for less than the backup's: durability or message rates.")
    boolean allowsWeaker;

    @Option(
            names = "--reuse-target",
            description =
                    "Accept a directory or node settings that belonged to another exchange. Its keys then administer this one.")
    boolean reusesTarget;

    @Option(names = "--dry-run", description = "Verify, and say what would be restored and lost. Write nothing.")
    public boolean isDryRun;

    @Option(names = "--take-over", description = "After the loss of a site: also retire the old site forever.")
    public boolean takesOver;

    @Option(names = "--drill", description = "Practise: retire nobody, and give a venue its own backup and export.")
    public boolean isDrill;

    @Option(names = "--force", description = "With --take-over: even if the old site is running, and has a leader.")
    boolean isForced;

    @Option(
            names = "--sign-with",
            paramLabel = "FILE",
            description = "With --take-over: an operator's admin key, if the old site's own keys are lost.")
    Path signWith;

    @Option(
            names = "--old-members",
            paramLabel = "HOST:PORT,...",
            description = "With --take-over: addresses of the old site besides those in the backup.")
    private String moreOldMembers;

    /** Whether the old site is to be retired. */
    boolean fences() {
        return takesOver && !isDrill;
    }

    List<Member> oldMembers() {
        return moreOldMembers == null ? List.of() : Member.parse(moreOldMembers);
    }

    /** The last steps of a restore; the arguments follow the command. */
    public static List<String> openAdvice(String group, String arguments) {
        return List.of(
                "then: the market starts closed. Repeat the lost revocations and payments, withdrawals with --repeat",
                "last: tally " + group + " open " + arguments
                        + "   # cancels the restored orders, unless --keep-orders");
    }

    public void checkUsage() {
        check(
                fences() || !isForced && signWith == null && moreOldMembers == null,
                "--force, --sign-with and --old-members need --take-over, without --drill");
        check(
                checked("--old-members: ", this::oldMembers).stream()
                        .allMatch(old -> old.host().matches("[!-~]{1,253}")),
                "--old-members: expected host names or addresses");
        if (signWith != null) {
            checked("--sign-with: ", () -> SigningKey.read(signWith));
        }
        check(toEvent == null || toTimeNs == null, "--to-event and --to-time: give only one of them");
        check(toEvent == null || toEvent > 0, "--to-event " + toEvent + ": expected 1 or more");
        check(keys == null || Files.isDirectory(keys), "--keys " + keys + " is not a directory");
    }

    RecordSpan span(Backup backup, JobProgress progress) {
        long last = toEvent != null
                ? RecordSpan.positionOfEvent(backup, toEvent)
                : toTimeNs != null ? ReplayPlan.positionAt(backup, toTimeNs) : Long.MAX_VALUE;
        Bound kept = keep == null ? new Bound("all", 0, 0) : keep.of(backup);
        if (last < backup.committed()) {
            // The backup can then continue after the last whole increment that the nodes share with it.
            Manifest cut = backup.manifestAt(last - 1);
            kept = new Bound(
                    kept.reason(),
                    Math.min(kept.log(), Math.max(0, cut.log().from() - 1)),
                    Math.min(kept.events(), Math.max(0, cut.events().from() - 1)));
        }
        return RecordSpan.of(backup, last, kept, progress);
    }
}
