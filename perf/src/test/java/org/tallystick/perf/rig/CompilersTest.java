package org.tallystick.perf.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A warm-up lasts until the compilers rest, and no longer than its limit. */
final class CompilersTest {
    private int loads;

    /** Each load takes a second; the arguments are the compilers' CPU time before the first load and after each. */
    private boolean warmUp(long... cpuMs) {
        return new Compilers(() -> TimeUnit.MILLISECONDS.toNanos(cpuMs[loads]), () -> TimeUnit.SECONDS.toNanos(loads))
                .warmUp(() -> loads++, Duration.ofSeconds(3));
    }

    @Test
    void shouldEndWhenTheCompilersRest() {
        assertTrue(warmUp(100, 900, 940));
        assertEquals(2, loads);
    }

    @Test
    void shouldEndAtTheLimit() {
        assertFalse(warmUp(100, 900, 300, 360));
        assertEquals(3, loads);
    }

    @Test
    void shouldTakeTheWholeTimeWhereNothingIsKnown() {
        assertFalse(warmUp(0, 0, 0, 0));
        assertEquals(3, loads);
    }

    @Test
    void shouldCountOnlyCompilerThreads() {
        String fields = " S 1 7 7 0 -1 4194368 9000 0 0 0 120 5 0 0 20 0";

        assertEquals(1_250_000_000, Compilers.compilerNs("9 (C2 CompilerThre)" + fields));
        assertEquals(0, Compilers.compilerNs("8 (VM Thread)" + fields));
    }
}
