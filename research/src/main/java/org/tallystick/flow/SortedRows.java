package org.tallystick.flow;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.tallystick.codecs.InternalApi;

/**
 * A stable merge sort for more rows than the memory holds. Sorted runs wait in a temporary file, and each keeps only its
 * first row in memory until that is due. Add all rows, and then take them.
 */
@InternalApi
public final class SortedRows<T> implements Closeable {
    private static final int RUN_ROWS = 1 << 15;
    private static final int BUFFER_BYTES = 1 << 12;

    private final Path folder;
    private final Comparator<T> order;
    private final Codec<T> codec;
    private final List<T> unwritten = new ArrayList<>();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Queue<Run> runs;
    private FileChannel file;

    /** The form of a row in the temporary file. */
    public interface Codec<T> {
        void write(T row, DataOutput out) throws IOException;

        T read(DataInput in) throws IOException;
    }

    /** The temporary file is made in the folder. */
    public SortedRows(Path folder, Comparator<T> order, Codec<T> codec) {
        this.folder = folder;
        this.order = order;
        this.codec = codec;
        runs = new PriorityQueue<>(
                Comparator.<Run, T>comparing(run -> run.head, order).thenComparingLong(run -> run.start));
    }

    public void add(T row) throws IOException {
        unwritten.add(row);
        if (unwritten.size() == RUN_ROWS) {
            writeRun();
        }
    }

    private void writeRun() throws IOException {
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile(folder, ".tally-sort-", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        unwritten.sort(order);
        runs.add(new Run(unwritten.get(0), unwritten.size() - 1, file.position()));
        DataOutput out = new DataOutputStream(bytes);
        for (T row : unwritten.subList(1, unwritten.size())) {
            codec.write(row, out);
        }
        bytes.writeTo(Channels.newOutputStream(file));
        bytes.reset();
        unwritten.clear();
    }

    /** The next row in order; null at the end. */
    public T next() throws IOException {
        if (!unwritten.isEmpty()) {
            writeRun();
        }
        Run run = runs.poll();
        if (run == null) {
            return null;
        }
        T row = run.head;
        if (run.advance()) {
            runs.add(run);
        }
        return row;
    }

    /** Writes a number that may be null. */
    public static void writeNumber(BigDecimal number, DataOutput out) throws IOException {
        byte[] digits = number == null ? new byte[0] : number.unscaledValue().toByteArray();
        out.writeShort(digits.length);
        out.write(digits);
        out.writeShort(number == null ? 0 : number.scale());
    }

    public static BigDecimal readNumber(DataInput in) throws IOException {
        byte[] digits = new byte[in.readShort()];
        in.readFully(digits);
        int scale = in.readShort();
        return digits.length == 0 ? null : new BigDecimal(new BigInteger(digits), scale);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }

    private final class Run extends InputStream {
        private final long start;
        private T head;
        private int left;
        private long position;
        private DataInput in;

        Run(T head, int left, long start) {
            this.head = head;
            this.left = left;
            this.start = start;
            position = start;
        }

        boolean advance() throws IOException {
            if (left == 0) {
                return false;
            }
            left--;
            in = in == null ? new DataInputStream(new BufferedInputStream(this, BUFFER_BYTES)) : in;
            head = codec.read(in);
            return true;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = file.read(ByteBuffer.wrap(into, offset, length), position);
            position += Math.max(0, count);
            return count;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }
    }
}
