package org.tallystick.client.relay;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.Shard;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;

/** A session on each shard, all driven by one thread. */
final class ShardSessions implements AutoCloseable {
    private static final int IN_FLIGHT = 32;

    private final NavigableMap<Integer, ShardSession> sessions = new TreeMap<>();
    private final List<IdleStrategy> idles;

    ShardSessions(List<Shard> shards, Supplier<String> names, NanoClock clock) {
        shards.forEach(shard -> sessions.put(shard.number(), new ShardSession(shard, names, clock)));
        if (shards.isEmpty() || sessions.size() < shards.size()) {
            throw new IllegalArgumentException("expected shards with different numbers, but got " + shards);
        }
        idles = shards.stream().map(shard -> shard.exchange().idleStrategy()).toList();
    }

    Collection<ShardSession> all() {
        return sessions.values();
    }

    /** Null where there is none. */
    ShardSession get(int number) {
        return sessions.get(number);
    }

    int poll() {
        int work = 0;
        for (ShardSession session : sessions.values()) {
            work += session.poll();
        }
        return work;
    }

    /** Drives each exchange that has no thread, but rests only once. */
    void idle(int work) {
        IdleStrategy last = idles.get(idles.size() - 1);
        idles.stream().filter(each -> !each.equals(last)).forEach(each -> each.idle(1));
        last.idle(work);
    }

    void connect(Duration timeout, NanoClock clock) {
        long deadlineNs = clock.nanoTime() + timeout.toNanos();
        while (clock.nanoTime() - deadlineNs < 0
                && !all().stream().allMatch(each -> each.isAttached() || each.isRefused())) {
            idle(poll());
        }
    }

    Map<Integer, ShardView> readAll() {
        Map<Integer, ShardView> views = new TreeMap<>();
        await(CompletableFuture.allOf(all().stream()
                .map(each ->
                        each.readAll().handle((view, failure) -> view == null ? null : views.put(each.number(), view)))
                .toArray(CompletableFuture<?>[]::new)));
        return views;
    }

    /** Every request of a session has a time-out. */
    <T> T await(CompletableFuture<T> answer) {
        while (!answer.isDone()) {
            idle(poll());
        }
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e);
        }
    }

    ShardView read(int shard) {
        return await(get(shard).readAll());
    }

    TransferPair readPair(int from, int to) {
        return new TransferPair(read(from), read(to), read(from), to);
    }

    /** Applies commands in order. One that somebody else has applied counts as done; any other rejection throws. */
    void apply(int shard, Stream<OperatorCommand> commands) {
        Deque<CompletableFuture<RequestOutcome>> open = new ArrayDeque<>();
        Iterator<OperatorCommand> rest = commands.iterator();
        while (rest.hasNext() || !open.isEmpty()) {
            if (rest.hasNext() && open.size() < IN_FLIGHT) {
                open.add(get(shard).command(rest.next()));
            } else {
                requireApplied(shard, await(open.remove()).reason());
            }
        }
    }

    private static void requireApplied(int shard, RejectReason reason) {
        String advice = switch (reason) {
            case NONE, DUPLICATE_REQUEST, TRANSFER_OUT_OF_ORDER -> null;
            case NOT_AUTHORIZED, MISSING_ROLE -> ": it needs a key of an operator with the role money.";
            case OTHER_GENERATION -> ": a shard was restored meanwhile. Repeat the command.";
            default -> ".";
        };
        if (advice != null) {
            throw new IllegalStateException("Shard " + shard + " rejects the command (" + reason + ")" + advice);
        }
    }

    @Override
    public void close() {
        sessions.values().forEach(ShardSession::close);
    }
}
