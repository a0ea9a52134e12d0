package org.tallystick.simulation.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.seal.RecordedRange;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.simulation.venue.LogPositions;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;

/** Places in a record that only a played node reaches at will. */
class RecordEdgesTest {
    private final Venue venue = new Venue(1, Set.of());
    private final Shard shard = venue.shards().get(0);
    private final Scratch scratch = new Scratch();

    @AfterEach
    void deleteFiles() {
        scratch.close();
    }

    private ShardRecord open(boolean isVerified) {
        ShardRecord record = new ShardRecord(venue, shard, scratch, isVerified);
        shard.listen(record);
        shard.elect(0);
        try (ExchangeConnection connection =
                venue.endpoint(shard).connect(Venue.OPERATOR, new ConnectionListener() {})) {
            connection.sendGenesis(GenesisParameters.of(100, ClockMode.LOG, Venue.OPERATOR));
            connection.poll();
        }
        return record;
    }

    @Test
    void shouldVerifyALogWhoseNewLeaderBeginsWithPadding() {
        ShardRecord record = open(true);
        while (LogPositions.behind(shard.position(), LogEntry.Kind.NEW_TERM, 0) <= LogPositions.TERM_LENGTH) {
            shard.fireTimer();
        }
        assertTrue(shard.position() < LogPositions.TERM_LENGTH);
        shard.elect(0);
        shard.backUp();

        assertEquals(
                List.of(),
                new RecordVerification(List.of(record.backup().path()), false, JobProgress.NONE)
                        .run()
                        .findings());
    }

    @Test
    void shouldTakeTheEventsOfAProofFromBackupAndNodeTogether() {
        ShardRecord record = open(false);
        idleUntilEvent(150);
        shard.takeSnapshot();
        shard.takeSnapshot();
        shard.backUp();
        shard.purge();
        idleUntilEvent(256);
        List<Long> read = new ArrayList<>();

        new RecordedRange(List.of(record::node, record::backup))
                .read(1, 256, (seq, topic, templateId, buffer, offset, length) -> read.add(seq));

        assertTrue(record.node().events().startPosition() > 0);
        assertEquals(LongStream.rangeClosed(1, 256).boxed().toList(), read);
    }

    private void idleUntilEvent(long seq) {
        assertTrue(shard.engine().hasGenesis());
        while (shard.engine().eventSeq() < seq) {
            shard.fireTimer();
        }
    }
}
