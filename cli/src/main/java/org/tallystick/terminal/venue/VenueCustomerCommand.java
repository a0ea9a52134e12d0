package org.tallystick.terminal.venue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.Phrases;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartKey;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.TallyCommands;
import org.tallystick.venue.Venue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally venue customer}. */
@Command(
        name = "customer",
        description = {
            "Adds a trader with an account, and prints its API token once.",
            "The token is all that goes to standard output. It works over HTTP and FIX at once, on all shards. Repeating the",
            "command adds only what is missing. For the binary gateway, it prints how to register a key."
        },
        exitCodeList = {"0:the customer can trade", "1:rejected, or the venue is unavailable", "2:usage error"},
        footer = {"  tally venue customer ALICE", "  tally venue customer ALICE --new-token --json"})
final class VenueCustomerCommand extends VenueJob {
    @Parameters(paramLabel = "NAME", description = "Up to 24 letters, digits, - and _.")
    private String name;

    @Option(
            names = "--new-token",
            description = "Create an API token even if the customer has one. That one stays valid.")
    private boolean wantsToken;

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJson;

    @Mixin
    private OperatorKeyOption operator;

    @Override
    int run() throws IOException {
        // In a SenderCompID, a dot would begin the session's name.
        check(
                name.matches("\\w[\\w-]*") && name.length() <= MessageLimits.MAX_NAME_LENGTH,
                "'" + name + "': expected up to " + MessageLimits.MAX_NAME_LENGTH + " letters, digits, - and _");
        check(
                Stream.of(PartKey.values()).map(PartKey::participant).noneMatch(name::equals),
                name + " is reserved for a part of the venue");
        return directory().locked(this::warn, () -> {
            Venue venue = directory().readApplied();
            operator.require(venue);
            if (!IntStream.range(0, venue.file.shards)
                    .allMatch(shard -> venue.cluster(shard)
                            .filter(cluster -> cluster.isSpread() || cluster.isAnyRunning())
                            .isPresent())) {
                throw new IllegalStateException("the venue or one of its shards is down; start it with "
                        + directory().command("up"));
            }
            try (OperatorDesk desk = operator.desk(commands(), venue.folder)) {
                boolean isNew = addTrader(desk);
                boolean hasToken = !isNew
                        && !TallyCommands.where(desk.ask("gateway token list"), "participant", name)
                                .isEmpty();
                if (hasToken && venue.isSharded()) {
                    desk.ask("gateway token sync");
                }
                print(
                        venue,
                        isNew,
                        hasToken && !wantsToken
                                ? JsonNodeFactory.instance.missingNode()
                                : desk.ask("gateway token new", name));
            }
            return ExitCodes.DONE;
        });
    }

    private boolean addTrader(OperatorDesk desk) throws IOException {
        List<JsonNode> known = TallyCommands.where(desk.ask("participant list").path("participants"), "name", name);
        if (!known.stream().allMatch(row -> TallyCommands.hasRoles(row, "trader"))) {
            throw new IllegalStateException(
                    name + " exists, and is not just a trader, so the gateways do not represent it");
        }
        if (!desk.add("participant add", name)) {
            desk.add("account add", name, "--participant=" + name);
        }
        return known.isEmpty();
    }

    /** The gateways of all hosts. A loopback address counts once. */
    private static List<Part> gateways(Venue venue, PartKind kind) {
        Set<String> seen = new HashSet<>();
        return venue.allParts.stream()
                .filter(part -> part.kind() == kind && seen.add(part.reachedAt()))
                .toList();
    }

    /** The customer creates its own key, so the venue never holds the private half. */
    private List<String> binarySteps(Venue venue) {
        List<Part> gateways = gateways(venue, PartKind.BINARY);
        if (gateways.isEmpty()) {
            return List.of();
        }
        String urls = Venue.url(gateways.get(0))
                + gateways.stream().skip(1).map(part -> "," + part.reachedAt()).collect(Collectors.joining());
        String trust = venue.ownCertificate()
                .map(file -> " --tls-ca " + Phrases.quoted(file.toString()))
                .orElse("");
        String key = name + ".key";
        return List.of(
                "  Binary  " + urls + ", with a key instead of the token:",
                "    tally keys new " + key + " --participant " + name,
                "    tally keys register " + key + " --participant " + name + " --cluster "
                        + Phrases.quoted(venue.folder.toString()),
                "    tally shell --key " + key + " --gateway " + urls + trust
                        + (venue.isSharded() ? " --shard 0" : ""));
    }

    private void print(Venue venue, boolean isNew, JsonNode made) {
        String token = made.path("token").textValue();
        List<String> http =
                gateways(venue, PartKind.HTTP).stream().map(Venue::url).toList();
        List<Part> fix = gateways(venue, PartKind.FIX);
        if (isJson) {
            say(
                    "%s",
                    new JsonFields()
                            .put("participant", name)
                            .put("account", name)
                            .put("added", isNew)
                            .put("token", token)
                            .put("tokenId", made.path("id").textValue())
                            .put("http", http)
                            .put(
                                    "binary",
                                    gateways(venue, PartKind.BINARY).stream()
                                            .map(Venue::url)
                                            .toList())
                            .put(
                                    "tlsCa",
                                    venue.ownCertificate().map(Path::toString).orElse(null))
                            .put(
                                    "fix",
                                    fix.stream()
                                            .map(part -> new JsonFields()
                                                    .put("address", part.reachedAt())
                                                    .put("shard", part.shard())
                                                    .put("beginString", "FIX.4.4")
                                                    .put("senderCompID", name)
                                                    .put("targetCompID", FixFields.COMP_ID))
                                            .toList()));
            return;
        }
        PrintWriter err = err();
        err.println(isNew ? "Added " + name + ", with the account " + name + "." : name + " exists already.");
        http.forEach(url -> err.println("  HTTP  " + url + "/api/v1, with the header 'Authorization: Bearer TOKEN'"));
        fix.forEach(part -> err.println("  FIX   " + part.reachedAt()
                + (venue.isSharded() ? " for shard " + part.shard() : "") + ", FIX.4.4, SenderCompID=" + name
                + ", TargetCompID=" + FixFields.COMP_ID + ", Password(554)=TOKEN"));
        binarySteps(venue).forEach(err::println);
        err.println(
                token == null
                        ? "Its API token cannot be shown again. --new-token creates another."
                        : "Its API token has the id " + made.path("id").asText() + ", and is printed only this once.");
        err.flush();
        if (token != null) {
            report(token);
        }
    }
}
