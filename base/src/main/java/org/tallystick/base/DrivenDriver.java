package org.tallystick.base;

import java.nio.channels.Selector;
import java.util.List;

/** The idle strategy of a media driver without a thread, for a single loop that sleeps in a selector of its own. */
public interface DrivenDriver {
    /** Runs the driver until it has nothing to do, and returns how much that was. It never sleeps. */
    int drive();

    /** Their keys are the driver's sockets. It has work when one is readable, and every few milliseconds. */
    List<Selector> selectors();
}
