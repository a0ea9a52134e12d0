package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.driver.PinnedThreads;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.throttle.MessageRates;

class MachineCheckTest {
    private static final int BASE_PORT = TestPorts.next();

    @TempDir
    private Path folder;

    @Test
    void shouldTakeFreePortsOnLoopback() {
        assertDoesNotThrow(() -> check(List.of(new Member("localhost", BASE_PORT))));
    }

    @Test
    void shouldNameAPortThatIsTaken() throws SocketException {
        InetSocketAddress taken = new InetSocketAddress(InetAddress.getLoopbackAddress(), BASE_PORT + 3);
        try (DatagramSocket socket = new DatagramSocket(taken)) {
            assertEquals(BASE_PORT + 3, socket.getLocalPort());
            assertRefused("UDP port " + (BASE_PORT + 3), new Member("localhost", BASE_PORT));
        }
    }

    @Test
    void shouldRefusePortsThatTheSystemGivesToAnybody() {
        assertRefused("choose lower ones", new Member("localhost", 65_000));
    }

    @Test
    void shouldRefuseMembersThatSharePorts() {
        assertRefused(
                "member 1 at localhost:" + (BASE_PORT + 4) + " shares port " + (BASE_PORT + 4),
                new Member("localhost", BASE_PORT),
                new Member("localhost", BASE_PORT + 4));
    }

    @Test
    void shouldRefuseAnOpenNetworkUnlessToldOtherwise() {
        assertRefused("not a loopback address", new Member("0.0.0.0", BASE_PORT));
        // The settings alone: nothing is bound.
        InetAddress any = new InetSocketAddress(0).getAddress();
        NodeConfig.Builder open = NodeConfig.builder(folder)
                .member(0, List.of(new Member("0.0.0.0", BASE_PORT)))
                .isOpenNetwork(true);
        String refusal = assertThrows(IllegalStateException.class, () -> MachineCheck.checkAddresses(open.build(), any))
                .getMessage();
        assertTrue(refusal.contains("bootstrapKey is not set") && refusal.contains("tally keys new"), refusal);

        SigningKey key = SigningKey.generate();
        NodeConfig keyed = open.access(new AccessConfig(null, List.of(key.publicKey()), key, MessageRates.DEFAULT))
                .build();
        assertDoesNotThrow(() -> MachineCheck.checkAddresses(keyed, any));
        assertTrue(keyed.access().areKeysRequired(keyed.self()));
        assertDoesNotThrow(() -> MachineCheck.checkAddresses(
                open.access(new AccessConfig(false, List.of(), null, MessageRates.DEFAULT))
                        .build(),
                any));
    }

    @Test
    void shouldReadTheCoresOfThisProcess() {
        assertEquals(List.of(0, 1, 2, 3, 8), PinnedThreads.parse("0-3,8"));
        assertTrue(assertThrows(IllegalStateException.class, () -> PinnedThreads.on(List.of(0, 1)))
                .getMessage()
                .contains("5 are needed"));
    }

    private void assertRefused(String message, Member... members) {
        IllegalStateException refusal = assertThrows(IllegalStateException.class, () -> check(List.of(members)));
        assertTrue(refusal.getMessage().contains(message), refusal.getMessage());
    }

    private void check(List<Member> members) {
        MachineCheck.check(NodeConfig.builder(folder).member(0, members).build(), folder.resolve("aeron"), null);
    }
}
