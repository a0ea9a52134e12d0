package org.tallystick.client.market;

import java.time.Duration;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** Joins a publisher's packets and a reader's {@link PacketSequence}, without Aeron, on a clock of its own. */
public final class PublicLine {
    private final CachedNanoClock clock = new CachedNanoClock();
    private final PacketSequence sequence;

    public PublicLine(MarketFeed view) {
        sequence = new PacketSequence(view.state(), clock);
    }

    public void deliver(byte[] packet) {
        sequence.onUpdate(new UnsafeBuffer(packet), 0, packet.length);
        pass(Duration.ZERO);
    }

    public void pass(Duration time) {
        clock.advance(time.toNanos());
        sequence.watch(clock.nanoTime(), sequence.takeWaiting(Long.MAX_VALUE) == 0);
    }

    public void sendHeartbeat(ReaderState publisher) {
        DirectBuffer packet = next(new PublicItems(), publisher);
        sequence.onUpdate(packet, 0, packet.capacity());
    }

    public void sendSnapshot(ReaderState publisher) {
        PacketSequence.Snapshots line = sequence.snapshots();
        PublicItems items = publisher.packets.snapshot(publisher.kept());
        while (items.hasPacket()) {
            DirectBuffer packet = next(items, publisher);
            line.onPacket(packet, 0, packet.capacity());
        }
    }

    private static DirectBuffer next(PublicItems items, ReaderState publisher) {
        return items.nextPacket(
                publisher.packetSeq(),
                publisher.packets.timeNs,
                publisher.feed().names().clusterId());
    }

    public boolean isInStep() {
        return sequence.isInStep();
    }
}
