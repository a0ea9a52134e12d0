package org.tallystick.node.storage;

import static io.aeron.logbuffer.FrameDescriptor.BEGIN_FRAG_FLAG;
import static io.aeron.logbuffer.FrameDescriptor.END_FRAG_FLAG;
import static org.tallystick.node.storage.RecordingBytes.HEADER_LENGTH;

import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.node.internal.DirectIo;

/**
 * Checks every frame in the files of a node, which may run. It maps nothing, so an unreadable sector is a finding and not a
 * crash. Direct I/O shows what the disk has, and leaves the page cache to the node. For one thread.
 */
public final class FileCheck {
    /** A multiple of any file system's block size, and longer than any frame. */
    static final int BLOCK = 64 << 10;

    /** The longest read. */
    static final int CHUNK = 8 * BLOCK;

    /** A frame that a message continues after is as long as the MTU. */
    private static final int SHORTEST_FRAGMENT = 1024;

    private final Path folder;
    private final Pace pace;
    private final ByteBuffer chunk =
            ByteBuffer.allocateDirect(CHUNK + 3 * BLOCK).alignedSlice(BLOCK);
    private final MessageHeaderDecoder entry = new MessageHeaderDecoder();
    private long position;
    private boolean isInMessage;
    private EventChain events;

    /** Decides how fast it reads. */
    @FunctionalInterface
    interface Pace {
        /** Takes the length of each read, and may wait. */
        void onRead(int length);

        /** A multiple of {@link FileCheck#BLOCK}, up to {@link FileCheck#CHUNK}. */
        default int nextLength() {
            return CHUNK;
        }
    }

    FileCheck(Path folder, Pace pace) {
        this.folder = folder;
        this.pace = pace;
    }

    /** The first damage in each file of a node, found at full speed. */
    public static List<String> all(Path folder) {
        FileCheck check = new FileCheck(folder, length -> {});
        List<SettledFile> firsts = SettledFile.firstOfEach(folder);
        return Stream.iterate(
                        SettledFile.atOrAfter(firsts, FilePlace.FIRST),
                        Objects::nonNull,
                        file -> SettledFile.atOrAfter(firsts, file.next()))
                .map(check::damageIn)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Null for a sound file, and for one that the node has given up meanwhile. */
    String damageIn(SettledFile file) {
        if (read(file) == null) {
            return null;
        }
        SettledFile kept = SettledFile.at(SettledFile.firstOfEach(folder), file.place());
        String wrong = kept == null ? null : read(kept);
        return wrong == null
                ? null
                : file.kind().text + " is damaged at position " + position + ", in " + folder.relativize(file.path())
                        + ": " + wrong;
    }

    private String read(SettledFile file) {
        position = file.from();
        isInMessage = false;
        events = position == 0 ? EventChain.atStartOf(file.recording()) : new EventChain();
        try (FileChannel channel = open(file);
                RecordingBytes bytes = new RecordingBytes(file.recording())) {
            long begin = position & -BLOCK;
            chunk.limit(0);
            for (long readTo = begin; position < file.to(); ) {
                while (readTo < Math.min(file.to(), position + BLOCK)) {
                    long checkedTo = position & -BLOCK;
                    chunk.position((int) Math.min(chunk.limit(), checkedTo - begin))
                            .compact();
                    begin = checkedTo;
                    readTo = Math.max(readTo, begin);
                    int length = (int) Math.min(pace.nextLength(), file.to() - readTo + BLOCK - 1 & -BLOCK);
                    readTo += length;
                    fill(channel, begin - file.begin(), (int) (readTo - begin));
                    bytes.show(chunk, begin);
                    pace.onRead(length);
                }
                String wrong = wrongIn(file, bytes);
                if (wrong != null) {
                    return wrong;
                }
                position += RecordingBytes.aligned(bytes.length(position));
            }
            return null;
        } catch (NoSuchFileException e) {
            return "the file is missing";
        } catch (IOException e) {
            return "it cannot be read (" + e + ")";
        }
    }

    /** A direct read would make the archive wait for its file, which is in the cache anyway. */
    private static FileChannel open(SettledFile file) throws IOException {
        try {
            if (!file.isGrowing() && BLOCK % Files.getFileStore(file.path()).getBlockSize() == 0) {
                return DirectIo.openForReading(file.path());
            }
        } catch (UnsupportedOperationException | IOException e) {
            // Not every file system has direct I/O.
        }
        return FileChannel.open(file.path());
    }

    /** Reads what the chunk lacks of these bytes of the file. */
    private void fill(FileChannel channel, long offset, int length) throws IOException {
        long present = Math.min(length, channel.size() - offset);
        chunk.limit(length);
        int count = 1;
        while (count > 0 && chunk.position() < present) {
            count = channel.read(chunk, offset + chunk.position());
        }
        chunk.flip();
    }

    private String wrongIn(SettledFile file, RecordingBytes bytes) {
        int length = bytes.length(position);
        if (length == 0) {
            return "a frame is missing";
        }
        if (!bytes.isHeaderRight(position)) {
            return "a frame's header is wrong: " + bytes.wrong(position);
        }
        boolean isPadding = bytes.isPadding(position);
        if (!isPadding && !bytes.isChecksumRight(position, RecordingBytes.aligned(length))) {
            return "a frame does not match its checksum";
        }
        String unused = bytes.wrongUnusedFields(position);
        if (!unused.isEmpty()) {
            return "a frame's header is wrong: " + unused;
        }
        byte flags = bytes.flags(position);
        boolean isFirst = (flags & BEGIN_FRAG_FLAG) != 0;
        boolean isLast = (flags & END_FRAG_FLAG) != 0;
        boolean endsTerm = file.recording().termOffset(position + length) == 0;
        if (isFirst == isInMessage || !isLast && (endsTerm || length < SHORTEST_FRAGMENT)) {
            return "a frame's flags do not fit its message";
        }
        isInMessage = !isLast;
        if (isPadding) {
            long end = position + length;
            return endsTerm && bytes.firstByte(position + HEADER_LENGTH, end) == end
                    ? null
                    : "padding has data, or does not end its term";
        }
        int data = bytes.offset(position) + HEADER_LENGTH;
        return switch (file.kind()) {
            case EVENTS -> events.accept(bytes.buffer(), data, length - HEADER_LENGTH, flags);
            case LOG ->
                isFirst && isLast && !fitsEntry(bytes.buffer(), data, length - HEADER_LENGTH)
                        ? "a frame's length is not that of its entry"
                        : null;
            case SNAPSHOT -> null;
        };
    }

    /** The checksum covers the aligned frame, and so misses a small change of its length. A client's message may have any. */
    private boolean fitsEntry(DirectBuffer buffer, int offset, int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        int end =
                MessageHeaderDecoder.ENCODED_LENGTH + entry.wrap(buffer, offset).blockLength();
        if (entry.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || entry.templateId() == SessionMessageHeaderDecoder.TEMPLATE_ID) {
            return true;
        }
        // The response channel and the principal.
        int texts = entry.templateId() == SessionOpenEventDecoder.TEMPLATE_ID ? 2 : 0;
        for (; texts > 0 && end > 0 && end <= length - Integer.BYTES; texts--) {
            end += Integer.BYTES + buffer.getInt(offset + end, ByteOrder.LITTLE_ENDIAN);
        }
        return texts == 0 && end == length;
    }
}
