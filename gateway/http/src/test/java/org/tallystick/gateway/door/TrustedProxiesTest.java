package org.tallystick.gateway.door;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which address a request has, by its peer and its headers. */
class TrustedProxiesTest {
    private static final List<String> PROXIES = List.of("10.0.0.0/9", "127.0.0.1", "fd00::/64");

    /** Columns: the header that is named, the peer, Forwarded, X-Forwarded-For, the client. An ampersand begins a new line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | 10.0.0.1   | | | 10.0.0.1
            | 10.128.0.1 | for=192.0.2.1 | 192.0.2.1 | 10.128.0.1
            | 10.127.0.1 | | 192.0.2.1 | 192.0.2.1
            | fd00::1    | | 192.0.2.1:4711 | 192.0.2.1
            | fd00:0:0:1::1 | | 192.0.2.1 | fd00:0:0:1::1
            | 10.0.0.1   | | 192.0.2.9, 192.0.2.1, 10.0.0.2 | 192.0.2.1
            | 10.0.0.1   | | 10.0.0.3, 192.0.2.1 | 192.0.2.1
            | 10.0.0.1   | | 192.0.2.9 & 192.0.2.1 | 192.0.2.1
            | 10.0.0.1   | | 10.0.0.3,,10.0.0.2, | 10.0.0.3
            | 10.0.0.1   | | "open, 192.0.2.1 | 192.0.2.1
            | 10.0.0.1   | | 2001:DB8:0::1 | 2001:db8::1
            | 10.0.0.1   | | [2001:db8::1]:4711 | 2001:db8::1
            | 10.0.0.1   | | 192.0.2.1, ::ffff:10.0.0.2 | 192.0.2.1
            | 10.0.0.1   | | 192.0.2.9, unknown, 10.0.0.2 | 10.0.0.2
            | 10.0.0.1   | | 192.0.2.9, localhost | 10.0.0.1
            | 10.0.0.1   | | 192.0.2.256 | 10.0.0.1
            | 10.0.0.1   | | 1234 | 10.0.0.1
            | 10.0.0.1   | | 1:2:3 | 10.0.0.1
            | 10.0.0.1   | proto=https;For=192.0.2.1;by=10.0.0.1 | | 192.0.2.1
            | 10.0.0.1   | for=192.0.2.9, for="[2001:db8::1]:_port", for="10.0.0.2:80" | | 2001:db8::1
            | 10.0.0.1   | for="192.0.2.9, for=192.0.2.1 | | 192.0.2.1
            | 10.0.0.1   | for=192.0.2.1;host="a\\",for=192.0.2.9;b" | | 192.0.2.1
            | 10.0.0.1   | for=192.0.2.9, for=_hidden | | 10.0.0.1
            | 10.0.0.1   | for=192.0.2.9, proto=https | | 10.0.0.1
            | 10.0.0.1   | for=192.0.2.9;for=192.0.2.1 | | 10.0.0.1
            | 10.0.0.1   | for=192.0.2.1 | 192.0.2.1 | 192.0.2.1
            | 10.0.0.1   | for=192.0.2.9 | 192.0.2.1 | 10.0.0.1
            | 10.0.0.1   | for=unknown | 192.0.2.9 | 10.0.0.1
            x-forwarded-for | 10.0.0.1 | for=192.0.2.9 | 192.0.2.1 | 192.0.2.1
            X-Forwarded-For | 10.0.0.1 | for=192.0.2.9 | | 10.0.0.1
            Forwarded | 10.0.0.1 | for=192.0.2.1 | 192.0.2.9 | 192.0.2.1
            """)
    void shouldTakeTheFirstAddressFromTheRightThatIsNoProxy(
            String header, String peer, String forwarded, String listed, String client) throws UnknownHostException {
        HttpFields.Mutable headers = HttpFields.build();
        add(headers, "Forwarded", forwarded);
        add(headers, "X-Forwarded-For", listed);

        assertEquals(
                InetAddress.getByName(client),
                TrustedProxies.of(PROXIES, header).client(InetAddress.getByName(peer), headers));
    }

    private static void add(HttpFields.Mutable headers, String name, String lines) {
        for (String line : lines == null ? new String[0] : lines.split(" & ")) {
            headers.add(name, line);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "", "10.0.0.0/33", "10.0.0.0/", "10.0.0/8", "::/129", "10.0.0.1:80"})
    void shouldRefuseWhatIsNoAddressOrRange(String proxy) {
        String message = assertThrows(IllegalArgumentException.class, () -> TrustedProxies.of(List.of(proxy), null))
                .getMessage();
        assertTrue(message.startsWith("--trusted-proxy " + proxy + ": expected"), message);
    }

    @Test
    void shouldRefuseAHeaderThatCannotCount() {
        assertThrows(IllegalArgumentException.class, () -> TrustedProxies.of(PROXIES, "X-Real-IP"));
        assertThrows(IllegalArgumentException.class, () -> TrustedProxies.of(List.of(), "Forwarded"));
    }
}
