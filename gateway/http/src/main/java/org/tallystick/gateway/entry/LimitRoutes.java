package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.tallystick.client.protection.Block;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Owner;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.entry.ListedCapacityDecoder;
import org.tallystick.codecs.entry.ListedFreezeDecoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Sparse;

/** Risk and capacity limits with their use, blocks and freezes. Only the exchange knows the use, so the caller's session asks it. */
record LimitRoutes(OrderRequests requests) {
    void addTo(Routes routes) {
        routes.get("/limits", List.of(RouteRole.VIEW, RouteRole.RISK), Scope.ROWS, requests.command(this::list))
                .jsonOnly();
        routes.get(
                        "/freezes",
                        List.of(RouteRole.VIEW, RouteRole.RISK, RouteRole.MONEY),
                        Scope.ROWS,
                        requests.command(this::freezes))
                .jsonOnly();
        routes.get("/admin/capacity", RouteRole.ADMIN, Scope.ROWS, this::capacities)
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
        return new ExchangeLists(requests, call, Rules.Feature.CONTROLS)
                .add(
                        "limits",
                        ListKind.LIMITS,
                        page -> page.all(ListedLimitDecoder::new).stream()
                                .map(Limit::of)
                                .filter(limit -> isWanted.test(limit.owner()))
                                .filter(limit -> asset == null || limit.instrumentId() == asset.id()),
                        this::json)
                .add(
                        "blocks",
                        ListKind.BLOCKS,
                        page -> page.all(ListedBlockDecoder::new).stream()
                                .map(Block::of)
                                .filter(block -> isWanted.test(block.owner())),
                        block -> market.named(block.owner())
                                .put("status", block.status().name()))
                .answer();
    }

    private ObjectNode json(Limit limit) {
        ObjectNode json = requests.market().named(limit.owner());
        if (limit.instrumentId() != Owner.NO_ID) {
            json.setAll(requests.market().assetOf(limit.instrumentId()).named());
        }
        return json.put("limit", limit.kind().name())
                .put("value", Limit.decimalText(limit.value()))
                .put("permission", Objects.toString(limit.permission(), null))
                .put("dayStartHour", Sparse.number(limit.dayStartHour()))
                .put("used", Limit.decimalText(limit.used()))
                .put("usedBySells", Limit.decimalText(limit.usedBySells()));
    }

    private CompletableFuture<?> freezes(Call call) {
        MarketState market = requests.market();
        Caller caller = call.caller();
        Fields fields = Fields.of(call);
        Owners owners = new Owners(market, caller, fields);
        RouteRole role = caller.may(RouteRole.RISK) ? RouteRole.RISK : RouteRole.MONEY;
        boolean isOfAll = !fields.has("participant") && market.isOperator(caller.participantId()) && caller.may(role);
        int only = fields.has("participant") ? owners.participant("participant") : caller.participantId();
        owners.requireOwnOrReach("participant", role);
        return new ExchangeLists(requests, call, Rules.Feature.CHANGES)
                .add(
                        "freezes",
                        ListKind.FREEZES,
                        page -> page.all(ListedFreezeDecoder::new).stream()
                                .filter(each -> isOfAll || each.participantId() == only)
                                .map(each -> new Owner(each.participantId(), each.accountId(), Owner.NO_ID)),
                        market::named)
                .answer();
    }

    private CompletableFuture<?> capacities(Call call) {
        return new ExchangeLists(requests, call, Rules.Feature.CHANGES)
                .add(
                        "capacities",
                        ListKind.CAPACITY,
                        page -> page.all(ListedCapacityDecoder::new).stream(),
                        each -> Sparse.object()
                                .put("limit", each.capacityKind().name())
                                .put("value", each.capacity())
                                .put("used", each.usage())
                                .put("fitting", each.fitting() < 0 ? null : Long.valueOf(each.fitting())))
                .answer();
    }
}
