package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.archive.table.ExportColumn;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.TokenRegistrationEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Party;

/** Creates, lists and revokes API tokens. Only a token's hash reaches the log, and the gateway stores nothing of it. */
public record TokenRoutes(OrderRequests requests, TokenStore tokens, TokenTable logged) {
    private static final String ROLES = "roles";
    private static final String TOKEN_ID = "tokenID";

    public void addTo(Routes routes) {
        routes.post("/admin/token", Registrar.ROLES, Scope.NEW_OWNER, requests.afterBarrier(this::create));
        routes.get("/admin/tokens", Registrar.ROLES, Scope.FIRST, this::list)
                .jsonOnly()
                .reads();
        routes.post("/admin/revokeToken", Registrar.ROLES, Scope.ALL, requests.afterBarrier(this::revoke))
                .cancels();
    }

    private CompletableFuture<?> create(Call call) {
        Registrar registrar = Registrar.of(requests.market(), call);
        Fields fields = Fields.of(call);
        Party owner = registrar.named(fields);
        String label = Objects.requireNonNullElse(fields.ascii("label", TokenRegistrationEncoder.labelLength()), "");
        List<String> roles = roles(registrar, owner, fields);
        ShardPlan plan = ShardPlan.of(call);
        if (plan.token != null) {
            if (logged.covers(plan.token)) {
                call.markRepeated();
            }
            return requests.sendUnkeyed(call, fields, plan.token::send).thenApply(receipt -> json(receipt, plan.token));
        }
        TokenStore.Made made = TokenStore.make(owner.name(), roles, label);
        TokenTable.Entry plain = made.grant().entry();
        // The exchange rejects a token that is no newer than one of a closed participant, whatever this machine's clock
        // says.
        TokenTable.Entry token = new TokenTable.Entry(
                plain.sha256(),
                plain.participant(),
                plain.roles(),
                plain.label(),
                Math.max(plain.createdNs(), requests.market().timeNs() + 1),
                false);
        return requests.sendAndFollow(call, fields, 0, token::send).thenApply(receipt -> {
            boolean isRepeated = receipt.isRepeated() && receipt.reason() == RejectReason.NONE;
            plan.token = isRepeated ? firstToken(receipt, owner) : token;
            ObjectNode json = json(receipt, plan.token);
            return isRepeated ? json.put("repeated", true) : json.put("token", made.token());
        });
    }

    private TokenTable.Entry firstToken(PendingCommand.Receipt repeated, Party owner) {
        String details =
                requests.firstOutcome(repeated, owner, ExportTable.CONTROLS).get(ExportColumn.Text.DETAILS);
        TokenTable.Entry token = logged.find(TokenTable.idOf(ApiJson.parse(details.getBytes(StandardCharsets.UTF_8))
                .get("sha256")
                .asText()));
        if (token == null || token.isRevoked()) {
            throw Rejections.outlived();
        }
        return token;
    }

    private static List<String> roles(Registrar registrar, Party owner, Fields fields) {
        List<String> roles = (fields.has(ROLES) ? fields.words(ROLES) : List.of("view", "trade"))
                .stream()
                        .map(role -> role.toLowerCase(Locale.ROOT))
                        .distinct()
                        .sorted()
                        .toList();
        for (String role : roles) {
            if (!TokenStore.ROLES.contains(role)) {
                throw fields.refusal(
                        "BAD_ENUM",
                        ROLES,
                        ApiException.quote(role) + " is not one of " + String.join(", ", TokenStore.ROLES));
            }
            if (!registrar.mayGrant(owner, RouteRole.valueOf(role.toUpperCase(Locale.ROOT)))) {
                throw new ApiException(
                        403,
                        "MISSING_ROLE",
                        "only an operator whose own token has admin and " + role + " can give a token that role",
                        ROLES);
            }
        }
        return fields.means(ROLES, roles);
    }

    private Object list(Call call) {
        String owner =
                Registrar.of(requests.market(), call).named(Fields.of(call)).name();
        return Map.of(
                "tokens",
                tokens.list().stream()
                        .filter(grant -> grant.participant().equals(owner))
                        .map(TokenStore.Grant::entry)
                        .filter(Objects::nonNull)
                        .map(TokenRoutes::json)
                        .toList());
    }

    private CompletableFuture<?> revoke(Call call) {
        Registrar registrar = Registrar.of(requests.market(), call);
        Fields fields = Fields.of(call);
        fields.require(TOKEN_ID);
        // The message must not repeat a secret that was sent by mistake.
        String id = fields.ascii(TOKEN_ID, MessageLimits.TOKEN_ID_LENGTH);
        TokenTable.Entry token = Optional.ofNullable(logged.find(id)).orElseGet(() -> tokens.entry(id));
        if (token == null || !registrar.reaches(requests.market().participant(token.participant()))) {
            throw new ApiException(404, "UNKNOWN_TOKEN", "there is no token " + ApiException.quote(id), TOKEN_ID);
        }
        return requests.sendUnkeyed(call, fields, token.revoked()::send)
                .thenApplyAsync(receipt -> json(receipt, token).put("revoked", true), OrderRequests.afterLag(call));
    }

    private static ObjectNode json(PendingCommand.Receipt receipt, TokenTable.Entry token) {
        if (receipt.reason() == RejectReason.NOT_AUTHORIZED) {
            throw new ApiException(
                    403,
                    "NOT_AUTHORIZED",
                    "This gateway does not represent " + token.participant() + ", so it cannot manage its tokens.");
        }
        receipt.checked();
        return json(token);
    }

    private static ObjectNode json(TokenTable.Entry token) {
        ObjectNode json = ApiJson.object()
                .put(TOKEN_ID, token.id())
                .put(Registrar.PARTICIPANT, token.participant())
                .put("label", token.label())
                .put("created", ApiText.time(token.createdNs()));
        TokenStore.Grant.of(token).roles().forEach(json.putArray(ROLES)::add);
        return json;
    }
}
