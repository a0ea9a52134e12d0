package org.tallystick.gateway.entry;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.entry.NewAlertEncoder;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.AlertInfo;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.OwnTransaction;

/** Sets, lists and cancels price alerts. */
record AlertRoutes(OrderRequests requests) {
    void addTo(Routes routes) {
        routes.post("/assets/{assetID}/alerts/makeAlert", RouteRole.TRADE, Scope.ONE, requests.command(this::make));
        routes.get("/alerts/open", RouteRole.VIEW, Scope.ROWS, this::open).csv();
        routes.post("/alerts/cancelAlert/{alertID}", RouteRole.TRADE, Scope.ONE, this::cancel)
                .cancels();
    }

    private Object open(Call call) {
        Fields fields = Fields.of(call);
        Asset asset = requests.asset(call, fields);
        Set<Integer> accounts = Set.copyOf(requests.accounts(call, fields));
        return requests.market().alerts(call.caller().participantId()).stream()
                .filter(alert -> accounts.contains(alert.accountId())
                        && (asset == null || alert.asset().id() == asset.id()))
                .map(AlertInfo::json)
                .toList();
    }

    private CompletableFuture<?> make(Call call) {
        Asset asset = requests.asset(call);
        Fields fields = Fields.of(call);
        fields.require("triggerPrice");
        long price = fields.price("triggerPrice", asset);
        PriceCondition condition = fields.word("direction", PriceCondition.class, PriceCondition.FROM_LAST_PRICE);
        String note = Objects.requireNonNullElse(fields.ascii("note", NewAlertEncoder.noteLength()), "");
        int account = requests.account(call, fields);
        return requests.apply(
                        call,
                        fields,
                        "requestID",
                        session -> session.alert()
                                .account(account)
                                .on(asset.id())
                                .when(condition, price)
                                .note(note)
                                .send())
                .thenApply(done -> describe(done, fields, asset, Long.MAX_VALUE));
    }

    private CompletableFuture<?> cancel(Call call) {
        Fields fields = Fields.of(call);
        long id = fields.means("alertID", Call.wholeNumber("alertID", call.path("alertID"), 1, Long.MAX_VALUE));
        return requests.apply(
                        call,
                        fields,
                        "requestID",
                        session ->
                                session.alert().account(ExchangeCommands.NO_ID).cancel(id))
                .thenApply(done -> describe(done, fields, null, id));
    }

    /** The newest alert up to an id, as the transaction left it: it may have triggered at once. */
    private static Object describe(OwnTransaction done, Fields fields, Asset asset, long greatestId) {
        OrderRequests.requireApplied(done, fields, asset, field -> "triggerPrice");
        return done.alerts().stream()
                .filter(alert -> alert.alertId() <= greatestId)
                .reduce((one, later) -> later.alertId() >= one.alertId() ? later : one)
                .orElseThrow()
                .json();
    }
}
