package org.tallystick.terminal.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.seal.Checkpoints;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportJson;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.node.storage.WholeFile;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally log verify}: checks everything that can be checked about what nodes recorded. */
@Command(
        name = "verify",
        description = {
            "Checks a node's record, and several nodes against each other: every frame and its checksum, log",
            "entries, event chain, snapshots and high-water mark. An engine also runs the log and must give the",
            "recorded events, byte for byte. It balances the ledger from the events, and prints a trial balance.",
            "Names each damage, its place and what to do. A running node is checked up to the last entry",
            "committed when the check began. docs/reference/verification.md lists what it can find."
        },
        exitCodeList = {
            "0:clean; there may be warnings and notes",
            "1:damage or a difference was found, or a folder cannot be read"
        },
        footer = {
            "  tally log verify --dir target/c3/node-0 --dir target/c3/node-1 --dir target/c3/node-2",
            "  tally log verify --dir /backup/node-0 --quick --json report.json"
        })
final class LogVerifyCommand extends TallyCommand {
    @Option(
            names = "--dir",
            paramLabel = "NODE_DIR",
            required = true,
            description = "Folder of a node, stopped or running, or of a backup; name all nodes of a cluster to compare"
                    + " them.")
    private List<Path> dirs = new ArrayList<>();

    @Option(names = "--quick", description = "Check the structure only; do not replay the log.")
    private boolean isQuick;

    @Option(names = "--last-complete", description = LogSources.LAST_COMPLETE)
    private boolean takesLastComplete;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the report to this file.")
    private Path json;

    @Option(
            names = "--checkpoint",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Also check the events against these signed checkpoints; a proof holds one, too.")
    private List<Path> checkpointFiles = new ArrayList<>();

    @Option(
            names = "--seal",
            paramLabel = "DIR",
            description =
                    "Folder of their seal; default: the one in a backup. Without --checkpoint, its newest one is checked.")
    private Path seal;

    @Option(names = "--public-key", paramLabel = "FILE", description = "Instead of --seal: the seal's public key.")
    private Path publicKey;

    @Option(names = "--salt", paramLabel = "FILE", description = "Instead of --seal: the seal's file 'salt'.")
    private Path salt;

    /** Holds the seal of a backup while it is checked. */
    private Path scratch;

    private Checkpoints checkpoints() throws IOException {
        if (seal != null) {
            check(
                    publicKey == null && salt == null,
                    "--seal has the public key and the salt: leave out --public-key and --salt");
            return Checkpoints.read(seal, checkpointFiles);
        }
        boolean isAsked = !checkpointFiles.isEmpty();
        if (isAsked && publicKey == null && salt == null) {
            for (Path dir : dirs.stream().filter(Backup::isOne).toList()) {
                scratch = scratch == null ? Files.createTempDirectory("tally-seal") : scratch;
                Path copy = scratch.resolve(SealFolder.NAME);
                if (Backup.open(dir, takesLastComplete, JobProgress.NONE)
                        .attachments()
                        .restoreSeal(copy)) {
                    return Checkpoints.read(copy, checkpointFiles);
                }
            }
        }
        check(
                isAsked == (publicKey != null) && isAsked == (salt != null),
                "--checkpoint needs --seal DIR, a backup that has the seal, or --public-key and --salt; these two need --checkpoint");
        return isAsked ? Checkpoints.read(publicKey, salt, checkpointFiles) : null;
    }

    @Override
    public Integer call() throws IOException {
        VerifyReport report;
        try (Progress progress = Progress.on(err(), "verifying", "bytes", 0)) {
            report = new RecordVerification(dirs, isQuick, progress)
                    .lastComplete(takesLastComplete)
                    .against(checkpoints())
                    .run();
        } finally {
            if (scratch != null) {
                IoUtil.delete(scratch.toFile(), true);
            }
        }
        sayAll(ReportText.lines(report));
        if (json != null) {
            WholeFile.write(json, ReportJson.of(report).toPrettyString() + "\n");
        }
        return report.verdict() == VerifyReport.Verdict.CLEAN ? ExitCodes.DONE : ExitCodes.FAILED;
    }
}
