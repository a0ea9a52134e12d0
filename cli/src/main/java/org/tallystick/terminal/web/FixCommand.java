package org.tallystick.terminal.web;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.base.OwnerOnly;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.common.TokenSync;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.session.ScheduleOptions;
import org.tallystick.terminal.console.ClusterWait;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally fix}: runs one FIX gateway until Ctrl-C. */
@Command(
        name = "fix",
        subcommands = {FixCommand.DictionaryCommand.class, FixOrderCommand.class, FixSettingsCommand.class},
        description = {
            "Serves FIX 4.4: orders, market data and drop copies. docs/clients/fix.md has the rules of engagement.",
            "Any gateway takes over any session with its sequence numbers, so each may be killed at any moment.",
            "By default it listens on 127.0.0.1:9878, and --data is 'gateway' in the cluster's directory."
                    + " That holds the",
            "message log, and API tokens that the exchange's log lacks."
        },
        footer = {"  tally fix --cluster target/c3 --port 9878", "  tally gateway token new ALICE --cluster target/c3"},
        exitCodeList = {
            "1:it could not start, or could not continue",
            "3:it ran out of heap, by default 3 GB; -J-Xmx gives it more",
            "130:stopped by Ctrl-C"
        })
public final class FixCommand extends ServerCommand {
    @Mixin
    private GatewayOptions server;

    @Option(
            names = "--max-sessions",
            paramLabel = "N",
            description = "Further logons are rejected; default: ${DEFAULT-VALUE}.")
    private int maxSessions = FixConfig.MAX_SESSIONS;

    @Option(
            names = "--message-log",
            paramLabel = "FILE",
            description =
                    "Every message, without passwords; 'none' for no log. Default: fix/messages-PORT.log in --data.")
    private Path messageLog;

    @Option(
            names = "--schedule",
            paramLabel = "[NAME=]SCHEDULE",
            description =
                    "Resets sequence numbers daily or weekly, such as 00:00, '08:00-17:30 Europe/London' or 'Sun 17:00-Fri 17:00';"
                            + " 'none' ends that. For a participant or SenderCompID, or else for all; repeatable. Default: each session keeps its own.")
    private List<String> schedules = new ArrayList<>();

    @Mixin
    private MetricsPages pages;

    private InetSocketAddress address;

    /** {@code tally fix dictionary}. */
    @Command(
            name = "dictionary",
            description = "Prints the gateway's dictionary in the form of QuickFIX: FIX44.xml, with the extra tags.",
            footer = "  tally fix dictionary > TALLYSTICK44.xml")
    static final class DictionaryCommand extends TallyCommand {
        @Override
        public Integer call() {
            say("%s", FixDictionary.xml().stripTrailing());
            return ExitCodes.DONE;
        }
    }

    @Override
    public Integer call() throws Exception {
        ServerCertificate certificate = server.certificate();
        checkOptions(certificate);
        Path logFile = logFile(server.folder(connection), address.getPort());
        pages.uses(logFile == null ? null : logFile.toAbsolutePath().getParent())
                .shows(certificate);
        return run(
                pages,
                "Metrics      ",
                STOP_TIMEOUT,
                () -> pages.retryingWrites(stop::isDone, this::log, () -> serve(certificate, logFile)));
    }

    @Override
    public void checkOptions(ServerCertificate certificate) {
        checked("", () -> ScheduleOptions.parse(schedules));
        address = new InetSocketAddress(server.host(), server.port(FixConfig.PORT));
        checked("", () -> FixConfig.checked(address, certificate != null || server.allowsPlain(), maxSessions));
    }

    private int serve(ServerCertificate tls, Path logFile) throws IOException, InterruptedException {
        // Somebody who names a stopped cluster of this machine has forgotten to start it. A supervisor has not.
        RemoteExchange.Builder way = pages.isGiven() ? connection.patientBuilder() : connection.builder();
        ClusterWait wait = new ClusterWait(stop::isDone, pages::notReady, this::log);
        Path folder = server.folder(connection);
        try (RemoteExchange exchange = wait.untilRouted(way::open)) {
            if (folder != null) {
                exchange.takeovers().keepIn(OwnerOnly.claimDirectory(folder), this::log);
            }
            wait.awaitLeader(exchange);
            connection.ensureGenesis(exchange);
            FixConfig config = new FixConfig(
                    exchange,
                    connection.participant(exchange),
                    folder,
                    address,
                    tls,
                    server.allowsPlain(),
                    maxSessions,
                    logFile,
                    this::log,
                    ScheduleOptions.parse(schedules));
            try (FixGateway gateway = FixGateway.launch(config);
                    TokenSync mover = folder == null
                            ? null
                            : new TokenSync(folder, gateway.tokens(), participant -> true, gateway::send, this::log)) {
                if (mover != null) {
                    mover.start();
                }
                pages.metrics(gateway::metrics);
                pages.readiness(gateway::obstacle);
                pages.liveness(gateway::stall);
                say("FIX 4.4      %s:%d%s", server.host(), gateway.address().getPort(), tls == null ? "" : " with TLS");
                say(
                        "Log on       to %s, with a signature or a token from: tally gateway token new PARTICIPANT",
                        FixFields.COMP_ID);
                schedules.forEach(
                        schedule -> say("Schedule     %s; 'tally fix settings' prints a client's settings", schedule));
                say("Message log  %s", logFile == null ? "none" : logFile);

                say("Ctrl-C stops the gateway.");
                awaitEnd(gateway.ended(), () -> watch(tls));
                pages.notReady("it is stopping");
            }
        }
        say("The gateway has stopped. Its sessions can continue at any other.");
        return ExitCodes.DONE;
    }

    private Path logFile(Path folder, int port) {
        if (messageLog != null) {
            return "none".equals(messageLog.toString()) ? null : messageLog;
        }
        // Gateways that share a folder must not share a file.
        String name = port == 0 ? "process-" + ProcessHandle.current().pid() : Integer.toString(port);
        return folder == null ? null : folder.resolve("fix").resolve("messages-" + name + ".log");
    }
}
