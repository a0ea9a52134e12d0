package org.tallystick.archive.diff;

import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.FrameLines;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.node.storage.Frames;

/** The events of a run, a transaction at a time. */
final class RunStream implements AutoCloseable {
    /** The names that the stream has defined so far. */
    final FrameLines named = new FrameLines();

    private final String name;
    private final Frames frames;
    private final EventFrame frame = new EventFrame();
    private final FrameSplitter parts = new FrameSplitter();
    private long events;
    private long trades;
    private String damage;

    /** Reads frames from the begin of a transaction on; they are closed with this. */
    RunStream(String name, Frames frames) {
        this.name = name;
        this.frames = frames;
    }

    /** Reads the next transaction with events that are compared; false at the end of the stream. */
    boolean next(RunTransaction into) {
        boolean hasRead = read(into);
        while (hasRead && into.isEmpty()) {
            hasRead = read(into);
        }
        return hasRead;
    }

    private boolean read(RunTransaction into) {
        boolean isFirst = true;
        while (damage == null && (parts.hasNext() || nextFrame())) {
            FrameHeaderDecoder header = frame.wrap(parts.next()).header();
            if (isFirst) {
                into.begin(header);
                isFirst = false;
            }
            while (frame.next()) {
                events++;
                trades += frame.templateId() == TradeDecoder.TEMPLATE_ID ? 1 : 0;
                named.learn(frame);
                into.add(frame);
            }
            if (header.flags().lastOfTransaction()) {
                return true;
            }
        }
        return false;
    }

    private boolean nextFrame() {
        if (!frames.next()) {
            return false;
        }
        parts.wrap(frames.buffer(), frames.dataOffset(), frames.dataLength());
        if (frames.dataLength() < EventFrame.EVENTS_OFFSET) {
            damage = "a frame of " + frames.dataLength() + " bytes at " + frames.position();
        } else if (parts.damage() != null) {
            damage = parts.damage() + " at " + frames.position();
        }
        return damage == null;
    }

    /** Position of the event stream behind what was read. */
    long position() {
        return frames.end();
    }

    /** What ended the stream, null where nothing more was written. */
    String damage() {
        return damage == null ? frames.damage() : damage;
    }

    RunDiffResult.Side summary() {
        return new RunDiffResult.Side(name, events, trades, position(), damage());
    }

    @Override
    public void close() {
        frames.close();
    }
}
