package org.tallystick.perf.floor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;

@Tag("process")
@Timeout(60)
final class FloorTest {
    private static final Round ROUND =
            new Round(5_000, Duration.ZERO, Duration.ofMillis(100), Duration.ofSeconds(20), 1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAnswerUntilItsLeaderEndsAndLeaveNothingBehind(boolean isSynced, @TempDir Path dir) throws IOException {
        List<ProcessHandle> nodes;
        try (Floor floor = new Floor(dir, 3, isSynced)) {
            nodes = floor.processes().stream()
                    .map(pid -> ProcessHandle.of(pid).orElseThrow())
                    .toList();
            RoundResult result = floor.run(floor.client(), ROUND, 700_000);
            assertEquals(500, result.answered());
            assertEquals(0, result.repeated() + result.outOfOrder());
            assertEquals(List.of(), List.of(dir.toFile().list()));

            nodes.get(0).destroyForcibly();
            nodes.get(0).onExit().join();
            String verdict = floor.run(floor.client(), ROUND, 0).verdict();
            assertTrue(verdict.startsWith("FAIL: the floor's leader is unreachable"), verdict);
        }
        assertTrue(nodes.stream().noneMatch(ProcessHandle::isAlive));
    }
}
