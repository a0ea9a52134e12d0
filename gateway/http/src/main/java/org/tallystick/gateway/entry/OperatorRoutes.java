package org.tallystick.gateway.entry;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.entry.UncrossRequestEncoder;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.CommandApi;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.OwnTransaction;

/** A route for each operator command of the data dictionary, and one that halts an asset. */
record OperatorRoutes(OrderRequests requests) {
    void addTo(Routes routes) {
        for (CommandDefinition command : CommandApi.commands()) {
            boolean isUncross = command.message().templateId() == UncrossRequestEncoder.TEMPLATE_ID;
            routes.post(command.http(), CommandApi.roles(command), requests.command(call -> {
                OperatorForm form = new OperatorForm(requests.market(), call, command, Map.of());
                return isUncross ? uncross(call, form) : apply(call, form);
            }));
        }
        CommandDefinition phase = DataDictionary.operatorCommand("TradingPhaseRequest");
        routes.post(
                "/assets/{assetID}/admin/halt",
                CommandApi.roles(phase),
                requests.command(call ->
                        apply(call, new OperatorForm(requests.market(), call, phase, Map.of("phase", "HALTED")))));
    }

    private CompletableFuture<PendingCommand.Receipt> send(Call call, OperatorForm form, PendingCommand.Kind kind) {
        return requests.send(call, form.fields, "requestID", 0, kind, session -> session.command(form.command));
    }

    private CompletableFuture<?> apply(Call call, OperatorForm form) {
        return send(call, form, PendingCommand.Kind.OPERATOR)
                .thenApplyAsync(
                        receipt -> form.answer(receipt.reason()), call.request().getContext());
    }

    /** Answers with the price and the volume, which only the event has. */
    private CompletableFuture<?> uncross(Call call, OperatorForm form) {
        Asset asset = requests.asset(call);
        return send(call, form, PendingCommand.Kind.UNCROSS)
                .thenApplyAsync(
                        receipt -> {
                            OwnTransaction done = requests.outcome(call, receipt);
                            OrderRequests.requireApplied(done, form.fields, asset, field -> "price");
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
