package org.tallystick.simulation;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.simulation.actors.Traders;
import org.tallystick.simulation.faults.Outages;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Venue;

/** All that takes part in a run, in the order in which it is called. */
final class Parts {
    private Parts() {}

    static List<Part> of(Venue venue) {
        List<Part> parts = new ArrayList<>(core(venue));
        parts.addAll(readers(venue));
        return parts;
    }

    /** Actors, faults, and the checks of the engines. */
    static List<Part> core(Venue venue) {
        return List.of(new Traders(venue), new Outages(venue));
    }

    /** What reads the shards' events, and what keeps their record. */
    private static List<Part> readers(Venue venue) {
        return List.of();
    }
}
