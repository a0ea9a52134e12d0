package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.testing.Seeded;

/** A bundle is applied as its messages would be alone. */
final class BundledCommandsTest {
    private static final long POSITION = 1 << 20;

    private final EngineFixture log = new EngineFixture(ClockMode.LOG);
    private final BundleWriter writer = new BundleWriter();

    private EngineOutput open(int rulesVersion) {
        log.rulesVersion = rulesVersion;
        log.ringBytesPerSession = 1 << 16;
        log.open();
        return EngineOutput.after(log.log);
    }

    private void apply(EngineOutput output, long position, byte[] message) {
        output.engine.onCommand(
                EngineFixture.CONNECTION, log.timeNs, position, new UnsafeBuffer(message), 0, message.length);
    }

    private byte[] bundleOf(List<byte[]> messages) {
        messages.forEach(message -> assertTrue(writer.add(new UnsafeBuffer(message), 0, message.length)));
        return EngineOutput.bytes(writer.message(), 0, writer.message().capacity());
    }

    private byte[] twoOrders() {
        log.order(1, Side.BUY, 100, 1, TimeInForce.GTC).order(2, Side.BUY, 100, 1, TimeInForce.GTC);
        return bundleOf(log.messages.subList(log.messages.size() - 2, log.messages.size()));
    }

    private static void assertRefusedWhole(EngineOutput output, RejectReason reason) {
        UnsafeBuffer reply = new UnsafeBuffer(output.replies.get(output.replies.size() - 1));
        assertEquals(
                reason,
                new MessageRejectDecoder()
                        .wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder())
                        .reason());
        assertEquals(0, output.engine.venue().exchange().openOrders());
    }

    @Test
    void shouldGiveTheEventsReportsAndNumbersOfItsMessagesAlone() {
        open(3);
        EngineFixture.Sender second = log.attachOn(EngineFixture.CONNECTION, "OPS", "second");
        EngineOutput alone = EngineOutput.after(log.log);
        EngineOutput together = EngineOutput.after(log.log);
        int first = log.messages.size();
        log.as(log.operator).order(1, Side.BUY, 100, 10, TimeInForce.GTC).quote(1, 50, 90, 110);
        log.as(second).order(2, Side.SELL, 100, 4, TimeInForce.IOC).keyed(1, 1).cancel(1, 1, 77);
        // A repetition, bytes that are no message, and a gap in the numbers.
        log.raw(EngineFixture.CONNECTION, log.messages.get(first)).raw(EngineFixture.CONNECTION, new byte[11]);
        second.clientSeq++;
        log.order(3, Side.SELL, 100, 1, TimeInForce.IOC);
        log.as(log.operator).replace(1, 1, 1, 4, 101, 5).sequence(4).hash();
        List<byte[]> messages = log.messages.subList(first, log.messages.size());

        apply(together, POSITION, bundleOf(messages));
        for (int i = 0; i < messages.size(); i++) {
            apply(alone, POSITION - (messages.size() - 1 - i), messages.get(i));
        }

        assertEquals(3, together.engine.venue().exchange().openOrders());
        assertArrayEquals(alone.frames.toArray(), together.frames.toArray());
        assertArrayEquals(alone.replies.toArray(), together.replies.toArray());
        // A snapshot holds the reports and the numbers of the sessions.
        assertArrayEquals(alone.snapshot(), together.snapshot());
    }

    @Test
    void shouldChangeNoResultByReadingAheadInALargeMarket() {
        open(3);
        for (int id = 1; id <= 9_000; id++) {
            log.order(id, Side.BUY, 1 + id % 90, 1, TimeInForce.GTC);
        }
        EngineOutput alone = EngineOutput.after(log.log);
        EngineOutput together = EngineOutput.after(log.log);
        long seed = Seeded.seed(28);
        Random random = new Random(seed);
        for (int round = 1; round <= 200; round++) {
            int first = log.messages.size();
            for (int i = 0; i < 8; i++) {
                log.order(
                        10_000 + 8 * round + i,
                        random.nextBoolean() ? Side.BUY : Side.SELL,
                        80 + random.nextInt(20),
                        1,
                        TimeInForce.GTC);
                log.cancel(1, 1, 1 + random.nextInt(100));
            }
            List<byte[]> messages = log.messages.subList(first, log.messages.size());
            // Any byte behind the command header: ids, prices and sides that nobody has validated.
            byte[] damaged = messages.get(random.nextInt(messages.size()));
            damaged[36 + random.nextInt(damaged.length - 36)] = (byte) random.nextInt();
            writer.clear();
            apply(together, round * POSITION, bundleOf(messages));
            for (int i = 0; i < messages.size(); i++) {
                apply(alone, round * POSITION - (messages.size() - 1 - i), messages.get(i));
            }
        }
        assertTrue(together.engine.venue().exchange().prefetch().isWorthwhile());
        assertEquals(alone.engine.stateHash(), together.engine.stateHash(), "seed " + seed);
    }

    @Test
    void shouldApplyNothingOfAMalformedBundle() {
        EngineOutput output = open(3);
        byte[] bundle = twoOrders();
        apply(output, POSITION, Arrays.copyOf(bundle, bundle.length - 1));
        assertRefusedWhole(output, RejectReason.BAD_GROUP);

        apply(output, 2 * POSITION, bundle);
        assertEquals(2, output.engine.venue().exchange().openOrders(), "no number was used");
    }

    @Test
    void shouldRefuseABundleUnderOlderRulesAsAnUnknownTemplate() {
        EngineOutput output = open(2);
        EngineOutput other = EngineOutput.after(log.log);
        byte[] bundle = twoOrders();
        apply(output, POSITION, bundle);
        assertRefusedWhole(output, RejectReason.UNKNOWN_TEMPLATE);
        assertEquals(1, output.engine.counts().rejects(RejectReason.UNKNOWN_TEMPLATE));

        new MessageHeaderEncoder().wrap(new UnsafeBuffer(bundle), 0).templateId(999);
        apply(other, POSITION, bundle);
        assertEquals(other.engine.eventSeq(), output.engine.eventSeq());
    }
}
