package org.tallystick.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.TestNode;

@Timeout(60)
@Tag("slow")
class RecordingPurgeTest {
    @TempDir
    Path folder;

    @Test
    void shouldAskAgainWhereTheArchiveRefused() {
        List<String> said = new ArrayList<>();
        try (TestNode node = TestNode.start(folder);
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(node.node.aeronFolder())
                        .useConductorAgentInvoker(true)
                        .awaitingIdleStrategy(node.idle));
                AeronArchive archive = AeronArchive.connect(context(aeron, node, 9000));
                RecordingPurge purge = new RecordingPurge(context(aeron, node, 9001), said::add)) {
            Publication recorded = archive.addRecordedPublication(CommonContext.IPC_CHANNEL, 9002);
            long recordingId = awaitRecording(node, aeron, recorded.sessionId());
            StoredNode stored = new StoredNode(folder);

            purge.add(recordingId);
            await(node, aeron, purge, () -> !said.isEmpty());
            assertNotNull(stored.recording(recordingId), "what is being recorded stays");

            archive.stopRecording(recorded);
            await(node, aeron, purge, () -> stored.recording(recordingId) == null);
            assertEquals(List.of("an old snapshot stays for now: cannot purge active recording " + recordingId), said);
        }
    }

    private static AeronArchive.Context context(Aeron aeron, TestNode node, int responseStreamId) {
        return new AeronArchive.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .controlResponseChannel(CommonContext.IPC_CHANNEL)
                .controlResponseStreamId(responseStreamId)
                .idleStrategy(node.idle);
    }

    private static long awaitRecording(TestNode node, Aeron aeron, int sessionId) {
        int[] counterId = {CountersReader.NULL_COUNTER_ID};
        node.await(() -> {
            counterId[0] = RecordingPos.findCounterIdBySession(aeron.countersReader(), sessionId, 0);
            return counterId[0] != CountersReader.NULL_COUNTER_ID;
        });
        return RecordingPos.getRecordingId(aeron.countersReader(), counterId[0]);
    }

    private static void await(TestNode node, Aeron aeron, RecordingPurge purge, BooleanSupplier condition) {
        node.await(() -> {
            aeron.conductorAgentInvoker().invoke();
            purge.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }
}
