package org.tallystick.node.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NominationDelayTest {
    private static List<Double> firstDelays(int members, int stopped) {
        return IntStream.range(0, members)
                .filter(id -> id != stopped)
                .mapToObj(id -> new NominationDelay(id, members, () -> stopped, () -> 1).nextDouble())
                .toList();
    }

    @Test
    void shouldLetTheHighestIdStandAtOnceAfterAnOrderlyStop() {
        assertEquals(List.of(0.5, 0.0), firstDelays(3, 0));
        assertEquals(List.of(0.5, 0.0), firstDelays(3, 2));
        assertEquals(List.of(0.75, 0.5, 0.25, 0.0), firstDelays(5, 2));
    }

    @Test
    void shouldLeaveASecondBallotAndOtherElectionsToChance() {
        NominationDelay again = new NominationDelay(2, 3, () -> 0, () -> 1);
        NominationDelay afterDeath = new NominationDelay(2, 3, () -> -1, () -> 1);
        again.setSeed(1);
        afterDeath.setSeed(1);

        assertEquals(0.0, again.nextDouble());
        assertNotEquals(0.0, again.nextDouble());
        assertNotEquals(0.0, afterDeath.nextDouble());
    }
}
