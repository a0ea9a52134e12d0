package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.store.Timescale;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;
import org.tallystick.gateway.market.Sparse;

/** A channel as a client names it; what its kind does not need is null, and the account 0 stands for all. */
record ChannelName(ChannelKind kind, int assetId, String ticker, Timescale interval, int accountId) {
    static ChannelName of(ObjectNode request, MarketState market, Caller caller) {
        return of(
                request,
                caller,
                text -> {
                    Asset asset = MarketRoutes.asset(market, text, "asset");
                    return new ShardFeeds.Listing(0, asset.id(), asset.ticker());
                },
                () -> market.user(caller.participantId()));
    }

    /** {@code tickers} knows an asset by its ticker or id, and {@code user} is asked only where an account is named. */
    static ChannelName of(
            ObjectNode request, Caller caller, Function<String, ShardFeeds.Listing> tickers, Supplier<Party> user) {
        String text = required(request, "channel");
        ChannelKind kind = Stream.of(ChannelKind.values())
                .filter(each -> each.text().equals(text))
                .findFirst()
                .orElseThrow(() -> ApiException.badValue(
                        "channel",
                        "there is no channel " + ApiException.quote(text) + "; there are "
                                + Stream.of(ChannelKind.values())
                                        .map(ChannelKind::text)
                                        .collect(Collectors.joining(", "))));
        if (!kind.isOfAsset() && request.hasNonNull("asset")) {
            throw ApiException.badValue("asset", "the channel " + text + " covers all instruments: leave out asset");
        }
        if (!kind.isOfAccount() && request.hasNonNull("account")) {
            throw ApiException.badValue(
                    "account", "the channel " + text + " is not for one account: leave out account");
        }
        if (kind != ChannelKind.CANDLES && request.hasNonNull("interval")) {
            throw ApiException.badValue("interval", "the channel " + text + " has no intervals: leave out interval");
        }
        ShardFeeds.Listing listing =
                kind.isOfAsset() ? tickers.apply(required(request, "asset")) : new ShardFeeds.Listing(0, 0, null);
        return new ChannelName(
                kind,
                listing.id(),
                listing.ticker(),
                kind == ChannelKind.CANDLES ? MarketRoutes.timescale("interval", required(request, "interval")) : null,
                caller != null && caller.may(RouteRole.VIEW) && request.hasNonNull("account")
                        ? user.get().accountId(request.get("account").asText(), "account")
                        : 0);
    }

    static String required(ObjectNode request, String field) {
        if (!request.hasNonNull(field)) {
            throw new ApiException(
                    400, RejectReason.MISSING_FIELD.name(), "the request needs the field " + field, field);
        }
        return request.get(field).asText();
    }

    ObjectNode message(String type) {
        return Sparse.object()
                .put("type", type)
                .put("channel", kind.text())
                .put("asset", ticker)
                .put("assetID", assetId == 0 || "update".equals(type) ? null : Integer.valueOf(assetId))
                .put("interval", interval == null ? null : interval.text())
                .put("accountID", accountId == 0 ? null : Integer.valueOf(accountId));
    }
}
