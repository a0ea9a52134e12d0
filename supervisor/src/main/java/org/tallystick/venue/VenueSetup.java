package org.tallystick.venue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.tallystick.base.AtomicFile;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.node.local.LocalCluster;

/** Gives the exchange the participants, keys and first instruments of a venue. Every step can be interrupted and repeated. */
final class VenueSetup {
    /** Keys of other clients are the operator's own, and are left alone. */
    private static final String CLIENT = "venue";

    private static final String OPERATOR = "OPERATOR";
    private static final String PUBLIC_KEY = "publicKey";
    private static final String STATE = "state";

    private final Venue venue;
    private final TallyCommands desk;
    private final Consumer<String> say;
    private final JsonNode participants;
    private final JsonNode keys;

    VenueSetup(Venue venue, TallyCommands desk, Consumer<String> say) throws IOException {
        this.venue = venue;
        this.desk = desk;
        this.say = say;
        participants = desk.ask("participant list").path("participants");
        keys = desk.ask("keys list").path("keys");
    }

    /** Returns the keys that are new, so that their parts must be restarted. */
    Set<PartKey> registerKeys() throws IOException {
        registerOperator();
        if (venue.isSpread()) {
            registerCopiedKeys();
            return Set.of();
        }
        Set<PartKey> renewed = EnumSet.noneOf(PartKey.class);
        for (PartKey key : PartKey.values()) {
            if (!venue.uses(key)) {
                revokeAllBut(key, List.of());
                continue;
            }
            addParticipant(key);
            if (register(key)) {
                renewed.add(key);
            }
        }
        return renewed;
    }

    /**
     * On several hosts no key is created here. A key is revoked only once every host runs this file and has replaced that key,
     * because a change goes host by host.
     */
    private void registerCopiedKeys() throws IOException {
        HostNote own = HostNote.of(venue);
        List<HostNote> notes = new ArrayList<>(new OtherHosts(venue).notes().values());
        notes.add(own);
        boolean doAllAgree =
                notes.size() == venue.file.hosts.all().size() && notes.stream().allMatch(own::hasSameFile);
        for (PartKey key : PartKey.values()) {
            boolean isUsed = venue.uses(key);
            List<JsonNode> known = TallyCommands.where(keys, PUBLIC_KEY, own.publicKey(key));
            if (isUsed && !TallyCommands.where(known, STATE, "revoked").isEmpty()) {
                throw new IllegalArgumentException(
                        key.file(venue.folder) + " is revoked. Delete it. " + VenueSecrets.HOW_TO_CREATE);
            }
            if (doAllAgree) {
                revokeAllBut(
                        key,
                        isUsed ? notes.stream().map(note -> note.publicKey(key)).toList() : List.of());
            }
            if (isUsed && !own.publicKey(key).isEmpty()) {
                addParticipant(key);
                registerUnlessKnown(key, known);
            }
        }
    }

    /** As long as a bootstrap key is unregistered, a firm's admin could register it, which would end its rights. */
    private void registerOperator() throws IOException {
        Path file = venue.folder.resolve(LocalCluster.DEVELOPMENT_KEY);
        if (venue.isSpread() && Files.notExists(file)) {
            return;
        }
        VerifyingKey key = VerifyingKey.read(file);
        List<JsonNode> known = TallyCommands.where(keys, PUBLIC_KEY, key.hex());
        if (TallyCommands.where(known, STATE, "revoked").isEmpty()
                && TallyCommands.where(known, STATE, "live").stream().noneMatch(this::isOnAllShards)) {
            // A client has at most two keys, and each restore without the old keys brings a new one.
            boolean isFull =
                    TallyCommands.where(TallyCommands.where(keys, "participant", OPERATOR), STATE, "live").stream()
                                    .filter(row ->
                                            CLIENT.equals(row.path("client").asText()) && !known.contains(row))
                                    .count()
                            > 1;
            desk.ask(
                    "keys register",
                    key.hex(),
                    "--participant=" + OPERATOR,
                    "--client=" + CLIENT + (isFull ? "-" + key.fingerprint() : ""),
                    KeyRole.of(KeyRole.ALL).stream()
                            .map(KeyRole::toString)
                            .collect(Collectors.joining(",", "--roles=", "")));
        }
    }

    private boolean isOnAllShards(JsonNode row) {
        return !venue.isSharded() || row.path("shards").size() == venue.file.shards;
    }

    private void addParticipant(PartKey key) throws IOException {
        List<JsonNode> known = TallyCommands.where(participants, "name", key.participant());
        if (!known.stream().allMatch(row -> TallyCommands.hasRoles(row, key.participantRoles))) {
            throw new IllegalStateException("the participant " + key.participant() + " must have exactly the roles "
                    + key.participantRoles + "; see 'tally participant list'");
        }
        if (known.stream().noneMatch(this::isOnAllShards)) {
            desk.add("participant add", key.participant(), "--roles=" + key.participantRoles);
        }
    }

    private boolean register(PartKey key) throws IOException {
        Path file = key.file(venue.folder);
        List<JsonNode> known = Files.exists(file)
                ? TallyCommands.where(
                        keys, PUBLIC_KEY, ClientKey.read(file).publicKey().hex())
                : List.of();
        if (!Files.exists(file) || !TallyCommands.where(known, STATE, "revoked").isEmpty()) {
            AtomicFile.ownerOnly(file)
                    .forced()
                    .write(ClientKey.generate(key.participant()).pem());
            known = List.of();
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        revokeAllBut(key, List.of(ClientKey.read(file).publicKey().hex()));
        registerUnlessKnown(key, known);
        return known.isEmpty();
    }

    private void registerUnlessKnown(PartKey key, List<JsonNode> known) throws IOException {
        Path file = key.file(venue.folder);
        if (known.stream().noneMatch(row -> isOnAllShards(row) && TallyCommands.hasRoles(row, key.roles))) {
            desk.ask(
                    "keys register",
                    file.toString(),
                    "--participant=" + key.participant(),
                    "--client=" + CLIENT,
                    "--roles=" + key.roles);
            say.accept("registered " + venue.folder.relativize(file) + " for " + key.participant() + ": " + key.roles);
        }
    }

    private void revokeAllBut(PartKey key, List<String> kept) throws IOException {
        for (JsonNode row :
                TallyCommands.where(TallyCommands.where(keys, "participant", key.participant()), STATE, "live")) {
            if (CLIENT.equals(row.path("client").asText())
                    && !kept.contains(row.path(PUBLIC_KEY).asText())) {
                desk.ask("keys revoke", row.path(PUBLIC_KEY).asText());
                say.accept("revoked the key " + row.path("fingerprint").asText() + " of " + key.participant()
                        + ", which no part uses");
            }
        }
    }

    private boolean add(String symbol) throws IOException {
        try {
            return desk.add("instrument add", venue.file.listing(symbol).toArray(String[]::new));
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    symbol + ": " + e.getMessage() + "\nThe venue file has the options of 'instrument add' in "
                            + VenueFile.INSTRUMENT_OPTIONS + ".",
                    e);
        }
    }

    void addInstruments() throws IOException {
        Path file = venue.folder.resolve(SettingFiles.VENUE_LISTED);
        Set<String> listed = new TreeSet<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
        for (String symbol : venue.file.instruments) {
            if (listed.add(symbol)) {
                if (add(symbol)) {
                    say.accept("added the instrument " + symbol);
                } else if (!venue.isSpread()) {
                    say.accept(symbol + " exists already");
                }
                AtomicFile.ownerOnly(file).forced().write(String.join("\n", listed));
            }
        }
    }
}
