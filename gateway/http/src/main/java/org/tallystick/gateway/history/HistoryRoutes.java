package org.tallystick.gateway.history;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.archive.store.Candle;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.StoreQueries;
import org.tallystick.archive.store.Timescale;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.AlertInfo;
import org.tallystick.gateway.market.AskedAccounts;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnFill;
import org.tallystick.gateway.market.RecentHistory;
import org.tallystick.gateway.market.Sparse;

/** The routes that the store answers, up to the last event of the market. */
public final class HistoryRoutes {
    private static final int TRADES_A_BLOCK = 1 << 16;

    private final MarketState market;
    private final HistoryStore store;
    private final History history;
    private final RecentHistory memory;
    private volatile Busts busts;

    /** The busted trades of a block of ids, as of an event. */
    private record Busts(long firstId, long seq, Set<Long> ids) {}

    private HistoryRoutes(MarketState market, HistoryStore store, RecentHistory memory) {
        this.memory = memory;
        this.market = market;
        this.store = store;
        this.history = new History(market, store);
    }

    public static void add(Routes routes, MarketState market, HistoryStore store) {
        add(routes, market, store, null);
    }

    /** The same routes, which ask a memory before the store, unless that is null. */
    public static void add(Routes routes, MarketState market, HistoryStore store, RecentHistory memory) {
        HistoryRoutes past = new HistoryRoutes(market, store, memory);
        for (String method : List.of("GET", "POST")) {
            routes.add(
                            method,
                            "/assets/{assetID}/data/priceHistory",
                            RouteRole.PUBLIC,
                            Scope.ONE,
                            past.list(past::candles, true))
                    .csv("candles");
            routes.add(
                            method,
                            "/assets/{assetID}/data/LOBHistory",
                            RouteRole.PUBLIC,
                            Scope.ONE,
                            past.list(past::books, true, store::booksStart))
                    .csv("books");
        }
        routes.get("/assets/{assetID}/data/trades", RouteRole.PUBLIC, Scope.ONE, past.list(past::trades, false))
                .csv("trades");
        new MoneyHistory(market, store).addTo(routes, action -> past.list(action, false));
        DelistedAssets delisted = new DelistedAssets(market, store);
        market.askForDelisted(delisted::find);
        routes.get("/assets/delisted", RouteRole.PUBLIC, Scope.HISTORY, past.list(delisted::list, false))
                .csv("assets");
        routes.get(
                "/restores", RouteRole.PUBLIC, Scope.ONE, past.list(call -> Restores.list(store, market.seq()), false));
        market.askForOldBusts(past::isBusted);
        routes.get("/fills", RouteRole.VIEW, Scope.HISTORY, past.list(past::fills, false))
                .csv("fills");
        routes.get("/orders/ended", RouteRole.VIEW, Scope.HISTORY, past.list(past::ended, false))
                .csv("orders");
        routes.get("/alerts/triggered", RouteRole.VIEW, Scope.HISTORY, past.list(past::triggeredAlerts, false))
                .csv("alerts");
        routes.get("/orders/{orderID}/why", RouteRole.VIEW, Scope.ONE, past::why)
                .csv("steps");
    }

    /** A list waits until the market has its past, and says where the history begins unless it has all. */
    private Route.Action list(Function<Call, ObjectNode> action, boolean isOfIntervals) {
        return list(action, isOfIntervals, store::start);
    }

    private Route.Action list(Function<Call, ObjectNode> action, boolean isOfIntervals, Supplier<HistoryStart> starts) {
        return call -> {
            store.awaitFilled(market.seq());
            HistoryStart before = starts.get();
            ObjectNode answer = action.apply(call);
            HistoryStart start = starts.get().orLater(before);
            if (!start.isWhole()) {
                HistoryPage.requireKept(call, start, isOfIntervals);
                HistoryPage.putStart(call, answer, start, isOfIntervals);
            }
            return answer;
        };
    }

    /** A list asks for each of its trades. The market knows the newest busts itself, so a recent block still holds. */
    private boolean isBusted(long tradeId) {
        long firstId = tradeId - tradeId % TRADES_A_BLOCK;
        long seq = market.seq();
        Busts block = busts;
        if (block == null || block.firstId != firstId || seq - block.seq >= MessageLimits.MAX_RECENT_TRADES) {
            block = new Busts(
                    firstId,
                    seq,
                    Set.copyOf(store.ask(seq, queries -> queries.busted(firstId, firstId + TRADES_A_BLOCK - 1))));
            busts = block;
        }
        return block.ids.contains(tradeId);
    }

    private ObjectNode candles(Call call) {
        Asset asset = MarketRoutes.pastAsset(market, call.path("assetID"), "assetID");
        Timescale scale = timescale(call);
        HistoryPage page = HistoryPage.ofIntervals(call, history.lastSeq(ChannelKind.TRADES, asset, 0));
        List<Candle> recent = memory == null ? null : memory.candles(asset, scale, page.range());
        List<Candle> candles = recent != null
                ? recent
                : ask(page, queries -> queries.candles(asset.id(), scale, page.keptIntervals(store.start())));
        return page.putIntervals(
                asset.named().put("timescale", scale.text()),
                "candles",
                candles.stream().map(asset::candle).toList());
    }

    /** The store has a sample once its minute is over, so the present book stands for the interval of its last change. */
    private ObjectNode books(Call call) {
        Asset asset = MarketRoutes.pastAsset(market, call.path("assetID"), "assetID");
        Timescale scale = timescale(call);
        int depth = (int) call.number("depth", 1, HistoryStore.BOOK_DEPTH, HistoryStore.BOOK_DEPTH);
        TreeMap<Long, ObjectNode> books = new TreeMap<>();
        ObjectNode present = Sparse.object();
        record Changed(long seq, long timeNs) {}
        Changed last = market.read(() ->
                new Changed(history.lastSeq(ChannelKind.BOOK, asset, 0), market.putLevels(asset, present, depth)));
        HistoryPage page = HistoryPage.ofIntervals(call, last.seq);
        for (EventRow level : ask(page, queries -> queries.bookLevels(asset.id(), scale, depth, page.range()))) {
            ObjectNode book = books.computeIfAbsent(
                    scale.startNs(level.get(Numeric.SAMPLE_TIME_NS) - 1), HistoryRoutes::emptyBook);
            if (level.get(Numeric.PRICE) != ABSENT) {
                book.withArrayProperty(level.get(Text.SIDE).equals("BUY") ? "bids" : "asks")
                        .add(Sparse.object()
                                .put("price", asset.price(level.get(Numeric.PRICE)))
                                .put("orders", level.get(Numeric.ORDERS))
                                .put("volume", asset.quantity(level.get(Numeric.QTY))));
            }
        }
        if (last.timeNs != ABSENT && page.range().hasTime(scale.startNs(last.timeNs))) {
            books.put(
                    scale.startNs(last.timeNs),
                    emptyBook(scale.startNs(last.timeNs)).setAll(present));
        }
        return page.putIntervals(
                asset.named().put("timescale", scale.text()),
                "books",
                List.copyOf((page.range().isForward() ? books : books.descendingMap()).values()));
    }

    private static ObjectNode emptyBook(long startNs) {
        ObjectNode book = Sparse.object().put("time", ApiText.time(startNs));
        book.putArray("bids");
        book.putArray("asks");
        return book;
    }

    private ObjectNode trades(Call call) {
        Asset asset = MarketRoutes.pastAsset(market, call.path("assetID"), "assetID");
        HistoryPage page = HistoryPage.ofEvents(call, history.lastSeq(ChannelKind.TRADES, asset, 0));
        List<EventRow> recent = memory == null ? null : memory.trades(asset, page.range());
        List<EventRow> trades =
                recent != null ? recent : ask(page, queries -> queries.trades(asset.id(), page.kept(store.start())));
        Predicate<EventRow> isListed = listed(call);
        return page.put(
                asset.named(),
                "trades",
                trades,
                trade -> Stream.of(trade).filter(isListed).map(row -> market.marked(asset.trade(row), row)));
    }

    private ObjectNode fills(Call call) {
        AskedAccounts owner = AskedAccounts.of(market, call);
        int assetId = MarketRoutes.askedAssetId(market, call);
        long orderId = call.number("orderID", 1, Long.MAX_VALUE, 0);
        HistoryPage page = HistoryPage.ofEvents(call, history.lastSeq(ChannelKind.FILLS, null, owner.participantId()));
        Predicate<EventRow> isListed = listed(call);
        List<EventRow> trades = ask(
                page,
                queries -> queries.tradesOf(
                        owner.participantId(),
                        owner.accountId(),
                        assetId,
                        orderId,
                        orderId == 0 ? page.kept(store.start()) : page.range()));
        return page.put(
                Sparse.object(),
                "fills",
                trades,
                trade -> sides(owner, trade)
                        .filter(fill -> isListed.test(trade) && (orderId == 0 || fill.orderId() == orderId))
                        .map(fill -> market.marked(fill.json(), trade)));
    }

    /** Busted trades are listed only on request, so that a client which adds up a list does not count them. */
    private Predicate<EventRow> listed(Call call) {
        boolean withBusted = call.flag("busted", false);
        return trade -> withBusted || !market.isBusted(trade);
    }

    private ObjectNode ended(Call call) {
        AskedAccounts owner = AskedAccounts.of(market, call);
        int assetId = MarketRoutes.askedAssetId(market, call);
        HistoryPage page =
                HistoryPage.ofEvents(call, history.lastSeq(ChannelKind.REPORTS, null, owner.participantId()));
        Map<Long, OrderInfo> orders = new HashMap<>();
        List<EventRow> ends = ask(page, queries -> {
            List<EventRow> rows =
                    queries.ends(owner.participantId(), owner.accountId(), assetId, page.kept(store.start()));
            orders.putAll(history.orders(
                    queries,
                    rows.stream().flatMap(row -> endedBy(owner, row)).toList(),
                    page.range().lastSeq()));
            return rows;
        });
        return page.put(
                Sparse.object(),
                "orders",
                ends,
                row -> OrderInfo.isRejection(row)
                        ? Stream.of(OrderInfo.entered(market.assetOf(row), row).json())
                        : endedBy(owner, row)
                                .map(id ->
                                        orders.containsKey(id) ? orders.get(id).json() : endedWithoutRows(id, row)));
    }

    private ObjectNode triggeredAlerts(Call call) {
        AskedAccounts owner = AskedAccounts.of(market, call);
        int assetId = MarketRoutes.askedAssetId(market, call);
        HistoryPage page =
                HistoryPage.ofEvents(call, history.lastSeq(ChannelKind.REPORTS, null, owner.participantId()));
        List<EventRow> alerts = ask(
                page,
                queries -> queries.triggeredAlerts(
                        owner.participantId(), owner.accountId(), assetId, page.kept(store.start())));
        return page.put(
                Sparse.object(), "alerts", alerts, row -> Stream.of(new AlertInfo(market.assetOf(row), row).json()));
    }

    /** An order that was entered before the first events that the exchange still held. */
    private ObjectNode endedWithoutRows(long orderId, EventRow end) {
        OrderInfo known = market.order(orderId);
        return known == null
                ? market.assetOf(end).named().put("orderID", Sparse.id(orderId)).setAll(Sparse.at(end))
                : known.json();
    }

    private Stream<Long> endedBy(AskedAccounts owner, EventRow row) {
        return row.table() == ExportTable.TRADES
                ? sides(owner, row).filter(fill -> fill.openQty() == 0).map(OwnFill::orderId)
                : Stream.of(row.get(Numeric.ORDER_ID)).filter(id -> id != ABSENT);
    }

    private Stream<OwnFill> sides(AskedAccounts owner, EventRow trade) {
        return OwnFill.of(market.assetOf(trade), trade).stream()
                .filter(fill -> owner.include(fill.participantId(), fill.accountId()));
    }

    private ObjectNode why(Call call) {
        long orderId = Call.wholeNumber("orderID", call.path("orderID"), 1, Long.MAX_VALUE);
        OrderInfo order = history.order(call.caller().participantId(), orderId);
        if (order == null) {
            throw new ApiException(404, RejectReason.UNKNOWN_ORDER.name(), "you have no order " + orderId, "orderID");
        }
        HistoryPage page = HistoryPage.ofEvents(call, order.last().seq());
        List<EventRow> steps = ask(
                page,
                queries ->
                        queries.steps(orderId, page.range().after(order.entry().seq() - 1)));
        ObjectNode answer = page.put(
                Sparse.object().set("order", order.json()),
                "steps",
                steps,
                step -> Stream.of(
                        new Why(order, step, market, step.table() == ExportTable.TRADES && market.isBusted(step))
                                .json()));
        if (!history.hasAllOf(order)) {
            HistoryPage.putStart(call, answer, store.start(), false);
        }
        return answer;
    }

    private <T> List<T> ask(HistoryPage page, Function<StoreQueries, List<T>> question) {
        return page.range().lastSeq() == 0 ? List.of() : store.ask(page.range().lastSeq(), question);
    }

    private static Timescale timescale(Call call) {
        String field = call.param("interval") == null ? "timescale" : "interval";
        return call.param(field) == null ? Timescale.DAILY : MarketRoutes.timescale(field, call.param(field));
    }
}
