package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Addresses;
import org.tallystick.base.AtomicFile;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.SettingFiles;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueFile;
import org.tallystick.venue.VenueFolder;
import org.tallystick.venue.VenueHosts;
import org.tallystick.venue.VenueKeys;
import org.tallystick.venue.VenueSecrets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally venue secrets}. */
@Command(
        name = "secrets",
        description = {
            "Says which secrets each host of the venue needs.",
            "With a host, it prints just the files to copy there, a line each. No host needs the operator's key, but the",
            "commands that administer the venue do, and so does one host's first 'up'."
        },
        exitCodeList = {"0:done", "1:--create needs the operator's key", "2:usage error, or the venue file is wrong"},
        footer = {
            "  tally venue secrets",
            "  tally venue secrets 10.0.0.3 | rsync -a --files-from=- venue 10.0.0.3:venue"
        })
final class VenueSecretsCommand extends VenueJob {
    @Parameters(paramLabel = "HOST", arity = "0..1", description = "One of the venue's hosts.")
    private String host;

    @Option(
            names = "--create",
            description = "Create the secrets that are missing, in the directory that has the operator's key.")
    private boolean creates;

    @Override
    int run() throws IOException {
        Venue venue = directory().read();
        venue.file.conf.require(venue.isSpread(), VenueHosts.KEY, "on one machine, 'up' creates and uses all secrets");
        host = host == null ? null : Addresses.bracketed(host);
        check(host == null || !creates, "Give HOST or --create, not both");
        check(
                host == null || venue.file.hosts.all().contains(host),
                host + " is not one of the hosts " + String.join(", ", venue.file.hosts.all()));
        if (creates) {
            return directory().locked(this::warn, () -> create(venue));
        }
        SortedMap<Path, List<String>> needs = new VenueSecrets(venue).hostsByFile();
        if (host == null) {
            printTable(venue, needs);
        } else {
            Stream.concat(
                            Stream.of(VenueFolder.FILE, SettingFiles.VENUE_LISTED, VenueSecrets.SELF_SIGNED_PEM)
                                    .map(venue.folder::resolve)
                                    .filter(Files::exists),
                            needs.keySet().stream()
                                    .filter(file -> needs.get(file).contains(host)))
                    .forEach(file -> {
                        if (file.startsWith(venue.folder)) {
                            report(venue.folder.relativize(file).toString());
                        } else {
                            warn(host + " also needs " + file);
                        }
                    });
        }
        return ExitCodes.DONE;
    }

    private int create(Venue venue) throws IOException {
        VenueSecrets secrets = new VenueSecrets(venue);
        Path operator = secrets.operatorKeys().get(0);
        ConfFile conf = venue.file.conf;
        if (Files.notExists(operator)
                && (conf.line(VenueFile.BOOTSTRAP_KEY) > 0 || venue.cluster(0).isPresent())) {
            throw new IllegalStateException(operator + " is not here. All hosts must have the same secrets, so create"
                    + " them on the host that has this key, and copy them");
        }
        List<Path> created = secrets.create();
        created.forEach(file -> report("created " + venue.folder.relativize(file)));
        ConfFile trusting = VenueInitCommand.trusting(conf, operator);
        if (!trusting.text().equals(conf.text())) {
            AtomicFile.ownerOnly(venue.folder.resolve(VenueFolder.FILE))
                    .forced()
                    .write(trusting.text());
            report("added the operator's public key to " + VenueFolder.FILE);
        }
        new VenueKeys(venue).collect();
        report(
                created.isEmpty()
                        ? "No secret is missing."
                        : "Copy them to the hosts, and run " + directory().command("up") + " on each.");
        return ExitCodes.DONE;
    }

    private void printTable(Venue venue, SortedMap<Path, List<String>> needs) throws IOException {
        TextTable table = new TextTable("secret", "needed on", "here");
        List<Path> operator = new VenueSecrets(venue).operatorKeys();
        for (Path file : Stream.of(operator.stream(), needs.keySet().stream(), held(venue))
                .flatMap(files -> files)
                .distinct()
                .toList()) {
            List<String> hosts = needs.getOrDefault(file, List.of());
            boolean isNeeded = venue.host != null && hosts.contains(venue.host);
            table.row(
                    file.startsWith(venue.folder) ? venue.folder.relativize(file) : file,
                    operator.contains(file)
                            ? "where you administer the venue"
                            : hosts.isEmpty() ? "no host; keep it for a restore" : String.join(", ", hosts),
                    Files.exists(file) ? isNeeded ? "present" : "present, not needed" : isNeeded ? "MISSING" : "-");
        }
        sayAll(table.lines("secret", "needed on", "here"));
    }

    private static Stream<Path> held(Venue venue) throws IOException {
        Path folder = new VenueKeys(venue).folder();
        if (Files.notExists(folder)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files
                    .filter(file -> Files.isRegularFile(file) && !file.endsWith(VenueSecrets.SELF_SIGNED_PEM))
                    .sorted()
                    .toList()
                    .stream();
        }
    }
}
