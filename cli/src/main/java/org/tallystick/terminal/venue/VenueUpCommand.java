package org.tallystick.terminal.venue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.venue.HostStart;
import org.tallystick.venue.Supervisor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally venue up}. */
@Command(
        name = "up",
        description = {
            "Starts all that the venue file names, and waits until it is ready.",
            "It creates each part's participant and key. Repeat it after a crash, a reboot or an edit: it starts what is",
            "missing, stops what was removed, and restarts what changed, one by one. The parts outlive this command.",
            "Of several hosts, it starts this one. If the exchange still lacks other hosts, the start continues in the background."
        },
        exitCodeList = {
            "0:every part is ready, or this host waits for the others",
            "1:a part is not, and the end of its log is shown; the nodes' data or the backup is missing; another site has taken over; or a restart would lose the majority",
            "2:the file is wrong or unlike another host's, or a port is taken; nothing was changed"
        },
        footer = {"  tally venue up", "  tally venue up --restart http"})
final class VenueUpCommand extends VenueJob {
    @Option(
            names = "--restart",
            paramLabel = "PART",
            split = ",",
            description = "Also restart this part, this kind of part, or 'all'.")
    private List<String> restarts = List.of();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait at each step; default: ${DEFAULT-VALUE}.")
    private int timeout = 120;

    @Option(
            names = "--force",
            description =
                    "With hosts: restart a node although trading pauses, apply a file or key that differs from another"
                            + " host's, and start a restored node without the others.")
    private boolean isForced;

    @Option(names = HostStart.OPTION, hidden = true)
    private boolean awaitsHosts;

    @Mixin
    private OperatorKeyOption operator;

    @Override
    int run() throws IOException {
        check(timeout > 0, "--timeout " + timeout + ": expected 1 or more");
        try (OperatorDesk desk = operator.desk(commands(), directory().folder())) {
            Supervisor.Options options = new Supervisor.Options(restarts, Duration.ofSeconds(timeout), isForced);
            boolean isUp = new Supervisor(directory(), options, desk, this::report, this::warn).start(awaitsHosts);
            return isUp ? ExitCodes.DONE : ExitCodes.FAILED;
        }
    }
}
