package org.tallystick.node.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class LocalFeedTest {
    @Test
    void shouldEndAMinuteAfterTheLastNodeWasSeen() {
        AtomicBoolean hasNodes = new AtomicBoolean(true);
        LocalFeed.Lifetime lifetime = new LocalFeed.Lifetime(() -> true, hasNodes::get);
        long seenNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        assertEquals(Optional.empty(), lifetime.reasonToEnd(seenNs));
        hasNodes.set(false);
        assertEquals(Optional.empty(), lifetime.reasonToEnd(seenNs + TimeUnit.SECONDS.toNanos(59)));
        assertEquals(
                Optional.of("no node has run for a minute"),
                lifetime.reasonToEnd(seenNs + TimeUnit.SECONDS.toNanos(60)));
    }
}
