package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NamedTargetTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final InetSocketAddress OLD = new InetSocketAddress("127.0.0.2", 7);
    private static final InetSocketAddress NEW = new InetSocketAddress("127.0.0.3", 7);

    private final NamedTarget target = NamedTarget.of("peer.test:7", OLD, 0);

    private InetSocketAddress heardAt(long nowNs, InetSocketAddress named) {
        target.onStatus(OLD, nowNs);
        return target.move(name -> named.getAddress(), nowNs);
    }

    @Test
    void shouldFollowTheNameOfAReceiverThatIsSilent() {
        assertNull(heardAt(SECOND, NEW));

        assertEquals(NEW, target.move(name -> NEW.getAddress(), SECOND + NamedTarget.SILENCE_NS));
        assertNull(target.move(name -> NEW.getAddress(), 5 * SECOND));
    }

    @Test
    void shouldStayWithAReceiverThatAnswersWhileNameServersDisagree() {
        for (int second = 1; second < 60; second++) {
            assertNull(heardAt(second * SECOND, second % 5 == 0 ? OLD : NEW));
        }
    }

    @Test
    void shouldLeaveAProcessThatHasInheritedTheAddress() {
        assertNull(heardAt(NamedTarget.PATIENCE_NS - SECOND, NEW));

        assertEquals(NEW, heardAt(NamedTarget.PATIENCE_NS, NEW));
    }

    @Test
    void shouldFindAReceiverWhoseNameWasUnknown() {
        NamedTarget unknown = NamedTarget.of("peer.test:7", InetSocketAddress.createUnresolved("peer.test", 7), 0);

        assertNull(unknown.move(name -> null, 1));
        assertEquals(NEW, unknown.move(name -> NEW.getAddress(), 2));
    }

    @Test
    void shouldNotLookUpWhatCannotMove() {
        assertNull(NamedTarget.of("127.0.0.2:7", OLD, 0));
        assertNull(NamedTarget.of("[::1]:7", OLD, 0));
        assertNull(NamedTarget.of("localhost:7", OLD, 0));
    }
}
