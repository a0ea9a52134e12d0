package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.node.internal.JdkDatagrams;
import org.tallystick.node.local.TestPorts;

final class KnownSendersTest {
    private final KnownSenders known = new KnownSenders(2);
    private int port = TestPorts.next();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(64);
    private final List<DatagramChannel> sockets = new ArrayList<>();
    private DatagramChannel receiver;

    @BeforeEach
    void listen() throws IOException {
        assumeTrue(Object.class.getModule().isOpen("sun.nio.ch", getClass().getModule()), KnownSenders.FLAG);
        assumeTrue(JdkDatagrams.CHECKED_JAVAS.contains(Runtime.version().feature()));
        assertTrue(KnownSenders.isPossible());
        receiver = open();
        receiver.configureBlocking(false);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(sockets);
    }

    @Test
    void shouldKeepTheAddressesOfSendersThatTakeTurns() throws IOException {
        DatagramChannel one = open();
        DatagramChannel other = open();
        InetSocketAddress ofOne = pass(one, "first");
        InetSocketAddress ofOther = pass(other, "second");
        assertSame(ofOne, pass(one, ""));
        assertSame(ofOther, pass(other, "fourth"));
    }

    @Test
    void shouldForgetSendersWhereThereAreTooMany() throws IOException {
        DatagramChannel one = open();
        InetSocketAddress before = pass(one, "first");
        for (int i = 0; i < 2; i++) {
            pass(open(), "other");
        }
        assertNotSame(before, pass(one, "again"));
    }

    @Test
    void shouldGiveNothingOfASocketThatIsEmptyOrClosed() throws IOException {
        assertNull(known.receive(receiver, buffer));
        receiver.close();
        assertNull(known.receive(receiver, buffer));
    }

    private DatagramChannel open() throws IOException {
        DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET);
        sockets.add(socket);
        return socket.bind(new InetSocketAddress("127.0.0.1", port++));
    }

    private InetSocketAddress pass(DatagramChannel from, String text) throws IOException {
        from.send(StandardCharsets.US_ASCII.encode(text), receiver.getLocalAddress());
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        InetSocketAddress sender;
        while ((sender = known.receive(receiver, buffer)) == null) {
            assertTrue(System.nanoTime() - deadlineNs < 0, "in time");
        }
        assertEquals(from.getLocalAddress(), sender);
        assertEquals(text, StandardCharsets.US_ASCII.decode(buffer.flip()).toString());
        return sender;
    }
}
