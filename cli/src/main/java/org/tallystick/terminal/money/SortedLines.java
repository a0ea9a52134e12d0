package org.tallystick.terminal.money;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/** Merges lines that arrive in ascending runs. They wait in a private temporary file, so only each run takes memory. */
final class SortedLines implements AutoCloseable {
    private static final int HEAD_LENGTH = Long.BYTES + Integer.BYTES;

    private final FileChannel file;
    private final Queue<Line> heads = new PriorityQueue<>(Comparator.comparingLong(Line::rank));
    private long lastRank = Long.MAX_VALUE;
    private long length;

    private record Line(long rank, String text, long end) {}

    SortedLines() throws IOException {
        file = FileChannel.open(
                Files.createTempFile("tally-statement-", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    void add(long rank, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ByteBuffer line = ByteBuffer.allocate(HEAD_LENGTH + bytes.length)
                .putLong(rank)
                .putInt(bytes.length)
                .put(bytes)
                .flip();
        try {
            while (line.hasRemaining()) {
                length += file.write(line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a temporary file: " + e.getMessage(), e);
        }
        if (rank < lastRank) {
            heads.add(new Line(rank, text, length));
        }
        lastRank = rank;
    }

    void drainTo(Consumer<String> out) throws IOException {
        while (!heads.isEmpty()) {
            Line line = heads.remove();
            out.accept(line.text);
            Line next = line.end < length ? lineAt(line.end) : null;
            if (next != null && next.rank >= line.rank) {
                heads.add(next);
            }
        }
    }

    private Line lineAt(long position) throws IOException {
        InputStream in = Channels.newInputStream(file.position(position));
        ByteBuffer head = ByteBuffer.wrap(in.readNBytes(HEAD_LENGTH));
        return new Line(
                head.getLong(), new String(in.readNBytes(head.getInt()), StandardCharsets.UTF_8), file.position());
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
