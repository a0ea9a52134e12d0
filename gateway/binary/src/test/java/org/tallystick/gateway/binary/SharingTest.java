package org.tallystick.gateway.binary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.feed.FeedPacketEncoder;
import org.tallystick.testing.Seeded;

/** How the gateway shares what is scarce. */
class SharingTest {
    @Test
    void shouldKeepTheLastTenthOfTheSeatsForHoldersOfFew() {
        Seats<Integer> seats = new Seats<>(100);
        assertEquals(
                90,
                IntStream.range(0, 200)
                        .filter(i -> seats.tryTake(List.of("greedy"), i))
                        .count());
        assertEquals(
                4,
                IntStream.range(200, 300)
                        .filter(i -> seats.tryTake(List.of("late"), i))
                        .count());
        assertEquals(
                6,
                IntStream.range(300, 400)
                        .filter(i -> seats.tryTake(List.of(i), i))
                        .count());
    }

    @Test
    void shouldEvictOnlyFromTheLargestGroup() {
        Seats<Integer> seats = new Seats<>(3);
        seats.take(List.of("modest"), 0);
        assertEquals(
                Arrays.asList(null, null, 1, 2, 3),
                Stream.of(1, 2, 3, 4, 5)
                        .map(i -> seats.take(List.of("flood"), i))
                        .toList());
    }

    @Test
    void shouldServeAnotherAddressNextAndStopAFloodAfterItsBurst() {
        LogonQueue queue = new LogonQueue(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        List<LogonQueue.Ticket> flood =
                Stream.generate(() -> queue.add(List.of("flood"))).limit(1_000).toList();
        LogonQueue.Ticket other = queue.add(List.of("other"));
        int started = queue.poll() + queue.poll();
        assertTrue(other.mayStart());
        started += IntStream.range(0, 100).map(i -> queue.poll()).sum();
        assertEquals(64, started);
        for (LogonQueue.Ticket ticket : flood) {
            ticket.close();
            started += queue.poll();
        }
        assertEquals(512, started);
    }

    @Test
    void shouldGiveARecognizedKeyAsManyTurnsAsAllInventedOnes() {
        LogonQueue queue = new LogonQueue(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        List<LogonQueue.Ticket> ofKey = Stream.generate(() -> queue.add(List.of("unknown", "key")))
                .limit(11)
                .toList();
        IntStream.range(0, 100).forEach(invented -> queue.add(List.of("unknown", invented)));
        queue.poll();

        ofKey.get(0).moveGroupTo(List.of("key", "key"));
        IntStream.range(0, 20).forEach(turn -> queue.poll());

        assertTrue(ofKey.stream().allMatch(LogonQueue.Ticket::mayStart));
    }

    @Test
    void shouldGiveEachPacketUnchangedOrNotAtAll() {
        Seeded.run(20, random -> {
            PacketRing ring = new PacketRing(20_000);
            Map<Long, byte[]> packets = new HashMap<>();
            UnsafeBuffer view = new UnsafeBuffer(0, 0);
            for (long newest = 300; newest < 1_500; newest++) {
                long seq = newest - random.nextInt(4);
                byte[] fresh = new byte[37 + random.nextInt(random.nextInt(9) == 0 ? 1_300 : 10)];
                random.nextBytes(fresh);
                byte[] packet = packets.computeIfAbsent(seq, any -> fresh);
                ring.add(seq, new UnsafeBuffer(packet), 0, packet.length);
                assertTrue(ring.find(seq, view));
                long older = newest - random.nextInt(300);
                if (ring.find(older, view)) {
                    assertEquals(new UnsafeBuffer(packets.get(older)), view);
                }
            }
        });
    }

    @Test
    void shouldCollectASnapshotFromOnePublisherWithinTheBudget() {
        Snapshots snapshots = new Snapshots(150);
        Snapshots.Snapshot first = snapshots.request();
        assertEquals(first, snapshots.request());
        feed(snapshots, "a", 5, 1, true);
        feed(snapshots, "a", 7, 0, false);
        Snapshots.Snapshot second = snapshots.request();
        feed(snapshots, "b", 8, 0, false);
        feed(snapshots, "b", 8, 1, true);
        assertFalse(first.isComplete);
        feed(snapshots, "a", 7, 1, true);
        assertTrue(first.isComplete && first.seq == 7 && first.packets.size() == 2);

        first.release();
        feed(snapshots, "a", 9, 0, true);
        assertTrue(snapshots.isCrowded() && !second.isComplete);
        first.release();
        IntStream.range(0, 4).forEach(part -> feed(snapshots, "b", 9, part, false));
        assertTrue(second.isTooLarge);
    }

    private static void feed(Snapshots to, String publisher, long seq, int part, boolean isLast) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[100]);
        new FeedPacketEncoder().wrap(bytes, 0).packetSeq(seq).part(part).last((short) (isLast ? 1 : 0));
        to.onPacket(
                publisher,
                new FeedPacketDecoder().wrap(bytes, 0, FeedPacketDecoder.BLOCK_LENGTH, 0),
                bytes.byteArray(),
                0);
    }
}
