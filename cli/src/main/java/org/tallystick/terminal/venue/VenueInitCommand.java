package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.LocalShards;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueChecks;
import org.tallystick.venue.VenueFile;
import org.tallystick.venue.VenueFolder;
import org.tallystick.venue.VenueHosts;
import org.tallystick.venue.VenueKeys;
import org.tallystick.venue.VenueSecrets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue init}. */
@Command(
        name = "init",
        description = {
            "Writes the file that describes a new venue.",
            "It starts nothing, and never overwrites a file. With hosts, it also creates all keys, and a certificate."
        },
        exitCodeList = {"0:written", "1:the directory has a venue or a cluster already", "2:usage error"},
        footer = {
            "  tally venue init",
            "  tally venue init --set hosts=10.0.0.1,10.0.0.2,10.0.0.3",
            "  tally venue init --dir /var/lib/tallystick --set nodes=3 --set fix=off"
        })
final class VenueInitCommand extends VenueJob {
    private static final String TEMPLATE = """
            # A Tallystick venue. 'tally venue up' applies this file, also after an edit.
            # Paths are relative to this directory. docs/operating/venue.md lists all keys.

            nodes = 1 # 1, 3 or 5
            # hosts = 10.0.0.1, 10.0.0.2, 10.0.0.3 # a machine for each node
            heap = 4g # the most that a node may use
            threading = auto # how a node uses the cores

            # Decide these before the first start.
            shards = 1 # clusters; only a venue with 2 or more can add some
            ports = 20000 # the first of 100 private ports for each shard
            durability = disk # what an acknowledged order survives: disk or memory

            # Each of these can be 'off'.
            http = 127.0.0.1:8080 # API and trading page; commas separate several
            fix = 127.0.0.1:9878 # shard N listens N ports higher
            binary = on # TLS at ports + 54; or addresses, such as 127.0.0.1:9880
            backup = backup # a directory, best on another disk
            retention = off # 30d or 200G: nodes purge older, backed-up data
            seal = on # signs the record
            export = duckdb:export.duckdb # views of the history; or postgres://USER@HOST/DATABASE
            relay = on # moves money between shards, if there are several
            instruments = ABC # added once, with tick 0.01, lot 1, collar, bands and no money

            # feeds = 2 # default: 2, or 1 with one node
            # metrics = 0.0.0.0 # lets other machines scrape; default: 127.0.0.1
            # http.options = --url https://trade.example.com --trusted-proxy 127.0.0.1
            # node.maxMessageRate = 5000
            """;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A value for the file; can be repeated.")
    private Map<String, String> values = new LinkedHashMap<>();

    @Override
    int run() throws IOException {
        Path folder = directory().named().toAbsolutePath().normalize();
        Path path = directory().named().resolve(VenueFolder.FILE);
        if (Files.exists(path)) {
            throw new IllegalStateException(
                    path + " exists already. Edit it, and run " + directory().command("up"));
        }
        if (Files.exists(folder.resolve(Venue.CLUSTER_FILE)) || Files.exists(folder.resolve(ShardFile.NAME))) {
            throw new IllegalStateException(
                    directory().named() + " has a cluster already. Name a new directory with --dir");
        }
        values.forEach(ConfFile::checkSetting);
        boolean isSpread = VenueHosts.areNamed(new ConfFile(path, text()));
        if (isSpread) {
            addDefaultsOfHosts(new ConfFile(path, text()));
        }
        int shards = new VenueFile(new ConfFile(path, text())).shards;
        values.computeIfAbsent(
                VenueFile.PORTS,
                any -> Integer.toString(LocalShards.freePorts(folder, shards * VenueFile.PORTS_PER_SHARD)));
        Venue venue = new Venue(folder, new ConfFile(path, text()));
        VenueChecks checks = new VenueChecks(venue);
        if (isSpread) {
            new ValueChecks(venue, commands()).check(venue.file.conf.values().keySet());
            checks.checkWithoutSecrets();
        } else {
            new ValueChecks(venue, commands()).checkFile();
        }
        checks.warnings().forEach(this::warn);
        boolean isNew = !Files.isDirectory(folder);
        OwnerOnly.claimDirectory(folder);
        String content = isSpread ? createSecrets(venue, isNew) : text();
        Files.writeString(path, content, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        if (isSpread) {
            say(
                    "Wrote %s, and all keys. Copy %s to each host, and run %s there.",
                    path, directory().named(), directory().command("up"));
            say(
                    "%s says which secrets a host needs, and %s prints its rules.",
                    directory().command("secrets"), directory().command("firewall"));
        } else {
            say(
                    "Wrote %s. Review it, and start the venue with %s.",
                    path, directory().command("up"));
        }
        try {
            checks.checkPortsFree(List.of());
        } catch (IllegalArgumentException e) {
            warn("change this first: " + e.getMessage());
        }
        return ExitCodes.DONE;
    }

    /** Every host serves customers over TLS. This machine cannot see which ports are free on the others. */
    private void addDefaultsOfHosts(ConfFile conf) {
        values.putIfAbsent(VenueFile.NODES, Integer.toString(VenueHosts.nodesOf(conf)));
        values.putIfAbsent(VenueFile.PORTS, Integer.toString(VenueFile.DEFAULT_PORTS));
        for (Map.Entry<String, Integer> gateway :
                List.of(Map.entry("http", 8080), Map.entry("fix", 9878), Map.entry("binary", 9880))) {
            values.putIfAbsent(gateway.getKey(), "0.0.0.0:" + gateway.getValue());
            if (!values.get(gateway.getKey()).matches(VenueFile.OFF)) {
                values.putIfAbsent(gateway.getKey() + ".options", Venue.KEY_STORE + " " + VenueSecrets.SELF_SIGNED);
            }
        }
    }

    /** Returns the text of the file, which names the operator's public key. If an option is wrong, no secret stays. */
    private String createSecrets(Venue venue, boolean isFolderNew) throws IOException {
        VenueSecrets secrets = new VenueSecrets(venue);
        List<Path> created = secrets.create();
        Venue complete = new Venue(
                venue.folder, trusting(venue.file.conf, secrets.operatorKeys().get(0)));
        try {
            new ValueChecks(complete, commands()).checkFile();
        } catch (IllegalArgumentException e) {
            (isFolderNew ? List.of(venue.folder) : created).forEach(path -> IoUtil.delete(path.toFile(), true));
            throw e;
        }
        new VenueKeys(complete).collect();
        return complete.file.conf.text();
    }

    /** The same file with the operator's key among the bootstrap keys, so that no node's host needs its private half. */
    static ConfFile trusting(ConfFile conf, Path operatorKey) {
        String own = VerifyingKey.read(operatorKey).hex();
        String named = conf.get(VenueFile.BOOTSTRAP_KEY, "");
        return named.contains(own)
                ? conf
                : conf.with(VenueFile.BOOTSTRAP_KEY, named.isEmpty() ? own : named + "," + own);
    }

    private String text() {
        String template = values.containsKey(VenueHosts.KEY)
                ? TEMPLATE.replaceFirst("# hosts = [^#]*", "hosts = off ")
                        .replaceFirst("TLS at ports .*", "SBE over TLS")
                        .replaceFirst(
                                "# feeds = .*\n# metrics = .*", "# seal.hosts = 10.0.0.1, 10.0.0.2 # default: all")
                : TEMPLATE;
        Map<String, String> left = new LinkedHashMap<>(values);
        StringBuilder text = new StringBuilder(Pattern.compile("(?m)^(.+?) = (\\S+) (#.*)")
                .matcher(template)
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
