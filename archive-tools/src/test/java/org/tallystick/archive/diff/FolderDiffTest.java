package org.tallystick.archive.diff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.EventFrames;
import org.tallystick.archive.replay.RecordedMarket;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.node.storage.Recording;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

/** The records of two nodes, byte for byte. */
@Tag("slow")
class FolderDiffTest {
    @TempDir
    private static Path shared;

    private static StoredNode stored;

    @TempDir
    private Path folder;

    private StoredNode copy;

    @BeforeAll
    static void record() {
        stored = new StoredNode(shared.resolve("node"));
        try (RecordedMarket market = new RecordedMarket(stored.path, ClockMode.FLOW)) {
            market.trade(1, 100).snapshot().trade(200, 100).hash();
        }
    }

    private NodeFolder copied() {
        copy = stored.copyTo(folder.resolve("copy"));
        return NodeFolder.open(copy.path);
    }

    private FolderDiffResult compare() {
        try (NodeFolder first = NodeFolder.open(stored.path);
                NodeFolder second = NodeFolder.open(copy.path)) {
            return FolderDiff.compare(first, second, JobProgress.NONE);
        }
    }

    private static FolderDiffResult.Part part(FolderDiffResult result, String name) {
        return result.parts().stream()
                .filter(part -> part.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldFindNothingInACopy() {
        copied();

        FolderDiffResult result = compare();

        assertTrue(result.isSame(), result::toString);
        assertTrue(part(result, "log").same() > 500);
        assertTrue(part(result, "events").same() > 500);
        assertEquals(
                NodeFolder.open(stored.path).events().stopPosition(),
                part(result, "events").sameEnd());
        assertEquals(3, result.parts().size());
        assertNull(result.parts().get(2).difference());
        assertEquals(List.of(), result.notes());
    }

    @Test
    void shouldTellTheFirstEventThatDiffers() {
        NodeFolder node = copied();
        long at = StoredRecording.find(
                node.events(), EventFrames.holding(event -> event.templateId() == TradeDecoder.TEMPLATE_ID));
        StoredRecording.forge(node.events(), at, data -> {
            EventFrame frame = new EventFrame().wrap(data, 0, data.capacity());
            while (frame.next() && frame.templateId() != TradeDecoder.TEMPLATE_ID) {
                // To the trade.
            }
            data.putLong(frame.block() + TradeDecoder.priceEncodingOffset(), 4_711, ByteOrder.LITTLE_ENDIAN);
        });

        FolderDiffResult result = compare();

        assertFalse(result.isSame());
        FolderDiffResult.Part events = part(result, "events");
        assertEquals(at, events.sameEnd());
        assertTrue(events.difference().contains(": Trade.price (byte "), events.difference());
        assertTrue(events.difference().contains(" of the frame): first 9"), events.difference());
        assertTrue(events.difference().contains(", second 4711"), events.difference());
        assertTrue(events.difference().contains(" TRADE #1 ABC 7 @ 47.11 "), events.difference());
        assertEquals(events.moreOfFirst(), events.moreOfSecond());
        assertTrue(events.moreOfFirst() > 100);
        assertNull(part(result, "log").difference());
    }

    @Test
    void shouldTellTheFirstEntryThatDiffers() {
        NodeFolder node = copied();
        int[] entry = new int[1];
        long at = StoredRecording.find(node.log(), data -> ++entry[0] == 60);
        StoredRecording.forge(node.log(), at, data -> data.putByte(50, (byte) (data.getByte(50) ^ 1)));

        FolderDiffResult.Part log = part(compare(), "log");

        assertEquals(59, log.same());
        assertEquals(at, log.sameEnd());
        assertTrue(log.difference().startsWith(String.format("at position %,d: first \"", at)), log.difference());
        assertTrue(log.difference().endsWith("; byte 50 of the entry is the first that differs"), log.difference());
        assertFalse(log.isUncommitted());
    }

    @Test
    void shouldTellWhatOneHasMoreThanTheOther() {
        NodeFolder node = copied();
        long at = StoredRecording.find(node.events(), EventFrames.holding(event -> event.seq() > 300));
        StoredRecording.cut(node.events(), at);

        FolderDiffResult result = compare();

        assertTrue(result.isSame() && result.hasCommonPart(), "as far as both have something");
        FolderDiffResult.Part events = part(result, "events");
        assertEquals(at, events.sameEnd());
        assertEquals(0, events.moreOfSecond());
        assertTrue(events.moreOfFirst() > 100, events::toString);
        assertTrue(String.join("\n", result.lines()).contains("  after it the first has "));
    }

    @Test
    void shouldTellASnapshotThatDiffers() {
        NodeFolder node = copied();
        Recording snapshot = node.recording(node.snapshots().get(0).serviceRecordingId());
        long[] last = new long[1];
        int[] messages = new int[1];
        last[0] = StoredRecording.find(snapshot, data -> ++messages[0] == 3);
        StoredRecording.forge(snapshot, last[0], data -> data.putByte(20, (byte) (data.getByte(20) ^ 1)));

        FolderDiffResult result = compare();

        assertFalse(result.isSame());
        assertEquals(2, result.parts().get(2).same());
        assertEquals("at position " + last[0], result.parts().get(2).difference());
    }

    @Test
    void shouldSayThatARecordIsDamaged() {
        NodeFolder node = copied();
        StoredRecording.flip(node.log(), StoredRecording.find(node.log(), data -> true) + 40, 0);

        FolderDiffResult result = compare();

        assertFalse(result.isSame());
        assertTrue(part(result, "log").damageOfSecond().startsWith("the checksum of the frame at 0"), result::toString);
    }
}
