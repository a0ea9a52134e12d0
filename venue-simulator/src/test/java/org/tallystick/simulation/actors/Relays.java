package org.tallystick.simulation.actors;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** Two real relays, which are slow, stop at any moment, and are killed. */
public final class Relays implements Part {
    private static final int MOST_POLLS = 20_000;

    private final Venue venue;
    private final ShardRelay[] relays = new ShardRelay[2];

    public Relays(Venue venue) {
        this.venue = venue;
    }

    @Override
    public List<Action> actions() {
        // A relay chooses its commands by what the shards list, so they all have the same generator.
        Stream<Action> commands = Stream.of(
                        "ShardLinkRequest", "ShardDelivery", "ShardConfirmation", "ShardReceipt", "ShardOutcome")
                .map(name -> new Action(
                        name,
                        Action.Rate.WEEKLY,
                        (shard, dice) -> IntStream.range(0, dice.between(1, 25)).forEach(any -> poll(shard.number()))));
        Action kill = new Action("kill-relay", Action.Rate.MONTHLY, (shard, dice) -> {
            if (relays[shard.number()] != null) {
                relays[shard.number()].close();
                relays[shard.number()] = start(shard.number());
                venue.counts().fault("relay killed");
            }
        });
        return Stream.concat(commands, Stream.of(kill)).toList();
    }

    private ShardRelay start(int number) {
        return new ShardRelay(venue.shardFile(), () -> "relay-" + number, venue.clock());
    }

    private void poll(int number) {
        relays[number].idle(relays[number].poll());
    }

    @Override
    public void begin() {
        Arrays.setAll(relays, this::start);
        // Some backups must be older than the first link.
        if (venue.seed() % 4 != 0) {
            drain();
        }
    }

    @Override
    public void beginDay(Dice dice) {
        if (dice.oneIn(2)) {
            drain();
        }
    }

    @Override
    public void finish() {
        drain();
    }

    private void drain() {
        if (!venue.shards().stream().allMatch(Office::clears)) {
            return;
        }
        for (int polls = 0;
                venue.shards().stream()
                        .map(Live::link)
                        .anyMatch(link -> link == null || !link.underWay().isEmpty());
                polls++) {
            Violation.require(
                    polls < MOST_POLLS, "money in flight arrives", () -> relays[0].away() + " " + relays[0].routes());
            poll(0);
        }
    }
}
