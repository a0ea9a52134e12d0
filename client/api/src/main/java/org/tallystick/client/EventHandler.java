package org.tallystick.client;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/** Takes the events of an exchange, in order, each once. What is handed over is valid during the call only. */
public interface EventHandler {
    /**
     * A frame as it was recorded, before any of its events. Only a handler that copies the stream needs it: the other
     * methods get a joined frame {@linkplain org.tallystick.codecs.FrameSplitter split} into one for each command.
     *
     * @param frame which fills the buffer
     */
    default void onRecordedFrame(DirectBuffer frame) {}

    /**
     * A transaction begins: what one command, or one firing of the timer, did.
     *
     * @param header its position in the log, its times and its cause
     */
    default void onBegin(FrameHeaderDecoder header) {}

    /**
     * One event.
     *
     * @param seq        its number, without gaps
     * @param topic      what it is about, a value of the schema's {@code Topic}
     * @param templateId of its message in the schema of events
     * @param buffer     holding the event; the readers of the event stream pass its whole frame, or its
     *                   transaction's part of a joined frame, with a header of its own
     * @param offset     of its SBE message header
     * @param length     in bytes, header included
     */
    void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length);

    /**
     * All events of the transaction have been given.
     *
     * @param header of its last frame
     */
    default void onCommit(FrameHeaderDecoder header) {}

    /**
     * A place between two transactions was reached: everything before it has been given. A consumer that stores this with
     * what it made of the events, in one transaction of its own, gets each event exactly once over all its lives. Called by
     * {@link EventStreamReader} behind {@link #onCommit}.
     *
     * @param checkpoint where a later reader may continue, on whichever node
     */
    default void onCheckpoint(EventStreamConfig.Checkpoint checkpoint) {}

    /**
     * The same place in its parts. A handler that must not allocate overrides this one.
     *
     * @param position    archive position behind the last frame; inside a joined frame, where that begins
     * @param nextSeq     number of the next event
     * @param runningHash of the last frame
     */
    default void onCheckpointAt(long position, long nextSeq, long runningHash) {
        onCheckpoint(new EventStreamConfig.Checkpoint(position, nextSeq, runningHash));
    }
}
