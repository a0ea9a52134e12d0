package org.tallystick.gateway.market;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Writes a saved market. Small numbers take few bytes, and an object that many lists share is written once. */
final class StateOutput {
    // What stands for a shared object. Greater numbers are those of earlier objects.
    static final int NULL = 0;
    static final int NEW = 1;

    static final int DIGIT_BITS = 7;
    static final int MORE = 1 << DIGIT_BITS;

    private static final int MAX_NUMBER_LENGTH = 10;

    /** The last event of the market that is written. */
    final long seq;

    private final OutputStream file;
    private final byte[] buffer = new byte[1 << 16];
    private final Map<Object, Integer> shared = new IdentityHashMap<>();
    private int length;

    StateOutput(OutputStream file, long seq) {
        this.seq = seq;
        this.file = file;
    }

    void number(long number) {
        if (length > buffer.length - MAX_NUMBER_LENGTH) {
            flush();
        }
        // The sign goes into the lowest bit.
        long rest = number << 1 ^ number >> Long.SIZE - 1;
        for (; rest >>> DIGIT_BITS != 0; rest >>>= DIGIT_BITS) {
            buffer[length++] = (byte) (rest | MORE);
        }
        buffer[length++] = (byte) rest;
    }

    StateOutput numbers(long... numbers) {
        for (long number : numbers) {
            number(number);
        }
        return this;
    }

    void bytes(byte[] bytes) {
        number(bytes.length);
        for (int done = 0; done < bytes.length; ) {
            if (length == buffer.length) {
                flush();
            }
            int part = Math.min(bytes.length - done, buffer.length - length);
            System.arraycopy(bytes, done, buffer, length, part);
            length += part;
            done += part;
        }
    }

    void text(String text) {
        bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    <T> StateOutput one(T value, Format<T> format) {
        format.writer().accept(this, value);
        return this;
    }

    <T> StateOutput all(List<T> values, Format<T> format) {
        number(values.size());
        values.forEach(value -> one(value, format));
        return this;
    }

    <T> void shared(T value, BiConsumer<StateOutput, T> writer) {
        Integer number = value == null ? Integer.valueOf(NULL) : shared.get(value);
        number(number == null ? NEW : number);
        if (number == null) {
            writer.accept(this, value);
            name(value);
        }
    }

    void name(Object value) {
        shared.put(value, NEW + 1 + shared.size());
    }

    void flush() {
        try {
            file.write(buffer, 0, length);
            length = 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
