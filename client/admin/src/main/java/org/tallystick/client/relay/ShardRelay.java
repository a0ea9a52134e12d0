package org.tallystick.client.relay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.client.access.Shard;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;

/**
 * Delivers transfers of money between shards, exactly once. A relay stores no state, so a relay may be killed at any
 * moment, and several may run at once. {@link #poll} never waits for a shard: an unavailable shard delays only the
 * transfers to and from that shard. The key must be an operator's, with the role {@code money}. Not thread-safe.
 *
 * <pre>{@code
 * try (ShardRelay relay = new ShardRelay(shards.all())) {
 *     while (isRunning) {
 *         relay.idle(relay.poll());
 *     }
 * }
 * }</pre>
 */
@InternalApi
public final class ShardRelay implements AutoCloseable {
    /** Each question is an entry of the shard's log. */
    private static final long LIST_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Relays share so many names of sessions, since a shard keeps every session. One that is superseded draws again. */
    private static final int SESSION_NAMES = 32;

    private final ShardSessions sessions;
    private final NanoClock clock;
    private final Map<List<Integer>, TransferRoute> routes = new LinkedHashMap<>();
    private final Map<ShardSession, CompletableFuture<ShardView>> questions = new HashMap<>();
    private long listAtNs;

    /**
     * The status of the transfers from one shard to another.
     *
     * @param fromShard   the sending shard
     * @param toShard     the receiving shard
     * @param sent        the number of transfers ever sent, as of the sender's last response
     * @param underWay    the number of transfers in flight, as of the sender's last response
     * @param oldestAgeNs the age of the oldest transfer in flight, in nanoseconds; 0 if there is none
     * @param relayed     the number of transfers that this relay has completed
     * @param isOpen      whether both shards respond, and the relay can move money in this direction
     * @param problem     why no money can move although both shards respond, or that the relay was not given the
     *                    receiving shard; otherwise null
     */
    public record Route(
            int fromShard,
            int toShard,
            long sent,
            long underWay,
            long oldestAgeNs,
            long relayed,
            boolean isOpen,
            String problem) {
        /** {@return whether this route waits for the reconciliation of a restored shard} */
        public boolean isHeld() {
            return TransferAudit.holdOf(fromShard).equals(problem)
                    || TransferAudit.holdOf(toShard).equals(problem);
        }
    }

    /**
     * Creates a relay, which connects to the shards in {@link #poll}.
     *
     * @param shards the shards between which to relay
     */
    public ShardRelay(List<Shard> shards) {
        this(shards, () -> "relay-" + ThreadLocalRandom.current().nextInt(SESSION_NAMES), SystemNanoClock.INSTANCE);
    }

    /**
     * Creates a relay with the given session names and clock, which connects to the shards in {@link #poll}.
     *
     * @param shards       the shards between which to relay
     * @param sessionNames supplies a name each time a session is attached
     * @param clock        measures pauses and timeouts
     */
    public ShardRelay(List<Shard> shards, Supplier<String> sessionNames, NanoClock clock) {
        this.clock = clock;
        sessions = new ShardSessions(shards, sessionNames, clock);
        listAtNs = clock.nanoTime();
        for (ShardSession from : sessions.all()) {
            sessions.all().stream()
                    .filter(to -> !to.equals(from))
                    .forEach(to -> routes.put(List.of(from.number(), to.number()), new TransferRoute(from, to, clock)));
        }
    }

    /** {@return the work count of one duty cycle, which queries the shards and advances the transfers} Call often. */
    public int poll() {
        int work = sessions.poll();
        boolean isDue = clock.nanoTime() - listAtNs >= 0;
        if (isDue) {
            listAtNs = clock.nanoTime() + LIST_INTERVAL_NS;
            for (ShardSession session : sessions.all()) {
                questions.compute(session, (any, last) -> last == null || last.isDone() ? session.refresh() : last);
            }
        }
        if (work > 0 || isDue) {
            routes.values().forEach(TransferRoute::work);
        }
        return work;
    }

    /**
     * Idles between polls, and drives any in-process exchange that has no thread.
     *
     * @param work the result of {@link #poll}
     */
    public void idle(int work) {
        sessions.idle(work);
    }

    /** {@return the routes from each shard that has ever responded, even to linked shards not given to this relay} */
    public List<Route> routes() {
        List<Route> all = new ArrayList<>();
        for (ShardSession from : sessions.all()) {
            if (from.lastView() != null) {
                Set<Integer> others = new TreeSet<>(from.lastView().links().keySet());
                sessions.all().stream().filter(to -> !to.equals(from)).forEach(to -> others.add(to.number()));
                others.forEach(to -> all.add(describe(from, to)));
            }
        }
        return all;
    }

    private Route describe(ShardSession from, int to) {
        ShardView sender = from.lastView();
        ShardTransferReportDecoder oldest = sender.oldestTo(to);
        TransferRoute route = routes.get(List.of(from.number(), to));
        boolean isReached = route != null && from.canRelay() && sessions.get(to).canRelay();
        String problem = route == null && oldest != null ? "The shard file has no shard " + to + "." : null;
        return new Route(
                from.number(),
                to,
                sender.sentTo(to),
                sender.sentTo(to) - sender.endedTo(to),
                oldest == null ? 0 : Math.max(0, from.timeNs() - oldest.sentTime()),
                route == null ? 0 : route.ended(),
                isReached && route.isLinked() && route.problem() == null,
                isReached ? route.problem() : problem);
    }

    /** {@return the reason why each unavailable shard cannot be used now, keyed by shard number} */
    public SortedMap<Integer, String> away() {
        SortedMap<Integer, String> away = new TreeMap<>();
        sessions.all().stream()
                .filter(each -> !each.canRelay())
                .forEach(each -> away.put(each.number(), each.obstacle()));
        return away;
    }

    /**
     * {@return whether a shard responds, but rejects the relay's key or has another shard number}
     *
     * @param shard the number of a shard given to this relay
     */
    public boolean isRefusedBy(int shard) {
        return sessions.get(shard).isRefused();
    }

    /**
     * {@return whether a shard accepts the relay's key, but does not authorize the key to relay}
     *
     * @param shard the number of a shard given to this relay
     */
    public boolean isForbiddenBy(int shard) {
        return sessions.get(shard).isForbidden()
                || routes.entrySet().stream()
                        .anyMatch(route -> route.getKey().contains(shard)
                                && route.getValue().isForbidden());
    }

    /** {@return whether no shard lets this key relay} */
    public boolean isRefused() {
        return sessions.all().stream().allMatch(ShardSession::isRefused)
                || !routes.isEmpty() && routes.values().stream().allMatch(TransferRoute::isForbidden);
    }

    @Override
    public void close() {
        sessions.close();
    }
}
