package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnFill;
import org.tallystick.gateway.market.OwnTransaction;
import org.tallystick.gateway.market.QueuePositions;

/**
 * Makes, replaces, reduces and cancels one order, and closes a position with one.
 *
 * @param isOutOfTurn whether later requests have overtaken these, which must therefore change no live order
 */
record OrderRoutes(OrderRequests requests, boolean isOutOfTurn) {
    /** Timer events continue an uncross at this interval. */
    private static final long UNCROSS_POLL_MS = 100;

    private static final int UNCROSS_POLLS = 50;
    private static final String NOT_LIVE = "No live order had this id when the request arrived.";

    static final String OF_ASSET = "/assets/{assetID}";
    static final String MAKE = "makeOrder";
    static final String REPLACE = "replaceOrder";
    static final String BY_ID = "/{orderID}";
    static final String BY_CLIENT_ID = "/by-client-id/{clientOrderID}";
    static final String CANCEL = "cancelOrder";
    static final String REDUCE = "reduceOrder";

    /** {@return the actions by their names; each has sent its message when it returns} */
    Map<String, Function<Call, CompletableFuture<?>>> actions() {
        return Map.of(MAKE, this::make, REPLACE, this::replace, REDUCE, this::reduce, CANCEL, this::cancel);
    }

    void addTo(Routes routes) {
        routes.post(OF_ASSET + "/orders/" + MAKE, RouteRole.TRADE, Scope.ONE, requests.command(this::make));
        // After a barrier, so that it misses no fill.
        routes.post(
                "/assets/{assetID}/positions/close", RouteRole.TRADE, Scope.ONE, requests.afterBarrier(this::close));
        for (String orders : List.of(OF_ASSET + "/orders/", "/orders/")) {
            for (String id : List.of(BY_ID, BY_CLIENT_ID)) {
                routes.post(orders + REPLACE + id, RouteRole.TRADE, Scope.CLIENT_ID, requests.command(this::replace));
                routes.post(orders + REDUCE + id, RouteRole.TRADE, Scope.CLIENT_ID, requests.command(this::reduce));
                for (String method : List.of("POST", "DELETE")) {
                    routes.add(
                                    method,
                                    orders + CANCEL + id,
                                    RouteRole.TRADE,
                                    Scope.CLIENT_ID,
                                    requests.command(this::cancel))
                            .cancels();
                }
            }
        }
    }

    private CompletableFuture<?> make(Call call) {
        Asset asset = requests.asset(call);
        Fields fields = Fields.of(call);
        List<OrderForm> forms = OrderForm.read(fields, asset, requests.rules());
        forms.forEach(form -> form.requireKnownTo(requests.rules()));
        forms.forEach(form -> form.followCalendar(requests.market(), asset, forms.get(0)));
        return enter(call, fields, forms, requests.account(call, fields));
    }

    /** Without a position it still asks the exchange, which knows whether the request is a repetition. */
    private CompletableFuture<?> close(Call call) {
        Asset asset = requests.asset(call);
        Fields fields = Fields.of(call);
        if (!asset.isDerivative()) {
            throw fields.refusal(
                    RejectReason.UNSUPPORTED.name(),
                    "assetID",
                    asset.ticker() + " is not a derivative; sell it with an order");
        }
        int account = requests.account(call, fields);
        long stated = fields.quantity("qty", asset);
        fields.price("worstPrice", asset);
        fields.id("clientOrderID");
        fields.end();
        Position position = requests.market().readLedger(ledger -> ledger.position(account, asset.id()));
        BigInteger units =
                position == null ? BigInteger.ZERO : position.quantity().unscaledValue();
        long whole = Math.max(
                requests.rules().has(Rules.Feature.LASTING_STOPS) ? asset.lotSize() : asset.minQty(),
                units.abs().min(BigInteger.valueOf(asset.maxQty())).longValue());
        Fields order = fields.with(ApiJson.object()
                .put("side", units.signum() < 0 ? "buy" : "sell")
                .put("type", "market")
                .put("qty", asset.quantity(stated == Fields.ABSENT ? whole : stated))
                .put("reduceOnly", true));
        List<OrderForm> forms = OrderForm.read(order, asset, requests.rules());
        if (fields.has("worstPrice")
                && requests.market().isInCall(asset)
                && requests.rules().has(Rules.Feature.SOLVENCY)) {
            forms.get(0).restAtWorstPrice();
        }
        return enter(call, fields, forms, account);
    }

    private CompletableFuture<?> enter(Call call, Fields fields, List<OrderForm> forms, int account) {
        Asset asset = requests.asset(call);
        return requests.apply(
                        call,
                        fields,
                        "clientOrderID",
                        session ->
                                OrderForm.send(forms, session.order(asset.id()).account(account), asset))
                .thenApply(done -> made(call, done, forms, fields, asset));
    }

    private ObjectNode made(Call call, OwnTransaction done, List<OrderForm> forms, Fields fields, Asset asset) {
        OrderRequests.requireApplied(done, fields, asset, forms.get(0)::field);
        // The transaction may have touched older orders of the participant, too.
        List<OrderInfo> made = done.orders().stream()
                .sorted(Comparator.comparingLong(order -> order.entry().seq()))
                .skip(done.orders().size() - forms.size())
                .toList();
        for (int i = 0; i < made.size(); i++) {
            if (made.get(i).isRejected() && !made.get(i).reason().equals(RejectReason.LINKED_ORDER_REJECTED.name())) {
                throw rejection(made.get(i), forms.get(i), fields, asset);
            }
        }
        OrderInfo order = made.get(0);
        if (forms.get(0).takesAnyPrice()
                && order.trades() == 0
                && CancelReason.MARKET_REMAINDER.name().equals(order.reason())) {
            ApiException empty = Rejections.emptyBook(asset, order.isBuy(), "was");
            empty.body().put("seq", done.seq()).set("order", describe(call, order, done));
            throw empty;
        }
        ObjectNode answer = describe(call, order, done);
        made.stream()
                .skip(1)
                .forEach(linked -> answer.withArrayProperty("linked").add(describe(call, linked, done)));
        return answer;
    }

    private ApiException rejection(OrderInfo order, OrderForm form, Fields fields, Asset asset) {
        String flag = form.unsupportedFlag(asset, requests.rules());
        if (flag == null || !RejectReason.UNSUPPORTED.name().equals(order.reason())) {
            return OrderRequests.refusal(order.entry(), fields, asset, form::field);
        }
        ApiException error = Rejections.of(RejectReason.UNSUPPORTED, flag, fields, asset);
        error.body().put("seq", order.entry().seq());
        return error;
    }

    private CompletableFuture<?> cancel(Call call) {
        Fields fields = Fields.of(call);
        return change(call, fields, target(call, fields), "requestID", ChangeBuilder::cancel);
    }

    private CompletableFuture<?> reduce(Call call) {
        Fields fields = Fields.of(call);
        OrderInfo order = target(call, fields);
        fields.require("qty");
        long quantity = fields.quantity("qty", order.asset());
        return change(call, fields, order, "requestID", change -> change.reduce(quantity));
    }

    private CompletableFuture<?> replace(Call call) {
        Fields fields = Fields.of(call);
        OrderInfo order = target(call, fields);
        boolean isOpen = fields.has("openQty");
        fields.forbid(
                isOpen ? "qty" : "filledQty",
                "does not fit: give the total as qty, or openQty with the filledQty that you assume");
        long quantity = fields.quantity(nameOf(OrderField.ORDER_QTY, fields), order.asset());
        long filled = fields.quantity("filledQty", order.asset());
        long limit = fields.price("limit", order.asset());
        long stop = fields.price(nameOf(OrderField.STOP_PX, fields), order.asset());
        String name = fields.id("clientOrderID");
        String idField = fields.has("requestID") ? "requestID" : "clientOrderID";
        fields.end();
        if (name == null && LongStream.of(quantity, limit, stop).allMatch(value -> value == Fields.ABSENT)) {
            throw fields.refusal(
                    "MISSING_FIELD", "limit", "or stopPrice, qty, openQty or clientOrderID must say what changes");
        }
        return change(
                call,
                fields,
                order,
                idField,
                change -> (isOpen ? change.open(quantity) : change.total(quantity))
                        .assumeFilled(filled)
                        .limit(limit)
                        .stop(stop)
                        .newText(name == null ? "" : name)
                        .replace());
    }

    private OrderInfo target(Call call, Fields fields) {
        OrderInfo order = lookUp(call, fields);
        if (isOutOfTurn && order.isLive()) {
            throw new ApiException(404, RejectReason.UNKNOWN_ORDER.name(), NOT_LIVE, idField(call));
        }
        if (order.asset().ticker() == null || order.asset().isDelisted() || isOutOfTurn && order.isRejected()) {
            // There is no book to ask, or no id of the exchange to ask by.
            throw tooLate(call, order);
        }
        String name = call.path("clientOrderID");
        if (name != null && !fields.has("account")) {
            long live = requests.accounts(call, fields).stream()
                    .map(account -> requests.market().orderNamed(order.participantId(), account, name))
                    .filter(each -> each != null && each.isLive())
                    .count();
            if (live > 1) {
                throw fields.refusal(
                        "MISSING_FIELD", "account", "is missing: live orders of " + live + " accounts have this id");
            }
        }
        return order;
    }

    private OrderInfo lookUp(Call call, Fields fields) {
        try {
            return requests.order(call, fields);
        } catch (ApiException e) {
            if (History.isBehind(e)) {
                e.body()
                        .put(
                                "message",
                                "no live order has this id, and an ended one cannot be looked up: " + e.getMessage());
            }
            throw e;
        }
    }

    private static String idField(Call call) {
        return call.path("orderID") == null ? "clientOrderID" : "orderID";
    }

    /** The exchange looks a text id up itself, since it may belong to a newer order than this gateway knows. */
    private CompletableFuture<?> change(
            Call call, Fields fields, OrderInfo order, String idField, ToLongFunction<ChangeBuilder> request) {
        String name = call.path("clientOrderID");
        long id = order.orderId();
        fields.means(name == null ? "orderID" : "origClientOrderID", name == null ? id : name);
        return requests.sendAbout(call, fields, idField, session -> {
                    ChangeBuilder change = session.change(order.asset().id()).account(order.accountId());
                    return request.applyAsLong(name == null || isOutOfTurn ? change.orderId(id) : change.text(name));
                })
                .thenComposeAsync(
                        receipt -> receipt.waitsForUncross()
                                ? afterUncross(call, fields, order, receipt, UNCROSS_POLLS)
                                : CompletableFuture.completedFuture(
                                        changed(call, fields, order, requests.outcome(call, receipt))),
                        call.executor());
    }

    /** Holds the response to a cancel or a reduce that waits for an uncross in parts, so that it still gives the outcome. */
    private CompletableFuture<ObjectNode> afterUncross(
            Call call, Fields fields, OrderInfo before, PendingCommand.Receipt receipt, int pollsLeft) {
        ExecutionReportDecoder status = receipt.outcome().first(ExecutionReportDecoder::new);
        OrderInfo order =
                requests.history().order(before.participantId(), status == null ? before.orderId() : status.orderId());
        if (order != null && order.status() == OrdStatus.FILLED) {
            throw tooLate(call, order);
        }
        boolean isReduced = order != null
                && status != null
                && call.route().path().contains(REDUCE)
                && order.openQty() + order.filledQty() < status.orderQty();
        if (isReduced || order != null && !order.isLive()) {
            return CompletableFuture.completedFuture(withFills(order, requests));
        }
        if (pollsLeft == 0) {
            throw PendingCommand.statusUnknown();
        }
        Executor later = CompletableFuture.delayedExecutor(UNCROSS_POLL_MS, TimeUnit.MILLISECONDS, call.executor());
        return CompletableFuture.completedFuture(pollsLeft - 1)
                .thenComposeAsync(left -> afterUncross(call, fields, before, receipt, left), later);
    }

    private ObjectNode changed(Call call, Fields fields, OrderInfo order, OwnTransaction done) {
        try {
            OrderRequests.requireApplied(done, fields, order.asset(), field -> fields.name(nameOf(field, fields)));
        } catch (ApiException e) {
            if (!RejectReason.UNKNOWN_ORDER.name().equals(e.code())) {
                throw e;
            }
            ApiException late = tooLate(call, order.isLive() ? requests.order(call, fields) : order);
            late.body().set("seq", e.body().get("seq"));
            throw late;
        }
        return describe(
                call,
                done.orders().stream()
                        .filter(after -> after.orderId() == order.orderId())
                        .findFirst()
                        .orElse(done.orders().get(0)),
                done);
    }

    /** A client that took this for an order that never was would miss its fills. */
    private ApiException tooLate(Call call, OrderInfo order) {
        String end = switch (order.status()) {
            case FILLED -> "The order has ended: it was filled.";
            case CANCELED -> "The order has ended: it was cancelled.";
            case EXPIRED -> "The order has ended: it expired.";
            case REJECTED -> "The order was rejected.";
            default -> NOT_LIVE;
        };
        ApiException late = new ApiException(404, RejectReason.UNKNOWN_ORDER.name(), end, idField(call));
        late.body().set("order", withFills(order, requests));
        return late;
    }

    private static String nameOf(OrderField field, Fields fields) {
        String other = field == OrderField.ORDER_QTY ? "openQty" : field == OrderField.STOP_PX ? "triggerPrice" : null;
        return other != null && fields.has(other) ? other : Rejections.nameOf(field);
    }

    private ObjectNode describe(Call call, OrderInfo order, OwnTransaction done) {
        return new QueuePositions(requests.market(), call).add(describe(order, done.fills(), requests.market()), order);
    }

    /** {@return an order with all its fills, or with those in memory if the store is behind} */
    static ObjectNode withFills(OrderInfo order, OrderRequests requests) {
        try {
            return requests.history().briefly(() -> withAllFills(order, requests));
        } catch (ApiException e) {
            if (!History.isBehind(e)) {
                throw e;
            }
            MarketState market = requests.market();
            List<OwnFill> known = market.fills(order).stream()
                    .filter(fill -> market.knowsBustOf(fill.trade()))
                    .toList();
            return requests.history()
                    .withMissing(describe(order, known, market), order)
                    .put("historyBehind", true);
        }
    }

    static ObjectNode withAllFills(OrderInfo order, OrderRequests requests) {
        return requests.history()
                .withMissing(describe(order, requests.history().fills(order), requests.market()), order);
    }

    /** {@return an order with those of the fills that are its own} */
    static ObjectNode describe(OrderInfo order, List<OwnFill> fills, MarketState market) {
        ObjectNode json = order.json();
        ArrayNode own = json.putArray("fills");
        fills.stream()
                .filter(fill -> fill.orderId() == order.orderId())
                .forEach(fill -> own.add(market.marked(fill.json(), fill.trade())));
        return json;
    }
}
