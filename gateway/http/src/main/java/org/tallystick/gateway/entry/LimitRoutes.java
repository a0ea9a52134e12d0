package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.Listing;
import org.tallystick.client.protection.Block;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Owner;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Sparse;

/** Limits with their use, and blocks. Only the exchange knows the use, so the caller's session asks it. */
record LimitRoutes(OrderRequests requests) {
    private static final int MAX_LISTED = 10_000;

    void addTo(Routes routes) {
        routes.get("/limits", List.of(RouteRole.VIEW, RouteRole.RISK), Scope.ROWS, requests.command(this::list))
                .jsonOnly();
    }

    private CompletableFuture<?> list(Call call) {
        MarketState market = requests.market();
        Caller caller = call.caller();
        Fields fields = Fields.of(call);
        Owners owners = new Owners(market, caller, fields);
        boolean isOfAll = !fields.has("participant") && Owners.reachesOthers(market, caller);
        int only = fields.has("participant") ? owners.participant("participant") : caller.participantId();
        owners.requireOwnOrReach("participant");
        Asset asset = requests.asset(call, fields);
        Predicate<Owner> isWanted = owner -> isOfAll || owner.participantId() == only;
        Walk<Limit> limits = new Walk<>(
                call,
                ListKind.LIMITS,
                page -> page.all(ListedLimitDecoder::new).stream()
                        .map(Limit::of)
                        .filter(limit -> isWanted.test(limit.owner()))
                        .filter(limit -> asset == null || limit.instrumentId() == asset.id()));
        Walk<Block> blocks = new Walk<>(
                call,
                ListKind.BLOCKS,
                page -> page.all(ListedBlockDecoder::new).stream()
                        .map(Block::of)
                        .filter(block -> isWanted.test(block.owner())));
        return limits.read(requests)
                .thenCompose(done -> blocks.read(requests))
                .thenApplyAsync(
                        done -> {
                            ObjectNode answer = ApiJson.object();
                            answer.putArray("limits")
                                    .addAll(limits.entries.stream()
                                            .map(this::json)
                                            .toList());
                            answer.putArray("blocks")
                                    .addAll(blocks.entries.stream()
                                            .map(block -> market.named(block.owner())
                                                    .put(
                                                            "status",
                                                            block.status().name()))
                                            .toList());
                            return answer.put("complete", limits.isComplete && blocks.isComplete);
                        },
                        call.executor());
    }

    private ObjectNode json(Limit limit) {
        ObjectNode json = requests.market().named(limit.owner());
        if (limit.instrumentId() != Owner.NO_ID) {
            json.setAll(requests.market().asset(limit.instrumentId()).named());
        }
        return json.put("limit", limit.kind().name())
                .put("value", Limit.decimalText(limit.value()))
                .put("permission", Objects.toString(limit.permission(), null))
                .put("dayStartHour", Sparse.number(limit.dayStartHour()))
                .put("used", Limit.decimalText(limit.used()))
                .put("usedBySells", Limit.decimalText(limit.usedBySells()));
    }

    /** One list of the exchange, read a page at a time. */
    private static final class Walk<T> {
        private final List<T> entries = new ArrayList<>();
        private final Call call;
        private final ListKind kind;
        private final Function<RequestOutcome, Stream<T>> reader;
        private Listing listing;
        private boolean isComplete;

        Walk(Call call, ListKind kind, Function<RequestOutcome, Stream<T>> reader) {
            this.call = call;
            this.kind = kind;
            this.reader = reader;
        }

        private long ask(ExchangeSession session) {
            listing = listing == null ? session.listing().begin(kind) : listing;
            return listing.requestPage();
        }

        /** Ends when the market knows all names in the entries. */
        CompletableFuture<Void> read(OrderRequests requests) {
            if (!requests.rules().has(Rules.Feature.CONTROLS)) {
                isComplete = true;
                return CompletableFuture.completedFuture(null);
            }
            return requests.link()
                    .send(new PendingCommand(call.caller().participant(), PendingCommand.Kind.QUESTION, this::ask))
                    .thenComposeAsync(
                            receipt -> {
                                take(receipt.checked().outcome());
                                return isComplete || entries.size() >= MAX_LISTED
                                        ? requests.link().reached(receipt.number())
                                        : read(requests);
                            },
                            call.executor());
        }

        private void take(RequestOutcome page) {
            ListEndDecoder end = page.first(ListEndDecoder::new);
            if (end == null || page.hasLostReports() || !listing.advance(end)) {
                throw ApiException.unavailable("the gateway lost a part of the exchange's answer; ask again");
            }
            reader.apply(page).forEach(entries::add);
            isComplete = listing.isComplete();
        }
    }
}
