package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.client.protection.Owner;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.Sparse;

/** Mass quotes, and mass cancels by conditions. Each response is built from a single report. */
record MassRoutes(OrderRequests requests) {
    private static final String ASSET = "assetID";
    private static final String REQUEST_ID = "requestID";

    /** One side of a quote; price and quantity are absent where there is none. */
    private record Offer(String name, long price, long quantity) {
        static Offer read(Fields fields, String name, Asset asset) {
            long quantity = fields.quantity(name + "Qty", asset);
            long price = fields.price(name, asset);
            if (price != Fields.ABSENT) {
                fields.require(name + "Qty");
            } else if (QuoteBuilder.isSide(quantity)) {
                fields.require(name);
            }
            return new Offer(name, price, quantity);
        }
    }

    private record Quote(Fields fields, Asset asset, Offer bid, Offer ask) {}

    void addTo(Routes routes) {
        routes.post("/orders/massQuote", RouteRole.TRADE, Scope.QUOTES, requests.command(this::quote));
        routes.post("/orders/massCancel", RouteRole.TRADE, Scope.ALL, requests.command(this::cancel))
                .cancels();
    }

    private CompletableFuture<?> quote(Call call) {
        Fields fields = Fields.of(call);
        Map<Integer, Quote> quotes = new LinkedHashMap<>();
        for (Fields each : fields.objects("quotes", MessageLimits.MAX_QUOTES)) {
            each.require(ASSET);
            Asset asset = asset(each);
            Quote quote = new Quote(each, asset, Offer.read(each, "bid", asset), Offer.read(each, "ask", asset));
            each.end();
            if (quotes.put(asset.id(), quote) != null) {
                throw each.refusal("DUPLICATE_ID", ASSET, "names " + asset.ticker() + " a second time");
            }
        }
        int account = requests.account(call, fields);
        boolean isPostOnly = fields.flag("postOnly");
        boolean isShortSale = fields.flag("shortSale");
        return requests.send(call, fields, REQUEST_ID, 0, PendingCommand.Kind.QUOTE, session -> {
                    QuoteBuilder message = write(quotes.values(), session).account(account);
                    message = isPostOnly ? message.postOnly() : message;
                    return (isShortSale ? message.shortSale() : message).send();
                })
                .thenApplyAsync(receipt -> quoted(receipt, quotes), call.executor());
    }

    private Asset asset(Fields fields) {
        Asset asset = MarketRoutes.asset(requests.market(), fields.text(ASSET), fields.name(ASSET));
        fields.means(ASSET, asset.id());
        return asset;
    }

    private static QuoteBuilder write(Collection<Quote> quotes, ExchangeSession session) {
        QuoteBuilder message = null;
        for (Quote quote : quotes) {
            message = message == null ? session.quote(quote.asset.id()) : message.and(quote.asset.id());
            message.bid(quote.bid.quantity, quote.bid.price).ask(quote.ask.quantity, quote.ask.price);
        }
        return message;
    }

    private static ObjectNode quoted(PendingCommand.Receipt receipt, Map<Integer, Quote> quotes) {
        ObjectNode answer = ApiJson.object();
        ArrayNode sides = answer.putArray("sides");
        MassQuoteReportDecoder report = receipt.outcome().first(MassQuoteReportDecoder::new);
        if (report == null) {
            receipt.checked();
            return answer;
        }
        Refusal first = receipt.outcome().refusal();
        for (MassQuoteReportDecoder.SidesDecoder side : report.sides()) {
            Quote quote = quotes.get(side.instrumentId());
            ObjectNode json =
                    quote.asset.named().put("side", side.side().name()).put("orderID", Sparse.id(side.orderId()));
            if (side.reason() != RejectReason.NONE) {
                boolean hasFigures = Refusal.comesWith(side.reason());
                json.set(
                        "error", refusal(quote, side, hasFigures ? first : null).body());
                first = hasFigures ? null : first;
            }
            sides.add(json);
        }
        return answer;
    }

    /** The report has the figures only of the first side that a limit, a trading block or the collar rejected. */
    private static ApiException refusal(Quote quote, MassQuoteReportDecoder.SidesDecoder side, Refusal figures) {
        String price = (side.side() == Side.BUY ? quote.bid : quote.ask).name;
        Function<OrderField, String> names =
                field -> quote.fields.name(field == OrderField.PRICE ? price : price + "Qty");
        if (figures != null) {
            return Rejections.of(figures, quote.asset, names);
        }
        OrderField field = Rejections.fieldOf(side.reason(), null);
        return Rejections.of(side.reason(), field == null ? null : names.apply(field), quote.fields, quote.asset);
    }

    private CompletableFuture<?> cancel(Call call) {
        Fields fields = Fields.of(call);
        Consumer<MassCancelBuilder> conditions = owners(call, fields);
        if (fields.has(ASSET)) {
            int asset = asset(fields).id();
            conditions = conditions.andThen(message -> message.instrument(asset));
        }
        if (fields.has("orderIDs")) {
            long[] ids = fields.ids("orderIDs", MessageLimits.MAX_GROUP_ENTRIES);
            conditions = conditions.andThen(message -> message.orderIds(ids));
        }
        Side side = fields.word("side", Side.class, null);
        Consumer<MassCancelBuilder> all = conditions;
        return requests.send(call, fields, REQUEST_ID, 0, PendingCommand.Kind.MASS_CANCEL, session -> {
                    MassCancelBuilder message = session.cancelWhere().side(side);
                    all.accept(message);
                    return message.send();
                })
                .thenApplyAsync(MassRoutes::counts, call.executor());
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

    private static ObjectNode counts(PendingCommand.Receipt receipt) {
        MassCancelReportDecoder report = receipt.checked().outcome().first(MassCancelReportDecoder::new);
        long cancelled = report == null ? 0 : report.cancelled();
        long tooLate = report == null ? 0 : report.tooLate();
        return ApiJson.object()
                .put("found", cancelled + tooLate)
                .put("cancelled", cancelled)
                .put("tooLate", tooLate);
    }
}
