package org.tallystick.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OwnCoreRuleTest {
    private static final long MS = 1_000_000;
    private static final double NEVER = -1;
    private static final CpuSample CALM = sample(4, 0, 0, 0);
    private static final CpuSample BUSY = sample(0.4, 0, 0, 0);

    private final OwnCoreRule rule = new OwnCoreRule(3);

    static List<CpuSample> disturbances() {
        return List.of(
                BUSY,
                sample(4, 20, 0, 0),
                sample(4, 0, 1, 0),
                sample(4, 0, 0, 6),
                new CpuSample(250 * MS, true, 4, 64, 4, 0, 0, 0),
                new CpuSample(250 * MS, true, 64, 4.9, 4, 0, 0, 0),
                new CpuSample(250 * MS, false, 64, 64, 64, 0, 0, 0));
    }

    @ParameterizedTest
    @MethodSource("disturbances")
    void shouldGiveUpAtOnceAndNotClaimWhileDisturbed(CpuSample disturbed) {
        assertEquals(2, secondsToClaim(CALM));
        assertFalse(rule.update(disturbed));
        assertEquals(NEVER, secondsToClaim(disturbed));
    }

    @Test
    void shouldNeedMoreIdleCoresToClaimThanToKeep() {
        rule.update(CALM);
        assertEquals(NEVER, secondsToClaim(sample(2, 0, 0, 0)));
        assertEquals(2, secondsToClaim(sample(2.1, 0, 0, 0)));
        assertTrue(rule.update(sample(0.6, 10, 0, 4)));
    }

    @Test
    void shouldBackOffAfterEachLossAndRecoverWhileItKeepsTheCore() {
        for (int seconds : new int[] {2, 4, 8, 16, 32, 64, 128, 256, 256}) {
            assertFalse(rule.update(BUSY));
            assertEquals(seconds, secondsToClaim(CALM));
        }
        for (int i = 0; i < 4 * 600; i++) {
            assertTrue(rule.update(CALM));
        }
        rule.update(BUSY);
        assertEquals(4, secondsToClaim(CALM));
    }

    private double secondsToClaim(CpuSample sample) {
        for (int i = 1; i < 10_000; i++) {
            if (rule.update(sample)) {
                return i / 4.0;
            }
        }
        return NEVER;
    }

    private static CpuSample sample(double idleCores, long stolenMs, long throttledMs, long waitedMs) {
        return new CpuSample(250 * MS, true, 5, 5, idleCores, stolenMs * MS, throttledMs * MS, waitedMs * MS);
    }
}
