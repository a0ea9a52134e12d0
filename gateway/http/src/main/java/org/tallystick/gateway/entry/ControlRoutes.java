package org.tallystick.gateway.entry;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Clearance;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.OwnTransaction;

/** What concerns many orders: a participant's mass cancel and dead man's switch, an operator's phases and uncross. */
record ControlRoutes(OrderRequests requests) {
    void addTo(Routes routes) {
        for (String path : List.of("/orders/cancelAll", "/assets/{assetID}/orders/cancelAll")) {
            // After a barrier, so that it misses no account.
            routes.post(
                            path,
                            Clearance.TRADE,
                            call -> requests.link()
                                    .catchUp()
                                    .thenComposeAsync(
                                            now -> cancelAll(call),
                                            call.request().getContext()))
                    .cancels();
        }
        routes.post("/orders/cancelAfter", Clearance.TRADE, this::cancelAfter)
                .cancels()
                .once();
        routes.post("/assets/{assetID}/admin/phase", Clearance.MARKET, requests.command(this::phase));
        routes.post(
                "/assets/{assetID}/admin/halt",
                Clearance.MARKET,
                requests.command(call -> setPhase(call, Fields.of(call), TradingPhase.HALTED)));
        routes.post("/assets/{assetID}/admin/uncross", Clearance.MARKET, requests.command(this::uncross));
    }

    private CompletableFuture<?> cancelAll(Call call) {
        Asset asset = requests.asset(call);
        Fields fields = Fields.of(call);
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
        return sum.thenApplyAsync(
                orders -> Map.of("cancelled", orders), call.request().getContext());
    }

    private CompletableFuture<?> cancelAfter(Call call) {
        Fields fields = Fields.of(call);
        fields.require("timeout");
        long seconds = fields.whole("timeout", 0, TimeUnit.NANOSECONDS.toSeconds(MessageLimits.MAX_CANCEL_WINDOW_NS));
        fields.end();
        return requests.link()
                .cancelAfter(call.caller().participant(), Duration.ofSeconds(seconds))
                .thenApplyAsync(
                        set -> Map.of("timeout", seconds), call.request().getContext());
    }

    private CompletableFuture<?> phase(Call call) {
        Fields fields = Fields.of(call);
        fields.require("phase");
        return setPhase(call, fields, fields.word("phase", TradingPhase.class, null));
    }

    private CompletableFuture<?> setPhase(Call call, Fields fields, TradingPhase phase) {
        Asset asset = requests.asset(call);
        return requests.send(
                        call,
                        fields,
                        "requestID",
                        0,
                        PendingCommand.Kind.PHASE,
                        session -> session.tradingPhase(asset.id(), phase))
                .thenApply(PendingCommand.Receipt::checked)
                .thenApplyAsync(
                        receipt -> asset.named().put("phase", phase.name()),
                        call.request().getContext());
    }

    private CompletableFuture<?> uncross(Call call) {
        Asset asset = requests.asset(call);
        Fields fields = Fields.of(call);
        long price = fields.price("price", asset);
        return requests.send(
                        call,
                        fields,
                        "requestID",
                        0,
                        PendingCommand.Kind.UNCROSS,
                        session -> session.uncross(asset.id(), price))
                .thenApplyAsync(
                        receipt -> {
                            OwnTransaction done = requests.outcome(call, receipt);
                            OrderRequests.requireApplied(done, fields, asset, field -> "price");
                            EventRow auction = done.others().stream()
                                    .filter(row -> row.table() == ExportTable.AUCTIONS)
                                    .findFirst()
                                    .orElseThrow();
                            return asset.named()
                                    .put("price", asset.price(auction.number("price")))
                                    .put("volume", asset.quantity(auction.number("volume")))
                                    .put("seq", auction.seq());
                        },
                        call.request().getContext());
    }
}
