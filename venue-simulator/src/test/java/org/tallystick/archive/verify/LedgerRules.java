package org.tallystick.archive.verify;

import org.agrona.DirectBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.codecs.FrameSplitter;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.engine.ExchangeEngine;

/** Feeds the ledger rules of {@code log verify}, which are written independently of the engine's. */
public final class LedgerRules {
    private final Books books;
    private final FrameSplitter parts = new FrameSplitter();
    private final EventFrame event = new EventFrame();

    /** Begins with an engine's state, as the check of a purged record does. */
    public LedgerRules(ExchangeEngine engine) {
        books = engine.hasGenesis() ? Books.of(engine) : new Books();
    }

    /** {@return the rule that a frame breaks, or null} */
    public String check(DirectBuffer frame) {
        try {
            parts.wrap(frame, 0, frame.capacity());
            while (parts.hasNext()) {
                event.wrap(parts.next());
                while (event.next()) {
                    books.onEvent(WireSchema.events().message(event.templateId()), event);
                }
                if (event.header().flags().lastOfTransaction()) {
                    books.checkAtEndOfTransaction();
                }
            }
            return null;
        } catch (Imbalance e) {
            return "event " + event.seq() + ": " + e.getMessage() + "; expected " + e.expected;
        }
    }
}
