package org.tallystick.client.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayAddressTest {
    @Test
    void shouldReadListsAsPeopleWriteThem() {
        assertEquals(
                "tls://a:9880,b.example:1,[::1]:9880,[::2]:7",
                GatewayAddress.parse(" TLS://a, tls://B.example:1/,[::1],[::2]:7,a:9880")
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a:1",
                "https://a",
                "tls://",
                "tls://a,",
                "tls://a:0",
                "tls://a:65536",
                "tls://a:x",
                "tls://::1",
                "tls://[a]",
                "tls://a,tcp://b",
                "tls://a/b",
                "tls://me@a"
            })
    void shouldRefuseAnythingElse(String text) {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> GatewayAddress.parse(text))
                .getMessage()
                .startsWith("'" + text + "' is not"));
    }

    @Test
    void shouldTravelInAChannel() {
        GatewayAddress address = GatewayAddress.parse("tls://a,[::1]").with(Path.of("My CA+,&shard=1.pem"), -5, 3);
        assertEquals(address, GatewayAddress.ofChannel(address.channel()));
    }
}
