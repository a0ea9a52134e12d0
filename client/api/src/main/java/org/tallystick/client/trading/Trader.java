package org.tallystick.client.trading;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.ListReader;
import org.tallystick.client.RestartException;
import org.tallystick.client.RestartPoint;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.order.AlertBuilder;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.Side;

/**
 * The client for strategies and tests: instruments by symbol, and each order a {@link Dialog}.
 *
 * <pre>{@code
 * long id = trader.order("ABC").buy(100).limit(10_05).send();                   // fire and forget
 * trader.send(trader.order("ABC").buy(100).limit(10_05), listener);             // callbacks
 * Dialog order = trader.execute(trader.order("ABC").buy(100).market()).join();  // futures
 * }</pre>
 *
 * <p>It has no thread, and is for one thread at a time. Listeners are called and futures completed in {@link #poll}.
 * That thread polls by itself while it waits for a future of the trader; other threads may wait, too. Requests never
 * wait: what the session cannot take now is held, and goes in the order of the calls. Without futures, an order allocates nothing.
 */
public sealed class Trader implements AutoCloseable permits Router {
    /** Result of a change that does nothing, because its order is unknown, has ended or is being cancelled. */
    public static final long IGNORED = 0;

    private static final String NAME_SHARD = "each shard has its own money: call funds(shard) or funds(shard, account)";

    final Callbacks callbacks;
    final PollLoop loop;
    final Map<Long, CompletableFuture<PriceAlert>> alertFutures = new HashMap<>();
    final Map<Long, CompletableFuture<CancelCounts>> cancelFutures = new HashMap<>();
    final Map<Long, CompletableFuture<Void>> mmpFutures = new HashMap<>();
    private final QuoteBatch batch = new QuoteBatch(this);
    VenueSession[] venues = {};

    /** Null unless it is a router over shards. */
    ShardRoutes shards;

    /** The venue that last took no request because it is away; it is named in the failure of a future. */
    VenueSession lastAway;

    /** For the orders that are being sent. */
    DialogListener orderListener;

    /** A refusal is then thrown, not told. */
    boolean isConnecting;

    /** Whether lists and {@link #refresh} may leave out a venue. */
    boolean allowsPartialLists;

    Trader(TraderListener listener) {
        callbacks = new Callbacks(listener);
        loop = new PollLoop(this);
    }

    /** Connects without a listener. */
    public static Trader connect(ExchangeEndpoint exchange, TraderConfig config) {
        return connect(exchange, config, new TraderListener() {});
    }

    /**
     * Connects, and waits until instruments and live orders are known. A refusal or a timeout is a {@link TradingException}, and a
     * restart point that does not fit is a {@link RestartException}.
     */
    public static Trader connect(ExchangeEndpoint exchange, TraderConfig config, TraderListener listener) {
        Trader trader = open(exchange, config, listener);
        try {
            trader.isConnecting = true;
            trader.await(trader::isReady);
            trader.isConnecting = false;
            return trader;
        } catch (Throwable e) {
            trader.venues[0].close();
            throw e;
        }
    }

    /** Begins to connect, and goes on in {@link #poll}. For a listener that uses the trader from its first call on. */
    public static Trader open(ExchangeEndpoint exchange, TraderConfig config, TraderListener listener) {
        Trader trader = new Trader(listener);
        trader.addVenue("", exchange, config);
        return trader;
    }

    final void addVenue(String name, ExchangeEndpoint exchange, TraderConfig config) {
        if (loop.isClosed) {
            throw new IllegalStateException("cannot add " + name + ": the router is closed");
        }
        VenueSession[] more = Arrays.copyOf(venues, venues.length + 1);
        more[venues.length] = new VenueSession(this, name, exchange, config);
        venues = more;
        loop.waitAtLeast(config.timeout);
    }

    /** Whether every venue is connected and agrees with this client. */
    public final boolean isReady() {
        for (VenueSession venue : venues) {
            if (!venue.isReady()) {
                return false;
            }
        }
        return true;
    }

    /** As of the last connect or {@link #refresh}, or the last change that the trader has noticed. */
    public final List<Tradable> instruments() {
        return listedVenues()
                .flatMap(venue -> venue.catalogue.instruments.all().stream())
                .toList();
    }

    /** Throws if a list would lack a venue. A listener gets what is known so far, because venues answer one by one. */
    private Stream<VenueSession> listedVenues() {
        for (VenueSession venue : venues) {
            if (venues.length > 1 && !venue.hasBeenReady() && !allowsPartialLists && !loop.isInCallback()) {
                throw leftOut(venue);
            }
        }
        return Stream.of(venues);
    }

    private static TradingException leftOut(VenueSession venue) {
        return new TradingException("the list would be incomplete: " + venue.state()
                + ". To get the other venues' part, call allowPartialLists()");
    }

    /** An unknown symbol is an {@link IllegalArgumentException}, also for an order or an alert. Over shards, see {@link Router}. */
    public final Tradable instrument(String symbol) {
        return venueOf(symbol).search.catalogueFor(symbol).show(symbol);
    }

    /** The id of an account of the participant, for a builder. At a router of venues, the name has its venue like a symbol. */
    public final int accountId(String name) {
        return (shards == null ? venueOf(name) : shards.ofAccount(name)).catalogue.accountId(name);
    }

    /** Balances, positions and statement of the default account. A router with several venues needs the account's name. */
    public final Funds funds() {
        if (venues.length != 1) {
            throw new IllegalStateException(
                    shards == null ? "say which account, with its venue: funds(account)" : NAME_SHARD);
        }
        return venues[0].funds(0);
    }

    /** The same for an account of the participant, named as for {@link #accountId}. */
    public final Funds funds(String account) {
        if (shards != null && venues.length != 1) {
            throw new IllegalStateException(NAME_SHARD);
        }
        return (shards == null ? venueOf(account) : venues[0]).funds(accountId(account));
    }

    /**
     * How far the listener has heard the session's reports. Store the point atomically with the state that the callbacks have
     * changed, and pass it to {@link TraderConfig#restartFrom} at the next start. In a callback, the point includes the fill or other
     * event of that callback. It is still available after {@link #close}. Each call allocates.
     *
     * @return the point; null if a trader without a restart point has not been ready yet
     * @throws IllegalStateException at a router with several venues, which has {@link Router#restartPoint(String)}
     */
    public final RestartPoint restartPoint() {
        if (venues.length != 1) {
            throw new IllegalStateException("each venue or shard has its own point: call restartPoint(venue)");
        }
        return venues[0].restartPoint();
    }

    /** Reads instruments, accounts, alerts and live orders again. If a venue of a router is down, the others are read, and the future fails. */
    public final CompletableFuture<Void> refresh() {
        CompletableFuture<Void> all = newFuture();
        all.complete(null);
        for (VenueSession venue : venues) {
            if (venues.length == 1 || venue.isReady()) {
                all = all.runAfterBoth(venue.refresh(), () -> {});
            } else if (!allowsPartialLists) {
                all = all.runAfterBoth(CompletableFuture.failedFuture(leftOut(venue)), () -> {});
            }
        }
        return all;
    }

    /**
     * Begins an order of any type. Here {@code send()} returns the dialog's id; further orders of a pair or bracket have
     * the next ids. After {@code BACK_PRESSURED}, {@code NOT_CONNECTED} or {@code CLOSED} of {@link ExchangeSession} there
     * is no dialog. The builder is used again: finish one order before you begin the next.
     */
    public final OrderBuilder order(String symbol) {
        VenueSession venue = venueOf(symbol);
        return venue.writer.order(venue.instrumentId(symbol));
    }

    /**
     * Lets the requests of a piece of code travel in bundles, which cost the exchange far less than each request alone. The
     * last of them leave when that code returns, throws, polls or waits for a future. So it should not sleep.
     */
    public final void together(Runnable requests) {
        for (VenueSession venue : venues) {
            venue.connection.beginBundle();
        }
        try {
            requests.run();
        } finally {
            for (VenueSession venue : venues) {
                venue.connection.endBundle();
            }
        }
    }

    /** Sends an order, pair or bracket with a listener of its own, which is called after the trader's. */
    public final long send(OrderBuilder order, DialogListener listener) {
        orderListener = listener;
        try {
            return order.send();
        } finally {
            orderListener = null;
        }
    }

    /**
     * Begins a mass quote, which needs {@linkplain #rules version 3 of the rules}. Each side is a dialog: {@code send()} returns
     * the id of the first, and the further sides that are there have the next ids. The sides that it replaces end as cancelled.
     * Where the exchange keeps an old side, that dialog goes on and the new one ends as {@link Ending#KEPT}; {@link #cancel},
     * {@link #change} and {@link #answered} then take either id.
     */
    public final QuoteBuilder quote(String symbol) {
        VenueSession venue = venueOf(symbol);
        return venue.writer.quote(venue.instrumentId(symbol));
    }

    /** Begins quotes by symbol, in any number of instruments. Unlike in {@link #quote}, an unknown symbol rejects only its entry. */
    public final QuoteBatch quotes() {
        return batch.begin();
    }

    /** The market maker protections of the default account, at all shards or venues. */
    public final Mmp mmp() {
        return new Mmp(this, List.of(venues), 0);
    }

    /** The same for an account of the participant, named as for {@link #accountId}. */
    public final Mmp mmp(String account) {
        return new Mmp(this, shards == null ? List.of(venueOf(account)) : List.of(venues), accountId(account));
    }

    /** The side of the default account's quote that the exchange has placed; null without a live one. */
    public final Dialog quoted(String symbol, Side side) {
        return venueOf(symbol).quoted(symbol, side);
    }

    /** The rules of this instrument's exchange, as of the last connect or {@link #refresh}. */
    public final Rules rules(String symbol) {
        return venueOf(symbol).rules;
    }

    /** Sends an order. Completes when it is placed, and fails with a {@link TradingException} if it is not. */
    public final CompletableFuture<Dialog> place(OrderBuilder order) {
        return answered(order.send());
    }

    /** As {@link #place}, but completes when the order has ended. */
    public final CompletableFuture<Dialog> execute(OrderBuilder order) {
        return place(order).thenCompose(placed -> ended(placed.id()));
    }

    /**
     * Cancels an order at any time, also before its acknowledgement or without a connection. Returns false for the
     * {@linkplain TraderListener#onIgnored logged no-op} of an order that is unknown, has ended or is being cancelled.
     */
    public final boolean cancel(long id) {
        return venueOf(id).writer.cancelDialog(id);
    }

    /** Begins a replace or reduce of this order. The builder returns the id, {@link #IGNORED}, or a result as for an order. */
    public final ChangeBuilder change(long id) {
        return venueOf(id).writer.changeDialog(id);
    }

    /** Cancels all {@link #liveOrders}. */
    public final CancelGroup cancelAll() {
        return cancelAll(any -> true);
    }

    /** Cancels the live orders that match. */
    public final CancelGroup cancelAll(Predicate<Dialog> selection) {
        return cancelEach(ordersAt(Stream.of(venues))
                .filter(selection)
                .mapToLong(Dialog::id)
                .toArray());
    }

    /**
     * Begins a mass cancel by conditions, which needs version 3 of the rules. Unlike {@link #cancelAll} it is one message, and
     * also reaches orders that this client does not know. A router with several venues has {@link Router#cancelAt} for it.
     */
    public final MassCancelBuilder cancelWhere() {
        if (venues.length != 1) {
            throw new IllegalStateException(
                    shards == null
                            ? "say at which venue: cancelAt(venue) or cancelWhere(symbol)"
                            : "say where: cancelOnAllShards(conditions) or cancelWhere(symbol)");
        }
        return venues[0].writer.cancelWhere();
    }

    /** The same for the orders in one instrument. */
    public final MassCancelBuilder cancelWhere(String symbol) {
        VenueSession venue = venueOf(symbol);
        return venue.writer
                .cancelWhere()
                .instrument(
                        venue.hasBeenReady()
                                ? venue.catalogue.instrument(symbol).id()
                                : venue.instrumentId(symbol));
    }

    /** Sends a mass cancel by conditions. Completes after the ends of its orders, and fails if it is refused. */
    public final CompletableFuture<CancelCounts> cancel(MassCancelBuilder conditions) {
        return answerTo(conditions.send(), cancelFutures);
    }

    /** Cancels the orders with these ids. */
    public final CancelGroup cancelEach(long... ids) {
        CancelGroup[] group = new CancelGroup[1];
        together(() ->
                group[0] = new CancelGroup(this, LongStream.of(ids).distinct().toArray()));
        return group[0];
    }

    /**
     * Completes when the newest request about an order has taken effect, and fails with a {@link TradingException} if it
     * has not: {@code answered(change(id).limit(10_06).replace())}. A cancel succeeds however its order ends.
     * During an auction's uncross in parts, a reduce completes once it is accepted, and takes effect after the last fill.
     */
    public final CompletableFuture<Dialog> answered(long id) {
        OrderDialog order = venueOf(id).dialogs.standingFor(id);
        return order == null ? PolledFuture.ofResult(this, id) : order.answered(this);
    }

    /** Completes with the end of an order, a rejection included. Fails if the session ends first. */
    public final CompletableFuture<Dialog> ended(long id) {
        OrderDialog order = venueOf(id).dialogs.get(id);
        return order == null ? PolledFuture.ofResult(this, id) : order.ended(this);
    }

    /** The dialog with this id; null if it is unknown or forgotten. */
    public final Dialog dialog(long id) {
        return venueOf(id).dialogs.get(id);
    }

    /** The dialogs that have not ended, unacknowledged ones included; {@linkplain Dialog#keep kept}, like those of futures. */
    public final List<Dialog> liveOrders() {
        return ordersAt(listedVenues()).toList();
    }

    private static Stream<Dialog> ordersAt(Stream<VenueSession> some) {
        return some.flatMap(venue -> venue.dialogs.live(order -> !order.isHidden).stream());
    }

    /** How many requests are held or unanswered. */
    public final int pendingRequests() {
        int requests = 0;
        for (VenueSession venue : venues) {
            requests += venue.queue.size() + venue.money.openRequests();
        }
        return requests;
    }

    /** Begins an alert. Here {@code send()} returns an id of the request, or a negative result as for an order. */
    public final AlertBuilder alert(String symbol) {
        VenueSession venue = venueOf(symbol);
        return venue.writer.alert().on(venue.instrumentId(symbol));
    }

    /** Sends an alert, and completes when it is set. {@link TraderListener#onAlert} hears it trigger. */
    public final CompletableFuture<PriceAlert> place(AlertBuilder alert) {
        return answerTo(alert.send(), alertFutures);
    }

    /** Cancels an alert. Fails if it does not wait any more. */
    public final CompletableFuture<PriceAlert> cancel(PriceAlert alert) {
        // Its instrument may have been renamed.
        VenueSession venue = Stream.of(venues)
                .filter(each -> each.alerts.all().contains(alert))
                .findFirst()
                .orElseGet(() -> venueOf(alert.symbol()));
        return answerTo(venue.writer.alert().cancel(alert.alertId()), alertFutures);
    }

    /** The alerts that wait. */
    public final List<PriceAlert> alerts() {
        return listedVenues().flatMap(venue -> venue.alerts.all().stream()).toList();
    }

    /**
     * Hears books and trades of these symbols, or of all, from the event stream. It begins with {@code onCaughtUp}, for
     * each venue. A second call for a listener replaces its symbols. What the listener throws ends its venue's feed.
     */
    public final void watch(MarketListener listener, String... symbols) {
        Map<VenueSession, List<String>> wanted = Stream.of(symbols).collect(Collectors.groupingBy(this::venueOf));
        for (VenueSession venue : venues) {
            venue.books.unwatch(listener);
            if (symbols.length == 0 || wanted.containsKey(venue)) {
                venue.books.watch(listener, wanted.getOrDefault(venue, List.of()));
            }
        }
    }

    /** The book from the event stream, whose reading begins with the first call. Null while that has not caught up. */
    public final ReplicaBook book(String symbol) {
        return venueOf(symbol).books.book(symbol);
    }

    /**
     * The displayed quantity ahead of an order at its price, capped at 63 bits. It is {@link Dialog#ABSENT} while the {@link #book}
     * does not show the order.
     */
    public final long queueAhead(long id) {
        Dialog order = dialog(id);
        ReplicaBook book = order == null || order.isEnded() ? null : book(order.symbol());
        ReplicaLevel level = book == null ? null : book.level(order.side(), order.price());
        return level == null ? Dialog.ABSENT : level.quantityAhead(order.orderId());
    }

    /** Reads and sends what is due, and returns how much that was. Call it often: {@code trader.idle(trader.poll())}. */
    public final int poll() {
        return loop.poll();
    }

    /** Rests a moment if a poll had no work. It also drives an exchange or a media driver that has no thread. */
    public final void idle(int work) {
        loop.idle(work);
    }

    /**
     * Polls until the condition holds. The timeout, an interrupt and the end of all sessions are a {@link TradingException}.
     * After that exception, no pending request is sent or resent, except cancels and reduces.
     */
    public final void await(BooleanSupplier condition) {
        loop.await(condition);
    }

    /** The same for any future, also one of {@code allOf}. Returns its value, or throws its cause. */
    public final <T> T await(CompletableFuture<T> future) {
        await(future::isDone);
        return ListReader.resultOf(future);
    }

    /**
     * Waits until all requests are answered, and all that the exchange has done so far is told: first the reports, then the
     * books. Repeats that while listeners send more, so a test gets its calls in a fixed order. Returns whether there was any request.
     */
    public final boolean catchUp() {
        return loop.catchUp();
    }

    /**
     * Waits up to 2 s for the answers to pending requests, and as long for the end of the session. Without {@link
     * TraderConfig#cancelOnExit}, live orders stay at the exchange. Their dialogs end as {@link Ending#SESSION_ENDED}. From a listener, it takes effect at the end of the poll.
     */
    @Override
    public final void close() {
        loop.close();
    }

    final <T> CompletableFuture<T> newFuture() {
        return loop.newFuture();
    }

    /** The future of a request, which waits in {@code open}; a failed future if the request was not sent. */
    <T> CompletableFuture<T> answerTo(long requestId, Map<Long, CompletableFuture<T>> open) {
        return requestId < 0
                ? PolledFuture.ofResult(this, requestId)
                : open.computeIfAbsent(requestId, id -> newFuture());
    }

    VenueSession venueOf(String name) {
        return venues[0];
    }

    /** The first is null for a new instrument, the second for a delisted one. */
    final void onChange(VenueSession venue, Tradable old, Tradable present) {
        if (shards != null && old != null) {
            shards.remove(old.symbol(), venue);
        }
        if (shards != null && present != null) {
            shards.add(present.symbol(), venue);
        }
        callbacks.tell(listener -> {
            if (old == null) {
                listener.onInstrument(present);
            } else if (present == null) {
                listener.onDelisted(old);
            } else {
                listener.onAmended(old, present);
            }
        });
    }

    /** Any venue ignores an unknown id. */
    VenueSession venueOf(long id) {
        return venues[0];
    }
}
