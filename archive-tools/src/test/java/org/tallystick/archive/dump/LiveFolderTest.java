package org.tallystick.archive.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.listing.NodeLister;
import org.tallystick.archive.listing.NodeListing;
import org.tallystick.archive.replay.RecordedMarket;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.testing.Polling;

/** A node's folder read again and again while the node is under load. */
@Timeout(120)
@Tag("slow")
final class LiveFolderTest {
    private static final int ROUNDS = 8;
    private static final int BURSTS = 20;
    private static final long TAIL_BYTES = 1 << 18;

    @TempDir
    private Path folder;

    @Test
    void shouldReadWhatIsCommittedAndSeeNoDamage() throws InterruptedException {
        AtomicBoolean isOver = new AtomicBoolean();
        // Trading goes on all the time that is read, and no further, so that the record stays small.
        AtomicInteger allowed = new AtomicInteger(BURSTS);
        Throwable[] failed = new Throwable[1];
        // One thread drives node and clients, as the market wants it.
        Thread trading = new Thread(() -> {
            try (RecordedMarket market = new RecordedMarket(folder, ClockMode.LOG)) {
                for (int burst = 0; !isOver.get(); ) {
                    if (burst < allowed.get()) {
                        market.trade(1 + 100L * burst++, 100);
                    } else {
                        market.answered();
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                    }
                }
            } catch (Throwable e) {
                failed[0] = e;
            }
        });
        trading.start();
        try {
            awaitEvents();
            for (int i = 0; i < ROUNDS; i++) {
                allowed.addAndGet(BURSTS);
                try (NodeFolder node = NodeFolder.open(folder)) {
                    assertTrue(node.isLive());
                    long committed = node.committed();
                    DumpFilter tail = new DumpFilter().fromPosition(committed - TAIL_BYTES);
                    assertRising(DumpedDay.events(node, DumpFormat.TEXT, tail), committed);
                    assertRising(DumpedDay.commands(node, DumpFormat.TEXT, tail), committed);
                    NodeListing listing = NodeLister.list(node, false, JobProgress.NONE);
                    assertEquals(List.of(), listing.problems());
                }
            }
        } finally {
            isOver.set(true);
            trading.join();
        }
        assertNull(failed[0], () -> failed[0].toString());
    }

    /** The rows reach what was committed before they were read, in order. */
    private static void assertRising(List<String> lines, long committed) {
        long before = 0;
        for (String line : lines) {
            long position = Long.parseLong(line.split(" ")[1]);
            assertTrue(position >= before, line);
            before = position;
        }
        assertTrue(before >= committed, before + " of " + committed);
    }

    private void awaitEvents() {
        Polling.await("the node records events", () -> {
            try (NodeFolder node = NodeFolder.open(folder)) {
                return node.events() != null && node.log() != null && node.committed() > 10_000;
            } catch (IllegalStateException e) {
                // It is being made.
                return false;
            }
        });
    }
}
