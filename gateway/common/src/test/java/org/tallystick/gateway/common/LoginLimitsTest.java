package org.tallystick.gateway.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Failed logins cost time, and lock nobody out. */
@Timeout(60)
final class LoginLimitsTest {
    private final LoginLimits limits = new LoginLimits(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), 8);

    @Test
    void shouldPenalizeOnlyTheAddressThatKeepsFailing() {
        assertEquals(
                5, IntStream.range(0, 15).filter(i -> limits.onFailure("a")).count());
        assertFalse(limits.onFailure("b"));
    }

    @Test
    void shouldCountAnIpv6NetworkAsOneAddress() {
        assertEquals("2001:db8:0:1::/64", LoginLimits.origin(new InetSocketAddress("2001:db8:0:1::7", 1)));
        assertEquals("192.0.2.1", LoginLimits.origin(new InetSocketAddress("192.0.2.1", 1)));
    }

    @Test
    void shouldDropOnlyTheChecksOfAFlood() {
        CompletableFuture<Boolean> gate = new CompletableFuture<>();
        limits.verifyInTurn("a", "flooder", gate::join);
        CompletableFuture<Boolean> neighbour = limits.verifyInTurn("a", "neighbour", gate::join);
        CompletableFuture<Boolean> remote = limits.verifyInTurn("b", "flooder", gate::join);
        List<CompletableFuture<Boolean>> flood = IntStream.range(0, 100)
                .mapToObj(i -> limits.verifyInTurn("a", "flooder", gate::join))
                .toList();
        gate.complete(true);

        assertTrue(neighbour.join() && remote.join());
        assertEquals(6, flood.stream().filter(CompletableFuture::join).count());
    }
}
