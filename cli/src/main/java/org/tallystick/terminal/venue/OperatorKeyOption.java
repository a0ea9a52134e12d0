package org.tallystick.terminal.venue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.console.CommandTree;
import org.tallystick.terminal.console.SharedOptions;
import org.tallystick.venue.Venue;
import picocli.CommandLine.Option;

/** The key with which a command administers a venue; a mixin. */
final class OperatorKeyOption extends SharedOptions {
    @Option(
            names = "--key",
            paramLabel = "FILE",
            description =
                    "An operator's key with admin, money and market; default: TALLY_KEY, else the one in the venue's directory.")
    private Path key;

    /** Connects only when it is first used. */
    OperatorDesk desk(CommandTree commands, Path folder) {
        return new OperatorDesk(commands, folder, file(folder));
    }

    /** Throws on a host that does not hold the key. */
    void require(Venue venue) {
        check(
                !venue.isSpread() || Files.exists(file(venue.folder)),
                "This machine does not hold the operator's key " + LocalCluster.DEVELOPMENT_KEY
                        + ". Run the command on one that does, or give --key");
    }

    Path file(Path folder) {
        for (String variable : List.of("TALLY_SHARD", "TALLY_AS")) {
            check(
                    System.getenv().getOrDefault(variable, "").isEmpty(),
                    "This command acts as the operator, on all shards: unset " + variable);
        }
        String named = key == null ? System.getenv().getOrDefault("TALLY_KEY", "") : key.toString();
        check(named.isEmpty() || Files.isReadable(Path.of(named)), named + ": the key cannot be read");
        return named.isEmpty() ? folder.resolve(LocalCluster.DEVELOPMENT_KEY) : Path.of(named);
    }
}
