package org.tallystick.engine.session;

import java.util.ArrayList;
import java.util.List;

/**
 * The restores in this history. A restored exchange cannot know which ids its lost histories issued, so the clock decides:
 * each millisecond has 1,000 ids, and a generation begins with those of its own.
 */
public final class Generations {
    /** In place of a takeover's id: the site keeps its state. Releases up to 0.5.0 logged this for an open site too. */
    public static final long PLAIN_RESTORE = -1;

    /** In place of a takeover's id: the exchange starts closed, and supersedes no site. */
    public static final long NO_TAKEOVER = 0;

    /** 2026-01-01. Ids of 51 bits last for 71 years from there. */
    private static final long EPOCH_MS = 1_767_225_600_000L;

    private static final long YEAR_MS = 365 * 86_400_000L;
    private static final long LATEST_MS = EPOCH_MS + 64 * YEAR_MS;
    private static final long NS_PER_MS = 1_000_000;
    private static final long IDS_PER_MS = 1_000;

    private final List<Restore> restores = new ArrayList<>();
    private Marker marker;
    private long takeoverId;

    /** A restore with its event, and the trade id that would have been next. */
    public record Restore(long generation, long eventSeq, long skippedTradeId) {}

    /** The log entry that ends a restored log. The generation begins with the next term, which brings the present time. */
    public record Marker(long logTimeNs, boolean isShard) {}

    /** The generation of a restore at {@code nowNs}, when the highest counter of ids had this value at {@code backupNs}. */
    public static long after(long counter, long backupNs, long nowNs) {
        long nowMs = nowNs / NS_PER_MS;
        long elapsedMs = nowMs - backupNs / NS_PER_MS;
        long leastMs = EPOCH_MS + counter / IDS_PER_MS + 1;
        long generation = Math.max(nowMs, leastMs + elapsedMs);
        // After a wrong clock, two restores of one backup must still differ, and leave generations for later ones.
        return generation >= leastMs && generation <= LATEST_MS
                ? generation
                : leastMs + Math.floorMod(elapsedMs, YEAR_MS / 12);
    }

    /** The first id of a generation, without its shard. */
    public static long firstId(long generation) {
        return (generation - EPOCH_MS) * IDS_PER_MS;
    }

    /** 0 before the first restore. */
    public long current() {
        return restores.isEmpty() ? 0 : restores.get(restores.size() - 1).generation;
    }

    /** Of the latest takeover in this history, 0 for none. Of two sites, only the one with the higher id may run. */
    public long takeoverId() {
        return takeoverId;
    }

    public void onTakeover(long id) {
        takeoverId = Math.max(takeoverId, id);
    }

    /** The oldest first. For reading only. */
    public List<Restore> restores() {
        return restores;
    }

    /** Null unless a restore waits for its term. */
    public Marker marker() {
        return marker;
    }

    public void mark(Marker next) {
        marker = next;
    }

    public void add(Restore restore) {
        if (restore.generation <= current()) {
            throw new IllegalStateException("generation " + restore.generation + " after " + current());
        }
        restores.add(restore);
        marker = null;
    }
}
