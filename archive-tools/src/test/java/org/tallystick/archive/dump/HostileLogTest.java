package org.tallystick.archive.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.AeronCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.replay.RecordedMarket;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.node.RunningFile;
import org.tallystick.testing.Polling;

/** A client that sends what no client library sends, to a real node. */
@Timeout(60)
final class HostileLogTest {
    private static final int LONGEST = 1_500_000;

    @TempDir
    private Path folder;

    @Test
    void shouldShowMessagesOfAnyLength() {
        int[] lengths = {1, 7, 8, 1024, 100_000, LONGEST};
        try (RecordedMarket market = new RecordedMarket(folder, ClockMode.LOG)) {
            AeronCluster client = connect(market);
            UnsafeBuffer bytes = new UnsafeBuffer(new byte[LONGEST]);
            for (int length : lengths) {
                until(market, () -> client.offer(bytes, 0, length) > 0);
            }
            market.hash();
            until(market, () -> market.exchange().poll() == 0);
            client.close();
            market.hash();
        }

        try (NodeFolder node = NodeFolder.open(folder)) {
            DumpFilter refused = new DumpFilter().rejectReason("any").type("message");
            List<String> lines = DumpedDay.words(DumpedDay.commands(node, DumpFormat.TEXT, refused));
            assertEquals(lengths.length, lines.size());
            for (int i = 0; i < lengths.length; i++) {
                assertTrue(lines.get(i).contains(" REFUSED "), lines.get(i));
                assertTrue(lines.get(i).contains(" length=" + lengths[i] + " bytes=00"), lines.get(i));
            }
            try (LogReplay replay = LogReplay.fromBeginning(node, node.committed(), FrameHandler.NONE)) {
                while (replay.next()) {
                    // To the end.
                }
                assertNull(replay.damage());
            }
        }
    }

    /** Terms as long as the log's, so that messages may be as long as the log takes. */
    private AeronCluster connect(RecordedMarket market) {
        String aeronFolder =
                RunningFile.read(folder).orElseThrow().aeronFolder().toString();
        AeronCluster.AsyncConnect connecting = AeronCluster.asyncConnect(new AeronCluster.Context()
                .aeronDirectoryName(aeronFolder)
                .ingressChannel("aeron:ipc?term-length=16m")
                .egressChannel(StatedSchema.addTo("aeron:ipc")));
        AeronCluster[] connected = new AeronCluster[1];
        until(market, () -> (connected[0] = connecting.poll()) != null);
        return connected[0];
    }

    private static void until(RecordedMarket market, BooleanSupplier condition) {
        Polling.await(condition, () -> market.exchange().poll());
    }
}
