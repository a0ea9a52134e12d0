package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.tallystick.admin.Definition;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RequestTurns;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;

/** Creates and lists participants and accounts. */
record CustomerRoutes(OrderRequests requests, RequestTurns turns) {
    private static final String PARTICIPANT = Registrar.PARTICIPANT;
    private static final String ACCOUNT = "account";
    private static final String ROLES = "roles";
    private static final int MAX_LISTED = 1_000;

    void addTo(Routes routes) {
        routes.post(
                "/admin/participant", Registrar.ROLES, Scope.NEW_OWNER, requests.afterBarrier(this::addParticipant));
        routes.post("/admin/account", Registrar.ROLES, Scope.NEW_OWNER, requests.afterBarrier(this::addAccount));
        routes.get("/admin/participants", Registrar.ROLES, Scope.FIRST, this::list)
                .jsonOnly()
                .reads();
    }

    private CompletableFuture<?> addParticipant(Call call) {
        MarketState market = requests.market();
        Registrar registrar = Registrar.of(market, call);
        Fields fields = Fields.of(call);
        String name = fields.newName(PARTICIPANT);
        int roles = fields.means(ROLES, fields.has(ROLES) ? OperatorForm.roles(fields) : Party.CUSTOMER);
        if (roles != Party.CUSTOMER && !registrar.isAdmin()) {
            throw new ApiException(
                    403, "NOT_AUTHORIZED", "a sign-up service creates only customers, whose one role is trader", ROLES);
        }
        ShardPlan.of(call).wanted = Definition.participant(new NameDirectory.Participant(0, name, roles), List.of());
        IntSupplier known = () ->
                Optional.ofNullable(market.participant(name)).map(Party::id).orElse(0);
        return define(
                        call,
                        fields,
                        known,
                        id -> session -> session.defineParticipant(id, name, roles),
                        repeated -> requests.firstOutcome(repeated, market.participant(name), ExportTable.PARTICIPANTS)
                                .get(Id.PARTICIPANT_ID))
                .thenApply(id -> new Party(id, name, roles, List.of(), List.of()).json());
    }

    private CompletableFuture<?> addAccount(Call call) {
        MarketState market = requests.market();
        Fields fields = Fields.of(call);
        Party owner = Registrar.of(market, call).named(fields);
        String name = fields.newName(ACCOUNT);
        if (NameDirectory.ANONYMOUS.equals(name) || !ACCOUNT.equals(fields.name(ACCOUNT))) {
            throw fields.refusal("BAD_VALUE", ACCOUNT, "is not a name: give one as account, such as main");
        }
        ShardPlan.of(call).wanted = Definition.account(owner.listed(), name, 0);
        IntSupplier known = () -> Stream.ofNullable(market.participant(owner.id()))
                .flatMap(party -> party.accounts().stream())
                .filter(account -> account.name().equals(name))
                .mapToInt(Party.Holding::id)
                .findFirst()
                .orElse(0);
        return define(
                        call,
                        fields,
                        known,
                        id -> session -> session.defineAccount(id, owner.id(), name),
                        repeated -> requests.firstOutcome(repeated, owner, ExportTable.ACCOUNTS)
                                .get(Id.ACCOUNT_ID))
                .thenApply(id -> ApiJson.object()
                        .put(PARTICIPANT, owner.name())
                        .put(ACCOUNT, name)
                        .put("accountID", id));
    }

    /**
     * {@return the new id} An existing name is always an error, or a sign-up service would hand one customer's account to another.
     *
     * @param known gives the id that the name has now, or 0
     * @param firstId gives the id that the original of a repeated request got
     */
    private CompletableFuture<Integer> define(
            Call call,
            Fields fields,
            IntSupplier known,
            IntFunction<ToLongFunction<ExchangeSession>> message,
            ToIntFunction<PendingCommand.Receipt> firstId) {
        ShardPlan plan = ShardPlan.of(call);
        if (plan.id != 0) {
            return requests.sendUnkeyed(call, fields, message.apply(plan.id)).thenApply(receipt -> {
                if (receipt.reason() == RejectReason.DUPLICATE_ID && known.getAsInt() == plan.id) {
                    call.markRepeated();
                } else {
                    requireApplied(receipt, plan);
                }
                return plan.id;
            });
        }
        NewDefinition definition =
                new NewDefinition(requests, call, fields, plan.wanted.kind(), () -> known.getAsInt() != 0, message);
        return turns.run(call, definition::send)
                .thenApplyAsync(
                        receipt -> {
                            requireApplied(receipt, plan);
                            int id = receipt.isRepeated()
                                    ? firstId.applyAsInt(receipt)
                                    : receipt.outcome()
                                            .first(AdminReportDecoder::new)
                                            .entityId();
                            if (id != known.getAsInt()) {
                                throw Rejections.outlived();
                            }
                            plan.id = id;
                            return id;
                        },
                        call.executor());
    }

    private static void requireApplied(PendingCommand.Receipt receipt, ShardPlan plan) {
        String field = plan.wanted.kind() == Definition.Kind.ACCOUNT ? ACCOUNT : PARTICIPANT;
        String name = ApiException.quote(plan.wanted.name());
        switch (receipt.reason()) {
            case DUPLICATE_ID ->
                throw new ApiException(
                        409,
                        "DUPLICATE_ID",
                        plan.id == 0
                                ? "The " + field + " " + name + " already exists."
                                : name + " or the id " + plan.id + " is taken on this shard. See 'tally shards check'.",
                        field);
            case BOUND_REACHED ->
                throw new ApiException(
                        409,
                        "BOUND_REACHED",
                        "The capacity limit on " + field + "s is reached. An operator can raise it, or close some.");
            default -> receipt.checked();
        }
    }

    private Object list(Call call) {
        MarketState market = requests.market();
        Registrar registrar = Registrar.of(market, call);
        Fields fields = Fields.of(call);
        long after = call.number("after", 0, Integer.MAX_VALUE, 0);
        int limit = (int) call.number("limit", 1, MAX_LISTED, MAX_LISTED);
        List<Party> found = fields.has(PARTICIPANT)
                ? List.of(registrar.named(fields))
                : market.participants().stream()
                        .filter(party -> party.id() > after && registrar.reaches(party))
                        .toList();
        ObjectNode answer = ApiJson.object();
        ArrayNode rows = answer.putArray("participants");
        for (Party party : found.subList(0, Math.min(limit, found.size()))) {
            ObjectNode row = party.json();
            party.represented().stream()
                    .map(market::participant)
                    .filter(Objects::nonNull)
                    .forEach(other -> row.withArrayProperty("represents").add(other.name()));
            rows.add(row);
        }
        return found.size() > limit ? answer.put("next", found.get(limit - 1).id()) : answer;
    }
}
