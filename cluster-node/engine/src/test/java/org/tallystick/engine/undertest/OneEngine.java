package org.tallystick.engine.undertest;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.WorkBudget;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;

/** The whole engine once, for searches that ask much and read its frames themselves. */
public final class OneEngine {
    private final ExchangeEngine engine;
    private final CommandBytes commands;

    public OneEngine(MarketTerms terms, FrameSink frames) {
        engine = new ExchangeEngine(frames, new EgressSink() {}, 0);
        commands = new CommandBytes(terms);
        commands.opening().forEach(input -> input.apply(engine));
    }

    public Instrument instrument(int id) {
        return engine.venue().exchange().instruments().get(id);
    }

    public void reportWorkTo(WorkBudget.Charges charges) {
        engine.venue().exchange().budget().reportTo(charges);
    }

    public long eventSeq() {
        return engine.eventSeq();
    }

    /** The newest report to a session, from its header on. */
    public DirectBuffer lastReport(int sessionId) {
        UnsafeBuffer report = new UnsafeBuffer(0, 0);
        engine.pollReport(sessionId, engine.nextReportSeq(sessionId) - 1, report);
        return report;
    }

    /** As {@link Request.Join}, for a guest with a name of its own. */
    public void join(int sessionId, String name) {
        commands.join(sessionId, name).forEach(input -> input.apply(engine));
    }

    public void ask(Request request) {
        commands.of(request).apply(engine);
    }
}
