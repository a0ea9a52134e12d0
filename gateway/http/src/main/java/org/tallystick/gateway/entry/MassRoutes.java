package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.client.protection.Owner;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.types.Side;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketRoutes;

/** Mass quotes, and mass cancels by conditions. Each response is built from a single report. */
record MassRoutes(OrderRequests requests) {
    private static final String ASSET = "assetID";
    private static final String REQUEST_ID = "requestID";
    private static final String SIDES = "sides";

    void addTo(Routes routes) {
        routes.post("/orders/massQuote", RouteRole.TRADE, Scope.QUOTES, requests.command(this::quote));
        routes.post("/orders/massCancel", RouteRole.TRADE, Scope.ALL, requests.command(this::cancel))
                .cancels();
    }

    private CompletableFuture<?> quote(Call call) {
        Fields fields = Fields.of(call);
        QuoteForm form = new QuoteForm(requests.market(), call, fields);
        if (!form.hasUnknownName()) {
            return quote(call, fields, form);
        }
        return requests.link()
                .catchUp()
                .thenComposeAsync(
                        now -> {
                            Fields again = Fields.of(call);
                            return quote(call, again, new QuoteForm(requests.market(), call, again));
                        },
                        call.executor());
    }

    private CompletableFuture<ObjectNode> quote(Call call, Fields fields, QuoteForm form) {
        ApiException rejection = form.totalRejection();
        if (rejection != null) {
            rejection.body().set(SIDES, form.sides(null, null));
            if (!form.hasMessage()) {
                throw rejection;
            }
        }
        int account = requests.account(call, fields);
        boolean isPostOnly = fields.flag("postOnly");
        boolean isShortSale = fields.flag("shortSale");
        if (fields.has("mmp") && !fields.flag("mmp")) {
            throw fields.refusal("BAD_VALUE", "mmp", "cannot be false: market maker protection covers all quotes");
        }
        OrderForm.requireMakerRules(fields, requests.rules());
        boolean isKept = fields.flag(OrderForm.KEEP_ON_DISCONNECT);
        // A rejected request withdraws its quotes once, under a key of its own. So its id stays free for the
        // correction.
        int part = rejection == null ? 0 : fields.meaning().hashCode() | 1;
        return requests.send(call, fields, REQUEST_ID, part, PendingCommand.Kind.QUOTE, session -> {
                    QuoteBuilder message = form.write(session).account(account);
                    message = isPostOnly ? message.postOnly() : message;
                    message = isKept ? message.keepOnDisconnect() : message;
                    return (isShortSale ? message.shortSale() : message).send();
                })
                .thenApplyAsync(receipt -> quoted(receipt, form, rejection), call.executor());
    }

    private Asset asset(Fields fields) {
        Asset asset = MarketRoutes.asset(requests.market(), fields.text(ASSET), fields.name(ASSET));
        fields.means(ASSET, asset.id());
        return asset;
    }

    private static ObjectNode quoted(PendingCommand.Receipt receipt, QuoteForm form, ApiException rejection) {
        MassQuoteReportDecoder report = receipt.outcome().first(MassQuoteReportDecoder::new);
        if (report == null) {
            receipt.checked();
        }
        if (rejection != null) {
            throw rejection;
        }
        return ApiJson.object()
                .set(
                        SIDES,
                        report == null
                                ? ApiJson.array()
                                : form.sides(report, receipt.outcome().refusal()));
    }

    private CompletableFuture<?> cancel(Call call) {
        Fields fields = Fields.of(call);
        Consumer<MassCancelBuilder> conditions = owners(call, fields);
        if (fields.has(ASSET)) {
            int asset = asset(fields).id();
            conditions = conditions.andThen(message -> message.instrument(asset));
        }
        List<ApiException> rejected = new ArrayList<>();
        if (fields.has("orderIDs")) {
            long[] ids = fields.ids("orderIDs", MessageLimits.MAX_GROUP_ENTRIES, rejected);
            conditions = conditions.andThen(message -> message.orderIds(ids));
        }
        Side side = fields.word("side", Side.class, null);
        Consumer<MassCancelBuilder> all = conditions;
        return requests.send(call, fields, REQUEST_ID, 0, PendingCommand.Kind.MASS_CANCEL, session -> {
                    MassCancelBuilder message = session.cancelWhere().side(side);
                    all.accept(message);
                    return message.send();
                })
                .thenApplyAsync(receipt -> counts(receipt, rejected), call.executor());
    }

    private Consumer<MassCancelBuilder> owners(Call call, Fields fields) {
        Owners owners = new Owners(requests.market(), call.caller(), fields);
        int participant = fields.has("participant") ? owners.participant("participant") : Owner.NO_ID;
        int account = fields.has("account") ? owners.account("account") : Owner.NO_ID;
        int session = fields.has("session") ? owners.session("session") : Owner.NO_ID;
        List<String> stated = Stream.of("participant", "account", "session")
                .filter(fields::has)
                .toList();
        if (fields.flag("allParticipants")) {
            stated.forEach(key -> fields.forbid(key, "cannot be combined with allParticipants"));
            owners.requireReach("allParticipants");
            return MassCancelBuilder::allParticipants;
        }
        stated.forEach(owners::requireOwnOrReach);
        return message -> message.participant(participant).account(account).session(session);
    }

    private static ObjectNode counts(PendingCommand.Receipt receipt, List<ApiException> rejected) {
        MassCancelReportDecoder report = receipt.checked().outcome().first(MassCancelReportDecoder::new);
        long cancelled = report == null ? 0 : report.cancelled();
        long tooLate = report == null ? 0 : report.tooLate();
        ObjectNode counts = ApiJson.object()
                .put("found", cancelled + tooLate)
                .put("cancelled", cancelled)
                .put("tooLate", tooLate);
        rejected.forEach(error -> counts.withArrayProperty("rejected").add(error.body()));
        return counts;
    }
}
