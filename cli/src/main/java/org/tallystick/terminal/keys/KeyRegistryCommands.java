package org.tallystick.terminal.keys;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.ShardSearch;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.keys.KeyFileCommands.KeyFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about the keys that an exchange knows. */
final class KeyRegistryCommands {
    private static final String PUBLIC_KEY = "\\p{XDigit}{64}";
    private static final String FINGERPRINT = "\\p{XDigit}{16}";

    private static final String VIEW_OPENS = "the orders, stops, reserves, alerts and money of all participants";

    private KeyRegistryCommands() {}

    /** A key as it is shown. One that was never registered has empty names. */
    record KeyRow(
            String fingerprint, String participant, String client, List<String> roles, String state, String publicKey) {
        KeyRow(VerifyingKey key, String participant, String client, Set<KeyRole> roles, String state) {
            this(
                    key.fingerprint(),
                    participant,
                    client,
                    roles.stream().sorted().map(KeyRole::toString).toList(),
                    state,
                    key.hex());
        }

        KeyRow(KeyTable.Entry key, boolean isRevoked) {
            this(key.publicKey(), key.participant(), key.client(), key.roles(), isRevoked ? "revoked" : "live");
        }

        JsonFields json() {
            return new JsonFields()
                    .put("fingerprint", fingerprint)
                    .put("participant", participant)
                    .put("client", client)
                    .put("roles", roles)
                    .put("state", state)
                    .put("publicKey", publicKey);
        }

        String holder() {
            return participant.isEmpty() ? "-" : participant + "/" + client;
        }
    }

    /** A command that speaks to an exchange. */
    @Command
    abstract static class KeyJob extends DeskCommand {
        final int answer(KeyRow key, String text) {
            return isJson() ? print(key.json()) : print(text);
        }

        /** Sends a request; a refusal is thrown, with what to do about it. */
        static RequestOutcome request(TerminalSession desk, LongSupplier request, String otherwise) {
            RequestOutcome answer = desk.request(request, () -> "keys list");
            if (answer.status() != RequestOutcome.Status.REFUSED) {
                return answer;
            }
            String why = switch (answer.reason()) {
                case KEY_REQUIRED -> "this needs a key with the role admin; give it with --key";
                case MISSING_ROLE -> "your key needs the role admin, and every role that it gives";
                case NOT_AUTHORIZED -> "only an operator's admin key may do this for another participant";
                case KEY_REVOKED -> "it was revoked, forever; 'tally keys new' makes another";
                case DUPLICATE_ID -> "it is registered with another participant, client or roles; make a new key";
                case TOO_MANY_KEYS -> "this client has two live keys; revoke one, or name another --client";
                case LAST_ADMIN_KEY -> "no admin would be left; first register another admin key for an operator";
                default -> "the exchange rejected it";
            };
            throw new CommandFailure(answer.reason(), otherwise + ": " + why + " (" + answer.reason() + ")");
        }

        static KeyTable keys(TerminalSession desk) {
            KeyTable table = new KeyTable();
            ListReader.resultOf(ListReader.blocking(desk.session(), page -> request(desk, page, "no list of keys"))
                    .keys(table));
            return table;
        }

        final VerifyingKey keyOf(String text) {
            return text.matches(PUBLIC_KEY)
                    ? checked(text + ": ", () -> VerifyingKey.parse(text))
                    : VerifyingKey.read(Path.of(text));
        }

        /** A key as any shard knows it, or null. */
        static KeyTable.Entry find(ShardSearch shards, String name) {
            var answers = shards.askUntil(desk -> Optional.ofNullable(keys(desk).find(name)), any -> true);
            return answers.values().values().stream()
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElse(null);
        }

        /** That of the cluster's folder, or null. */
        final VerifyingKey developmentKey() {
            Path file =
                    connection().folder() == null ? null : connection().folder().resolve(LocalCluster.DEVELOPMENT_KEY);
            return file != null && Files.isReadable(file) ? VerifyingKey.read(file) : null;
        }
    }

    @Command(
            name = "register",
            description = {
                "Registers a public key for a participant.",
                "From then on the participant's name alone is rejected. A client may have two live keys: register the",
                "new one, move the client over, revoke the old one. Needs the role admin."
            },
            footer = "  tally keys register bot.pub --participant ALICE --client bot --dir target/c3")
    static final class Register extends KeyJob {
        private static final String MAIN = "main";

        @Parameters(paramLabel = "KEY", description = "A key file, private or public, or 64 hexadecimal digits.")
        private String key;

        @Option(
                names = "--participant",
                paramLabel = "NAME",
                description = "Whose it is; default: the one that the file names.")
        private String participant;

        @Option(
                names = "--client",
                paramLabel = "NAME",
                description = "Which client of the participant has it; default: main.")
        private String client;

        @Option(
                names = "--roles",
                paramLabel = "ROLE",
                split = ",",
                description = "Of ${COMPLETION-CANDIDATES}; default: trade, or the roles that the key already has."
                        + " With trade or read a key sees the"
                        + " market and its participant's own data. The role view is for auditors: it opens "
                        + VIEW_OPENS + ".")
        private Set<KeyRole> roles;

        /** The key as any shard knows it, or null. A shard that missed its registration gets the same one. */
        private KeyTable.Entry elsewhere;

        @Override
        protected ShardScope scope() {
            return ShardScope.change(shards -> {
                elsewhere = roles == null ? find(shards, keyOf(key).hex()) : null;
                return shards.file().numbers();
            });
        }

        @Override
        protected boolean givesGenesis() {
            return true;
        }

        @Override
        protected int run() {
            VerifyingKey publicKey = keyOf(key);
            String owner = participant != null || key.matches(PUBLIC_KEY)
                    ? participant
                    : KeyFile.read(Path.of(key)).participant();
            check(owner != null, "Whose key is it? Give --participant NAME");
            checkName("participant", owner);
            checkName("client", Objects.requireNonNullElse(client, MAIN));
            if (roles != null) {
                check(!roles.isEmpty(), "--roles: name at least one");
                return register(publicKey, owner, MAIN, roles);
            }
            KeyTable.Entry known =
                    Optional.ofNullable(keys(desk()).find(publicKey.hex())).orElse(elsewhere);
            // The exchange accepts an equal registration, and rejects a revoked key or another holder.
            return known != null
                            && !known.isRevoked()
                            && known.participant()
                                    .equals(directory().participant(owner).name())
                    ? register(publicKey, owner, known.client(), known.roles())
                    : register(publicKey, owner, MAIN, Set.of(KeyRole.TRADE));
        }

        private int register(VerifyingKey publicKey, String owner, String defaultClient, Set<KeyRole> granted) {
            String holder = Objects.requireNonNullElse(client, defaultClient);
            KeyRow row = new KeyRow(publicKey, directory().participant(owner).name(), holder, granted, "live");
            request(
                    desk(),
                    () -> desk().session().registerKey(row.participant(), holder, publicKey, granted),
                    "not registered");
            if (granted.contains(KeyRole.VIEW)) {
                warn("the role view opens " + VIEW_OPENS + ". A trader needs only trade or read");
            }
            return answer(
                    row,
                    "key " + row.fingerprint() + " is registered for " + row.holder() + ": "
                            + String.join(",", row.roles()));
        }
    }

    @Command(
            name = "revoke",
            description = {
                "Revokes a key forever, and closes its connections.",
                "Its orders stay, unless their sessions cancel on disconnect. Needs the role admin."
            },
            footer = "  tally keys revoke 3fa9c01b7e55d204 --cluster target/c3")
    static final class Revoke extends KeyJob {
        @Parameters(paramLabel = "KEY", description = "Its fingerprint, its file, or its 64 hexadecimal digits.")
        private String key;

        @Option(names = "--unregistered", description = "Also if it was never registered, like a bootstrap key.")
        private boolean isUnregistered;

        /** The key as any shard knows it, or null. It is revoked on a shard that missed its registration, too. */
        private KeyTable.Entry elsewhere;

        @Override
        protected ShardScope scope() {
            return ShardScope.change(shards -> {
                elsewhere =
                        find(shards, key.matches(FINGERPRINT) ? key : keyOf(key).hex());
                return shards.file().numbers();
            });
        }

        @Override
        protected int run() {
            VerifyingKey given = key.matches(FINGERPRINT) ? null : keyOf(key);
            KeyTable.Entry known = elsewhere == null ? keys(desk()).find(given == null ? key : given.hex()) : elsewhere;
            KeyRow row = known == null
                    ? new KeyRow(unregistered(given), "", "", Set.of(), "revoked")
                    : new KeyRow(known, true);
            VerifyingKey revoked = new VerifyingKey(row.publicKey());
            try {
                request(desk(), () -> desk().session().revokeKey(revoked), "not revoked");
            } catch (CommandFailure e) {
                // A key that revokes itself is cut off before the answer.
                if (!desk().isRevoked()
                        || !revoked.equals(
                                desk().exchange().connectionConfig("").key().publicKey())) {
                    throw e;
                }
            }
            return answer(
                    row,
                    "key " + row.fingerprint() + (row.participant().isEmpty() ? "" : " of " + row.holder())
                            + " is revoked");
        }

        /** A mistyped key must not pass for revoked while the real one lives. */
        private VerifyingKey unregistered(VerifyingKey given) {
            VerifyingKey development = developmentKey();
            if (development != null && (development.equals(given) || key.equalsIgnoreCase(development.fingerprint()))) {
                return development;
            }
            if (given == null || !isUnregistered) {
                throw new CommandFailure(
                        RejectReason.UNKNOWN_KEY,
                        key + ": no such key in 'tally keys list'; for a bootstrap key,"
                                + " give its file or public key with --unregistered");
            }
            return given;
        }
    }

    @Command(
            name = "list",
            description = {
                "Lists the keys, live and revoked.",
                "Operators and auditors see all, others their own. A trader's key with the role view is marked."
            },
            footer = "  tally keys list --cluster target/c3")
    static final class ListKeys extends KeyJob {
        @Override
        protected ShardScope scope() {
            return ShardScope.SHARED_LIST;
        }

        @Override
        protected int run() {
            List<KeyRow> rows = orNone(this::rows);
            Set<String> traders = rows.isEmpty() ? Set.of() : traders();
            Predicate<KeyRow> seesOthers = row -> "live".equals(row.state())
                    && row.roles().contains(KeyRole.VIEW.toString())
                    && traders.contains(row.participant());
            if (isJson()) {
                return print(new JsonFields()
                        .each(
                                "keys",
                                rows,
                                row -> row.json().optional("traderSeesAll", seesOthers.test(row) ? true : null)));
            }
            TextTable table = new TextTable("fingerprint", "client", "state", "roles");
            for (KeyRow row : rows) {
                boolean hasAll =
                        KeyRole.of(KeyRole.ALL).stream().map(KeyRole::toString).allMatch(row.roles()::contains);
                String roles = hasAll ? "all" : String.join(",", row.roles());
                table.row(
                        row.fingerprint(),
                        row.holder(),
                        row.state(),
                        roles + (seesOthers.test(row) ? "  ! sees all traders" : ""));
            }
            return print(table, "no keys", "fingerprint", "client", "state", "roles");
        }

        /** The participants that trade, and have no duty to see the others. */
        private Set<String> traders() {
            return directory().participants().stream()
                    .filter(firm -> firm.has(NameDirectory.Role.TRADER)
                            && !firm.has(NameDirectory.Role.OPERATOR)
                            && !firm.has(NameDirectory.Role.AUDITOR))
                    .map(NameDirectory.Participant::name)
                    .collect(Collectors.toSet());
        }

        private List<KeyRow> rows() {
            List<KeyRow> rows = new ArrayList<>();
            KeyTable keys = keys(desk());
            VerifyingKey development = developmentKey();
            // Others would not see that it was revoked.
            boolean seesAll = directory().self().has(NameDirectory.Role.OPERATOR);
            if (seesAll && development != null && keys.find(development.hex()) == null) {
                rows.add(new KeyRow(development, "", "", KeyRole.of(KeyRole.ALL), "bootstrap"));
            }
            keys.all().forEach(key -> rows.add(new KeyRow(key, key.isRevoked())));
            return rows;
        }
    }
}
