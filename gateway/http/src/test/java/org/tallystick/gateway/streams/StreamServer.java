package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.tallystick.archive.store.Timescale;
import org.tallystick.gateway.history.EventSource;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.history.HistoryRoutes;
import org.tallystick.gateway.history.HistoryStore;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.Dispatcher;
import org.tallystick.gateway.http.Entrance;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;
import org.tallystick.gateway.socket.SocketHub;
import org.tallystick.gateway.socket.SocketLimits;

/** The market, history and sockets of a gateway over an engine alone. It gets events only when the test says so. */
final class StreamServer implements AutoCloseable, Entrance {
    final MarketState market;
    final List<String> log = new CopyOnWriteArrayList<>();
    final SocketHub hub;
    History history;
    private final Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
    private final Routes routes = new Routes();
    private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
    private final EngineDay day;
    private final EventSource events;
    private HistoryStore store;

    StreamServer(EngineDay day) throws Exception {
        this(day, MarketState.WINDOW, SocketLimits.DEFAULT);
    }

    StreamServer(EngineDay day, int window, SocketLimits limits) throws Exception {
        this(day, new MarketState(window), limits);
    }

    /** Goes on after the last event of a market. */
    StreamServer(EngineDay day, MarketState market, SocketLimits limits) throws Exception {
        this.day = day;
        this.market = market;
        events = day.source(market.checkpoint(), market.input((seq, topic, templateId, buffer, offset, length) -> {}));
        catchUp();
        hub = new SocketHub(market, null, HistoryLoss.NONE, limits, System.err::println, failures::add);
        MarketRoutes.add(routes, market);
        routes.get("/ws", RouteRole.PUBLIC, Scope.SOCKET, call -> hub.upgrade(call, message -> null));
        server.setDynamic(true);
        server.setHandler(new Dispatcher(routes, this, System.err::println));
        server.start();
    }

    StreamServer withHistory(Path folder) {
        return withHistory(new HistoryStore(
                () -> folder,
                HistoryStore.Origin.fromFirstEvent(day::source),
                HistoryStore.Limits.DEFAULT,
                null,
                log::add));
    }

    StreamServer withHistory(HistoryStore own) {
        store = own;
        history = new History(market, store);
        HistoryRoutes.add(routes, market, store);
        server.setHandler(new Dispatcher(routes, this, System.err::println));
        return this;
    }

    StreamServer catchUp() {
        while (events.poll().getAsInt() > 0) {
            // Until it has all frames.
        }
        return this;
    }

    /** The token is the participant's name; null for the public. */
    Watcher watch(String participant) {
        return new Watcher(server.getURI(), participant);
    }

    URI address() {
        return server.getURI();
    }

    /** Waits until a reader has the last change of each of its channels, which is sooner than the next heartbeat. */
    void awaitDelivery(Watcher watcher) {
        Party user =
                market.participant(watcher.messages.get(0).path("participant").asText("FLOW"));
        for (String name : watcher.seqs.keySet()) {
            String[] words = (name + " ELM 1m").split(" ");
            ChannelKind kind = ChannelKind.valueOf(words[0].toUpperCase(Locale.ROOT));
            long seq = market.read(() -> kind.of(market, market.asset(words[1]), Timescale.named(words[2]), user.id())
                    .seq());
            while (watcher.seqs.get(name) < seq) {
                // Another channel may have to catch up first.
                watcher.until(message -> message.has("channel"));
            }
        }
    }

    JsonNode get(String path) {
        return get(path, "FLOW");
    }

    JsonNode get(String path, String participant) {
        return Watcher.get(server.getURI(), participant, path);
    }

    @Override
    public void checkSite(Request request, Response response) {}

    @Override
    public CompletableFuture<Caller> admit(Call call) {
        String token = call.header("Authorization");
        Party user = token == null ? null : market.participant(token.substring("Bearer ".length()));
        return CompletableFuture.completedFuture(
                user == null ? null : new Caller(user.name(), user.id(), List.of("view"), token, () -> true));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(hub, server::stop, store);
        assertEquals(List.of(), failures);
    }
}
