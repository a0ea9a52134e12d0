package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.node.NodeSettings;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue units}. */
@Command(
        name = "units",
        description = {
            "Prints systemd units that run the venue.",
            "There is a service for each part, and a target for all. Before you start them, run 'venue up' and 'venue down'",
            "once, to create the nodes' settings and the keys."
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
            LimitNOFILE=65536
            UMask=0077
            NoNewPrivileges=true
            """;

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
        Venue venue = read();
        check(
                (venue.folder + "" + launcher.toAbsolutePath()).chars().noneMatch(Character::isISOControl),
                "A unit cannot name a path with a control character");
        new VenueChecks(venue).checkFile(commands());
        Map<String, String> units = new LinkedHashMap<>();
        for (Part part : venue.parts) {
            units.put(unit(part), service(venue, part));
        }
        units.put(name + ".target", TARGET.formatted(String.join(" ", units.keySet())));
        if (to != null && !Files.isDirectory(to)) {
            Files.createDirectories(to);
        }
        for (Map.Entry<String, String> unit : units.entrySet()) {
            String text = "# " + unit.getKey() + "\n" + unit.getValue();
            report(to == null ? text : "wrote " + Files.writeString(to.resolve(unit.getKey()), text));
        }
        if (!Files.exists(venue.folder.resolve(Venue.APPLIED))
                || !venue.file.changesSince(readApplied().file).isEmpty()) {
            warn("run " + command("up") + " before you start these units: it writes the nodes' settings and the keys");
        }
        return ExitCodes.DONE;
    }

    private String unit(Part part) {
        return name + "-" + part.name() + ".service";
    }

    /** systemd stops units in the reverse order of their start. */
    private static int stage(Part part) {
        return part.isNode() ? 0 : part.kind().writes() ? 2 : 1;
    }

    private String service(Venue venue, Part part) throws IOException {
        List<String> flags = new ArrayList<>(List.of(
                "-Xmx" + venue.file.heap(part.kind()), PartProcess.flag(venue, part) + PartProcess.UNIT_SUFFIX));
        List<String> environment = new ArrayList<>();
        if (part.isNode()) {
            flags.addAll(List.of(
                    "-Xms256m",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:GuaranteedSafepointInterval=0",
                    "-XX:+UseTransparentHugePages"));
            flags.addAll(venue.nodeFlags(part.shard()));
            // A node that has lost its data must not begin a new exchange.
            NodeSettings.Key key = NodeSettings.Key.WHEN_EMPTY;
            environment.add("Environment=" + key.variable() + "="
                    + venue.file.nodeSettings.getOrDefault(key.text, venue.file.nodes == 1 ? "refuse" : "reseed"));
        } else {
            flags.addAll(part.jvmFlags());
            environment.add("EnvironmentFile=-" + literal(venue.folder.resolve(Venue.SECRETS)));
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
                quoted((part.kind() == PartKind.BACKUP ? venue.backup(part.shard()) : venue.folder).toString()),
                Files.getOwner(PartKey.ownerFile(venue.folder)).getName(),
                literal(venue.folder),
                String.join("\n", environment),
                quoted(launcher.toAbsolutePath().normalize().toString()) + " " + command,
                part.isNode() ? "2 3 5" : "2");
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
