package org.tallystick.terminal.shell;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.testing.Polling;

/** Capacity limits change on real nodes, whose heap decides how far. */
@Tag("process")
@Timeout(300)
final class CapacityCommandTest {
    @TempDir
    Path dir;

    private Typed type(String line) {
        return Typed.alone(line + " --dir " + dir);
    }

    @AfterEach
    void stop() {
        type("cluster stop");
    }

    @Test
    void shouldRaiseALimitAsFarAsTheHeapHoldsAndKeepItOverARestart() {
        dir = TestPorts.clusterFolder(dir);
        type("cluster start --nodes 1 --no-feed --heap 1500m ").done();
        type("cluster genesis --max-instruments 1 --max-open-orders 1000 --max-accounts 100 --max-participants 2 --ring-bytes-total 50000000")
                .done();
        type("instrument add A").done();
        type("instrument add B").fails(ExitCodes.FAILED, "capacity limit");
        Polling.await(() -> type("cluster status").out().contains("instruments 100 %"));

        type("capacity set open-orders 5000000").fails(ExitCodes.FAILED, "node 0", "larger heap");
        type("capacity set connections 2000").fails(ExitCodes.FAILED, "1024 at most", "maxConnections");
        type("capacity set instruments 3").says("instruments: 3 (was 1)");
        type("capacity set sessions 13000").fails(ExitCodes.FAILED, "ringBytesTotal must be at least 53");
        type("instrument add B").done();
        type("capacity set instruments 1").fails(ExitCodes.FAILED, "usage of 2");

        type("cluster snapshot").done();
        type("cluster stop").done();
        type("cluster start --no-feed --heap 256m").done();
        Polling.await(() -> "3".equals(type("capacity show --json").text("/limits/6/fitting")));
        type("capacity set instruments 4").fails(ExitCodes.FAILED, "rise to 3 at most");
        type("capacity show").says("open-orders");
        type("instrument add C").done();
    }
}
