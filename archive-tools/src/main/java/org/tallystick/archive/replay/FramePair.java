package org.tallystick.archive.replay;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.InternalApi;

/** Two frames of the same place that differ. */
@InternalApi
public record FramePair(UnsafeBuffer first, UnsafeBuffer second) {
    /** Of joined frames, the first transactions whose events differ. If there are none, the frames as they are. */
    public FramePair narrowed() {
        FrameSplitter one = new FrameSplitter().wrap(first, 0, first.capacity());
        FrameSplitter other = new FrameSplitter().wrap(second, 0, second.capacity());
        while (one.hasNext() && other.hasNext()) {
            FramePair parts = new FramePair(new UnsafeBuffer(one.next()), new UnsafeBuffer(other.next()));
            if (!new FrameDetail(parts.first, parts.second, FrameDetail.Sides.FIRST_AND_SECOND).hasSameEvents()) {
                return parts;
            }
        }
        return this;
    }
}
