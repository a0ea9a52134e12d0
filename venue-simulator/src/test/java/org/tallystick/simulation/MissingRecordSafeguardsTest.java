package org.tallystick.simulation;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.record.Swarm;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.testing.Seeded;

/** Without a safeguard of backup, seal or history, the ordinary random runs find the fault that it prevents. */
@Tag("slow")
class MissingRecordSafeguardsTest {
    private static final int MOST_SEEDS = 3_000;

    @ParameterizedTest
    @CsvSource({
        "BACKUP_SETTINGS, REPLICA, RESTORE_KEEPS_AUTHENTICATION",
        "SEAL_GENERATION, SEAL, ONE_TREE_FOR_AN_ORIGIN",
        "PARTS_ON_EVERY_HOST, HOSTS, RECORD_OUTLIVES_A_HOST",
        "SHARED_SEAL_KEY, HOSTS, SEALERS_SIGN_ONE_TREE",
        "PURGE_CONSENT, HOSTS, PURGE_LEAVES_NO_GAP",
        "HISTORY_FROM_BACKUP, GATEWAY, READER_IS_WHOLE_OR_SAYS_SO"
    })
    void shouldFindTheFault(Fix fix, Swarm part, Promise broken) {
        long seed = LongStream.of(Seeded.seeds(MOST_SEEDS))
                .filter(each -> runs(part, new Venue(each, Set.of())) && breaks(each, fix, broken))
                .findFirst()
                .orElseThrow();

        assertNull(new Simulation(seed, 0, Set.of()).run().failure());
    }

    private static boolean runs(Swarm part, Venue venue) {
        return venue.shards().stream().anyMatch(shard -> part.runsOn(venue, shard));
    }

    private static boolean breaks(long seed, Fix fix, Promise broken) {
        Simulation.Result result = new Simulation(seed, 0, Set.of(fix)).run();
        System.out.println("seed " + seed + " without " + fix + ": " + Objects.toString(result.failure(), "passed"));
        return broken.property.equals(result.property());
    }
}
