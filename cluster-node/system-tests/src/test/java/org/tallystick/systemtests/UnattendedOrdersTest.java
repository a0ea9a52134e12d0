package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.types.Side;

/** A dark order, an alert and a request key outlive their client, a start from a snapshot, and the leader. */
@Timeout(300)
@Tag("slow")
class UnattendedOrdersTest {
    private static final int ABC = TestClient.INSTRUMENT;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    @Test
    void shouldTriggerOnceUnderALeaderThatKnowsThemFromASnapshot() {
        TestCluster cluster = clusters.start(3, how -> how);
        try (TestClient owner = cluster.client()) {
            owner.openMarket();
            TestSession gone = owner.attach(CancelOnDisconnectTest.session(Duration.ZERO));
            owner.send("the dark order", () -> darkOrder(gone.session()));
            owner.send(
                    "the alert",
                    () -> gone.session().alert().on(ABC).whenAtOrBelow(900).send());
            owner.order(gone, 2, Side.BUY, 800);
        }
        cluster.snapshot();
        int leader = cluster.awaitLeader();
        cluster.restart((leader + 1) % 3);
        cluster.restart((leader + 2) % 3);
        int stopped = cluster.stopLeader();
        cluster.awaitLeader();

        TestClient other = cluster.client();
        TestSession main = other.attach("other");
        cluster.awaitEvents(other, main, "CANCEL_WINDOW_ENDED", 1);
        other.send("the same dark order", () -> darkOrder(main.session()));
        other.order(main, 3, Side.SELL, 902);
        other.order(main, 4, Side.SELL, 900);
        other.order(main, 5, Side.BUY, 900);

        List<String> lines = cluster.events(other.hash(main)).lines();
        for (String text : List.of(
                " DISCONNECT",
                "DUPLICATE_REQUEST",
                " TRIGGERED #1 ",
                "10 @ 9.02 buy=1 sell=3",
                "ALERT_TRIGGERED #1 ")) {
            assertEquals(1, lines.stream().filter(line -> line.contains(text)).count(), () -> text + " in " + lines);
        }
        cluster.restart(stopped);
        cluster.awaitAllHave(other.hash(main));
        cluster.assertSameRecords();
    }

    private static long darkOrder(ExchangeSession session) {
        return session.once(
                1, 2, 3, session.order(ABC).id(1).buy(10).whenAtOrBelow(900).offset(2)::send);
    }
}
