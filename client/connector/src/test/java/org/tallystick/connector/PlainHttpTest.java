package org.tallystick.connector;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PlainHttpTest {
    @Test
    void shouldRefuseAPlainAddressBeyondLoopbackBeforeAnyRequest() {
        List<URI> gateways = List.of(URI.create("http://[::1]:8080"), URI.create("http://10.0.0.1:8080"));
        HttpCredentials unused = (method, target, body) -> {
            throw new AssertionError("a request was prepared");
        };
        String refusal = assertThrows(IllegalArgumentException.class, () -> HttpVenue.connect(gateways, unused))
                .getMessage();
        assertTrue(refusal.startsWith("http://10.0.0.1:8080 is not loopback"), refusal);
    }
}
