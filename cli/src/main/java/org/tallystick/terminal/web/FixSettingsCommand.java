package org.tallystick.terminal.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.session.SessionSchedule;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally fix settings}. */
@Command(
        name = "settings",
        description = {
            "Prints a settings file for QuickFIX C++ and QuickFIX/J, and writes the dictionary that it names.",
            "The API token is taken from TALLY_TOKEN."
        },
        footer = "  tally fix settings ALICE --schedule 00:00 > alice.cfg")
final class FixSettingsCommand extends TallyCommand {
    @Parameters(paramLabel = "SENDER", description = "SenderCompID: the participant, or PARTICIPANT.name.")
    private String compId;

    @Option(
            names = "--schedule",
            paramLabel = "SCHEDULE",
            required = true,
            description = "The session's schedule, as the gateways have it. 'none' does not suit QuickFIX C++ 1.15.")
    private String schedule;

    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "The gateways, in the order in which they are tried; default: ${DEFAULT-VALUE}.",
            defaultValue = "127.0.0.1:" + FixConfig.PORT)
    private List<String> gateways;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "For the dictionary and the client's message store; default: the current directory.")
    private Path folder = Path.of("");

    @Override
    public Integer call() throws IOException {
        SessionSchedule periods =
                "none".equals(schedule) ? null : checked("--schedule: ", () -> SessionSchedule.parse(schedule));
        List<String> hosts = checked("--connect: ", () -> hosts(gateways));
        String token = Objects.requireNonNullElse(System.getenv("TALLY_TOKEN"), "TOKEN");
        settings(hosts, compId, periods, token, Files.createDirectories(folder.toAbsolutePath()))
                .forEach(line -> say("%s", line));
        return ExitCodes.DONE;
    }

    /** The lines that name the gateways. */
    static List<String> hosts(List<String> gateways) {
        List<String> lines = new ArrayList<>();
        for (String gateway : gateways) {
            if (!gateway.matches("\\S+:\\d{1,5}")) {
                throw new IllegalArgumentException("expected HOST:PORT, not '" + gateway + "'");
            }
            String number = lines.isEmpty() ? "" : Integer.toString(lines.size() / 2);
            int colon = gateway.lastIndexOf(':');
            lines.add("SocketConnectHost" + number + "=" + gateway.substring(0, colon));
            lines.add("SocketConnectPort" + number + "=" + gateway.substring(colon + 1));
        }
        return lines;
    }

    /** The schedule may be null. The engines send no password by themselves, except QuickFIX/J with LogonTag. */
    static List<String> settings(List<String> hosts, String compId, SessionSchedule schedule, String token, Path folder)
            throws IOException {
        Path dictionary = Files.writeString(folder.resolve("TALLYSTICK44.xml"), FixDictionary.xml());
        List<String> lines = new ArrayList<>(List.of("[DEFAULT]", "ConnectionType=initiator"));
        lines.addAll(hosts);
        lines.addAll(List.of("HeartBtInt=30", "ReconnectInterval=1"));
        lines.addAll(
                schedule == null
                        ? List.of("# QuickFIX C++ 1.15 ignores this, and needs a schedule.", "NonStopSession=Y")
                        : schedule.quickFixSettings());
        lines.addAll(List.of(
                "FileStorePath=" + folder.resolve("quickfix"),
                "DataDictionary=" + dictionary,
                "[SESSION]",
                "BeginString=FIX.4.4",
                "SenderCompID=" + compId,
                "TargetCompID=" + FixFields.COMP_ID,
                "# QuickFIX/J sends this tag by itself. In other engines, set Password(554) in toAdmin.",
                "LogonTag=554=" + token));
        return lines;
    }
}
