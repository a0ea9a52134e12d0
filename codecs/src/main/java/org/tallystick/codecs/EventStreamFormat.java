package org.tallystick.codecs;

import org.agrona.BitUtil;

/**
 * Constants of the recorded event stream. They are part of the format: with them every node writes the same payloads at
 * the same archive positions, so a position means the same on any node.
 *
 * <p>A frame is a {@code FrameHeader} message (schema {@code events.xml}) and then its events. Each event is a prefix of
 * {@value #EVENT_PREFIX_LENGTH} bytes ({@code EventPrefix} of the schema: its length in bytes, prefix included;
 * its topic; its step), an SBE message header and the message.
 */
public final class EventStreamFormat {
    /** Format of a frame that holds events of one transaction. */
    public static final int FORMAT = 1;

    /** Format of a frame that holds two or more whole transactions of one session; see {@link FrameSplitter}. */
    public static final int JOINED_FORMAT = 2;

    /**
     * Template id in the SBE header of a joined frame, whose block is that of {@code FrameHeader}. It stops readers that do
     * not look at the format.
     */
    public static final int JOINED_TEMPLATE_ID = 3;

    /** Aeron stream id of the event stream. */
    public static final int STREAM_ID = 7110;

    /** Aeron stream id on which a node replays new events in large pieces, about ten times a second. */
    public static final int PACED_REPLAY_STREAM_ID = 7134;

    /** Aeron session id of the event stream, the same on every node. */
    public static final int SESSION_ID = 711_000_001;

    /** First Aeron term id. */
    public static final int INITIAL_TERM_ID = 0;

    /** Length of a term in bytes. */
    public static final int TERM_LENGTH = 4 * 1024 * 1024;

    /** Greatest length of an Aeron frame in bytes, its header included. */
    public static final int MTU_LENGTH = 8192;

    /** Greatest length of an event frame in bytes, so that none is ever fragmented. */
    public static final int MAX_FRAME_LENGTH = MTU_LENGTH - 32;

    /** Alias in the channel of the publication. */
    public static final String ALIAS = "tallystick-events";

    /** Length in bytes of what stands in front of each event's SBE header. */
    public static final int EVENT_PREFIX_LENGTH = 4;

    /** Offset of the event's length in its prefix. */
    public static final int EVENT_LENGTH_OFFSET = 0;

    /** Offset of the event's topic in its prefix. */
    public static final int EVENT_TOPIC_OFFSET = 2;

    /**
     * Offset of the event's step in its prefix. In a joined frame, a step above 0 begins a transaction whose
     * {@code clientSeq} and log position are so much greater than those of the one before. All other events have 0.
     */
    public static final int EVENT_STEP_OFFSET = 3;

    private static final int FRAME_ALIGNMENT = 32;
    private static final int AERON_HEADER_LENGTH = 32;

    private EventStreamFormat() {}

    /**
     * Where a frame begins that follows another: there, or where that term has no room for it, with the next term.
     *
     * @param position behind the frame before
     * @param length   of the frame in bytes
     * @return position of its begin
     */
    public static long beginOf(long position, int length) {
        long left = TERM_LENGTH - (position & (TERM_LENGTH - 1));
        return alignedLength(length) > left ? position + left : position;
    }

    /**
     * What a frame takes of the stream, Aeron's header included.
     *
     * @param length of the frame in bytes
     * @return bytes
     */
    public static int alignedLength(int length) {
        return BitUtil.align(length + AERON_HEADER_LENGTH, FRAME_ALIGNMENT);
    }
}
