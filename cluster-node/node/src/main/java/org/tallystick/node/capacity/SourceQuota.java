package org.tallystick.node.capacity;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.ArrayListUtil;

/**
 * Limits what senders can make a node allocate before it knows who they are. Anybody may use the common part. Beyond it there
 * is a reserve for sockets that hold little, and a second one for hosts that hold little. Safe for any thread.
 */
public final class SourceQuota {
    /** The size of each reserve. */
    static final int RESERVE = 128;

    /** The most that a source may hold after it has drawn on a reserve. */
    static final int GUARANTEED = 32;

    private final int common;
    private final ArrayList<Claim> claims = new ArrayList<>();

    /** By {@code host:port}, and by {@code host:}. */
    private final Map<String, Integer> held = new HashMap<>();

    private int used;
    private volatile long second;

    /** A part of the quota, which expires unless it is renewed. */
    public final class Claim {
        private final String source;
        private final int weight;
        private final int seconds;
        private volatile long lastSecond;

        private Claim(String source, int weight, int seconds) {
            this.source = source;
            this.weight = weight;
            this.seconds = seconds;
            renew();
        }

        public void renew() {
            lastSecond = second + seconds;
        }

        public boolean isExpired() {
            return second > lastSecond;
        }
    }

    SourceQuota(int common) {
        this.common = common;
    }

    /** Returns null if the weight would exceed the quota of the source, a {@code host:port}. */
    synchronized Claim claim(String source, int weight, int seconds) {
        int beyond = used + weight - common;
        if (beyond > 2 * RESERVE
                || beyond > 0
                        && held.getOrDefault(beyond > RESERVE ? hostOf(source) : source, 0) + weight > GUARANTEED) {
            return null;
        }
        Claim claim = new Claim(source, weight, seconds);
        claims.add(claim);
        add(source, weight);
        return claim;
    }

    synchronized void onSecond() {
        second++;
        for (int i = claims.size() - 1; i >= 0; i--) {
            Claim claim = claims.get(i);
            if (claim.isExpired()) {
                ArrayListUtil.fastUnorderedRemove(claims, i);
                add(claim.source, -claim.weight);
            }
        }
    }

    private void add(String source, int weight) {
        used += weight;
        for (String holder : List.of(source, hostOf(source))) {
            held.merge(holder, weight, (had, more) -> had + more == 0 ? null : had + more);
        }
    }

    private static String hostOf(String source) {
        return source.substring(0, source.lastIndexOf(':') + 1);
    }
}
