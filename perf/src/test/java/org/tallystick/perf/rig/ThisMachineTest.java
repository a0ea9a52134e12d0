package org.tallystick.perf.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ThisMachineTest {
    @Test
    @Tag("process")
    void shouldReadTheFlagsOfAProcessWithALongClassPath() throws IOException {
        Process process = new ProcessBuilder("sh", "-c", "echo; read line", "-cp", "x".repeat(10_000)).start();
        try {
            assertEquals('\n', process.getInputStream().read());

            assertEquals(List.of("-c", "echo; read line"), ThisMachine.flagsOf(process.pid()));
        } finally {
            process.destroy();
        }
    }
}
