package org.tallystick.gateway.binary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.testing.Seeded;

class FrameDecoderTest {
    @Test
    void shouldFindTheSameFramesAndFaultHoweverTheBytesAreSplit() {
        Seeded.run(500, random -> {
            byte[] stream = stream(random);
            UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(false);
            FrameDecoder decoder = new FrameDecoder();
            List<String> found = new ArrayList<>();
            int length = 0;
            int at = 0;
            while (at < stream.length && length == 0) {
                int count = Math.min(stream.length - at, 1 + random.nextInt(random.nextBoolean() ? 7 : 2_000));
                decoder.add(memory.heapBuffer(count).writeBytes(stream, at, count));
                at += count;
                for (length = decoder.peek(); length > 0; length = decoder.peek()) {
                    found.add(HexFormat.of().formatHex(decoder.frame().byteArray(), 0, length));
                    decoder.skip(length);
                }
                assertTrue(memory.metric().usedHeapMemory() <= 8_192);
            }
            found.add(length == 0 ? "rest " + !decoder.isEmpty() : "fault " + length);
            decoder.clear();

            assertEquals(expected(ByteBuffer.wrap(stream)), found);
            assertEquals(0, memory.metric().usedHeapMemory());
        });
    }

    /** Frames of lengths up to the limits and just beyond, with a rare wrong byte in a header, and perhaps cut off. */
    private static byte[] stream(Random random) {
        byte[] bytes = new byte[40_000];
        random.nextBytes(bytes);
        int at = 0;
        for (int i = random.nextInt(36); i >= 0; i--) {
            int length = random.nextInt(20) == 0
                    ? List.of(13, 14, 1_030, 1_031).get(random.nextInt(4))
                    : random.nextInt(14, 1_031);
            ByteBuffer.wrap(bytes).putInt(at, length).putShort(at + 4, (short) 0xEB50);
            if (random.nextInt(40) == 0) {
                bytes[at + random.nextInt(6)] = (byte) random.nextInt();
            }
            at += length;
        }
        return Arrays.copyOf(bytes, random.nextBoolean() ? at : random.nextInt(at));
    }

    private static List<String> expected(ByteBuffer stream) {
        List<String> frames = new ArrayList<>();
        int at = 0;
        while (stream.limit() - at >= 6) {
            long length = stream.getInt(at) & 0xFFFF_FFFFL;
            boolean isGarbled = stream.getChar(at + 4) != 0xEB50 || length < 14;
            if (isGarbled || length > 1_030) {
                frames.add("fault " + (isGarbled ? GatewayFrames.GARBLED : GatewayFrames.TOO_LONG));
                return frames;
            }
            if (at + length > stream.limit()) {
                break;
            }
            frames.add(HexFormat.of().formatHex(stream.array(), at, at + (int) length));
            at += (int) length;
        }
        frames.add("rest " + (at < stream.limit()));
        return frames;
    }
}
