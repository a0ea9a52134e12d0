package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;

class SocketsTest {
    @Test
    void shouldLearnTheLimitOfTheKernelFromASocket() {
        long limit =
                Math.min(Sockets.kernelSetting("net/core/rmem_max", 0), Sockets.kernelSetting("net/core/wmem_max", 0));
        assumeTrue(limit > 0 && limit < 1 << 28, "skipped, the kernel shows no limit to compare with");

        assertEquals(limit & -4096, Sockets.grantedOf(1 << 29));
        assertEquals(1 << 16, Sockets.grantedOf(1 << 16));
    }
}
