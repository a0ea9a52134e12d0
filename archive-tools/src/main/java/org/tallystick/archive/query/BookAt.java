package org.tallystick.archive.query;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.tallystick.archive.replay.MoneyText;
import org.tallystick.archive.replay.ReferenceData;
import org.tallystick.archive.replay.TermsText;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.session.Session;

/** What a market held at a place of the log; without engine time before the genesis. Valid while the state is open. */
public record BookAt(
        @JsonIgnore Wish wish,
        String asked,
        long logPosition,
        String logTime,
        long logTimeNs,
        String engineTime,
        Long engineTimeNs,
        long eventSeq,
        long eventPosition,
        String runningHash,
        String start,
        long replayed,
        List<String> notes,
        List<Book> instruments,
        List<Attachment> sessions,
        @JsonInclude(JsonInclude.Include.NON_NULL) Iterable<RestingOrder> openOrders,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> money) {
    /** What is wanted: the only instrument if none is named, all levels if 0, open orders if an owner is named. */
    public record Wish(
            List<String> symbols, int levels, boolean withOrders, String participant, String session, String account) {
        boolean hasOwner() {
            return participant != null || session != null || account != null;
        }
    }

    /** An instrument; its last price is null where there was none. */
    record Book(
            int instrumentId,
            String symbol,
            TradingPhase phase,
            String lastPrice,
            int orders,
            List<Level> bids,
            List<Level> asks,
            int ordersOutside,
            @JsonInclude(JsonInclude.Include.NON_NULL) Iterable<RestingOrder> outside,
            @JsonIgnore boolean isWanted) {}

    /** A price level; its queue is null where the orders are not wanted. */
    record Level(
            String price,
            String quantity,
            int orders,
            @JsonInclude(JsonInclude.Include.NON_NULL) Iterable<RestingOrder> queue) {}

    /** A session; its connection is null where it is not attached. */
    record Attachment(
            int sessionId,
            String session,
            @JsonInclude(JsonInclude.Include.NON_NULL) Long connectionId,
            long nextClientSeq,
            long nextReportSeq,
            CancelOnDisconnect cancelOnDisconnect,
            long cancelWindowNs,
            boolean isCancelWindowRunning) {}

    /** Looks at a state; an {@link IllegalArgumentException} if it does not know what is wished for. */
    public static BookAt of(Place place, StateAt state, Wish wish) {
        ExchangeEngine engine = state.engine();
        Names names = ReferenceData.names(engine);
        List<Integer> wanted = wish.symbols().stream()
                .map(symbol -> names.one(FieldKind.INSTRUMENT, symbol))
                .toList();
        List<Instrument> all = ReferenceData.instruments(engine);
        TermsText terms = new TermsText(engine.orders(), names);
        List<Book> books = new ArrayList<>();
        List<BookView> owned = new ArrayList<>();
        for (Instrument instrument : all) {
            BookView view = new BookView(engine, instrument, names, terms);
            boolean isWanted = wish.symbols().isEmpty() ? all.size() == 1 : wanted.contains(instrument.id());
            books.add(book(engine, instrument, view, wish, isWanted));
            if (isWanted || wish.symbols().isEmpty()) {
                owned.add(view);
            }
        }
        Predicate<RestingOrder> owner = owner(wish, names);
        boolean hasGenesis = engine.hasGenesis();
        return new BookAt(
                wish,
                place.toString(),
                state.replay().logPosition(),
                EngineTime.text(state.replay().logTimeNs()),
                state.replay().logTimeNs(),
                hasGenesis ? EngineTime.text(engine.engineTimeNs()) : null,
                hasGenesis ? engine.engineTimeNs() : null,
                engine.eventSeq(),
                state.replay().eventPosition(),
                Text.of("%016x", engine.runningHash()),
                state.start(),
                state.replay().entries(),
                state.notes(),
                books,
                sessions(engine, names),
                wish.hasOwner()
                        ? () -> owned.stream()
                                .flatMap(BookView::all)
                                .filter(owner)
                                .iterator()
                        : null,
                money(engine, wish, names));
    }

    /** The balances and positions of the participant or the account that is wished for. */
    private static List<String> money(ExchangeEngine engine, Wish wish, Names names) {
        if (wish.participant() == null && wish.account() == null) {
            return List.of();
        }
        return new MoneyText(names).lines(engine.venue().exchange().clearing().ledger(), accounts(wish, names));
    }

    private static IntPredicate accounts(Wish wish, Names names) {
        IntPredicate accounts = account -> true;
        if (wish.participant() != null) {
            int id = names.one(FieldKind.PARTICIPANT, wish.participant());
            accounts = accounts.and(account -> names.account(account).participantId() == id);
        }
        if (wish.account() != null) {
            int id = names.one(FieldKind.ACCOUNT, wish.account());
            accounts = accounts.and(account -> account == id);
        }
        return accounts;
    }

    private static Book book(ExchangeEngine engine, Instrument instrument, BookView view, Wish wish, boolean isWanted) {
        int most = isWanted ? wish.levels() == 0 ? Integer.MAX_VALUE : wish.levels() : 1;
        boolean withOrders = isWanted && wish.withOrders();
        return new Book(
                instrument.id(),
                instrument.symbol(),
                instrument.phase(),
                instrument.lastPrice() == Instrument.NO_PRICE ? null : view.price(instrument.lastPrice()),
                engine.venue().exchange().restingOrders(instrument),
                levels(view, view.bids, most, withOrders),
                levels(view, view.asks, most, withOrders),
                view.outsideCount(),
                withOrders ? () -> view.outside().iterator() : null,
                isWanted);
    }

    private static List<Level> levels(BookView view, List<BookView.Level> side, int most, boolean withOrders) {
        return side.stream()
                .limit(most)
                .map(level -> new Level(
                        view.price(level.price),
                        view.quantity(level.quantity),
                        level.count(),
                        withOrders ? view.queue(level) : null))
                .toList();
    }

    private static List<Attachment> sessions(ExchangeEngine engine, Names names) {
        List<Attachment> found = new ArrayList<>();
        for (Session session : engine.venue().sessions().all()) {
            found.add(new Attachment(
                    session.id(),
                    names.sessionName(session.id()),
                    session.isAttached() ? session.connectionId() : null,
                    session.nextClientSeq(),
                    session.nextReportSeq(),
                    session.cancelOnDisconnect(),
                    session.cancelWindowNs(),
                    session.hasCancelWindow()));
        }
        return found;
    }

    private static Predicate<RestingOrder> owner(Wish wish, Names names) {
        IntPredicate accounts = accounts(wish, names);
        Predicate<RestingOrder> owner = order -> accounts.test(order.accountId());
        if (wish.session() != null) {
            int id = names.one(FieldKind.SESSION, wish.session());
            owner = owner.and(order -> order.sessionId() == id);
        }
        return owner;
    }
}
