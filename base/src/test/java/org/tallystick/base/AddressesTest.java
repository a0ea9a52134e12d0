package org.tallystick.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressesTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, false",
        "172.31.0.1, false",
        "192.168.1.1, false",
        "100.64.0.1, false",
        "127.0.0.1, false",
        "fd00::1, false",
        "[::1], false",
        "172.32.0.1, true",
        "100.128.0.1, true",
        "192.0.2.1, true",
        "2001:db8::1, true",
        "::ffff:192.0.2.1, true"
    })
    void shouldTellPublicAddressesFromPrivateOnes(String host, boolean isPublic) {
        assertEquals(isPublic, Addresses.isPublic(Addresses.of(host).get(0)));
    }

    @ParameterizedTest
    @CsvSource({
        "::, [::]",
        "fd00::1, [fd00::1]",
        "fd00:0:0:0:0:0:0:1, [fd00:0:0:0:0:0:0:1]",
        "::ffff:10.0.0.1, [::ffff:10.0.0.1]",
        "[::1], [::1]",
        "cafe:80, cafe:80",
        "fd00::1:20000, fd00::1:20000"
    })
    void shouldAddBracketsOnlyToAnIpv6Address(String host, String written) {
        assertEquals(written, Addresses.bracketed(host));
    }
}
