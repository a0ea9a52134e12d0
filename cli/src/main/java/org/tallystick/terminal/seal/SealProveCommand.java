package org.tallystick.terminal.seal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.tallystick.archive.proof.EventRange;
import org.tallystick.archive.proof.NoProofException;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.seal.Checkpoints;
import org.tallystick.archive.seal.RecordedRange;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.base.OwnerOnly;
import org.tallystick.client.seal.ConsistencyProof;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.node.storage.StorageException;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally seal prove}: makes a proof against the newest checkpoint. */
@Command(
        name = "prove",
        description = {
            "Proves that the newest checkpoint has an event, or that it extends an earlier checkpoint.",
            "It needs the seal's folder, but not its signing key. Participants get their proofs from a gateway."
        },
        exitCodeList = {
            "0:the proof was made",
            "1:the event is not sealed, or purged; or the checkpoint is not extended"
        },
        footer = {
            "  tally seal prove --cluster target/c3 --event 4711 --side buy --out fill.tlog-proof",
            "  tally seal prove --seal seal --dir /backup/c3 --event 12",
            "  tally seal prove --seal seal --since kept-checkpoint --out consistency"
        })
final class SealProveCommand extends TallyCommand {
    @Mixin
    private SealOptions options;

    @Option(
            names = "--event",
            paramLabel = "SEQ",
            description = "Number of the event. The proof shows all of it, and its cause.")
    private Long seq;

    @Option(
            names = "--side",
            paramLabel = "buy|sell",
            description = "Of a trade, show only this side. Such a proof may go to the trader.")
    private String side;

    @Option(
            names = "--since",
            paramLabel = "FILE",
            description = "Or an earlier checkpoint, or a proof that holds one.")
    private Path kept;

    @Option(names = "--out", paramLabel = "FILE", description = "Write the proof there; default: standard output.")
    private Path file;

    @Override
    public Integer call() throws IOException {
        check(seq == null != (kept == null), "What is to be proved? Give either --event SEQ or --since FILE");
        check(seq == null || seq > 0, "--event " + seq + ": events are numbered from 1");
        check(side == null || seq != null, "--side is for --event");
        check(side == null || side.matches("(?i)buy|sell"), "--side '" + side + "': expected buy or sell");
        if (seq != null) {
            options.requireEvents();
        }
        SealFolder seal = SealFolder.openNamed(options.folder());
        EventRange events = options.hasEvents() ? new RecordedRange(options.records()) : null;
        String proof = seq == null ? consistency(seal, events) : inclusion(seal, events);
        if (file == null) {
            // The signed dash must stay UTF-8, whatever the terminal's encoding is.
            System.out.writeBytes(proof.getBytes(StandardCharsets.UTF_8));
            System.out.flush();
        } else {
            OwnerOnly.createDirectory(file.toAbsolutePath().getParent());
            Files.writeString(OwnerOnly.claimFile(file), proof);
            say(
                    "%s has the proof, against the checkpoint of %,d events.",
                    file, seal.state().size());
        }
        return ExitCodes.DONE;
    }

    private String inclusion(SealFolder seal, EventRange events) {
        try {
            return seal.inclusion(seq, part(), events).text();
        } catch (NoProofException e) {
            if (e.reason() == NoProofException.Reason.SEAL_MISMATCH) {
                try (NodeSource node = options.records().get(0).get()) {
                    seal.state().origin().requireCluster(EventReader.clusterId(node));
                } catch (NodeLostException | StorageException unread) {
                    e.addSuppressed(unread);
                }
            }
            throw e;
        }
    }

    private Leaves.Part part() {
        return side == null ? Leaves.Part.WHOLE : Leaves.Part.valueOf(side.toUpperCase(Locale.ROOT));
    }

    private String consistency(SealFolder seal, EventRange events) {
        SealGenerations generations = new SealGenerations(seal);
        SignedCheckpoint earlier = Checkpoints.verifiedBy(kept, generations::keyOf);
        generations.requireCarriedOver(earlier.origin(), earlier.size());
        ConsistencyProof proof = seal.consistency(earlier.size(), events);
        proof.verify(seal.key(), earlier, generations.keyOf(earlier.origin()));
        if (!earlier.origin().equals(seal.checkpoint().origin())) {
            warn("the seal has begun a new generation, as after a restore, with all events of this checkpoint: "
                    + seal.checkpoint().origin());
        }
        return proof.text();
    }
}
