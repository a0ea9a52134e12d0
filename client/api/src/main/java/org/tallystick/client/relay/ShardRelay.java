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
 * Delivers the money that shards send each other, exactly once. It keeps no state of its own, so it may be killed at any
 * moment, and several may run at once. It never waits: a shard that is down holds up only its own transfers. Its key must be
 * an operator's, with the role {@code money}. One thread at a time.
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
     * The transfers from one shard to another.
     *
     * @param fromShard   that sends
     * @param toShard     that receives
     * @param sent        how many there ever were, when the sender last responded
     * @param underWay    how many of them had not ended then
     * @param oldestAgeNs of those; 0 without any
     * @param relayed     how many this relay has ended
     * @param isOpen      whether both shards respond, and the relay can move money between them
     * @param problem     why it cannot, although both respond; else null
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
        /** {@return whether it waits for the reconciliation of a restored shard} */
        public boolean isHeld() {
            return TransferAudit.holdOf(fromShard).equals(problem)
                    || TransferAudit.holdOf(toShard).equals(problem);
        }
    }

    /**
     * Begins to connect.
     *
     * @param shards between which it relays
     */
    public ShardRelay(List<Shard> shards) {
        this(shards, () -> "relay-" + ThreadLocalRandom.current().nextInt(SESSION_NAMES), SystemNanoClock.INSTANCE);
    }

    /**
     * Begins to connect.
     *
     * @param shards       between which it relays
     * @param sessionNames gives a name for each attachment of a session
     * @param clock        for its pauses and time-outs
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

    /** {@return how much it did} Call it often. */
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
     * Rests between polls, and drives exchanges that have no thread.
     *
     * @param work the result of {@link #poll}
     */
    public void idle(int work) {
        sessions.idle(work);
    }

    /** {@return the routes from each shard that has ever answered, also those to a linked shard that it was not given} */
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

    /** {@return a sentence for each shard that it cannot use now, by the shard's number} */
    public SortedMap<Integer, String> away() {
        SortedMap<Integer, String> away = new TreeMap<>();
        sessions.all().stream()
                .filter(each -> !each.canRelay())
                .forEach(each -> away.put(each.number(), each.obstacle()));
        return away;
    }

    /**
     * {@return whether a shard answers, but does not take this key or is not that shard}
     *
     * @param shard its number
     */
    public boolean isRefusedBy(int shard) {
        return sessions.get(shard).isRefused();
    }

    /**
     * {@return whether a shard takes this key, but not as that of a relay}
     *
     * @param shard its number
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
