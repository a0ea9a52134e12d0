package org.tallystick.simulation.faults;

import java.util.List;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Venue;

/** Restarts, backups, purges and restores. */
public final class Outages implements Part {
    private final Venue venue;

    public Outages(Venue venue) {
        this.venue = venue;
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action("snapshot", Action.Rate.WEEKLY, (shard, dice) -> shard.takeSnapshot()),
                new Action("restart", Action.Rate.MONTHLY, (shard, dice) -> {
                    shard.restart();
                    shard.elect(0);
                }),
                new Action("backup", Action.Rate.WEEKLY, (shard, dice) -> shard.backUp()),
                new Action("purge", Action.Rate.MONTHLY, (shard, dice) -> shard.purge()),
                new Action("restore", Action.Rate.YEARLY, (shard, dice) -> {
                    if (shard.backup() != null) {
                        shard.restore(venue.has(Fix.RESTORE_EVENT), venue.has(Fix.SHARD_HOLD));
                    }
                }));
    }
}
