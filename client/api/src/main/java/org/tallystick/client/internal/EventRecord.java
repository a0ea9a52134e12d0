package org.tallystick.client.internal;

import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;

/** A copy of the event stream, which may lack its beginning: that of the nodes, or of a backup. Thread-safe. */
@FunctionalInterface
public interface EventRecord {
    /** For a cursor that only checks the stream. */
    EventHandler NO_HANDLER = (seq, topic, templateId, buffer, offset, length) -> {};

    /**
     * {@return a cursor, which the caller closes} This call and the cursor fail as {@code EventStreamReader.poll} does.
     *
     * @param from    where it begins
     * @param handler takes the events, and each checkpoint
     */
    Cursor read(Checkpoint from, EventHandler handler);

    /**
     * {@return the place before an event, whatever its running hash is}
     *
     * @param seq number of the event
     */
    static Checkpoint before(long seq) {
        return seq == 1 ? Checkpoint.START : new Checkpoint(-1, seq, 0, false);
    }

    /** One pass over a record, for one thread. */
    interface Cursor extends FeedSource {
        /** {@return how much the cursor has read, without a limit; 0 if the caller may idle} */
        default int poll() {
            return poll(Long.MAX_VALUE);
        }

        /** {@return the number of the next event} */
        long nextSeq();

        /** {@return the last place between transactions; a backup's end if it was to begin after that} */
        Checkpoint checkpoint();

        /**
         * {@return whether the record is known to continue the history of a place}
         *
         * @param from where the cursor began
         */
        default boolean confirms(Checkpoint from) {
            return isCaughtUp() || checkpoint().nextSeq() > from.nextSeq();
        }
    }
}
