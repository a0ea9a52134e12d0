package org.tallystick.terminal.venue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.base.Failures;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.terminal.console.CommandTree;
import org.tallystick.terminal.web.ServerCommand;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.ForeignSyntax;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.SettingFiles;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueChecks;
import org.tallystick.venue.VenueFile;
import org.tallystick.venue.VenueSecrets;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Rejects values that can be read, but would not do what they say. {@link VenueFile} accepts them, because a venue that was
 * started with one must still be shown, stopped and restored.
 */
final class ValueChecks {
    /** Options that would point a part at another exchange or address, or end it. */
    private static final List<String> RESERVED = List.of(
            "--cluster",
            "--members",
            "--shard-file",
            "--shard",
            "--connect",
            "--gateway",
            "--as",
            "--key",
            "--metrics",
            "--listen",
            "--bind",
            "--port",
            "--recorded",
            "--open",
            "--folder",
            "--to",
            "--once",
            "--until",
            "--retention",
            "--help",
            "-h",
            "--version",
            "-V");

    private static final Map<PartKind, List<String>> RESERVED_BY_KIND =
            Map.of(PartKind.BACKUP, List.of("--dir"), PartKind.EXPORT, List.of("--dir", "--format", "--from"));

    private static final String NOT_SETTABLE = " cannot be set for a part of a venue. Remove it";

    private final Venue venue;
    private final VenueFile file;
    private final ConfFile conf;
    private final CommandTree commands;

    ValueChecks(Venue venue, CommandTree commands) {
        this.venue = venue;
        this.commands = commands;
        file = venue.file;
        conf = file.conf;
    }

    /** Throws the first problem of the whole file, other than a port that is taken. */
    void checkFile() throws IOException {
        check(conf.values().keySet());
        new VenueChecks(venue).checkWithoutSecrets();
        if (venue.isSpread()) {
            new VenueSecrets(venue).checkPresent();
        }
        Map<String, String> secrets = venue.secrets();
        venue.checkedParts().stream()
                .filter(part -> !part.isNode() && part.shard() <= 0)
                .forEach(part -> checkCommand(part, secrets));
    }

    private void checkCommand(Part part, Map<String, String> secrets) {
        String options = part.kind() + ".options";
        boolean hasOptions = conf.line(options) > 0;
        if (!hasOptions
                && (!part.isGateway() || Part.LOOPBACK.equals(part.address().getHostString()))) {
            return;
        }
        List<String> words = new ArrayList<>(part.arguments());
        CommandLine command = commands.take(words);
        try {
            ParseResult parsed = command.parseArgs(words.toArray(String[]::new));
            Path store = parsed.matchedOptionValue("--tls-keystore", null);
            ServerCertificate tls = store == null
                    ? null
                    : new ServerCertificate(
                            venue.folder.resolve(store), secrets.getOrDefault(VenueSecrets.TLS_PASSWORD, ""));
            if (command.getCommand() instanceof ServerCommand gateway) {
                gateway.checkOptions(tls);
            }
        } catch (ParameterException e) {
            throw conf.wrong(
                    hasOptions ? options : part.kind().toString(),
                    e.getMessage() + (hasOptions ? "" : ". Options go into " + options),
                    e);
        } catch (IllegalArgumentException | IllegalStateException | IOException e) {
            throw conf.wrong(
                    options,
                    Failures.messageOf(e) + ". A key store's password is TALLY_TLS_PASSWORD in " + Venue.SECRETS,
                    e);
        }
    }

    /** Throws the first problem of these keys, and returns those of the others. */
    List<String> check(Collection<String> keys) throws IOException {
        List<String> others = new ArrayList<>();
        for (String key : conf.values().keySet()) {
            try {
                checkKey(key);
            } catch (IllegalArgumentException e) {
                if (keys.contains(key)) {
                    throw e;
                }
                others.add(e.getMessage());
            }
        }
        return others;
    }

    private void checkKey(String key) throws IOException {
        switch (key) {
            case "backup" -> checkPath(key, "", file.backup);
            case "export" -> checkExport(key);
            case "http" -> checkAddresses(key, file.http);
            case "fix" -> checkAddresses(key, file.fix);
            case "binary" -> checkAddresses(key, file.binary);
            case VenueFile.INSTRUMENTS -> checkInstruments();
            case VenueFile.INSTRUMENT_OPTIONS -> checkInstrumentOptions(key);
            default ->
                venue.checkedParts().stream()
                        .filter(part -> key.equals(part.kind() + ".options"))
                        .findFirst()
                        .ifPresent(part -> checkOptions(key, part));
        }
    }

    private void checkPath(String key, String lead, String text) {
        String problem = text == null ? null : ForeignSyntax.inPath(venue.folder, text);
        if (problem != null) {
            Path used = venue.folder.resolve(text);
            throw conf.wrong(key, lead + problem + (Files.exists(used) ? ". The data so far is in " + used : ""), null);
        }
    }

    private void checkExport(String key) {
        if (file.exportFile() != null) {
            // In SQLAlchemy, that is a relative path.
            conf.require(!file.exportFile().matches("///[^/]*"), key, "write duckdb:FILE, without ///");
            checkPath(key, "after duckdb: ", file.exportFile());
        } else if (file.export != null) {
            String problem = ForeignSyntax.inValue(file.export);
            conf.require(problem == null, key, problem);
        }
    }

    private void checkAddresses(String key, List<InetSocketAddress> addresses) {
        conf.require(!"1".equals(conf.get(key, "")), key, "1 would be a port, not a switch. Write HOST:PORT");
        addresses.forEach(address -> conf.require(
                !address.getHostString().matches("[1-9]\\d{0,4}"), key, "ports are not mapped. Write HOST:PORT"));
    }

    /** A symbol that was added before has no effect any more. */
    private void checkInstruments() throws IOException {
        Path listed = venue.folder.resolve(SettingFiles.VENUE_LISTED);
        List<String> added = Files.exists(listed) ? Files.readAllLines(listed) : List.of();
        for (String symbol : file.instruments) {
            String problem = ForeignSyntax.inSymbol(symbol);
            conf.require(
                    problem == null || added.contains(symbol) && !symbol.startsWith("["),
                    VenueFile.INSTRUMENTS,
                    "'" + symbol + "': " + problem
                            + ". A list reads ABC, XYZ. If that symbol is meant, add it with 'tally instrument add'");
        }
    }

    private void checkInstrumentOptions(String key) {
        checkNotReserved(key, List.of("--dir", "--json", "--timeout"));
        parse(
                key,
                Stream.concat(Stream.of("instrument", "add"), file.listing("ABC").stream())
                        .toList());
    }

    private void checkNotReserved(String key, List<String> alsoReserved) {
        for (String word : conf.words(key)) {
            String name = word.split("=", 2)[0];
            conf.require(!RESERVED.contains(name) && !alsoReserved.contains(name), key, word + NOT_SETTABLE);
        }
    }

    private void checkOptions(String key, Part part) {
        List<String> given = conf.words(key);
        checkNotReserved(key, RESERVED_BY_KIND.getOrDefault(part.kind(), List.of()));
        ParseResult parsed = parse(key, part.arguments());
        conf.require(
                !parsed.hasSubcommand() && !parsed.isUsageHelpRequested() && !parsed.isVersionHelpRequested(),
                key,
                "another command" + NOT_SETTABLE);
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            if (given.stream().anyMatch(word -> List.of(option.names()).contains(word.split("=", 2)[0]))) {
                option.stringValues().forEach(value -> checkOption(key, option, value));
            }
        }
        if (part.isGateway()) {
            part.values("--data")
                    .map(name -> venue.folder.resolve(name).normalize())
                    .forEach(data -> conf.require(
                            !holdsRecord(data), key, "--data: " + data + " holds the record. Name another directory"));
        }
    }

    private boolean holdsRecord(Path folder) {
        return Stream.concat(
                        venue.parts(PartKind.BACKUP).stream().map(part -> venue.backup(part.shard())),
                        venue.parts(PartKind.NODE).stream().map(venue::nodeFolder))
                .anyMatch(folder::equals);
    }

    private ParseResult parse(String key, List<String> line) {
        List<String> words = new ArrayList<>(line);
        try {
            return commands.take(words).parseArgs(words.toArray(String[]::new));
        } catch (OverwrittenOptionException e) {
            throw conf.wrong(key, e.getMessage() + ", and this line or the venue sets it already. Remove it", e);
        } catch (ParameterException e) {
            throw conf.wrong(key, e.getMessage() + ". Write options as on a command line, separated by spaces", e);
        }
    }

    private void checkOption(String key, OptionSpec option, String value) {
        String lead = option.longestName() + ": ";
        if (!List.of(option.auxiliaryTypes()).contains(Path.class)) {
            // An IPv6 address begins with a bracket.
            String problem =
                    ForeignSyntax.inValue(value.strip().replaceFirst("^\\[[\\p{XDigit}.]*:[\\p{XDigit}:.]*]", ""));
            conf.require(problem == null, key, lead + problem);
        } else if (!Part.MESSAGE_LOG.equals(option.longestName()) || !"none".equals(value)) {
            checkPath(key, lead, value);
        }
    }
}
