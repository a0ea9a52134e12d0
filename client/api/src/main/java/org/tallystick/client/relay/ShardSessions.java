package org.tallystick.client.relay;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.access.Shard;

/** A session on each shard, all driven by one thread. */
final class ShardSessions implements AutoCloseable {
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

    @Override
    public void close() {
        sessions.values().forEach(ShardSession::close);
    }
}
