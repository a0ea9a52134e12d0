package org.tallystick.archive.replay;

import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;

/** Finds frames of the event stream by their events. */
public final class EventFrames {
    private EventFrames() {}

    /** Whether a frame of the event stream holds an event that is so. */
    public static Predicate<UnsafeBuffer> holding(Predicate<EventFrame> isWanted) {
        EventFrame frame = new EventFrame();
        return data -> {
            frame.wrap(data, 0, data.capacity());
            while (frame.next()) {
                if (isWanted.test(frame)) {
                    return true;
                }
            }
            return false;
        };
    }
}
