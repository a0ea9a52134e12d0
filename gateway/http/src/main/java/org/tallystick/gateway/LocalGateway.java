package org.tallystick.gateway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.gateway.entry.CommandTrail;
import org.tallystick.gateway.entry.DirectLink;
import org.tallystick.gateway.entry.OrderMessages;
import org.tallystick.gateway.entry.OrderRequests;
import org.tallystick.gateway.history.EventSource;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.history.HistoryRoutes;
import org.tallystick.gateway.history.HistoryStore;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.LocalDispatcher;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.RecentHistory;

/**
 * The routes of a gateway for one trader, in the caller's thread and without a web server. A backtest therefore gets
 * the responses that the same strategy gets live. A database starts only when a request needs the history.
 */
public final class LocalGateway implements AutoCloseable {
    /** A session whose commands the routes can {@link #explain}. */
    public static final String SESSION = DirectLink.SESSION + "2";

    private static final int WINDOW = 20_000;
    private static final int EVENTS_A_POLL = 1_000;

    private final CommandTrail trail = new CommandTrail(EventRecord.NO_HANDLER);
    private final Consumer<String> log;
    private final HistoryStore store;
    private final DirectLink link;
    private final Caller caller;
    private final View present;
    private Path folder;

    /**
     * Connects a participant.
     *
     * @param sync brings the exchange's new events into {@code events}
     */
    public LocalGateway(
            ExchangeEndpoint exchange, String participant, EventRecord events, Runnable sync, Consumer<String> log) {
        this.log = log;
        store = new HistoryStore(
                this::newFolder,
                HistoryStore.Origin.fromFirstEvent(handler -> {
                    EventRecord.Cursor cursor = events.read(Checkpoint.START, handler);
                    return new EventSource(
                            () -> cursor.poll(cursor.nextSeq() + EVENTS_A_POLL), () -> true, cursor::close);
                }),
                HistoryStore.Limits.DEFAULT,
                null,
                log);
        present = new View(events, trail);
        link = new DirectLink(exchange, participant, present.market, trail, () -> {
            sync.run();
            present.catchUp();
        });
        caller = new Caller(
                participant,
                present.market.participant(participant).id(),
                List.of("trade"),
                "the paper account",
                () -> true);
        present.addRoutes();
    }

    private Path newFolder() {
        try {
            folder = Files.createTempDirectory("tally-history-");
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the view that has all events} Only this one takes commands. */
    public View present() {
        return present;
    }

    /** {@return a view of the same events as they arrive elsewhere} */
    public View delayed(EventRecord events) {
        return new View(events, EventRecord.NO_HANDLER).addRoutes();
    }

    /** {@return the answer to a request about an order, whose message the session {@link #SESSION} has sent already} */
    public LocalDispatcher.Answer explain(LocalDispatcher.Question question, long logPosition) {
        link.assumeSentAt(logPosition);
        try {
            return present.answer(question);
        } finally {
            link.assumeSentAt(0);
        }
    }

    /** Reads the reports that nobody waits for, and keeps the connection alive. */
    public void poll() {
        link.poll();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(store, link);
        if (folder != null) {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** The routes over the market of some events. */
    public final class View {
        private final MarketState market = new MarketState(WINDOW);
        private final EventRecord.Cursor cursor;
        private LocalDispatcher dispatcher;

        private View(EventRecord events, EventHandler tap) {
            cursor = events.read(Checkpoint.START, market.input(tap));
            catchUp();
        }

        private View addRoutes() {
            Routes routes = new Routes();
            OrderRequests orders = new OrderRequests(link, trail, market, new History(market, store));
            orders.addTo(routes);
            new OrderMessages(routes, OrderMessages.senders(orders, part -> link.catchUp()), log).addRoute();
            MarketRoutes.add(routes, market);
            HistoryRoutes.add(routes, market, store, new RecentHistory(market));
            dispatcher = new LocalDispatcher(routes, caller, log);
            return this;
        }

        private void catchUp() {
            cursor.poll();
        }

        /** {@return the route of a request, or null} */
        public Route routeOf(LocalDispatcher.Question question) {
            return dispatcher.routeOf(question);
        }

        /** {@return the answer, with all events that have arrived} */
        public LocalDispatcher.Answer answer(LocalDispatcher.Question question) {
            catchUp();
            return dispatcher.answer(question);
        }
    }
}
