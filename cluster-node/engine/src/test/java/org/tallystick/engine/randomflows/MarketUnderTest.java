package org.tallystick.engine.randomflows;

import java.util.List;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.MarketView;
import org.tallystick.engine.reference.Request;

/** What is held against the reference. */
public interface MarketUnderTest {
    /** The engine that went on from snapshots is another than the one that did not. */
    final class SnapshotDifference extends AssertionError {
        private static final long serialVersionUID = 1;

        public SnapshotDifference(String what) {
            super("does not hold: " + what);
        }
    }

    /** Asks for something, and returns what happens. */
    List<Event> ask(Request request);

    /** Whether it says what only the one who asked is told. */
    boolean tellsAnswers();

    /** Running hash over all events; 0 where it keeps none. */
    default long runningHash() {
        return 0;
    }

    /** Fails where something does not hold that must hold between any two requests. */
    void checkInvariants();

    /** The whole state that an observer can see. */
    List<MarketView> view();
}
