package org.tallystick.engine.undertest;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;

/** The whole engine once, for searches that ask much and compare nothing. */
public final class OneEngine {
    private final EngineUnderTest.Node node = new EngineUnderTest.Node(0);
    private final FrameEvents frames = new FrameEvents();
    private final CommandBytes commands;

    public OneEngine(MarketTerms terms) {
        commands = new CommandBytes(terms);
        commands.opening().forEach(input -> input.apply(node.engine));
        node.said.clear();
    }

    /** Asks for something, and returns its events. */
    public List<Event> ask(Request request) {
        commands.of(request).apply(node.engine);
        List<Event> events = new ArrayList<>();
        node.said.forEach(frame -> frames.read(frame, events));
        node.said.clear();
        return events;
    }
}
