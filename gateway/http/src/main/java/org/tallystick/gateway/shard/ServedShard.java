package org.tallystick.gateway.shard;

import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.gateway.door.Identities;
import org.tallystick.gateway.door.RequestAuthenticator;
import org.tallystick.gateway.entry.OrderRequests;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.MarketState;

/** What a gateway has made of one history of a shard: the parts of a gateway for one cluster, without the web server. */
public record ServedShard(
        OrderRequests orders,
        HistoryLoss loss,
        Identities identities,
        RequestAuthenticator entrance,
        Map<String, Route> routes) {
    public ServedShard(
            OrderRequests orders,
            HistoryLoss loss,
            Identities identities,
            RequestAuthenticator entrance,
            Routes routes) {
        this(orders, loss, identities, entrance, byName(routes));
    }

    private static Map<String, Route> byName(Routes routes) {
        Map<String, Route> all = new LinkedHashMap<>();
        routes.all().forEach(route -> all.put(route.method() + route.path(), route));
        return all;
    }

    MarketState market() {
        return orders.market();
    }

    /** The request as this shard's route takes it. */
    Call copyOf(Call call) {
        Call copy = call.copy(
                routes.getOrDefault(call.route().method() + call.route().path(), call.route()));
        copy.query().remove(ShardDirectory.SHARD);
        copy.body().remove(ShardDirectory.SHARD);
        return copy;
    }

    /** The same for a caller whom another shard has admitted. */
    Call copyFor(Call call, int shard) {
        Call copy = copyOf(call);
        copy.admit(identities.recognize(call.caller()));
        if (copy.caller() == null) {
            throw new ApiException(
                    403,
                    "UNKNOWN_PARTICIPANT",
                    "shard " + shard + " does not know " + call.caller().participant() + " or "
                            + call.caller().credential() + "; 'tally shards check' shows what differs");
        }
        return copy;
    }
}
