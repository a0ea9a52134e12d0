package org.tallystick.node.storage;

import io.aeron.protocol.HeaderFlyweight;

/**
 * The frames of a recording, read from its files in order, each checked for its place and its checksum. The first that is
 * not right ends the reading.
 */
public class RecordingFrames extends Frames {
    private final RecordingBytes bytes;
    private final long limit;

    /** Reads from the begin of a frame up to a limit. */
    public RecordingFrames(Recording recording, long from, long limit) {
        this.bytes = new RecordingBytes(recording);
        this.buffer = bytes.buffer();
        this.end = from;
        this.position = from;
        this.limit = limit;
    }

    /** Goes on at the begin of another frame. */
    public void seek(long from) {
        position = from;
        end = from;
        damage = null;
    }

    @Override
    public boolean next() {
        int length;
        while (end < limit && (length = bytes.length(end)) != 0) {
            position = end;
            if (!bytes.isHeaderRight(position)) {
                damage = "the data at " + position + " is not a frame: " + bytes.wrong(position);
                return false;
            }
            int aligned = RecordingBytes.aligned(length);
            boolean isPadding = bytes.isPadding(position);
            if (!isPadding && !bytes.isChecksumRight(position, aligned)) {
                damage = "the checksum of the frame at " + position + " is wrong";
                return false;
            }
            end = position + aligned;
            if (!isPadding) {
                int offset = bytes.offset(position);
                dataOffset = offset + RecordingBytes.HEADER_LENGTH;
                dataLength = length - RecordingBytes.HEADER_LENGTH;
                flags = buffer.getByte(offset + HeaderFlyweight.FLAGS_FIELD_OFFSET);
                return true;
            }
        }
        return false;
    }

    /** Closes the file that is open; reading on opens it again. */
    @Override
    public void close() {
        bytes.close();
    }
}
