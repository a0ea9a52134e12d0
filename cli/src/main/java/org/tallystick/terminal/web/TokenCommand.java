package org.tallystick.terminal.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.door.Credentials;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.VenueFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally gateway token}: works through the log, and on the gateways' folder where there is one. */
@Command(
        name = "token",
        subcommands = {
            TokenCommand.NewToken.class,
            TokenCommand.ListTokens.class,
            TokenCommand.RevokeToken.class,
            TokenCommand.SyncTokens.class
        },
        description = "Creates, lists and revokes API tokens.",
        footer = {
            "  tally gateway token new ALICE --cluster target/c3",
            "  tally gateway token list --members a:9000,b:9000,c:9000 --key admin.key"
        })
final class TokenCommand extends CommandGroup {
    /** The roles that a token may have, for the help. */
    static final class Roles implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return TokenStore.ROLES.iterator();
        }
    }

    abstract static class OnTokens extends TallyCommand {
        @Mixin
        private ConnectionOptions connection;

        @Option(
                names = "--data",
                paramLabel = "DIR",
                description = "The folder that gateways have as --data. Alone, it needs no cluster.")
        private Path data;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        /** Null where there is none. */
        final Path folder() {
            if (data != null || connection.folder() == null) {
                return data;
            }
            return (connection.isSharded()
                            ? connection.folder()
                            : LocalCluster.open(connection.folder()).folder())
                    .resolve(VenueFolder.GATEWAYS);
        }

        /** Null for a folder alone, which may be that of another exchange than the environment names. */
        final TokenLogs openLogs() {
            return data != null && !connection.isGiven() ? null : new TokenLogs(connection);
        }

        /** Whether the folder may stand in for a log that cannot be used, as for a stopped cluster of this machine. */
        final boolean isFolderEnough() {
            return data != null && !connection.isGiven()
                    || connection.folder() != null
                            && !connection.isSharded()
                            && !spec().commandLine().getParseResult().hasMatchedOption("--key");
        }

        /** Older rules keep no tokens, so a folder has them all. */
        final String failures(List<TokenLogs.Answer> answers) {
            boolean isOld = answers.stream().allMatch(answer -> answer.reason() == RejectReason.UNSUPPORTED_RULES);
            return isOld && folder() != null ? null : TokenLogs.failures(answers);
        }

        final int print(JsonNode answer, List<String> lines) {
            sayAll(json ? List.of(answer.toString()) : lines);
            return ExitCodes.DONE;
        }

        static List<TokenTable.Entry> unlogged(TokenStore files, TokenTable logged) {
            return files.entries().stream()
                    .filter(token -> logged.find(token.id()) == null)
                    .toList();
        }

        static void awaitGateways() throws InterruptedException {
            Thread.sleep(Credentials.LAG.toMillis());
        }
    }

    @Command(
            name = "new",
            aliases = "create",
            description = "Creates a token and prints it. Only its hash is kept.",
            exitCodeList = {"0:made", "1:the exchange rejected it, a shard missed it, or the folder cannot be used"})
    static final class NewToken extends OnTokens {
        @Parameters(paramLabel = "PARTICIPANT", description = "For whom its bearer acts.")
        private String participant;

        @Option(
                names = "--roles",
                paramLabel = "ROLE",
                split = ",",
                defaultValue = "trade",
                completionCandidates = Roles.class,
                description = "Of ${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}.")
        private List<String> roles;

        @Option(
                names = "--label",
                paramLabel = "TEXT",
                description = "A note for the list. The log keeps 40 characters of ASCII.")
        private String label = "";

        @Override
        public Integer call() {
            TokenStore.Made made = checked("", () -> TokenStore.make(participant, roles, label));
            Path folder = folder();
            try (TokenLogs logs = openLogs()) {
                boolean isInLog = logs != null && register(logs, made.grant().entry());
                if (folder != null) {
                    new TokenStore(folder).add(made.grant(), isInLog);
                }
            }
            String id = made.grant().id();
            warn("token " + id + " for " + participant + " with the roles " + String.join(",", roles)
                    + "; it cannot be shown again");
            return print(ApiJson.object().put("id", id).put("token", made.token()), List.of(made.token()));
        }

        private boolean register(TokenLogs logs, TokenTable.Entry token) {
            List<TokenLogs.Answer> answers = logs.write(List.of(token));
            String failures = failures(answers);
            boolean isTaken = answers.stream().anyMatch(answer -> answer.changes() > 0);
            if (failures == null) {
                return isTaken;
            }
            RejectReason reason = answers.get(0).reason();
            if (isFolderEnough()
                    && reason != RejectReason.TOO_MANY_TOKENS
                    && reason != RejectReason.BOUND_REACHED
                    && reason != RejectReason.TOKEN_REVOKED) {
                warn("the token is only in " + folder() + ", until a gateway on that folder takes it to the log: "
                        + failures);
                return false;
            }
            if (isTaken) {
                // Nobody has seen it, and it should not stay in the list.
                logs.write(List.of(token.revoked()));
            }
            throw new IllegalStateException("no token was made: " + failures + ". The command is safe to repeat");
        }
    }

    @Command(
            name = "list",
            description = "Lists the tokens by their ids.",
            exitCodeList = {"0:listed", "1:the exchange or a shard did not answer, or the folder cannot be used"})
    static final class ListTokens extends OnTokens {
        private static final String ROW = "%-12s  %-12s  %-17s  %-20s  %s";

        @Override
        public Integer call() {
            Path folder = folder();
            Set<String> forgotten;
            List<TokenLogs.Answer> answers;
            try (TokenLogs logs = openLogs()) {
                answers = logs == null ? List.of() : logs.read();
                forgotten = logs == null || folder == null
                        ? Set.of()
                        : logs.findForgotten(unlogged(new TokenStore(folder), TokenLogs.union(answers)));
            }
            String failures = failures(answers);
            if (failures != null && !isFolderEnough() && answers.stream().allMatch(answer -> answer.tokens() == null)) {
                throw new IllegalStateException(failures);
            }
            TokenTable logged = TokenLogs.union(answers);
            print(
                    folder == null
                            ? logged.all().stream()
                                    .filter(token -> !token.isRevoked())
                                    .map(TokenStore.Grant::of)
                                    .toList()
                            : ofFolder(folder, logged).stream()
                                    .filter(grant -> !forgotten.contains(grant.id()))
                                    .toList());
            if (folder != null) {
                new TokenStore(folder)
                        .entries().stream()
                                .filter(token -> token.isRevoked() && logged.find(token.id()) != null)
                                .forEach(logged::put);
            }
            logged.all().stream()
                    .filter(token -> answers.stream().anyMatch(answer -> lacks(answer.tokens(), token)))
                    .forEach(token -> warn("token " + token.id() + " of " + token.participant() + " is not "
                            + (token.isRevoked() ? "revoked" : "registered")
                            + " everywhere; 'tally gateway token sync' fixes that"));
            if (failures != null && !isFolderEnough()) {
                throw new IllegalStateException("the list may be incomplete: " + failures);
            } else if (failures != null) {
                warn("only the tokens of " + folder + " are listed: " + failures);
            }
            return ExitCodes.DONE;
        }

        private static boolean lacks(TokenTable table, TokenTable.Entry token) {
            return table != null && !table.covers(token) && !(token.isRevoked() && table.find(token.id()) == null);
        }

        /** A file has the whole label. */
        private static List<TokenStore.Grant> ofFolder(Path folder, TokenTable logged) {
            TokenStore files = new TokenStore(folder);
            return new TokenStore(folder, logged)
                    .list().stream()
                            .map(grant -> Objects.requireNonNullElse(files.byId(grant.id()), grant))
                            .toList();
        }

        private void print(List<TokenStore.Grant> grants) {
            ArrayNode all = ApiJson.array();
            List<String> lines =
                    new ArrayList<>(List.of(ROW.formatted("id", "participant", "roles", "created", "label")));
            for (TokenStore.Grant grant : grants) {
                all.add(ApiJson.MAPPER.<ObjectNode>valueToTree(grant).<ObjectNode>without("sha256"));
                lines.add(ROW.formatted(
                                grant.id(),
                                grant.participant(),
                                String.join(",", grant.roles()),
                                grant.created(),
                                grant.label())
                        .strip());
            }
            print(all, lines);
        }
    }

    @Command(
            name = "revoke",
            description = "Revokes an API token at once, with its logins and sockets.",
            exitCodeList = {
                "0:revoked",
                "1:there is no such token, or the exchange or a shard has not taken the revocation"
            })
    static final class RevokeToken extends OnTokens {
        @Parameters(paramLabel = "ID", description = "Its id, or the token itself.")
        private String name;

        @Override
        public Integer call() throws IOException, InterruptedException {
            String id = name.contains("_") ? TokenStore.idOf(name) : name;
            TokenStore files = folder() == null ? null : new TokenStore(folder());
            boolean wasMoved = files != null && files.isMoved(id);
            boolean wasInFolder = files != null && files.revoke(id);
            try (TokenLogs logs = openLogs()) {
                List<TokenLogs.Answer> read = logs == null ? List.of() : logs.read();
                TokenTable.Entry logged = TokenLogs.union(read).find(id);
                TokenTable.Entry token = logged != null || files == null ? logged : files.entry(id);
                List<TokenLogs.Answer> answers =
                        logs == null || token == null ? read : logs.write(List.of(token.revoked()));

                String failures = failures(answers);
                if (failures != null && !(isFolderEnough() && wasInFolder && logged == null)) {
                    throw new IllegalStateException(
                            "token " + id + " is NOT revoked everywhere: " + failures + ". Repeat the command");
                }
                // With a cluster's folder, a second revocation has always been an error.
                if (!wasInFolder && (isFolderEnough() ? logged == null || logged.isRevoked() : token == null)) {
                    throw new IllegalStateException(
                            "there is no token " + id + "; 'tally gateway token list' shows the ids");
                }
                if (logged != null) {
                    awaitGateways();
                } else if (wasMoved && (logs == null || failures != null)) {
                    warn("gateways on other folders accept the token until one on " + folder()
                            + " has written the revocation to the log" + (failures == null ? "" : ": " + failures));
                }
            }
            return print(ApiJson.object().put("revoked", id), List.of("Token " + id + " is revoked."));
        }
    }

    @Command(
            name = "sync",
            description = {
                "Gives the log of every shard all tokens and revocations that any shard or the folder has.",
                "Use it for a new shard, or for a folder on which no gateway runs any more. It is safe to repeat."
            },
            exitCodeList = {
                "0:all have the same tokens",
                "1:the exchange or a shard did not answer, or rejected a token"
            })
    static final class SyncTokens extends OnTokens {
        @Override
        public Integer call() throws IOException, InterruptedException {
            TokenStore files = folder() == null ? null : new TokenStore(folder());
            List<TokenLogs.Answer> answers;
            try (TokenLogs logs = openLogs()) {
                check(logs != null, "To which exchange? Give --cluster, --members or --shard-file");
                TokenTable all = TokenLogs.union(logs.read());
                if (files != null) {
                    for (String id : logs.findForgotten(unlogged(files, all))) {
                        files.forget(id);
                    }
                    files.entries().stream().filter(token -> !all.covers(token)).forEach(all::put);
                }
                // Revocations come first: they make room among the live tokens.
                answers = logs.write(all.all().stream()
                        .sorted(Comparator.comparing(token -> !token.isRevoked()))
                        .toList());
            }
            if (files != null) {
                for (TokenTable.Entry token : TokenLogs.union(answers).all()) {
                    files.follow(token);
                }
            }
            String failures = TokenLogs.failures(answers);
            if (failures != null) {
                throw new IllegalStateException("the tokens are not equal everywhere: " + failures);
            }
            awaitGateways();
            int changes = answers.stream().mapToInt(TokenLogs.Answer::changes).sum();
            return print(
                    ApiJson.object().put("changes", changes),
                    List.of("All tokens are in the log. Changes: " + changes + "."));
        }
    }
}
