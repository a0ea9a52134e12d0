package org.tallystick.gateway.fix.socket;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.apache.mina.core.session.DummySession;
import org.junit.jupiter.api.Test;

final class ClosedSocketTest {
    @Test
    void shouldIgnoreAnEmptyWriteThatIsReportedAfterTheClose() {
        DummySession session = new DummySession();
        session.setRemoteAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
        FixSocket socket = new FixSocket(session);
        socket.discardInput();
        socket.onClosed();

        assertDoesNotThrow(socket::onSent);
    }
}
