package org.tallystick.terminal.venue;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.store.PostgresSettings;
import org.tallystick.node.NodeSettings;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartFiles;
import org.tallystick.venue.PartKey;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.PartProcess;
import org.tallystick.venue.Priorities;
import org.tallystick.venue.SecretsFile;
import org.tallystick.venue.UnitUser;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueChecks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue units}. */
@Command(
        name = "units",
        description = {
            "Prints systemd units that run the venue.",
            "There is a service for each part, and a target for all. Before you start them, run 'venue up' and 'venue down'",
            "once, to create the nodes' settings and the keys. The services are sandboxed, have a watchdog, and run as the",
            "venue's owner. If that is root, they run as the user tallystick, and this command says how to create it.",
            "With several hosts, run it on each: it prints that host's units."
        },
        exitCodeList = {"0:done", "1:a file cannot be written", "2:usage error, or the venue file is wrong"},
        footer = {"  tally venue units", "  tally venue units --dir /var/lib/tallystick --to /etc/systemd/system"})
final class VenueUnitsCommand extends VenueJob {
    private static final String SERVICE = """
            [Unit]
            Description=Tallystick %s
            PartOf=%s.target
            Wants=network-online.target
            After=%s
            RequiresMountsFor=%s
            StartLimitIntervalSec=0

            [Service]
            User=%s
            WorkingDirectory=%s
            %s
            ExecStart=%s
            Restart=on-failure
            RestartSec=5
            RestartPreventExitStatus=%s
            SuccessExitStatus=143
            WatchdogSec=%s
            %s
            """;

    /**
     * What all services share. The JIT compiler rules out MemoryDenyWriteExecute, and reading /proc/sys rules out ProcSubset.
     * Keep-alives come from a child process, hence NotifyAccess. The default signal would dump a core with the keys.
     */
    static final String SANDBOX = """
            WatchdogSignal=SIGKILL
            NotifyAccess=all
            LimitNOFILE=65536
            UMask=0077
            NoNewPrivileges=true
            ProtectSystem=strict
            ProtectHome=read-only
            ProtectProc=invisible
            ProtectClock=true
            ProtectHostname=true
            ProtectControlGroups=true
            ProtectKernelLogs=true
            ProtectKernelModules=true
            ProtectKernelTunables=true
            PrivateDevices=true
            LockPersonality=true
            RestrictNamespaces=true
            RestrictRealtime=true
            RestrictSUIDSGID=true
            RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK
            SystemCallArchitectures=native
            SystemCallFilter=@system-service
            SystemCallErrorNumber=EPERM
            """;

    private static final long WATCHDOG_SECONDS = 60;
    private static final Pattern IN_TMP = Pattern.compile("(?<![\\w.-])(/var)?/tmp\\b");

    private static final String TARGET = """
            [Unit]
            Description=Tallystick venue
            Wants=%s

            [Install]
            WantedBy=multi-user.target
            """;

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "Write one file for each unit into this directory instead.")
    private Path to;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the target, and prefix of the services; default: ${DEFAULT-VALUE}.")
    private String name = "tallystick";

    @Option(
            names = "--launcher",
            paramLabel = "FILE",
            description = "The bin/tally that the units run; default: this one.")
    private Path launcher = Path.of(System.getProperty("tallystick.launcher", "/opt/tallystick/bin/tally"));

    @Override
    int run() throws IOException {
        check(name.matches("\\w[\\w-]{0,63}"), "--name " + name + ": expected letters, digits, - and _");
        Venue venue = directory().read();
        venue.requireHost();
        checkPrintable(launcher.toAbsolutePath().toString());
        VenueChecks checks = new VenueChecks(venue);
        new ValueChecks(venue, commands()).checkFile();
        UnitUser user = new UnitUser(
                venue, Files.getOwner(PartKey.ownerFile(venue.folder)).getName());
        Map<String, String> units = new LinkedHashMap<>();
        for (Part part : venue.parts) {
            units.put(unit(part), service(venue, part, user));
        }
        units.put(name + ".target", TARGET.formatted(String.join(" ", units.keySet())));
        if (to != null && !Files.isDirectory(to)) {
            Files.createDirectories(to);
        }
        for (Map.Entry<String, String> unit : units.entrySet()) {
            String text = "# " + unit.getKey() + "\n" + unit.getValue();
            if (to == null) {
                report(text);
            } else {
                // systemd takes a unit file that a power cut has emptied for a masked unit.
                Path file = to.resolve(unit.getKey());
                report("wrote " + Files.writeString(file, text, CREATE, TRUNCATE_EXISTING, SYNC));
            }
        }
        if (!Files.exists(venue.folder.resolve(Venue.APPLIED))
                || !venue.file.changesSince(directory().readApplied().file).isEmpty()) {
            warn("run " + directory().command("up")
                    + " before you start these units: it writes the nodes' settings and the keys");
        }
        checks.warnings().forEach(this::warn);
        List<String> preparations = user.preparations(programs());
        if (!preparations.isEmpty()) {
            warn(String.join("\n", preparations));
        }
        return ExitCodes.DONE;
    }

    private List<Path> programs() {
        return List.of(launcher.toAbsolutePath().normalize(), Path.of(System.getProperty("java.home")));
    }

    private String unit(Part part) {
        return name + "-" + part.name() + ".service";
    }

    /** systemd stops units in the reverse order of their start. */
    private static int stage(Part part) {
        return part.isNode() ? 0 : part.kind().writes() ? 2 : 1;
    }

    private String service(Venue venue, Part part, UnitUser user) throws IOException {
        List<String> flags = new ArrayList<>(List.of(
                "-Xmx" + venue.file.heap(part.kind()), PartProcess.flag(venue, part) + PartProcess.UNIT_SUFFIX));
        List<String> environment = new ArrayList<>();
        if (part.isNode()) {
            flags.addAll(venue.nodeFlags(part.shard()));
        } else {
            flags.addAll(part.jvmFlags(venue.file.heap(part.kind())));
            flags.addAll(part.nativeFlags(venue.folder));
            // A private /tmp is emptied at each start, and every new name of a session stays in the exchange.
            // A copy of the directory must not give another host the same names.
            flags.add("-Dtally.sessions="
                    + (venue.isSpread() ? venue.folder.resolve("host-" + venue.host) : venue.folder));
            environment.add("Environment=" + quoted(SecretsFile.VARIABLE + "=" + venue.folder.resolve(Venue.SECRETS)));
        }
        if (part.kind() == PartKind.EXPORT && venue.file.exportFile() == null) {
            PostgresSettings.withoutPasswords(System.getenv())
                    .forEach((variable, value) -> environment.add("Environment=" + quoted(variable + "=" + value)));
        }
        if (System.getenv("JAVA_HOME") != null) {
            environment.add("Environment=" + quoted("JAVA_HOME=" + System.getenv("JAVA_HOME")));
        }
        String command = Stream.concat(part.arguments().stream(), flags.stream().map("-J"::concat))
                .map(word -> quoted(word).replace("$", "$$"))
                .collect(Collectors.joining(" "));
        Stream<String> earlier =
                venue.parts.stream().filter(other -> stage(other) < stage(part)).map(this::unit);
        return SERVICE.formatted(
                part.name(),
                name,
                Stream.concat(Stream.of("network-online.target", "time-sync.target"), earlier)
                        .collect(Collectors.joining(" ")),
                paths(Stream.concat(
                        new PartFiles(venue, part).written().stream(),
                        Stream.ofNullable(part.kind() == PartKind.BACKUP ? venue.backup(part.shard()) : null))),
                user.name,
                literal(venue.folder),
                String.join("\n", environment),
                quoted(launcher.toAbsolutePath().normalize().toString()) + " " + command,
                part.isNode() ? "2 3 5" : "2",
                watchdogSeconds(venue, part),
                Priorities.unitSettings(part.kind()) + SANDBOX + permissions(venue, part, command));
    }

    /** A node first gets the time to deal with a stall by itself. */
    private static long watchdogSeconds(Venue venue, Part part) {
        NodeSettings.Key key = NodeSettings.Key.STALL_TIMEOUT;
        String stall = venue.file.nodeSettings.getOrDefault(key.text, key.defaultValue);
        return WATCHDOG_SECONDS
                + (part.isNode() ? NodeSettings.parseDuration(stall.strip()).toSeconds() : 0);
    }

    /** The exceptions from the sandbox that one part needs. */
    private String permissions(Venue venue, Part part, String command) throws IOException {
        PartFiles files = new PartFiles(venue, part);
        List<Path> written = new ArrayList<>(files.written());
        List<Path> used = new ArrayList<>(written);
        used.addAll(files.read());
        used.addAll(programs());
        venue.parts(PartKind.BACKUP).forEach(backup -> used.add(venue.backup(backup.shard())));
        boolean sharesTmp = IN_TMP.matcher(command).find();
        for (Path path : used) {
            sharesTmp |= IN_TMP.matcher(path + " " + PartFiles.real(path)).find();
        }
        written.add(Path.of("/dev/shm"));
        if (sharesTmp) {
            // Native libraries are unpacked there.
            written.add(Path.of("/tmp"));
        }
        boolean hasLowPort = part.ports().stream().anyMatch(port -> port < Part.FIRST_USER_PORT);
        return String.join(
                "\n",
                "PrivateTmp=" + !sharesTmp,
                "ReadWritePaths=" + paths(written.stream()),
                "CapabilityBoundingSet="
                        + (hasLowPort ? "CAP_NET_BIND_SERVICE\nAmbientCapabilities=CAP_NET_BIND_SERVICE" : ""));
    }

    private String paths(Stream<Path> paths) {
        String text = paths.distinct().map(path -> quoted(path.toString())).collect(Collectors.joining(" "));
        checkPrintable(text);
        return text;
    }

    private void checkPrintable(String path) {
        check(path.chars().noneMatch(Character::isISOControl), "A unit cannot name a path with a control character");
    }

    private static String literal(Object text) {
        return text.toString().replace("%", "%%");
    }

    private static String quoted(String word) {
        return word.matches("[\\w./:,@=+-]+")
                ? word
                : '"' + literal(word).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
