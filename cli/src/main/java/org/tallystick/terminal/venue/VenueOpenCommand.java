package org.tallystick.terminal.venue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.venue.HostNote;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally venue open}. */
@Command(
        name = "open",
        description = {
            "Opens the market after a restore, and cancels the restored orders.",
            "First repeat the revocations and payments that were lost. It opens all shards."
        },
        exitCodeList = {"0:it is open, now or already", "1:it is down or retired, or rejected the key", "2:usage error"
        },
        footer = {"  tally venue open", "  tally venue open --keep-orders"})
final class VenueOpenCommand extends VenueJob {
    @Option(
            names = "--keep-orders",
            description = "Keep the restored orders, which their owners may have cancelled since.")
    private boolean keepsOrders;

    @Mixin
    private OperatorKeyOption operator;

    @Override
    int run() throws IOException {
        if (HostNote.read(directory().folder()).isPresent()) {
            operator.require(directory().readApplied());
        }
        List<String> words = new ArrayList<>(List.of(
                "cluster",
                "open",
                "--dir=" + directory().folder(),
                "--key=" + operator.file(directory().folder())));
        if (keepsOrders) {
            words.add("--keep-orders");
        }
        return commands().take(words).setOut(out()).setErr(err()).execute(words.toArray(String[]::new));
    }
}
