package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.client.clearing.Position;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnTransaction;

/** One request to close a position with a reduce-only order, or with several if it exceeds the maximum quantity. */
final class CloseRoute {
    /** Fewer than the reduce-only orders that an account may have, since all wait in an auction. */
    private static final int MAX_ORDERS = 64;

    private static final String CLIENT_ID = "clientOrderID";

    private final OrderRequests requests;
    private final Call call;
    private final Asset asset;
    private final Fields fields;
    private final int account;
    private final long stated;
    private final BigInteger position;

    CloseRoute(OrderRequests requests, Call call) {
        this.requests = requests;
        this.call = call;
        asset = requests.asset(call);
        fields = Fields.of(call);
        if (!asset.isDerivative()) {
            throw fields.refusal(
                    RejectReason.UNSUPPORTED.name(),
                    "assetID",
                    asset.ticker() + " is not a derivative; sell it with an order");
        }
        account = requests.account(call, fields);
        stated = fields.quantity("qty", asset);
        fields.price("worstPrice", asset);
        fields.id(CLIENT_ID);
        fields.end();
        Position open = requests.market().readLedger(ledger -> ledger.position(account, asset.id()));
        position = open == null ? BigInteger.ZERO : open.quantity().unscaledValue();
    }

    /** Without a position it still asks the exchange, which knows whether the request is a repetition. */
    CompletableFuture<ObjectNode> close() {
        List<OrderForm> first = order(0);
        return send(0, first)
                .thenComposeAsync(
                        receipt -> {
                            OwnTransaction done = requests.outcome(call, receipt);
                            ObjectNode answer = new OrderRoutes(requests).made(call, done, first, fields, asset);
                            // By the time of a repetition, the position may be a new one.
                            return receipt.isRepeated()
                                    ? CompletableFuture.completedFuture(answer)
                                    : closeRest(1, newest(done), answer).exceptionally(failure -> {
                                        // Any other error would say that nothing was done.
                                        throw PendingCommand.statusUnknown();
                                    });
                        },
                        call.executor());
    }

    private CompletableFuture<ObjectNode> closeRest(int part, OrderInfo previous, ObjectNode answer) {
        boolean hasFailed = !previous.isLive() && previous.status() != OrdStatus.FILLED;
        if (hasFailed
                || stated != Fields.ABSENT
                || part == MAX_ORDERS
                || rest(part).signum() <= 0) {
            return CompletableFuture.completedFuture(answer);
        }
        return send(part, order(part))
                .thenComposeAsync(
                        receipt -> {
                            OwnTransaction done = requests.outcome(call, receipt);
                            OrderInfo order = newest(done);
                            answer.withArrayProperty("furtherOrders")
                                    .add(OrderRoutes.describe(order, done.fills(), requests.market()));
                            return closeRest(part + 1, order, answer);
                        },
                        call.executor());
    }

    /** What so many orders of the maximum quantity leave. */
    private BigInteger rest(int orders) {
        return position.abs().subtract(BigInteger.valueOf(asset.maxQty()).multiply(BigInteger.valueOf(orders)));
    }

    private List<OrderForm> order(int part) {
        long least = requests.rules().has(Rules.Feature.LASTING_STOPS) ? asset.lotSize() : asset.minQty();
        long share = Math.max(
                least, rest(part).min(BigInteger.valueOf(asset.maxQty())).longValue());
        ObjectNode terms = ApiJson.object()
                .put("side", position.signum() < 0 ? "buy" : "sell")
                .put("type", "market")
                .put("qty", asset.quantity(stated == Fields.ABSENT ? share : stated))
                .put(OrderForm.REDUCE_ONLY, true);
        List<OrderForm> forms = OrderForm.read(fields.with(terms), asset);
        if (part > 0) {
            forms.get(0).dropClientId();
        }
        if (fields.has("worstPrice")
                && requests.market().isInCall(asset)
                && requests.rules().has(Rules.Feature.SOLVENCY)) {
            forms.get(0).restAtWorstPrice();
        }
        return forms;
    }

    private CompletableFuture<PendingCommand.Receipt> send(int part, List<OrderForm> order) {
        return requests.send(
                call,
                fields,
                CLIENT_ID,
                part,
                PendingCommand.Kind.ORDER,
                session -> OrderForm.send(order, session.order(asset.id()).account(account), asset));
    }

    private static OrderInfo newest(OwnTransaction done) {
        return done.orders().stream()
                .max(Comparator.comparingLong(order -> order.entry().seq()))
                .orElseThrow();
    }
}
