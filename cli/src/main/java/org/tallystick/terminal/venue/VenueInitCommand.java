package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.LocalShards;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.VenueFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue init}. */
@Command(
        name = "init",
        description = {"Writes the file that describes a new venue.", "It starts nothing, and never overwrites a file."
        },
        exitCodeList = {"0:written", "1:the directory has a venue or a cluster already", "2:usage error"},
        footer = {"  tally venue init", "  tally venue init --dir /var/lib/tallystick --set nodes=3 --set fix=off"})
final class VenueInitCommand extends VenueJob {
    private static final String TEMPLATE = """
            # A Tallystick venue. 'tally venue up' applies this file, also after an edit.
            # Paths are relative to this directory. docs/operating/venue.md lists all keys.

            nodes = 1 # 1, 3 or 5
            heap = 4g # the most that a node may use
            threading = auto # how a node uses the cores

            # Decide these before the first start.
            shards = 1 # clusters; only a venue with 2 or more can add some
            ports = 20000 # the first of 100 loopback ports for each shard
            durability = disk # what an acknowledged order survives: disk or memory

            # Each of these can be 'off'.
            http = 127.0.0.1:8080 # API and trading page; commas separate several
            fix = 127.0.0.1:9878 # shard N listens N ports higher
            binary = on # TLS at ports + 54; or addresses, such as 127.0.0.1:9880
            backup = backup # a directory, best on another disk
            retention = off # 30d or 200G: nodes purge older, backed-up data
            seal = on # signs the record
            export = duckdb:export.duckdb # or postgres://USER@HOST/DATABASE
            relay = on # moves money between shards, if there are several
            instruments = ABC # added once, with tick 0.01, lot 1 and no money

            # feeds = 2 # default: 2, or 1 with one node
            # metrics = 0.0.0.0 # lets other machines scrape; default: 127.0.0.1
            # http.options = --url https://trade.example.com --trusted-proxy 127.0.0.1
            # node.maxMessageRate = 5000
            """;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A value for the file; can be repeated.")
    private Map<String, String> values = new LinkedHashMap<>();

    @Override
    int run() throws IOException {
        Path folder = namedFolder().toAbsolutePath().normalize();
        Path path = namedFolder().resolve(VenueFolder.FILE);
        if (Files.exists(path)) {
            throw new IllegalStateException(path + " exists already. Edit it, and run " + command("up"));
        }
        if (Files.exists(folder.resolve(Venue.CLUSTER_FILE)) || Files.exists(folder.resolve(ShardFile.NAME))) {
            throw new IllegalStateException(namedFolder() + " has a cluster already. Name a new directory with --dir");
        }
        values.forEach(ConfFile::checkSetting);
        int shards = new VenueFile(new ConfFile(path, text())).shards;
        values.computeIfAbsent(
                VenueFile.PORTS,
                any -> Integer.toString(LocalShards.freePorts(folder, shards * VenueFile.PORTS_PER_SHARD)));
        VenueChecks checks = new VenueChecks(new Venue(folder, new ConfFile(path, text())));
        checks.checkFile(commands());
        checks.warnings().forEach(this::warn);
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        if (VenueFolder.isOwn(folder) && Arrays.equals(folder.toFile().list(), new String[0])) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        } else if (Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE)) {
            warn("other users can enter " + folder + ", which will hold all orders. Give it mode 700");
        }
        Files.writeString(path, text(), StandardOpenOption.CREATE_NEW);
        say("Wrote %s. Review it, and start the venue with %s.", path, command("up"));
        try {
            checks.checkPortsFree(List.of());
        } catch (IllegalArgumentException e) {
            warn("change this first: " + e.getMessage());
        }
        return ExitCodes.DONE;
    }

    private String text() {
        Map<String, String> left = new LinkedHashMap<>(values);
        StringBuilder text = new StringBuilder(Pattern.compile("(?m)^(.+?) = (\\S+) (#.*)")
                .matcher(TEMPLATE)
                .replaceAll(line -> {
                    String setting = line.group(1) + " = "
                            + Objects.requireNonNullElse(left.remove(line.group(1)), line.group(2));
                    return Matcher.quoteReplacement("%-30s %s".formatted(setting, line.group(3)));
                }));
        left.forEach(
                (key, value) -> text.append(key).append(" = ").append(value).append('\n'));
        return text.toString();
    }
}
