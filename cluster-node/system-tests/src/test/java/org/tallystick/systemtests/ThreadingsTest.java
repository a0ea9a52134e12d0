package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.node.Threading;

/** Three nodes replicate with each threading besides the default, which the other tests use. */
@Timeout(300)
@Tag("slow")
class ThreadingsTest {
    private static final int ORDERS = 100;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    @ParameterizedTest
    @CsvSource({"LOCAL, ''", "QUIET, ''", "DEDICATED, '0,0,0,1,1'"})
    void shouldReplicateEveryOrder(Threading threading, String cpus) {
        TestCluster cluster = clusters.start(3, how -> how.threading(threading).setting("cpus", cpus));
        TestClient client = cluster.client();
        TestSession session = client.openMarket();

        client.bids(session, 1, ORDERS);

        assertEquals(LongStream.rangeClosed(1, ORDERS).boxed().toList(), session.accepted());
        cluster.awaitAllHave(client.hash(session));
        cluster.assertSameRecords();
    }
}
