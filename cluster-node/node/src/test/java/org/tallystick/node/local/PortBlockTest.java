package org.tallystick.node.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PortBlockTest {
    private static final Path FOLDER = Path.of("/a/cluster");

    @Test
    void shouldFindPortsBelowThoseThatTheSystemGivesToAnybody() {
        int first = PortBlock.find(FOLDER, 5);

        assertTrue(first > 10_000 && first + 5 * PortBlock.PORTS_PER_NODE <= 32_768, () -> "first port " + first);
    }

    @Test
    void shouldStayWithinTheRangeThatIsNamed() {
        int first = PortBlock.find(FOLDER, 5);

        assertEquals(first, within(first + "-" + (first + 60), () -> PortBlock.find(1, 5, Set.of())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "20000", "20000-", "20000-20048", "30000-20000", "0-1000", "65500-65549", "a-b"})
    void shouldRefuseWhatIsNoRange(String range) {
        String refusal = within(
                range,
                () -> assertThrows(LocalClusterException.class, () -> PortBlock.find(FOLDER, 1))
                        .getMessage());

        assertTrue(refusal.startsWith("tallystick.ports=" + range + "; expected FIRST-LAST, 50 ports"), refusal);
    }

    private static <T> T within(String range, Supplier<T> search) {
        String before = System.setProperty(PortBlock.RANGE, range);
        try {
            return search.get();
        } finally {
            if (before == null) {
                System.clearProperty(PortBlock.RANGE);
            } else {
                System.setProperty(PortBlock.RANGE, before);
            }
        }
    }

    @Test
    void shouldPassOverABlockOfWhichAPortIsTaken() throws Exception {
        int first = PortBlock.find(FOLDER, 3);

        try (DatagramSocket taken =
                new DatagramSocket(new InetSocketAddress(ClusterFile.LOOPBACK.name(), first + 12))) {
            assertTrue(taken.isBound());
            assertNotEquals(first, PortBlock.find(FOLDER, 3));
        }
    }
}
