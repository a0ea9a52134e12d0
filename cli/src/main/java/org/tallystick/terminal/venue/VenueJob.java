package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.VenueDirectory;
import org.tallystick.venue.VenueFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command about the venue in a directory. An {@link IllegalArgumentException} is a mistake in its file. */
@Command
abstract class VenueJob extends TallyCommand {
    @Option(
            names = {"--dir", "--cluster"},
            paramLabel = "DIR",
            description =
                    "The venue's directory; default: TALLY_CLUSTER, else the current one if it has venue.conf, else ./venue.")
    private Path dir;

    abstract int run() throws IOException;

    @Override
    public final Integer call() throws IOException {
        try {
            return run();
        } catch (IllegalArgumentException e) {
            warn(e.getMessage());
            return ExitCodes.WRONG_USAGE;
        }
    }

    final VenueDirectory directory() {
        Path named = dir == null
                ? Objects.requireNonNullElse(ConnectionOptions.folderOfVariable(), VenueFolder.DEFAULT)
                : dir;
        return new VenueDirectory(
                named.endsWith(VenueFolder.FILE) ? named.toAbsolutePath().getParent() : named, dir);
    }

    final void report(String line) {
        say("%s", line);
    }
}
