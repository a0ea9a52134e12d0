package org.tallystick.simulation;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Seeded;

class VenueSimulatorTest {
    @Test
    void shouldFindNothingInShortRuns() {
        for (long seed : Seeded.seeds(20)) {
            Simulation simulation = new Simulation(seed, 0, Set.of());
            Simulation.Result result = simulation.run();
            if (result.failure() != null) {
                throw new AssertionError(
                        Shrinker.report(simulation, Shrinker.shrink(simulation, result)), result.failure());
            }
        }
    }
}
