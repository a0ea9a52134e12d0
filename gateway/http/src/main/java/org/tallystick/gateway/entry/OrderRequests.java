package org.tallystick.gateway.entry;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.door.Credentials;
import org.tallystick.gateway.door.SignedRequest;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RequestTurns;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnTransaction;
import org.tallystick.gateway.market.Party;

/** What all routes of orders and alerts do: find what a request names, have it applied once, and read its outcome from the events. */
public record OrderRequests(CommandLink link, CommandTrail trail, MarketState market, History history) {
    private static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    /** Adds all routes of this package. Without a link, the door lets no command through to them. */
    public void addTo(Routes routes) {
        new OrderRoutes(this, false).addTo(routes);
        new LookupRoutes(this).addTo(routes);
        new AlertRoutes(this).addTo(routes);
        new ControlRoutes(this).addTo(routes);
        new OperatorRoutes(this, new RequestTurns()).addTo(routes);
        new MassRoutes(this).addTo(routes);
        new LimitRoutes(this).addTo(routes);
        new MmpRoute(this).addTo(routes);
        new DefinitionRoutes(this, new RequestTurns()).addTo(routes);
        new CustomerRoutes(this, new RequestTurns()).addTo(routes);
        new PreviewRoute(this).addTo(routes);
    }

    /** A command does not wait for a barrier, unless it names something that this gateway has not heard of yet. */
    Route.Action command(Function<Call, CompletableFuture<?>> action) {
        return call -> {
            try {
                return history.fromMemory(() -> action.apply(call));
            } catch (ApiException e) {
                if (!isUnseen(e)) {
                    throw e;
                }
                return link.catchUp()
                        .thenComposeAsync(now -> history.briefly(() -> action.apply(call)), call.executor());
            }
        };
    }

    /** {@return whether a request named something that is not in memory} */
    static boolean isUnseen(ApiException error) {
        return error.status() == 404 || History.isBehind(error);
    }

    /** For a command that must not act on a name or a role that has just changed. */
    Route.Action afterBarrier(Function<Call, CompletableFuture<?>> action) {
        return call -> link.catchUp().thenComposeAsync(now -> action.apply(call), call.executor());
    }

    /** For a command that sends the present settings back with its changes, and so must see those of earlier requests. */
    Route.Action inTurn(RequestTurns turns, Function<Call, CompletableFuture<?>> action) {
        return call ->
                turns.run(call, () -> link.catchUp().thenComposeAsync(now -> action.apply(call), call.executor()));
    }

    /** Sends an operator's command, and completes when the market shows its effect. */
    CompletableFuture<PendingCommand.Receipt> sendAndFollow(
            Call call, Fields fields, int part, ToLongFunction<ExchangeSession> message) {
        return follow(call, send(call, fields, "requestID", part, PendingCommand.Kind.OPERATOR, message));
    }

    /** The same without a request key, for a command that is harmless to repeat. A key would also repeat its rejection. */
    CompletableFuture<PendingCommand.Receipt> sendUnkeyed(
            Call call, Fields fields, ToLongFunction<ExchangeSession> message) {
        fields.id("requestID");
        fields.end();
        return follow(
                call,
                link.send(new PendingCommand(call.caller().participant(), PendingCommand.Kind.OPERATOR, message)));
    }

    private CompletableFuture<PendingCommand.Receipt> follow(
            Call call, CompletableFuture<PendingCommand.Receipt> sent) {
        return sent.thenCompose(receipt -> link.catchUp()
                .handleAsync(
                        (now, failure) -> {
                            if (failure != null) {
                                throw PendingCommand.statusUnknown();
                            }
                            return receipt;
                        },
                        call.executor()));
    }

    /** {@return what runs a task once no gateway accepts a credential that has just ended} */
    static Executor afterLag(Call call) {
        return CompletableFuture.delayedExecutor(Credentials.LAG.toMillis(), TimeUnit.MILLISECONDS, call.executor());
    }

    /** {@return the event in which the original of a repeated request created something for a participant} */
    EventRow firstOutcome(PendingCommand.Receipt repeated, Party owner, ExportTable table) {
        List<EventRow> rows = owner == null
                ? List.of()
                : history.transaction(owner.id(), repeated.number()).others();
        return rows.stream().filter(row -> row.table() == table).findFirst().orElseThrow(Rejections::outlived);
    }

    Rules rules() {
        return new Rules(market.rulesVersion());
    }

    /** {@return the asset of the path; null where the route has none} */
    Asset asset(Call call) {
        return call.path("assetID") == null ? null : MarketRoutes.asset(market, call.path("assetID"));
    }

    /** {@return the asset of the path, or else that of the fields; null where there is none} */
    Asset asset(Call call, Fields fields) {
        Asset ofPath = asset(call);
        if (!fields.has("assetID")) {
            return ofPath;
        }
        Asset named = MarketRoutes.asset(market, fields.text("assetID"), fields.name("assetID"));
        if (ofPath != null && ofPath.id() != named.id()) {
            throw fields.refusal("BAD_VALUE", "assetID", "is not the instrument of the path");
        }
        fields.means("assetID", named.id());
        return named;
    }

    /** {@return the caller's account that the request names, or else all of them, the oldest first} */
    List<Integer> accounts(Call call, Fields fields) {
        String name = fields.text("account");
        Party own = market.user(call.caller().participantId());
        return name == null
                ? own.accounts().stream().map(Party.Holding::id).toList()
                : List.of(own.accountId(name, fields.name("account")));
    }

    int account(Call call, Fields fields) {
        List<Integer> accounts = accounts(call, fields);
        if (accounts.isEmpty()) {
            throw Owners.noAccount(call.caller());
        }
        return fields.means("account", accounts.get(0));
    }

    /** {@return the order that the path names by its id; another's is as unknown as one that never was} */
    OrderInfo order(Call call) {
        Asset asset = pastAsset(call);
        long id = Call.wholeNumber("orderID", call.path("orderID"), 0, Long.MAX_VALUE);
        return found(history.order(call.caller().participantId(), id), asset, call, "orderID");
    }

    /** {@return the order that the path names by either id; an {@link ApiException} where the caller has none} */
    public OrderInfo namedOrder(Call call) {
        return order(call, Fields.of(call));
    }

    /** {@return the same by either id; a text id is looked for in the account of the fields, or else in all} */
    OrderInfo order(Call call, Fields fields) {
        String name = call.path("clientOrderID");
        if (name == null) {
            return order(call);
        }
        int account = fields.has("account") ? account(call, fields) : 0;
        return found(
                history.orderByClientId(call.caller().participantId(), account, name),
                pastAsset(call),
                call,
                "clientOrderID");
    }

    private Asset pastAsset(Call call) {
        return call.path("assetID") == null ? null : MarketRoutes.pastAsset(market, call.path("assetID"), "assetID");
    }

    private static OrderInfo found(OrderInfo order, Asset asset, Call call, String field) {
        if (order == null || asset != null && order.asset().id() != asset.id()) {
            throw new ApiException(
                    404,
                    "UNKNOWN_ORDER",
                    call.caller().participant() + " has no order " + ApiException.quote(call.path(field))
                            + (asset == null ? "" : " in " + asset.ticker()),
                    field);
        }
        return order;
    }

    /** {@return what the transaction of a message about an order or alert did, or that of the first with its key} */
    CompletableFuture<OwnTransaction> apply(
            Call call, Fields fields, String idField, ToLongFunction<ExchangeSession> message) {
        return sendAbout(call, fields, idField, message)
                .thenApplyAsync(receipt -> outcome(call, receipt), call.executor());
    }

    /** Sends a message about an order or an alert. */
    CompletableFuture<PendingCommand.Receipt> sendAbout(
            Call call, Fields fields, String idField, ToLongFunction<ExchangeSession> message) {
        PendingCommand.Kind kind = call.route().isCancel() ? PendingCommand.Kind.CANCEL : PendingCommand.Kind.ORDER;
        return send(call, fields, idField, 0, kind, message);
    }

    /** Sends one part of a request whose fields have been read. Its key is the id in {@code idField}, or else the signature. */
    CompletableFuture<PendingCommand.Receipt> send(
            Call call,
            Fields fields,
            String idField,
            int part,
            PendingCommand.Kind kind,
            ToLongFunction<ExchangeSession> message) {
        String own = fields.id(idField);
        fields.end();
        boolean isOfBatch = own == null && call.isPart();
        String id = isOfBatch ? call.partId() : own == null ? idempotencyKey(call) : own;
        String source = isOfBatch ? "requestID" : own == null ? IDEMPOTENCY_KEY : idField;
        String key = id == null ? signature(call) : (isOfBatch ? "batch" : source) + " " + id;
        Asset asset = asset(call);
        ToLongFunction<ExchangeSession> once = key == null
                ? message
                : RequestIdentity.of(
                                part + key, call.route().path() + (asset == null ? 0 : asset.id()) + fields.meaning())
                        .around(message);
        return link.send(new PendingCommand(
                        call.caller().participant(), kind, call.route().isCancel(), once))
                .thenApply(receipt -> {
                    call.settled().complete(null);
                    // An AdminReport with this reason speaks of the command's own reference.
                    if (receipt.reason() == RejectReason.REQUEST_KEY_REUSED
                            && receipt.outcome().first(AdminReportDecoder::new) == null) {
                        RejectReason code =
                                "clientOrderID".equals(source) ? RejectReason.DUPLICATE_CL_ORD_ID : receipt.reason();
                        throw new ApiException(
                                409,
                                code.name(),
                                "another request had the id '" + id + "'; a new request needs a new id",
                                fields.name(source));
                    }
                    if (receipt.isRepeated() || receipt.reason() == RejectReason.DUPLICATE_REQUEST) {
                        call.markRepeated();
                    }
                    return receipt;
                });
    }

    /** {@return what is equal for a signed request and its replays; null for any other} */
    static String signature(Call call) {
        return SignedRequest.isSigned(call) ? SignedRequest.identity(call, call.caller()) : null;
    }

    static String idempotencyKey(Call call) {
        String key = call.header(IDEMPOTENCY_KEY);
        // Whoever replays a signed request could change the header, and it would take effect again.
        if (key != null && SignedRequest.isSigned(call)) {
            throw new ApiException(
                    400,
                    "FIELD_NOT_ALLOWED",
                    "the signature does not cover " + IDEMPOTENCY_KEY
                            + "; give requestID, or for an order clientOrderID",
                    IDEMPOTENCY_KEY);
        }
        if (key != null && !key.matches("[ -~]{1,255}")) {
            throw new ApiException(
                    400,
                    "BAD_TEXT",
                    IDEMPOTENCY_KEY + " must have 1 to 255 printable ASCII characters",
                    IDEMPOTENCY_KEY);
        }
        return key;
    }

    OwnTransaction outcome(Call call, PendingCommand.Receipt receipt) {
        // The exchange has not read the order, so there is no transaction of the caller.
        if (receipt.reason() == RejectReason.UNSUPPORTED_RULES
                || receipt.reason() == RejectReason.SITE_CLOSED
                || receipt.reason() == RejectReason.SITE_RETIRED) {
            throw Rejections.of(receipt.reason(), null, null, null);
        }
        try {
            return history.transaction(
                    call.caller().participantId(),
                    receipt.isRepeated() ? receipt.number() : trail.firstEventOf(receipt.logPosition()));
        } catch (ApiException e) {
            // The store's 503 would say that nothing was done.
            throw PendingCommand.statusUnknown();
        }
    }

    /** Throws where the exchange has refused a request that is no new order. */
    static void requireApplied(OwnTransaction done, Fields fields, Asset asset, Function<OrderField, String> names) {
        for (EventRow row : done.others()) {
            if (row.table() == ExportTable.REJECTIONS) {
                throw refusal(row, fields, asset, names);
            }
        }
    }

    static ApiException refusal(EventRow rejection, Fields fields, Asset asset, Function<OrderField, String> names) {
        RejectReason reason = RejectReason.valueOf(rejection.get(Text.REASON));
        OrderField field = Rejections.fieldOf(reason, rejection.get(Text.REJECT_FIELD));
        String name = field != null
                ? names.apply(field)
                : switch (reason) {
                    case STALE_FILLED_QUANTITY -> "filledQty";
                    case UNKNOWN_ALERT -> "alertID";
                    default -> null;
                };
        Refusal refusal = OrderInfo.refusalOf(rejection);
        ApiException error =
                refusal == null ? Rejections.of(reason, name, fields, asset) : Rejections.of(refusal, asset, names);
        error.body().put("seq", rejection.seq());
        return error;
    }
}
