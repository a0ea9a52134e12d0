package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.door.RequestAuthenticator;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.entry.OrderMessages;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.Dispatcher;
import org.tallystick.gateway.http.Entrance;
import org.tallystick.gateway.http.OpenApi;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.http.TakeoverHeader;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.socket.SocketHub;

/** The routes of a gateway over shards. They are those of one cluster, and each goes to the shards of its {@link Scope}. */
public final class ShardRoutes implements Request.Handler, AutoCloseable {
    private static final String SHARDS = "/shards";

    private final ShardDirectory directory;
    private final ShardReplies replies;
    private final ShardLists lists;
    private final ShardCommands commands;
    private final ShardDefinitions definitions;
    private final ShardOrders orders;
    private final ShardOwners owners;
    private final SocketHub sockets;
    private final Sites sites;
    private final Consumer<String> log;
    private volatile Table table;

    /** It is not whole until a shard has served, and has shown its routes. */
    private record Table(Routes routes, Dispatcher dispatcher, boolean isWhole) {}

    /** The shards come by rising number. */
    public ShardRoutes(GatewayConfig config, Sites sites, List<ShardSlot> slots, Consumer<RuntimeException> onFailure) {
        this.sites = sites;
        log = config.log();
        directory = new ShardDirectory(slots);
        replies = new ShardReplies(directory, log);
        lists = new ShardLists(directory, replies);
        commands = new ShardCommands(directory, replies);
        definitions = new ShardDefinitions(directory, replies);
        orders = new ShardOrders(directory, replies);
        owners = new ShardOwners(directory, replies);
        table = tableOf(List.of());
        sockets = new SocketHub(directory, config.socketLimits(), log, onFailure);
    }

    /** Takes the routes from the first shard that serves. */
    public synchronized void learn(ServedShard shard) {
        if (!table.isWhole) {
            table = tableOf(shard.routes().values());
        }
    }

    private Table tableOf(Collection<Route> ofCluster) {
        Routes routes = new Routes();
        ofCluster.forEach(route -> routes.addLike(
                route,
                route.path().endsWith("/admin/rename") ? definitions::rename : call -> answer(route.scope(), call)));
        routes.post("/admin/move", RouteRole.MARKET, Scope.GATEWAY, definitions::move)
                .once();
        routes.get(
                        SHARDS,
                        RouteRole.PUBLIC,
                        Scope.GATEWAY,
                        call -> directory.all.stream().map(ShardSlot::json).toList())
                .jsonOnly()
                .local();
        return new Table(
                routes,
                new Dispatcher(routes, new Passage(), log, api -> ShardApi.describe(api, routes)),
                !ofCluster.isEmpty());
    }

    public Routes routes() {
        return table.routes;
    }

    /** {@return why no shard serves; null where one does} */
    public String obstacle() {
        return directory.all.stream().anyMatch(ShardSlot::isReady)
                ? null
                : directory.all.stream()
                        .map(slot -> "shard " + slot.number() + ": " + slot.reason())
                        .collect(Collectors.joining("; ", "all shards are unavailable (", ")"));
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        Table present = table;
        String path = String.valueOf(request.getHttpURI().getPath());
        return present.isWhole || !path.startsWith(Routes.PREFIX) || path.equals(Routes.PREFIX + SHARDS)
                ? present.dispatcher.handle(request, response, callback)
                : Dispatcher.unavailable(Objects.requireNonNullElse(obstacle(), "the gateway is starting")
                                + "; nothing was done")
                        .handle(request, response, callback);
    }

    /** Lets a request through to the door of its shard. */
    private final class Passage implements Entrance {
        @Override
        public void checkSite(Request request, Response response) {
            sites.check(request, response);
            response.getHeaders()
                    .computeField(
                            "Access-Control-Expose-Headers",
                            (name, fields) -> fields == null || fields.isEmpty()
                                    ? null
                                    : new HttpField(
                                            name, fields.get(0).getValue() + ", " + ShardReplies.MISSING_HEADER));
        }

        @Override
        public CompletableFuture<Caller> admit(Call call) {
            call.response().getHeaders().put(HistoryLoss.HEADER, directory.historyMs());
            Map<Long, Long> takeovers = new HashMap<>();
            directory.all.forEach(slot -> takeovers.putAll(slot.takeover()));
            TakeoverHeader.check(call, takeovers);
            return CompletableFuture.completedFuture(null);
        }
    }

    private Object answer(Scope scope, Call call) {
        return switch (scope) {
            case GATEWAY -> OpenApi.describe(routes(), api -> ShardApi.describe(api, routes()));
            case ANY ->
                "DELETE".equals(call.route().method())
                        ? logOut(call)
                        : replies.admitAnywhere(call)
                                .thenCompose(replies::answer)
                                .thenApply(reply -> reply.checkedFor(call).answer());
            case BATCH ->
                replies.admitAnywhere(call).thenCompose(reply -> messages(reply).batch(call));
            case SOCKET -> replies.admitAnywhere(call).thenApply(reply -> upgrade(call, messages(reply)));
            case NEW_ASSET -> definitions.defineInstrument(call);
            case NEW_CURRENCY -> definitions.defineCurrency(call);
            case NEW_OWNER -> owners.create(call);
            case QUOTES ->
                new ShardQuotes(directory, replies).shardOf(call).thenCompose(slot -> replies.alone(slot, call));
            default ->
                directory
                        .narrow(call)
                        .thenCompose(slot -> slot == null ? unnamed(scope, call) : replies.alone(slot, call));
        };
    }

    /**
     * Each shard's log gets it. The browser must drop its cookie even if a shard is unavailable, so that is reported
     * but is not an error.
     */
    private CompletableFuture<Object> logOut(Call call) {
        return replies.ask(directory.all, call).thenApply(all -> {
            ObjectNode answer =
                    (ObjectNode) ShardReplies.firstGood(all).checkedFor(call).answer();
            all.stream()
                    .filter(reply -> !reply.isGood())
                    .forEach(reply ->
                            answer.withArrayProperty(ShardReplies.MISSING).add(reply.shard()));
            return answer;
        });
    }

    private CompletableFuture<Object> unnamed(Scope scope, Call call) {
        return switch (scope) {
            case ONE ->
                throw directory.needsShard(
                        call.path("alertID") == null
                                ? "money, events and seals belong to one shard"
                                : "each shard numbers its own alerts");
            case CLIENT_ID ->
                replies.admitAnywhere(call)
                        .thenCompose(reply -> orders.holderOf(call))
                        .thenCompose(slot -> replies.alone(slot, call));
            case FIRST ->
                replies.ask(directory.all, call)
                        .thenApply(all -> ShardReplies.firstGood(all).alone(call));
            case CLOSURE -> owners.close(call);
            case ALL -> commands.toAll(call);
            default -> lists.merge(scope, call);
        };
    }

    private OrderMessages messages(ShardReply admitted) {
        RequestAuthenticator door = admitted.slot().served().entrance();
        return new OrderMessages(routes(), whole -> orders.sender(whole, door), log);
    }

    private Object upgrade(Call call, OrderMessages messages) {
        try {
            return sockets.upgrade(call, messages.ofSocket(call));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Notifies the sockets, and closes them. */
    @Override
    public void close() {
        sockets.close();
    }
}
