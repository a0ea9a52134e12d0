package org.tallystick.terminal.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.tallystick.gateway.door.ApiTokens;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally gateway token}: works on the gateways' folder, whether any of them runs or not. */
@Command(
        name = "token",
        subcommands = {TokenCommand.NewToken.class, TokenCommand.ListTokens.class, TokenCommand.RevokeToken.class},
        description = "Makes, lists and revokes API tokens.")
final class TokenCommand extends CommandGroup {
    /** The roles that a token may have, for the help. */
    static final class Roles implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ApiTokens.ROLES.iterator();
        }
    }

    abstract static class OnTokens extends TallyCommand {
        @Option(
                names = {"--cluster", "--dir"},
                paramLabel = "DIR",
                defaultValue = "${env:TALLY_CLUSTER}",
                description = "Folder of the cluster; default: TALLY_CLUSTER.")
        private Path cluster;

        @Option(names = "--data", paramLabel = "DIR", description = "Or the folder that the gateways have as --data.")
        private Path data;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        ApiTokens tokens() {
            check(
                    data != null || cluster != null,
                    "Which gateways? Give --cluster DIR or --data DIR, or set TALLY_CLUSTER");
            return new ApiTokens(
                    data != null ? data : LocalCluster.open(cluster).folder().resolve(GatewayCommand.FOLDER));
        }

        int print(JsonNode answer, List<String> lines) {
            sayAll(json ? List.of(answer.toString()) : lines);
            return ExitCodes.DONE;
        }
    }

    @Command(
            name = "new",
            description = "Makes a token and prints it. Only its hash is kept.",
            exitCodeList = {"0:made", "1:the folder cannot be used"})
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

        @Option(names = "--label", paramLabel = "TEXT", description = "A note for the list.")
        private String label = "";

        @Override
        public Integer call() {
            ApiTokens tokens = tokens();
            String token = checked("", () -> tokens.create(participant, roles, label));
            warn("token " + ApiTokens.idOf(token) + " for " + participant + " with the roles " + String.join(",", roles)
                    + "; it cannot be shown again");
            return print(ApiJson.object().put("id", ApiTokens.idOf(token)).put("token", token), List.of(token));
        }
    }

    @Command(
            name = "list",
            description = "Lists the tokens by their ids.",
            exitCodeList = {"0:listed", "1:the folder cannot be used"})
    static final class ListTokens extends OnTokens {
        private static final String ROW = "%-12s  %-12s  %-17s  %-20s  %s";

        @Override
        public Integer call() {
            ArrayNode all = ApiJson.array();
            List<String> lines =
                    new ArrayList<>(List.of(ROW.formatted("id", "participant", "roles", "created", "label")));
            for (ApiTokens.Grant grant : tokens().list()) {
                all.add(ApiJson.MAPPER.<ObjectNode>valueToTree(grant).<ObjectNode>without("sha256"));
                lines.add(ROW.formatted(
                                grant.id(),
                                grant.participant(),
                                String.join(",", grant.roles()),
                                grant.created(),
                                grant.label())
                        .strip());
            }
            return print(all, lines);
        }
    }

    @Command(
            name = "revoke",
            description = "Ends a token at once, with its log-ins and sockets.",
            exitCodeList = {"0:revoked", "1:there is no such token"})
    static final class RevokeToken extends OnTokens {
        @Parameters(paramLabel = "ID", description = "Its id, or the token itself.")
        private String name;

        @Override
        public Integer call() throws IOException {
            String id = name.contains("_") ? ApiTokens.idOf(name) : name;
            if (!tokens().revoke(id)) {
                throw new IllegalStateException(
                        "there is no token " + id + "; 'tally gateway token list' shows the ids");
            }
            return print(ApiJson.object().put("revoked", id), List.of("Token " + id + " is revoked."));
        }
    }
}
