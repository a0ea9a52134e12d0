package org.tallystick.terminal.keys;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.tallystick.client.access.KeyTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.flow.JsonFile;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.console.TextTable;
import org.tallystick.terminal.keys.KeyFileCommands.KeyFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about the keys that an exchange knows. */
final class KeyRegistryCommands {
    private static final String PUBLIC_KEY = "\\p{XDigit}{64}";
    private static final String FINGERPRINT = "\\p{XDigit}{16}";
    private static final String NAME = "[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}";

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

        String holder() {
            return participant.isEmpty() ? "-" : participant + "/" + client;
        }
    }

    /** A command that speaks to an exchange. */
    @Command
    abstract static class KeyJob extends TallyCommand {
        @Mixin
        ConnectionOptions options;

        @Option(names = "--json", description = "Answer in JSON.")
        private boolean isJson;

        final int answer(Object value, List<String> lines) {
            sayAll(isJson ? List.of(JsonFile.text(value)) : lines);
            return Tally.DONE;
        }

        final VerifyingKey keyOf(String text) {
            return text.matches(PUBLIC_KEY)
                    ? checked(text + ": ", () -> VerifyingKey.parse(text))
                    : VerifyingKey.read(Path.of(text));
        }

        /** That of the cluster's folder, or null. */
        final VerifyingKey developmentKey() {
            Path file = options.folder() == null ? null : options.folder().resolve(LocalCluster.DEVELOPMENT_KEY);
            return file != null && Files.isReadable(file) ? VerifyingKey.read(file) : null;
        }
    }

    @Command(
            name = "register",
            description = {
                "Registers a public key for a participant.",
                "From then on the participant's name alone is refused. A client may have two live keys: register the",
                "new one, move the client over, revoke the old one. Needs the role admin."
            },
            exitCodeList = {"0:registered, now or already", "1:the exchange refused, or did not answer"},
            footer = "  tally keys register bot.pub --participant ALICE --client bot --dir target/c3")
    static final class Register extends KeyJob {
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
                description = "Which client of the participant has it; default: ${DEFAULT-VALUE}.")
        private String client = "main";

        @Option(
                names = "--roles",
                paramLabel = "ROLE",
                split = ",",
                defaultValue = "view,trade",
                description = "Of ${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}.")
        private Set<KeyRole> roles;

        @Override
        public Integer call() {
            VerifyingKey publicKey = keyOf(key);
            String owner = participant != null || key.matches(PUBLIC_KEY)
                    ? participant
                    : KeyFile.read(Path.of(key)).participant();
            check(owner != null, "Whose key is it? Give --participant NAME");
            check(owner.matches(NAME), "--participant '" + owner + "': no participant can have this name");
            check(client.matches(NAME), "--client '" + client + "': expected 1 to 24 ASCII characters without blanks");
            check(!roles.isEmpty(), "--roles: name one at least");
            try (KeySession session = new KeySession(options)) {
                session.attach(true);
                session.register(owner, client, publicKey, roles);
            }
            KeyRow row = new KeyRow(publicKey, owner, client, roles, "live");
            return answer(
                    row,
                    List.of("key " + row.fingerprint() + " is registered for " + row.holder() + ": "
                            + String.join(",", row.roles())));
        }
    }

    @Command(
            name = "revoke",
            description = {
                "Revokes a key for ever, and cuts its connections.",
                "Its orders stay, unless their sessions cancel on disconnect. Needs the role admin."
            },
            exitCodeList = {"0:revoked, now or already", "1:no such key, the exchange refused, or did not answer"},
            footer = "  tally keys revoke 3fa9c01b7e55d204 --cluster target/c3")
    static final class Revoke extends KeyJob {
        @Parameters(paramLabel = "KEY", description = "Its fingerprint, its file, or its 64 hexadecimal digits.")
        private String key;

        @Option(names = "--unregistered", description = "Also if it was never registered, like a bootstrap key.")
        private boolean isUnregistered;

        @Override
        public Integer call() {
            VerifyingKey given = key.matches(FINGERPRINT) ? null : keyOf(key);
            try (KeySession session = new KeySession(options)) {
                if (!session.attach(false)) {
                    throw new IllegalStateException("the exchange is empty: it has no keys yet");
                }
                KeyTable.Entry known = session.list().find(given == null ? key : given.hex());
                KeyRow row = known == null
                        ? new KeyRow(unregistered(given), "", "", Set.of(), "revoked")
                        : new KeyRow(known, true);
                session.revoke(new VerifyingKey(row.publicKey()));
                return answer(
                        row,
                        List.of("key " + row.fingerprint() + (row.participant().isEmpty() ? "" : " of " + row.holder())
                                + " is revoked"));
            }
        }

        /** A mistyped key must not pass for revoked while the real one lives. */
        private VerifyingKey unregistered(VerifyingKey given) {
            VerifyingKey development = developmentKey();
            if (development != null && (development.equals(given) || key.equalsIgnoreCase(development.fingerprint()))) {
                return development;
            }
            if (given == null || !isUnregistered) {
                throw new IllegalStateException(
                        key
                                + ": no such key in 'tally keys list'; for a bootstrap key, give its file or public key with --unregistered");
            }
            return given;
        }
    }

    @Command(
            name = "list",
            description = {"Lists the keys, live and revoked.", "Operators and auditors see all, others their own."},
            exitCodeList = {"0:listed", "1:the exchange refused, or did not answer"},
            footer = "  tally keys list --cluster target/c3")
    static final class ListKeys extends KeyJob {
        @Override
        public Integer call() {
            List<KeyRow> rows = new ArrayList<>();
            try (KeySession session = new KeySession(options)) {
                KeyTable keys = session.attach(false) ? session.list() : new KeyTable();
                VerifyingKey development = developmentKey();
                if (development != null && keys.find(development.hex()) == null && session.seesAll()) {
                    rows.add(new KeyRow(development, "", "", KeyRole.of(KeyRole.ALL), "bootstrap"));
                }
                keys.all().forEach(key -> rows.add(new KeyRow(key, key.isRevoked())));
            }
            TextTable table = new TextTable("fingerprint", "client", "state", "roles");
            for (KeyRow row : rows) {
                String roles = row.roles().size() == KeyRole.values().length ? "all" : String.join(",", row.roles());
                table.row(row.fingerprint(), row.holder(), row.state(), roles);
            }
            return answer(
                    rows, rows.isEmpty() ? List.of("no keys") : table.lines("fingerprint", "client", "state", "roles"));
        }
    }
}
