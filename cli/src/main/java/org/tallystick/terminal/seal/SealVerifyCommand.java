package org.tallystick.terminal.seal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.seal.Checkpoints;
import org.tallystick.archive.source.Text;
import org.tallystick.base.Failures;
import org.tallystick.client.EventText;
import org.tallystick.client.seal.ConsistencyProof;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.Proven;
import org.tallystick.client.seal.SealException;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SealText;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.node.storage.TextInput;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally seal verify}: checks checkpoints and proofs without a connection, and says what they show. */
@Command(
        name = "verify",
        description = {
            "Checks checkpoints and proofs, and says what they show.",
            "It needs only the files and the seal's public key, and connects to nothing."
        },
        exitCodeList = {"0:all are valid", "1:one is not valid, or cannot be read"},
        footer = {
            "  tally seal verify --public-key public-key --instruments assets.json fill-4711.tlog-proof",
            "  tally seal verify --public-key public-key --since kept-checkpoint consistency"
        })
final class SealVerifyCommand extends TallyCommand {
    private static final String SMALLEST_UNITS =
            "Prices, quantities and amounts are in their smallest units, without a decimal point.";

    @Option(
            names = "--public-key",
            paramLabel = "FILE",
            required = true,
            description = "The seal's public key, as you got and kept it.")
    private Path keyFile;

    @Option(
            names = "--since",
            paramLabel = "FILE",
            description = "For a consistency proof: the checkpoint that you kept, or a proof that holds it.")
    private Path keptFile;

    @Option(
            names = "--since-key",
            paramLabel = "FILE",
            description = "The public key for --since, if the signing key has changed since then.")
    private Path keptKeyFile;

    @Option(
            names = "--instruments",
            paramLabel = "FILE",
            description =
                    "Show fills with the symbols and decimals in this JSON from a gateway: one instrument, or a list. They are not proven.")
    private Path instrumentsFile;

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "A checkpoint, the proof of an event, or a consistency proof.")
    private List<Path> files = List.of();

    private List<InstrumentUnits> instruments = List.of();

    @Override
    public Integer call() throws IOException {
        SealKey key = SealText.read(keyFile, TextInput::new, SealKey::parse);
        check(keptKeyFile == null || keptFile != null, "--since-key needs --since");
        SealKey keptKey = keptKeyFile == null ? key : SealText.read(keptKeyFile, TextInput::new, SealKey::parse);
        SignedCheckpoint kept = keptFile == null ? null : Checkpoints.verifiedBy(keptFile, keptKey::forOrigin);
        instruments = instrumentsFile == null ? List.of() : InstrumentUnits.read(instrumentsFile);
        int exitCode = ExitCodes.DONE;
        for (Path file : files) {
            try {
                List<String> lines = SealText.read(file, TextInput::new, text -> verify(text, key, kept, keptKey));
                say("VALID %s", file);
                lines.forEach(line -> say("  %s", line));
            } catch (SealException | UncheckedIOException e) {
                say("NOT VALID %s", Failures.messageOf(e));
                exitCode = ExitCodes.FAILED;
            }
        }
        return exitCode;
    }

    private List<String> verify(String text, SealKey key, SignedCheckpoint kept, SealKey keptKey) {
        if (text.startsWith(ConsistencyProof.HEAD)) {
            ConsistencyProof proof = ConsistencyProof.parse(text);
            if (kept == null) {
                throw new SealException(
                        "is a consistency proof: name your checkpoint of " + proof.oldSize() + " events with --since");
            }
            String origin = proof.checkpoint().origin();
            proof.verify(key.forOrigin(origin), kept, keptKey.forOrigin(kept.origin()));
            return List.of(
                    signed(proof.checkpoint()),
                    Text.of(
                                    "It begins with the %,d events of the kept checkpoint, unchanged and in order.",
                                    kept.size())
                            + (origin.equals(kept.origin())
                                    ? ""
                                    : " It is of a new generation, as after a restore: later events of the earlier one may be lost."));
        }
        if (kept != null) {
            throw new SealException("is not a consistency proof, so it shows nothing about the checkpoint of --since");
        }
        if (!text.startsWith(InclusionProof.HEAD)) {
            SignedCheckpoint checkpoint = SignedCheckpoint.parse(text);
            key.verify(checkpoint);
            return List.of(signed(checkpoint));
        }
        InclusionProof proof = InclusionProof.parse(text);
        Proven proven = proof.verify(key);
        List<String> lines = new ArrayList<>(List.of(
                signed(proof.checkpoint()),
                Text.of("It has event %d, at %s:", proven.seq(), EngineTime.text(proven.engineTimeNs()))));
        lines.addAll(proven instanceof Proven.Fill fill ? describe(fill) : describe((Proven.Event) proven));
        return lines;
    }

    private static String signed(SignedCheckpoint checkpoint) {
        return Text.of("%s has signed a record of %,d events.", checkpoint.origin(), checkpoint.size());
    }

    private List<String> describe(Proven.Fill fill) {
        InstrumentUnits sealed = InstrumentUnits.smallest(fill.instrumentId());
        List<InstrumentUnits> stated = instruments.stream()
                .filter(each -> each.id() == fill.instrumentId())
                .toList();
        if (stated.size() == 1) {
            return describe(
                    fill,
                    stated.get(0),
                    "Symbols and decimals are from " + instrumentsFile + ", and are not proven.",
                    "Proven, in smallest units: " + sealed.trade(fill) + ".");
        }
        return describe(
                fill,
                sealed,
                SMALLEST_UNITS,
                Text.of(
                        "For symbols and decimals, save a gateway's /api/v1/assets/instrument:%d, and name it with --instruments.%s",
                        fill.instrumentId(),
                        instrumentsFile == null
                                ? ""
                                : Text.of(" %s has %d instruments with that id.", instrumentsFile, stated.size())));
    }

    private static List<String> describe(Proven.Fill fill, InstrumentUnits units, String unitsNote, String lastLine) {
        return List.of(
                Text.of(
                        "  In trade %d, account %d %s %s.",
                        fill.tradeId(), fill.accountId(), fill.isBuy() ? "bought" : "sold", units.trade(fill)),
                Text.of(
                        "  Its order %d, client id %s, had %s left. The proof does not show the other side.",
                        fill.orderId(),
                        fill.clOrdText().isEmpty() ? fill.clOrdId() : fill.clOrdText(),
                        units.quantity(fill.leavesQty())),
                unitsNote,
                lastLine);
    }

    private static List<String> describe(Proven.Event event) {
        UnsafeBuffer message = new UnsafeBuffer(event.message());
        int templateId = new MessageHeaderDecoder().wrap(message, 0).templateId();
        return List.of("  " + new EventText().event(templateId, message, 0), SMALLEST_UNITS);
    }
}
