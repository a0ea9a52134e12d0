package org.tallystick.terminal.web;

import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;
import org.tallystick.base.Failures;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.terminal.console.ConnectionOptions;

/** The logs that keep tokens: that of one cluster, or those of all shards. They are asked side by side. */
final class TokenLogs implements AutoCloseable {
    private static final String OLD_RULES =
            "the log keeps tokens from version 3 of the rules on: run 'tally cluster upgrade'";

    /**
     * One log's response.
     *
     * @param tokens null if it has not responded
     * @param failure null where it has all that it was to take
     * @param reason of a rejection, else {@code NONE}
     * @param changes how many tokens it has taken or revoked
     */
    record Answer(TokenTable tokens, String failure, RejectReason reason, int changes) {}

    private final ConnectionOptions connection;
    private final Map<String, ExchangeEndpoint> exchanges = new LinkedHashMap<>();
    private final Map<String, String> silent = new ConcurrentHashMap<>();
    private final Set<String> forgotten = ConcurrentHashMap.newKeySet();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    TokenLogs(ConnectionOptions connection) {
        this.connection = connection;
        if (connection.isSharded()) {
            RemoteShards shards = connection.openShards();
            opened.add(shards);
            shards.all().forEach(shard -> exchanges.put(shard + ": ", shard.exchange()));
            return;
        }
        try {
            RemoteExchange exchange = connection.open();
            opened.add(exchange);
            exchanges.put("", exchange);
        } catch (IllegalStateException | UncheckedIOException e) {
            exchanges.put("", null);
            silent.put("", Failures.messageOf(e));
        }
    }

    List<Answer> read() {
        return write(List.of());
    }

    /** The ids of those tokens that any log has forgotten and never registers again, such as a closed participant's. */
    Set<String> findForgotten(List<TokenTable.Entry> tokens) {
        if (!tokens.isEmpty()) {
            write(tokens.stream().map(TokenTable.Entry::probe).toList());
        }
        return Set.copyOf(forgotten);
    }

    /**
     * Gives each log those of these tokens that it lacks. One that has not responded before is not waited for again.
     */
    List<Answer> write(List<TokenTable.Entry> tokens) {
        Optional<ExchangeEndpoint> any =
                exchanges.values().stream().filter(Objects::nonNull).findAny();
        try (SessionLease lease =
                any.map(exchange -> exchange.leaseSession("tally")).orElse(null)) {
            List<CompletableFuture<Answer>> answers = exchanges.keySet().stream()
                    .map(name -> CompletableFuture.supplyAsync(
                            () -> write(name, lease, tokens), task -> new Thread(task, "token-log").start()))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        }
    }

    @SuppressWarnings("PMD.AvoidCatchingGenericException") // Whatever one shard does, the others must be reported.
    private Answer write(String name, SessionLease lease, List<TokenTable.Entry> tokens) {
        if (!silent.containsKey(name)) {
            try {
                return write(name, exchanges.get(name), lease.name(), tokens);
            } catch (RuntimeException e) {
                silent.put(name, Failures.messageOf(e));
            }
        }
        return new Answer(null, name + silent.get(name), RejectReason.NONE, 0);
    }

    private Answer write(String name, ExchangeEndpoint exchange, String session, List<TokenTable.Entry> tokens) {
        String participant = connection.participant(exchange);
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                exchange.connect(participant, new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                connection.timeout(),
                IllegalStateException::new)) {
            client.attach(SessionConfig.of(participant, session), new SessionListener() {});
            // A node of an older release must not get a message that it does not know.
            ListEndDecoder end =
                    client.request(client.session().listing()::requestPage).first(ListEndDecoder::new);
            TokenTable table = end != null && new Rules(end.rulesVersion()).has(Rules.Feature.TOKENS)
                    ? client.read(TokenLogs::tokens)
                    : null;
            if (table != null
                    && new Rules(end.rulesVersion()).has(Rules.Feature.CHANGES)
                    && client.list(client.session().listing().begin(ListKind.DIRECTORY), ListedDirectoryDecoder::new)
                                    .get(0)
                                    .ownerRevision()
                            > 0) {
                table.doubtOlderTokens();
            }
            return table == null
                    ? new Answer(null, name + OLD_RULES, RejectReason.UNSUPPORTED_RULES, 0)
                    : send(name, client, table, tokens);
        }
    }

    /** Null if the exchange rejects the list. */
    private static CompletableFuture<TokenTable> tokens(ListReader lists) {
        TokenTable table = new TokenTable();
        return lists.tokens(table).handle((done, failure) -> failure == null ? table : null);
    }

    private Answer send(
            String name,
            BlockingClient<IllegalStateException> client,
            TokenTable table,
            List<TokenTable.Entry> tokens) {
        String failure = null;
        RejectReason reason = RejectReason.NONE;
        int changes = 0;
        for (TokenTable.Entry token : tokens) {
            if (table.covers(token)
                    || token.equals(token.probe()) && !table.doubts(token)
                    || isForgotten(client, table, token)) {
                continue;
            }
            RequestOutcome outcome = client.request(() -> token.send(client.session()));
            if (outcome.reason() == RejectReason.TOKEN_REVOKED) {
                forgotten.add(token.id());
            }
            if (outcome.status() == RequestOutcome.Status.APPLIED) {
                table.put(token);
                changes++;
            } else if (failure == null) {
                reason = outcome.reason();
                failure = name + refusal(token, reason);
            }
        }
        return new Answer(table, failure, reason, changes);
    }

    /** A log needs no revocation of a token that it has forgotten. One that was never registered has no known age. */
    private static boolean isForgotten(
            BlockingClient<IllegalStateException> client, TokenTable table, TokenTable.Entry token) {
        return token.isRevoked()
                && !token.roles().isEmpty()
                && table.doubts(token)
                && client.request(() -> token.probe().send(client.session())).reason() == RejectReason.TOKEN_REVOKED;
    }

    private static String refusal(TokenTable.Entry token, RejectReason reason) {
        String why = switch (reason) {
            case NONE -> "the exchange has not answered";
            case KEY_REQUIRED -> "this needs a key; give it with --key";
            case UNKNOWN_PARTICIPANT -> "the exchange has no such participant; 'tally participant add' defines one";
            case NOT_AUTHORIZED -> "your key is not an operator's admin key, and does not represent this participant";
            case MISSING_ROLE -> "your key needs every role of the token, and the role admin unless it is a gateway's";
            case TOKEN_REVOKED ->
                "it is older than a closure or a forgotten token, so it counts as revoked."
                        + " Revoke it on the other shards too; if it is new, check this machine's clock";
            case TOO_MANY_TOKENS ->
                "the participant has " + MessageLimits.MAX_LIVE_TOKENS + " live tokens; revoke one first";
            case BOUND_REACHED ->
                "the exchange, or this participant, has reached its limit of tokens; see docs/operating/keys.md";
            default -> "the exchange rejected it";
        };
        return "token " + token.id() + " of " + token.participant() + ": " + why
                + (reason == RejectReason.NONE ? "" : " (" + reason + ")");
    }

    /** All tokens of the logs that have responded. A revocation in any wins. */
    static TokenTable union(List<Answer> answers) {
        TokenTable all = new TokenTable();
        answers.stream()
                .filter(answer -> answer.tokens != null)
                .forEach(answer -> answer.tokens.all().forEach(all::put));
        return all;
    }

    /** What went wrong, or null. */
    static String failures(List<Answer> answers) {
        List<String> all =
                answers.stream().map(Answer::failure).filter(Objects::nonNull).toList();
        return all.isEmpty() ? null : String.join("; ", all);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(opened);
    }
}
