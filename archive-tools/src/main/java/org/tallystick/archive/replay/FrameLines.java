package org.tallystick.archive.replay;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.engine.ExchangeEngine;

/** The events of frames as lines of text. Names and decimals come from the events, or from an engine. */
public final class FrameLines {
    public final Names names = new Names();
    private final MessageLines text = new MessageLines(WireSchema.events(), names);
    private final EventFrame frame = new EventFrame();

    /** Learns what an engine knows, where the stream begins later than that was defined. */
    public void learn(ExchangeEngine engine) {
        names.add(ReferenceData.names(engine));
    }

    /** Learns what an event defines. */
    public void learn(EventFrame at) {
        names.learn(at.templateId(), at.buffer(), at.offset());
    }

    /** A line for each of the first events of a frame, which begins with the event's number. */
    public List<String> lines(DirectBuffer events, int most) {
        List<String> lines = new ArrayList<>();
        frame.wrap(events);
        while (lines.size() < most && frame.next()) {
            lines.add(frame.seq() + " " + event(frame));
        }
        return lines;
    }

    /** The event at which a frame stands, without its number; learns what it defines. */
    public String event(EventFrame at) {
        WireMessage message = WireSchema.events().message(at.templateId());
        if (message == null || !message.fits(at.buffer(), at.offset(), at.length())) {
            return "an event of template " + at.templateId() + " that cannot be read";
        }
        learn(at);
        return text.line(message, at.buffer(), at.offset());
    }
}
