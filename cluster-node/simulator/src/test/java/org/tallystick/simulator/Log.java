package org.tallystick.simulator;

import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.storage.Frames;

/**
 * A stretch of log: on a disk, in a stream, or as committed. Two entries are equal if they are the same object. All have one
 * length, so logs that differ still fit together, and no misplaced frame gives the difference away.
 */
final class Log {
    /** That of the entry which begins a term. */
    static final int ENTRY_LENGTH = 96;

    private static final int BODY = DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;

    final long start;
    private final List<UnsafeBuffer> entries = new ArrayList<>();

    /** Whether its writer has gone. */
    boolean isEnded;

    Log(long start) {
        this.start = start;
    }

    /** Every kind of entry begins with the term in which it was appended. */
    static long termOf(UnsafeBuffer entry) {
        return entry.getLong(BODY);
    }

    long end() {
        return start + (long) entries.size() * ENTRY_LENGTH;
    }

    UnsafeBuffer at(long position) {
        return entries.get(index(position));
    }

    void append(UnsafeBuffer entry) {
        entries.add(entry);
    }

    /** Appends up to so many of the entries that another log has between this one's end and a limit. */
    void copy(Log source, long limit, int most) {
        for (int i = 0; i < most && end() < Math.min(limit, source.end()); i++) {
            append(source.at(end()));
        }
    }

    void cut(long position) {
        entries.subList(index(position), entries.size()).clear();
    }

    Frames framesFrom(long from) {
        return new Frames() {
            {
                end = from;
            }

            @Override
            public boolean next() {
                if (end >= Log.this.end()) {
                    return false;
                }
                position = end;
                end += ENTRY_LENGTH;
                buffer = at(position);
                dataOffset = DataHeaderFlyweight.HEADER_LENGTH;
                dataLength = buffer.capacity() - dataOffset;
                flags = buffer.getByte(DataHeaderFlyweight.FLAGS_FIELD_OFFSET);
                return true;
            }

            @Override
            public void close() {}
        };
    }

    private int index(long position) {
        return (int) ((position - start) / ENTRY_LENGTH);
    }

    /** The terms of the entries, such as {@code 0x3 2x1} for three of term 0 and one of term 2. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int from = 0, to = 0; from < entries.size(); from = to) {
            long term = termOf(entries.get(from));
            while (to < entries.size() && termOf(entries.get(to)) == term) {
                to++;
            }
            text.append(from == 0 ? "" : " ").append(term).append('x').append(to - from);
        }
        return "[" + text + "]";
    }
}
