package org.tallystick.perf.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** A WebSocket client that checks the sequence of each channel from the first and last bytes of its messages. */
final class SocketReader implements AutoCloseable {
    private static final int TEXT = 1;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int FINAL = 0x80;
    private static final int EDGE_BYTES = 64;
    private static final String CHANNEL = "\"channel\":\"";

    final SocketChannel channel;
    /** Last event of each channel. */
    final Map<String, Long> seqs = new HashMap<>();

    long heartbeatSeq;
    long messages;
    long bytes;
    /** The code of the close frame, 1006 for an end without one, 0 while it is open. */
    int closeCode;

    private final Consumer<byte[]> content;
    private final ByteArrayOutputStream fragments = new ByteArrayOutputStream();
    private ByteBuffer input = ByteBuffer.allocate(16_384);

    /** Connects and subscribes; {@code content} gets whole snapshots and updates, unless it is null. */
    SocketReader(InetSocketAddress gateway, String token, List<String> channels, Consumer<byte[]> content)
            throws IOException {
        this.content = content;
        channel = SocketChannel.open(gateway);
        channel.write(StandardCharsets.US_ASCII.encode(
                "GET /api/v1/ws HTTP/1.1\r\nHost: " + gateway.getHostString() + ":" + gateway.getPort()
                        + "\r\nAuthorization: Bearer " + token
                        + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13"
                        + "\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n"));
        String answer = "";
        while (!answer.contains("\r\n\r\n") && channel.read(input) > 0) {
            answer = text(input.array(), 0, input.position());
        }
        if (!answer.startsWith("HTTP/1.1 101")) {
            channel.close();
            throw new IOException(
                    "the gateway rejected a WebSocket: " + answer.substring(answer.lastIndexOf('\n') + 1));
        }
        input.flip().position(answer.indexOf("\r\n\r\n") + 4).compact();
        for (String name : channels) {
            send(TEXT, "{\"op\":\"subscribe\",\"asset\":\"BENCH\"," + CHANNEL + name + "\"}");
        }
        channel.configureBlocking(false);
    }

    /** A short frame, whose mask of zeros changes nothing. */
    private void send(int kind, String text) throws IOException {
        channel.write(ByteBuffer.allocate(6 + text.length())
                .put((byte) (FINAL | kind))
                .put((byte) (FINAL | text.length()))
                .putInt(0)
                .put(text.getBytes(StandardCharsets.US_ASCII))
                .flip());
    }

    /** Reads what has come; an {@link IllegalStateException} says what is wrong with it. */
    void read() throws IOException {
        if (channel.read(input) < 0) {
            throw new IOException("the connection ended");
        }
        input.flip();
        while (input.remaining() >= 2) {
            int at = input.position();
            int stated = input.get(at + 1);
            int head = stated < 126 ? 2 : stated == 126 ? 4 : 10;
            int length = input.remaining() < head
                    ? 0
                    : head == 2 ? stated : head == 4 ? input.getChar(at + 2) : input.getInt(at + 6);
            if (input.remaining() < head + length) {
                break;
            }
            onFrame(input.get(at) & 0xFF, at + head, length);
            input.position(at + head + length);
        }
        input = input.remaining() == input.capacity()
                ? ByteBuffer.allocate(2 * input.capacity()).put(input)
                : input.compact();
    }

    private void onFrame(int first, int offset, int length) throws IOException {
        switch (first) {
            case FINAL | CLOSE -> closeCode = input.getChar(offset);
            case FINAL | PING -> send(PONG, "");
            case FINAL | TEXT -> onMessage(input.array(), offset, length);
            default -> {
                fragments.write(input.array(), offset, length);
                if (first == FINAL) {
                    onMessage(fragments.toByteArray(), 0, fragments.size());
                    fragments.reset();
                }
            }
        }
    }

    private void onMessage(byte[] message, int offset, int length) {
        messages++;
        bytes += length;
        int edge = Math.min(length, EDGE_BYTES);
        String head = text(message, offset, edge);
        boolean isUpdate = head.startsWith("{\"type\":\"update");
        if (isUpdate || head.startsWith("{\"type\":\"snapshot")) {
            String tail = text(message, offset + length - edge, edge);
            int name = head.indexOf(CHANNEL) + CHANNEL.length();
            Long before = seqs.put(head.substring(name, head.indexOf('"', name)), number(tail, "\"seq\":"));
            if (isUpdate
                    ? before == null || before != number(tail, "\"prevSeq\":")
                    : before != null && !head.contains("\"gap\"")) {
                throw new IllegalStateException("after event " + before + " came " + head + " ... " + tail);
            }
            if (content != null) {
                content.accept(Arrays.copyOfRange(message, offset, offset + length));
            }
        } else if (head.startsWith("{\"type\":\"heartbeat")) {
            heartbeatSeq = number(head, "\"seq\":");
        } else if (head.startsWith("{\"type\":\"error")) {
            throw new IllegalStateException(text(message, offset, length));
        }
    }

    private static long number(String text, String key) {
        long value = 0;
        for (int at = text.lastIndexOf(key) + key.length(); Character.isDigit(text.charAt(at)); at++) {
            value = 10 * value + text.charAt(at) - '0';
        }
        return value;
    }

    private static String text(byte[] bytes, int offset, int length) {
        return new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}
