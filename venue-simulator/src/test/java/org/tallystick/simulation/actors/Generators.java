package org.tallystick.simulation.actors;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Venue;

/** A part whose actions send commands. The generator of a command is the action with its name in the dictionary. */
abstract class Generators implements Part {
    final Venue venue;
    final Clients clients;

    private final List<Action> actions = new ArrayList<>();

    Generators(Venue venue, Clients clients) {
        this.venue = venue;
        this.clients = clients;
    }

    final void add(String name, Action.Rate rate, Consumer<Turn> body) {
        actions.add(new Action(name, rate, (shard, dice) -> body.accept(new Turn(clients, name, shard, dice))));
    }

    @Override
    public final List<Action> actions() {
        return actions;
    }
}
