package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.Timescale;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.protection.Protection;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;

/** The routes that the present market answers. */
public final class MarketRoutes {
    private static final int DEFAULT_DEPTH = 1_000;
    private static final int MAX_DEPTH = 10_000;

    private static final int DEFAULT_STEPS = 100;
    private static final int MAX_STEPS = 1_000;

    /** An asset at one moment. It becomes JSON while the market goes on. */
    private record Described(
            AssetMarket.Ticker ticker, Protection protection, MarkChannel.State marks, HistoryStart start) {
        Described(AssetMarket data, HistoryStart start) {
            this(data.ticker(), data.protection.state(), data.marks.state(), start);
        }

        ObjectNode json() {
            ObjectNode json = ticker.asset().json().setAll(ticker.json());
            json.setAll(marks.json());
            if (!start.isWhole() && ticker.last() != TableRows.ABSENT && ticker.dayBefore() == null) {
                // The figures of the day, or the close before it, are left out.
                json.set("keptFrom", Sparse.keptFrom(start));
            }
            return json.setAll(ProtectionChannel.json(ticker.asset(), protection));
        }
    }

    private MarketRoutes() {}

    public static void add(Routes routes, MarketState market) {
        routes.get("/assets/all", RouteRole.PUBLIC, Scope.INSTRUMENTS, call -> assets(market, askedAsset(market, call)))
                .csv();
        routes.get(
                "/assets/{assetID}",
                RouteRole.PUBLIC,
                Scope.ONE,
                call -> describe(market, pastAsset(market, call.path("assetID"), "assetID")));
        routes.get("/assets/{assetID}/data/LOBSnapshot", RouteRole.PUBLIC, Scope.ONE, call -> {
                    int depth = (int) call.number("depth", 1, MAX_DEPTH, DEFAULT_DEPTH);
                    return read(
                            market,
                            call,
                            data -> data.book.putLevels(ofBook(data).put("checksum", data.book.checksum()), depth));
                })
                .csv();
        routes.get(
                "/assets/{assetID}/data/marketPrice",
                RouteRole.PUBLIC,
                Scope.ONE,
                call -> read(market, call, MarketRoutes::price));
        routes.get(
                "/assets/{assetID}/data/BASpread",
                RouteRole.PUBLIC,
                Scope.ONE,
                call -> read(market, call, MarketRoutes::spread));
        routes.get(
                        "/calendars",
                        RouteRole.PUBLIC,
                        Scope.DEFINITIONS,
                        call -> market.read(() -> market.model().calendars.all()))
                .csv();
        routes.get("/calendars/{calendar}", RouteRole.PUBLIC, Scope.FIRST, call -> steps(market, call))
                .csv("steps");
        routes.get(
                        "/currencies",
                        RouteRole.PUBLIC,
                        Scope.DEFINITIONS,
                        call -> market.read(() -> market.model().money.bySymbol.values().stream()
                                .map(Currency::json)
                                .toList()))
                .csv();
        routes.get(
                        "/positions",
                        AskedAccounts.ROLES,
                        Scope.HOLDINGS,
                        call -> only(
                                askedAsset(market, call), holdings(market, call, Accounts::positions), "positions"))
                .csv("positions")
                .reads();
        routes.get("/balances", AskedAccounts.ROLES, Scope.HOLDINGS, call -> balances(market, call))
                .csv("balances")
                .reads();
        new CustomerRanking(market).addTo(routes);
        routes.get("/admin/books", RouteRole.MONEY, Scope.ROWS, call -> {
                    call.caller()
                            .requireOperator(market.isOperator(call.caller().participantId()), RouteRole.MONEY, null);
                    return only(
                            askedAsset(market, call),
                            market.read(() -> market.model().money.books()),
                            "derivatives");
                })
                .jsonOnly()
                .reads();
    }

    private static List<ObjectNode> assets(MarketState market, Asset only) {
        return only != null
                ? List.of(describe(market, only))
                : market
                        .read(() -> market.model().assets.values().stream()
                                .map(data -> new Described(data, market.start()))
                                .toList())
                        .stream()
                        .map(Described::json)
                        .toList();
    }

    private static ObjectNode balances(MarketState market, Call call) {
        ObjectNode answer = holdings(market, call, Accounts::balances);
        if (call.param("currency") != null) {
            String symbol = currency(market, call.param("currency"), "currency").symbol();
            answer.withArrayProperty("balances")
                    .removeIf(row -> !symbol.equals(row.get("currency").asText()));
        }
        return answer;
    }

    private static ObjectNode holdings(
            MarketState market, Call call, BiFunction<Accounts, Integer, Accounts.View> view) {
        AskedAccounts asked = AskedAccounts.of(market, call);
        int after = (int) call.number("after", 0, Integer.MAX_VALUE, 0);
        return market.read(() -> view.apply(asked.in(market), asked.accountId()).page(after));
    }

    /** {@return all that everybody may know of an asset now} */
    public static ObjectNode describe(MarketState market, Asset asset) {
        return asset.isDelisted()
                ? asset.json()
                : market.read(() -> new Described(market.model().listed(asset), market.start()))
                        .json();
    }

    /** {@return the asset that a user names; an {@link ApiException} where there is none} */
    public static Asset asset(MarketState market, String tickerOrId) {
        return asset(market, tickerOrId, "assetID");
    }

    /** {@return the same for a field of another name} */
    public static Asset asset(MarketState market, String tickerOrId, String field) {
        Asset asset = market.asset(tickerOrId);
        if (asset == null) {
            Asset gone = market.listings().justDelisted(tickerOrId);
            if (gone != null) {
                throw gone.gone(field);
            }
            throw new ApiException(
                    404,
                    RejectReason.UNKNOWN_INSTRUMENT.name(),
                    "no instrument has the ticker or id " + ApiException.quote(tickerOrId) + "; " + Routes.PREFIX
                            + "/assets/all lists them",
                    field);
        }
        return asset;
    }

    /** {@return the same, or a delisted one by its id} It may ask the store. */
    public static Asset pastAsset(MarketState market, String tickerOrId, String field) {
        Asset past = market.asset(tickerOrId) == null && !market.listings().wasTicker(tickerOrId)
                ? market.assetOf(Asset.idIn(tickerOrId))
                : null;
        return past != null && past.isDelisted() ? past : asset(market, tickerOrId, field);
    }

    /** {@return the currency that a user names in a field; an {@link ApiException} where there is none} */
    public static Currency currency(MarketState market, String symbol, String field) {
        Currency currency = market.currency(symbol);
        if (currency == null) {
            throw new ApiException(
                    404,
                    RejectReason.UNKNOWN_ASSET.name(),
                    "there is no currency " + ApiException.quote(symbol) + "; " + Routes.PREFIX
                            + "/currencies lists them",
                    field);
        }
        return currency;
    }

    /** {@return the intervals that a user names in a field; an {@link ApiException} where there are none} */
    public static Timescale timescale(String field, String text) {
        Timescale scale = Timescale.named(text);
        if (scale == null) {
            throw ApiException.badValue(
                    field, field + " must be " + Timescale.NAMES + ", not " + ApiException.quote(text));
        }
        return scale;
    }

    /** {@return the asset that a list is limited to; null where the request names none} */
    public static Asset askedAsset(MarketState market, Call call) {
        String field = call.param("assetID") == null ? "asset" : "assetID";
        return call.param(field) == null ? null : pastAsset(market, call.param(field), field);
    }

    /** {@return its id, or else 0} */
    public static int askedAssetId(MarketState market, Call call) {
        Asset asset = askedAsset(market, call);
        return asset == null ? 0 : asset.id();
    }

    /** {@return an answer whose list has only the rows of an asset; all for null} */
    public static ObjectNode only(Asset asset, ObjectNode answer, String list) {
        answer.withArrayProperty(list)
                .removeIf(row -> asset != null && row.path("assetID").asInt() != asset.id());
        return answer;
    }

    private static ObjectNode read(MarketState market, Call call, Function<AssetMarket, ObjectNode> reading) {
        Asset asset = asset(market, call.path("assetID"));
        return market.read(() -> reading.apply(market.model().listed(asset)));
    }

    private static ObjectNode steps(MarketState market, Call call) {
        long afterNs = call.timeNs("after", market.timeNs());
        int limit = call.rows(DEFAULT_STEPS, MAX_STEPS);
        return market.read(() -> market.model().calendars.steps(call.path("calendar"), afterNs, limit));
    }

    private static ObjectNode ofBook(AssetMarket data) {
        return data.asset.named().put("seq", data.book.byLevel.seq());
    }

    private static ObjectNode price(AssetMarket data) {
        AssetMarket.Ticker ticker = data.ticker();
        return ticker.last() == TableRows.ABSENT
                ? ofBook(data).put("source", "MID").set("price", spread(data).get("mid"))
                : data.asset
                        .named()
                        .put(
                                "seq",
                                ticker.day() == null
                                        ? Math.max(data.trades.seq(), data.book.byLevel.seq())
                                        : ticker.day().seq())
                        .put("source", "LAST_TRADE")
                        .put("price", data.asset.price(ticker.last()));
    }

    private static ObjectNode spread(AssetMarket data) {
        Asset asset = data.asset;
        ReplicaLevel bid = data.book.best(Side.BUY);
        ReplicaLevel ask = data.book.best(Side.SELL);
        if (bid == null || ask == null) {
            throw new ApiException(
                    409,
                    "EMPTY_BOOK",
                    "the book of " + asset.ticker() + " has no "
                            + (bid != null ? "asks" : ask != null ? "bids" : "orders"));
        }
        BigInteger low = BigInteger.valueOf(bid.price());
        BigInteger high = BigInteger.valueOf(ask.price());
        return ofBook(data)
                .put("bid", asset.price(bid.price()))
                .put("ask", asset.price(ask.price()))
                .put("bidVolume", data.book.volume(bid))
                .put("askVolume", data.book.volume(ask))
                .put("spread", asset.average(high.subtract(low), BigInteger.ONE))
                .put("mid", asset.average(high.add(low), BigInteger.TWO));
    }
}
