package org.tallystick.node.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.PeerArchive;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingEnd;
import org.tallystick.node.storage.StorageConfig;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.TestNode;

/** A node whose event stream ends before its snapshot gets what is missing from another's archive, or does not start. */
@Timeout(120)
@Tag("slow")
class EventRefillTest {
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);

    @TempDir
    static Path folder;

    private static StoredNode original;
    private static StoredNode foreign;

    private StoredNode copy;
    private StoredNode peer;
    private Recording events;
    private byte[] recorded;
    private long shorter;

    @BeforeAll
    static void run() {
        original = new StoredNode(folder.resolve("original"));
        try (TestNode node = TestNode.start(original.path)) {
            node.open().bid(1, 2_000).snapshot().bid(2_001, 100);
        }
        foreign = new StoredNode(folder.resolve("foreign"));
        try (TestNode node = TestNode.start(foreign.path)) {
            node.open(712).bid(1, 2_500);
        }
    }

    @BeforeEach
    void cut(TestInfo test) {
        String name = test.getTestMethod().orElseThrow().getName();
        copy = original.copyTo(folder.resolve(name));
        peer = original.copyTo(folder.resolve(name + "-peer"));
        events = copy.events();
        recorded = StoredRecording.read(events, 0, (int) StoredRecording.end(events));
        shorter = StoredRecording.frameBefore(events, 50_000);
        StoredRecording.cut(events, shorter);
    }

    @Test
    void shouldFetchWhatIsMissingFromAPeer() {
        try (PeerArchive archive = new PeerArchive(peer.archive())) {
            startAndTrade(archive.controlChannel());
        }

        assertWhole();
    }

    @Test
    void shouldFetchAllWhereTheEventStreamIsGone() {
        StoredRecording.cut(events, 0);
        try (PeerArchive archive = new PeerArchive(peer.archive())) {
            startAndTrade(archive.controlChannel());
        }

        assertWhole();
    }

    @Test
    void shouldAskTheNextPeerWhereOneIsAwayOrHasOtherEventsOrTooFew() {
        StoredNode shortPeer = original.copyTo(folder.resolve("shortPeer"));
        StoredRecording.cut(shortPeer.events(), StoredRecording.frameBefore(shortPeer.events(), 60_000));
        ArchiveCatalog catalog = ArchiveCatalog.read(shortPeer.archive());
        RecordingEnd.find(shortPeer.events(), 0, frames -> {}).repair(catalog, null);
        try (PeerArchive tooShort = new PeerArchive(shortPeer.archive());
                PeerArchive other = new PeerArchive(foreign.archive());
                PeerArchive right = new PeerArchive(peer.archive())) {
            startAndTrade(
                    "aeron:udp?endpoint=" + PeerArchive.freeEndpoint(),
                    tooShort.controlChannel(),
                    other.controlChannel(),
                    right.controlChannel());
        }

        assertWhole();
    }

    @Test
    void shouldRefuseToStartWhereNoPeerHasWhatIsMissing() {
        String away = "aeron:udp?endpoint=" + PeerArchive.freeEndpoint();
        try (PeerArchive other =
                new PeerArchive(foreign.copyTo(folder.resolve("foreignPeer")).archive())) {
            String message = assertThrows(RuntimeException.class, () -> startAndTrade(away, other.controlChannel()))
                    .getMessage();

            assertTrue(message.contains("the recorded event stream ends at " + shorter), message);
            assertTrue(message.contains("are missing, which the log cannot regenerate"), message);
            assertTrue(message.contains(away + ": "), message);
            assertTrue(message.contains("does not continue this stream"), message);
            assertTrue(message.contains("tally cluster reseed"), message);
        }
        assertEquals(shorter, StoredRecording.end(events), "nothing foreign was recorded");
    }

    private void startAndTrade(String... peers) {
        StorageConfig config =
                new StorageConfig(List.of(peers), PeerArchive.freeEndpoint(), PEER_TIMEOUT, StorageConfig.NO_LOSS, 2);
        try (TestNode node = TestNode.start(copy.path, config)) {
            node.join().bid(10_001, 10);
        }
    }

    private void assertWhole() {
        assertArrayEquals(recorded, StoredRecording.read(events, 0, recorded.length));
        assertTrue(StoredRecording.end(events) > recorded.length);
    }
}
