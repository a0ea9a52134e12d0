package org.tallystick.flow.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Delays and cuts between network namespaces. Needs root, and netem or wirefilter. */
@Timeout(120)
@Tag("process")
class VirtualNetworkTest {
    private static final int CLIENT = 3;

    private VirtualNetwork network;

    @BeforeEach
    void createNetwork() {
        try {
            network = VirtualNetwork.create("links" + ProcessHandle.current().pid(), CLIENT);
            network.checkDelay();
        } catch (SystemProgram.RefusedException e) {
            abort("no network can be made here with delays: " + e.getMessage());
        }
    }

    @AfterEach
    void removeNetwork() {
        CloseHelper.close(network);
    }

    @Test
    void shouldDelayEachPairOfSitesWithoutADetourAndKeepThatAfterACut() throws IOException {
        network.spread(List.of(0, 1, 2, 0), (lower, higher) -> lower == 1 ? 100 : higher - 1);
        assertDelayed(1, 2, 100);

        network.isolate(List.of(0, 1));
        assertEquals(Optional.empty(), roundTrip(1, 2, 1));
        assertDelayed(0, 1, 0);
        assertDelayed(CLIENT, 2, 1);

        network.heal();
        assertDelayed(2, 1, 100);
    }

    @Test
    void shouldDelayAllHostsUntilHealed() throws IOException {
        for (int round = 0; round < 2; round++) {
            network.delay(100);
            assertDelayed(CLIENT, 1, 100);

            network.heal();
            assertDelayed(CLIENT, 1, 0);
            assertFalse(ProcessHandle.current()
                    .children()
                    .anyMatch(child -> child.info().command().orElse("").endsWith("wirefilter")));
        }
    }

    /** The first trip also resolves the address. A busy machine can only lengthen the second. */
    private void assertDelayed(int from, int to, int oneWayMs) throws IOException {
        roundTrip(from, to, 30).orElseThrow();
        Duration took = roundTrip(from, to, 30).orElseThrow();
        assertTrue(took.toMillis() >= 2L * (oneWayMs - 1), took::toString);
    }

    /** Nothing listens in a new namespace, so its kernel refuses a connection after one round trip. */
    private Optional<Duration> roundTrip(int from, int to, int timeoutSeconds) throws IOException {
        List<String> command = new ArrayList<>(network.launcher(from));
        command.addAll(List.of("env", "LC_ALL=C", "timeout", Integer.toString(timeoutSeconds)));
        command.addAll(List.of("bash", "-c", ": </dev/tcp/" + VirtualNetwork.address(to) + "/9"));
        long startNs = System.nanoTime();
        List<String> errors =
                new ProcessBuilder(command).start().errorReader().lines().toList();
        return errors.toString().contains("refused")
                ? Optional.of(Duration.ofNanos(System.nanoTime() - startNs))
                : Optional.empty();
    }
}
