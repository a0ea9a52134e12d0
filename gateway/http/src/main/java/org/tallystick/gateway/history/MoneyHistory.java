package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.store.RowRange;
import org.tallystick.archive.store.StatementQuery;
import org.tallystick.archive.store.StoreQueries;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.AskedAccounts;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Currency;
import org.tallystick.gateway.market.MarginEvent;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Span;
import org.tallystick.gateway.market.Sparse;
import org.tallystick.gateway.market.TransferEnd;

/** Statements, margin events and marks. A page searches a bounded number of events, however long the history is. */
record MoneyHistory(MarketState market, HistoryStore store) {
    private static final long EVENTS_A_PAGE = 1 << 24;

    void addTo(Routes routes, Function<Function<Call, ObjectNode>, Route.Action> list) {
        routes.get("/statement", AskedAccounts.ROLES, Scope.HISTORY, list.apply(this::statement))
                .csv("entries")
                .reads();
        routes.get("/margin/events", AskedAccounts.ROLES, Scope.HISTORY, list.apply(this::marginEvents))
                .csv("events")
                .reads();
        routes.get("/assets/{assetID}/data/marks", RouteRole.PUBLIC, Scope.ONE, list.apply(call -> marks(call, false)))
                .csv("marks");
        routes.get("/assets/{assetID}/data/funding", RouteRole.PUBLIC, Scope.ONE, list.apply(call -> marks(call, true)))
                .csv("marks");
    }

    private ObjectNode statement(Call call) {
        AskedAccounts asked = AskedAccounts.ofPast(market, call);
        String symbol = call.param("currency");
        int currencyId = symbol == null
                ? 0
                : MarketRoutes.currency(market, symbol, "currency").id();
        int assetId = MarketRoutes.askedAssetId(market, call);
        boolean withHolds = call.flag("holds", true);
        if (call.flag("summary", false)) {
            return summary(
                    call,
                    asked,
                    new StatementQuery(asked.participantId(), asked.accountId(), currencyId, assetId, withHolds));
        }
        return page(
                call,
                "entries",
                asked.transfers(market),
                (queries, range) -> queries.transfersOf(
                        asked.participantId(), asked.accountId(), currencyId, assetId, withHolds, range),
                row -> cashEnds(row, asked).map(end -> entry(row, end)));
    }

    private ObjectNode summary(Call call, AskedAccounts asked, StatementQuery query) {
        Span span = asked.transfers(market);
        // A sum may end after the page, so the store must have the later events too.
        long lastSeq = Math.max(span.lastSeq(), market.start().afterSeq());
        long afterSeq = store.start().afterSeq();
        StatementSummary summary = new StatementSummary();
        return pageOf(call, span)
                .search(
                        EVENTS_A_PAGE,
                        "entries",
                        range -> store.ask(lastSeq, queries -> summary.read(queries, query, range, afterSeq, lastSeq)),
                        row -> cashEnds(row, asked)
                                .flatMap(end ->
                                        summary.restate(entry(row, end), end, market.currency(row.get(Id.ASSET_ID)))));
    }

    private static Stream<TransferEnd> cashEnds(EventRow row, AskedAccounts asked) {
        return TransferEnd.of(row).stream()
                .filter(end -> end.is(LedgerAccount.CASH))
                .filter(end -> asked.include(end.participantId(), end.accountId()));
    }

    /** One end of a transfer. The other end is shown only if it is the participant's own account. */
    private ObjectNode entry(EventRow row, TransferEnd end) {
        Currency currency = market.currency(row.get(Id.ASSET_ID));
        TransferKind kind = TransferKind.valueOf(row.get(Text.KIND));
        String cause = switch (kind) {
            case HOLD, RELEASE -> "orderID";
            case TRADE, FEE, REBATE, BUST -> "tradeID";
            default -> "reference";
        };
        ObjectNode json = Sparse.at(row)
                .put("accountID", end.accountId())
                .put("currency", currency.symbol())
                .put("kind", kind.name())
                .put("amount", currency.amount(end.change()))
                .put("cash", currency.amount(end.balance()))
                .put(cause, Sparse.id(row.get(Numeric.CAUSE_ID)));
        if (kind == TransferKind.TRANSFER) {
            json.put("otherAccountID", new TransferEnd(row, !end.pays()).accountId());
        }
        return row.get(Id.INSTRUMENT_ID) == 0
                ? json
                : json.setAll(market.assetOf(row).named());
    }

    private ObjectNode marginEvents(Call call) {
        int assetId = MarketRoutes.askedAssetId(market, call);
        AskedAccounts asked = AskedAccounts.ofPast(market, call);
        Map<Long, EventRow> refunds = new HashMap<>();
        return page(
                call,
                "events",
                asked.marginEvents(market),
                (queries, range) -> {
                    List<EventRow> rows =
                            queries.marginEvents(asked.participantId(), asked.accountId(), assetId, range);
                    List<Long> transactions = rows.stream()
                            .filter(row -> row.table() == ExportTable.CLOSE_OUTS)
                            .map(row -> row.get(Numeric.LOG_POSITION))
                            .toList();
                    refunds.putAll(
                            MarginEvent.refunds(queries.liquidationsAndRefunds(asked.participantId(), transactions)));
                    return rows;
                },
                row -> Stream.of(new MarginEvent(market.assetOf(row), row, refunds.get(row.seq())).json()));
    }

    private ObjectNode marks(Call call, boolean isOfFunding) {
        Asset asset = MarketRoutes.pastAsset(market, call.path("assetID"), "assetID");
        return asset.named()
                .setAll(page(
                        call,
                        "marks",
                        market.marks(asset, isOfFunding),
                        (queries, range) -> queries.marks(asset.id(), isOfFunding, range),
                        row -> Stream.of(asset.mark(row))));
    }

    private ObjectNode page(
            Call call,
            String field,
            Span span,
            BiFunction<StoreQueries, RowRange, List<EventRow>> question,
            Function<EventRow, Stream<ObjectNode>> json) {
        return pageOf(call, span)
                .search(
                        EVENTS_A_PAGE,
                        field,
                        range -> store.ask(range.lastSeq(), queries -> question.apply(queries, range)),
                        json);
    }

    private HistoryPage pageOf(Call call, Span span) {
        // A market that lacks its past does not know where the older rows lie.
        HistoryStart known = market.start();
        HistoryPage whole = HistoryPage.ofEvents(call, Math.max(span.lastSeq(), known.afterSeq()));
        return new HistoryPage(
                whole.kept(store.start()).after(known.isWhole() ? span.firstSeq() - 1 : 0), whole.isNewestFirst());
    }
}
