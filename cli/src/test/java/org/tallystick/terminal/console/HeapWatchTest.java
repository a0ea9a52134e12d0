package org.tallystick.terminal.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.testing.TestJvm;

/** What a process does when it is short of heap. */
@Tag("process")
class HeapWatchTest {
    @Test
    @Timeout(120)
    void shouldEndTheProcessWhenAnyThreadRunsOutOfMemory() throws IOException, InterruptedException {
        Process process = TestJvm.of(List.of("-Xmx16m"), Hoarder.class)
                .redirectErrorStream(true)
                .start();
        try {
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertEquals(3, process.waitFor(), said);
            assertTrue(said.contains("out of memory") && said.contains("-J-Xmx"), said);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Fills its heap on a thread of its own, and keeps it full. */
    static final class Hoarder {
        private Hoarder() {}

        public static void main(String[] args) throws InterruptedException {
            HeapWatch.startFor("tally gateway");
            List<long[]> kept = new ArrayList<>();
            Thread filling = new Thread(() -> {
                while (true) {
                    kept.add(new long[1_000]);
                }
            });
            filling.start();
            filling.join();
            System.out.println("it goes on with " + kept.size());
        }
    }
}
