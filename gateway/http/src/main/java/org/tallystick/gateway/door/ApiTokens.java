package org.tallystick.gateway.door;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.CommandApi;
import org.tallystick.gateway.http.RouteRole;

/** The API tokens of the gateways that share a folder. Each is a file with its hash, and holds while that file exists. */
public final class ApiTokens {
    /** The roles that mean something at a gateway. */
    public static final List<String> ROLES = Stream.concat(
                    Stream.of(RouteRole.VIEW, RouteRole.TRADE),
                    CommandApi.commands().stream().flatMap(command -> CommandApi.roles(command).stream()))
            .distinct()
            .map(RouteRole::role)
            .toList();

    private static final int ID_BYTES = 6;
    private static final int SECRET_BYTES = 24;

    /** Made at the start, because that takes long, and the first logon would hold up a FIX gateway's thread. */
    private static final ObjectReader GRANTS =
            ApiJson.MAPPER.readerFor(Grant.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** What is kept of a token. */
    public record Grant(
            String id, String participant, List<String> roles, String label, String created, String sha256) {}

    private final Path folder;
    private final Map<String, Grant> known = new ConcurrentHashMap<>();

    public ApiTokens(Path gatewayFolder) {
        folder = gatewayFolder.resolve("tokens");
    }

    /** {@return a new token, which cannot be shown again} */
    public String create(String participant, List<String> roles, String label) {
        if (!participant.matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}")) {
            throw new IllegalArgumentException("'" + participant + "' cannot be the name of a participant");
        }
        if (roles.isEmpty() || !ROLES.containsAll(roles)) {
            throw new IllegalArgumentException("a token has roles among " + ROLES + ", not " + roles);
        }
        String token = "tally_" + Secrets.random(SECRET_BYTES);
        Grant grant = new Grant(
                idOf(token),
                participant,
                roles,
                label,
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                Secrets.hash(token, 32));
        Secrets.create(folder.resolve(grant.id()), new String(ApiJson.bytes(grant), StandardCharsets.UTF_8));
        return token;
    }

    /** {@return the name under which a token is listed and revoked} */
    public static String idOf(String token) {
        return Secrets.hash(token, ID_BYTES);
    }

    public List<Grant> list() {
        return Secrets.files(folder).stream()
                .map(file -> byId(file.getName()))
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(Grant::created).thenComparing(Grant::id))
                .toList();
    }

    /** {@return whether there was a token of this id} */
    public boolean revoke(String id) throws IOException {
        return id.matches("[0-9a-f]+") && Files.deleteIfExists(folder.resolve(id));
    }

    /** {@return null where the token is unknown or revoked} */
    public Grant find(String token) {
        String hash = Secrets.hash(token, 32);
        Grant grant = byId(hash.substring(0, 2 * ID_BYTES));
        return grant != null && Secrets.areEqual(grant.sha256(), hash) ? grant : null;
    }

    /** {@return null where there is no such token any more} */
    public Grant byId(String id) {
        File file = folder.resolve(id).toFile();
        if (!file.exists()) {
            known.remove(id);
            return null;
        }
        return known.computeIfAbsent(id, same -> read(file));
    }

    private static Grant read(File file) {
        try {
            return GRANTS.readValue(file);
        } catch (IOException e) {
            // Revoked this moment, or damaged: it lets nobody in.
            return null;
        }
    }
}
