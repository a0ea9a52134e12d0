package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.OrderCancelRequestEncoder;
import org.tallystick.testing.Seeded;

class UnacknowledgedMessagesTest {
    private static final int MAX_LENGTH = 64;
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;

    @Test
    @Tag("slow")
    void shouldKeepEveryMessageUntilItIsAcknowledged() {
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        UnacknowledgedMessages messages = new UnacknowledgedMessages(16, 512);
        long refused = 0;
        for (int step = 0; step < 100_000; step++) {
            if (random.nextInt(3) > 0) {
                refused += add(messages, random.nextInt(HEADER_LENGTH, MAX_LENGTH) + 1) ? 0 : 1;
            } else {
                messages.acknowledgeBelow(messages.firstSeq() + random.nextInt(6));
            }
            for (long seq = messages.firstSeq(); seq < messages.nextSeq(); seq++) {
                assertHolds(messages, seq, seed);
            }
        }
        assertTrue(refused > 0 && messages.nextSeq() > 10_000, "seed " + seed);
    }

    @Test
    void shouldTakeAMessageOfTheGreatestLengthWhenEmpty() {
        UnacknowledgedMessages messages = new UnacknowledgedMessages(4, MAX_LENGTH);
        for (int i = 0; i < 10; i++) {
            assertTrue(add(messages, MAX_LENGTH));
            assertEquals(-1, messages.claim(MAX_LENGTH));
            messages.acknowledgeBelow(messages.nextSeq());
        }
    }

    private static boolean add(UnacknowledgedMessages messages, int length) {
        int offset = messages.claim(MAX_LENGTH);
        if (offset < 0) {
            return false;
        }
        write(messages.buffer(), offset, length, messages.nextSeq());
        messages.keep(offset, length, 7);
        return true;
    }

    /** Fills a message with its number. Its template id is real, because that decides how it is read when kept. */
    private static void write(UnsafeBuffer buffer, int offset, int length, long seq) {
        buffer.setMemory(offset, length, (byte) seq);
        new MessageHeaderEncoder().wrap(buffer, offset).templateId(OrderCancelRequestEncoder.TEMPLATE_ID);
    }

    private static void assertHolds(UnacknowledgedMessages messages, long seq, long seed) {
        byte[] kept = new byte[messages.length(seq)];
        messages.buffer().getBytes(messages.offset(seq), kept);
        UnsafeBuffer expected = new UnsafeBuffer(new byte[kept.length]);
        write(expected, 0, kept.length, seq);
        assertArrayEquals(expected.byteArray(), kept, () -> "seed " + seed);
    }
}
