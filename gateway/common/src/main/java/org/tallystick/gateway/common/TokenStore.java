package org.tallystick.gateway.common;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.TokenRegistrationEncoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.DataDictionary;

/**
 * The API tokens that a gateway takes: those of the log, and those with a file in its folder. A revocation in either wins. A file
 * waits in {@code tokens} until the log has its token, and is then in {@code moved-tokens}. A revocation leaves it in
 * {@code revoked-tokens}, so that it reaches the log too.
 */
public final class TokenStore {
    /** The roles that mean something at a gateway. */
    public static final List<String> ROLES = Stream.concat(
                    Stream.of(KeyRole.VIEW, KeyRole.TRADE),
                    DataDictionary.operatorCommands().stream()
                            .filter(command -> command.http() != null)
                            .flatMap(command -> KeyRole.of(command.roles()).stream()))
            .distinct()
            .map(KeyRole::toString)
            .toList();

    private static final int SECRET_BYTES = 24;
    private static final int LEAST_SWEPT = 64;
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** Made at the start, because that takes long, and the first logon would hold up a FIX gateway's thread. */
    private static final ObjectReader GRANTS =
            JSON.readerFor(Grant.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** What is kept of a token. */
    public record Grant(
            String id, String participant, List<String> roles, String label, String created, String sha256) {
        public static Grant of(TokenTable.Entry token) {
            return new Grant(
                    token.id(),
                    token.participant(),
                    token.roles().stream().sorted().map(KeyRole::toString).toList(),
                    token.label(),
                    Instant.ofEpochSecond(0, token.createdNs()).toString(),
                    token.sha256());
        }

        /** {@return it as the log keeps it, with a label of short ASCII; null where a file has what no token can have} */
        public TokenTable.Entry entry() {
            if (!sha256.matches("[0-9a-f]{64}") || !TokenTable.idOf(sha256).equals(id) || !isName(participant)) {
                return null;
            }
            String plain = label.replaceAll("[^ -~]", "?");
            long createdNs;
            try {
                createdNs = Math.max(
                        0, TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, Instant.parse(created))));
            } catch (DateTimeParseException e) {
                createdNs = 0;
            }
            return new TokenTable.Entry(
                    sha256,
                    participant,
                    Stream.of(KeyRole.values())
                            .filter(role -> roles.contains(role.toString()))
                            .collect(Collectors.toUnmodifiableSet()),
                    plain.substring(0, Math.min(plain.length(), TokenRegistrationEncoder.labelLength()))
                            .strip(),
                    createdNs,
                    false);
        }
    }

    /** A token that nobody knows of yet. */
    public record Made(String token, Grant grant) {}

    private final Path waiting;
    private final Path moved;
    private final Path revoked;
    private final TokenTable log;
    private final Map<String, Grant> ofFiles = new ConcurrentHashMap<>();

    /** Other processes delete files, so the cache is swept whenever it has doubled. */
    private volatile int sweepSize = LEAST_SWEPT;

    /** The tokens of a folder alone. */
    public TokenStore(Path gatewayFolder) {
        this(gatewayFolder, new TokenTable());
    }

    /** The tokens of a folder and of the log. Without a folder, tokens can only be looked up. */
    public TokenStore(Path gatewayFolder, TokenTable log) {
        waiting = gatewayFolder == null ? null : gatewayFolder.resolve("tokens");
        moved = gatewayFolder == null ? null : gatewayFolder.resolve("moved-tokens");
        revoked = gatewayFolder == null ? null : gatewayFolder.resolve("revoked-tokens");
        this.log = log;
    }

    private static boolean isName(String participant) {
        return participant.matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}");
    }

    /** {@return a new token, which is stored nowhere} */
    public static Made make(String participant, List<String> roles, String label) {
        if (!isName(participant)) {
            throw new IllegalArgumentException("'" + participant + "' cannot be the name of a participant");
        }
        if (roles.isEmpty() || !ROLES.containsAll(roles)) {
            throw new IllegalArgumentException("a token has roles among " + ROLES + ", not " + roles);
        }
        String token = "tally_" + Secrets.random(SECRET_BYTES);
        String created = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
        return new Made(token, new Grant(idOf(token), participant, roles, label, created, TokenTable.hashOf(token)));
    }

    /** {@return a new token of the folder, which cannot be shown again} */
    public String create(String participant, List<String> roles, String label) {
        Made made = make(participant, roles, label);
        add(made.grant(), false);
        return made.token();
    }

    /** Gives a token its file. */
    public void add(Grant grant, boolean isInLog) {
        write(isInLog ? moved : waiting, grant);
    }

    private static void write(Path folder, Grant grant) {
        Secrets.create(folder.resolve(grant.id()), JSON.valueToTree(grant).toString());
    }

    /** {@return the name under which a token is listed and revoked} */
    public static String idOf(String token) {
        return TokenTable.idOf(TokenTable.hashOf(token));
    }

    /** {@return the tokens that hold, the oldest first} */
    public List<Grant> list() {
        return Stream.concat(names(waiting, moved), log.all().stream().map(TokenTable.Entry::id))
                .distinct()
                .map(this::byId)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(Grant::created).thenComparing(Grant::id))
                .toList();
    }

    private static Stream<String> names(Path... folders) {
        return Stream.of(folders)
                .flatMap(folder -> Secrets.files(folder).stream())
                .map(File::getName);
    }

    /** {@return the tokens that have a file, live or revoked, as the log should have them} */
    public List<TokenTable.Entry> entries() {
        return names(waiting, moved, revoked)
                .distinct()
                .map(this::entry)
                .filter(Objects::nonNull)
                .toList();
    }

    /** {@return a token that has a file, live or revoked; else null} */
    public TokenTable.Entry entry(String id) {
        Grant grant = isId(id) ? ofFile(id) : null;
        TokenTable.Entry entry = grant == null ? null : grant.entry();
        return entry != null && isRevoked(id) ? entry.revoked() : entry;
    }

    private static boolean isId(String id) {
        return id.matches("[0-9a-f]+");
    }

    /**
     * Revokes a token in the folder. A gateway on the folder takes that to the log.
     *
     * @return whether it had a live token of this id
     */
    public boolean revoke(String id) throws IOException {
        if (!isId(id)) {
            return false;
        }
        Grant grant = ofFile(id);
        if (grant != null && !revoked.resolve(id).toFile().exists()) {
            write(revoked, grant);
        }
        // In this order, a file that a gateway is moving is found in one of the two.
        boolean wasWaiting = Files.deleteIfExists(waiting.resolve(id));
        return Files.deleteIfExists(moved.resolve(id)) || wasWaiting;
    }

    /** {@return whether the folder or the log has it as revoked} */
    public boolean isRevoked(String id) {
        TokenTable.Entry logged = log.find(id);
        return logged != null && logged.isRevoked()
                || revoked != null && revoked.resolve(id).toFile().exists();
    }

    /** {@return whether the token's file says that the log has it} */
    public boolean isMoved(String id) {
        return isId(id) && moved.resolve(id).toFile().exists();
    }

    /** Puts the file of a token where it belongs, now that the log has the token like this. */
    public void follow(TokenTable.Entry logged) throws IOException {
        if (logged.isRevoked()) {
            revoke(logged.id());
        } else if (waiting.resolve(logged.id()).toFile().exists()) {
            try {
                AtomicFile.rename(
                        waiting.resolve(logged.id()),
                        Files.createDirectories(moved).resolve(logged.id()));
            } catch (NoSuchFileException e) {
                // Another gateway was first, or the token was revoked.
            }
        }
    }

    /** {@return a number that most likely changes with the files or the log} */
    long stamp() {
        return waiting.toFile().lastModified() + revoked.toFile().lastModified() + log.changes();
    }

    /** {@return null where the token is unknown or revoked} */
    public Grant find(String token) {
        String hash = TokenTable.hashOf(token);
        Grant grant = byId(TokenTable.idOf(hash));
        return grant != null && Secrets.areEqual(grant.sha256(), hash) ? grant : null;
    }

    /** {@return the credential of a token's bearer; null if the token is unknown or revoked} */
    public Credential credential(String token) {
        Grant grant = find(token);
        TokenTable.Entry entry = grant == null ? null : grant.entry();
        if (entry == null) {
            return null;
        }
        String id = grant.id();
        // A doubt that arises later ends no session: the exchange ends those of a closed participant.
        BooleanSupplier holds = log.find(id) == null
                ? () -> !isRevoked(id) && (log.find(id) != null || ofFile(id) != null)
                : () -> !isRevoked(id) && log.find(id) != null;
        return new Credential(entry.participant(), entry.roles(), "token " + id, holds);
    }

    /** {@return null where there is no such token any more} */
    public Grant byId(String id) {
        TokenTable.Entry logged = log.find(id);
        if (logged != null) {
            return logged.isRevoked() || isRevoked(id) ? null : Grant.of(logged);
        }
        Grant grant = ofFile(id);
        TokenTable.Entry entry = grant == null ? null : grant.entry();
        // The file may have been revoked while it was looked for.
        return entry != null && log.doubts(entry) || isRevoked(id) ? null : grant;
    }

    /** {@return whether {@link #byId} finds the token} A WebSocket asks before each write, so this builds no grant. */
    public boolean holds(String id) {
        return log.find(id) == null ? byId(id) != null : !isRevoked(id);
    }

    /** {@return a token whose file lets nobody in until the exchange has been asked about it; else null} */
    public TokenTable.Entry doubted(String token) {
        TokenTable.Entry entry = entry(idOf(token));
        return entry != null
                        && !entry.isRevoked()
                        && Secrets.areEqual(entry.sha256(), TokenTable.hashOf(token))
                        && log.doubts(entry)
                ? entry
                : null;
    }

    /** Deletes the files of a token that the exchange has forgotten, and never registers again. */
    public void forget(String id) throws IOException {
        for (Path folder : List.of(waiting, moved, revoked)) {
            Files.deleteIfExists(folder.resolve(id));
        }
        ofFiles.remove(id);
    }

    /** A file only ever goes from one of these folders to a later one. */
    private Grant ofFile(String id) {
        if (ofFiles.size() > sweepSize) {
            ofFiles.keySet().retainAll(names(waiting, moved, revoked).collect(Collectors.toSet()));
            sweepSize = LEAST_SWEPT + 2 * ofFiles.size();
        }
        for (Path folder : waiting == null ? List.<Path>of() : List.of(waiting, moved, revoked)) {
            File file = folder.resolve(id).toFile();
            Grant grant = file.exists() ? ofFiles.computeIfAbsent(id, same -> read(file)) : null;
            if (grant != null) {
                return grant;
            }
        }
        ofFiles.remove(id);
        return null;
    }

    private static Grant read(File file) {
        try {
            return GRANTS.readValue(file);
        } catch (IOException e) {
            // Moved this moment, or damaged: it lets nobody in.
            return null;
        }
    }
}
