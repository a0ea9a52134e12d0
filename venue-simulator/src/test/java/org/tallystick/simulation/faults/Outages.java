package org.tallystick.simulation.faults;

import static org.tallystick.simulation.venue.Action.Rate.MONTHLY;
import static org.tallystick.simulation.venue.Action.Rate.WEEKLY;
import static org.tallystick.simulation.venue.Action.Rate.YEARLY;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.engine.session.Generations;
import org.tallystick.simulation.actors.Clients;
import org.tallystick.simulation.actors.Takeovers;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;

/** Snapshots and restarts, backups and purges, and the loss of all nodes of a shard. */
public final class Outages implements Part, Takeovers.Nodes {
    private final Venue venue;
    private final Clients clients;
    private final Clocks clocks;
    private final long[] restoredPositions = new long[2];

    public Outages(Venue venue, Clients clients, Clocks clocks) {
        this.venue = venue;
        this.clients = clients;
        this.clocks = clocks;
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action("snapshot", MONTHLY, (shard, dice) -> shard.takeSnapshot()),
                new Action("restart", MONTHLY, this::restart),
                new Action("backup", WEEKLY, (shard, dice) -> shard.backUp()),
                new Action("purge", MONTHLY, this::purge),
                new Action("restore", YEARLY, this::restore),
                new Action("restore-all", YEARLY, (shard, dice) -> {
                    if (restore(shard, dice) && restore(venue.other(shard), dice)) {
                        venue.counts().fault("restore of both shards");
                    }
                }));
    }

    @Override
    public void restart(Shard shard, Dice dice) {
        if (dice.oneIn(2)) {
            shard.takeSnapshot();
        }
        shard.restart();
        clocks.elect(shard, dice);
        if (dice.oneIn(2)) {
            shard.connections().forEach(shard::disconnect);
        }
        venue.counts().fault("restart from a snapshot");
    }

    private void purge(Shard shard, Dice dice) {
        if (dice.oneIn(2)) {
            shard.takeSnapshot();
            shard.backUp();
        }
        if (shard.purge()) {
            venue.counts().fault("purge");
        }
    }

    private boolean restore(Shard shard, Dice dice) {
        return restore(shard, dice, Generations.PLAIN_RESTORE);
    }

    @Override
    public boolean restore(Shard shard, Dice dice, long takeoverId) {
        if (shard.backup() == null) {
            shard.backUp();
        }
        if (!venue.has(Fix.FREED_PLACES)) {
            return false;
        }
        boolean isAgain = restoredPositions[shard.number()] == shard.backup().position();
        restoredPositions[shard.number()] = shard.backup().position();
        venue.counts().fault(isAgain ? "restore of a shard, again from the same backup" : "restore of a shard");
        venue.clock().advance(TimeUnit.MILLISECONDS.toNanos(dice.between(1_000, dice.of(5_000, 3_600_000))));
        shard.restore(venue.has(Fix.RESTORE_EVENT), takeoverId, () -> clocks.elect(shard, dice));
        if (!venue.has(Fix.SHARD_HOLD)) {
            clients.ask(
                    shard,
                    "ShardReleaseRequest",
                    shard.number(),
                    shard.engine().venue().generation());
        }
        return true;
    }

    @Override
    public void finish() {
        for (Shard shard : venue.shards()) {
            shard.restart();
            shard.elect(shard.clockErrorNs());
        }
    }
}
