package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.archive.backup.BackupJob;
import org.tallystick.archive.backup.BackupSources;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.embedded.RemoteExchange;

/** Readers leave the leader to its orders. */
@Timeout(300)
@Tag("slow")
class ReadersTest {
    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private final List<Reader> readers = new ArrayList<>();
    private TestCluster cluster;
    private TestClient client;
    private TestSession session;

    @Test
    void shouldReadFromFollowersBeforeAndAfterAnElection() throws IOException {
        cluster = clusters.start(3);
        client = cluster.client();
        session = client.openMarket();
        backUpTwiceBeginningWithTheLeader();
        int leader = cluster.awaitLeader();
        try (RemoteExchange exchange = RemoteExchange.at(cluster.members()).open();
                Reader ofLeader = new Reader(exchange.eventStreamConfig(), leader);
                Reader ofNext = new Reader(exchange.eventStreamConfig(), leader + 1);
                Reader paced = new Reader(exchange.eventStreamConfig().paced(), leader + 2)) {
            tradeUntil("the reader has left the leader", () -> ofLeader.isOnFollower() && ofLeader.hasCaughtUp);
            assertFalse(ofLeader.wasInterrupted, "a move is no loss of a node");
            assertAllRead();

            // This one has just moved, and would rest on a new leader.
            readers.remove(ofLeader);
            cluster.stopLeader();
            cluster.awaitLeader();
            tradeUntil("both read from the last follower", () -> ofNext.isOnFollower() && paced.isOnFollower());
            assertAllRead();
        }
    }

    private void backUpTwiceBeginningWithTheLeader() throws IOException {
        List<ArchiveAddress> archives = new ArrayList<>(cluster.members().stream()
                .map(member -> ArchiveAddress.of(member, null))
                .toList());
        Collections.rotate(archives, -cluster.awaitLeader());
        try (BackupSources sources = new BackupSources(List.of(), archives);
                BackupWriter writer = BackupWriter.open(clusters.folder().resolve("backup"))) {
            BackupJob job = new BackupJob(writer, sources, JobProgress.NONE, (backup, result) -> {});
            for (ArchiveAddress expected : archives.subList(0, 2)) {
                client.bids(session, session.accepted().size() + 1L, 10);
                cluster.awaitAllHave(client.hash(session));
                job.once();
                assertEquals(expected.toString(), job.status().newest().source());
            }
        }
    }

    /** Keeps an order in flight, so that a follower is often behind the leader's readers. */
    private void tradeUntil(String what, BooleanSupplier condition) {
        long[] sent = {session.accepted().size()};
        client.await(what, () -> {
            if (sent[0] == session.accepted().size()) {
                sent[0] += client.tryBids(session, sent[0] + 1, 1);
            }
            readers.forEach(Reader::poll);
            return condition.getAsBoolean();
        });
        client.awaitAnswers(session);
    }

    private void assertAllRead() {
        long last = client.hash(session);
        for (Reader reader : readers) {
            client.await("event " + last + " is read", () -> {
                readers.forEach(Reader::poll);
                return reader.seqs.size() >= last;
            });
            assertEquals(LongStream.rangeClosed(1, reader.seqs.size()).boxed().toList(), reader.seqs);
        }
    }

    private final class Reader implements EventHandler, EventStreamListener, AutoCloseable {
        private final List<Long> seqs = new ArrayList<>();
        private final List<String> archives;
        private final EventStreamReader events;
        private int node = -1;
        private boolean hasCaughtUp;
        private boolean hasLostNode;

        /** Whether it has stopped being caught up without the loss of a node. */
        private boolean wasInterrupted;

        Reader(EventStreamConfig config, int firstNode) {
            assertTrue(config.prefersFollowers());
            archives = config.archives();
            List<String> order = new ArrayList<>(archives);
            Collections.rotate(order, -firstNode);
            events = new EventStreamReader(config.archives(order), this, this);
            readers.add(this);
        }

        void poll() {
            events.poll();
            wasInterrupted |= hasCaughtUp && !hasLostNode && !events.isCaughtUp();
            hasCaughtUp |= events.isCaughtUp();
        }

        boolean isOnFollower() {
            return node >= 0 && !cluster.node(node).isLeader();
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            seqs.add(seq);
        }

        @Override
        public void onNode(String archive, long position) {
            node = archives.indexOf(archive);
        }

        @Override
        public void onNodeLost(String archive, String detail) {
            node = -1;
            hasLostNode = true;
        }

        @Override
        public void close() {
            events.close();
        }
    }
}
