package org.tallystick.node.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.node.counters.CatchUpProgress;

/** What a member reports of its catch-up, while its leader commits 1,000 bytes a second. */
class CatchUpMeterTest {
    private static final long SECOND_NS = 1_000_000_000;

    private final List<String> lines = new ArrayList<>();
    private final CatchUpMeter meter = new CatchUpMeter(SECOND_NS, lines::add, line -> lines.add("WARN " + line));

    @Test
    void shouldReportGainAStallAndTheEnd() {
        at(0, 0);
        at(1, 4_000);
        assertEquals(new CatchUpProgress(7_000, 3_000), meter.progress());
        for (int second = 2; second <= 11; second++) {
            at(second, 4_000);
        }
        assertEquals(new CatchUpProgress(17_000, -1_000), meter.progress());
        meter.onElectionClosed(12 * SECOND_NS);

        assertNull(meter.progress());
        assertEquals(
                List.of(
                        "catching up: 7,000 bytes behind, gaining 3,000 a second, about 3 s left",
                        "WARN catching up: 17,000 bytes behind, not gaining",
                        "caught up after 12000 ms"),
                lines);
    }

    @Test
    void shouldSayNothingOfAShortElection() {
        at(0, 0);
        meter.onElectionClosed(SECOND_NS / 2);

        assertEquals(List.of(), lines);
    }

    @Test
    void shouldReportNoProgressWithoutALeader() {
        at(0, 0);
        at(1, 4_000);
        meter.update(true, 4_000, 3 * SECOND_NS);

        assertNull(meter.progress());
    }

    private void at(int second, long applied) {
        meter.onLeader(10_000 + 1_000L * second, second * SECOND_NS);
        meter.update(true, applied, second * SECOND_NS);
    }
}
