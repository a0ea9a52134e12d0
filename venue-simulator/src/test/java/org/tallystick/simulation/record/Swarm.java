package org.tallystick.simulation.record;

import java.util.List;
import java.util.Locale;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;

/** Lets the seed choose which costly parts run. {@code -Dtallystick.simulator.parts=feed,seal} runs just these, on both shards. */
public enum Swarm {
    LEDGER_RULES(2),
    LOG_VERIFY(24),
    REPLICA(12),
    FEED(8),
    GATEWAY(12),
    EXPORT(16),
    FIX(4),
    SEAL(16),
    HOSTS(24);

    private static final String FORCED = System.getProperty("tallystick.simulator.parts");

    /** It runs on one shard in so many. */
    private final int oneIn;

    Swarm(int oneIn) {
        this.oneIn = oneIn;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Counts the shards on which it does. */
    public boolean runsOn(Venue venue, Shard shard) {
        String part = word();
        boolean runs = FORCED == null
                ? dice(venue, shard, part).oneIn(oneIn)
                : List.of(FORCED.split(",")).contains(part);
        if (runs) {
            venue.counts().outcome("shard with " + part);
        }
        return runs;
    }

    /** For choices that last a whole run. */
    public static Dice dice(Venue venue, Shard shard, String purpose) {
        return new Dice(new Dice(venue.seed()).nextLong() + 2L * purpose.hashCode() + shard.number());
    }
}
