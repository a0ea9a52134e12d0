package org.tallystick.terminal.shard;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.relay.TransferRecord;

/** Reads a shard's events in growing steps back from the newest, so the cost follows what was lost, not the exchange's age. */
record RecordedTransfers(IntFunction<EventRecord> shards, Duration timeout, Consumer<String> warn)
        implements TransferRecord.Source {
    private static final long FIRST_LENGTH = 100_000;

    @Override
    public void read(TransferRecord record) {
        EventRecord events = shards.apply(record.shard());
        long oldestSeq = 1;
        long toSeq = record.lastSeq();
        String purged = null;
        while (toSeq >= oldestSeq && !record.isComplete()) {
            long fromSeq = Math.max(oldestSeq, toSeq - Math.max(FIRST_LENGTH, record.lastSeq() - toSeq));
            try {
                read(events, fromSeq, toSeq, record);
                toSeq = fromSeq - 1;
            } catch (EventsPurgedException e) {
                oldestSeq = Math.max(fromSeq + 1, e.oldestSeq());
                purged = e.getMessage();
            } catch (EventStreamException | AccessRefusedException e) {
                throw new IllegalStateException(
                        "The events of shard " + record.shard() + " cannot be read: " + e.getMessage(), e);
            }
        }
        if (purged != null && !record.isComplete()) {
            warn.accept("shard " + record.shard() + ": " + purged);
        }
    }

    private void read(EventRecord events, long fromSeq, long toSeq, TransferRecord record) {
        IdleStrategy idle = new SleepingMillisIdleStrategy();
        try (EventRecord.Cursor cursor = events.read(EventRecord.before(fromSeq), record)) {
            long movedNs = System.nanoTime();
            for (long seq = cursor.nextSeq(); seq <= toSeq; seq = cursor.nextSeq()) {
                idle.idle(cursor.poll(toSeq));
                if (cursor.nextSeq() != seq) {
                    movedNs = System.nanoTime();
                } else if (System.nanoTime() - movedNs > timeout.toNanos()) {
                    throw new EventStreamException("no node has sent event " + seq + " within the timeout");
                }
            }
        }
    }
}
