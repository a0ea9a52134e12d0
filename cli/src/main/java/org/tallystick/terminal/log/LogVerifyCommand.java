package org.tallystick.terminal.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportJson;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.SealEvidence;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SealText;
import org.tallystick.node.storage.TextInput;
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
            "A backup is checked against its seal; the report names the key, the sealed events and the unsealed tail.",
            "Names each damage, its place and what to do. A running node is checked up to the last entry",
            "committed when the check began. docs/reference/verification.md lists what it can find."
        },
        exitCodeList = {
            "0:clean; there may be warnings and notes",
            "1:damage or a difference was found, or a folder, seal or key cannot be checked"
        },
        footer = {
            "  tally log verify --dir target/c3/node-0 --dir target/c3/node-1 --dir target/c3/node-2",
            "  tally log verify --dir /backup --public-key public-key --json report.json"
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
            names = "--public-key",
            paramLabel = "FILE",
            description = "Your own copy of the seal's public key. Without it, the key in the seal is taken on trust.")
    private Path publicKey;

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
                    "Folder of the seal; default: the one in a backup. With --checkpoint, only those are checked.")
    private Path seal;

    @Option(
            names = "--salt",
            paramLabel = "FILE",
            description = "The seal's file 'salt', to check --checkpoint with --public-key where no seal is at hand.")
    private Path salt;

    @Override
    public Integer call() throws IOException {
        check(salt == null || seal == null, "--seal has the salt: leave out --salt");
        check(
                salt == null || publicKey != null && !checkpointFiles.isEmpty(),
                "--salt needs --checkpoint and --public-key");
        SealKey key = publicKey == null ? null : SealText.read(publicKey, TextInput::new, SealKey::parse);
        VerifyReport report;
        try (Progress progress = Progress.on(err(), "verifying", "bytes", 0)) {
            report = new RecordVerification(dirs, isQuick, progress)
                    .lastComplete(takesLastComplete)
                    .against(new SealEvidence(seal, key, salt, checkpointFiles))
                    .run();
        }
        sayAll(ReportText.lines(report));
        if (json != null) {
            WholeFile.write(json, ReportJson.of(report).toPrettyString() + "\n");
        }
        return report.verdict() == VerifyReport.Verdict.CLEAN ? ExitCodes.DONE : ExitCodes.FAILED;
    }
}
