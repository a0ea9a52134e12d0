package org.tallystick.gateway.common;

import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;

/** A token bucket for each name. Beyond a bound, the one that was not used for the longest time is forgotten. */
public final class Buckets {
    private static final int MAX_NAMES = 20_000;

    private record Level(double tokens, long timeMs) {}

    private final Map<String, Level> levels = new LinkedHashMap<>(16, 0.75f, true);
    private final int perSecond;
    private final long size;
    private final Clock clock;

    public Buckets(int perSecond, long size, Clock clock) {
        this.perSecond = perSecond;
        this.size = size;
        this.clock = clock;
    }

    public long size() {
        return size;
    }

    public synchronized double left(String name) {
        return left(levels.get(name));
    }

    private double left(Level level) {
        return level == null
                ? size
                : Math.min(size, level.tokens() + Math.abs(clock.millis() - level.timeMs()) * perSecond / 1000.0);
    }

    /** {@return whether there was a token to take} */
    public synchronized boolean take(String name) {
        double tokens = left(name);
        if (tokens < 1) {
            return false;
        }
        levels.put(name, new Level(tokens - 1, clock.millis()));
        // A full bucket is the same as none.
        while (levels.size() > MAX_NAMES
                || levels.size() > 1 && left(levels.values().iterator().next()) >= size) {
            levels.remove(levels.keySet().iterator().next());
        }
        return true;
    }
}
