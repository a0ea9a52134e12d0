package org.tallystick.client.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.gateway.ChallengeDecoder;
import org.tallystick.codecs.gateway.ConnectedDecoder;
import org.tallystick.codecs.gateway.GoodbyeDecoder;
import org.tallystick.codecs.gateway.NewLeaderDecoder;
import org.tallystick.codecs.gateway.ViewDataDecoder;
import org.tallystick.codecs.internal.GatewayFrames;
import org.tallystick.testing.Seeded;

class GatewayFrameReaderTest {
    private static final int CONTROL = ConnectedDecoder.SCHEMA_ID;

    private static byte[] frame(int schemaId, int templateId, int blockLength, byte[] body) {
        return ByteBuffer.allocate(14 + body.length)
                .putInt(14 + body.length)
                .putShort(GatewayFrames.ENCODING)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putChar((char) blockLength)
                .putChar((char) templateId)
                .putChar((char) schemaId)
                .putChar((char) 3)
                .put(body)
                .array();
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Feeds a stream in pieces of any size, and collects the messages. */
    private static void read(Random random, byte[] stream, List<ByteBuffer> messages) throws IOException {
        GatewayFrameReader reader = new GatewayFrameReader();
        ByteBuffer rest = ByteBuffer.wrap(stream);
        while (rest.hasRemaining()) {
            ByteBuffer room = reader.room();
            assertTrue(room.remaining() >= TlsClient.READ_LENGTH && room.capacity() < 100_000);
            byte[] piece = new byte
                    [Math.min(rest.remaining(), 1 + random.nextInt(random.nextInt(4) > 0 ? 9 : room.remaining()))];
            rest.get(piece);
            room.put(piece);
            while (reader.next()) {
                byte[] message = new byte[reader.message.capacity()];
                reader.message.getBytes(0, message);
                messages.add(ByteBuffer.wrap(message));
            }
        }
    }

    /** Whether bytes after some good frames are rejected. The good ones, and nothing else, must come out. */
    private static boolean isRefused(Random random, byte[] tail) {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        List<ByteBuffer> sent = new ArrayList<>();
        for (int i = random.nextInt(12); i > 0; i--) {
            int length = random.nextInt(12) == 0 ? GatewayFrames.MAX_GATEWAY_LENGTH - 14 : random.nextInt(300);
            byte[] frame = frame(CONTROL - random.nextInt(2), 100 + random.nextInt(9), 0, bytes(random, length));
            stream.writeBytes(frame);
            sent.add(ByteBuffer.wrap(frame).position(GatewayFrames.HEADER_LENGTH));
        }
        stream.writeBytes(tail);
        List<ByteBuffer> got = new ArrayList<>();
        boolean isRefused = false;
        try {
            read(random, stream.toByteArray(), got);
        } catch (IOException e) {
            isRefused = true;
        }
        assertEquals(sent, got);
        return isRefused;
    }

    @Test
    void shouldReturnWholeFramesAtAnySplitAndKeepOneThatIsCutOff() {
        Seeded.run(
                150,
                random -> assertFalse(
                        isRefused(random, Arrays.copyOf(frame(1, 1, 0, new byte[30]), random.nextInt(44)))));
    }

    @Test
    void shouldRefuseGarbageAndWrongLengthsByTheHeader() {
        Seeded.run(40, random -> {
            assertTrue(isRefused(random, bytes(random, 6 + random.nextInt(50))));
            for (int length :
                    new int[] {random.nextInt(14), GatewayFrames.MAX_GATEWAY_LENGTH + 1, random.nextInt() | 1 << 20}) {
                assertTrue(isRefused(
                        random,
                        ByteBuffer.allocate(6)
                                .putInt(length)
                                .putShort(GatewayFrames.ENCODING)
                                .array()));
            }
        });
    }

    @Test
    void shouldRefuseAControlMessageThatIsShorterThanItsFields() {
        Map<Integer, Integer> blocks = new TreeMap<>(Map.of(
                ConnectedDecoder.TEMPLATE_ID,
                ConnectedDecoder.BLOCK_LENGTH,
                NewLeaderDecoder.TEMPLATE_ID,
                NewLeaderDecoder.BLOCK_LENGTH,
                GoodbyeDecoder.TEMPLATE_ID,
                GoodbyeDecoder.BLOCK_LENGTH));
        Seeded.run(20, random -> {
            blocks.forEach((template, block) -> {
                assertTrue(isRefused(random, frame(CONTROL, template, random.nextInt(block), new byte[20])));
                assertTrue(isRefused(random, frame(CONTROL, template, block, new byte[random.nextInt(block)])));
            });
            for (int template :
                    List.of(ChallengeDecoder.TEMPLATE_ID, GoodbyeDecoder.TEMPLATE_ID, ViewDataDecoder.TEMPLATE_ID)) {
                int block = blocks.getOrDefault(template, 0);
                byte[] whole =
                        ByteBuffer.allocate(block + 7).put(block, (byte) 5).array();
                assertTrue(isRefused(
                        random, frame(CONTROL, template, block, Arrays.copyOf(whole, random.nextInt(whole.length)))));
            }
        });
    }
}
