package org.tallystick.archive.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.RecordedMarket;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.RunningNode;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

@Timeout(120)
@Tag("process")
final class NodeListerTest {
    @TempDir
    private static Path recorded;

    @TempDir
    private Path folder;

    private NodeFolder node;

    @BeforeAll
    static void record() {
        try (RecordedMarket market = new RecordedMarket(recorded.resolve("node"), ClockMode.LOG)) {
            market.trade(1, 50).snapshot().trade(101, 50);
        }
    }

    @BeforeEach
    void copy() {
        open();
    }

    private void open() {
        Path copy = folder.resolve("node");
        node = Files.exists(copy)
                ? NodeFolder.open(copy)
                : NodeFolder.open(new StoredNode(recorded.resolve("node")).copyTo(copy).path);
    }

    private NodeListing list(boolean isEverything) {
        open();
        return NodeLister.list(
                node, isEverything, (stage, unit, done, total) -> assertTrue(done <= total, done + " of " + total));
    }

    @Test
    void shouldTellWhatANodeHas() {
        NodeListing listing = list(false);

        assertEquals(List.of(), listing.problems());
        assertTrue(listing.isGood());
        assertEquals("good, as far as ends and high-water marks show; --check reads everything", listing.health());
        assertFalse(listing.isLive());
        assertEquals(711, listing.clusterId());
        assertEquals(0, listing.memberId());
        assertTrue(listing.diskBytes() > 0);
        assertEquals(
                List.of("event stream", "Raft log"),
                listing.recordings().stream()
                        .map(NodeListing.RecordingLine::what)
                        .limit(2)
                        .toList());
        assertEquals(4, listing.recordings().size());
        assertEquals(1, listing.terms().size());
        assertEquals(0, listing.terms().get(0).leader());
        assertEquals(node.log().stopPosition(), listing.log().endPosition());
        assertEquals(node.committed(), listing.log().committed());
        assertTrue(listing.log().firstTimeNs() > 0);
        assertTrue(listing.log().lastTimeNs() > listing.log().firstTimeNs());
        assertEquals(node.events().stopPosition(), listing.events().endPosition());
        assertEquals(listing.mark().eventSeq(), listing.events().events());
        assertEquals(listing.mark().runningHash(), listing.events().runningHash());
        assertEquals(1, listing.snapshots().size());
        assertEquals("reads well", listing.snapshots().get(0).state());
    }

    @Test
    void shouldReadEverythingWhenToldTo() {
        NodeListing listing = list(true);

        assertEquals("good: everything was read", listing.health());
        assertTrue(listing.log().entries() > 200, "entries " + listing.log().entries());
        assertEquals(list(false).events(), listing.events());
    }

    @Test
    void shouldFindDamageInTheMiddleWhenItReadsEverything() {
        long early = frameAfter(node.events(), 0);
        StoredRecording.flip(node.events(), early + 40, 0);

        String health = list(true).health();
        assertTrue(health.startsWith("the event stream is damaged after " + early + ": "), health);
    }

    @Test
    void shouldSayThatTheEndIsMissing() {
        long cut = frameAfter(node.log(), node.log().stopPosition() - 2000);
        StoredRecording.cut(node.log(), cut);

        NodeListing listing = list(false);

        assertEquals(cut, listing.log().endPosition());
        assertEquals(
                List.of(
                        "recording " + node.log().id() + " (Raft log) can be read up to " + cut
                                + ", the archive's catalog says that it goes to "
                                + node.log().stopPosition(),
                        "the log ends at " + cut + ", but the high-water mark says that it was committed here up to "
                                + node.mark().logPosition()),
                listing.problems());
        assertTrue(listing.health().endsWith(" (and 1 more)"), listing.health());
    }

    @Test
    void shouldSayThatAFileIsMissing() throws IOException {
        Files.delete(node.events().segment(0));

        NodeListing listing = list(false);

        assertTrue(
                listing.problems()
                        .contains("recording " + node.events().id() + " lacks its file "
                                + node.events().segment(0).getFileName()),
                () -> listing.problems().toString());
    }

    @Test
    void shouldSayThatASnapshotIsDamaged() {
        LogEntries.Snapshot snapshot = node.snapshots().get(0);
        Recording recording = node.recording(snapshot.serviceRecordingId());
        StoredRecording.flip(recording, frameAfter(recording, 300) + 40, 0);

        NodeListing listing = list(false);

        assertTrue(listing.health()
                .startsWith("the snapshot at log position " + snapshot.logPosition() + " is damaged: "));
        assertTrue(listing.snapshots().get(0).state().startsWith("damaged: "));
    }

    @Test
    void shouldWriteJson() {
        String json = ListingJson.of(list(true));

        assertTrue(
                json.startsWith("{\"name\":\"" + folder.resolve("node") + "\",\"running\":false,\"good\":true,"), json);
        assertTrue(json.contains("\"clusterId\":\"00000000000002c7\",\"memberId\":0,"), json);
        assertTrue(json.contains("{\"id\":1,\"what\":\"Raft log\",\"beginPosition\":0,"), json);
        assertTrue(json.endsWith("\"problems\":[]}"), json);
        assertFalse(json.contains(",,"), json);
    }

    @Test
    void shouldListARunningNodeOverItsArchive() {
        try (RunningNode running = new RunningNode(folder.resolve("running"))) {
            running.bids(1, 100).snapshot();
            try (NodeArchive archive = NodeArchive.connect(ArchiveAddress.parse(running.archive()))) {
                NodeListing quick = NodeLister.list(archive, false, JobProgress.NONE);
                NodeListing whole = NodeLister.list(archive, true, JobProgress.NONE);

                assertEquals(List.of(), quick.problems());
                assertTrue(quick.isLive());
                assertEquals(711, quick.clusterId());
                assertEquals(NodeListing.UNKNOWN, quick.diskBytes());
                assertEquals(List.of(), quick.terms());
                assertEquals("reads well", quick.snapshots().get(0).state());
                assertNotNull(quick.log());
                assertEquals(1, whole.terms().size());
                assertTrue(whole.log().entries() > 100);
            }
        }
    }

    private long frameAfter(Recording recording, long position) {
        try (Frames frames = node.frames(recording, 0, Long.MAX_VALUE)) {
            while (frames.next()) {
                if (frames.position() > position) {
                    return frames.position();
                }
            }
        }
        throw new AssertionError("no frame after " + position);
    }
}
