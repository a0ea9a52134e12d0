package org.tallystick.engine.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.request.KeyedRequest;
import org.tallystick.testing.Seeded;

/** The window against a plain list, with bounds so small that each is reached often. */
class RequestWindowTest {
    private record Kept(int participantId, long keyHigh, long keyLow, long timeNs) {}

    @Test
    void shouldKeepWhatAPlainListKeeps() {
        Random random = new Random(Seeded.seed(1));
        RequestWindow window = new RequestWindow(8, 16, 40, 7);
        List<Kept> expected = new ArrayList<>();
        KeyedRequest request = new KeyedRequest();
        request.reason = RejectReason.NONE;
        long nowNs = 0;
        for (int step = 0; step < 10_000; step++) {
            nowNs += random.nextInt(40) == 0 ? random.nextInt(50) : 1;
            Kept next =
                    new Kept(1 + random.nextInt(1 + random.nextInt(4)), random.nextInt(4), random.nextInt(6), nowNs);
            window.expire(nowNs, Long.MAX_VALUE);
            expected.removeIf(kept -> next.timeNs - kept.timeNs >= 40);
            request.participantId = next.participantId;
            request.keyHigh = next.keyHigh;
            request.keyLow = next.keyLow;
            request.timeNs = nowNs;
            boolean isKnown = expected.stream()
                    .anyMatch(
                            kept -> next.equals(new Kept(kept.participantId, kept.keyHigh, kept.keyLow, next.timeNs)));
            assertEquals(isKnown, window.find(request));
            if (!isKnown) {
                window.add(request);
                expected.add(next);
                List<Kept> most = Collections.max(
                        expected.stream()
                                .collect(Collectors.groupingBy(Kept::participantId, TreeMap::new, Collectors.toList()))
                                .values(),
                        Comparator.comparingInt(List::size));
                if (most.size() > 8 || expected.size() > 16) {
                    expected.remove(most.get(0));
                }
            }
            List<Kept> found = new ArrayList<>();
            window.forEach(each -> found.add(new Kept(each.participantId, each.keyHigh, each.keyLow, each.timeNs)));
            assertEquals(expected, found, "step " + step);
        }
    }
}
