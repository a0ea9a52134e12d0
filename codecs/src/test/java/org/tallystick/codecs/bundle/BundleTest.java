package org.tallystick.codecs.bundle;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.testing.Seeded;

/** Packing and unpacking, against the format in {@code docs/reference/protocol.md}. */
final class BundleTest {
    private static final int MAX_LENGTH = MessageLimits.MAX_CLIENT_MESSAGE_LENGTH;
    private static final String HEADER = "0100 3400 c602 0200";
    /** Written by hand from the manual. */
    private static final String GOLDEN = HEADER + "03" + "1000 11 02 01" + "1008 20 0001" + "0908 20 0b01";

    private static final List<String> GOLDEN_MESSAGES =
            List.of("0100000000000000 0000000000000080", "0100000000000000 8000000000000080", "0100000000000000 05");

    private final BundleWriter writer = new BundleWriter();
    private final BundleReader reader = new BundleReader();

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    private boolean add(byte[] message) {
        return writer.add(new UnsafeBuffer(message), 0, message.length);
    }

    private byte[] written() {
        DirectBuffer message = writer.message();
        byte[] bytes = new byte[message.capacity()];
        message.getBytes(0, bytes);
        return bytes;
    }

    private boolean read(byte[] bytes) {
        return reader.read(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private byte[] message(int index) {
        byte[] bytes = new byte[reader.length(index)];
        reader.buffer().getBytes(reader.offset(index), bytes);
        return bytes;
    }

    /** Adds messages of a few lengths, most of them alike, until one does not fit. */
    private List<byte[]> fill(Random random) {
        writer.clear();
        int[] lengths = random.ints(1 + random.nextInt(5), 8, random.nextInt(4) == 0 ? MAX_LENGTH + 1 : 120)
                .toArray();
        byte[] latest = new byte[MAX_LENGTH];
        List<byte[]> added = new ArrayList<>();
        while (true) {
            int length = lengths[random.nextInt(1 + random.nextInt(lengths.length))];
            for (int i = random.nextInt(10) == 0 ? 40 : random.nextInt(3); i > 0; i--) {
                latest[random.nextInt(length)] = (byte) random.nextInt();
            }
            byte[] message = Arrays.copyOf(latest, length);
            if (!add(message)) {
                return added;
            }
            added.add(message);
        }
    }

    @Test
    void shouldWriteAndReadTheFormatOfTheManual() {
        GOLDEN_MESSAGES.forEach(message -> assertTrue(add(hex(message))));
        assertArrayEquals(hex(GOLDEN), written());

        assertTrue(read(hex(GOLDEN)));
        assertEquals(3, reader.count());
        for (int i = 0; i < 3; i++) {
            assertArrayEquals(hex(GOLDEN_MESSAGES.get(i)), message(i));
            assertEquals(998 + i, reader.logPosition(i, 1_000));
        }
    }

    @Test
    void shouldReadWhatWasWritten() {
        for (long seed : Seeded.seeds(2_000)) {
            List<byte[]> added = fill(new Random(seed));
            assertTrue(read(written()), "seed " + seed);
            assertEquals(added.size(), reader.count(), "seed " + seed);
            for (int i = 0; i < added.size(); i++) {
                assertArrayEquals(added.get(i), message(i), "seed " + seed);
            }
        }
    }

    @Test
    void shouldLeaveALoneMessageAsItIs() {
        byte[] message = hex(GOLDEN_MESSAGES.get(2));
        add(message);
        assertArrayEquals(message, written());
        assertFalse(read(message));
    }

    @Test
    void shouldTakeNothingBeyondItsBounds() {
        assertFalse(add(new byte[7]));
        assertFalse(add(new byte[MAX_LENGTH + 1]));
        byte[] noise = new byte[MAX_LENGTH];
        new Random(Seeded.seed(1)).nextBytes(noise);
        assertFalse(add(noise), "packed, it is too long");
        while (add(new byte[8])) {
            assertTrue(writer.count() <= MessageLimits.MAX_BUNDLE_COUNT);
        }
        assertEquals(MessageLimits.MAX_BUNDLE_COUNT, writer.count());

        writer.clear();
        while (add(new byte[MAX_LENGTH])) {
            assertTrue(written().length <= MAX_LENGTH);
        }
        assertTrue(read(written()), "the bundle that unpacks to the most bytes");
        assertEquals(15, reader.count());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00",
                "41 0800 00",
                "02 0800 00",
                "01 0800 00 00",
                "01 0700 00",
                "01 0104 00",
                "01 0808 00",
                "01 0800 09 000000000000000000",
                "01 0800 90 000000000000000000",
                "01 0800 02 00",
                "01 1100 00"
            })
    void shouldRefuseAMalformedBundle(String body) {
        assertTrue(read(hex(HEADER + "01 0800 00")));
        assertFalse(read(hex(HEADER + body)));
        assertEquals(0, reader.count());
    }

    @Test
    void shouldRefuseABundleInABundle() {
        assertFalse(add(hex(GOLDEN)));
        // The header of a bundle, rotated left by one bit; and the same with another template.
        assertFalse(read(hex(HEADER + "01 0800 07 0200 6800 8c05 04")));
        assertTrue(read(hex(HEADER + "01 0800 07 0200 6a00 8c05 04")));
    }

    @Test
    void shouldReadAnyBytesAlikeWhateverItHasReadBefore() {
        int taken = 0;
        for (long seed : Seeded.seeds(5_000)) {
            Random random = new Random(seed);
            fill(random);
            byte[] bytes = damage(written(), random);
            BundleReader fresh = new BundleReader();
            assertEquals(fresh.read(new UnsafeBuffer(bytes), 0, bytes.length), read(bytes), "seed " + seed);
            for (int i = 0; i < reader.count(); i++) {
                assertEquals(
                        new UnsafeBuffer(fresh.buffer(), fresh.offset(i), fresh.length(i)),
                        new UnsafeBuffer(message(i)),
                        "seed " + seed);
            }
            taken += reader.count() > 0 ? 1 : 0;
        }
        assertTrue(taken > 100 && taken < 4_000, taken + " were still bundles");
    }

    private static byte[] damage(byte[] bundle, Random random) {
        byte[] bytes = random.nextInt(4) == 0 ? Arrays.copyOf(bundle, random.nextInt(MAX_LENGTH + 20)) : bundle;
        for (int i = random.nextInt(4) == 0 ? MAX_LENGTH : 1; i > 0 && bytes.length > Long.BYTES; i--) {
            bytes[random.nextInt(Long.BYTES, bytes.length)] = (byte) random.nextInt();
        }
        return bytes;
    }
}
