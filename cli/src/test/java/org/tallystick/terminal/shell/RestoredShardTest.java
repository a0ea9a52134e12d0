package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.LocalCluster;

/** Restores one of two shards after it has sent its money away, with real nodes. */
@Tag("process")
@Timeout(600)
final class RestoredShardTest {
    private static final String RECONCILE = "tally shards reconcile";

    @TempDir
    private Path dir;

    private Path shards() {
        return dir.resolve("s2");
    }

    private Typed tally(String line) {
        return Typed.alone(line + " --timeout 120 --cluster " + shards());
    }

    private Typed cluster(String line) {
        return Typed.alone("cluster " + line + " --dir " + shards());
    }

    private void assertRejected(String code, String line) {
        String answer = tally(line + " --json").fails(1).out();
        assertTrue(answer.contains(code), answer);
    }

    @AfterEach
    void stop() {
        cluster("stop");
    }

    @Test
    void shouldPayOutNoMoreThanWasDeposited() throws IOException {
        cluster("start --shards 2 --nodes 1 --no-feed").done();
        Path first = shards().resolve("shard-0");
        try (Seat seat = new Seat(LocalCluster.open(first), shards())) {
            seat.type(
                            "participant add ALICE",
                            "money asset USD 2",
                            "money deposit USD ALICE 1000 --shard 0",
                            "money send USD ALICE 100 --shard 0 --to-shard 1")
                    .done();
            Typed.alone("backup create --cluster " + first + " --to " + dir.resolve("backup"))
                    .done();
            seat.type("money send USD ALICE 900 --shard 0 --to-shard 1 --reference 7")
                    .done();
        }
        cluster("stop --shard 0").done();
        Files.move(first.resolve("node-0"), dir.resolve("lost"));
        Typed.alone("backup restore --nodes 1 --from " + dir.resolve("backup") + " --cluster " + first)
                .done();

        for (Typed each :
                List.of(cluster("start --no-feed"), cluster("status"), tally("money books"), tally("shards check"))) {
            assertTrue((each.out() + each.err()).replaceAll("\\s+", " ").contains(RECONCILE), each::toString);
        }
        assertRejected("SITE_CLOSED", "money withdraw USD ALICE 900 --shard 0");
        cluster("open").says("the market is open;", "open already");
        assertRejected("MONEY_HELD", "money withdraw USD ALICE 900 --shard 0");

        tally("shards reconcile").says("900.00 USD", "shard 0 has released its money");

        assertRejected("INSUFFICIENT_FUNDS", "money withdraw USD ALICE 0.01 --shard 0");
        tally("money send USD ALICE 1000 --shard 1 --to-shard 0").done();
        tally("money withdraw USD ALICE 1000 --shard 0 --reference 7").done();
        assertRejected("INSUFFICIENT_FUNDS", "money withdraw USD ALICE 0.01 --shard 1");
        tally("shards transfers").done();
        Typed.alone("log verify --dir " + first.resolve("node-0")).done();
    }
}
