package org.tallystick.gateway.socket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.websocket.core.WebSocketComponents;
import org.eclipse.jetty.websocket.core.server.Handshaker;
import org.tallystick.base.Doorbell;
import org.tallystick.base.Pulse;
import org.tallystick.base.Sleeper;
import org.tallystick.gateway.common.GuardedLog;
import org.tallystick.gateway.common.Worker;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.RecordedDay;
import org.tallystick.gateway.market.Sparse;

/**
 * Serves all sockets from one thread, in ticks: it gathers for a group at one moment of the market, then writes without
 * waiting. {@link TickPace} says when.
 */
public final class SocketHub implements AutoCloseable {
    private static final long STUCK_NS = TimeUnit.SECONDS.toNanos(1);

    private final Handshaker handshaker = Handshaker.newInstance();
    private final WebSocketComponents components = new WebSocketComponents();
    private final AtomicInteger admitted = new AtomicInteger();
    private final Queue<Subscriber> arrivals = new ConcurrentLinkedQueue<>();
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final LongFunction<List<Tick>> ticks;
    private final BiFunction<SocketLink, Caller, Subscriber> newSubscriber;
    private final SocketLimits limits;
    private final Consumer<String> log;
    private final Worker worker;
    private final Doorbell requests = new Doorbell();
    private final TickPace pace = new TickPace(System.nanoTime());
    private volatile CloseCode leave = CloseCode.STOPPING;
    private long nextTickNs = System.nanoTime();
    /** In the writes that are in flight. */
    private long pendingBytes;
    /** The first subscriber of this round that could not have had a snapshot. It comes first in the next. */
    private int firstUnserved;

    /** The same for an exchange that may have lost events. */
    public SocketHub(
            MarketState market,
            RecordedDay day,
            HistoryLoss loss,
            SocketLimits limits,
            Consumer<String> log,
            Consumer<RuntimeException> onFailure) {
        this.log = new GuardedLog(log);
        this.limits = limits;
        Tick tick = new Tick(market, day, loss, limits, null);
        ticks = nowNs -> List.of(tick);
        newSubscriber = (link, caller) -> new MarketSubscriber(link, caller, tick);
        worker = new Worker("gateway-sockets", this::run, onFailure);
        worker.start();
    }

    /** The same for an exchange of shards. */
    public SocketHub(
            ShardFeeds feeds, SocketLimits limits, Consumer<String> log, Consumer<RuntimeException> onFailure) {
        this.log = new GuardedLog(log);
        this.limits = limits;
        ShardTicks shards = new ShardTicks(feeds, limits);
        ticks = shards::begin;
        newSubscriber = (link, caller) -> new ShardSubscriber(link, caller, shards);
        worker = new Worker("gateway-sockets", this::run, onFailure);
        worker.start();
    }

    /** The action of the socket's route. {@code orders} gives the result of a message about an order, and null for any other. */
    public Object upgrade(Call call, Function<ObjectNode, CompletableFuture<ObjectNode>> orders) throws IOException {
        if (admitted.incrementAndGet() > limits.connections() || worker.isClosed()) {
            admitted.decrementAndGet();
            throw ApiException.unavailable(
                    "this gateway takes no more sockets (at most " + limits.connections() + "): use another one");
        }
        // The request holds a place until it has ended, and then the socket holds one.
        Request.addCompletionListener(call.request(), failure -> admitted.decrementAndGet());
        if (!handshake(call, new SocketOrders(orders))) {
            call.response().getHeaders().put("Sec-WebSocket-Version", "13");
            throw new ApiException(
                    426, "UPGRADE_REQUIRED", "this path is a WebSocket of version 13: connect with ws:// or wss://");
        }
        return Call.ANSWERED;
    }

    private boolean handshake(Call call, SocketOrders orders) throws IOException {
        Caller caller = call.caller();
        SocketLink link = new SocketLink(limits, orders, requests, opened -> {
            admitted.incrementAndGet();
            arrivals.add(newSubscriber.apply(opened, caller));
            worker.wake();
        });
        Object transport =
                call.request().getConnectionMetaData().getConnection().getEndPoint();
        while (transport instanceof EndPoint wrapper) {
            transport = wrapper.getTransport();
        }
        if (transport instanceof NetworkChannel channel) {
            channel.setOption(StandardSocketOptions.SO_SNDBUF, SocketLimits.SEND_BUFFER_BYTES);
        }
        return call.header("Sec-WebSocket-Key") != null
                && handshaker.upgradeRequest(
                        (request, response, callback) -> {
                            // Compression would be done again for each reader.
                            response.setExtensions(List.of());
                            return link;
                        },
                        call.request(),
                        call.response(),
                        call.callback(),
                        components,
                        null);
    }

    private void run() {
        requests.listen();
        try (Pulse pulse = Pulse.open()) {
            while (!worker.isClosed()) {
                pulse.beat();
                long nowNs = System.nanoTime();
                long newEvents = round(nowNs);
                awaitRound(nowNs, pace.gapNs(subscribers.size(), newEvents));
            }
        }
        takeLeave();
    }

    /** A request, or an event of any market, brings the next round forward, as far as the gap allows. */
    private void awaitRound(long lastNs, long gapNs) {
        if (subscribers.isEmpty()) {
            LockSupport.parkNanos(lastNs + TickPace.REST_NS - System.nanoTime());
        } else {
            Sleeper.current().sleep(lastNs + pace.longestGapNs(lastNs, subscribers.size()) - System.nanoTime());
            LockSupport.parkNanos(lastNs + gapNs - System.nanoTime());
        }
    }

    /** Serves all sockets, a group at a time. Returns how many events the markets have applied since the last round. */
    private long round(long roundNs) {
        review(roundNs);
        List<Tick> markets = ticks.apply(roundNs);
        long newEvents = 0;
        for (Tick tick : markets) {
            tick.market.changes().listen();
            tick.beginRound(roundNs);
            newEvents -= tick.seq;
        }
        int count = subscribers.size();
        firstUnserved = count;
        int from = 0;
        do {
            int to = Math.min(count, from + pace.groupSize());
            LockSupport.parkNanos(nextTickNs - System.nanoTime());
            serve(markets, from, to, roundNs);
            from = to;
        } while (from < count);
        Collections.rotate(subscribers, -firstUnserved);
        long encodingNs = 0;
        for (Tick tick : markets) {
            newEvents += tick.seq;
            encodingNs += tick.encodingNs;
        }
        pace.onEncoded(count, encodingNs);
        return newEvents;
    }

    /** One tick: gathers for a group at one moment of each market, then writes. */
    private void serve(List<Tick> markets, int from, int to, long roundNs) {
        long beginNs = System.nanoTime();
        List<Subscriber> group = subscribers.subList(from, to);
        group.forEach(subscriber -> guard(subscriber, Subscriber::begin));
        long pendingBefore = pendingBytes;
        long pausedNs = 0;
        for (Tick tick : markets) {
            long seqBefore = tick.seq;
            int served = tick.market.read(() -> {
                tick.begin(System.nanoTime(), pendingBytes, markets.size());
                return gather(tick, group, to == subscribers.size());
            });
            pausedNs += System.nanoTime() - tick.nowNs;
            firstUnserved = served < group.size() ? Math.min(firstUnserved, from + served) : firstUnserved;
            pendingBytes = tick.pendingBytes;
            if (tick.seq != seqBefore || tick.mayHaveMore()) {
                pace.onActivity(roundNs);
            }
        }
        // Of what was gathered, only the writes that do not end at once stay pending.
        pendingBytes = pendingBefore;
        for (Subscriber subscriber : group) {
            guard(subscriber, Subscriber::end);
            pendingBytes -= subscriber.link.pendingBytes();
            subscriber.send(beginNs);
            pendingBytes += subscriber.link.pendingBytes();
        }
        nextTickNs = pace.nextTickNs(beginNs, pausedNs, System.nanoTime() - beginNs, group.size());
    }

    /** Returns how many of the group could have had a snapshot. */
    private int gather(Tick tick, List<Subscriber> group, boolean isLastGroup) {
        int served = 0;
        for (Subscriber subscriber : group) {
            served += tick.hasTimeForExtras() && tick.pendingBytes <= limits.pendingBytes() ? 1 : 0;
            guard(subscriber, each -> each.gather(tick));
            if (subscriber.link.isOpen()) {
                guard(subscriber, each -> each.hold(tick));
            }
        }
        if (isLastGroup) {
            tick.market.endRound();
        }
        return served;
    }

    private void guard(Subscriber subscriber, Consumer<Subscriber> step) {
        try {
            step.accept(subscriber);
        } catch (RuntimeException e) {
            log.accept("a socket is closed, since its messages cannot be made: " + e + " at "
                    + Stream.of(e.getStackTrace()).limit(5).toList());
            subscriber.link.fail(CloseCode.INTERNAL_ERROR);
        }
    }

    /** Takes in new sockets, forgets closed ones, and frees memory that stuck ones hold. */
    private void review(long nowNs) {
        for (Subscriber arrived = arrivals.poll(); arrived != null; arrived = arrivals.poll()) {
            subscribers.add(arrived);
        }
        int before = subscribers.size();
        subscribers.removeIf(subscriber -> subscriber.link.isGone());
        admitted.addAndGet(subscribers.size() - before);
        pendingBytes = subscribers.stream()
                .mapToLong(subscriber -> subscriber.link.pendingBytes())
                .sum();
        if (pendingBytes > limits.pendingBytes()) {
            for (Subscriber subscriber : subscribers) {
                if (subscriber.link.blockedNs(nowNs) > 2 * STUCK_NS) {
                    subscriber.link.abort();
                } else if (subscriber.link.blockedNs(nowNs) > STUCK_NS) {
                    subscriber.link.fail(CloseCode.SLOW_READER);
                }
            }
        }
    }

    private void takeLeave() {
        byte[] notice = ApiJson.bytes(Sparse.object()
                .put("type", "notice")
                .put("code", leave.name())
                .put(
                        "message",
                        leave == CloseCode.STOPPING
                                ? "this gateway is shutting down: resume at another one"
                                : "the exchange's history has diverged: drop all that you have, and"
                                        + " subscribe without resume"));
        long beginNs = System.nanoTime();
        Set<Subscriber> told = new HashSet<>();
        do {
            long nowNs = System.nanoTime();
            review(nowNs);
            for (Subscriber subscriber : subscribers) {
                // Jetty drops what is unwritten when it closes with this code.
                if (subscriber.link.isWritable() && told.add(subscriber)) {
                    subscriber.link.write(List.of(notice), notice.length, nowNs);
                } else if (subscriber.link.isWritable()) {
                    subscriber.link.fail(leave);
                }
                subscriber.link.watch(nowNs);
            }
            LockSupport.parkNanos(TickPace.ROUND_NS);
        } while (!subscribers.isEmpty() && System.nanoTime() - beginNs < STUCK_NS);
        subscribers.forEach(subscriber -> subscriber.link.abort());
    }

    /** Tells all readers that what they have is of a lost history, and closes their sockets. */
    public void closeForOtherHistory() {
        leave = CloseCode.OTHER_HISTORY;
        close();
    }

    /** Tells all readers and closes their sockets; before the server stops. */
    @Override
    public void close() {
        worker.close();
    }
}
