package org.tallystick.gateway.entry;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.Side;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;

/** What concerns many orders: a participant's mass cancel and dead man's switch. */
record ControlRoutes(OrderRequests requests) {
    void addTo(Routes routes) {
        for (String path : List.of("/orders/cancelAll", "/assets/{assetID}/orders/cancelAll")) {
            // After a barrier, so that it misses no account.
            routes.post(path, RouteRole.TRADE, Scope.ALL, requests.afterBarrier(this::cancelAll))
                    .cancels();
        }
        routes.post("/orders/cancelAfter", RouteRole.TRADE, Scope.ALL, this::cancelAfter)
                .cancels()
                .once();
    }

    private CompletableFuture<?> cancelAll(Call call) {
        Fields fields = Fields.of(call);
        Asset asset = requests.asset(call, fields);
        Side side = fields.word("side", Side.class, null);
        List<Integer> accounts = requests.accounts(call, fields);
        CompletableFuture<Long> sum = CompletableFuture.completedFuture(0L);
        for (int account : accounts) {
            // The report may come from the timer, without a clientSeq, so the id of the mass cancel carries that.
            CompletableFuture<PendingCommand.Receipt> sent = requests.send(
                    call,
                    fields,
                    "requestID",
                    account,
                    PendingCommand.Kind.MASS_CANCEL,
                    session -> session.massCancel(
                            account,
                            session.nextClientSeq(),
                            asset == null ? ExchangeCommands.NO_ID : asset.id(),
                            side));
            sum = sum.thenCombine(
                    sent, (orders, receipt) -> receipt.checked().isRepeated() ? orders : orders + receipt.number());
        }
        return sum.thenApplyAsync(orders -> Map.of("cancelled", orders), call.executor());
    }

    private CompletableFuture<?> cancelAfter(Call call) {
        Fields fields = Fields.of(call);
        fields.require("timeout");
        long seconds = fields.whole("timeout", 0, TimeUnit.NANOSECONDS.toSeconds(MessageLimits.MAX_CANCEL_WINDOW_NS));
        boolean firesNow = fields.flag("now");
        fields.end();
        CommandLink link = requests.link();
        String participant = call.caller().participant();
        CompletableFuture<Void> fired =
                firesNow ? link.cancelAfter(participant, Duration.ZERO, true) : CompletableFuture.completedFuture(null);
        return fired.thenCompose(done -> link.cancelAfter(participant, Duration.ofSeconds(seconds), seconds > 0))
                .thenApplyAsync(set -> Map.of("timeout", seconds), call.executor());
    }
}
