package org.tallystick.client.trading;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.client.RestartPoint;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.Shard;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OrderNumber;

/**
 * A {@link Trader} over the shards of one exchange, or over several exchanges. Over shards, symbols are plain:
 *
 * <pre>{@code
 * Router router = Router.connect(shards.all(), config, listener);
 * router.order("ABC").buy(100).limit(10_05).send();
 * }</pre>
 *
 * <p>A call with an unknown symbol lists the shards' instruments again, and polls until they have answered. A symbol that two
 * shards have is a {@link TradingException}, and so is an unknown one while a shard is away. Shard 3 is the venue "shard-3".
 *
 * <p>Over several exchanges, symbols have their venue behind a dot, in calls and in events:
 *
 * <pre>{@code
 * Router router = new Router(listener).add("XTAL", first, config).add("XLON", second, config);
 * router.await(router::isReady);
 * router.order("ABC.XTAL").buy(100).limit(10_05).send();
 * }</pre>
 *
 * <p>Each venue has its own connection and queue. One that is down refuses new orders, and holds up no other.
 */
public final class Router extends Trader {
    private static final String ONE_KIND = "a router has either shards or venues with names, not both";

    /** Once a shard is ready, {@code connect} waits so much longer for the others, and as long as the first took. */
    private static final long FOR_OTHERS_NS = TimeUnit.SECONDS.toNanos(2);

    /** A router without a venue yet. */
    public Router(TraderListener listener) {
        super(listener);
    }

    /**
     * Connects to all shards, and waits until they are ready. It does not wait long for one that is away, which joins later. If
     * none answers in time, that is a {@link TradingException}.
     */
    public static Router connect(List<Shard> shards, TraderConfig config, TraderListener listener) {
        Router router = new Router(listener);
        try {
            long beganNs = System.nanoTime();
            router.addShards(shards, config)
                    .await(() -> Stream.of(router.venues).anyMatch(VenueSession::isReady));
            router.loop.pollUntil(
                    () -> Stream.of(router.venues).allMatch(shard -> shard.isReady() || shard.failure() != null),
                    System.nanoTime() - beganNs + FOR_OTHERS_NS);
            return router;
        } catch (Throwable e) {
            Stream.of(router.venues).forEach(VenueSession::close);
            throw e;
        }
    }

    /** Begins to connect to shards, with a session of the same name on each, and does not wait. */
    public Router addShards(List<Shard> all, TraderConfig config) {
        if (all.isEmpty() || all.size() > 1 && config.beliefs != null && !config.beliefs.isEmpty()) {
            throw new IllegalArgumentException(
                    all.isEmpty()
                            ? "there is no shard"
                            : "beliefs are those of one shard: give each its own with addShard");
        }
        if (all.size() > 1 && config.restartPoint != null) {
            throw new IllegalArgumentException("a restart point belongs to one shard: give each its own with addShard");
        }
        all.forEach(shard -> addShard(shard, config));
        return this;
    }

    /** The same for one shard, which may have a configuration of its own. */
    public Router addShard(Shard shard, TraderConfig config) {
        if (shards == null && venues.length > 0) {
            throw new IllegalStateException(ONE_KIND);
        }
        shards = shards == null ? new ShardRoutes(this) : shards;
        if (shards.byNumber.containsKey(shard.number())) {
            throw new IllegalArgumentException(shard + " was added before");
        }
        addVenue("shard-" + shard.number(), shard.exchange(), config);
        shards.byNumber.put(shard.number(), venues[venues.length - 1]);
        return this;
    }

    /**
     * Lets {@link #liveOrders}, {@link #alerts} and {@link #instruments} leave out a venue that has never answered, and
     * {@link #refresh} one that is down. By default, such a venue is a {@link TradingException}.
     */
    public Router allowPartialLists() {
        allowsPartialLists = true;
        return this;
    }

    /** The number of the shard that has this instrument. */
    public int shardOf(String symbol) {
        VenueSession shard = routes().ofSymbol(symbol);
        return shards.byNumber.entrySet().stream()
                .filter(each -> each.getValue().equals(shard))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** The numbers of the shards that take no orders now, because they are not connected or the session has ended. */
    public List<Integer> shardsAway() {
        return routes().byNumber.keySet().stream()
                .filter(number -> !shards.ofNumber(number).isReady())
                .toList();
    }

    /** The money of the default account on one shard. */
    public Funds funds(int shard) {
        return routes().ofNumber(shard).funds(0);
    }

    /** The same for an account of the participant. */
    public Funds funds(int shard, String account) {
        return routes().ofNumber(shard).funds(accountId(account));
    }

    /** The live order with this id of the exchange, which names its shard; null if this router does not know it. */
    public Dialog dialogOfOrder(long orderId) {
        OrderDialog order =
                routes().ofNumber(OrderNumber.shardOf(orderId)).dialogs.placedAs(orderId);
        return order == null || order.isHidden ? null : order;
    }

    /** Cancels the participant's orders with these ids of the exchange, each on its shard, and up to 100 on one. */
    public CompletableFuture<ShardCancels> cancelOrders(long... orderIds) {
        Map<Integer, Consumer<MassCancelBuilder>> conditions = new TreeMap<>();
        for (long any : orderIds) {
            int shard = OrderNumber.shardOf(any);
            long[] own = LongStream.of(orderIds)
                    .filter(id -> OrderNumber.shardOf(id) == shard)
                    .toArray();
            if (own.length > MessageLimits.MAX_GROUP_ENTRIES) {
                throw new IllegalArgumentException("shard " + shard + " takes " + MessageLimits.MAX_GROUP_ENTRIES
                        + " ids at once, not " + own.length);
            }
            conditions.put(shard, request -> request.orderIds(own));
        }
        return routes().cancel(conditions);
    }

    /** Cancels all the participant's orders on all shards, also those of other sessions. */
    public CompletableFuture<ShardCancels> cancelOnAllShards() {
        return cancelOnAllShards(request -> {});
    }

    /**
     * Sends a {@linkplain #cancelWhere() mass cancel} to each shard, as in {@code cancelOnAllShards(it -> it.side(Side.BUY))}. The
     * future does not wait for a shard that is away, and never fails: the result names the shards that missed it.
     */
    public CompletableFuture<ShardCancels> cancelOnAllShards(Consumer<MassCancelBuilder> conditions) {
        Map<Integer, Consumer<MassCancelBuilder>> all = new TreeMap<>();
        routes().byNumber.keySet().forEach(shard -> all.put(shard, conditions));
        return shards.cancel(all);
    }

    private ShardRoutes routes() {
        if (shards == null) {
            throw new IllegalStateException("the router has no shards: call addShards first");
        }
        return shards;
    }

    /** Begins to connect to a venue, and does not wait. Its name has letters, digits, '-' and '_'. */
    public Router add(String venue, ExchangeEndpoint exchange, TraderConfig config) {
        if (shards != null) {
            throw new IllegalStateException(ONE_KIND);
        }
        if (!venue.matches("[\\w-]+") || venues().contains(venue)) {
            throw new IllegalArgumentException("the venue '" + venue
                    + "' needs a name of letters, digits, '-' and '_' that is not in " + venues());
        }
        addVenue(venue, exchange, config);
        return this;
    }

    /** Their names, in the order in which they were added. */
    public List<String> venues() {
        return Stream.of(venues).map(venue -> venue.catalogue.venue).toList();
    }

    /** Whether this venue is connected and agrees with this client. */
    public boolean isReady(String venue) {
        return named(venue).isReady();
    }

    /** The {@linkplain #restartPoint() restart point} of one of the {@link #venues}, such as "shard-3". */
    public RestartPoint restartPoint(String venue) {
        return named(venue).restartPoint();
    }

    /** Begins a {@linkplain #cancelWhere() mass cancel by conditions} at this venue. */
    public MassCancelBuilder cancelAt(String venue) {
        return named(venue).writer.cancelWhere();
    }

    private VenueSession named(String venue) {
        for (VenueSession each : venues) {
            if (each.catalogue.venue.equals(venue)) {
                return each;
            }
        }
        throw new IllegalArgumentException("unknown venue '" + venue + "'; known: " + venues());
    }

    @Override
    VenueSession venueOf(String name) {
        if (shards != null) {
            return shards.ofSymbol(name);
        }
        for (VenueSession venue : venues) {
            if (name.endsWith(venue.catalogue.suffix)) {
                return venue;
            }
        }
        throw new IllegalArgumentException("'" + name + "' must end with a dot and one of the venues " + venues());
    }

    @Override
    VenueSession venueOf(long id) {
        for (VenueSession venue : venues) {
            if (venue.dialogs.get(id) != null) {
                return venue;
            }
        }
        if (venues.length == 0) {
            throw new IllegalStateException("the router has no venue: add one first");
        }
        return super.venueOf(id);
    }
}
